//! Codes that work once: a passcode of the helpdesk, or a code that came by email. The attempt is counted first, like every other. A code
//! that was made for an unknown user name can be spent too, and proves nothing.
//!
//! A browser may send the form with the right code twice, after a reload or because the node died. Then the same run continues at the same
//! step as it would have the first time. Any other run is told that the code was used.

use crate::attempt::failure;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::MessageKey;
use crate::methods::grants;
use crate::run::{RunContext, StepResult, count_attempt};
use passquorum_domain::authentication::grant::GrantKind;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, SequenceStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, RequestId};

/// Spends the code with the hash `code`. `to_action` builds the action from the user's key and that hash; without it the
/// user's passcode is only checked. If the code is not valid, `field` gets the message `error_message`.
pub(super) async fn spend_code(
    context: &RunContext<'_>,
    field: &'static str,
    error_message: MessageKey,
    code: KeyedHash,
    method: Option<GuessableMethod>,
    to_action: Option<fn(KeyedHash, KeyedHash) -> Action>,
) -> Result<StepResult, AppError> {
    let ports = &context.app.ports;
    let request = context.progress.spend_request_id(ports, code)?;
    let request = match ports.request_state().await?.stored_outcome(request) {
        Some(Ok(_)) if context.user().is_some() => return Ok(StepResult::passed()),
        // A code that failed before gets a new request id, so that it is tried and counted again.
        Some(_) => RequestId::internal(ports.now(), random_uuid(&*ports.entropy)),
        None => request,
    };
    let policy = context.policy()?;
    let attempt = count_attempt(context, method, [code.to_string().as_str()]).await?;
    let code_to_try = attempt.admit(Some(code)).unwrap_or(KeyedHash([0; 32]));
    let is_valid =
        !has_lost_basis(context, code).await? && (to_action.is_some() || is_passcode(context, code_to_try));
    let spend = to_action.map(|to_action| SequenceStep {
        request,
        actor: Actor::Anonymous,
        detail: None,
        action: to_action(context.subject(), code_to_try),
    });
    match spend {
        _ if !is_valid => {}
        Some(spend) if context.user().is_some() => {
            if attempt.commit_use(ports, spend).await? {
                return Ok(StepResult::passed());
            }
        }
        // An unknown name takes as many rounds.
        Some(spend) => match ports.commit_step(spend).await {
            Err(error) if error.code != ErrorCode::TokenInvalid => return Err(error),
            _ => {}
        },
        None if context.user().is_some() => {
            context.identity_claim(&"").record_success(&attempt).await;
            return Ok(StepResult::passed());
        }
        None => {}
    }
    let kind =
        if method == Some(GuessableMethod::EmailCode) { failure::EMAIL_CODE } else { failure::PASSCODE };
    attempt
        .commit_result(ports, Some(failure::detail(&context.audit_note(), &[kind, failure::INVALID])))
        .await?;
    let mut problems = FieldErrors::default();
    let message = context.identity_claim(&"").wrong_code_message(error_message);
    problems.add(field, attempt.attempts_left_message(message, policy, ports)?);
    Ok(StepResult::retry(problems))
}

/// Whether the code is the user's passcode, and that no longer holds. It is asked before the use, so an outage costs no passcode.
async fn has_lost_basis(context: &RunContext<'_>, code: KeyedHash) -> Result<bool, AppError> {
    let ports = &context.app.ports;
    let state = ports.consensus.local_state();
    Ok(is_passcode(context, code)
        && context.user().is_some()
        && !grants::stored_grant_holds(ports, &state, GrantKind::Passcode, &context.read_account().await?)
            .await?)
}

fn is_passcode(context: &RunContext<'_>, code: KeyedHash) -> bool {
    let ports = &context.app.ports;
    let now = ports.now();
    ports
        .consensus
        .local_state()
        .passcode(context.subject(), now)
        .is_some_and(|stored| stored.matches(&code, now))
}
