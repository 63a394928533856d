//! The numbers of the dashboard. They name no user.

use crate::calendar::{Calendar, DateRange, Day};
use crate::scan::scan_completed;
use passquorum_domain::ports::history::{History, HistoryEntry, HistoryError, HistoryFilter};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::audit::EventOutcome::{Failure, Success, Unknown};
use std::collections::BTreeMap;
use std::ops::ControlFlow;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DayCount {
    /// Passwords that were reset or changed.
    pub passwords: u64,
    pub unlocks: u64,
    /// Wrong attempts, and changes that the directory refused or did not confirm.
    pub failures: u64,
    pub failed_emails: u64,
}

impl DayCount {
    fn add(&mut self, entry: &HistoryEntry) {
        match (entry.event.as_str(), entry.outcome) {
            ("password.reset" | "password.change", Success) => self.passwords += 1,
            // A bulk task would dwarf what users and operators do.
            _ if matches!(entry.actor, Actor::Administrator(_)) => {}
            ("account.unlock" | "attempt.unlock", Success) => self.unlocks += 1,
            ("mail.send", Failure) => self.failed_emails += 1,
            (_, Failure | Unknown) => self.failures += 1,
            _ => {}
        }
    }
}

/// The numbers of each day of a period, also of days without any.
pub async fn count_by_day(
    history: &dyn History,
    calendar: Calendar,
    period: DateRange,
) -> Result<BTreeMap<Day, DayCount>, HistoryError> {
    let events = vec![
        "password.reset",
        "password.change",
        "account.unlock",
        "attempt.unlock",
        "attempt.check",
        "attempt.last",
        "mail.send",
    ];
    let bounds = calendar.bounds(period);
    let filter = HistoryFilter { from: bounds.start, until: bounds.end, events, person: None };
    let mut days: BTreeMap<_, _> = period.days().map(|day| (day, DayCount::default())).collect();
    let visit = |entry: &HistoryEntry| {
        days.entry(calendar.day(entry.at)).or_default().add(entry);
        ControlFlow::Continue(())
    };
    scan_completed(history, &filter, visit).await?;
    Ok(days)
}
