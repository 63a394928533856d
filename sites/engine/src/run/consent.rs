//! Runs in which a user passes their methods and then consents to something.

use super::progress::ConsentPurpose;
use super::{RunContext, RunProgress};
use crate::error::AppError;
use crate::methods::calls::CALL_ENDED;
use crate::methods::grants;
use crate::users::closed_account::closed_account_error;
use passquorum_domain::authentication::call::Call;
use passquorum_domain::authentication::grant::GrantKind;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{AcceptAgreement, Activity, ResetPassword};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;

/// Of a call or an approval, which take one method.
const CONSENT_INDEX: usize = 1;

/// The agreement stands for the page of the consent, which no workflow can contain.
pub(super) fn plan_steps(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    location: Location,
    purpose: ConsentPurpose,
    now: Timestamp,
) -> Option<Vec<Activity>> {
    let consent = Activity::AcceptAgreement(AcceptAgreement::new(String::new()));
    let choice = match purpose {
        ConsentPurpose::Call => config.any_one_method(&policy.at_location(location), now)?,
        ConsentPurpose::Approval => config.approver_methods(&policy.at_location(location), now)?,
        ConsentPurpose::Vouching => {
            let proofs = config.reset_proofs(policy, location, now).filter(|proofs| !proofs.is_empty())?;
            return Some([proofs, vec![consent]].concat());
        }
    };
    let proof = match choice.offered.as_slice() {
        [only] if !choice.questions_fade => only.to_activity(),
        _ => Activity::AuthenticationMethods(choice),
    };
    let mut steps = vec![proof, consent];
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
}

impl RunContext<'_> {
    /// The purpose, if the run is at the page of the consent.
    pub(crate) fn pending_consent(&self) -> Option<ConsentPurpose> {
        self.progress.consent.filter(|_| matches!(self.activity(), Some(Activity::AcceptAgreement(_))))
    }

    /// The call whose number this run has entered. If another run has entered it since, this one can only decline.
    pub(crate) async fn require_call(&self) -> Result<Call, AppError> {
        let ports = &self.app.ports;
        let run = self.progress.session_id(ports)?;
        let is_allowed = self.policy()?.verifies_by_number();
        let state = ports.request_state().await?;
        let may_decline = |call: &Call| {
            call.run.is_some()
                && self.progress.position <= CONSENT_INDEX
                && self.progress.number == Some(call.request.secret)
        };
        let call = state
            .call(self.subject(), ports.now())
            .filter(|call| is_allowed && (call.run == Some(run) || may_decline(call)));
        call.cloned().ok_or_else(call_ended_error)
    }
}

/// Returns true if the run rests on its confirmed call. Then the operator can remove a lost method or enable the account first.
pub(super) async fn verify_call(context: &RunContext<'_>) -> Result<bool, AppError> {
    if context.run_config.has_set_password {
        return Ok(true);
    }
    let call = context.require_call().await?;
    let ports = &context.app.ports;
    let account = context.read_account().await?;
    if !grants::stored_grant_holds(ports, &*ports.request_state().await?, GrantKind::Call, &account).await? {
        return Err(call_ended_error());
    }
    if context.progress.position > CONSENT_INDEX && account.status.is_closed() {
        return Err(closed_account_error(account.status));
    }
    Ok(call.is_confirmed)
}

fn call_ended_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(CALL_ENDED)
}
