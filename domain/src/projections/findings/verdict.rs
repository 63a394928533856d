//! Whether users can reset. "Yes" needs a recent rehearsal of each policy, and no finding whose effect contradicts it.

use crate::config::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::policy::workflow::WorkflowKind;
use crate::ports::ClusterStatus;
use crate::types::finding::{Effect, Finding, Severity};
use crate::types::health_report::HealthReport;
use crate::types::ids::NodeId;
use crate::types::time::Span;
use std::collections::{BTreeMap, BTreeSet};

/// The policies take turns, so a rehearsal counts this long for each of them.
const REHEARSAL_LIFE: Span = Span::minutes(5);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VerdictState {
    CanReset,
    SomeCannotReset,
    CannotReset,
    /// A test copy, or a realm whose set-up is not finished.
    NotInService,
    Unknown,
    /// Unknown, because a directory has not passed its check.
    Unchecked,
}

impl VerdictState {
    /// Monitoring systems compare these words.
    #[must_use]
    pub fn summary(self) -> &'static str {
        match self {
            Self::CanReset => "Users can reset",
            Self::SomeCannotReset => "Some users cannot reset",
            Self::CannotReset | Self::NotInService => "Users cannot reset",
            Self::Unknown => "It is not known yet whether users can reset",
            Self::Unchecked => {
                "It is not known yet whether users can reset: a directory has not passed its check"
            }
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RealmVerdict {
    pub state: VerdictState,
    /// How old the evidence is, what fails, or what is missing.
    pub evidence: String,
}

impl RealmVerdict {
    fn new(state: VerdictState, evidence: impl Into<String>) -> Self {
        Self { state, evidence: evidence.into() }
    }
}

/// The reports of the nodes that hold keys and are ready.
pub(super) type ReadyNodes = BTreeMap<NodeId, HealthReport>;

/// The policies that offer a reset to somebody.
pub fn reset_policies(config: &RealmConfig) -> impl Iterator<Item = &ManagementPolicy> {
    config.policies.iter().filter(|policy| {
        policy.has_allowed_scope() && policy.workflow(WorkflowKind::ForgotPassword).is_some()
    })
}

pub(super) fn holds_keys(status: &ClusterStatus, node: NodeId) -> bool {
    status
        .members
        .iter()
        .any(|member| member.id == node && member.joined_as.is_none_or(|role| role.holds_keys()))
}

/// The verdict if some effect stops users, or may. Its cause becomes an error if it stops all, and at least a warning otherwise.
pub(super) fn judge_effects(
    findings: &mut [Finding],
    status: &ClusterStatus,
    ready: &ReadyNodes,
) -> Option<RealmVerdict> {
    if let Some(finding) = findings.iter().find(|finding| finding.effect() == Effect::NotInService) {
        return Some(RealmVerdict::new(VerdictState::NotInService, &finding.what));
    }
    let has_balancer = ready.values().any(|report| report.has_balancer);
    let is_avoided = |node: NodeId| has_balancer && holds_keys(status, node) && !ready.contains_key(&node);
    // Another node's warning may be older than this node's start.
    let stops_last_node = |finding: &Finding| {
        matches!(finding.effect(), Effect::StopsNode | Effect::StopsWrites)
            && ready.is_empty()
            && (finding.node == Some(status.node) || finding.severity == Severity::Bad)
    };
    let stops_all = |node: Option<NodeId>| {
        findings.iter().any(|finding| finding.node == node && finding.effect() == Effect::StopsAll)
    };
    let may_serve = |node: NodeId| holds_keys(status, node) && !is_avoided(node) && !stops_all(Some(node));
    let is_total = findings.iter().any(stops_last_node)
        || stops_all(None)
        || !status.members.iter().any(|member| may_serve(member.id));
    let rank = |finding: &Finding| match finding.effect() {
        _ if stops_last_node(finding) => Some(0),
        _ if finding.node.is_some_and(is_avoided) => None,
        Effect::StopsAll => Some(1),
        Effect::StopsSome => Some(2),
        Effect::InDoubt(_) => Some(3),
        _ => None,
    };
    let causes = findings.iter_mut().filter_map(|finding| Some(((rank(finding)?, finding.node), finding)));
    let (_, cause) = causes.min_by_key(|(rank, _)| *rank)?;
    if matches!(cause.effect(), Effect::InDoubt(_)) {
        return Some(RealmVerdict::new(VerdictState::Unknown, &cause.what));
    }
    let (state, severity) = if is_total {
        (VerdictState::CannotReset, Severity::Bad)
    } else {
        (VerdictState::SomeCannotReset, Severity::Warning)
    };
    cause.severity = cause.severity.min(severity);
    Some(RealmVerdict::new(state, &cause.what))
}

/// The verdict of a realm in which no finding stops anybody.
pub(super) fn judge_tests(
    config: Option<&RealmConfig>,
    status: &ClusterStatus,
    ready: &ReadyNodes,
    has_directory: bool,
    used_urls: &BTreeSet<String>,
) -> RealmVerdict {
    use VerdictState::{CanReset, Unchecked, Unknown};
    let Some(config) = config.filter(|_| !ready.is_empty()) else {
        let state = if has_directory { Unknown } else { Unchecked };
        return RealmVerdict::new(state, "No node that holds keys is ready.");
    };
    for connection in config.user_connections() {
        if !ready.values().any(|report| report.reach.get(&connection.id) == Some(&true)) {
            let alias = &connection.alias;
            let evidence = format!("The directory {alias} has not been checked yet. Try again in a minute.");
            return RealmVerdict::new(Unchecked, evidence);
        }
    }
    let max_age = Span(REHEARSAL_LIFE.0.saturating_mul(reset_policies(config).count() as u64));
    let mut oldest: Option<Span> = None;
    for policy in reset_policies(config) {
        let results: Vec<_> =
            ready.values().filter_map(|report| report.rehearsals.get(&policy.id).copied()).collect();
        let age = results.iter().flatten().copied().min();
        if results.is_empty() || age > Some(max_age) {
            let evidence = format!("The policy {} has passed no recent rehearsal.", policy.name);
            return RealmVerdict::new(Unknown, evidence);
        }
        oldest = oldest.max(age);
    }
    let Some(age) = oldest else {
        return RealmVerdict::new(Unknown, "No rehearsal has found a user whom a policy serves.");
    };
    let mut evidence = format!("Rehearsals of a reset have passed, the oldest {} s ago.", age.0 / 1000);
    evidence.extend(
        used_urls.iter().map(|url| format!(" The probe of {url} fails, but users finish tasks there.")),
    );
    RealmVerdict::new(CanReset, evidence + &describe_unchecked_urls(status, ready))
}

fn describe_unchecked_urls(status: &ClusterStatus, ready: &ReadyNodes) -> String {
    let mut urls: BTreeSet<_> = status.members.iter().map(|member| member.site_url.as_str()).collect();
    urls.retain(|url| !url.is_empty() && ready.values().all(|report| !report.site_urls.contains_key(*url)));
    if urls.is_empty() {
        return String::new();
    }
    format!(" Not checked, because no node has reached it yet: {}", Vec::from_iter(urls).join(", "))
}
