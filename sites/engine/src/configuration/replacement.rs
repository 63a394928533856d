//! Saves a program's change only if it replaces no server, account or group that works by one that fails its test.
//!
//! Something that is only added, or whose predecessor fails too, is saved: its server may not exist yet.

use super::directory_names::served_ous;
use super::directory_trial::{FILTER_REMEDY, has_filter};
use super::editing::{EditError, ValidatedEdit};
use super::plan::{ConfigChangeResponse, PLAN_FRESHNESS};
use super::service_checks::{self, CheckTarget, OutsideService};
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::objects;
use futures::FutureExt as _;
use futures::future::join_all;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::config::{ConfigProblem, DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{AccessRight, DirectoryError, DirectoryErrorKind, RightStatus, RightsQuery};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::finding::{Finding, Severity};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::timeout;
use tracing::Instrument as _;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);

pub enum TestedSave {
    Saved(ConfigChangeResponse),
    /// What would stop working.
    Refused(Vec<ConfigProblem>),
}

/// A test may send a stored secret under other CAs. So it ends with an audit record, also if the caller stops waiting.
pub async fn test_and_save(
    ports: &Ports,
    edit: ValidatedEdit,
    actor: Actor,
    note: &str,
) -> Result<TestedSave, EditError> {
    let (ports, note) = (ports.clone(), note.to_owned());
    let save = async move {
        let (failed_tests, mut problems) = test_servers(&ports, &edit.current, &edit.next).boxed().await;
        problems.extend(test_staff_groups(&ports, &edit.current, &edit.next).boxed().await);
        if problems.is_empty() {
            problems = test_user_settings(&ports, &edit).boxed().await;
        }
        if !problems.is_empty() {
            let causes: Vec<_> = problems.iter().map(|problem| problem.message.as_str()).collect();
            ports.record_audit(actor, AuditEvent::ConfigRefused(None, None), None, &causes.join(" ")).await?;
            return Ok(TestedSave::Refused(problems));
        }
        let mut plan = edit.plan(&ports).await;
        plan.failed_tests = failed_tests;
        let revision = edit.commit(&ports, actor, &note).await?;
        Ok(TestedSave::Saved(ConfigChangeResponse { revision, plan }))
    };
    passquorum_spawn::spawn(crate::users::listing::Job::current().run(save).in_current_span())
        .await
        .map_err(AppError::internal)?
}

/// The setting of a target, and the name that tells it from others there. Servers that stand in for each other have no name.
fn slot(target: CheckTarget<'_>) -> (&'static str, String) {
    match target {
        CheckTarget::Connection(connection) => ("connections", connection.id.to_string()),
        CheckTarget::Service(OutsideService::Mail(_)) => ("general.mail.servers", String::new()),
        CheckTarget::Service(OutsideService::Radius(_)) => ("general.factors.radius.servers", String::new()),
        CheckTarget::Service(OutsideService::Provider(provider)) => {
            ("general.factors.providers", provider.name.to_string())
        }
        CheckTarget::Service(OutsideService::Issuer(issuer)) => {
            ("general.factors.issuers", issuer.name.to_string())
        }
        CheckTarget::Service(OutsideService::System(system)) => {
            ("general.passwords.connected_systems", system.name.to_string())
        }
    }
}

fn mail_address(target: CheckTarget<'_>) -> Option<String> {
    let CheckTarget::Service(OutsideService::Mail(server)) = target else { return None };
    Some(server.address())
}

async fn find_failures(ports: &Ports, target: CheckTarget<'_>) -> Vec<Finding> {
    let mut findings = target.check(ports).await;
    findings.retain(|finding| finding.severity != Severity::Note);
    findings
}

/// Returns all failed tests, and the problems that forbid the change.
async fn test_servers(
    ports: &Ports,
    current: &RealmConfig,
    next: &RealmConfig,
) -> (Vec<String>, Vec<ConfigProblem>) {
    let added = CheckTarget::list_changed(current, next);
    let results = join_all(added.iter().map(|target| find_failures(ports, *target))).await;
    let passed = added.iter().zip(&results).filter(|(_, failures)| failures.is_empty());
    let passed: Vec<_> = passed.filter_map(|(target, _)| mail_address(*target)).collect();
    let mut replaced = CheckTarget::list_changed(next, current);
    replaced.retain(|old| mail_address(*old).is_none_or(|address| !passed.contains(&address)));
    let mut problems = Vec::new();
    for (&new, failures) in added.iter().zip(&results) {
        let (field, _) = slot(new);
        let causes: Vec<_> = failures.iter().map(describe_cause).collect();
        for &old in replaced.iter().filter(|old| slot(**old) == slot(new)).collect::<Vec<_>>() {
            if !causes.is_empty() && find_failures(ports, old).await.is_empty() {
                problems.push(ConfigProblem { field: field.to_owned(), message: causes.join(" ") });
                break;
            }
        }
    }
    (results.iter().flatten().map(service_checks::describe).collect(), problems)
}

/// Its remedy is left out, since it is about saved settings.
fn describe_cause(Finding { what, diagnostic, .. }: &Finding) -> String {
    if diagnostic.is_empty() { what.clone() } else { format!("{what} Details: “{diagnostic}”.") }
}

/// Another account, or a read-only server, accepts the password and still cannot reset one. Another attribute may hold no profile.
async fn describe_lost_rights(
    ports: &Ports,
    config: &RealmConfig,
    old: &DomainConnection,
    new: &DomainConnection,
) -> Option<String> {
    let (before, after) = (old.ldaps()?, new.ldaps()?);
    if (&before.bind_name, &before.servers, &old.profile_attribute)
        == (&after.bind_name, &after.servers, &new.profile_attribute)
    {
        return None;
    }
    let mut user_containers = served_ous(config, new.id);
    if user_containers.is_empty() {
        user_containers.push(after.base.clone());
    }
    let query =
        RightsQuery { user_containers, profile_size: config.profile_size(new.id), ..RightsQuery::default() };
    // If the old settings fail, so may the new ones, and one more bind could lock the service account.
    let before = find_missing_rights(ports, old, &query).await?.ok()?;
    let mut after = match find_missing_rights(ports, new, &query).await? {
        Ok(missing) => missing,
        Err(error) => {
            let is_read_only = error.reason == DirectoryErrorKind::ReadOnly;
            return is_read_only.then(|| format!("{}: every server is read-only.", new.alias));
        }
    };
    let lacked_profiles = before.iter().any(|right| is_for_profiles(right, old));
    after.retain(|right| {
        if is_for_profiles(right, new) {
            new.has_users() && !lacked_profiles
        } else {
            !before.contains(right)
        }
    });
    let lost = Vec::from_iter(after.iter().map(AccessRight::to_string).collect::<BTreeSet<_>>());
    (!lost.is_empty()).then(|| {
        format!("{}: with these settings the service account cannot: {}.", new.alias, lost.join("; "))
    })
}

/// Whether only profiles need this right.
#[must_use]
pub fn is_for_profiles(right: &AccessRight, connection: &DomainConnection) -> bool {
    use AccessRight::{KeepProfile, Read, Write};
    matches!(right, Read(attribute) | Write(attribute) | KeepProfile(attribute) if *attribute == connection.profile_attribute)
}

/// `None` if the directory does not tell.
async fn find_missing_rights(
    ports: &Ports,
    connection: &DomainConnection,
    query: &RightsQuery,
) -> Option<Result<Vec<AccessRight>, DirectoryError>> {
    let check = async { ports.directories.open_draft(connection).await?.check_rights(query).await };
    let report = timeout(LOOKUP_TIMEOUT, check).await.ok()?.transpose()?;
    Some(report.map(|report| {
        let missing = report.checks.into_iter().filter(|check| check.status == RightStatus::Missing);
        missing.map(|check| check.right).collect()
    }))
}

/// A connection passes its own test with a base or a filter that admits other users, and without the rights that it needs.
async fn test_user_settings(ports: &Ports, edit: &ValidatedEdit) -> Vec<ConfigProblem> {
    let pairs = edit.next.connections.iter().filter_map(|new| Some((edit.current.connection(new.id)?, new)));
    let mut messages = Vec::new();
    for (old, new) in pairs.clone() {
        messages.extend(match describe_unknown_attribute(ports, old, new).await {
            None => describe_lost_rights(ports, &edit.next, old, new).await,
            unknown => unknown,
        });
    }
    if let Some((_, new)) = pairs.into_iter().find(|(old, new)| old.endpoint != new.endpoint) {
        let stranded = edit.judge(ports, PLAN_FRESHNESS).await.stranded;
        messages.extend(stranded.iter().map(|who| format!("The connection would admit no {who}.")));
        if !stranded.is_empty() && has_filter(new) {
            messages.push(FILTER_REMEDY.to_owned());
        }
    }
    messages.into_iter().map(|message| ConfigProblem { field: "connections".to_owned(), message }).collect()
}

async fn describe_unknown_attribute(
    ports: &Ports,
    old: &DomainConnection,
    new: &DomainConnection,
) -> Option<String> {
    if old.profile_attribute == new.profile_attribute {
        return None;
    }
    let names = [old, new].map(|connection| connection.profile_attribute.clone());
    let lookup = async { ports.directories.open(old.id).await?.unknown_attributes(&names).await };
    let unknown = timeout(LOOKUP_TIMEOUT, lookup).await.ok()?.ok()?;
    let [before, after] = &names;
    (unknown == names[1..])
        .then(|| format!("{} has no attribute {after}, which would replace {before}.", new.alias))
}

#[derive(Clone, Copy, PartialEq)]
struct StaffGroup<'a> {
    /// Operators have none.
    role: Option<&'a AdminRole>,
    connection: ConnectionId,
    name: &'a DistinguishedName,
}

impl<'a> StaffGroup<'a> {
    fn list(config: &'a RealmConfig) -> Vec<Self> {
        let administrators = config.administrators.iter();
        let operators = config.helpdesk.iter();
        administrators
            .map(|group| Self { role: Some(&group.role), connection: group.connection, name: &group.group })
            .chain(operators.map(|group| Self {
                role: None,
                connection: group.connection,
                name: &group.group,
            }))
            .collect()
    }

    /// `None` if the directory does not tell.
    async fn exists(self, ports: &Ports) -> Option<bool> {
        let known = ports.consensus.local_state().known_objects(self.connection);
        let lookup = async {
            let directory = ports.directories.open(self.connection).await?;
            objects::find_missing(&known, &*directory, std::slice::from_ref(self.name)).await
        };
        Some(timeout(LOOKUP_TIMEOUT, lookup).await.ok()?.ok()?.is_empty())
    }
}

/// A role would lose a group that exists, and get one that does not.
async fn test_staff_groups(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<ConfigProblem> {
    let (before, after) = (StaffGroup::list(current), StaffGroup::list(next));
    let endpoint = |config: &RealmConfig, id| config.connection(id).map(|it| it.endpoint.clone());
    let mut problems = Vec::new();
    for new in &after {
        // Only a saved connection is asked.
        if before.contains(new) || endpoint(current, new.connection) != endpoint(next, new.connection) {
            continue;
        }
        for old in &before {
            if old.role == new.role
                && !after.contains(old)
                && new.exists(ports).await == Some(false)
                && old.exists(ports).await == Some(true)
            {
                problems.push(ConfigProblem {
                    field: if new.role.is_some() { "administrators" } else { "helpdesk" }.to_owned(),
                    message: format!(
                        "The directory has no group {}, which would replace {}.",
                        new.name, old.name
                    ),
                });
                break;
            }
        }
    }
    problems
}
