//! An operator's own call with a user, and which tasks it allows.

use super::caller::OperatorCallerPair;
use super::operator::OperatorContext;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::calls::{self, CALL_ENDED, CallTerms};
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;

pub(super) const ONLY_IN_BROWSER: MessageKey = MessageKey("call-in-browser");

pub(super) enum CallStatus {
    /// The policy verifies no caller by a number.
    Unavailable,
    Available,
    Waiting {
        number: String,
    },
    Confirmed {
        until: Timestamp,
        tasks: Vec<HelpdeskTask>,
        run: Option<SessionId>,
    },
}

impl CallStatus {
    pub(super) fn read(
        context: &OperatorContext,
        state: &RealmState,
        policy: &ManagementPolicy,
        subject: KeyedHash,
    ) -> Result<Self, AppError> {
        let ports = &context.app.ports;
        let now = ports.now();
        if !policy.verifies_by_number()
            || state.config().and_then(|config| config.any_one_method(policy, now)).is_none()
        {
            return Ok(Self::Unavailable);
        }
        let binding = derive_binding(context, subject, policy.id)?;
        let Some(call) = state.call(subject, now).filter(|call| call.request.binding == binding) else {
            return Ok(Self::Available);
        };
        let CallTerms { number, tasks, .. } = calls::open::<CallTerms>(ports, subject, &call.request.terms)?;
        Ok(if call.is_confirmed {
            Self::Confirmed { until: call.until, tasks, run: call.run }
        } else {
            Self::Waiting { number }
        })
    }

    /// Fails if the caller has confirmed other tasks, or if their browser can take nothing more.
    pub(super) fn check_task(&self, task: HelpdeskTask) -> Result<(), AppError> {
        let Self::Confirmed { tasks, run, .. } = self else { return Ok(()) };
        let reason = match task {
            HelpdeskTask::SendFirstPasswordLink => ONLY_IN_BROWSER,
            HelpdeskTask::ResetPassword | HelpdeskTask::AssignPasscode if run.is_none() => CALL_ENDED,
            _ if tasks.contains(&task) => return Ok(()),
            _ => CALL_ENDED,
        };
        Err(AppError::new(ErrorCode::Forbidden).with_message(reason))
    }
}

pub(super) fn derive_binding(
    context: &OperatorContext,
    person: KeyedHash,
    policy: PolicyId,
) -> Result<KeyedHash, AppError> {
    let pair = OperatorCallerPair { operator: context.staff.subject, person, policy };
    let data = serde_json::to_vec(&("passquorum call", pair, context.visitor.browser()))
        .map_err(AppError::internal)?;
    Ok(context.app.ports.vault.keyed_hash(KeyPurpose::Session, &data)?)
}
