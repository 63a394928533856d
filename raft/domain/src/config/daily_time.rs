//! A time of day, in UTC or at a fixed offset: nothing replicated reads a time zone.

use crate::types::time::{Span, Timestamp};
use crate::types::utc;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const DAY: i64 = 24 * 60;

/// A time of the day, such as `03:00` (UTC) or `03:00+01:00`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct DailyTime {
    /// Minutes since midnight.
    minute: i64,
    /// The offset from UTC, in minutes.
    ahead: i64,
}

impl Default for DailyTime {
    /// Three in the morning, UTC.
    fn default() -> Self {
        Self { minute: 3 * 60, ahead: 0 }
    }
}

impl DailyTime {
    #[must_use]
    pub fn is_usual(&self) -> bool {
        *self == Self::default()
    }

    /// The offset from UTC, in minutes.
    #[must_use]
    pub fn ahead(self) -> i64 {
        self.ahead
    }

    /// The latest occurrence of this time of day, up to `now`.
    #[must_use]
    pub fn last(self, now: Timestamp) -> Timestamp {
        let minute = u64::try_from((self.minute - self.ahead).rem_euclid(DAY)).unwrap_or_default();
        let since_midnight = Span::minutes(minute);
        let since = now.minus(since_midnight).0 % Span::hours(24).0;
        now.minus(Span(since))
    }

    /// When a day begins at this offset.
    #[must_use]
    pub fn start_of(self, day: utc::Date) -> Timestamp {
        let distance = Span::minutes(self.ahead.unsigned_abs());
        if self.ahead < 0 { day.start().plus(distance) } else { day.start().minus(distance) }
    }

    /// The day of the week at this offset, from 1 for Monday to 7 for Sunday.
    #[must_use]
    pub fn weekday(self, at: Timestamp) -> i64 {
        let distance = Span::minutes(self.ahead.unsigned_abs());
        utc::weekday(if self.ahead < 0 { at.minus(distance) } else { at.plus(distance) })
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "this is no time of the day; use 03:00 for UTC, or 03:00+01:00 for a clock that is an hour ahead of it"
)]
pub struct NotADailyTime;

impl fmt::Display for DailyTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:02}:{:02}", self.minute / 60, self.minute % 60)?;
        match self.ahead {
            0 => Ok(()),
            ahead => {
                let sign = if ahead < 0 { '-' } else { '+' };
                write!(f, "{sign}{:02}:{:02}", ahead.abs() / 60, ahead.abs() % 60)
            }
        }
    }
}

impl FromStr for DailyTime {
    type Err = NotADailyTime;

    fn from_str(text: &str) -> Result<Self, NotADailyTime> {
        let sign = text.find(['+', '-']).unwrap_or(text.len());
        let (time, ahead) = text.split_at(sign);
        let minute = minutes(time, 24).ok_or(NotADailyTime)?;
        let ahead = match ahead.split_at_checked(1) {
            None => Some(0),
            Some(("-", distance)) => minutes(distance, 15).map(|minutes| -minutes),
            Some((_, distance)) => minutes(distance, 15),
        };
        Ok(Self { minute, ahead: ahead.ok_or(NotADailyTime)? })
    }
}

/// Parses `HH:MM` into minutes. The hour must be less than `hours`.
fn minutes(text: &str, hours: i64) -> Option<i64> {
    let (hour, minute) = text.split_once(':')?;
    let number = |digits: &str, shortest: usize, less_than: i64| {
        let fits = (shortest..=2).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
        digits.parse().ok().filter(|number: &i64| fits && *number < less_than)
    };
    Some(number(hour, 1, hours)? * 60 + number(minute, 2, 60)?)
}

impl TryFrom<String> for DailyTime {
    type Error = NotADailyTime;
    fn try_from(text: String) -> Result<Self, NotADailyTime> {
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
        for text in ["00:00", "23:59", "03:00+01:00", "03:00-11:30", "12:00+14:00"] {
            assert_eq!(text.parse::<DailyTime>().unwrap().to_string(), text);
        }
        assert_eq!("3:00+1:00".parse::<DailyTime>().unwrap().to_string(), "03:00+01:00");
        for bad in
            ["", "3:0", "24:00", "03:60", "03", "03:00Z", "03:00+1", "03:00+15:00", "03:00 +01:00", "é"]
        {
            assert_eq!(bad.parse::<DailyTime>(), Err(NotADailyTime), "{bad}");
        }
    }

    #[test]
    fn the_last_moment_is_that_of_the_configured_clock() {
        let last = |time: &str, now| {
            let now = utc::parse(now).unwrap();
            utc::format(time.parse::<DailyTime>().unwrap().last(now))
        };
        assert_eq!(last("03:00", "2026-12-18T02:59:59Z"), "2026-12-17T03:00:00Z");
        assert_eq!(last("03:00", "2026-12-18T03:00:00Z"), "2026-12-18T03:00:00Z");
        assert_eq!(last("00:30+01:00", "2026-12-18T23:29:00Z"), "2026-12-17T23:30:00Z");
        assert_eq!(last("23:00-02:00", "2026-12-18T01:00:00Z"), "2026-12-18T01:00:00Z");
    }

    proptest! {
        #[test]
        fn it_comes_once_in_any_day(minute in 0..DAY, ahead in -899_i64..900, now in 2_000_000_000_000_u64..3_000_000_000_000) {
            let time = DailyTime { minute, ahead };
            let last = time.last(Timestamp(now));
            prop_assert!(last.0 <= now && now - last.0 < Span::hours(24).0);
            prop_assert_eq!(time.last(last), last);
            prop_assert_eq!(time.to_string().parse(), Ok(time));
        }
    }
}
