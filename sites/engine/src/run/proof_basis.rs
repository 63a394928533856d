//! What the proofs of a run rest on. The run ends when that changes: a new password, a disabled account, a removed credential or an
//! administrator's lock.
//!
//! Invariants: the basis is read before the first proof, so a proof that is sent again gets no newer one; it is checked only after a
//! proof, so a stranger learns nothing of it.

use super::progress::ProofBasis;
use super::{RunContext, RunProgress, RunSubject};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::revocation;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::error_code::ErrorCode;

/// Fails if the run has a proof that no longer holds, or if the account is disabled and the workflow does not enable it.
pub(crate) async fn verify(context: &RunContext<'_>) -> Result<(), AppError> {
    if context.is_stranger() { Ok(()) } else { verify_proved(context).await }
}

/// The same within a step that has just accepted a proof.
pub(crate) async fn verify_proved(context: &RunContext<'_>) -> Result<(), AppError> {
    let stage = context.stage;
    let progress = context.progress;
    let ports = &context.app.ports;
    let RunSubject::User { hash, basis, .. } = &progress.subject else { return Ok(()) };
    if let Some(until) = stage.user.imposed_lock {
        return Err(AppError { until: Some(until), ..AppError::new(ErrorCode::Locked) });
    }
    let began_at = basis.map(|basis| basis.revocation).unwrap_or_default();
    if stage.user.revocation.ends(began_at, Some(progress.session(ports)?)) {
        return Err(revoked());
    }
    let now = ProofBasis::new(began_at, &context.account().await?);
    // A node of the previous release has dropped the basis.
    let then = basis.unwrap_or(now);
    if now.is_disabled && !then.is_disabled {
        // The proofs stay void when the account is enabled again.
        revocation::revoke(ports, &Actor::Realm, *hash, None).await;
        return Err(revoked());
    }
    if now.is_disabled && !stage.activities().iter().any(|step| matches!(step, Activity::EnableAccount(_))) {
        return Err(AppError::new(ErrorCode::Forbidden).saying(MessageKey("task-account-disabled")));
    }
    if then.password.is_replaced_by(now.password) && !stage.has_set_password {
        Err(revoked())
    } else {
        Ok(())
    }
}

/// Lets a run continue after its own step has set the password or enabled the account.
pub(crate) async fn follow(context: &RunContext<'_>, next: &mut RunProgress) {
    let Some(done) = context.activity().filter(|_| next.ending.is_none()) else { return };
    let RunSubject::User { user, basis: Some(basis), .. } = &mut next.subject else { return };
    if matches!(done, Activity::EnableAccount(_)) {
        basis.is_disabled = false;
    }
    if sets_password(done) {
        let read = async { Ok::<_, AppError>(context.directory(user).await?.read(user).await?) };
        match read.await {
            Ok(record) => basis.password = PasswordDate { set: record.password_set },
            Err(failure) => {
                tracing::warn!(%failure, "cannot read an account after its new password; its task ends here")
            }
        }
    }
}

pub(super) fn sets_password(activity: &Activity) -> bool {
    matches!(activity, Activity::ResetPassword(_) | Activity::ChangePassword(_))
}

fn revoked() -> AppError {
    AppError::new(ErrorCode::SessionExpired).saying(MessageKey("task-revoked"))
}
