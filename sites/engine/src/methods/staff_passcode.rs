//! The page on which a member of staff enters an administrator's passcode, to register a factor at their sign-in or to turn their
//! methods on again.

use super::grants;
use super::passcodes::{self, PasscodeSource};
use super::{IdentityClaim, MethodDialogue, MethodOutcome};
use crate::attempt::{Claimant, failure};
use crate::error::AppError;
use crate::locale::{MessageKey, text};
use crate::visitor::FormData;
use crate::visitor::session::BrowserId;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::grant::GrantKind;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

pub(crate) const PASSCODE_FIELD: &str = "passcode";

pub(crate) struct StaffPasscode;

#[async_methods]
impl MethodDialogue for StaffPasscode {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        Ok(StepForm::new("AuthenticateWithPasscode", texts.text("passcode-title"), texts)
            .with_text(Paragraph::muted([texts.text("sign-in-passcode-lead")]))
            .with_fields([StepField::text_input(
                PASSCODE_FIELD,
                texts.text("passcode"),
                TextInputKind::Passcode,
            )
            .with_length(None, 64)]))
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        let Ok(passcode) = PasscodeText::parse(form.text(PASSCODE_FIELD).unwrap_or("")) else {
            let min_len = PasscodeText::MIN_LENGTH;
            let max_len = PasscodeText::MAX_LENGTH;
            return Ok(MethodOutcome::rejected(
                PASSCODE_FIELD,
                MessageKey("not-a-passcode").with("least", min_len).with("most", max_len),
            ));
        };
        let state = claim.app.ports.current_state().await?;
        if matches!(state.stored_outcome(claim.command_id("passcode", &[passcode.expose()])?), Some(Ok(_))) {
            return Ok(MethodOutcome::Done(None));
        }
        let attempt = claim.count_attempt(passcode.guessable_method(), &[passcode.expose()]).await?;
        if is_valid(claim, &state, &passcode).await? && consume(claim, &passcode).await? {
            return Ok(claim.record_success(&attempt).await);
        }
        claim
            .record_failure(
                &attempt,
                PASSCODE_FIELD,
                text::WRONG_PASSCODE,
                [failure::PASSCODE, failure::INVALID],
            )
            .await
    }
}

/// Checks a passcode without using it up. If it is right, returns a claimant who may try the password although that is off or locked.
/// All who hold the passcode count as one known browser, so more browsers give no more guesses.
pub(crate) async fn verify(
    claim: &IdentityClaim<'_>,
    passcode: &PasscodeText,
) -> Result<Option<Claimant>, AppError> {
    let ports = &claim.app.ports;
    let state = ports.current_state().await?;
    let attempt = claim.count_attempt(passcode.guessable_method(), &[passcode.expose()]).await?;
    if attempt.admit(claim.user).is_none() || !is_valid(claim, &state, passcode).await? {
        claim
            .record_failure(
                &attempt,
                PASSCODE_FIELD,
                text::WRONG_PASSCODE,
                [failure::PASSCODE, failure::INVALID],
            )
            .await?;
        return Ok(None);
    }
    attempt.commit_result(ports, None).await?;
    let claimant = Claimant {
        browser: Some(BrowserId::for_passcode(ports, hash_passcode(claim, passcode)?)?),
        ..claim.claimant
    };
    claimant.remember_browser(ports, claim.config, &[GuessableMethod::Password]).await;
    Ok(Some(claimant))
}

/// Uses up a passcode that was found right, which turns the user's methods on again. Returns false if it is gone by now.
pub(crate) async fn consume(claim: &IdentityClaim<'_>, passcode: &PasscodeText) -> Result<bool, AppError> {
    let ports = &claim.app.ports;
    let request = claim.command_id("passcode", &[passcode.expose()])?;
    let action = Action::SpendPasscode { subject: claim.subject, secret: hash_passcode(claim, passcode)? };
    match ports.commit_with_id(request, claim.actor(), action, Some(ports.seal_detail(&claim.note)?)).await {
        Ok(_) => {
            claim.claimant.remember_browser(ports, claim.config, &GuessableMethod::ALL).await;
            Ok(true)
        }
        Err(error) if error.code == ErrorCode::TokenInvalid => Ok(false),
        Err(error) => Err(error),
    }
}

async fn is_valid(
    claim: &IdentityClaim<'_>,
    state: &RealmState,
    passcode: &PasscodeText,
) -> Result<bool, AppError> {
    let secret = hash_passcode(claim, passcode)?;
    let Some(account) = claim.read_record().await? else { return Ok(false) };
    let ports = &claim.app.ports;
    let now = ports.now();
    let stored = passcodes::find_valid(state, claim.subject, PasswordDate { set: account.password_set }, now);
    Ok(stored.is_some_and(|stored| stored.matches(&secret, now))
        && grants::stored_grant_holds(ports, state, GrantKind::Passcode, &account).await?)
}

/// An operator's passcode has another hash, and so never matches.
fn hash_passcode(claim: &IdentityClaim<'_>, passcode: &PasscodeText) -> Result<KeyedHash, AppError> {
    Ok(passcodes::hash_passcode(&claim.app.ports, PasscodeSource::Administrator, claim.subject, passcode)?)
}
