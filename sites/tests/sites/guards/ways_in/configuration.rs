//! Turns a scenario into the realm's policies, roles and connected system.

use super::scenario::{
    HelpdeskPlan, Person, PolicyDesign, PolicyPlan, ProofPlan, RegistrationPlan, SafeguardChoice, Scenario,
    Tactic, VictimStanding,
};
use crate::factors::reset;
use crate::fakes::{self, CONNECTION, SECOND};
use crate::sign_in::second_factor::group;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::factors::{ClaimedGroup, StaffRole};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerVerification, HelpdeskPolicy};
use passquorum_domain::policy::methods::{ListedMethod, MethodList};
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::configuration::attack_paths::AttackAsset;
use passquorum_sites_engine::configuration::safeguards::{PlanContext, Safeguard, SafeguardPlan};
use serde_json::{from_value, json};
use uuid::Uuid;

pub(super) const ADMINISTRATORS: &str = "PQ Admins";
pub(super) const POLICY_OPERATORS: &str = "Branch Desk";
pub(super) const CUSTOM_REGISTRATION: WorkflowId = WorkflowId(Uuid::from_u128(950));
pub(super) const CUSTOM_RESET: WorkflowId = WorkflowId(Uuid::from_u128(951));
pub(super) const CUSTOM_CHANGE: WorkflowId = WorkflowId(Uuid::from_u128(952));

pub(super) fn apply(scenario: &Scenario, config: &mut RealmConfig, now: Timestamp) {
    config.policies.clear();
    for (index, plan) in (0..).zip(&scenario.policies) {
        let mut policy = build_policy(plan, index, now);
        for choice in &scenario.safeguards {
            add_safeguard(&mut policy, *choice, now);
        }
        for tactic in &scenario.tactics {
            allow_tactic(&mut policy, *tactic);
        }
        if plan.is_delegated {
            let role = AdminRole::PolicyAdministrator([policy.id].into());
            let editors = AdministratorGroup::from(group(&format!("Editors {index}")));
            config.administrators.push(AdministratorGroup { role, ..editors });
        }
        config.policies.push(policy);
    }
    config.policies.last_mut().unwrap().helpdesk.groups = vec![group(POLICY_OPERATORS)];

    let target = json!({ "ldap": { "connection": CONNECTION, "excluded_groups": [] } });
    let system = json!({ "name": "example", "label": "Example", "target": target });
    config.general.passwords.connected_systems = vec![from_value(system).unwrap()];

    let factors = &mut *config.general.factors;
    factors.staff.second_factor_roles = StaffRole::ALL.into();
    factors.staff.second_factors = vec![Factor::App];
    factors.staff.first_factor_needs_passcode = scenario.staff_need_passcode;
    if scenario.standing == VictimStanding::ClaimedAdministrator {
        let issuer = &mut factors.issuers[0];
        let group = group(ADMINISTRATORS).group;
        issuer.groups_claim = Some("groups".into());
        issuer.groups = vec![ClaimedGroup { value: "admins".into(), connection: CONNECTION, group }];
        factors.staff.issuers = vec![issuer.name.clone()];
    }
    if !scenario.assets.contains(&AttackAsset::InsideAccess) {
        config.general.inside_networks = vec!["172.31.0.0/16".parse().unwrap()];
    }
    if scenario.safeguards.contains(&SafeguardChoice::Recommended) {
        recommend(config, now);
    }
}

pub(super) fn recommend(config: &mut RealmConfig, now: Timestamp) {
    let context = PlanContext { now, keeps_administrator: true };
    *config = SafeguardPlan::new(config, context, Safeguard::is_default).next;
}

fn allow_tactic(policy: &mut ManagementPolicy, tactic: Tactic) {
    match tactic {
        Tactic::Manager(_) => {
            policy.safeguards.approvers = [ApproverKind::Staff, ApproverKind::Manager].into()
        }
        Tactic::Objections => {
            policy.safeguards.objection_link = true;
            policy.notices.user = true;
        }
        Tactic::TextMessages => {
            let sms: ListedMethod = "provider:sms".parse().unwrap();
            if let Some(list) = policy.methods.as_mut().filter(|list| !list.offered.contains(&sms)) {
                list.offered.push(sms);
            }
        }
        Tactic::CustomWorkflows => {
            for (id, kind) in [
                (CUSTOM_REGISTRATION, WorkflowKind::Register),
                (CUSTOM_RESET, WorkflowKind::ForgotPassword),
                (CUSTOM_CHANGE, WorkflowKind::ManagePasswords),
            ] {
                let original = policy.workflow(kind).unwrap().clone();
                let name = format!("Copy of {}", original.name);
                policy.workflows.push(Workflow { id, kind: WorkflowKind::Custom, name, ..original });
            }
        }
        Tactic::Voucher => policy.safeguards.vouching = true,
        Tactic::OldSession | Tactic::Contact | Tactic::ImportToken(_) => {}
    }
}

fn add_safeguard(policy: &mut ManagementPolicy, choice: SafeguardChoice, now: Timestamp) {
    let safeguards = &mut policy.safeguards;
    match choice {
        SafeguardChoice::RegistrationInside => safeguards.registration_inside_only = true,
        SafeguardChoice::RegistrationEnded => {
            safeguards.registration_until = Some(Date::from_timestamp(Timestamp(now.0 - Span::days(2).0)));
        }
        SafeguardChoice::InsideOnly(kind) => safeguards.inside_only_tasks = [kind].into(),
        SafeguardChoice::TwoMethodsOutside => {
            let has_two = policy.methods.as_ref().is_some_and(|list| list.factors().count() > 1);
            safeguards.outside_methods = has_two.then_some(2);
        }
        SafeguardChoice::VerifyByNumber => safeguards.verify_by_number = true,
        SafeguardChoice::Approval => safeguards.approvers = [ApproverKind::Staff].into(),
        SafeguardChoice::SendPasscodes => safeguards.send_passcodes = true,
        SafeguardChoice::Recommended => {}
    }
}

pub(super) fn set_activities(policy: &mut ManagementPolicy, kind: WorkflowKind, activities: Vec<Activity>) {
    policy.workflows.iter_mut().find(|workflow| workflow.kind == kind).unwrap().activities = activities;
}

fn build_policy(plan: &PolicyPlan, index: u128, now: Timestamp) -> ManagementPolicy {
    let mut numbers = 900..;
    let mut policy = ManagementPolicy {
        id: PolicyId(Uuid::from_u128(0xb0 + index)),
        name: format!("Policy {index}"),
        scope: Vec::new(),
        workflows: Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap()))),
        ..fakes::policy()
    };
    for (person, connection) in [(Person::Victim, CONNECTION), (Person::Neighbour, SECOND)] {
        policy.scope.extend(plan.covers(person).then(|| UserScope {
            allowed_groups: vec![group("Staff").group],
            denied_groups: Vec::from_iter(plan.denies_administrators.then(|| group(ADMINISTRATORS).group)),
            ..UserScope::empty(connection)
        }));
    }
    match &plan.design {
        PolicyDesign::Preset { preset, has_passkeys } => preset.apply(&mut policy, *has_passkeys),
        PolicyDesign::List { methods, helpdesk } => {
            let offered = methods.iter().map(|method| method.parse().unwrap()).collect();
            policy.set_methods(MethodList { offered, ..MethodList::default() });
            policy.helpdesk = build_helpdesk(helpdesk);
        }
        PolicyDesign::Workflows { reset: proof, registrations: [first, second], helpdesk } => {
            set_activities(&mut policy, WorkflowKind::ForgotPassword, vec![build_proof(proof), reset()]);
            set_activities(&mut policy, WorkflowKind::Register, build_registration(first));
            set_activities(&mut policy, WorkflowKind::ManageProfile, build_registration(second));
            policy.helpdesk = build_helpdesk(helpdesk);
        }
    }
    if let Some(list) = policy.methods.as_mut().filter(|list| !list.offers_questions()) {
        list.questions_until =
            plan.moves_from_questions.then(|| Date::from_timestamp(now.plus(Span::days(9))));
    }
    if plan.delivers {
        policy.connected_systems = vec!["example".parse().unwrap()];
    }
    policy.safeguards.exclude_protected = plan.excludes_protected;
    policy.safeguards.require_notification = false;
    policy
}

fn build_helpdesk(plan: &HelpdeskPlan) -> HelpdeskPolicy {
    HelpdeskPolicy {
        tasks: plan.tasks.iter().copied().collect(),
        verification: plan
            .verifies
            .then_some(CallerVerification::with_mandatory_questions(2, Span::minutes(10))),
        another_way: plan.verifies && plan.another_way,
        ..HelpdeskPolicy::default()
    }
}

pub(super) fn build_registration(plan: &RegistrationPlan) -> Vec<Activity> {
    let registration = if plan.offered.is_empty() {
        Activity::EditProfile(EditProfile::default())
    } else {
        let offered = plan.offered.iter().copied().collect();
        Activity::RegisterMethods(RegisterMethods {
            offered,
            min_count: 0,
            ..RegisterMethods::with_defaults()
        })
    };
    vec![build_proof(&plan.proof), registration]
}

fn build_proof(plan: &ProofPlan) -> Activity {
    match plan {
        ProofPlan::Single(method) => parse_method(method).to_activity(),
        ProofPlan::Choice { methods, needs, is_stricter_for_staff } => {
            let stricter = PrivilegedRequirement { groups: Vec::new(), needs: ProofRequirement::any(2) };
            Activity::AuthenticationMethods(AuthenticationMethods {
                needs: ProofRequirement::any(*needs),
                privileged: is_stricter_for_staff.then_some(stricter),
                ..AuthenticationMethods::any_of(methods.iter().copied().map(parse_method).collect())
            })
        }
    }
}

fn parse_method(name: &str) -> AuthenticationMethod {
    match name {
        "password" => AuthenticationMethod::Password(PasswordAuthentication {}),
        listed => listed.parse::<ListedMethod>().unwrap().to_authentication_method(),
    }
}
