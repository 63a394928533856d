//! Why a caller could not help themselves, as far as the realm can see it.

use super::tasks::TaskSubmission;
use crate::audit::note::seal_with_facts;
use crate::error::AppError;
use passquorum_domain::ports::history::CallCause;
use passquorum_domain::types::sealed::Sealed;

impl TaskSubmission<'_> {
    pub(super) fn call_cause(&self, is_unlock: bool) -> Option<CallCause> {
        let (user, ability) = (self.user, &self.user.ability);
        // No setting would have spared the call after a takeover.
        if user.objection.as_ref().is_some_and(|objection| !objection.is_resolved()) {
            return None;
        }
        let had_factor = self.context.app.ports.consensus.local_state().ever_had_factor(user.subject);
        let has_shown_none =
            user.policy.helpdesk.verification.is_some() && user.basis.user.methods.is_empty();
        let causes = [
            (!ability.is_registered && !had_factor, CallCause::NotRegistered),
            (user.any_lock_until.is_some() || is_unlock, CallCause::Locked),
            (!ability.is_registered || has_shown_none, CallCause::LostMethod),
            (ability.outside.missing().is_some(), CallCause::TooFewOutside),
            (user.record.status.locked, CallCause::Locked),
        ];
        causes.into_iter().find_map(|(holds, cause)| holds.then_some(cause))
    }

    /// The audit note, with the cause beside it.
    pub(super) fn seal_with_cause(&self, is_unlock: bool) -> Result<Sealed, AppError> {
        let cause = self.call_cause(is_unlock).map(CallCause::fact);
        Ok(seal_with_facts(&self.context.app.ports, &self.context.audit_note(self.user), cause)?)
    }
}
