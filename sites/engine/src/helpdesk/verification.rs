//! Records that a caller is verified, in whichever way.

use super::caller;
use super::caller::{CallerStatus, VerificationMethod, VerificationProof};
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::{PersonStatus, pair};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::visitor::FormData;
use crate::visitor::session::SealedCookie;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Timestamp;

pub(super) fn nothing_to_verify() -> AppError {
    AppError::bad_input(MessageKey("verify-nothing"))
}

/// Records a verification and gives the operator its proof. `how` is added to the note for the audit.
pub(super) async fn verified(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    way: VerificationMethod,
    how: Option<&str>,
) -> HelpdeskOutcome {
    let ports = &context.app.ports;
    let by = caller::settings(&user.policy, user.is_privileged()).ok_or_else(nothing_to_verify)?;
    let at = ports.now();
    let until = at.plus(by.valid_for);
    let event = match way {
        VerificationMethod::Questions | VerificationMethod::Method(_) => AuditEvent::CallerVerified { until },
        VerificationMethod::Another => AuditEvent::CallerVerifiedAnotherWay { until },
    };
    let note = how.map_or_else(|| context.note(&user), |how| format!("{}: {how}", context.note(&user)));
    ports.record(context.staff.actor(), event, Some(user.subject), &note).await?;
    let held: (Timestamp, VerificationProof) =
        (until, VerificationProof { pair: pair(context, &user), by, at, way });
    let proof = SealedCookie::VerifiedCaller.seal(ports, context.visitor.browser(), until, &held)?;
    let mut user = context.seen_again(form, user).await;
    user.caller = CallerStatus::Verified(until);
    user.caller_methods.clear();
    Ok((
        user,
        TaskReport {
            proof: Some((SealedCookie::VerifiedCaller, proof)),
            ..TaskReport::good(MessageKey("caller-verified"))
        },
    ))
}
