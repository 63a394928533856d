//! Verifies a caller by a factor. The operator goes through the method's own pages and types what the caller says, or waits while the
//! caller approves.
//!
//! Invariants: only methods that the policy names and the user has registered are offered; attempts count on the user's counter; the
//! position in the dialogue is sealed, is valid for one operator, one user and one browser or program, and expires.

use super::caller::VerificationMethod;
use super::caller_dialogue::CallerRun;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::{PersonStatus, pair};
use super::verification::{nothing_to_verify, verified};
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
pub(super) async fn begin(context: &OperatorContext, user: PersonStatus, chosen: &str) -> HelpdeskOutcome {
    not_locked(&user)?;
    let chosen =
        chosen.parse().ok().filter(|factor| user.caller_methods.iter().any(|one| one.method == *factor));
    let factor: Factor =
        chosen.ok_or_else(|| AppError::bad_input(MessageKey("caller-method-not-offered")))?;
    let asking = CallerRun::new(context, &user, &factor).page(context, &user).await?;
    Ok((user, TaskReport { asking: Some(asking), ..TaskReport::default() }))
}

/// Hands a form to the method. It does not ask again whether the user has the method: a repeated form may have used up its last code.
pub(super) async fn step(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    sealed: &str,
) -> HelpdeskOutcome {
    let held: Option<CallerRun> =
        SealedCookie::CallerDialogue.open(&context.app.ports, context.visitor.browser(), sealed);
    let dialogue = held.filter(|held| held.pair == pair(context, &user)).ok_or_else(nothing_to_verify)?;
    let factor = dialogue.factor.clone();
    let policy = &user.policy;
    if policy.helpdesk.verification.is_none() || policy.caller_factors().all(|one| *one != factor) {
        return Err(AppError::bad_input(MessageKey("caller-method-not-offered")));
    }
    not_locked(&user)?;
    let turn = {
        let method = methods::method(&factor, &user.config.general.factors)?;
        methods::submit(&*method, &dialogue.claim(context, &user), form).await?
    };
    let next = CallerRun { position: dialogue.position.after(&turn), ..dialogue };
    let problems = match turn {
        MethodOutcome::Done => {
            let how = factor.to_string();
            return verified(context, form, user, VerificationMethod::Method(factor), Some(&how)).await;
        }
        MethodOutcome::Rejected(problems) => problems,
        MethodOutcome::Next(_) => FieldErrors::default(),
    };
    let code = (!problems.is_empty()).then_some(ErrorCode::WrongCredentials);
    let asking = Some(next.page(context, &user).await?);
    Ok((user, TaskReport { asking, problems, code, ..TaskReport::default() }))
}

/// A locked user gets no message either.
fn not_locked(user: &PersonStatus) -> Result<(), AppError> {
    user.locked.as_ref().map_or(Ok(()), |(_, until)| Err(Rejection::Locked { until: *until }.into()))
}
