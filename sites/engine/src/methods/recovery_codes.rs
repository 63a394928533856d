//! Recovery codes: a set that the user prints, for the day when their other methods are lost. Each works once.

use super::credential_changes::VerifiedCredential;
use super::guard::ChangePermit;
use super::{
    AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome,
    REGISTRATION_FORM_KIND, credential_changes, credentials,
};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use zeroize::Zeroizing;

const CODE_FIELD: &str = "code";
/// 75 bits: too many to guess even for a thief of the state and the hash key.
const CODE_LEN: usize = 15;

pub(super) struct RecoveryCodeMethod;

#[async_methods]
impl FactorMethod for RecoveryCodeMethod {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-recovery-code")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        StepForm::new(AUTH_FORM_KIND, texts.text("recovery-code-title"), texts)
            .with_text(Paragraph::muted([texts.text("recovery-code-lead")]))
            .with_fields([StepField::text_input(
                CODE_FIELD,
                texts.text("recovery-code"),
                TextInputKind::Passcode,
            )
            .with_length(None, 64)])
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(credentials::has_usable(
            &*owner.ports.request_state().await?,
            owner.subject,
            CredentialKind::RecoveryCodes,
        ))
    }
}

#[async_methods]
impl MethodDialogue for RecoveryCodeMethod {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        Ok(self.preview(&claim.texts))
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        let input = PasscodeText::parse(form.text(CODE_FIELD).unwrap_or("")).ok();
        let Some(input) = input.filter(|input| input.expose().len() == CODE_LEN) else {
            return Ok(MethodOutcome::rejected(
                CODE_FIELD,
                MessageKey("not-a-recovery-code").with("count", CODE_LEN),
            ));
        };
        let code = hash_code(claim, &input)?;
        let find = |state: &RealmState| {
            let set = state.credentials(claim.subject).find(|credential| credential.has_code(code))?;
            Some((set.id, CredentialUse::RecoveryCode(code)))
        };
        claim
            .consume_credential(
                CredentialKind::RecoveryCodes,
                CODE_FIELD,
                claim.wrong_code_message(MessageKey("wrong-recovery-code")),
                input.expose(),
                "",
                find,
            )
            .await
    }
}

/// Its form stores the codes, whatever it holds. So the caller can send an empty one before it shows them.
pub(super) struct RecoveryCodeRegistration(pub(super) ChangePermit);

#[async_methods]
impl MethodDialogue for RecoveryCodeRegistration {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let mut lines = Zeroizing::new(String::new());
        for code in derive_codes(claim)? {
            lines.push_str(&code.format_grouped());
            lines.push('\n');
        }
        let label = texts.text("credential-recovery-codes");
        Ok(StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-codes-title"), texts)
            .with_text(Paragraph::muted([texts.text("new-codes-lead")]))
            .with_fields([StepField::displayed_secret("codes", label, InputKind::Shown, lines.trim_end())])
            .with_buttons([StepButton::new("", texts.text("new-codes-kept"))]))
    }

    async fn handle_form(&self, claim: &IdentityClaim<'_>, _: &FormData) -> Result<MethodOutcome, AppError> {
        let codes =
            derive_codes(claim)?.iter().map(|code| hash_code(claim, code)).collect::<Result<_, _>>()?;
        credential_changes::add(
            claim,
            &self.0,
            VerifiedCredential {
                codes,
                ..VerifiedCredential::new(CredentialKind::RecoveryCodes, String::new(), ())
            },
        )
        .await
    }
}

/// The codes of this dialogue. A reload shows the same ones.
fn derive_codes(claim: &IdentityClaim<'_>) -> Result<Vec<PasscodeText>, AppError> {
    let code = |number: usize| {
        Ok(PasscodeText::from_random(&claim.derive_bytes("code", &[&number.to_string()])?, CODE_LEN))
    };
    (0..Credential::RECOVERY_CODE_COUNT).map(code).collect()
}

fn hash_code(claim: &IdentityClaim<'_>, code: &PasscodeText) -> Result<KeyedHash, AppError> {
    let data = Zeroizing::new([&claim.subject.0, code.expose().as_bytes()].concat());
    Ok(claim.app.ports.vault.keyed_hash(KeyPurpose::Credential, &data)?)
}
