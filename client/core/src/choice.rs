//! Chooses the service connection point and the URLs: the newest time stamp first, only points of the realm that the
//! client is bound to, and none that is too old.

use crate::point::Point;
use crate::settings::Settings;
use std::collections::BTreeSet;
use std::time::Duration;
use time::format_description::well_known::Rfc3339;
use time::macros::format_description;
use time::{OffsetDateTime, PrimitiveDateTime};

/// Older points are ignored.
pub const MAX_AGE: Duration = Duration::from_hours(24);
/// How far the clocks of servers and clients may differ.
const AHEAD: Duration = Duration::from_hours(1);

/// Reads a time stamp as the time since 1970. Without an offset it counts as UTC.
#[must_use]
pub fn instant(stamp: &str) -> Option<Duration> {
    let plain = format_description!("[year]-[month]-[day] [hour]:[minute]:[second]");
    let at = OffsetDateTime::parse(stamp, &Rfc3339)
        .or_else(|_| {
            let text = stamp.trim_end_matches('Z').replacen('T', " ", 1);
            PrimitiveDateTime::parse(&text, &plain).map(PrimitiveDateTime::assume_utc)
        })
        .ok()?;
    (at - OffsetDateTime::UNIX_EPOCH).try_into().ok()
}

/// Whether a client uses a point, or why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    Usable,
    /// Usable too: the client's clock may be behind.
    InFuture,
    OtherRealm,
    NoUrl,
    NoAge,
    Stale,
}

#[derive(Debug, Clone, Copy)]
pub struct Rule<'a> {
    pub affinity: Option<&'a str>,
    /// Since 1970.
    pub now: Duration,
    pub max_age: Duration,
}

impl Rule<'_> {
    #[must_use]
    pub fn judge(&self, point: &Point) -> Verdict {
        match written(point) {
            _ if self.affinity.is_some_and(|realm| !belongs_to(point, realm)) => Verdict::OtherRealm,
            _ if point.urls.is_empty() => Verdict::NoUrl,
            None => Verdict::NoAge,
            Some(at) if at.saturating_sub(self.now) > AHEAD => Verdict::InFuture,
            Some(at) if self.now.saturating_sub(at) > self.max_age => Verdict::Stale,
            Some(_) => Verdict::Usable,
        }
    }

    /// The points that a client uses, in its order.
    #[must_use]
    pub fn choose<'p>(&self, points: &'p [Point]) -> Vec<&'p Point> {
        let is_usable = |point: &&Point| matches!(self.judge(point), Verdict::Usable | Verdict::InFuture);
        let mut taken: Vec<_> = points.iter().filter(is_usable).collect();
        taken.sort_by_cached_key(|point| (std::cmp::Reverse(written(point)), &point.dn));
        taken
    }
}

fn written(point: &Point) -> Option<Duration> {
    point.stamp.as_deref().and_then(instant)
}

pub(crate) fn belongs_to(point: &Point, realm: &str) -> bool {
    point.realm.as_deref().is_some_and(|own| own.eq_ignore_ascii_case(realm))
}

/// The URLs of the chosen points, each once.
#[must_use]
pub fn urls_of(taken: &[&Point]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    taken.iter().flat_map(|point| &point.urls).filter(|url| seen.insert(*url)).cloned().collect()
}

/// Where the URLs come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    Override,
    Points,
    Policy,
}

/// The URLs that a client tries, in order: only the override URL if there is one; otherwise those of the points, as
/// many as it has attempts; otherwise the URL of group policy.
#[must_use]
pub fn urls(settings: &Settings, of_points: &[String]) -> Option<(Source, Vec<String>)> {
    match (&settings.override_url, of_points, &settings.url) {
        (Some(url), _, _) => Some((Source::Override, vec![url.clone()])),
        (None, [], url) => url.clone().map(|url| (Source::Policy, vec![url])),
        (None, urls, _) => {
            Some((Source::Points, urls.iter().take(settings.attempts as usize).cloned().collect()))
        }
    }
}
