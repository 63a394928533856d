//! Whether a policy is strong enough for the staff whom a delegated policy passes over.

use super::ManagementPolicy;
use super::workflow::{Activity, AuthenticationMethod, AuthenticationMethods, MethodStrength};

impl ManagementPolicy {
    /// Whether each reset takes a factor or a passcode from staff, who get passcodes only from administrators.
    #[must_use]
    pub fn requires_factor_of_staff(&self) -> bool {
        self.workflows.iter().filter(|workflow| workflow.enabled).all(|workflow| {
            let mut unguarded =
                workflow.activities.iter().take_while(|step| !self.step_requires_factor(step));
            !unguarded.any(|step| matches!(step, Activity::ResetPassword(_)))
        })
    }

    fn step_requires_factor(&self, step: &Activity) -> bool {
        match step {
            Activity::AuthenticateWithFactor(_) | Activity::AuthenticateWithPasscode(_) => true,
            Activity::AuthenticationMethods(choice) => choice_requires_factor(choice, false),
            Activity::AuthenticateWithPolicyMethods(_) => {
                choice_requires_factor(&self.method_choice(), self.method_list().questions_until.is_some())
            }
            _ => false,
        }
    }
}

fn choice_requires_factor(choice: &AuthenticationMethods, has_fading_questions: bool) -> bool {
    let offered = choice.offered.iter().map(AuthenticationMethod::strength);
    let mut basic: Vec<_> = offered.filter(|strength| *strength == MethodStrength::Basic).collect();
    basic.extend(has_fading_questions.then_some(MethodStrength::Basic));
    match &choice.privileged {
        Some(privileged) => choice.needs.combine(privileged.needs).missing_count(&basic) > 0,
        None => !has_fading_questions && choice.needs.missing_count(&basic) > 0,
    }
}
