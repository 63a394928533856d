//! Reports with one row for each thing that happened, latest first.

use crate::action_filter::ActionFilter;
use crate::daily::{CALL_EVENTS, CauseCount, ResetCount, cause_label};
use crate::scan::{scan_all, scan_completed};
use crate::table::{ReportCell, ReportData};
use crate::user_list::UserList;
use data_encoding::HEXLOWER;
use passquorum_domain::ports::history::{History, HistoryEntry, HistoryError};
use passquorum_domain::state::audit::{Actor, EventOutcome};
use std::ops::ControlFlow;

type ActionReportResult = Result<(), HistoryError>;

pub(crate) async fn list_registrations(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list_actions(history, users, table, ActionFilter::REGISTRATION.events, |entry| {
        entry.outcome == EventOutcome::Success
    })
    .await
}

pub(crate) async fn list_user_actions(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list_actions(history, users, table, selected_events(users), |_| true).await
}

pub(crate) async fn list_helpdesk_actions(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list_actions(history, users, table, selected_events(users), |entry| {
        matches!(entry.actor, Actor::Helpdesk(_))
    })
    .await
}

pub(crate) async fn list_resets(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    list_actions(history, users, table, ActionFilter::RESET.events, |_| true).await
}

pub(crate) async fn summarize_resets(
    history: &dyn History,
    users: &UserList<'_>,
) -> Result<String, HistoryError> {
    let (mut count, mut causes) = (ResetCount::default(), CauseCount::default());
    let visit = |entry: &HistoryEntry| {
        if users.selected_subject(entry).is_some() && users.query.words.matches(entry.note.as_deref()) {
            count.add(entry);
            causes.add(entry);
        }
        ControlFlow::Continue(())
    };
    scan_all(history, &users.history_filter(&CALL_EVENTS), visit).await?;
    let ResetCount { alone, with_helpdesk, vouched, elsewhere } = count;
    let elsewhere = if elsewhere > 0 {
        format!(", of which at least {elsewhere} in the directory")
    } else {
        String::new()
    };
    let vouched = if vouched > 0 { format!(" {vouched} with a voucher,") } else { String::new() };
    let causes = CauseCount::rank([causes].iter())
        .into_iter()
        .map(|(cause, count)| format!("{} {count}", cause_label(cause)));
    let causes = causes.reduce(|list, next| format!("{list}, {next}"));
    let causes = causes
        .map(|list| format!(" Causes of the helpdesk's resets, unlocks and codes: {list}."))
        .unwrap_or_default();
    Ok(format!(
        "Successful resets: {alone} by users alone,{vouched} {with_helpdesk} with the helpdesk{elsewhere}.{causes}"
    ))
}

/// Every record, also those about no user. The hashes let a reader check a file against the chain.
pub(crate) async fn list_audit_records(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
) -> ActionReportResult {
    table.add_columns(&["Number"]);
    table.add_time_column("Time");
    table.add_columns(&["Event", "Result", "Action", "By", "User", "Detail", "Hash"]);
    let visit = |entry: &HistoryEntry| {
        let is_other_user = users.query.has_user_filter() && users.selected_subject(entry).is_none();
        if is_other_user || !users.query.words.matches(entry.note.as_deref()) {
            return ControlFlow::Continue(());
        }
        table.push_row(|| {
            vec![
                ReportCell::Number(entry.seq),
                ReportCell::Time(entry.at),
                ReportCell::text(&entry.event),
                ReportCell::text(entry.outcome.name()),
                users.action_cell(entry),
                actor_cell(entry),
                entry.subject.map_or_else(|| ReportCell::text(""), ReportCell::pending),
                users.note_cell(entry),
                ReportCell::Text(HEXLOWER.encode(&entry.hash)),
            ]
        })
    };
    scan_all(history, &users.history_filter(selected_events(users)), visit).await
}

/// The events of the selected action; none for all of them.
fn selected_events(users: &UserList<'_>) -> &'static [&'static str] {
    users.query.action.map(|action| action.events).unwrap_or_default()
}

async fn list_actions(
    history: &dyn History,
    users: &UserList<'_>,
    table: &mut ReportData,
    events: &[&'static str],
    filter: fn(&HistoryEntry) -> bool,
) -> ActionReportResult {
    table.add_time_column("Time");
    table.add_columns(&["User", "Action", "Result", "By", "Detail"]);
    let visit = |entry: &HistoryEntry| match users.selected_subject(entry) {
        Some(subject) if filter(entry) && users.query.words.matches(entry.note.as_deref()) => {
            table.push_row(|| {
                let action = users.action_cell(entry);
                let result = ReportCell::text(entry.outcome.name());
                vec![
                    ReportCell::Time(entry.at),
                    ReportCell::pending(subject),
                    action,
                    result,
                    actor_cell(entry),
                    users.note_cell(entry),
                ]
            })
        }
        _ => ControlFlow::Continue(()),
    };
    scan_completed(history, &users.history_filter(events), visit).await
}

fn actor_cell(entry: &HistoryEntry) -> ReportCell {
    match &entry.actor {
        Actor::User(manager) if entry.is_by_manager() => ReportCell::pending(*manager),
        Actor::User(_) => ReportCell::text("The user"),
        Actor::Anonymous if entry.is_by_setup() => ReportCell::labelled("A visitor", "The set-up"),
        Actor::Anonymous => ReportCell::text("A visitor"),
        Actor::Helpdesk(staff) | Actor::Administrator(staff) => ReportCell::pending(*staff),
        Actor::Realm if entry.event == HistoryEntry::RESET_ELSEWHERE => ReportCell::text("Unknown"),
        Actor::Realm => ReportCell::text("The service"),
        Actor::LocalOperator(node) => ReportCell::Text(format!("Command line on node {node}")),
        Actor::ApiToken(id) => ReportCell::Text(format!("API token {id}")),
        Actor::JoinToken(id) => ReportCell::Text(format!("Join token {id}")),
    }
}
