//! Chooses the service connection point and the URLs: the newest time stamp first, only points of the realm that the
//! client is bound to, and none that is too old.

use crate::connection_point::DiscoveredPoint;
use crate::settings::ClientSettings;
use std::collections::BTreeSet;
use std::time::Duration;
use time::format_description::well_known::Rfc3339;
use time::macros::format_description;
use time::{OffsetDateTime, PrimitiveDateTime};

/// Older points are ignored.
pub const MAX_AGE: Duration = Duration::from_hours(24);
/// How far the clocks of servers and clients may differ.
const MAX_CLOCK_SKEW: Duration = Duration::from_hours(1);

/// Reads a time stamp as the time since 1970. Without an offset it counts as UTC.
#[must_use]
pub fn parse_timestamp(timestamp: &str) -> Option<Duration> {
    let plain = format_description!("[year]-[month]-[day] [hour]:[minute]:[second]");
    let at = OffsetDateTime::parse(timestamp, &Rfc3339)
        .or_else(|_| {
            let text = timestamp.trim_end_matches('Z').replacen('T', " ", 1);
            PrimitiveDateTime::parse(&text, &plain).map(PrimitiveDateTime::assume_utc)
        })
        .ok()?;
    (at - OffsetDateTime::UNIX_EPOCH).try_into().ok()
}

/// Whether a client uses a point, or why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PointUsability {
    Usable,
    /// Usable too: the client's clock may be behind.
    InFuture,
    OtherRealm,
    NoUrl,
    NoTimestamp,
    Stale,
}

#[derive(Debug, Clone, Copy)]
pub struct PointFilter<'a> {
    pub affinity: Option<&'a str>,
    /// Since 1970.
    pub now: Duration,
    pub max_age: Duration,
}

impl PointFilter<'_> {
    #[must_use]
    pub fn usability(&self, point: &DiscoveredPoint) -> PointUsability {
        match written_at(point) {
            _ if self.affinity.is_some_and(|realm| !belongs_to(point, realm)) => PointUsability::OtherRealm,
            _ if point.urls.is_empty() => PointUsability::NoUrl,
            None => PointUsability::NoTimestamp,
            Some(at) if at.saturating_sub(self.now) > MAX_CLOCK_SKEW => PointUsability::InFuture,
            Some(at) if self.now.saturating_sub(at) > self.max_age => PointUsability::Stale,
            Some(_) => PointUsability::Usable,
        }
    }

    /// The points that a client uses, in its order.
    #[must_use]
    pub fn select_usable<'p>(&self, points: &'p [DiscoveredPoint]) -> Vec<&'p DiscoveredPoint> {
        let is_usable = |point: &&DiscoveredPoint| {
            matches!(self.usability(point), PointUsability::Usable | PointUsability::InFuture)
        };
        let mut selected: Vec<_> = points.iter().filter(is_usable).collect();
        selected.sort_by_cached_key(|point| (std::cmp::Reverse(written_at(point)), &point.dn));
        selected
    }
}

fn written_at(point: &DiscoveredPoint) -> Option<Duration> {
    point.timestamp.as_deref().and_then(parse_timestamp)
}

pub(crate) fn belongs_to(point: &DiscoveredPoint, realm: &str) -> bool {
    point.realm.as_deref().is_some_and(|point_realm| point_realm.eq_ignore_ascii_case(realm))
}

/// The URLs of the chosen points, each once.
#[must_use]
pub fn unique_urls(selected: &[&DiscoveredPoint]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    selected.iter().flat_map(|point| &point.urls).filter(|url| seen.insert(*url)).cloned().collect()
}

/// Where the URLs come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UrlSource {
    Override,
    Points,
    Policy,
}

/// The URLs that a client tries, in order: only the override URL if there is one; otherwise those of the points, as
/// many as it has attempts; otherwise the URL of group policy.
#[must_use]
pub fn candidate_urls(settings: &ClientSettings, point_urls: &[String]) -> Option<(UrlSource, Vec<String>)> {
    match (&settings.override_url, point_urls, &settings.url) {
        (Some(url), _, _) => Some((UrlSource::Override, vec![url.clone()])),
        (None, [], url) => url.clone().map(|url| (UrlSource::Policy, vec![url])),
        (None, urls, _) => {
            Some((UrlSource::Points, urls.iter().take(settings.attempts as usize).cloned().collect()))
        }
    }
}
