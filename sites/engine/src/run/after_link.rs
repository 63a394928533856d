//! The steps of a run that begins with a link for a first password: the password, and then what *Register* asks for.

use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, PasscodeAuthentication, ResetPassword, WorkflowKind};
use passquorum_domain::types::time::Timestamp;

/// The first step stands for the link, so the run begins at the second.
pub(crate) const START_INDEX: usize = 1;

pub(super) fn plan_steps(config: &RealmConfig, policy: &ManagementPolicy, now: Timestamp) -> Vec<Activity> {
    let reset = ResetPassword { unlock: true, must_change: false, offline: false, hooks: None };
    let register = policy
        .workflow(WorkflowKind::Register)
        .map(|workflow| config.expand_activities(policy, workflow, Location::Inside, now));
    let is_redundant = |step: &Activity| {
        use Activity::{Captcha, ChangePassword, ResetPassword, RestartOnError};
        step.authenticates()
            || matches!(step, Captcha(_) | ChangePassword(_) | ResetPassword(_) | RestartOnError(_))
    };
    [Activity::AuthenticateWithPasscode(PasscodeAuthentication {}), Activity::ResetPassword(reset)]
        .into_iter()
        .chain(register.iter().flat_map(|steps| steps.iter()).filter(|step| !is_redundant(step)).cloned())
        .collect()
}
