//! Decides by the configuration whether the failure of a part stops all users, some or none.

use super::verdict::{ReadyNodes, holds_keys, reset_policies};
use crate::config::RealmConfig;
use crate::policy::safeguards::Location;
use crate::policy::workflow::{Activity, AuthenticationMethod, WorkflowKind};
use crate::ports::ClusterStatus;
use crate::types::finding::{Effect, Finding, FindingCode, Severity};
use crate::types::finding_board::FindingBoard;
use crate::types::health_report::UserSuccess;
use crate::types::time::Timestamp;
use std::collections::BTreeSet;

/// Makes a note of each failed probe of a URL through which users have finished tasks since, and returns those URLs.
pub(super) fn excuse_used_urls(all: &mut [Finding], board: &FindingBoard) -> BTreeSet<String> {
    let mut urls = BTreeSet::new();
    for finding in all.iter_mut().filter(|finding| {
        finding.code == FindingCode::BalancerLost && finding.effect().if_true() == Effect::StopsSite
    }) {
        if board.outranking_age(finding, &UserSuccess::TaskAt(finding.subject.clone())).is_some() {
            (finding.severity, finding.effect) = (Severity::Note, Some(Effect::None));
            "Users still finish tasks there. An outage at this address may show only after 15 minutes."
                .clone_into(&mut finding.impact);
            urls.insert(finding.subject.clone());
        }
    }
    urls
}

/// Leaves no effect that names a method, a directory, a policy or a site URL.
pub(super) fn resolve(
    all: &mut Vec<Finding>,
    config: &RealmConfig,
    status: &ClusterStatus,
    ready: &ReadyNodes,
) {
    let aliases = config.user_connections().map(|connection| connection.alias.as_str());
    resolve_parts(all, &Effect::StopsDirectory, aliases, "Only the users of this directory cannot reset.");
    let policies = || reset_policies(config).map(|policy| policy.name.as_str());
    resolve_parts(all, &Effect::StopsPolicy, policies(), "Only the users of this policy cannot reset.");
    // A node that has just returned may have reached its URL before the others try again.
    let is_reached = |url: &str| ready.values().any(|report| report.site_urls.get(url) == Some(&true));
    let is_lost = |url: &str| is_way_in(url, status, ready) && !is_reached(url);
    all.retain(|finding| finding.effect().if_true() != Effect::StopsSite || is_lost(&finding.subject));
    let urls = status.members.iter().map(|member| member.site_url.as_str());
    let urls = urls.filter(|url| !url.is_empty() && is_way_in(url, status, ready));
    resolve_parts(all, &Effect::StopsSite, urls, "Users cannot reach the sites at this address.");
    for finding in all.iter_mut() {
        let is_needed = match finding.effect().if_true() {
            Effect::StopsEmailCodes => reset_steps(config).any(|step| offers_email_code(&step)),
            Effect::StopsFactor(factor) => reset_steps(config)
                .any(|step| step.factors().any(|offered| String::from(offered.clone()) == factor)),
            _ => continue,
        };
        let is_felt = is_needed && finding.node.is_none_or(|node| ready.contains_key(&node));
        match finding.effect() {
            Effect::InDoubt(_) if is_felt => {}
            _ => finding.set_effect(if is_felt { Effect::StopsSome } else { Effect::None }),
        }
    }
    if !config.policies.is_empty() && policies().next().is_none() && !ready.is_empty() {
        let remedy = "On the Admin site, turn on Forgot my password in a policy, and give the policy a group or an OU.";
        let finding =
            Finding::new(FindingCode::MissingScope, "No policy offers a reset to any group or OU.", remedy);
        all.push(finding.with_severity(Severity::Bad).with_effect(Effect::StopsAll));
    }
}

/// A node's own URL stops with the node, which has a finding of its own. Only the DMZ has no other way in.
fn is_way_in(url: &str, status: &ClusterStatus, ready: &ReadyNodes) -> bool {
    let nodes: Vec<_> = status.members.iter().filter(|member| member.site_url == url).collect();
    match nodes.as_slice() {
        [] => false,
        [only] => ready.contains_key(&only.id) || !holds_keys(status, only.id),
        _ => true,
    }
}

fn resolve_parts<'p>(
    all: &mut [Finding],
    effect: &Effect,
    mut parts: impl Iterator<Item = &'p str>,
    impact: &str,
) {
    let failures: Vec<_> = all.iter_mut().filter(|finding| finding.effect() == *effect).collect();
    let is_total = parts.all(|part| failures.iter().any(|finding| finding.subject == part));
    for finding in failures {
        finding.set_effect(if is_total { Effect::StopsAll } else { Effect::StopsSome });
        if !is_total {
            impact.clone_into(&mut finding.impact);
        }
    }
}

fn reset_steps(config: &RealmConfig) -> impl Iterator<Item = Activity> {
    let steps = reset_policies(config).filter_map(|policy| {
        let workflow = policy.workflow(WorkflowKind::ForgotPassword)?;
        Some(config.expand_activities(policy, workflow, Location::Inside, Timestamp(0)))
    });
    steps.flatten()
}

fn offers_email_code(step: &Activity) -> bool {
    match step {
        Activity::AuthenticationMethods(choice) => {
            choice.offered.iter().any(|method| matches!(method, AuthenticationMethod::MailCode(_)))
        }
        _ => matches!(step, Activity::AuthenticateWithMailCode(_)),
    }
}
