//! Reports about the present, from the census and what users have registered.

use crate::table::{ReportCell, ReportData};
use crate::user_list::UserList;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::invitation::{Invitation, InvitationStatus};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::utc;
use std::collections::{BTreeMap, HashMap};

const USER_COLUMNS: [&str; 4] = ["User", "Policy", "Registration", "OU"];

fn user_row(user_list: &UserList<'_>, user: &CensusUser) -> Vec<ReportCell> {
    let registration = match (user.policy, user.registration) {
        (None, _) => "No policy serves the user",
        (_, CensusRegistration::Missing) => "Must register",
        (_, CensusRegistration::Outdated) => "Must update",
        (_, CensusRegistration::Current) => "Registered",
        (_, CensusRegistration::Disabled) => "Disabled",
        (_, CensusRegistration::InsideOnly) => "Must add a method to reset from outside",
        (_, CensusRegistration::SmartCard) => "Cannot reset: needs a smart card",
        (_, CensusRegistration::NoNotification) => "Cannot reset: the required email cannot be sent",
        (_, CensusRegistration::WorkMailbox) => "Can reset only while able to read the work mailbox",
        (_, CensusRegistration::NoSuitableMethod) => {
            "Cannot reset: needs a method that users cannot register"
        }
    };
    vec![
        user_list.name_cell(user.subject),
        user_list.policy_cell(user.subject),
        ReportCell::text(registration),
        user_list.ou_cell(user.subject),
    ]
}

pub(crate) fn count_by_policy(user_list: &UserList<'_>, table: &mut ReportData) {
    table.add_columns(&["Policy", "Users", "Registered", "Must update", "Must register"]);
    let mut counts: BTreeMap<(PolicyId, CensusRegistration), u64> = BTreeMap::new();
    for (policy, registration) in
        user_list.current_users().into_iter().filter_map(|user| Some((user.policy?, user.registration)))
    {
        let column = if registration == CensusRegistration::InsideOnly {
            CensusRegistration::Current
        } else {
            registration
        };
        *counts.entry((policy, column)).or_default() += 1;
    }
    let is_selected = |policy: &&ManagementPolicy| user_list.query.policy.is_none_or(|id| id == policy.id);
    table.extend_rows(user_list.config.policies.iter().filter(is_selected), |policy| {
        let numbers =
            [CensusRegistration::Current, CensusRegistration::Outdated, CensusRegistration::Missing]
                .map(|registration| counts.get(&(policy.id, registration)).copied().unwrap_or_default());
        let users = counts.iter().filter(|((id, _), _)| *id == policy.id).map(|(_, count)| count).sum();
        let head = [ReportCell::text(&policy.name), ReportCell::Number(users)];
        head.into_iter().chain(numbers.map(ReportCell::Number)).collect()
    });
}

pub(crate) fn list_served(user_list: &UserList<'_>, table: &mut ReportData) {
    table.add_columns(&USER_COLUMNS);
    table.extend_rows(user_list.current_users(), |user| user_row(user_list, user));
}

pub(crate) fn list_must_register(user_list: &UserList<'_>, state: &RealmState, table: &mut ReportData) {
    table.add_columns(&USER_COLUMNS);
    table.add_columns(&["Invitation", "Registration deadline"]);
    let must_register = |user: &&CensusUser| {
        use CensusRegistration::{InsideOnly, Missing, Outdated};
        user.policy.is_some() && matches!(user.registration, Missing | Outdated | InsideOnly)
    };
    table.extend_rows(user_list.current_users().into_iter().filter(must_register), |user| {
        let invitation =
            state.invitation(user.subject).map(|invitation| invitation_cell(invitation, user_list));
        let deadline = user
            .policy
            .and_then(|id| user_list.config.policy(id))
            .and_then(|policy| state.registration_deadline(&policy.safeguards, user.subject))
            .filter(|_| !state.ever_had_factor(user.subject))
            .map(|last| ReportCell::labelled(last, utc::format(last.last_minute())));
        let mut row = user_row(user_list, user);
        row.extend([invitation, deadline].map(|cell| cell.unwrap_or_else(|| ReportCell::text(""))));
        row
    });
}

fn invitation_cell(invitation: Invitation, user_list: &UserList<'_>) -> ReportCell {
    let value = invitation.describe(user_list.config.general.daily_tasks.zone());
    match invitation.sent_at.filter(|_| invitation.status == InvitationStatus::Sent) {
        Some(at) => ReportCell::labelled(value, format!("Sent on {}", utc::format(at))),
        None => ReportCell::Text(value),
    }
}

pub(crate) fn list_expiring_passwords(user_list: &UserList<'_>, table: &mut ReportData) {
    table.add_time_column("Expires");
    table.add_columns(&USER_COLUMNS);
    let period = table.calendar.bounds(user_list.query.period);
    let served = user_list.current_users().into_iter().filter(|user| user.policy.is_some());
    let dated = served.filter_map(|user| Some((user.password_expires?, user)));
    let mut due: Vec<_> = dated.filter(|(expires, _)| period.contains(expires)).collect();
    due.sort_by_key(|(expires, _)| *expires);
    table.extend_rows(due, |(expires, user)| {
        std::iter::once(ReportCell::Time(expires)).chain(user_row(user_list, user)).collect()
    });
}

/// What a listing of the directory shows of one user.
#[derive(Clone, Copy)]
pub struct ListedMethods {
    pub has_answers: bool,
    /// This and the next: whether the user can reset there.
    pub inside: bool,
    pub outside: bool,
}

pub(crate) fn list_methods(
    user_list: &UserList<'_>,
    state: &RealmState,
    listed: Option<&HashMap<KeyedHash, ListedMethods>>,
    table: &mut ReportData,
) {
    table.add_columns(&[
        "User",
        "Policy",
        "Passkeys",
        "Authenticator apps",
        "Phone numbers",
        "Recovery codes left",
        "Security questions",
    ]);
    table.add_time_column("Last used");
    table.add_columns(&["OU"]);
    let limits_outside = user_list.config.policies.iter().any(|policy| {
        policy.workflow(WorkflowKind::ForgotPassword).is_some_and(|reset| {
            !policy.is_open(reset, Location::Outside) || policy.requires_more(Location::Outside)
        })
    });
    if limits_outside {
        table.add_columns(&["Enough methods for an ordinary user"]);
    }
    table.extend_rows(user_list.current_users(), |user| {
        let credentials = || state.credentials(user.subject);
        let count = |kind| {
            ReportCell::Number(credentials().filter(|credential| credential.kind == kind).count() as u64)
        };
        let listed = listed.and_then(|listed| listed.get(&user.subject)).copied();
        let questions = listed.map_or("Unknown", |listed| if listed.has_answers { "Yes" } else { "No" });
        let mut row = vec![
            user_list.name_cell(user.subject),
            user_list.policy_cell(user.subject),
            count(CredentialKind::Passkey),
            count(CredentialKind::App),
            count(CredentialKind::Phone),
            ReportCell::Number(credentials().map(|credential| credential.codes.len() as u64).sum()),
            ReportCell::text(questions),
            credentials()
                .filter_map(|credential| credential.last_used)
                .max()
                .map_or_else(|| ReportCell::text(""), ReportCell::Time),
            user_list.ou_cell(user.subject),
        ];
        row.extend(limits_outside.then(|| reset_location_cell(user_list, user, listed)));
        row
    });
}

fn reset_location_cell(
    user_list: &UserList<'_>,
    user: &CensusUser,
    listed: Option<ListedMethods>,
) -> ReportCell {
    let policy = user.policy.and_then(|id| user_list.config.policy(id));
    // Questions that have a last day do not count, although they may still work.
    let has_last_day = policy.is_some_and(|policy| policy.method_list().questions_until.is_some());
    ReportCell::text(match listed {
        None => "Unknown",
        Some(ListedMethods { inside: true, outside: true, .. }) => "Anywhere",
        Some(ListedMethods { inside: true, .. }) => "Only inside",
        Some(ListedMethods { has_answers: true, .. }) if has_last_day => "Unknown",
        Some(_) => "No",
    })
}
