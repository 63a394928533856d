//! A time of day on a clock.

use crate::config::clock_zone::ClockZone;
use crate::types::time::{Span, Timestamp};
use crate::types::utc;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// A time of the day, such as `03:00` (UTC), `03:00+01:00` or `03:00 Europe/Berlin`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct DailyTime {
    /// Minutes since midnight.
    minute: i32,
    zone: ClockZone,
}

impl Default for DailyTime {
    /// Three in the morning, UTC.
    fn default() -> Self {
        Self { minute: 3 * 60, zone: ClockZone::UTC }
    }
}

impl DailyTime {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    #[must_use]
    pub fn zone(self) -> ClockZone {
        self.zone
    }

    #[must_use]
    pub fn with_zone(self, zone: ClockZone) -> Self {
        Self { zone, ..self }
    }

    /// The same time of day in a zone as [`ClockZone`] displays it. `None` if the zone is unknown.
    #[must_use]
    pub fn in_zone(self, name: &str) -> Option<Self> {
        let offset = || format!("00:00{}", name.strip_prefix("UTC")?).parse().ok().map(Self::zone);
        let zone = ClockZone::from_name(name).or_else(offset)?;
        zone.is_known().then_some(self.with_zone(zone))
    }

    /// The latest occurrence of this time of day, up to `now`.
    #[must_use]
    pub fn last_occurrence(self, now: Timestamp) -> Timestamp {
        self.occurrences_near(now).rfind(|at| *at <= now).unwrap_or(now)
    }

    /// Its occurrences from two days before the day of `now` until eight days after it.
    pub(super) fn occurrences_near(self, now: Timestamp) -> impl DoubleEndedIterator<Item = Timestamp> {
        let first = utc::Date::from_timestamp(self.zone.to_local(now)).start().minus(Span::days(2));
        let first = first.plus(Span::minutes(self.minute.unsigned_abs().into()));
        (0..=10).map(move |days| self.zone.to_utc(first.plus(Span::days(days))))
    }

    /// When a day begins on its clock.
    #[must_use]
    pub fn start_of_day(self, day: utc::Date) -> Timestamp {
        self.zone.to_utc(day.start())
    }

    /// The day of the week on its clock, from 1 for Monday to 7 for Sunday.
    #[must_use]
    pub fn weekday(self, at: Timestamp) -> i64 {
        utc::weekday(self.zone.to_local(at))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "this is not a time of day; use 03:00 for UTC, 03:00 Europe/Berlin for a time zone, or 03:00+01:00 for a fixed offset"
)]
pub struct ParseDailyTimeError;

impl fmt::Display for DailyTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:02}:{:02}", self.minute / 60, self.minute % 60)?;
        match self.zone {
            ClockZone::Offset(_) => f.write_str(self.zone.to_string().trim_start_matches("UTC")),
            ClockZone::Named(_) => write!(f, " {}", self.zone),
        }
    }
}

impl FromStr for DailyTime {
    type Err = ParseDailyTimeError;

    fn from_str(text: &str) -> Result<Self, ParseDailyTimeError> {
        let (time, zone) = text.split_at(text.find(['+', '-', ' ']).unwrap_or(text.len()));
        let zone = match zone.split_at_checked(1) {
            None => Some(ClockZone::UTC),
            Some((" ", name)) => ClockZone::from_name(name.trim_start()),
            Some(("-", offset)) => parse_minutes(offset, 15).map(|minutes| ClockZone::Offset(-minutes)),
            Some((_, offset)) => parse_minutes(offset, 15).map(ClockZone::Offset),
        };
        Ok(Self {
            minute: parse_minutes(time, 24).ok_or(ParseDailyTimeError)?,
            zone: zone.ok_or(ParseDailyTimeError)?,
        })
    }
}

/// Parses `HH:MM` into minutes. The hour must be less than `hours`.
fn parse_minutes(text: &str, hour_limit: i32) -> Option<i32> {
    let (hour, minute) = text.split_once(':')?;
    let number = |digits: &str, min_digits: usize, less_than: i32| {
        let is_well_formed =
            (min_digits..=2).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
        digits.parse().ok().filter(|number: &i32| is_well_formed && *number < less_than)
    };
    Some(number(hour, 1, hour_limit)? * 60 + number(minute, 2, 60)?)
}

impl TryFrom<String> for DailyTime {
    type Error = ParseDailyTimeError;
    fn try_from(text: String) -> Result<Self, ParseDailyTimeError> {
        text.parse()
    }
}

impl From<DailyTime> for String {
    fn from(time: DailyTime) -> Self {
        time.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_time_is_read_as_it_is_written_and_nothing_else_is() {
        for text in ["00:00", "23:59", "03:00+01:00", "03:00-11:30", "12:00+14:00", "03:00 Europe/Berlin"] {
            assert_eq!(text.parse::<DailyTime>().unwrap().to_string(), text);
        }
        assert_eq!("3:00+1:00".parse::<DailyTime>().unwrap().to_string(), "03:00+01:00");
        for bad in
            ["", "3:0", "24:00", "03:60", "03", "03:00Z", "03:00+1", "03:00+15:00", "03:00 +01:00", "é"]
        {
            assert_eq!(bad.parse::<DailyTime>(), Err(ParseDailyTimeError), "{bad}");
        }
    }

    #[test]
    fn the_last_moment_is_that_of_the_configured_clock() {
        let last = |time: &str, now| {
            let now = utc::parse(now).unwrap();
            utc::format(time.parse::<DailyTime>().unwrap().last_occurrence(now))
        };
        assert_eq!(last("03:00", "2026-12-18T02:59:59Z"), "2026-12-17T03:00:00Z");
        assert_eq!(last("03:00", "2026-12-18T03:00:00Z"), "2026-12-18T03:00:00Z");
        assert_eq!(last("00:30+01:00", "2026-12-18T23:29:00Z"), "2026-12-17T23:30:00Z");
        assert_eq!(last("23:00-02:00", "2026-12-18T01:00:00Z"), "2026-12-18T01:00:00Z");
    }

    #[test]
    fn a_named_zone_follows_summer_time_and_a_time_comes_once_on_the_days_of_the_change() {
        let time: DailyTime = "02:30 Europe/Berlin".parse().unwrap();
        let last = |now| utc::format(time.last_occurrence(utc::parse(now).unwrap()));
        assert_eq!(last("2027-01-15T12:00:00Z"), "2027-01-15T01:30:00Z");
        assert_eq!(last("2027-07-15T12:00:00Z"), "2027-07-15T00:30:00Z");
        // The clock skips 02:30 in March, and shows it twice in October.
        assert_eq!(last("2027-03-28T12:00:00Z"), "2027-03-28T01:30:00Z");
        assert_eq!(last("2027-10-31T01:00:00Z"), "2027-10-31T00:30:00Z");
        assert_eq!(last("2027-10-31T12:00:00Z"), "2027-10-31T00:30:00Z");
    }

    proptest! {
        #[test]
        fn it_comes_once_in_any_day(minute in 0..24 * 60, ahead in -899..900, now in 2_000_000_000_000_u64..3_000_000_000_000) {
            let time = DailyTime { minute, zone: ClockZone::Offset(ahead) };
            let last = time.last_occurrence(Timestamp(now));
            prop_assert!(last.0 <= now && now - last.0 < Span::hours(24).0);
            prop_assert_eq!(time.last_occurrence(last), last);
            prop_assert_eq!(time.to_string().parse(), Ok(time));
        }
    }
}
