//! Sums up who holds a right on served users, and puts that into words.

use super::{ServedUsers, commit};
use crate::app::rights_audit::{RightHolder, RightsAudit};
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethod};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::ports::takeover::{TakeoverGrant, TakeoverQuery, TakeoverRight, Takeovers};
use passquorum_domain::state::directory_check::CheckResult;
use passquorum_domain::types::ids::PolicyId;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

pub const COLUMNS: [&str; 5] = ["Who", "Right", "Where", "Users", "Members who have it"];
const MAX_NAMED_ACCOUNTS: usize = 5;
const LEFT_OUT_NOTE: &str = "Left out: rights over groups, group policies and other accounts, the right to replicate passwords, attributes for a logon by key or certificate, members from other domains, and control of the domain controllers.";

/// Also stores the operators' reach in each directory that has answered.
pub(super) async fn audit(ports: &Ports, config: &RealmConfig, served: &[ServedUsers]) -> RightsAudit {
    let mut audit = RightsAudit { checked_at: Some(ports.now()), ..RightsAudit::default() };
    let trusted: BTreeMap<_, _> =
        config.policies.iter().map(|policy| (policy.id, trusted_attributes(config, policy))).collect();
    // A directory that does not answer keeps its last result.
    let stored = |id| (id, ports.consensus.local_state().directory_check(id).operator_reach);
    let mut reaches = BTreeMap::from_iter(config.user_connections().map(|connection| stored(connection.id)));
    for users in served {
        let connection = &users.listing.connection;
        let operators =
            config.helpdesk.iter().chain(config.policies.iter().flat_map(|policy| &policy.helpdesk.groups));
        let operators = operators
            .filter(|role| role.connection == connection.id)
            .filter_map(|role| users.listing.present.get(&role.group));
        let query = TakeoverQuery {
            users: users.policies.keys().copied().collect(),
            attributes: trusted.values().flatten().copied().collect(),
            operators: operators.cloned().collect(),
        };
        let read = async { ports.directories.open(connection.id).await?.read_takeovers(&query).await };
        let reach = match read.await {
            Ok(Some(takeovers)) => add_takeovers(&mut audit, users, &trusted, takeovers),
            Ok(None) => {
                audit.unknown.push(format!("Only Active Directory shows its access lists, so it is unknown who else can reset the users of {}.", connection.alias));
                BTreeMap::new()
            }
            Err(error) => {
                audit.unknown.push(describe_failure(&connection.alias, &error));
                continue;
            }
        };
        let is_new = reaches.insert(connection.id, reach.clone()).as_ref() != Some(&reach)
            && ports.has_safe_defaults();
        if is_new && let Err(error) = commit(ports, connection.id, CheckResult::OperatorReach(reach)).await {
            tracing::warn!(failure = %error, "cannot store what operators can do in the directory; the next check tries again");
        }
    }
    for (policy, count) in reaches.into_values().flatten() {
        *audit.operator_reach.entry(policy).or_default() += count;
    }
    audit.holders.sort_by_key(|holder| (holder.operators.is_empty(), Reverse(holder.users)));
    audit
}

pub(super) fn describe_failure(alias: &str, error: &DirectoryError) -> String {
    format!(
        "It is unknown who else can reset the users of {alias}. Its directory failed: {}.",
        error.explanation()
    )
}

/// Whoever writes one of these chooses who proves or helps the user.
fn trusted_attributes(config: &RealmConfig, policy: &ManagementPolicy) -> BTreeSet<&'static str> {
    let by_factors = policy
        .factors()
        .flat_map(|factor| config.general.factors.user_attributes(factor))
        .map(|attribute| attribute.name());
    let reads_mail = |method: &AuthenticationMethod| matches!(method, AuthenticationMethod::MailCode(code) if code.to.may_be_at_work());
    let mails_codes = policy.safeguards.send_passcodes
        || policy.activities_and_list().iter().any(|step| match &**step {
            Activity::AuthenticateWithMailCode(code) => code.to.may_be_at_work(),
            Activity::AuthenticationMethods(choice) => choice.offered.iter().any(reads_mail),
            _ => false,
        });
    let asks_manager =
        policy.allows_vouching() || policy.safeguards.approvers.contains(&ApproverKind::Manager);
    by_factors.chain(mails_codes.then_some("mail")).chain(asks_manager.then_some("manager")).collect()
}

/// Returns how many users of each policy an operator can take over.
fn add_takeovers(
    audit: &mut RightsAudit,
    served: &ServedUsers,
    trusted: &BTreeMap<PolicyId, BTreeSet<&str>>,
    Takeovers { classes, grants, usual_holders }: Takeovers,
) -> BTreeMap<PolicyId, u64> {
    let has_operators = |grant: &TakeoverGrant| {
        grant.classes.iter().filter_map(|class| classes.get(*class)).any(|class| class.are_operators)
    };
    let mut rows = BTreeMap::<_, (RightHolder, BTreeSet<usize>)>::new();
    let (mut reach, mut read_count) = (BTreeMap::new(), 0);
    for (users, grants) in &grants {
        read_count += users.len();
        let Some(parent) = users.first().and_then(|user| served.listing.find(*user)?.dn.parent()) else {
            continue;
        };
        let mut by_policy = BTreeMap::<PolicyId, Vec<&str>>::new();
        for (policy, account) in
            users.iter().filter_map(|user| served.policies.get(user).zip(served.listing.find(*user)))
        {
            by_policy.entry(*policy).or_default().push(account.name());
        }
        for (policy, names) in by_policy {
            let count = names.len() as u64;
            let is_trusted =
                |attribute: &str| trusted.get(&policy).is_some_and(|names| names.contains(attribute));
            let grants = grants.iter().filter(
                |grant| !matches!(&grant.right, TakeoverRight::Write(attribute) if !is_trusted(attribute)),
            );
            if grants.clone().any(has_operators) {
                *reach.entry(policy).or_default() += count;
            }
            let mut counted = BTreeSet::new();
            for grant in grants {
                let (ou, on_each_user) =
                    (grant.granted_on.as_ref().unwrap_or(&parent), grant.granted_on.is_none());
                let key = (&grant.holder, ou.clone(), on_each_user);
                let (row, members) =
                    rows.entry(key.clone()).or_insert_with(|| (new_row(grant, ou), BTreeSet::new()));
                if counted.insert(key) {
                    row.users += count;
                    row.single_users.extend(names.iter().filter(|_| on_each_user).map(ToString::to_string));
                }
                row.rights.insert(grant.right.clone());
                members.extend(&grant.classes);
            }
        }
    }
    for (mut row, members) in rows.into_values() {
        for class in members.into_iter().filter_map(|class| classes.get(class)) {
            row.accounts.extend(class.accounts.iter().filter(|_| !row.everybody).cloned());
            row.operators.extend(class.accounts.iter().filter(|_| class.are_operators).cloned());
        }
        row.remedy = remedy(&row, usual_holders.contains(&short_name(&row.name)));
        audit.holders.push(row);
    }
    audit.usual_holders.extend(usual_holders);
    let (hidden, alias) =
        (served.policies.len().saturating_sub(read_count), &served.listing.connection.alias);
    audit.unknown.extend((hidden > 0).then(|| format!("The service account cannot read the access lists of some users of {alias}, so it is unknown who else can reset them. Grant it Read permissions. Users: {hidden}.")));
    reach
}

fn new_row(grant: &TakeoverGrant, ou: &DistinguishedName) -> RightHolder {
    RightHolder {
        name: grant.holder.clone(),
        rights: BTreeSet::new(),
        ou: ou.clone(),
        single_users: BTreeSet::new(),
        users: 0,
        everybody: grant.is_everybody,
        accounts: BTreeSet::new(),
        operators: BTreeSet::new(),
        remedy: String::new(),
    }
}

fn short_name(name: &str) -> String {
    DistinguishedName::parse(name).ok().and_then(|name| name.first_value()).unwrap_or_else(|| name.to_owned())
}

fn remedy(row: &RightHolder, is_usual: bool) -> String {
    let name = short_name(&row.name);
    if is_usual {
        return format!("Take the operators' accounts out of {name}, and out of the groups in it.");
    }
    let place = if row.single_users.is_empty() { "that OU" } else { "those users" };
    let steps = [
        (
            row.rights.iter().any(|right| *right != TakeoverRight::Owner),
            format!("remove these entries of {name}"),
        ),
        (row.rights.contains(&TakeoverRight::Owner), "make Domain Admins the owner".to_owned()),
    ];
    let steps = Vec::from_iter(steps.into_iter().filter_map(|(is_needed, step)| is_needed.then_some(step)))
        .join(", and ");
    format!("In the advanced security settings of {place}, {steps}.")
}

/// In the order of [`COLUMNS`].
#[must_use]
pub fn cells(row: &RightHolder) -> [String; 5] {
    let name = |account: &DistinguishedName| short_name(account.as_str());
    let operators = row.operators.iter().map(|account| format!("{} (operator)", name(account)));
    let others = row
        .everybody
        .then(|| "every account".to_owned())
        .into_iter()
        .chain(row.accounts.difference(&row.operators).map(name));
    let members = list_first(operators.chain(others));
    let place = if row.single_users.is_empty() {
        row.ou.to_string()
    } else {
        format!("{} in {}", list_first(row.single_users.iter().cloned()), row.ou)
    };
    let rights = Vec::from_iter(row.rights.iter().map(ToString::to_string)).join(", ");
    [short_name(&row.name), rights, place, row.users.to_string(), members]
}

fn list_first(mut names: impl Iterator<Item = String>) -> String {
    let mut first = Vec::from_iter(names.by_ref().take(MAX_NAMED_ACCOUNTS));
    first.extend(Some(names.count()).filter(|count| *count > 0).map(|count| format!("and {count} more")));
    if first.is_empty() { "none found".to_owned() } else { first.join(", ") }
}

/// The sentences below the table.
#[must_use]
pub fn notes(audit: &RightsAudit) -> Vec<String> {
    if audit.checked_at.is_none() {
        return vec![
            "The access lists are still being read, so the result is unknown. Ask again in some minutes."
                .to_owned(),
        ];
    }
    let mut notes = audit.unknown.clone();
    if audit.holders.is_empty() && audit.unknown.is_empty() {
        notes.push("No other group or account has such a right.".to_owned());
    }
    if !audit.usual_holders.is_empty() {
        notes.push(format!(
            "These have such rights by design: {}.",
            Vec::from_iter(audit.usual_holders.iter().cloned()).join(", ")
        ));
    }
    notes.push(LEFT_OUT_NOTE.to_owned());
    notes
}
