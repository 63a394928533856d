//! Days and periods on the realm's clock, which is that of the daily tasks' time.

use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use std::fmt;
use std::str::FromStr;

const MILLIS_PER_DAY: u64 = Span::days(1).0;

/// A date, as the number of days since 1970 began.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Day(u64);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("enter the date as YYYY-MM-DD, such as 2026-03-31")]
pub struct ParseDayError;

impl Day {
    #[must_use]
    pub fn plus(self, days: i64) -> Self {
        Self(self.0.saturating_add_signed(days))
    }
}

impl FromStr for Day {
    type Err = ParseDayError;

    fn from_str(text: &str) -> Result<Self, ParseDayError> {
        utc::parse(&format!("{}T00:00:00Z", text.trim()))
            .map(|at| Self(at.0 / MILLIS_PER_DAY))
            .ok_or(ParseDayError)
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&utc::DateTimeParts::from(Timestamp(self.0.saturating_mul(MILLIS_PER_DAY))).date)
    }
}

/// Whole days, both ends included.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DateRange {
    pub first: Day,
    pub last: Day,
}

impl DateRange {
    #[must_use]
    pub fn ending_on(last: Day, days: u16) -> Self {
        Self { first: last.plus(1 - i64::from(days)), last }
    }

    #[must_use]
    pub fn starting_on(first: Day, days: u16) -> Self {
        Self { first, last: first.plus(i64::from(days) - 1) }
    }

    pub(crate) fn days(self) -> impl Iterator<Item = Day> {
        (self.first.0..=self.last.0).map(Day)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Calendar {
    zone: ClockZone,
}

impl Calendar {
    #[must_use]
    pub fn from_config(config: &RealmConfig) -> Self {
        Self { zone: config.general.daily_tasks.zone() }
    }

    /// The instant at which a clock on UTC shows what the realm's clock shows at `at`.
    pub(crate) fn to_local(self, at: Timestamp) -> Timestamp {
        self.zone.to_local(at)
    }

    #[must_use]
    pub fn day(self, at: Timestamp) -> Day {
        Day(self.to_local(at).0 / MILLIS_PER_DAY)
    }

    /// The first instant of a period, and the first after it.
    #[must_use]
    pub fn bounds(self, period: DateRange) -> std::ops::Range<Timestamp> {
        let start = |day: Day| self.zone.to_utc(Timestamp(day.0.saturating_mul(MILLIS_PER_DAY)));
        start(period.first)..start(period.last.plus(1))
    }

    /// Such as `2026-03-31 14:05:09`.
    #[must_use]
    pub fn format_time(self, at: Timestamp) -> String {
        utc::format(self.to_local(at)).replace('T', " ").replace('Z', "")
    }
}

/// The name of the clock, such as `UTC+01:00`.
impl fmt::Display for Calendar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.zone.fmt(f)
    }
}
