//! Adds steps to workflows that take a passcode. A user with a passcode of the helpdesk has usually forgotten their password. So
//! after they have registered they can set a new password, without starting *Forgot my password* and proving themselves again.
//!
//! Invariant: the added password step is one that the user could reach with their new answers alone, or with the policy's list of methods.

use super::plan::plan_steps;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{
    Activity, EditProfile, RegisterMethods, RegistrableMethod, RegistrationGoal, Workflow, WorkflowKind,
};
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;

/// The steps of a workflow, with those that follow a passcode.
pub(crate) fn plan_after_passcode(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    workflow: &Workflow,
    location: Location,
    now: Timestamp,
) -> Vec<Activity> {
    let mut steps = plan_steps(&config.expand_activities(policy, workflow, location, now));
    if workflow.kind == WorkflowKind::UsePasscode {
        steps.extend(new_password_step(policy, &workflow.activities));
        steps.extend(missing_factor_step(policy, workflow));
    }
    steps
}

/// The step that registers a factor, if the workflow has none. A user who has lost their factors can register nowhere else.
fn missing_factor_step(policy: &ManagementPolicy, workflow: &Workflow) -> Option<Activity> {
    let takes_passcode =
        workflow.activities.iter().any(|step| matches!(step, Activity::AuthenticateWithPasscode(_)));
    if !policy.has_derived_list() || !takes_passcode || !registrable_factors(workflow).is_empty() {
        return None;
    }
    let offered: BTreeSet<_> = [WorkflowKind::Register, WorkflowKind::ManageProfile]
        .into_iter()
        .filter_map(|kind| policy.workflow(kind))
        .flat_map(registrable_factors)
        .collect();
    let goal = RegistrationGoal::MissingFactor;
    (!offered.is_empty()).then_some(Activity::RegisterMethods(RegisterMethods {
        offered,
        min_count: 0,
        goal,
    }))
}

fn registrable_factors(workflow: &Workflow) -> Vec<RegistrableMethod> {
    let offers = workflow.activities.iter().filter_map(|step| match step {
        Activity::RegisterMethods(settings) => Some(&settings.offered),
        _ => None,
    });
    offers.flatten().copied().filter(|method| method.credential_kind().is_some()).collect()
}

/// The step that sets a new password, if what the user has just registered would allow it, and the workflow has no such step itself.
fn new_password_step(policy: &ManagementPolicy, earlier: &[Activity]) -> Option<Activity> {
    let has_answers = earlier
        .iter()
        .any(|step| matches!(step, Activity::EditProfile(EditProfile { only_when_out_of_date: false, .. })));
    let has_methods = earlier.iter().any(|step| matches!(step, Activity::RegisterPolicyMethods(_)));
    let sets_password =
        |activity: &&Activity| matches!(activity, Activity::ResetPassword(_) | Activity::ChangePassword(_));
    if !(has_answers || has_methods) || earlier.iter().any(|activity| sets_password(&activity)) {
        return None;
    }
    let is_passable = |step: &Activity| match step {
        Activity::AuthenticateWithPolicyMethods(_) => has_methods,
        _ => step.traits().passable_with_answers_only && (has_answers || !step.authenticates()),
    };
    let reset_steps = &policy.workflow(WorkflowKind::ForgotPassword)?.activities;
    reset_steps.iter().all(is_passable).then(|| reset_steps.iter().find(sets_password).cloned()).flatten()
}
