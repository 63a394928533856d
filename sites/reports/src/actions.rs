//! Reports with one row for each thing that happened, latest first.

use crate::scan::scan;
use crate::table::{Cell, Table};
use crate::user_list::UserList;
use passquorum_domain::ports::history::{Entry, History, HistoryError};
use passquorum_domain::state::audit::{Actor, EventOutcome};
use std::ops::ControlFlow;

type Done = Result<(), HistoryError>;

pub(crate) async fn registrations(history: &dyn History, roster: &UserList<'_>, table: &mut Table) -> Done {
    let events = ["profile.write", "profile.address", "profile.remove", "method.add", "method.remove"];
    list(history, roster, table, &events, |entry| entry.outcome == EventOutcome::Success).await
}

pub(crate) async fn of_users(history: &dyn History, roster: &UserList<'_>, table: &mut Table) -> Done {
    list(history, roster, table, &[], |_| true).await
}

pub(crate) async fn of_operators(history: &dyn History, roster: &UserList<'_>, table: &mut Table) -> Done {
    list(history, roster, table, &[], |entry| matches!(entry.actor, Actor::Helpdesk(_))).await
}

async fn list(
    history: &dyn History,
    roster: &UserList<'_>,
    table: &mut Table,
    events: &[&'static str],
    is_meant: fn(&Entry) -> bool,
) -> Done {
    table.name_time_column("Time");
    table.name_columns(&["User", "Action", "Result", "By", "Detail"]);
    let visit = |entry: &Entry| match roster.subject_of(entry) {
        Some(subject) if is_meant(entry) => table.offer(|| {
            let (action, result) = (Cell::text(&entry.text), Cell::text(entry.outcome.name()));
            vec![
                Cell::Time(entry.at),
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

fn by(roster: &UserList<'_>, entry: &Entry) -> Cell {
    match &entry.actor {
        Actor::User(_) => Cell::text("The user"),
        Actor::Anonymous => Cell::text("A visitor"),
        Actor::Helpdesk(staff) | Actor::Administrator(staff) => roster.name(*staff),
        Actor::Realm => Cell::text("The service"),
        Actor::LocalOperator(node) => Cell::Text(format!("Command line on node {node}")),
        Actor::ApiToken(id) => Cell::Text(format!("API token {id}")),
        Actor::JoinToken(id) => Cell::Text(format!("Join token {id}")),
    }
}
