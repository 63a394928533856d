//! *Authenticate with passcode*: checks and spends a passcode that the helpdesk or an administrator assigned.
//!
//! Invariant: every check of the account is made again for a repeated form, or before the passcode is spent.

use super::one_time_code::spend;
use super::{ActivityHandler, PreviewContext, private_address};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::passcodes;
use crate::methods::passcodes::PasscodeSource;
use crate::run::{RunContext, RunSubject, StepResult, proof_basis};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::PasscodeAuthentication;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

#[async_trait]
impl ActivityHandler for PasscodeAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with passcode"
    }

    fn key(&self) -> &'static str {
        "passcode"
    }

    fn about(&self) -> &'static str {
        "Asks for a passcode from the helpdesk, which works only once."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-passcode"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would use up the passcode.".to_owned())
    }

    async fn show(
        &self,
        _: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(form(texts))
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(form(sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let Ok(typed) = PasscodeText::parse(form.text("passcode").unwrap_or("")) else {
            let least = PasscodeText::MIN_LENGTH;
            let most = PasscodeText::MAX_LENGTH;
            problems.add("passcode", MessageKey("not-a-passcode").with("least", least).with("most", most));
            return Ok(StepResult::retry(problems));
        };
        let (source, secret) = hashed(context, &typed).await?;
        let by = |subject, secret| Action::SpendPasscode { subject, secret };
        let result =
            spend(context, "passcode", text::WRONG_PASSCODE, secret, typed.guessable_as(), by).await?;
        if result.is_passed() {
            // The user may have become privileged after the assignment.
            if source == PasscodeSource::Helpdesk {
                let standing = context.standing().await?;
                if standing.may_be_privileged() {
                    let reason = if standing.is_unknown() {
                        MessageKey("standing-unknown")
                    } else {
                        text::PASSCODE_NOT_FOR_STAFF
                    };
                    return Err(AppError::new(ErrorCode::Forbidden).saying(reason));
                }
            }
            proof_basis::verify_proved(context).await?;
            private_address::drop_after_passcode(context).await?;
        }
        Ok(result)
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        let ports = &context.app.ports;
        let state = ports.current().await?;
        let has_one = state.passcode(context.subject(), ports.now()).is_some_and(|held| held.link.is_none());
        Ok((!has_one).then_some("The user currently has no passcode."))
    }
}

/// Who has assigned the typed passcode, and the hash to spend. One that a new password has ended gets a hash that matches nothing.
async fn hashed(
    context: &RunContext<'_>,
    typed: &PasscodeText,
) -> Result<(PasscodeSource, KeyedHash), AppError> {
    let ports = &context.app.ports;
    let subject = context.subject();
    let state = ports.current().await?;
    let now = ports.now();
    let held = state.passcode(subject, now);
    let of_administrator = passcodes::secret(ports, PasscodeSource::Administrator, subject, typed)?;
    let is_repeated =
        matches!(state.answered(context.progress.spending(ports, of_administrator)?), Some(Ok(_)));
    let (source, secret) = if is_repeated || held.is_some_and(|held| held.is(&of_administrator, now)) {
        (PasscodeSource::Administrator, of_administrator)
    } else {
        (PasscodeSource::Helpdesk, passcodes::secret(ports, PasscodeSource::Helpdesk, subject, typed)?)
    };
    let has_ended = matches!(
        (&context.progress.subject, held),
        (RunSubject::User { basis: Some(basis), .. }, Some(held)) if !held.survives(basis.password)
    );
    Ok((source, if has_ended { KeyedHash(secret.0.map(|byte| !byte)) } else { secret }))
}

pub(super) fn form(texts: &Texts) -> StepForm {
    StepForm::new("AuthenticateWithPasscode", texts.text("passcode-title"), texts)
        .saying(Paragraph::soft([texts.text("passcode-lead")]))
        .asking(
            [StepField::typed("passcode", texts.text("passcode"), TextInputKind::Passcode).long(None, 64)],
        )
}
