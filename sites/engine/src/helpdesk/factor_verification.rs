//! Verifies a caller by a factor. The operator goes through the method's own pages and types what the caller says, or waits while the
//! caller approves.
//!
//! Invariants: only methods that the policy names and the user has registered are offered; attempts count on the user's counter; the
//! position in the dialogue is sealed, is valid for one operator, one user and one browser or program, and expires.

use super::caller::VerificationMethod;
use super::caller_dialogue::CallerRun;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::{PersonStatus, caller_pair};
use super::verification::{mark_verified, nothing_to_verify};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::MessageKey;
use crate::methods;
use crate::methods::MethodOutcome;
use crate::visitor::FormData;
use crate::visitor::session::SealedCookie;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;

/// The field that chooses a method.
pub(super) const METHOD_FIELD: &str = "method";
/// The field that carries the sealed dialogue.
pub(super) const RUN_FIELD: &str = "run";

/// Shows the first page of a method. This counts and sends nothing.
pub(super) async fn begin(context: &OperatorContext, user: PersonStatus, choice: &str) -> HelpdeskOutcome {
    ensure_not_locked(&user)?;
    let choice = choice
        .parse()
        .ok()
        .filter(|factor| user.caller_methods.iter().any(|candidate| candidate.method == *factor));
    let factor: Factor =
        choice.ok_or_else(|| AppError::bad_input(MessageKey("caller-method-not-offered")))?;
    let prompt = CallerRun::new(context, &user, &factor).build_prompt(context, &user).await?;
    Ok((user, TaskReport { prompt: Some(prompt), ..TaskReport::default() }))
}

/// Hands a form to the method. It does not ask again whether the user has the method: a repeated form may have used up its last code.
pub(super) async fn submit_step(
    context: &OperatorContext,
    form: &FormData,
    mut user: PersonStatus,
    sealed: &str,
) -> HelpdeskOutcome {
    let run: Option<CallerRun> =
        SealedCookie::CallerDialogue.open(&context.app.ports, context.visitor.browser(), sealed);
    let dialogue = run.filter(|run| run.pair == caller_pair(context, &user)).ok_or_else(nothing_to_verify)?;
    let factor = dialogue.factor.clone();
    let policy = &user.policy;
    if policy.helpdesk.verification.is_none() || policy.caller_factors().all(|candidate| *candidate != factor)
    {
        return Err(AppError::bad_input(MessageKey("caller-method-not-offered")));
    }
    ensure_not_locked(&user)?;
    let outcome = methods::prove(&factor, &dialogue.claim(context, &user), form).await?;
    let next = CallerRun { position: dialogue.position.advance(&outcome), ..dialogue };
    let problems = match outcome {
        MethodOutcome::Done(credential) => {
            user.basis.user.methods =
                [methods::method_id::for_factor(&factor, credential, &user.config.general.factors)].into();
            let detail = factor.to_string();
            return mark_verified(context, form, user, VerificationMethod::Method(factor), Some(&detail))
                .await;
        }
        MethodOutcome::Rejected(problems) => problems,
        MethodOutcome::Next(_) => FieldErrors::default(),
    };
    let code = (!problems.is_empty()).then_some(ErrorCode::WrongCredentials);
    let prompt = Some(next.build_prompt(context, &user).await?);
    Ok((user, TaskReport { prompt, problems, code, ..TaskReport::default() }))
}

/// A locked user gets no message either.
fn ensure_not_locked(user: &PersonStatus) -> Result<(), AppError> {
    user.caller_locked_until.map_or(Ok(()), |until| Err(Rejection::Locked { until }.into()))
}
