//! The reports: tables about users and what happened to them, made from the history and its census, and their forms as files.
//!
//! Invariant: a report holds at most the census and one page of the history in memory, besides its own rows. This crate reads no clock and
//! knows neither pages nor the directory.

mod action_filter;
mod actions;
mod calendar;
mod csv;
mod daily;
mod note_filter;
mod query;
mod rankings;
mod scan;
mod staff;
mod table;
mod user_list;
mod users;
mod xlsx;

pub use action_filter::ActionFilter;
pub use calendar::{Calendar, DateRange, Day, ParseDayError};
pub use daily::{CauseCount, DayCount, DayCounter, ResetCount, cause_label};
pub use note_filter::NoteFilter;
pub use query::ReportQuery;
pub use staff::RoleHolder;
pub use table::{ReportCell, ReportData, RowRange};
pub use user_list::{CensusTimes, entry_text};
pub use users::ListedMethods;
pub use xlsx::XlsxError;

use passquorum_domain::config::{PeriodDirection, RealmConfig, ReportKind};
use passquorum_domain::ports::history::{History, HistoryError};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::HashMap;
use user_list::UserList;

/// Returns the keys under which the sign-ins of a user at the staff's sites are counted.
pub type SignInKeys<'a> = &'a (dyn Fn(KeyedHash) -> Vec<KeyedHash> + Sync);

/// What reports are made from.
pub struct ReportSources<'a> {
    pub history: &'a dyn History,
    pub census_times: &'a CensusTimes,
    pub sign_in_keys: SignInKeys<'a>,
    /// It has the users' credentials.
    pub state: &'a RealmState,
    /// None if the directory could not be listed. Only [`ReportKind::UserMethods`] needs it.
    pub listed: Option<HashMap<KeyedHash, ListedMethods>>,
    /// Only [`ReportKind::Staff`] needs them.
    pub role_holders: Vec<RoleHolder>,
}

/// Makes some rows of a report.
pub async fn build_report(
    sources: ReportSources<'_>,
    config: &RealmConfig,
    query: &ReportQuery,
    rows: RowRange,
) -> Result<ReportData, HistoryError> {
    let mut user_list = UserList::read(&sources, config, query).await?;
    let ReportSources { history, state, listed, role_holders, .. } = sources;
    let mut table =
        ReportData::new(query.kind, rows, Calendar::from_config(config), user_list.census_times());
    table.missed_domains = user_list.missed_domains();
    if query.kind == ReportKind::Staff && !query.has_user_filter() {
        // Its rows come from the groups.
        (table.census_times, table.missed_domains) = Default::default();
    }
    match query.kind {
        ReportKind::Policies => users::count_by_policy(&user_list, &mut table),
        ReportKind::ServedUsers => users::list_served(&user_list, &mut table),
        ReportKind::Staff => staff::list_staff(&user_list, role_holders, &mut table),
        ReportKind::MustRegister => users::list_must_register(&user_list, state, &mut table),
        ReportKind::ExpiringPasswords => users::list_expiring_passwords(&user_list, &mut table),
        ReportKind::UserMethods => users::list_methods(&user_list, state, listed.as_ref(), &mut table),
        ReportKind::Resets => {
            actions::list_resets(history, &user_list, &mut table).await?;
            if rows.skip == 0 && rows != RowRange::FILE {
                table.totals = Some(actions::summarize_resets(history, &user_list).await?);
            }
        }
        ReportKind::Audit => actions::list_audit_records(history, &user_list, &mut table).await?,
        ReportKind::Registrations => actions::list_registrations(history, &user_list, &mut table).await?,
        ReportKind::UserActions => actions::list_user_actions(history, &user_list, &mut table).await?,
        ReportKind::HelpdeskActions => {
            actions::list_helpdesk_actions(history, &user_list, &mut table).await?
        }
        ReportKind::Operators => rankings::rank_operators(history, &user_list, &mut table).await?,
        ReportKind::TopLocked => rankings::rank_locked_users(history, &user_list, &mut table).await?,
        ReportKind::TopHelped => rankings::rank_helped_users(history, &user_list, &mut table).await?,
    }
    user_list.complete(&mut table).await?;
    if query.kind.direction() == Some(PeriodDirection::Past) {
        let period = table.calendar.bounds(query.period);
        table.history_begins = history.first_record_at().await?.filter(|first| period.start < *first);
        if table.history_begins.is_some_and(|first| period.end <= first) {
            table.totals = None;
        }
    }
    Ok(table)
}
