//! The code of an authenticator app, and the registration of an app. The cluster accepts each time step of an app once.

use super::credential_changes::VerifiedCredential;
use super::guard::ChangePermit;
use super::{
    AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome,
    REGISTRATION_FORM_KIND, credential_changes, credentials,
};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts, text};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::authentication::email_code::EmailCodeText;
use passquorum_domain::state::RealmState;
use passquorum_factors::totp::{self, TotpMatch};

const CODE_FIELD: &str = "code";

pub(super) struct AppMethod;

#[async_methods]
impl FactorMethod for AppMethod {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-app")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        StepForm::new(AUTH_FORM_KIND, texts.text("app-title"), texts)
            .with_text(Paragraph::muted([texts.text("app-lead")]))
            .with_fields([code_field(texts)])
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(credentials::has_usable(&*owner.ports.request_state().await?, owner.subject, CredentialKind::App))
    }
}

#[async_methods]
impl MethodDialogue for AppMethod {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let mut form = self.preview(&claim.texts);
        // One wrong code is more likely a typing error.
        if claim.position.tries > 1 {
            form.notes.push(Paragraph::muted([claim.texts.text("app-two-codes")]));
        }
        Ok(form)
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        let Some(code) = parse_codes(form, 1).or_else(|| parse_codes(form, 2)) else {
            return Ok(MethodOutcome::rejected(CODE_FIELD, text::malformed_code(totp::CODE_DIGITS)));
        };
        let now = claim.app.ports.now();
        let match_code = |(credential, key): (&Credential, totp::TotpKey)| {
            let TotpMatch { step, drift } = key
                .verify_code(code.expose(), now, credential.drift)
                .or_else(|| key.verify_code_pair(code.expose(), now))?;
            Some((credential.id, CredentialUse::TimeStep { step, drift }))
        };
        let find = |state: &RealmState| {
            credentials::open_claim_secrets(claim, state, CredentialKind::App)
                .into_iter()
                .find_map(match_code)
        };
        // The same digits are another guess in the next time step, or a replayed form would be a free guess every 30 seconds.
        let time_step = totp::step_at(now).to_string();
        claim
            .consume_credential(
                CredentialKind::App,
                CODE_FIELD,
                claim.wrong_code_message(text::WRONG_CODE),
                code.expose(),
                &time_step,
                find,
            )
            .await
    }
}

pub(super) struct AppRegistration(pub(super) ChangePermit);

#[async_methods]
impl MethodDialogue for AppRegistration {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let key = derive_key(claim)?;
        let account = claim.read_record().await?.map(|record| record.account).unwrap_or_default();
        // An app may replace its entry with the same label, which still works if this registration is cancelled.
        let [a, b, c, ..] = claim.derive_bytes("app label", &[])?;
        let address = key
            .otpauth_url(&claim.config.general.organisation, &format!("{account} ({a:02X}{b:02X}{c:02X})"));
        Ok(StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-app-title"), texts)
            .with_text(Paragraph::muted([texts.text("new-app-lead")]))
            .with_fields([
                StepField::displayed_secret(
                    "address",
                    texts.text("new-app-picture"),
                    InputKind::QrCode,
                    &address,
                ),
                StepField::displayed_secret(
                    "key",
                    texts.text("new-app-key"),
                    InputKind::Shown,
                    &key.to_base32(),
                ),
                code_field(texts),
                credentials::name_field(texts),
            ]))
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        let Some(code) = parse_codes(form, 1) else {
            return Ok(MethodOutcome::rejected(CODE_FIELD, text::malformed_code(totp::CODE_DIGITS)));
        };
        // This is no attempt: the page shows the key.
        let key = derive_key(claim)?;
        let Some(TotpMatch { step, drift }) = key.verify_first_code(code.expose(), claim.app.ports.now())
        else {
            return Ok(MethodOutcome::rejected(CODE_FIELD, MessageKey("new-app-wrong")));
        };
        let credential = VerifiedCredential::new(CredentialKind::App, credentials::parse_name(form), key);
        credential_changes::add(claim, &self.0, VerifiedCredential { counter: step, drift, ..credential })
            .await
    }
}

fn derive_key(claim: &IdentityClaim<'_>) -> Result<totp::TotpKey, AppError> {
    Ok(totp::TotpKey::new(&claim.derive_bytes("app", &[])?))
}

fn code_field(texts: &Texts) -> StepField {
    StepField::text_input(CODE_FIELD, texts.text("app-code"), TextInputKind::Code).with_length(None, 32)
}

fn parse_codes(form: &FormData, count: u8) -> Option<EmailCodeText> {
    EmailCodeText::parse(form.text(CODE_FIELD).unwrap_or(""), totp::CODE_DIGITS.saturating_mul(count))
}
