//! Codes that work once: a passcode of the helpdesk, or a code that came by mail. The attempt is counted first, like every other. A code
//! that was made for an unknown user name can be spent too, and proves nothing.
//!
//! A browser may send the form with the right code twice, after a reload or because the node died. Then the same run continues at the same
//! step as it would have the first time. Any other run is told that the code was used.

use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::MessageKey;
use crate::run::{RunContext, StepResult, count_typed};
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, RequestId};

/// Spends the code with the hash `code`. `by` builds the action from the user's key and that hash. If the code is not
/// valid, `field` gets the message `wrong`.
pub(super) async fn spend(
    context: &RunContext<'_>,
    field: &'static str,
    wrong: MessageKey,
    code: KeyedHash,
    method: Option<GuessableMethod>,
    by: fn(KeyedHash, KeyedHash) -> Action,
) -> Result<StepResult, AppError> {
    let ports = &context.app.ports;
    let request = context.progress.spending(ports, code)?;
    let request = match ports.current().await?.answered(request) {
        Some(Ok(_)) if context.user().is_some() => return Ok(StepResult::passed()),
        // A code that failed before gets a new request id, so that it is tried and counted again.
        Some(_) => RequestId::internal(ports.now(), fresh_uuid(&*ports.entropy)),
        None => request,
    };
    let policy = context.policy()?;
    let counted = count_typed(context, method, [code.to_string().as_str()]).await?;
    let action = by(context.subject(), code);
    let spent = match ports.commit_as(request, Actor::Anonymous, action, None).await {
        Ok(_) => true,
        Err(failure) if failure.code == ErrorCode::TokenInvalid => false,
        Err(failure) => return Err(failure),
    };
    let right = spent && context.user().is_some();
    let decided = counted.decide(ports, right).await;
    if right {
        // The code is spent, so the user could not try again. An attempt that stays counted does no harm.
        if let Err(failure) = decided {
            tracing::warn!(%failure, "could not reset the count of attempts after a successful one");
        }
        return Ok(StepResult::passed());
    }
    decided?;
    let mut problems = FieldErrors::default();
    problems.add(field, counted.left_after(wrong, policy, ports)?);
    Ok(StepResult::retry(problems))
}
