//! The page on which a member of staff enters an administrator's passcode, to register a factor at their sign-in or to turn their
//! methods on again.

use super::passcodes::{self, PasscodeSource};
use super::{Claim, Dialogue, MethodOutcome};
use crate::attempt::Claimant;
use crate::failure::Failure;
use crate::locale::{Key, text};
use crate::visitor::Form;
use crate::visitor::session::BrowserId;
use crate::visitor::step_form::{Field, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::state::State;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

pub(crate) const FIELD: &str = "passcode";

pub(crate) struct StaffPasscode;

#[async_trait]
impl Dialogue for StaffPasscode {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        let texts = &claim.texts;
        Ok(StepForm::new("AuthenticateWithPasscode", texts.text("passcode-title"), texts)
            .saying(Paragraph::soft([texts.text("sign-in-passcode-lead")]))
            .asking([Field::typed(FIELD, texts.text("passcode"), Typing::Passcode).long(None, 64)]))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        let Ok(typed) = PasscodeText::parse(form.text(FIELD).unwrap_or("")) else {
            let least = PasscodeText::LEAST;
            let most = PasscodeText::MAX_LENGTH;
            return Ok(MethodOutcome::wrong(
                FIELD,
                Key("not-a-passcode").with("least", least).with("most", most),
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
        claim.failed(&counted, FIELD, text::WRONG_PASSCODE).await
    }
}

/// Checks a passcode without using it up. If it is right, returns a claimant who may try the password although that is off or locked.
/// All who hold the passcode count as one known browser, so more browsers give no more guesses.
pub(crate) async fn verify(claim: &Claim<'_>, typed: &PasscodeText) -> Result<Option<Claimant>, Failure> {
    let ports = &claim.app.ports;
    let state = ports.current().await?;
    let counted = claim.count(typed.guessable_as(), &[typed.expose()]).await?;
    if !is_valid(claim, &state, typed).await? {
        claim.failed(&counted, FIELD, text::WRONG_PASSCODE).await?;
        return Ok(None);
    }
    counted.decide(ports, true).await?;
    let holder =
        Claimant { browser: Some(BrowserId::of_passcode(ports, secret(claim, typed)?)?), ..claim.claimant };
    holder.remember_browser(ports, claim.config, &[GuessableMethod::Password]).await;
    Ok(Some(holder))
}

/// Uses up a passcode that was found right, which turns the user's methods on again. Returns false if it is gone by now.
pub(crate) async fn spend(claim: &Claim<'_>, typed: &PasscodeText) -> Result<bool, Failure> {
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

async fn is_valid(claim: &Claim<'_>, state: &State, typed: &PasscodeText) -> Result<bool, Failure> {
    let secret = secret(claim, typed)?;
    let password = PasswordDate { set: claim.record().await?.and_then(|record| record.password_set) };
    let now = claim.app.ports.now();
    Ok(passcodes::valid(state, claim.subject, password, now).is_some_and(|held| held.is(&secret, now)))
}

/// An operator's passcode has another hash, and so never matches.
fn secret(claim: &Claim<'_>, typed: &PasscodeText) -> Result<KeyedHash, Failure> {
    Ok(passcodes::secret(&claim.app.ports, PasscodeSource::Administrator, claim.subject, typed)?)
}
