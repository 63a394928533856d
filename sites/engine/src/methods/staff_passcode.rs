//! The page on which a member of staff enters an administrator's passcode, to register a factor at their sign-in or to turn their
//! methods on again.

use super::passcodes::{self, PasscodeSource};
use super::{IdentityClaim, MethodDialogue, MethodOutcome};
use crate::attempt::Claimant;
use crate::error::AppError;
use crate::locale::{MessageKey, text};
use crate::visitor::FormData;
use crate::visitor::session::BrowserId;
use crate::visitor::step_form::{Paragraph, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

pub(crate) const PASSCODE_FIELD: &str = "passcode";

pub(crate) struct StaffPasscode;

#[async_trait]
impl MethodDialogue for StaffPasscode {
    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        Ok(StepForm::new("AuthenticateWithPasscode", texts.text("passcode-title"), texts)
            .saying(Paragraph::soft([texts.text("sign-in-passcode-lead")]))
            .asking([StepField::typed(PASSCODE_FIELD, texts.text("passcode"), TextInputKind::Passcode)
                .long(None, 64)]))
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let Ok(typed) = PasscodeText::parse(form.text(PASSCODE_FIELD).unwrap_or("")) else {
            let least = PasscodeText::MIN_LENGTH;
            let most = PasscodeText::MAX_LENGTH;
            return Ok(MethodOutcome::wrong(
                PASSCODE_FIELD,
                MessageKey("not-a-passcode").with("least", least).with("most", most),
            ));
        };
        let state = claim.app.ports.current().await?;
        if matches!(state.answered(claim.command("passcode", &[typed.expose()])?), Some(Ok(_))) {
            return Ok(MethodOutcome::Done);
        }
        let counted = claim.count(typed.guessable_as(), &[typed.expose()]).await?;
        if is_valid(claim, &state, &typed).await? && spend(claim, &typed).await? {
            return Ok(claim.passed(&counted).await);
        }
        claim.failed(&counted, PASSCODE_FIELD, text::WRONG_PASSCODE).await
    }
}

/// Checks a passcode without using it up. If it is right, returns a claimant who may try the password although that is off or locked.
/// All who hold the passcode count as one known browser, so more browsers give no more guesses.
pub(crate) async fn verify(
    claim: &IdentityClaim<'_>,
    typed: &PasscodeText,
) -> Result<Option<Claimant>, AppError> {
    let ports = &claim.app.ports;
    let state = ports.current().await?;
    let counted = claim.count(typed.guessable_as(), &[typed.expose()]).await?;
    if !is_valid(claim, &state, typed).await? {
        claim.failed(&counted, PASSCODE_FIELD, text::WRONG_PASSCODE).await?;
        return Ok(None);
    }
    counted.decide(ports, true).await?;
    let holder =
        Claimant { browser: Some(BrowserId::of_passcode(ports, secret(claim, typed)?)?), ..claim.claimant };
    holder.remember_browser(ports, claim.config, &[GuessableMethod::Password]).await;
    Ok(Some(holder))
}

/// Uses up a passcode that was found right, which turns the user's methods on again. Returns false if it is gone by now.
pub(crate) async fn spend(claim: &IdentityClaim<'_>, typed: &PasscodeText) -> Result<bool, AppError> {
    let ports = &claim.app.ports;
    let request = claim.command("passcode", &[typed.expose()])?;
    let action = Action::SpendPasscode { subject: claim.subject, secret: secret(claim, typed)? };
    match ports.commit_as(request, claim.actor(), action, Some(ports.seal_detail(&claim.note)?)).await {
        Ok(_) => {
            claim.claimant.remember_browser(ports, claim.config, &GuessableMethod::ALL).await;
            Ok(true)
        }
        Err(failure) if failure.code == ErrorCode::TokenInvalid => Ok(false),
        Err(failure) => Err(failure),
    }
}

async fn is_valid(
    claim: &IdentityClaim<'_>,
    state: &RealmState,
    typed: &PasscodeText,
) -> Result<bool, AppError> {
    let secret = secret(claim, typed)?;
    let password = PasswordDate { set: claim.record().await?.and_then(|record| record.password_set) };
    let now = claim.app.ports.now();
    Ok(passcodes::valid(state, claim.subject, password, now).is_some_and(|held| held.is(&secret, now)))
}

/// An operator's passcode has another hash, and so never matches.
fn secret(claim: &IdentityClaim<'_>, typed: &PasscodeText) -> Result<KeyedHash, AppError> {
    Ok(passcodes::secret(&claim.app.ports, PasscodeSource::Administrator, claim.subject, typed)?)
}
