//! Recovery codes: a set that the user prints, for the day when their other methods are lost. Each works once.

use super::credential_changes::New;
use super::guard::ChangePermit;
use super::{
    Claim, Dialogue, FactorOwner, KIND, Method, MethodOutcome, REGISTRATION, credential_changes, credentials,
};
use crate::failure::Failure;
use crate::locale::{Key, Texts};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, Field, InputKind, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::state::State;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::Purpose;
use zeroize::Zeroizing;

const CODE: &str = "code";
/// 75 bits: too many to guess even for a thief of the state and the hash key.
const LENGTH: usize = 15;

pub(super) struct RecoveryCode;

#[async_trait]
impl Method for RecoveryCode {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-recovery-code")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        StepForm::new(KIND, texts.text("recovery-code-title"), texts)
            .saying(Paragraph::soft([texts.text("recovery-code-lead")]))
            .asking([Field::typed(CODE, texts.text("recovery-code"), Typing::Passcode).long(None, 64)])
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, Failure> {
        Ok(credentials::has(&*owner.ports.current().await?, owner.subject, CredentialKind::RecoveryCodes))
    }
}

#[async_trait]
impl Dialogue for RecoveryCode {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        Ok(self.preview(&claim.texts))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        let typed = PasscodeText::parse(form.text(CODE).unwrap_or("")).ok();
        let Some(typed) = typed.filter(|typed| typed.expose().len() == LENGTH) else {
            return Ok(MethodOutcome::wrong(CODE, Key("not-a-recovery-code").with("count", LENGTH)));
        };
        let code = hashed(claim, &typed)?;
        let find = |state: &State| {
            let set = state.credentials(claim.subject).find(|credential| credential.has_code(code))?;
            Some((set.id, CredentialUse::RecoveryCode(code)))
        };
        claim.spend(None, CODE, Key("wrong-recovery-code"), typed.expose(), "", find).await
    }
}

/// Its form stores the codes, whatever it holds. So the caller can send an empty one before it shows them.
pub(super) struct NewCodes(pub(super) ChangePermit);

#[async_trait]
impl Dialogue for NewCodes {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        let texts = &claim.texts;
        let mut lines = Zeroizing::new(String::new());
        for code in new_codes(claim)? {
            lines.push_str(&code.grouped());
            lines.push('\n');
        }
        let label = texts.text("credential-recovery-codes");
        Ok(StepForm::new(REGISTRATION, texts.text("new-codes-title"), texts)
            .saying(Paragraph::soft([texts.text("new-codes-lead")]))
            .asking([Field::secret_shown("codes", label, InputKind::Shown, lines.trim_end())])
            .ending_with([Button::new("", texts.text("new-codes-kept"))]))
    }

    async fn take(&self, claim: &Claim<'_>, _: &Form) -> Result<MethodOutcome, Failure> {
        let codes = new_codes(claim)?.iter().map(|code| hashed(claim, code)).collect::<Result<_, _>>()?;
        credential_changes::add(
            claim,
            &self.0,
            New { codes, ..New::of(CredentialKind::RecoveryCodes, String::new(), ()) },
        )
        .await
    }
}

/// The codes of this dialogue. A reload shows the same ones.
fn new_codes(claim: &Claim<'_>) -> Result<Vec<PasscodeText>, Failure> {
    let code =
        |number: usize| Ok(PasscodeText::made_of(&claim.draw("code", &[&number.to_string()])?, LENGTH));
    (0..Credential::CODES).map(code).collect()
}

fn hashed(claim: &Claim<'_>, code: &PasscodeText) -> Result<KeyedHash, Failure> {
    let data = Zeroizing::new([&claim.subject.0, code.expose().as_bytes()].concat());
    Ok(claim.app.ports.vault.keyed_hash(Purpose::Credential, &data)?)
}
