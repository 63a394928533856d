//! Checks and spends a passcode that the helpdesk, an administrator or a voucher got for the user.
//!
//! Invariant: every check of the account is made again for a repeated form, or before the passcode is spent.

use super::one_time_code::spend_code;
use super::{ActivityHandler, PreviewContext, private_address};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::passcodes;
use crate::methods::passcodes::PasscodeSource;
use crate::run::AddedProof;
use crate::run::{RunContext, RunSubject, StepResult, proof_basis};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::PasscodeAuthentication;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

#[async_methods]
impl ActivityHandler for PasscodeAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with a temporary access code"
    }

    fn key(&self) -> &'static str {
        "passcode"
    }

    fn description(&self) -> &'static str {
        "Asks for a single-use code from the helpdesk."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-passcode"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would use up the temporary access code.".to_owned())
    }

    async fn show(
        &self,
        _: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(build_form(texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let held_code = context.progress.held_code();
        let (source, secret, method) =
            match (held_code, PasscodeText::parse(form.text("passcode").unwrap_or(""))) {
                (_, Ok(input)) => {
                    let (source, secret) = resolve_passcode(context, &input).await?;
                    (source, secret, input.guessable_method())
                }
                (Some(secret), Err(_)) => (PasscodeSource::Voucher, secret, None),
                (None, Err(_)) => {
                    let min_len = PasscodeText::MIN_LENGTH;
                    let max_len = PasscodeText::MAX_LENGTH;
                    problems.add(
                        "passcode",
                        MessageKey("not-a-passcode").with("least", min_len).with("most", max_len),
                    );
                    return Ok(StepResult::retry(problems));
                }
            };
        let needs_more =
            source == PasscodeSource::Voucher && context.location == Location::Outside && held_code.is_none();
        let to_action: fn(_, _) -> _ = |subject, secret| Action::SpendPasscode { subject, secret };
        let mut result = spend_code(
            context,
            "passcode",
            text::WRONG_PASSCODE,
            secret,
            method,
            (!needs_more).then_some(to_action),
        )
        .await?;
        if result.is_passed() && needs_more {
            // A run has room for one added step.
            if context.progress.added_proof.is_some() {
                return Err(
                    AppError::new(ErrorCode::Forbidden).with_message(MessageKey("vouched-needs-more"))
                );
            }
            let first_page = StepResult::stay(context.progress.activity_state.restarted());
            return Ok(StepResult { added_proof: Some(AddedProof::BeforeCode(secret)), ..first_page });
        }
        if result.is_passed() {
            if source == PasscodeSource::Administrator
                && context.standing().await?.passcode_needs_password(context.config())
            {
                return Err(
                    AppError::new(ErrorCode::Forbidden).with_message(MessageKey("passcode-only-at-sign-in"))
                );
            }
            // The user may have become privileged after the assignment.
            if source != PasscodeSource::Administrator {
                let status = context.standing().await?;
                if status.may_be_privileged() {
                    let reason = if status.is_unknown() {
                        MessageKey("standing-unknown")
                    } else {
                        text::PASSCODE_NOT_FOR_STAFF
                    };
                    return Err(AppError::new(ErrorCode::Forbidden).with_message(reason));
                }
            }
            proof_basis::verify_after_proof(context).await?;
            private_address::drop_after_passcode(context).await?;
            result.added_proof = held_code.map(|_| AddedProof::BeforeSpentCode);
        } else if let Some(from) = find_delay_end(context, &secret) {
            problems.add(
                "passcode",
                MessageKey("passcode-not-yet").with("from", passcodes::round_up_start(from)),
            );
            return Ok(StepResult::retry(problems));
        }
        Ok(result)
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        let ports = &context.app.ports;
        let state = ports.current_state().await?;
        let has_passcode =
            state.passcode(context.subject(), ports.now()).is_some_and(|stored| stored.link.is_none());
        Ok((!has_passcode).then_some("The user currently has no temporary access code."))
    }
}

/// When the typed passcode begins to work, if it is right but early. Call it only after the attempt is counted.
fn find_delay_end(context: &RunContext<'_>, secret: &KeyedHash) -> Option<Timestamp> {
    let ports = &context.app.ports;
    let now = ports.now();
    let state = ports.consensus.local_state();
    let stored = state.passcode(context.subject(), now)?;
    stored.valid_from.filter(|from| now < *from && stored.matches(secret, *from))
}

/// Who has assigned the typed passcode, and the hash to spend. One that a new password has ended gets a hash that matches nothing.
async fn resolve_passcode(
    context: &RunContext<'_>,
    input: &PasscodeText,
) -> Result<(PasscodeSource, KeyedHash), AppError> {
    let ports = &context.app.ports;
    let subject = context.subject();
    let state = ports.request_state().await?;
    let now = ports.now();
    let stored = state.passcode(subject, now);
    let hash =
        |source| passcodes::hash_passcode(ports, source, subject, input).map(|secret| (source, secret));
    let (mut source, mut secret) = hash(PasscodeSource::Helpdesk)?;
    for other in [hash(PasscodeSource::Administrator)?, hash(PasscodeSource::Voucher)?] {
        let is_repeated =
            matches!(state.stored_outcome(context.progress.spend_request_id(ports, other.1)?), Some(Ok(_)));
        // Also during its delay.
        if is_repeated
            || stored
                .is_some_and(|stored| stored.matches(&other.1, now.max(stored.valid_from.unwrap_or(now))))
        {
            (source, secret) = other;
        }
    }
    let has_ended = matches!(
        (&context.progress.subject, stored),
        (RunSubject::User { basis: Some(basis), .. }, Some(stored)) if !stored.is_valid_for(basis.password)
    );
    Ok((source, if has_ended { KeyedHash(secret.0.map(|byte| !byte)) } else { secret }))
}

fn build_form(texts: &Texts) -> StepForm {
    StepForm::new("AuthenticateWithPasscode", texts.text("passcode-title"), texts)
        .with_text(Paragraph::muted([texts.text("passcode-lead")]))
        .with_fields([StepField::text_input("passcode", texts.text("passcode"), TextInputKind::Passcode)
            .with_length(None, 64)])
}
