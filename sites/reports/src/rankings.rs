//! Reports that count actions for each user or operator, highest first.

use crate::scan::scan_completed;
use crate::table::{ReportCell, ReportData};
use crate::user_list::UserList;
use passquorum_domain::authentication::call::CallEvent;
use passquorum_domain::ports::history::{History, HistoryEntry, HistoryError};
use passquorum_domain::state::audit::{Actor, EventOutcome};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::cmp::Reverse;
use std::collections::HashMap;
use std::ops::ControlFlow;

type RankingResult = Result<(), HistoryError>;

/// A column of numbers: its name, and the events that it counts.
type CountColumn = (&'static str, &'static [&'static str]);

/// The operator has let a caller choose a password. A passcode in the caller's browser has the same event, and is counted already.
const ALLOWED_PASSWORD: &str = "caller.grant";

const HELPDESK_EVENTS: &[&str] = &[
    "password.reset",
    "account.unlock",
    "attempt.unlock",
    "passcode.assign",
    "account.enable",
    "password.expire",
    "profile.outdate",
    "method.remove",
    ALLOWED_PASSWORD,
];

const HELPDESK_COLUMNS: [CountColumn; 4] = [
    ("All tasks", HELPDESK_EVENTS),
    ("Password resets", &["password.reset", ALLOWED_PASSWORD]),
    ("Unlocks", &["account.unlock", "attempt.unlock"]),
    ("Passcodes", &["passcode.assign"]),
];

const LOCKOUT_COLUMNS: [CountColumn; 2] =
    [("Locks", &["attempt.last"]), ("Wrong attempts", &["attempt.last", "attempt.check"])];

/// The operator, if the entry is a task of the helpdesk that succeeded.
fn helpdesk_operator(entry: &HistoryEntry) -> Option<KeyedHash> {
    match (&entry.actor, entry.outcome) {
        _ if entry.text.starts_with(CallEvent::PasscodeShown.description()) => None,
        (Actor::Helpdesk(operator), EventOutcome::Success) => Some(*operator),
        _ => None,
    }
}

pub(crate) async fn rank_operators(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> RankingResult {
    rank(history, users, table, "Operator", HELPDESK_COLUMNS, helpdesk_operator).await
}

pub(crate) async fn rank_helped_users(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> RankingResult {
    rank(history, users, table, "User", HELPDESK_COLUMNS, |entry| helpdesk_operator(entry).and(entry.subject))
        .await
}

pub(crate) async fn rank_locked_users(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> RankingResult {
    let failed = |entry: &HistoryEntry| entry.subject.filter(|_| entry.outcome == EventOutcome::Failure);
    rank(history, users, table, "User", LOCKOUT_COLUMNS, failed).await
}

/// Counts each entry for the person whom `person_of` returns.
async fn rank<const N: usize>(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
    heading: &str,
    counters: [CountColumn; N],
    person_of: fn(&HistoryEntry) -> Option<KeyedHash>,
) -> RankingResult {
    let mut events: Vec<_> = counters.iter().flat_map(|(_, events)| events.iter().copied()).collect();
    events.sort_unstable();
    events.dedup();
    let mut counts: HashMap<KeyedHash, ([u64; N], Timestamp)> = HashMap::new();
    let visit = |entry: &HistoryEntry| {
        if let Some(person) = users.selected_subject(entry).and(person_of(entry)) {
            let (numbers, latest) = counts.entry(person).or_insert(([0; N], entry.at));
            *latest = entry.at.max(*latest);
            for (number, (_, events)) in numbers.iter_mut().zip(counters) {
                *number += u64::from(events.contains(&entry.event.as_str()));
            }
        }
        ControlFlow::Continue(())
    };
    scan_completed(history, &users.history_filter(&events), visit).await?;
    let mut ranked: Vec<_> = counts.into_iter().collect();
    ranked.sort_unstable_by_key(|(person, totals)| (Reverse(*totals), *person));
    table.add_columns(&[heading]);
    table.add_columns(&counters.map(|(name, _)| name));
    table.add_time_column("Latest");
    table.add_columns(&["OU"]);
    table.extend_rows(ranked, |(person, (numbers, latest))| {
        let cells = std::iter::once(ReportCell::pending(person)).chain(numbers.map(ReportCell::Number));
        cells.chain([ReportCell::Time(latest), ReportCell::pending(person)]).collect()
    });
    Ok(())
}
