//! What the proofs of a run rest on: the password, the methods that it passed, and the people behind its passcode.
//!
//! Invariants: the basis is read before the first proof, so a proof that is sent again gets no newer one; it is checked only after a
//! proof, so a stranger learns nothing of it.

use std::collections::BTreeSet;

use super::consent;
use super::progress::{ConsentPurpose, ProofBasis};
use super::{RunContext, RunProgress, RunSubject};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::grants;
use crate::users::closed_account::{check_readable, closed_account_error, is_closed_for};
use passquorum_domain::authentication::grant::{Basis, GrantKind, MaskedAccount, MethodId, Party};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

impl RunContext<'_> {
    /// The methods that the run rests on, including those for which an operator gave its passcode.
    pub(crate) fn methods(&self) -> BTreeSet<MethodId> {
        let inherited = self.inherited_basis().into_iter().flat_map(|basis| &basis.user.methods);
        self.progress.methods.iter().chain(inherited).cloned().collect()
    }

    fn inherited_basis(&self) -> Option<&Basis> {
        // The first try of a password uses a link up.
        let is_spent =
            self.has_passcode() && (self.progress.link.is_none() || self.progress.tickets_used > 0);
        self.run_config.user.spent_basis.as_ref().filter(|_| is_spent)
    }

    /// The manager or deputy who gave the run's passcode.
    pub(crate) fn voucher(&self) -> Option<(KeyedHash, MaskedAccount)> {
        self.inherited_basis()?.voucher()
    }

    pub(crate) fn is_suspended(&self, method: &MethodId) -> bool {
        self.run_config.user.suspended.contains(method)
    }
}

/// Fails if the run has a proof that no longer holds, or if the account is disabled and the workflow does not enable it.
pub(crate) async fn verify(context: &RunContext<'_>) -> Result<(), AppError> {
    if context.is_anonymous() { Ok(()) } else { verify_after_proof(context).await }
}

/// The same within a step that has just accepted a proof.
pub(crate) async fn verify_after_proof(context: &RunContext<'_>) -> Result<(), AppError> {
    let run_config = context.run_config;
    let progress = context.progress;
    let ports = &context.app.ports;
    let RunSubject::User { hash, basis, .. } = &progress.subject else { return Ok(()) };
    if let Some(until) = run_config.user.admin_locked_until {
        return Err(AppError { until: Some(until), ..AppError::new(ErrorCode::Locked) });
    }
    check_no_objection(context)?;
    let initial_mark = basis.map(|basis| basis.revocation).unwrap_or_default();
    if progress.consent == Some(ConsentPurpose::Call) && consent::verify_call(context).await? {
        return Ok(());
    }
    let account = context.read_account().await?;
    check_readable(ports, &account)?;
    // A cookie of feature level 7 has no basis.
    let initial = basis.unwrap_or_else(|| ProofBasis::new(initial_mark, &account));
    let password = (!run_config.has_set_password).then_some(initial.password);
    let user = Party { person: *hash, mark: initial_mark, methods: context.methods(), password };
    let basis = Basis {
        was_enabled: !initial.is_disabled,
        ..Basis::of_run(user, progress.session_id(ports)?, context.inherited_basis())
    };
    // The request has read the state linearizably.
    if !grants::holds(ports, &ports.consensus.local_state(), GrantKind::Run, &basis, &account).await? {
        return Err(revoked_error());
    }
    if progress.consent != Some(ConsentPurpose::Call)
        && is_closed_for(account.status, run_config.activities())
    {
        return Err(closed_account_error(account.status));
    }
    Ok(())
}

/// Fails during the lock of an objection. A passcode passes it, so that somebody who reads the mailbox cannot keep the user out.
pub(crate) fn check_no_objection(context: &RunContext<'_>) -> Result<(), AppError> {
    let uses_passcode =
        context.has_passcode() || matches!(context.activity(), Some(Activity::AuthenticateWithPasscode(_)));
    match context.run_config.user.objection_locked_until.filter(|_| !uses_passcode) {
        Some(until) => Err(crate::methods::suspension::lock_error(until)),
        None => Ok(()),
    }
}

/// Lets a run continue after its own step has set the password or enabled the account.
pub(crate) async fn update_after_step(context: &RunContext<'_>, next: &mut RunProgress) {
    let Some(completed) = context.activity().filter(|_| next.outcome.is_none()) else { return };
    let RunSubject::User { user, basis: Some(basis), .. } = &mut next.subject else { return };
    if matches!(completed, Activity::EnableAccount(_)) {
        basis.is_disabled = false;
    }
    if sets_password(completed) {
        let read = async { Ok::<_, AppError>(context.open_directory(user).await?.read_user(user).await?) };
        match read.await {
            Ok(record) => basis.password = PasswordDate { set: record.password_set },
            Err(error) => {
                tracing::warn!(failure = %error, "cannot read an account after its new password; its task ends here")
            }
        }
    }
}

pub(super) fn sets_password(activity: &Activity) -> bool {
    matches!(activity, Activity::ResetPassword(_) | Activity::ChangePassword(_))
}

fn revoked_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(MessageKey("task-revoked"))
}
