//! The page on which a member of staff enters an administrator's passcode, to register a factor at their sign-in or to turn their
//! methods on again.

use super::passcodes::{self, PasscodeSource};
use super::{Claim, Dialogue, MethodOutcome};
use crate::failure::Failure;
use crate::locale::{Key, text};
use crate::visitor::Form;
use crate::visitor::step_form::{Field, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;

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
            let (least, most) = (PasscodeText::LEAST, PasscodeText::MAX_LENGTH);
            return Ok(MethodOutcome::wrong(
                FIELD,
                Key("not-a-passcode").with("least", least).with("most", most),
            ));
        };
        let (ports, subject) = (&claim.app.ports, claim.subject);
        let (request, state) = (claim.command("passcode", &[typed.expose()])?, ports.current().await?);
        if matches!(state.answered(request), Some(Ok(_))) {
            return Ok(MethodOutcome::Done);
        }
        let counted = claim.count(typed.guessable_as(), &[typed.expose()]).await?;
        // An operator's passcode has another hash, and so never matches.
        let secret = passcodes::secret(ports, PasscodeSource::Administrator, subject, &typed)?;
        let (password, now) =
            (PasswordDate { set: claim.record().await?.and_then(|record| record.password_set) }, ports.now());
        if passcodes::valid(&state, subject, password, now).is_some_and(|held| held.is(&secret, now)) {
            let spend = Action::SpendPasscode { subject, secret };
            match ports.commit_as(request, claim.actor(), spend, Some(ports.seal_detail(&claim.note)?)).await
            {
                Ok(_) => {
                    claim.claimant.remember_browser(ports, claim.config, &GuessableMethod::ALL).await;
                    return Ok(claim.passed(&counted).await);
                }
                Err(failure) if failure.code == ErrorCode::TokenInvalid => {}
                Err(failure) => return Err(failure),
            }
        }
        claim.failed(&counted, FIELD, text::WRONG_PASSCODE).await
    }
}
