//! Lasting warnings about the configuration and open objections. They are notes, unless a group, an OU or all users are missing.

use super::directory_trial;
use super::tracking::is_bind_refused;
use crate::ports::Ports;
use crate::users::missing_groups::{self, MissingGroup};
use crate::users::{domain_lockouts, identity, standing};
use futures::future::{join, join_all};
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::config::{DomainConnection, ObjectPurpose, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::projections::findings::{Finding, FindingCode, Severity};
use passquorum_domain::types::utc;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(2);
const BOARD_SOURCE: &str = "notices";
const REFRESH_INTERVAL: Duration = Duration::from_secs(60);

#[derive(Default)]
struct DirectoryProblems {
    groups: Vec<MissingGroup>,
    /// Whether its filters leave no enabled user.
    lacks_users: bool,
    lockouts: Vec<Finding>,
}

/// All notices, from this node's own state. It needs no quorum, and writes them to the board.
pub async fn list(ports: &Ports) -> Vec<Finding> {
    let state = ports.consensus.local_state();
    let Some(config) = state.config() else { return Vec::new() };
    let ids = timeout(DIRECTORY_TIMEOUT, identity::notices(ports, &state));
    let groups =
        join_all(config.connections.iter().map(|connection| check_directory(ports, config, connection)));
    let (ids, groups) = join(ids, groups).await;
    let mut notices = ids.unwrap_or_else(|_| {
        let message =
            "It is not known whether two directories hold the same id, because one did not respond in time.";
        vec![Finding::new(
            FindingCode::SharedId,
            message,
            "Run passquorum doctor --check to see which directory is slow.",
        )]
    });
    let mut missing = Vec::new();
    let mut emptied = Vec::new();
    for (connection, objects) in config.connections.iter().zip(groups) {
        notices.extend(objects.groups.iter().filter_map(check_group));
        missing.extend(objects.groups);
        notices.extend(objects.lockouts);
        emptied.extend(objects.lacks_users.then_some(connection));
    }
    notices.extend(config.policies.iter().filter_map(|policy| check_filters(policy, &emptied)));
    notices.extend(config.policies.iter().filter_map(|policy| check_scope(policy, &missing)));
    notices.extend(check_config(ports, config));
    notices
        .extend(config.connections.iter().flat_map(|connection| check_namesakes(ports, config, connection)));
    notices.extend(config.policies.iter().filter_map(|policy| check_approvers(ports, config, policy)));
    notices.extend(super::registration_notices::list(&state, config, ports.now()));
    notices.extend(super::leaver_notices::list(&state, ports.now()));
    notices.extend(pending_deletion(ports));
    notices.extend(describe_objections(state.open_objections(ports.now()).count()));
    notices.extend(describe_contact_objections(state.open_contact_objections().count()));
    ports.consensus.board().set(BOARD_SOURCE, notices.clone());
    notices
}

/// The notice about a shorter retention that does not apply yet.
#[must_use]
pub fn pending_deletion(ports: &Ports) -> Option<Finding> {
    let state = ports.consensus.local_state();
    let hold = state.retention_hold(ports.now())?;
    let days = state.config()?.general.history.retention_days;
    let unit = if days == 1 { "day" } else { "days" };
    let message = format!(
        "Audit records older than {days} {unit} will be permanently deleted at {}.",
        utc::format(hold.until)
    );
    let remedy =
        format!("To keep them, set History retention in days back to {} on the page General.", hold.days);
    Some(Finding::new(FindingCode::Expiring, message, remedy).about("history"))
}

/// Keeps the notices on the board current while nobody asks for them. Runs until it is dropped.
pub async fn keep_updated(ports: Ports) {
    let board = ports.consensus.board();
    loop {
        let revision = ports.consensus.status().revision;
        sleep(REFRESH_INTERVAL).await;
        let status = ports.consensus.status();
        let is_due = board.has_findings(BOARD_SOURCE) || status.leader == Some(status.node);
        // A lookup may bind, so it must not use a password that is refused or that no probe has tried yet.
        let is_refused = board.list().iter().any(|finding| finding.code == FindingCode::BindRefused);
        if is_due && !is_refused && status.revision == revision {
            list(&ports).await;
        }
    }
}

/// The notices that a change would add, in whole sentences.
pub(super) fn list_added(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let existing = check_config(ports, current);
    let added = check_config(ports, next)
        .into_iter()
        .filter(|notice| existing.iter().all(|old| old.what != notice.what));
    added.map(|notice| format!("{} {}", notice.what, notice.remedy)).collect()
}

/// A directory that does not respond gives no notice: `doctor` reports it as a fault.
async fn check_directory(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> DirectoryProblems {
    if is_bind_refused(ports, connection) {
        return DirectoryProblems::default();
    }
    let result = timeout(DIRECTORY_TIMEOUT, missing_groups::find(ports, config, connection)).await;
    let Ok(Ok(groups)) = result else { return DirectoryProblems::default() };
    let lockouts = timeout(DIRECTORY_TIMEOUT, domain_lockouts::list_notices(ports, config, connection));
    let (lockouts, lacks_users) = join(lockouts, lacks_users(ports, connection)).await;
    DirectoryProblems { groups, lacks_users, lockouts: lockouts.unwrap_or_default() }
}

async fn lacks_users(ports: &Ports, connection: &DomainConnection) -> bool {
    if !directory_trial::has_filter(connection) {
        return false;
    }
    let Ok(directory) = ports.directories.open(connection.id).await else { return false };
    matches!(
        timeout(DIRECTORY_TIMEOUT, directory_trial::has_enabled_user(&*directory, connection)).await,
        Ok(Ok(false))
    )
}

fn check_filters(policy: &ManagementPolicy, emptied: &[&DomainConnection]) -> Option<Finding> {
    let aliases: Vec<_> = policy
        .scope
        .iter()
        .filter_map(|scope| emptied.iter().find(|connection| connection.id == scope.connection))
        .map(|connection| connection.alias.as_str())
        .collect();
    if aliases.is_empty() {
        return None;
    }
    let severity = if aliases.len() == policy.scope.len() { Severity::Bad } else { Severity::Note };
    let message = format!(
        "The policy {} serves nobody in {}, because the connection's filters leave no enabled user.",
        policy.name,
        aliases.join(", ")
    );
    let finding = Finding::new(FindingCode::MissingScope, message, directory_trial::FILTER_REMEDY);
    Some(finding.about(policy.name.as_str()).with_severity(severity))
}

/// The objects of a policy's scope have one finding together.
fn check_group(group: &MissingGroup) -> Option<Finding> {
    if matches!(group.purpose, ObjectPurpose::Allowed(_) | ObjectPurpose::Denied(_)) {
        return None;
    }
    let finding = Finding::new(FindingCode::MissingGroup, group.describe(), group.remedy());
    let finding = Finding { impact: group.impact().to_owned(), ..finding };
    Some(finding.about(group.subject()).with_severity(group.severity()))
}

fn check_scope(policy: &ManagementPolicy, missing: &[MissingGroup]) -> Option<Finding> {
    let allowed = ObjectPurpose::Allowed(policy.id);
    let purposes = [allowed, ObjectPurpose::Denied(policy.id)];
    let mut lost: Vec<_> = missing.iter().filter(|group| purposes.contains(&group.purpose)).collect();
    lost.sort_by_key(|group| group.severity());
    let worst = lost.first()?;
    let mut severity = worst.severity();
    let mut impact = worst.impact();
    let mut sentences: Vec<_> = lost.iter().map(|group| group.describe()).collect();
    let total: usize =
        policy.scope.iter().map(|scope| scope.allowed_groups.len() + scope.allowed_ous.len()).sum();
    let empty = lost.iter().filter(|group| group.purpose == allowed && group.members.unwrap_or(0) == 0);
    if total == 0 {
        severity = Severity::Note;
    } else if empty.count() == total {
        severity = Severity::Bad;
        impact = FindingCode::MissingScope.impact();
        sentences.insert(0, format!("The policy {} serves nobody.", policy.name));
    }
    let mut remedies: Vec<_> = lost.iter().map(|group| group.remedy()).collect();
    remedies.dedup();
    let finding = Finding::new(FindingCode::MissingScope, sentences.join(" "), remedies.join(" "));
    let finding = Finding { impact: impact.to_owned(), ..finding };
    Some(finding.about(policy.name.as_str()).with_severity(severity))
}

fn check_namesakes(ports: &Ports, config: &RealmConfig, connection: &DomainConnection) -> Vec<Finding> {
    let known = ports.consensus.local_state().known_objects(connection.id);
    let mut notices = Vec::new();
    for object in config.named_objects().into_iter().filter(|object| object.connection == connection.id) {
        let Some(record) = known.get(object.name).filter(|record| record.has_namesake && !record.is_deleted)
        else {
            continue;
        };
        let effect = missing_groups::namesake_effect(object.purpose);
        let message = format!(
            "{}, which {} uses, is now {}. Another object has the old name.{effect}",
            object.name, object.owner, record.name
        );
        let remedy = missing_groups::rename_remedy(&connection.alias, object.name, &record.name);
        notices.push(Finding::new(FindingCode::ReusedName, message, remedy).about(object.field));
    }
    notices
}

fn describe_contact_objections(count: usize) -> Option<Finding> {
    let message = format!("Users who have reported their recorded contact as wrong: {count}.");
    let remedy = "Find them on the dashboard. Have personnel correct the contact, clear the report on the user's page or with passquorum user clear-objection USER, and import again.";
    (count > 0).then(|| Finding::new(FindingCode::ContactObjection, message, remedy))
}

fn describe_objections(count: usize) -> Option<Finding> {
    let message = match count {
        0 => return None,
        1 => "One user has an open report of \"This was not me\".".to_owned(),
        _ => format!("{count} users have an open report of \"This was not me\"."),
    };
    let remedy = "Find them on the dashboard. Set a new password for each in the directory. Remove the methods that somebody else may have, then clear the report on the user's page or with passquorum user clear-objection USER.";
    Some(Finding::new(FindingCode::OpenObjection, message, remedy))
}

/// Works without the directory, so it cannot know which policy serves a manager.
fn check_approvers(ports: &Ports, config: &RealmConfig, policy: &ManagementPolicy) -> Option<Finding> {
    let approvers = &policy.safeguards.approvers;
    let needs_manager = policy.helpdesk.verification.is_some()
        && approvers.contains(&ApproverKind::Manager)
        && !approvers.contains(&ApproverKind::Staff);
    if !needs_manager || config.approver_methods(policy, ports.now()).is_some() {
        return None;
    }
    let message = format!(
        "Only managers approve in the policy {}, but it offers no strong method, so the managers whom it serves cannot approve.",
        policy.name
    );
    let remedy = "Let administrators and operators approve too, or offer a strong method for Forgot my password. A manager must have had it for seven days.";
    Some(Finding::new(FindingCode::NoApprover, message, remedy).about(policy.name.as_str()))
}

fn check_config(ports: &Ports, config: &RealmConfig) -> Vec<Finding> {
    let issuers = config.general.factors.issuers.iter().filter(|issuer| issuer.groups_claim.is_some());
    let policies = config.policies.iter().filter(|policy| may_leave_staff_unserved(config, policy));
    issuers
        .map(|issuer| describe_claims(ports, issuer))
        .chain(policies.map(describe_delegated))
        .chain(config.connections.iter().filter_map(check_trust))
        .collect()
}

fn check_trust(connection: &DomainConnection) -> Option<Finding> {
    let trusted = passquorum_domain::types::certificates::CertificateFile::parse(
        connection.ldaps()?.authorities.as_bytes(),
    )
    .ok()?;
    trusted.has_pinned_certificate().then(|| {
        let message = format!(
            "The connection {} trusts a controller's own certificate instead of its CA, so it fails when that certificate is renewed. Windows renews it six weeks before it expires.",
            connection.alias
        );
        let remedy = "Add the CA that issued it, under Domains or with passquorum connection set --authorities.";
        Finding::new(FindingCode::PinnedCertificate, message, remedy).about(connection.alias.as_str())
    })
}

fn describe_claims(ports: &Ports, issuer: &OidcIssuer) -> Finding {
    let count = ports.consensus.local_state().claimed_staff_count(ports.now());
    let message = format!(
        "The identity provider {} gives roles by a claim. Administrators and operators are not recognised until they have signed in with it, so the helpdesk can take over their accounts.",
        issuer.name
    );
    let remedy = format!(
        "Have new administrators and operators sign in at once, or put them into the role's group in the directory too. Remembered so far: {count}."
    );
    Finding::new(FindingCode::StaffUnprotected, message, remedy).about(format!("issuer {}", issuer.name))
}

fn describe_delegated(policy: &ManagementPolicy) -> Finding {
    Finding::new(
        FindingCode::StaffUnprotected,
        format!(
            "The policy {} is delegated to policy administrators, so it does not apply to administrators and operators. Those in its scope may be left without a policy.",
            policy.name
        ),
        "Add their groups to a policy that requires a strong method and is not delegated. To check a user, run passquorum user policy USER.",
    )
    .about(format!("policy {}", policy.name))
}

/// Goes by the names in the scopes, without the directory, so it assumes that any group of staff has members in the scope.
fn may_leave_staff_unserved(config: &RealmConfig, policy: &ManagementPolicy) -> bool {
    let is_unserved = |scope: &UserScope, role: &RoleScope| {
        let connections = config.connection(scope.connection).zip(config.connection(role.connection));
        let admits = |other: &ManagementPolicy| other.scope.iter().any(|outer| covers(outer, scope, role));
        connections.is_some_and(|(scope_connection, other)| {
            scope_connection.id == other.id || scope_connection.may_share_users(other)
        }) && !scope.denied_groups.contains(&role.group)
            && !standing::serves_staff(config, admits)
    };
    config.is_delegated(policy.id)
        && standing::staff_groups(config)
            .iter()
            .any(|role| policy.scope.iter().any(|scope| is_unserved(scope, role)))
}

/// Whether `outer` admits each member of the role's group whom `inner` admits.
fn covers(outer: &UserScope, inner: &UserScope, role: &RoleScope) -> bool {
    let allows_role = outer.connection == role.connection
        && outer.allowed_groups.iter().any(|group| group.is_same(&role.group));
    let allows_all = outer.connection == inner.connection
        && inner.allowed_groups.iter().all(|group| outer.allowed_groups.contains(group))
        && inner.allowed_ous.iter().all(|ou| outer.allowed_ous.iter().any(|parent| ou.is_within(parent)));
    (allows_role || allows_all)
        && outer.denied_groups.iter().all(|group| inner.denied_groups.contains(group))
        && outer.denied_ous.iter().all(|ou| inner.denied_ous.contains(ou))
}
