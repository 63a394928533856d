//! Instants as ISO 8601 in UTC with whole seconds, such as `2026-11-25T23:00:00Z`, for use outside the realm.

use crate::types::time::{Span, Timestamp};
use jiff::civil::{self, DateTime};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::time::Duration;

const SECONDS_PER_DAY: i64 = 86_400;

/// Civil times reach the end of the year 9999. A `jiff::Timestamp` ends a day earlier.
const EPOCH: DateTime = civil::datetime(1970, 1, 1, 0, 0, 0, 0);

/// Formats an instant, dropping fractions of a second. Saturates at the end of the year 9999.
#[must_use]
pub fn format(at: Timestamp) -> String {
    strftime(at, "%Y-%m-%dT%H:%M:%SZ").unwrap_or_else(|| "9999-12-31T23:59:59Z".to_owned())
}

/// Formats an instant by a pattern of [`jiff::fmt::strtime`]. `None` after the year 9999.
#[must_use]
pub fn strftime(at: Timestamp, pattern: &str) -> Option<String> {
    jiff::fmt::strtime::format(pattern, EPOCH.checked_add(Duration::from_millis(at.0)).ok()?).ok()
}

/// Parses exactly what [`format()`] writes.
#[must_use]
pub fn parse(text: &str) -> Option<Timestamp> {
    let at = from_civil(text.strip_suffix('Z')?.parse().ok()?)?;
    // The round trip rejects leap seconds and other notations, whatever a release of jiff accepts.
    (format(at) == text).then_some(at)
}

/// `None` before 1970.
#[must_use]
pub fn from_civil(time: DateTime) -> Option<Timestamp> {
    u64::try_from(time.duration_since(EPOCH).as_millis()).ok().map(Timestamp)
}

/// Reads the first 14 digits of a generalized time, such as `20260102030405.0Z`, as seconds since 1970. A field beyond its
/// range, such as a leap second, carries over.
#[must_use]
pub fn parse_generalized(text: &str) -> Option<i64> {
    let field = |range: std::ops::Range<usize>| text.get(range)?.parse::<i64>().ok();
    let months = jiff::Span::new().try_months(field(0..4)? * 12 + field(4..6)? - 1).ok()?;
    let month_start = DateTime::ZERO.saturating_add(months).duration_since(EPOCH).as_secs();
    Some(
        month_start
            + (field(6..8)? - 1) * SECONDS_PER_DAY
            + field(8..10)? * 3600
            + field(10..12)? * 60
            + field(12..14)?,
    )
}

/// A day in UTC, written as `2026-11-25`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Date(Timestamp);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use a date as year-month-day, such as 2027-03-31")]
pub struct ParseDateError;

impl Date {
    #[must_use]
    pub fn from_timestamp(at: Timestamp) -> Self {
        Self(Timestamp(at.0 - at.0 % Span::days(1).0))
    }

    #[must_use]
    pub fn start(self) -> Timestamp {
        self.0
    }

    /// What people read if the day is a deadline. On their clock it may fall on the next day.
    #[must_use]
    pub fn last_minute(self) -> Timestamp {
        self.0.plus(Span::minutes(24 * 60 - 1))
    }

    /// Whether the day has ended.
    #[must_use]
    pub fn is_past(self, now: Timestamp) -> bool {
        now >= self.0.plus(Span::days(1))
    }
}

impl TryFrom<String> for Date {
    type Error = ParseDateError;

    fn try_from(text: String) -> Result<Self, ParseDateError> {
        parse(&format!("{}T00:00:00Z", text.trim())).map(Self).ok_or(ParseDateError)
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&DateTimeParts::from(self.0).date)
    }
}

impl From<Date> for String {
    fn from(date: Date) -> Self {
        date.to_string()
    }
}

/// The day of the week, from 1 for Monday to 7 for Sunday.
#[must_use]
pub fn weekday(at: Timestamp) -> i64 {
    let days = i64::try_from(at.0 / 1000).unwrap_or(i64::MAX) / SECONDS_PER_DAY;
    // The first day of 1970 was a Thursday.
    (days + 3) % 7 + 1
}

/// An instant as date, weekday and time of day.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct DateTimeParts {
    /// Such as `2026-11-25`.
    pub date: String,
    /// 1 for Monday to 7 for Sunday.
    pub weekday: i64,
    /// 0 to 23.
    pub hour: i64,
    /// 0 to 59.
    pub minute: i64,
}

impl From<Timestamp> for DateTimeParts {
    fn from(at: Timestamp) -> Self {
        let seconds = i64::try_from(at.0 / 1000).unwrap_or(i64::MAX);
        Self {
            date: format(at).chars().take(10).collect(),
            weekday: weekday(at),
            hour: seconds / 3600 % 24,
            minute: seconds / 60 % 60,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn known_instants_have_their_known_form() {
        for (seconds, text) in [
            (0, "1970-01-01T00:00:00Z"),
            (951_782_399, "2000-02-28T23:59:59Z"),
            (951_782_400, "2000-02-29T00:00:00Z"),
            (1_795_647_600, "2026-11-25T23:00:00Z"),
            (4_107_542_400, "2100-03-01T00:00:00Z"),
            (253_402_300_798, "9999-12-31T23:59:58Z"),
        ] {
            assert_eq!(format(Timestamp(seconds * 1000 + 999)), text);
            assert_eq!(parse(text), Some(Timestamp(seconds * 1000)), "{text}");
        }
    }

    #[test]
    fn a_moment_has_its_day_and_hour() {
        let moment = |text| {
            let DateTimeParts { date, weekday, hour, minute } = parse(text).unwrap().into();
            (date, weekday, hour, minute)
        };
        assert_eq!(moment("1970-01-01T00:00:00Z"), ("1970-01-01".to_owned(), 4, 0, 0));
        assert_eq!(moment("2026-11-29T23:59:59Z"), ("2026-11-29".to_owned(), 7, 23, 59));
        assert_eq!(moment("2026-11-30T07:05:00Z"), ("2026-11-30".to_owned(), 1, 7, 5));
    }

    #[test]
    fn other_forms_are_not_read() {
        for text in [
            "",
            "2026-11-25",
            "2026-11-25 23:00:00Z",
            "2026-11-25T23:00:00",
            "2026-11-25T24:00:00Z",
            "2016-12-31T23:59:60Z",
            "2026-11-25T23:00:00.5Z",
            "20261125T230000Z",
            "2026-02-29T00:00:00Z",
            "2026-13-01T00:00:00Z",
            "1969-12-31T23:59:59Z",
            "20é6-11-25T23:00:00Z",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }

    #[test]
    fn formatting_ends_with_the_year_9999() {
        for at in [253_402_300_800_000, u64::MAX].map(Timestamp) {
            assert_eq!(strftime(at, "%Y"), None);
            assert_eq!(format(at), "9999-12-31T23:59:59Z");
        }
    }

    #[test]
    fn a_fraction_has_no_trailing_zeros() {
        assert_eq!([0, 120].map(|at| strftime(Timestamp(at), "%S%.f").unwrap()), ["00", "00.12"]);
    }

    #[test]
    fn a_generalized_time_may_be_a_leap_second_or_the_last_second() {
        assert_eq!(parse_generalized("20161231235960Z"), Some(1_483_228_800));
        assert_eq!(parse_generalized("99991231235959Z"), Some(253_402_300_799));
        assert!(parse_generalized("99999999999999Z") > Some(253_402_300_799));
    }

    proptest! {
        #[test]
        fn any_instant_is_read_back(seconds in 0_u64..253_402_300_800) {
            let at = Timestamp(seconds * 1000);
            prop_assert_eq!(parse(&format(at)), Some(at));
        }

        #[test]
        fn any_text_and_any_instant_are_taken_without_a_panic(text in any::<String>(), at in any::<u64>()) {
            let read = parse(&text);
            prop_assert!(read.is_none_or(|at| format(at) == text));
            prop_assert!(parse(&format(Timestamp(at))).is_some());
        }
    }
}
