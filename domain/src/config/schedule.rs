//! On which days of the week, and at which time, a kind of daily task starts: `mon-fri 07:00`, `sun`, `22:30+01:00`
//! or `never`.
//!
//! Invariant: the weekday is taken on the time's clock. There are no hourly runs: the results of these tasks
//! change by the day, and an operator can start a task at any time.

use crate::config::clock_zone::ClockZone;
use crate::config::daily_time::DailyTime;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const WEEKDAY_NAMES: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const EVERY_DAY: u8 = 0b111_1111;
const NEVER_KEYWORD: &str = "never";
/// How late a run may still start after its day has ended. A restarting node or another task may delay it.
const MAX_START_DELAY: Span = Span::hours(6);

/// A kind of task; each may have days and a time of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TaskKind {
    /// Invitations and reminders to register.
    Registration,
    /// Reminders of passwords that expire.
    PasswordExpiry,
    /// The count of users.
    Statistics,
    /// The profiles of users who have left.
    Leavers,
    /// Passwords that are older than a password policy allows.
    PasswordAge,
    /// Reports by email.
    Reports,
}

impl TaskKind {
    pub const ALL: [Self; 6] = [
        Self::Registration,
        Self::PasswordExpiry,
        Self::Statistics,
        Self::Leavers,
        Self::PasswordAge,
        Self::Reports,
    ];

    /// Its name in the API and in logs.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Registration => "registration",
            Self::PasswordExpiry => "password-expiry",
            Self::Statistics => "statistics",
            Self::Leavers => "leavers",
            Self::PasswordAge => "password-age",
            Self::Reports => "reports",
        }
    }
}

/// The days on which a kind of task starts, and optionally a time that overrides the common one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Schedule {
    /// A bit for each day of the week; Monday's is the lowest.
    days: u8,
    at: Option<DailyTime>,
}

impl Default for Schedule {
    /// Every day, at the common time.
    fn default() -> Self {
        Self { days: EVERY_DAY, at: None }
    }
}

impl Schedule {
    pub(super) fn time_override(self) -> Option<DailyTime> {
        self.at
    }

    /// Reads what a person has typed. A time without a zone is on the realm's clock.
    pub fn parse_typed(text: &str, zone: ClockZone) -> Result<Self, ParseScheduleError> {
        let schedule: Self = text.parse()?;
        let is_bare = text
            .split_whitespace()
            .next_back()
            .is_some_and(|last| !last.contains(['+', '-']) && last.contains(':'));
        Ok(Self { at: schedule.at.map(|at| if is_bare { at.with_zone(zone) } else { at }), ..schedule })
    }

    /// As pages show it: a time always names its zone.
    #[must_use]
    pub fn to_explicit(self) -> String {
        if self.at.is_some_and(|at| at.zone() == ClockZone::UTC) {
            format!("{self} UTC")
        } else {
            self.to_string()
        }
    }

    #[must_use]
    pub fn is_never(self) -> bool {
        self.days == 0
    }

    /// Falls back to the common time if the schedule has none.
    #[must_use]
    pub fn with_default_time(self, default_time: DailyTime) -> RunTimes {
        RunTimes { days: self.days, at: self.at.unwrap_or(default_time) }
    }
}

/// When the runs of a task start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RunTimes {
    days: u8,
    at: DailyTime,
}

impl RunTimes {
    /// The first start after a moment, if there is one.
    #[must_use]
    pub fn next_after(self, after: Timestamp) -> Option<Timestamp> {
        self.at.occurrences_near(after).find(|at| *at > after && self.is_scheduled_day(*at))
    }

    /// Whether a run became due after `since` and may still start. A missed run may start later on any scheduled day,
    /// or else less than six hours late. After that it waits for the next scheduled time.
    #[must_use]
    pub fn is_due(self, since: Timestamp, now: Timestamp) -> bool {
        let last = self.at.last_occurrence(now);
        last > since
            && self.is_scheduled_day(last)
            && (self.is_scheduled_day(now) || now.since(last) < MAX_START_DELAY)
    }

    /// Whether a moment is on one of the days.
    fn is_scheduled_day(self, moment: Timestamp) -> bool {
        (self.days >> (self.at.weekday(moment) - 1)) & 1 == 1
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "this is not a schedule; use mon-fri 07:00, mon wed, 22:30 UTC, 22:30 Europe/Berlin, 22:30+01:00, or never"
)]
pub struct ParseScheduleError;

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.at {
            None => f.write_str(&format_days(self.days)),
            Some(at) if self.days == EVERY_DAY => write!(f, "{at}"),
            Some(at) => write!(f, "{} {at}", format_days(self.days)),
        }
    }
}

/// Formats the days. Consecutive days become a range such as `mon-fri`.
fn format_days(days: u8) -> String {
    if days == 0 {
        return NEVER_KEYWORD.to_owned();
    }
    let selected: Vec<(u32, &str)> =
        (0_u32..).zip(WEEKDAY_NAMES).filter(|(day, _)| (days >> day) & 1 == 1).collect();
    let ranges = selected.chunk_by(|(day, _), (next, _)| day + 1 == *next);
    let names = ranges.filter_map(|range| {
        let ((_, first), (_, last)) = range.first().zip(range.last())?;
        Some(if first == last { (*first).to_owned() } else { format!("{first}-{last}") })
    });
    names.collect::<Vec<_>>().join(" ")
}

impl FromStr for Schedule {
    type Err = ParseScheduleError;

    fn from_str(text: &str) -> Result<Self, ParseScheduleError> {
        let mut words: Vec<&str> = text.split_whitespace().collect();
        let time = words.iter().position(|word| word.contains(':')).map(|at| words.split_off(at).join(" "));
        let at = time.map(|time| time.parse::<DailyTime>()).transpose().map_err(|_| ParseScheduleError)?;
        let words: Vec<_> = words.into_iter().map(str::to_ascii_lowercase).collect();
        let days = match words.as_slice() {
            [] => at.map(|_| EVERY_DAY),
            [word] if *word == NEVER_KEYWORD => Some(0),
            words => words.iter().try_fold(0_u8, |days, word| Some(days | parse_days(word)?)),
        };
        Ok(Self { days: days.ok_or(ParseScheduleError)?, at })
    }
}

/// Parses `mon` or a range such as `sun-thu`. A range may wrap around the end of the week.
fn parse_days(word: &str) -> Option<u8> {
    let (first, last) = word.split_once('-').unwrap_or((word, word));
    let index_of = |name: &str| WEEKDAY_NAMES.iter().position(|weekday| *weekday == name);
    let first = index_of(first)?;
    let last = index_of(last)?;
    let extra_days = (last + 7 - first) % 7;
    Some((first..=first + extra_days).fold(0, |days, day| days | (1_u8 << (day % 7))))
}

impl TryFrom<String> for Schedule {
    type Error = ParseScheduleError;
    fn try_from(text: String) -> Result<Self, ParseScheduleError> {
        text.parse()
    }
}

impl From<Schedule> for String {
    fn from(schedule: Schedule) -> Self {
        schedule.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::utc;
    use proptest::prelude::*;

    #[test]
    fn a_named_zone_keeps_its_hour_and_one_run_a_day_across_daylight_saving() {
        use crate::types::utc::{format, parse};
        let starts = |schedule: &str, after| {
            let times = schedule.parse::<Schedule>().unwrap().with_default_time(DailyTime::default());
            let starts = std::iter::successors(parse(after), |at| times.next_after(*at));
            starts.skip(1).take(3).map(format).collect::<Vec<_>>().join(" ")
        };
        let spring = "2027-03-26T12:00:00Z";
        let autumn = "2027-10-29T12:00:00Z";
        let seven = "2027-03-27T06:00:00Z 2027-03-28T05:00:00Z 2027-04-03T05:00:00Z";
        assert_eq!(starts("Sat-Sun 7:00 europe/berlin", spring), seven);
        let skipped = "2027-03-27T01:30:00Z 2027-03-28T01:30:00Z 2027-03-29T00:30:00Z";
        assert_eq!(starts("02:30 Europe/Berlin", spring), skipped);
        let repeated = "2027-10-30T00:30:00Z 2027-10-31T00:30:00Z 2027-11-01T01:30:00Z";
        assert_eq!(starts("02:30 Europe/Berlin", autumn), repeated);
        let written = "mon-fri 07:00 America/Port-au-Prince";
        assert_eq!(written.parse::<Schedule>().unwrap().to_string(), written);
    }

    #[test]
    fn a_schedule_is_read_as_people_write_it_and_nothing_else_is() {
        for (text, written) in [
            ("mon-fri 07:00", "mon-fri 07:00"),
            ("Mon Tue  wed 07:00+01:00", "mon-wed 07:00+01:00"),
            ("sun-thu", "mon-thu sun"),
            ("sat sun", "sat-sun"),
            ("mon-sun", "mon-sun"),
            ("mon-sun 22:30", "22:30"),
            ("never", "never"),
            ("never 22:30", "never 22:30"),
        ] {
            assert_eq!(text.parse::<Schedule>().unwrap().to_string(), written);
        }
        for bad in
            ["", " ", "7:0", "07:00 mon", "07:00 08:00", "monday", "mon-", "-", "mon,tue", "mon never", "é"]
        {
            assert_eq!(bad.parse::<Schedule>(), Err(ParseScheduleError), "{bad}");
        }
    }

    #[test]
    fn a_typed_time_is_in_the_realms_zone_unless_it_names_another() {
        let zone = ClockZone::from_name("Asia/Tokyo").unwrap();
        for (typed, stored) in [
            ("mon-fri 07:00 ", "mon-fri 07:00 Asia/Tokyo"),
            ("mon-fri 07:00 UTC", "mon-fri 07:00"),
            ("07:00-03:00", "07:00-03:00"),
            ("07:00 Europe/Berlin", "07:00 Europe/Berlin"),
            ("mon-fri", "mon-fri"),
        ] {
            let schedule = Schedule::parse_typed(typed, zone).unwrap();
            assert_eq!(schedule.to_string(), stored);
            assert_eq!(Schedule::parse_typed(&schedule.to_explicit(), zone), Ok(schedule));
        }
    }

    #[test]
    fn the_day_is_that_of_the_clock_that_the_time_names() {
        let default_time = "00:30+01:00".parse().unwrap();
        let at = |text: &str| utc::parse(text).unwrap();
        let next = |schedule: &str, after| {
            schedule
                .parse::<Schedule>()
                .unwrap()
                .with_default_time(default_time)
                .next_after(at(after))
                .map(utc::format)
        };
        // The 13th of December 2026 is a Sunday.
        assert_eq!(next("mon", "2026-12-13T12:00:00Z").unwrap(), "2026-12-13T23:30:00Z");
        assert_eq!(next("mon", "2026-12-13T23:30:00Z").unwrap(), "2026-12-20T23:30:00Z");
        assert_eq!(next("mon-fri 07:00", "2026-12-11T07:00:00Z").unwrap(), "2026-12-14T07:00:00Z");
        assert_eq!(next("never 07:00", "2026-12-11T07:00:00Z"), None);
    }

    #[test]
    fn missed_run_waits_for_a_scheduled_day() {
        let times = "thu fri 22:00".parse::<Schedule>().unwrap().with_default_time(DailyTime::default());
        let at = |text: &str| utc::parse(text).unwrap();
        let has_come = |now| times.is_due(at("2026-12-09T22:00:00Z"), at(now));
        assert!(!has_come("2026-12-10T21:59:59Z") && has_come("2026-12-10T22:00:00Z"));
        assert!(has_come("2026-12-11T03:00:00Z"), "the day after is chosen too");
        assert!(has_come("2026-12-12T03:59:59Z") && !has_come("2026-12-12T04:00:00Z"));
        assert!(!has_come("2026-12-17T21:59:59Z") && has_come("2026-12-17T22:00:00Z"));
        let mornings = "fri 07:00".parse::<Schedule>().unwrap().with_default_time(DailyTime::default());
        let has_come = |now| mornings.is_due(at("2026-12-04T07:00:00Z"), at(now));
        assert!(has_come("2026-12-11T23:59:59Z") && !has_come("2026-12-12T00:00:00Z"));
    }

    proptest! {
        #[test]
        fn any_schedule_is_read_back(days in 0..=EVERY_DAY, at in prop::option::of(Just("23:59-07:30"))) {
            let schedule = Schedule { days, at: at.map(|at| at.parse().unwrap()) };
            prop_assert_eq!(schedule.to_string().parse(), Ok(schedule));
        }

        #[test]
        fn no_text_makes_reading_panic(text in "\\PC{0,12}|[a-z: -]{0,12}") {
            let _ = text.parse::<Schedule>();
        }
    }
}
