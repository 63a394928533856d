//! The numbers of the dashboard. They name no user.

use crate::calendar::{Calendar, DateRange, Day};
use passquorum_domain::ports::history::{
    CallCause, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::state::audit::EventOutcome::{Failure, Success, Unknown};
use passquorum_domain::state::audit::{Actor, ChainHash};
use passquorum_domain::types::time::Timestamp;
use std::cmp::Reverse;
use std::collections::BTreeMap;

const PAGE_SIZE: usize = 5_000;
const COUNTED_EVENTS: [&str; 10] = [
    HistoryEntry::RESET_ELSEWHERE,
    "passcode.assign",
    "caller.grant",
    "password.reset",
    "password.change",
    "account.unlock",
    "attempt.unlock",
    "attempt.check",
    "attempt.last",
    "mail.send",
];

/// The resets, and the events that can have a [`CallCause`].
pub(crate) const CALL_EVENTS: [&str; 6] = [
    HistoryEntry::RESET_ELSEWHERE,
    "password.reset",
    "account.unlock",
    "attempt.unlock",
    "passcode.assign",
    "caller.grant",
];

/// The helpdesk's resets, unlocks and passcodes, in the order of [`CallCause::ALL`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CauseCount([u64; CallCause::ALL.len()]);

impl CauseCount {
    pub(crate) fn add(&mut self, entry: &HistoryEntry) {
        let found = entry.call_cause().filter(|_| entry.outcome == Success);
        for (cause, count) in CallCause::ALL.into_iter().zip(&mut self.0) {
            *count += u64::from(found == Some(cause));
        }
    }

    /// The causes that occur in these counts, the largest first.
    pub fn rank<'a>(counts: impl Iterator<Item = &'a Self>) -> Vec<(CallCause, u64)> {
        let mut ranked = Vec::from(CallCause::ALL.map(|cause| (cause, 0)));
        for counts in counts {
            ranked.iter_mut().zip(counts.0).for_each(|((_, sum), count)| *sum += count);
        }
        ranked.retain(|(_, count)| *count > 0);
        ranked.sort_by_key(|(_, count)| Reverse(*count));
        ranked
    }
}

#[must_use]
pub fn cause_label(cause: CallCause) -> &'static str {
    cause.fact().trim_start_matches("cause: ")
}

/// Successful resets, by whether they needed an operator. A first password by link is no forgotten one, and counts as neither.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ResetCount {
    pub alone: u64,
    pub with_helpdesk: u64,
    /// With the passcode of a manager or deputy.
    pub vouched: u64,
    /// Those of the helpdesk's that were found in the directory.
    pub elsewhere: u64,
}

impl ResetCount {
    pub(crate) fn add(&mut self, entry: &HistoryEntry) {
        if entry.event == HistoryEntry::RESET_ELSEWHERE {
            self.with_helpdesk += 1;
            self.elsewhere += 1;
        }
        let has_proof = |proof| entry.text.ends_with(proof);
        if entry.event != "password.reset" || entry.outcome != Success || has_proof(HistoryEntry::LINK_PROOF)
        {
            return;
        }
        let needed_operator = has_proof(HistoryEntry::PASSCODE_PROOF) || has_proof(HistoryEntry::CALL_PROOF);
        if needed_operator || !matches!(entry.actor, Actor::User(_)) {
            self.with_helpdesk += 1;
        } else if has_proof(HistoryEntry::VOUCHED_PROOF) {
            self.vouched += 1;
        } else {
            self.alone += 1;
        }
    }
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DayCount {
    /// Passwords that were reset or changed.
    pub passwords: u64,
    pub resets: ResetCount,
    pub causes: CauseCount,
    pub unlocks: u64,
    /// Wrong attempts, and changes that the directory refused or did not confirm.
    pub failures: u64,
    pub failed_emails: u64,
}

impl DayCount {
    fn add(&mut self, entry: &HistoryEntry) {
        self.causes.add(entry);
        match (entry.event.as_str(), entry.outcome) {
            ("password.reset" | "password.change" | HistoryEntry::RESET_ELSEWHERE, Success) => {
                self.passwords += 1;
                self.resets.add(entry);
            }
            // A bulk task would dwarf what users and operators do.
            _ if matches!(entry.actor, Actor::Administrator(_)) => {}
            ("account.unlock" | "attempt.unlock", Success) if !entry.has_found_no_lock() => self.unlocks += 1,
            ("mail.send", Failure) => self.failed_emails += 1,
            (_, Failure | Unknown) => self.failures += 1,
            _ => {}
        }
    }
}

/// Keeps the numbers between calls, so that each call reads only the entries that are new.
#[derive(Default)]
pub struct DayCounter(Option<CountCheckpoint>);

struct CountCheckpoint {
    calendar: Calendar,
    first_day: Day,
    /// The place of the latest entry that was seen.
    offset: HistoryOffset,
    hash: ChainHash,
    days: BTreeMap<Day, DayCount>,
}

impl DayCounter {
    /// The numbers of each day of a period, also of days without any.
    pub async fn count(
        &mut self,
        history: &dyn History,
        calendar: Calendar,
        period: DateRange,
    ) -> Result<BTreeMap<Day, DayCount>, HistoryError> {
        self.0 = self.next_checkpoint(history, calendar, period).await?;
        let count = |day: Day| self.0.as_ref().and_then(|checkpoint| checkpoint.days.get(&day).copied());
        Ok(period.days().map(|day| (day, count(day).unwrap_or_default())).collect())
    }

    async fn next_checkpoint(
        &self,
        history: &dyn History,
        calendar: Calendar,
        period: DateRange,
    ) -> Result<Option<CountCheckpoint>, HistoryError> {
        // The filter has no end, so that an entry from a clock that is ahead is counted when its day comes.
        let mut filter = HistoryFilter {
            from: calendar.bounds(period).start,
            until: Timestamp(u64::MAX),
            events: Vec::new(),
            person: None,
            after: None,
        };
        let Some((offset, latest)) = history.read_entries(&filter, None, 1).await?.pop() else {
            return Ok(None);
        };
        let mut days = BTreeMap::new();
        let previous =
            self.0.as_ref().filter(|old| old.calendar == calendar && old.first_day <= period.first);
        if let Some(previous) = previous {
            // Places change when a store is filled again or another one is used.
            let found = history.read_entries(&filter, Some(next_offset(previous.offset)), 1).await?.pop();
            if found.is_some_and(|(offset, entry)| offset == previous.offset && entry.hash == previous.hash) {
                filter.after = Some(previous.offset);
                days = previous.days.clone().split_off(&period.first);
            }
        }
        filter.events = COUNTED_EVENTS.to_vec();
        let mut before = Some(next_offset(offset));
        while before.is_some() {
            let page = history.read_entries(&filter, before, PAGE_SIZE).await?;
            for (_, entry) in &page {
                days.entry(calendar.day(entry.at)).or_default().add(entry);
            }
            before = page.get(PAGE_SIZE - 1).map(|(offset, _)| *offset);
        }
        Ok(Some(CountCheckpoint { calendar, first_day: period.first, offset, hash: latest.hash, days }))
    }
}

fn next_offset(offset: HistoryOffset) -> HistoryOffset {
    HistoryOffset(offset.0.saturating_add(1))
}
