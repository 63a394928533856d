//! The first policy of a realm: the default workflows, a question list and sensible rules. Administrators can change
//! all of it on the Admin site. Passkeys take their address from the first node.

use crate::ports::Ports;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::password_policy::PolicyRule;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::{Factor, Workflow};
use passquorum_domain::ports::{Entropy, random_uuid};
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::ids::{PolicyId, QuestionId, WorkflowId};
use passquorum_rules::rule::{ComplexityRule, LengthRule, Rule};

pub fn build(name: &str, scope: UserScope, entropy: &dyn Entropy) -> ManagementPolicy {
    ManagementPolicy {
        id: PolicyId(random_uuid(entropy)),
        name: name.to_owned(),
        scope: vec![scope],
        qa: QaPolicy::with_default_questions(|| QuestionId(random_uuid(entropy))),
        lockout: LockoutSettings::DEFAULT,
        notices: passquorum_domain::email::NoticeRecipients::default(),
        helpdesk: passquorum_domain::policy::helpdesk::HelpdeskPolicy::default(),
        enforcement: passquorum_domain::policy::enforcement::EnforcementRules::default(),
        methods: None,
        safeguards: passquorum_domain::policy::safeguards::Safeguards::default(),
        first_password: Default::default(),
        email: Default::default(),
        connected_systems: Vec::new(),
        password_rules: password_rules(),
        workflows: Workflow::defaults(|| WorkflowId(random_uuid(entropy))),
    }
}

pub fn password_rules() -> Vec<PolicyRule> {
    vec![
        Rule::Length(LengthRule { min: 10, max: 128 }).into(),
        Rule::Complexity(ComplexityRule { min_kinds: 3, forbid_names: true }).into(),
    ]
}

/// The settings for factors, with the address of a node as that of the sites if they have none and passkeys work there.
pub fn factors_for_site(config: &RealmConfig, site: Option<SiteUrl>) -> FactorSettings {
    let current = &*config.general.factors;
    let mut proposed = FactorSettings { sites: Vec::from_iter(site), ..current.clone() };
    if !current.sites.is_empty() || !proposed.has_passkeys() {
        return current.clone();
    }
    // Staff who have the built-in second factors of a realm without passkeys get those of one with passkeys.
    if current.staff.second_factors == FactorSettings::default().second_factors() {
        proposed.staff.second_factors.insert(0, Factor::Passkey);
    }
    proposed
}

/// The same with the address that the realm's first node got from `init --site-url`.
pub fn factors_for_first_node(ports: &Ports, config: &RealmConfig) -> FactorSettings {
    let state = ports.consensus.local_state();
    let first = state.instances().find(|instance| instance.is_active());
    factors_for_site(config, first.and_then(|instance| instance.site_url.parse().ok()))
}

/// The change that saves a policy, as the first of all if `is_first`. It saves `factors` too if the policy needs them for passkeys.
pub fn change_to_save(
    config: &RealmConfig,
    policy: ManagementPolicy,
    factors: FactorSettings,
    is_first: bool,
) -> ConfigChange {
    let has_passkey = policy.method_list().factors().any(|factor| *factor == Factor::Passkey);
    let adds_site = has_passkey && factors != *config.general.factors;
    if !adds_site && !is_first {
        return ConfigChange::PutPolicy(Box::new(policy));
    }
    let mut next = config.clone();
    if adds_site {
        *next.general.factors = factors;
    }
    match next.policies.iter_mut().find(|current| current.id == policy.id) {
        Some(current) => *current = policy,
        None => next.policies.insert(if is_first { 0 } else { config.policies.len() }, policy),
    }
    ConfigChange::Replace(Box::new(next))
}
