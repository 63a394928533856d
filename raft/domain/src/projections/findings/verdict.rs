//! Whether users can reset. "Yes" needs a recent rehearsal of each policy, and no finding that contradicts it.

use crate::config::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::policy::safeguards::Location;
use crate::policy::workflow::{Activity, AuthenticationMethod, Factor, WorkflowKind};
use crate::ports::{ClusterStatus, Consensus};
use crate::types::feature_level::FeatureLevel;
use crate::types::finding::{Finding, FindingCode, Severity};
use crate::types::health_report::HealthReport;
use crate::types::ids::NodeId;
use crate::types::time::{Span, Timestamp};
use std::collections::BTreeMap;

/// The impact of a failed directory beside others. It tells [`verdict()`] that not all users are affected.
pub(super) const PARTIAL_IMPACT: &str = "Only the users of this directory cannot reset or sign in.";
pub(super) const PARTIAL_RESET_IMPACT: &str = "Only the users of this directory or policy cannot reset.";

const ALL_CAN: &str = "Users can reset";
const SOME_CANNOT: &str = "Some users cannot reset";
const NONE_CAN: &str = "Users cannot reset";
const UNKNOWN: &str = "It is not known yet whether users can reset";
const UNCHECKED: &str = "It is not known yet whether users can reset: a directory has not passed its check";
/// The policies take turns, so a rehearsal counts this long for each of them.
const REHEARSAL_LIFE: Span = Span::minutes(5);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RealmVerdict {
    /// Monitoring systems compare these words.
    pub summary: &'static str,
    /// How old the evidence is, what fails, or what is missing.
    pub evidence: String,
}

impl RealmVerdict {
    fn new(summary: &'static str, evidence: impl Into<String>) -> Self {
        Self { summary, evidence: evidence.into() }
    }

    /// None if users can reset.
    #[must_use]
    pub fn severity(&self) -> Option<Severity> {
        match self.summary {
            ALL_CAN => None,
            NONE_CAN => Some(Severity::Bad),
            SOME_CANNOT => Some(Severity::Warning),
            _ => Some(Severity::Note),
        }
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

/// Judges the findings of the whole realm and the nodes' reports.
#[must_use]
pub fn verdict(findings: &[Finding], status: &ClusterStatus, consensus: &dyn Consensus) -> RealmVerdict {
    let board = consensus.board();
    let mut ready = board.peers();
    ready.insert(status.node, board.own());
    let has_directory = ready.values().any(|report| report.reach.values().any(|works| *works));
    ready.retain(|node, report| report.ready && holds_keys(status, *node));
    if let Some(verdict) = known_failure(findings, status, &ready) {
        return verdict;
    }
    let state = consensus.local_state();
    let Some(config) = state.config().filter(|_| !ready.is_empty()) else {
        let summary = if has_directory { UNKNOWN } else { UNCHECKED };
        return RealmVerdict::new(summary, "No node that holds keys is ready.");
    };
    match find_failed_method(findings, config, &ready) {
        Some(finding) => RealmVerdict::new(SOME_CANNOT, format!("{} {}", finding.what, finding.impact)),
        None => judge_rehearsals(config, status, &ready),
    }
}

fn holds_keys(status: &ClusterStatus, node: NodeId) -> bool {
    status
        .members
        .iter()
        .any(|member| member.id == node && member.joined_as.is_none_or(|role| role.holds_keys()))
}

pub(super) fn known_failure(
    findings: &[Finding],
    status: &ClusterStatus,
    ready: &ReadyNodes,
) -> Option<RealmVerdict> {
    let has_balancer = ready.values().any(|report| report.has_balancer);
    let stops_everybody = |finding: &&Finding| match finding.code {
        // These are notes because nothing has failed, but no reset works either.
        FindingCode::SetupUnfinished | FindingCode::TestCopy => true,
        FindingCode::BalancerLost => {
            !has_balancer && finding.node.is_some_and(|node| ready.contains_key(&node))
        }
        FindingCode::RolledBack => {
            ready.is_empty() && finding.severity == Severity::Bad && finding.node.is_some()
        }
        FindingCode::NodeBehind
        | FindingCode::DiskFailed
        | FindingCode::ClockSkew
        | FindingCode::NotWelcomed => {
            ready.is_empty() && finding.severity != Severity::Note && finding.node == Some(status.node)
        }
        _ => false,
    };
    if let Some(finding) = findings.iter().find(stops_everybody) {
        return Some(RealmVerdict::new(NONE_CAN, &finding.what));
    }
    let is_avoided = |node: NodeId| has_balancer && holds_keys(status, node) && !ready.contains_key(&node);
    let failures: Vec<_> = findings
        .iter()
        .filter(|finding| {
            finding.severity == Severity::Bad
                && finding.code.stops_resets()
                && !finding.node.is_some_and(is_avoided)
        })
        .collect();
    let fails_for_all =
        |node: Option<NodeId>| failures.iter().any(|failure| failure.node == node && !is_partial(failure));
    let may_serve =
        |node: NodeId| holds_keys(status, node) && !is_avoided(node) && !fails_for_all(Some(node));
    let is_total = fails_for_all(None) || !status.members.iter().any(|member| may_serve(member.id));
    let worst = failures.iter().min_by_key(|failure| (is_partial(failure), failure.node))?;
    Some(RealmVerdict::new(if is_total { NONE_CAN } else { SOME_CANNOT }, &worst.what))
}

fn is_partial(finding: &Finding) -> bool {
    match finding.code {
        FindingCode::StepsFailing => true,
        FindingCode::ResetsRefused if finding.impact == finding.code.impact() => true,
        _ => [PARTIAL_IMPACT, PARTIAL_RESET_IMPACT].contains(&finding.impact.as_str()),
    }
}

/// A failure of something that a method of some reset depends on.
fn find_failed_method<'f>(
    findings: &'f [Finding],
    config: &RealmConfig,
    ready: &ReadyNodes,
) -> Option<&'f Finding> {
    // A failure that may be due to one recipient has another impact.
    let find = |code: FindingCode, subject: &str| {
        findings.iter().find(|finding| {
            finding.code == code
                && finding.subject == subject
                && finding.impact == code.impact()
                && finding.node.is_none_or(|node| ready.contains_key(&node))
        })
    };
    let find_for_all = |code: FindingCode, subjects: Vec<String>| {
        subjects.iter().map(|subject| find(code, subject)).reduce(Option::and).flatten()
    };
    let steps: Vec<Activity> = reset_policies(config)
        .filter_map(|policy| {
            Some(config.expand_activities(
                policy,
                policy.workflow(WorkflowKind::ForgotPassword)?,
                Location::Inside,
                Timestamp(0),
            ))
        })
        .flatten()
        .collect();
    let servers = config.general.email.iter().flat_map(|email| &email.servers);
    let email = find_for_all(
        FindingCode::MailFailing,
        servers.map(|server| format!("mail server {}", server.address())).collect(),
    )
    .or(find(FindingCode::MailFailing, "outbox"))
    .filter(|_| steps.iter().any(offers_email_code));
    let factor = steps.iter().flat_map(Activity::factors).find_map(|factor| match factor {
        Factor::App => config
            .user_connections()
            .find_map(|connection| find(FindingCode::ControllerClock, &connection.alias)),
        Factor::Provider(name) => find(FindingCode::ProviderFailing, &format!("provider {name}")),
        Factor::Identity(name) => find(FindingCode::ProviderFailing, &format!("identity provider {name}")),
        Factor::Radius => {
            let servers = config.general.factors.radius.iter().flat_map(|radius| &radius.servers);
            find_for_all(
                FindingCode::ProviderFailing,
                servers.map(|server| format!("RADIUS server {}", server.address)).collect(),
            )
        }
        Factor::Passkey | Factor::RecoveryCode => None,
    });
    email.or(factor)
}

fn offers_email_code(step: &Activity) -> bool {
    match step {
        Activity::AuthenticationMethods(choice) => {
            choice.offered.iter().any(|method| matches!(method, AuthenticationMethod::MailCode(_)))
        }
        _ => matches!(step, Activity::AuthenticateWithMailCode(_)),
    }
}

fn judge_rehearsals(config: &RealmConfig, status: &ClusterStatus, ready: &ReadyNodes) -> RealmVerdict {
    let policies: Vec<_> = reset_policies(config).collect();
    if policies.is_empty() {
        return RealmVerdict::new(NONE_CAN, "No policy offers a reset to any group or OU.");
    }
    for connection in config.user_connections() {
        if !ready.values().any(|report| report.reach.get(&connection.id) == Some(&true)) {
            return RealmVerdict::new(
                UNCHECKED,
                format!(
                    "The directory {} has not been checked yet. Try again in a minute.",
                    connection.alias
                ),
            );
        }
    }
    if status.level < FeatureLevel::TENTH
        && !holds_keys(status, status.node)
        && ready.values().all(|report| report.rehearsals.is_empty())
    {
        return RealmVerdict::new(
            ALL_CAN,
            "The directories answer. Voters that run the previous release do not rehearse resets.",
        );
    }
    let max_age = Span(REHEARSAL_LIFE.0.saturating_mul(policies.len() as u64));
    let mut oldest: Option<Span> = None;
    for policy in policies {
        let results: Vec<_> =
            ready.values().filter_map(|report| report.rehearsals.get(&policy.id).copied()).collect();
        let age = results.iter().flatten().copied().min();
        if results.is_empty() || age > Some(max_age) {
            return RealmVerdict::new(
                UNKNOWN,
                format!("The policy {} has passed no recent rehearsal.", policy.name),
            );
        }
        oldest = oldest.max(age);
    }
    match oldest {
        Some(age) => RealmVerdict::new(
            ALL_CAN,
            format!("Rehearsals of a reset have passed, the oldest {} s ago.", age.0 / 1000),
        ),
        None => RealmVerdict::new(UNKNOWN, "No rehearsal has found a user whom a policy serves."),
    }
}
