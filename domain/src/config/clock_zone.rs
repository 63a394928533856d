//! The clock on which a time of day is read: UTC, a fixed offset from it, or a named time zone.
//!
//! Invariant: reading and writing a zone needs no database, so `apply` knows none. Only who computes an instant looks a name up.

use crate::types::time::Timestamp;
use crate::types::utc;
use jiff::tz::{Offset, TimeZone};
use std::fmt;

const MAX_NAME_LEN: usize = 40;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClockZone {
    /// The offset from UTC, in minutes.
    Offset(i32),
    Named(ZoneName),
}

/// A name of the IANA database such as `Europe/Berlin`, followed by zeros.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ZoneName([u8; MAX_NAME_LEN]);

impl ZoneName {
    fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or_default().trim_end_matches('\0')
    }
}

impl ClockZone {
    pub const UTC: Self = Self::Offset(0);

    pub(super) fn from_name(name: &str) -> Option<Self> {
        if name.eq_ignore_ascii_case("UTC") {
            return Some(Self::UTC);
        }
        // Abbreviations such as EST are fixed offsets, which their users seldom mean.
        let is_name = name.contains('/')
            && name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/_+-".contains(&byte));
        let mut padded = [0; MAX_NAME_LEN];
        padded.get_mut(..name.len()).filter(|_| is_name)?.copy_from_slice(name.as_bytes());
        Some(Self::Named(ZoneName(padded)))
    }

    /// Whether this program's database has it. One that it lacks counts as UTC.
    #[must_use]
    pub fn is_known(self) -> bool {
        self.time_zone().is_some()
    }

    fn time_zone(self) -> Option<TimeZone> {
        match self {
            Self::Offset(minutes) => Offset::from_seconds(minutes * 60).ok().map(TimeZone::fixed),
            Self::Named(name) => TimeZone::get(name.as_str()).ok().filter(|zone| !zone.is_unknown()),
        }
    }

    /// The instant at which a clock on UTC shows what this one shows at `at`.
    #[must_use]
    pub fn to_local(self, at: Timestamp) -> Timestamp {
        let offset = self.time_zone().zip(to_jiff(at)).map_or(Offset::UTC, |(zone, at)| zone.to_offset(at));
        Timestamp(at.0.saturating_add_signed(i64::from(offset.seconds()) * 1000))
    }

    /// Such as `2026-03-04 10:05 Europe/Berlin`.
    #[must_use]
    pub fn format(self, at: Timestamp) -> String {
        format!("{} {self}", utc::strftime(self.to_local(at), "%Y-%m-%d %H:%M").unwrap_or_default())
    }

    /// What people call this clock at an instant, such as `CET`. A zone without such letters has its offset, such as `UTC-03:00`.
    #[must_use]
    pub fn abbreviation(self, at: Timestamp) -> String {
        let Some((zone, at)) = self.time_zone().zip(to_jiff(at)) else { return Self::UTC.to_string() };
        let info = zone.to_offset_info(at);
        if info.abbreviation().starts_with(char::is_alphabetic) {
            info.abbreviation().to_owned()
        } else {
            Self::Offset(info.offset().seconds() / 60).to_string()
        }
    }

    /// Moves the times in an audit text or a finding to this clock. These are stored and sent with times in UTC.
    #[must_use]
    pub fn convert_times(self, text: &str) -> String {
        // Both `2026-03-04 09:05 UTC` and `2026-03-04T09:05:00Z` have this length.
        const TIME_LEN: usize = 20;
        let parse = |time: &str| match time.strip_suffix(" UTC") {
            Some(minute) => utc::parse(&format!("{}:00Z", minute.replace(' ', "T"))),
            None => utc::parse(time),
        };
        let mut converted = String::new();
        let mut chars = text.chars();
        loop {
            if let Some((time, rest)) = chars.as_str().split_at_checked(TIME_LEN)
                && !rest.starts_with(['+', '-'])
                && let Some(at) = parse(time)
            {
                converted.push_str(&self.format(at));
                chars = rest.chars();
            }
            let Some(next) = chars.next() else { return converted };
            converted.push(next);
        }
    }

    /// The inverse of [`Self::to_local`]. Of a time that the clock shows twice it is the first, and one that it skips comes that much later.
    #[must_use]
    pub fn to_utc(self, local: Timestamp) -> Timestamp {
        let convert = || self.time_zone()?.to_timestamp(Offset::UTC.to_datetime(to_jiff(local)?)).ok();
        convert().map_or(local, |at| Timestamp(u64::try_from(at.as_millisecond()).unwrap_or(0)))
    }
}

fn to_jiff(at: Timestamp) -> Option<jiff::Timestamp> {
    jiff::Timestamp::from_millisecond(i64::try_from(at.0).ok()?).ok()
}

/// Such as `UTC`, `UTC+01:00` or `Europe/Berlin`.
impl fmt::Display for ClockZone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Offset(0) => f.write_str("UTC"),
            Self::Offset(minutes) => {
                let sign = if *minutes < 0 { '-' } else { '+' };
                write!(f, "UTC{sign}{:02}:{:02}", minutes.abs() / 60, minutes.abs() % 60)
            }
            Self::Named(name) => f.write_str(name.as_str()),
        }
    }
}
