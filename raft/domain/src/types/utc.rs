//! Instants as ISO 8601 in UTC with whole seconds, such as `2026-11-25T23:00:00Z`, for use outside the realm.

use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::fmt;

const DAY: i64 = 86_400;

/// Formats an instant, dropping fractions of a second. Saturates at the end of the year 9999.
#[must_use]
pub fn format(at: Timestamp) -> String {
    let seconds = i64::try_from(at.0 / 1000).unwrap_or(i64::MAX).min(253_402_300_799);
    let (year, month, day) = civil(seconds / DAY);
    let of_day = seconds % DAY;
    let (hour, minute, second) = (of_day / 3600, of_day / 60 % 60, of_day % 60);
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z")
}

/// Parses exactly what [`format()`] writes.
#[must_use]
pub fn parse(text: &str) -> Option<Timestamp> {
    let number = |range: std::ops::Range<usize>| {
        let digits = text.get(range)?;
        digits.bytes().all(|byte| byte.is_ascii_digit()).then(|| digits.parse::<i64>().ok())?
    };
    let (year, month, day) = (number(0..4)?, number(5..7)?, number(8..10)?);
    let (hour, minute, second) = (number(11..13)?, number(14..16)?, number(17..19)?);
    let days = days(year, month, day);
    let seconds = days.checked_mul(DAY)?.checked_add(hour * 3600 + minute * 60 + second)?;
    let at = Timestamp(u64::try_from(seconds).ok()?.checked_mul(1000)?);
    // The round trip rejects out-of-range fields and other notations.
    (format(at) == text).then_some(at)
}

/// A day in UTC, written as `2026-11-25`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Date(Timestamp);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use a date as year-month-day, such as 2027-03-31")]
pub struct NotADate;

impl Date {
    #[must_use]
    pub fn of(at: Timestamp) -> Self {
        Self(Timestamp(at.0 - at.0 % Span::days(1).0))
    }

    #[must_use]
    pub fn start(self) -> Timestamp {
        self.0
    }

    /// Whether the day has ended.
    #[must_use]
    pub fn is_past(self, now: Timestamp) -> bool {
        now >= self.0.plus(Span::days(1))
    }
}

impl TryFrom<String> for Date {
    type Error = NotADate;

    fn try_from(text: String) -> Result<Self, NotADate> {
        parse(&format!("{}T00:00:00Z", text.trim())).map(Self).ok_or(NotADate)
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Moment::from(self.0).date)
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
    let days = i64::try_from(at.0 / 1000).unwrap_or(i64::MAX) / DAY;
    // The first day of 1970 was a Thursday.
    (days + 3) % 7 + 1
}

/// An instant as date, weekday and time of day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moment {
    /// Such as `2026-11-25`.
    pub date: String,
    /// 1 for Monday to 7 for Sunday.
    pub weekday: i64,
    /// 0 to 23.
    pub hour: i64,
    /// 0 to 59.
    pub minute: i64,
}

impl From<Timestamp> for Moment {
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

/// The date of a day since 1970-01-01 in the Gregorian calendar, counted in eras of 400 years that begin in March, so
/// that a leap day is the last of its year.
fn civil(days: i64) -> (i64, i64, i64) {
    let days = days + 719_468;
    let (era, of_era) = (days.div_euclid(146_097), days.rem_euclid(146_097));
    let year_of_era = (of_era - of_era / 1460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    let month_from_march = (5 * of_year + 2) / 153;
    let day = of_year - (153 * month_from_march + 2) / 5 + 1;
    let month = if month_from_march < 10 { month_from_march + 3 } else { month_from_march - 9 };
    (era * 400 + year_of_era + i64::from(month <= 2), month, day)
}

/// The inverse of [`civil`].
fn days(year: i64, month: i64, day: i64) -> i64 {
    let year = year - i64::from(month <= 2);
    let (era, of_era) = (year.div_euclid(400), year.rem_euclid(400));
    let month_from_march = (month + 9) % 12;
    let of_year = (153 * month_from_march + 2) / 5 + day - 1;
    era * 146_097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719_468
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
        ] {
            assert_eq!(format(Timestamp(seconds * 1000 + 999)), text);
            assert_eq!(parse(text), Some(Timestamp(seconds * 1000)), "{text}");
        }
    }

    #[test]
    fn a_moment_has_its_day_and_hour() {
        let moment = |text| {
            let Moment { date, weekday, hour, minute } = parse(text).unwrap().into();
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
            "2026-02-29T00:00:00Z",
            "2026-13-01T00:00:00Z",
            "1969-12-31T23:59:59Z",
            "20é6-11-25T23:00:00Z",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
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
