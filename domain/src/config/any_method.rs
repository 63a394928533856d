//! The methods of which a user passes one before they consent to something.

use super::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::policy::safeguards::Location;
use crate::policy::workflow::{Activity, AuthenticationMethod, AuthenticationMethods, WorkflowKind};
use crate::types::time::Timestamp;

impl RealmConfig {
    /// The methods of the policy's *Forgot my password*, of which any one is enough. The password is never among them.
    #[must_use]
    pub fn any_one_method(&self, policy: &ManagementPolicy, now: Timestamp) -> Option<AuthenticationMethods> {
        let workflow = policy.workflow(WorkflowKind::ForgotPassword)?;
        let mut choice = AuthenticationMethods::any_of(Vec::new());
        for step in self.expand_activities(policy, workflow, Location::Inside, now) {
            let methods = match step {
                Activity::AuthenticateWithQuestions(settings) => {
                    vec![AuthenticationMethod::Questions(settings)]
                }
                Activity::AuthenticateWithMailCode(settings) => {
                    vec![AuthenticationMethod::MailCode(settings)]
                }
                Activity::AuthenticateWithFactor(settings) => {
                    vec![AuthenticationMethod::Factor(settings.factor)]
                }
                Activity::AuthenticationMethods(settings) => {
                    choice.questions_fade |= settings.questions_fade;
                    settings.offered
                }
                _ => continue,
            };
            for method in methods {
                if !matches!(method, AuthenticationMethod::Password(_)) && !choice.offered.contains(&method) {
                    choice.offered.push(method);
                }
            }
        }
        // Otherwise a password that opens the mailbox would get from the helpdesk what self-service refuses.
        if policy.safeguards.outside_methods.is_some() {
            choice.offered.retain(|method| !method.uses_work_mailbox());
        }
        choice.offered.truncate(AuthenticationMethods::MAX_METHODS);
        (!choice.offered.is_empty()).then_some(choice)
    }

    /// The strong ones among them, for a manager who approves.
    #[must_use]
    pub fn approver_methods(
        &self,
        policy: &ManagementPolicy,
        now: Timestamp,
    ) -> Option<AuthenticationMethods> {
        let mut choice = self.any_one_method(policy, now)?;
        choice.offered.retain(|method| method.factor().is_some());
        choice.questions_fade = false;
        (!choice.offered.is_empty()).then_some(choice)
    }
}

impl ManagementPolicy {
    /// Whether a caller can confirm a call in their own browser.
    #[must_use]
    pub fn verifies_by_number(&self) -> bool {
        self.safeguards.verify_by_number && self.helpdesk.verification.is_some()
    }
}
