//! Records that a caller is verified, in whichever way.

use super::caller;
use super::caller::{CallerStatus, VerificationMethod, VerificationProof};
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::{PersonStatus, caller_pair};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::visitor::FormData;
use crate::visitor::session::SealedCookie;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Timestamp;

pub(super) fn nothing_to_verify() -> AppError {
    AppError::bad_input(MessageKey("verify-nothing"))
}

/// Records a verification and gives the operator its proof. `detail` is added to the note for the audit.
pub(super) async fn mark_verified(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    method: VerificationMethod,
    detail: Option<&str>,
) -> HelpdeskOutcome {
    let ports = &context.app.ports;
    let settings =
        caller::verification_settings(&user.policy, user.is_privileged()).ok_or_else(nothing_to_verify)?;
    let at = ports.now();
    let until = at.plus(settings.valid_for);
    let event = match method {
        VerificationMethod::Questions | VerificationMethod::Method(_) => AuditEvent::CallerVerified { until },
        VerificationMethod::Another => AuditEvent::CallerVerifiedAnotherWay { until },
    };
    let note = detail.map_or_else(
        || context.audit_note(&user),
        |detail| format!("{}: {detail}", context.audit_note(&user)),
    );
    ports.record_audit(context.staff.actor(), event, Some(user.subject), &note).await?;
    let mut basis = user.basis.clone();
    if method == VerificationMethod::Questions {
        basis.user.methods = [MethodId::Answers].into();
    }
    // A cookie must stay small, so each request adds the operator's role again.
    basis.sponsors.truncate(1);
    basis.sponsors.iter_mut().for_each(|operator| operator.role = None);
    let payload: (Timestamp, VerificationProof) = (
        until,
        VerificationProof { pair: caller_pair(context, &user), settings, at, method, basis: Some(basis) },
    );
    let proof = SealedCookie::VerifiedCaller.seal(ports, context.visitor.browser(), until, &payload)?;
    let mut user = context.refresh_user(form, user).await;
    user.caller = CallerStatus::Verified(until);
    user.caller_methods.clear();
    Ok((
        user,
        TaskReport {
            proof: Some((SealedCookie::VerifiedCaller, proof)),
            ..TaskReport::success(MessageKey("caller-verified"))
        },
    ))
}
