//! Where a manager or deputy can vouch, and what they and the user pass for it.

use super::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::policy::safeguards::Location;
use crate::policy::workflow::{Activity, WorkflowKind};
use crate::types::time::Timestamp;

impl ManagementPolicy {
    /// Whether its users can be vouched for. A voucher sees the passcode, so a policy that emails them has no vouching.
    #[must_use]
    pub fn allows_vouching(&self) -> bool {
        self.safeguards.vouching && !self.safeguards.send_passcodes && self.accepts_passcodes()
    }
}

impl RealmConfig {
    #[must_use]
    pub fn offers_vouching(&self) -> bool {
        self.policies.iter().any(ManagementPolicy::allows_vouching)
    }

    /// What the reset of a user of this policy asks for before it acts.
    #[must_use]
    pub fn reset_proofs(
        &self,
        policy: &ManagementPolicy,
        location: Location,
        now: Timestamp,
    ) -> Option<Vec<Activity>> {
        let steps =
            self.expand_activities(policy, policy.workflow(WorkflowKind::ForgotPassword)?, location, now);
        let proofs = steps.into_iter().take_while(|step| !matches!(step, Activity::ResetPassword(_)));
        Some(proofs.filter(Activity::authenticates).collect())
    }
}
