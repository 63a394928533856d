//! What may open a way into a policy's accounts, and cannot be judged from the configuration.

use super::linked_accounts::source_policies;
use super::user_class::claiming_issuers;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, Factor};
use std::collections::BTreeSet;

/// The names of the workflows with scripts or commands.
pub(super) fn scripted_workflows(policy: &ManagementPolicy) -> Vec<String> {
    let is_custom = |step: &Activity| matches!(step, Activity::Custom(_)) || step.hooks().is_some();
    let user_workflows = policy
        .workflows
        .iter()
        .filter(|workflow| workflow.enabled && workflow.activities.iter().any(is_custom));
    let helpdesk_workflows =
        policy.helpdesk.workflows.iter().filter(|workflow| workflow.enabled && workflow.first.is_some());
    user_workflows
        .map(|workflow| workflow.name.clone())
        .chain(helpdesk_workflows.map(|workflow| workflow.name.clone()))
        .collect()
}

pub(super) fn describe_settings(config: &RealmConfig, policy: &ManagementPolicy) -> Vec<String> {
    let sources = source_policies(config, policy);
    let factors = policy.factors().chain(sources.iter().flat_map(|source| source.factors()));
    let factors = factors.chain(&config.general.factors.staff.second_factors);
    let mut clauses: BTreeSet<_> = factors.filter_map(|factor| describe_factor(config, factor)).collect();
    clauses.extend(sources.iter().filter(|source| !scripted_workflows(source).is_empty()).map(|source| {
        format!(
            "what the scripts and commands of the policy {} do (that policy also sets the passwords of these accounts)",
            source.name
        )
    }));
    clauses.extend(claiming_issuers(config).map(|issuer| {
        format!(
            "who is an administrator or operator by a claim of {}: until the realm has recorded their role, the attack paths of ordinary users apply to them",
            issuer.label
        )
    }));
    clauses.into_iter().collect()
}

fn describe_factor(config: &RealmConfig, factor: &Factor) -> Option<String> {
    let settings = &config.general.factors;
    match factor {
        Factor::Radius => {
            let accepts_unsigned =
                settings.radius.as_ref()?.servers.iter().any(|server| server.accept_unsigned);
            accepts_unsigned.then(|| "who can forge the unsigned responses of the RADIUS servers".to_owned())
        }
        Factor::Provider(_) | Factor::App | Factor::Passkey | Factor::RecoveryCode | Factor::Identity(_) => {
            None
        }
    }
}
