//! Reports with one row for each thing that happened, latest first.

use crate::action_filter::ActionFilter;
use crate::scan::{scan, scan_all};
use crate::table::{ReportCell, ReportData};
use crate::user_list::UserList;
use data_encoding::HEXLOWER;
use passquorum_domain::ports::history::{History, HistoryEntry, HistoryError};
use passquorum_domain::state::audit::{Actor, EventOutcome};
use std::ops::ControlFlow;

type ActionReportResult = Result<(), HistoryError>;

pub(crate) async fn registrations(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list(history, roster, table, ActionFilter::REGISTRATION.events, |entry| {
        entry.outcome == EventOutcome::Success
    })
    .await
}

pub(crate) async fn of_users(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list(history, roster, table, selected(roster), |_| true).await
}

pub(crate) async fn of_operators(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list(history, roster, table, selected(roster), |entry| matches!(entry.actor, Actor::Helpdesk(_))).await
}

pub(crate) async fn resets(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list(history, roster, table, ActionFilter::RESET.events, |_| true).await
}

/// Every record, also those about no user. The hashes let a reader check a file against the chain.
pub(crate) async fn audit(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    table.name_columns(&["Number"]);
    table.name_time_column("Time");
    table.name_columns(&["Event", "Result", "Action", "By", "User", "Detail", "Hash"]);
    let visit = |entry: &HistoryEntry| {
        if roster.query.selects_users() && roster.subject_of(entry).is_none() {
            return ControlFlow::Continue(());
        }
        table.offer(|| {
            vec![
                ReportCell::Number(entry.seq),
                ReportCell::Time(entry.at),
                ReportCell::text(&entry.event),
                ReportCell::text(entry.outcome.name()),
                ReportCell::text(&entry.text),
                by(roster, entry),
                entry.subject.map_or_else(|| ReportCell::text(""), |subject| roster.name(subject)),
                roster.note(entry),
                ReportCell::Text(HEXLOWER.encode(&entry.hash)),
            ]
        })
    };
    scan_all(history, &roster.selection(selected(roster)), visit).await
}

/// The events of the selected action; none for all of them.
fn selected(roster: &UserList<'_>) -> &'static [&'static str] {
    roster.query.action.map(|action| action.events).unwrap_or_default()
}

async fn list(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut ReportData,
    events: &[&'static str],
    is_meant: fn(&HistoryEntry) -> bool,
) -> ActionReportResult {
    table.name_time_column("Time");
    table.name_columns(&["User", "Action", "Result", "By", "Detail"]);
    let visit = |entry: &HistoryEntry| match roster.subject_of(entry) {
        Some(subject) if is_meant(entry) => table.offer(|| {
            let action = ReportCell::text(&entry.text);
            let result = ReportCell::text(entry.outcome.name());
            vec![
                ReportCell::Time(entry.at),
                roster.name(subject),
                action,
                result,
                by(roster, entry),
                roster.note(entry),
            ]
        }),
        _ => ControlFlow::Continue(()),
    };
    scan(history, &roster.selection(events), visit).await
}

fn by(roster: &UserList<'_>, entry: &HistoryEntry) -> ReportCell {
    match &entry.actor {
        Actor::User(_) => ReportCell::text("The user"),
        Actor::Anonymous => ReportCell::text("A visitor"),
        Actor::Helpdesk(staff) | Actor::Administrator(staff) => roster.name(*staff),
        Actor::Realm => ReportCell::text("The service"),
        Actor::LocalOperator(node) => ReportCell::Text(format!("Command line on node {node}")),
        Actor::ApiToken(id) => ReportCell::Text(format!("API token {id}")),
        Actor::JoinToken(id) => ReportCell::Text(format!("Join token {id}")),
    }
}
