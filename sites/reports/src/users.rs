//! Reports about the present, from the census and what users have registered.

use crate::table::{ReportCell, ReportData};
use crate::user_list::UserList;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::ids::PolicyId;
use std::collections::{BTreeMap, HashSet};

const USER_COLUMNS: [&str; 4] = ["User", "Policy", "Registration", "OU"];

fn row(roster: &UserList<'_>, user: &CensusUser) -> Vec<ReportCell> {
    let registration = match (user.policy, user.registration) {
        (None, _) => "No policy serves the user",
        (_, CensusRegistration::Missing) => "Must register",
        (_, CensusRegistration::Outdated) => "Must update",
        (_, CensusRegistration::Current) => "Registered",
    };
    vec![
        roster.name(user.subject),
        roster.policy(user.subject),
        ReportCell::text(registration),
        roster.unit(user.subject),
    ]
}

pub(crate) fn policies(roster: &UserList<'_>, table: &mut ReportData) {
    table.name_columns(&["Policy", "Users", "Registered", "Must update", "Must register"]);
    let mut counts: BTreeMap<(PolicyId, CensusRegistration), u64> = BTreeMap::new();
    for key in roster.present().into_iter().filter_map(|user| Some((user.policy?, user.registration))) {
        *counts.entry(key).or_default() += 1;
    }
    let is_meant = |policy: &&ManagementPolicy| roster.query.policy.is_none_or(|meant| meant == policy.id);
    table.fill(roster.config.policies.iter().filter(is_meant), |policy| {
        let numbers =
            [CensusRegistration::Current, CensusRegistration::Outdated, CensusRegistration::Missing]
                .map(|registration| counts.get(&(policy.id, registration)).copied().unwrap_or_default());
        let head = [ReportCell::text(&policy.name), ReportCell::Number(numbers.iter().sum())];
        head.into_iter().chain(numbers.map(ReportCell::Number)).collect()
    });
}

pub(crate) fn served(roster: &UserList<'_>, table: &mut ReportData) {
    table.name_columns(&USER_COLUMNS);
    table.fill(roster.present(), |user| row(roster, user));
}

pub(crate) fn must_register(roster: &UserList<'_>, table: &mut ReportData) {
    table.name_columns(&USER_COLUMNS);
    let must = |user: &&CensusUser| user.policy.is_some() && user.registration != CensusRegistration::Current;
    table.fill(roster.present().into_iter().filter(must), |user| row(roster, user));
}

pub(crate) fn expiring(roster: &UserList<'_>, table: &mut ReportData) {
    table.name_time_column("Expires");
    table.name_columns(&USER_COLUMNS);
    let period = table.calendar.bounds(roster.query.period);
    let served = roster.present().into_iter().filter(|user| user.policy.is_some());
    let dated = served.filter_map(|user| Some((user.password_expires?, user)));
    let mut due: Vec<_> = dated.filter(|(expires, _)| period.contains(expires)).collect();
    due.sort_by_key(|(expires, _)| *expires);
    table.fill(due, |(expires, user)| {
        std::iter::once(ReportCell::Time(expires)).chain(row(roster, user)).collect()
    });
}

pub(crate) fn methods(
    roster: &UserList<'_>,
    state: &RealmState,
    with_questions: Option<&HashSet<KeyedHash>>,
    table: &mut ReportData,
) {
    table.name_columns(&[
        "User",
        "Policy",
        "Passkeys",
        "Authenticator apps",
        "Phone numbers",
        "Recovery codes left",
        "Security questions",
    ]);
    table.name_time_column("Last used");
    table.name_columns(&["OU"]);
    table.fill(roster.present(), |user| {
        let credentials = || state.credentials(user.subject);
        let count = |kind| ReportCell::Number(credentials().filter(|one| one.kind == kind).count() as u64);
        let questions = with_questions
            .map_or("Unknown", |users| if users.contains(&user.subject) { "Yes" } else { "No" });
        vec![
            roster.name(user.subject),
            roster.policy(user.subject),
            count(CredentialKind::Passkey),
            count(CredentialKind::App),
            count(CredentialKind::Phone),
            ReportCell::Number(credentials().map(|one| one.codes.len() as u64).sum()),
            ReportCell::text(questions),
            credentials()
                .filter_map(|one| one.last_used)
                .max()
                .map_or_else(|| ReportCell::text(""), ReportCell::Time),
            roster.unit(user.subject),
        ]
    });
}
