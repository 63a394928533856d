//! Runs in which a user passes any one of their methods and then consents to something.

use super::progress::ConsentPurpose;
use super::{RunContext, RunProgress};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::calls::CALL_ENDED;
use passquorum_domain::authentication::call::Call;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{AcceptAgreement, Activity, ResetPassword};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;

const CONSENT_INDEX: usize = 1;

/// The agreement stands for the page of the consent, which no workflow can contain.
pub(super) fn plan_steps(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    purpose: ConsentPurpose,
    now: Timestamp,
) -> Option<Vec<Activity>> {
    let choice = match purpose {
        ConsentPurpose::Call => config.any_one_method(policy, now)?,
        ConsentPurpose::Approval => config.approver_methods(policy, now)?,
    };
    let proof = match choice.offered.as_slice() {
        [only] if !choice.questions_fade => only.to_activity(),
        _ => Activity::AuthenticationMethods(choice),
    };
    let mut steps = vec![proof, Activity::AcceptAgreement(AcceptAgreement::new(String::new()))];
    if purpose == ConsentPurpose::Call {
        // Unlocking the account is another task of the operator.
        steps.push(Activity::ResetPassword(ResetPassword {
            unlock: false,
            must_change: false,
            offline: false,
            hooks: None,
        }));
    }
    Some(steps)
}

impl RunProgress {
    /// Turns a run that has just begun into one for a consent.
    pub(crate) fn for_consent(self, purpose: ConsentPurpose, title: String) -> Self {
        Self { consent: Some(purpose), name: title, position: 0, ..self }
    }

    /// The purpose, if the run is at the page of the consent.
    pub(crate) fn pending_consent(&self) -> Option<ConsentPurpose> {
        self.consent.filter(|_| self.position == CONSENT_INDEX)
    }
}

impl RunContext<'_> {
    /// The call whose number this run has entered.
    pub(crate) async fn require_call(&self) -> Result<Call, AppError> {
        let ports = &self.app.ports;
        let run = self.progress.session_id(ports)?;
        let is_allowed = self.policy()?.verifies_by_number();
        let state = ports.request_state().await?;
        let call = state.call(self.subject(), ports.now()).filter(|call| is_allowed && call.run == Some(run));
        call.cloned().ok_or_else(|| AppError::new(ErrorCode::SessionExpired).with_message(CALL_ENDED))
    }
}

/// A caller's proof holds as long as the call, which any revocation ends but that of its operator. So the operator can remove a lost
/// method or enable the account first.
pub(super) async fn verify_call(context: &RunContext<'_>) -> Result<(), AppError> {
    if context.run_config.has_set_password {
        return Ok(());
    }
    context.require_call().await?;
    if context.progress.position > CONSENT_INDEX && context.read_account().await?.status.disabled {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("task-account-disabled")));
    }
    Ok(())
}
