//! Adds a step to workflows that take a passcode. A user with a passcode of the helpdesk has usually forgotten their password. So
//! after they have chosen new answers they can set a new password, without starting *Forgot My Password* and typing the same answers
//! again.
//!
//! Invariant: the added step is one that the user could reach with their answers alone, under the same policy.

use super::plan;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, EditProfile, Workflow, WorkflowKind};
use passquorum_domain::types::feature_level::FeatureLevel;

/// The steps of a workflow, in a realm at this feature level.
pub(crate) fn steps(policy: &ManagementPolicy, workflow: &Workflow, level: FeatureLevel) -> Vec<Activity> {
    let mut steps = plan(&workflow.activities);
    // Nodes of the previous release do not know the added step.
    if workflow.kind == WorkflowKind::UsePasscode && level >= FeatureLevel::SEVENTH {
        steps.extend(new_password(policy, &workflow.activities));
    }
    steps
}

/// The step that sets a new password, if the user has just chosen new answers, answers alone would allow it, and the workflow has no
/// such step itself.
fn new_password(policy: &ManagementPolicy, before: &[Activity]) -> Option<Activity> {
    let chooses = |activity: &Activity| {
        matches!(activity, Activity::EditProfile(EditProfile { only_when_out_of_date: false, .. }))
    };
    let sets =
        |activity: &&Activity| matches!(activity, Activity::ResetPassword(_) | Activity::ChangePassword(_));
    if !before.iter().any(chooses) || before.iter().any(|activity| sets(&activity)) {
        return None;
    }
    let forgot = &policy.workflow(WorkflowKind::ForgotPassword)?.activities;
    forgot
        .iter()
        .all(|activity| activity.traits().passable_with_answers_only)
        .then(|| forgot.iter().find(sets).cloned())
        .flatten()
}
