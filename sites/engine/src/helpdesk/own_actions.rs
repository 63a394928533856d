//! What an operator did in the last 24 hours, for the users whom they may still help.

use super::history::{HISTORY_TIMEOUT, OperatorNames, RecordDeduplicator, UserHistory, describe_entry};
use super::operator::OperatorContext;
use super::person_status::logon_name;
use crate::audit::audit_text;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::ports::Ports;
use crate::staff::sign_in;
use crate::users::roles::GroupMember;
use crate::users::roles::may_help;
use crate::users::{self, UserMatch};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRecord};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::ports::history::{HistoryEntry, HistoryFilter};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use std::collections::BTreeSet;

const MAX_STORED_ENTRIES: usize = 10_000;

#[derive(Default)]
pub struct OwnActions {
    /// The user who was helped last comes first.
    pub users: Vec<HelpedUser>,
    /// Whether earlier actions may be missing, because the history store did not answer.
    pub is_incomplete: bool,
}

pub struct HelpedUser {
    pub name: String,
    pub record: UserRecord,
    pub history: UserHistory,
}

pub async fn load(context: &OperatorContext) -> Result<OwnActions, AppError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let Some(operator) = sign_in::find_session_member(ports, config, &context.staff).await? else {
        return Ok(OwnActions::default());
    };
    let (entries, is_incomplete) = read_entries(ports, &state, context.staff.subject).await;
    let all: Vec<_> = entries.iter().collect();
    let logon_names = OperatorNames::resolve_logon_names(ports, &state, &all).await;
    let shown_names = OperatorNames::resolve(ports, &state, &all, ports.personal_data()).await;
    // The operator's sign-ins have the operator as their subject.
    let mut seen = BTreeSet::from([context.staff.subject]);
    let mut users = Vec::new();
    for entry in &entries {
        let Some(subject) = entry.subject.filter(|subject| seen.insert(*subject)) else { continue };
        let actions: Vec<_> = entries.iter().filter(|action| action.subject == Some(subject)).collect();
        let noted_name = actions.iter().find_map(|action| AuditNote(action.note.as_deref()?).task_subject());
        for name in [noted_name, logon_names.get(subject).map(String::as_str)] {
            let Some(name) = name.and_then(|name| LoginName::parse(name).ok()) else { continue };
            let Some(record) = find_visible(ports, config, &operator, &name, subject).await? else {
                continue;
            };
            let rows = actions
                .iter()
                .map(|action| (action.at, describe_entry(action, None, &shown_names, None)))
                .collect();
            let history = UserHistory { rows, has_earlier: false, is_incomplete };
            users.push(HelpedUser { name: logon_name(config, &record), record, history });
            break;
        }
    }
    Ok(OwnActions { users, is_incomplete })
}

/// The operator's entries, latest first, and whether some may be missing.
async fn read_entries(ports: &Ports, state: &RealmState, operator: KeyedHash) -> (Vec<HistoryEntry>, bool) {
    let actor = Actor::Helpdesk(operator);
    let from = ports.now().minus(Span::days(1));
    let mut entries: Vec<_> = state
        .audit()
        .rev()
        .filter(|record| record.actor == actor && record.at >= from)
        .map(|record| audit_text::history_entry(&*ports.vault, &state.flatten_record(record)))
        .collect();
    let mut is_incomplete = false;
    let first_record = state.audit().next();
    if let Some(first) = first_record.filter(|first| first.at >= from) {
        let until = first.at.plus(Span(1));
        let filter = HistoryFilter { from, until, events: Vec::new(), person: Some(operator), after: None };
        let read = ports.history.read_entries(&filter, None, MAX_STORED_ENTRIES);
        match tokio::time::timeout(HISTORY_TIMEOUT, read).await {
            Ok(Ok(stored)) => entries.extend(stored.into_iter().map(|(_, entry)| entry)),
            _ => is_incomplete = first.seq > 1,
        }
    }
    let mut hashes = BTreeSet::new();
    let mut deduplicator = RecordDeduplicator::default();
    entries.retain(|entry| {
        entry.actor == actor
            && entry.event != "mail.send"
            && hashes.insert(entry.hash)
            && deduplicator.should_keep(&entry.event, entry.outcome, entry.subject)
    });
    (entries, is_incomplete)
}

/// The account with this name, if it is still the same user and the operator may help them.
async fn find_visible(
    ports: &Ports,
    config: &RealmConfig,
    operator: &GroupMember,
    name: &LoginName,
    subject: KeyedHash,
) -> Result<Option<UserRecord>, AppError> {
    let UserMatch::One(matches) = users::find(ports, config, name).await? else { return Ok(None) };
    let serving = match users::find_serving_policy(config, &matches).await {
        // An account whose scope cannot be decided must not hide the others.
        Err(error) if error.reason == DirectoryErrorKind::NotFound => None,
        serving => serving?,
    };
    let Some((policy, account)) = serving else { return Ok(None) };
    let is_same_user = users::subject(ports, &account.record.user)? == subject;
    let is_realm_operator = operator.is_in(&config.helpdesk).await?;
    let is_visible = is_same_user && may_help(operator, is_realm_operator, policy).await?;
    Ok(is_visible.then(|| UserRecord::clone(&account.record)))
}
