//! Whether the thief of an approver's password can approve. They are patient, so the age of a method stops nothing.

use super::{AttackAsset, AttackGoal, AttackScenario, AttackerState, Victim, plan_workflows};
use crate::configuration::attack_paths::user_class::ClassTraits;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::{ApproverKind, Location};
use passquorum_domain::policy::workflow::AuthenticationMethods;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;

/// From where a password is enough to approve a request about a user of this policy. Any policy may serve their manager.
pub(crate) fn exposed_locations(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    now: Timestamp,
) -> Vec<Location> {
    let mut locations = vec![Location::Inside, Location::Outside];
    locations.retain(|location| {
        policy.safeguards.approvers.iter().any(|kind| match kind {
            ApproverKind::Staff => !protects_staff(config),
            ApproverKind::Manager => {
                config.policies.iter().any(|serving| exposes_manager(config, serving, now, *location))
            }
        })
    });
    locations
}

fn protects_staff(config: &RealmConfig) -> bool {
    let staff = &config.general.factors.staff;
    staff.guards_first_factor()
        && [StaffRole::Full, StaffRole::Helpdesk].iter().all(|role| staff.second_factor_roles.contains(role))
}

fn exposes_manager(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    now: Timestamp,
    location: Location,
) -> bool {
    let Some(methods) = config.approver_methods(policy, now) else { return false };
    let mut workflows = plan_workflows(config, policy, now);
    workflows.retain(|workflow| workflow.location == location);
    let mut managers = [false, true]
        .into_iter()
        .flat_map(|has_factor| Victim::cases(config, policy, ClassTraits::default(), has_factor));
    managers.any(|victim| {
        let attack = AttackScenario {
            config,
            policy,
            goal: AttackGoal::Reset,
            victim,
            workflows: &workflows,
            call_methods: None,
            password_approves_at: &[],
        };
        attack.password_leads_to(&methods)
    })
}

impl AttackScenario<'_> {
    fn password_leads_to(&self, methods: &AuthenticationMethods) -> bool {
        let assets = BTreeSet::from([AttackAsset::Password]);
        let mut attacker = AttackerState { assets: &assets, gains: BTreeSet::new() };
        loop {
            let gains: BTreeSet<_> =
                self.workflows.iter().flat_map(|workflow| self.workflow_gains(&attacker, workflow)).collect();
            if gains.is_subset(&attacker.gains) {
                return self.passes_choice(&attacker, methods);
            }
            attacker.gains.extend(gains);
        }
    }
}
