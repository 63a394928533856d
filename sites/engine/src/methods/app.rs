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
use async_trait::async_trait;
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::authentication::email_code::EmailCodeText;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::state::RealmState;
use passquorum_factors::totp::{self, TotpMatch};

const CODE_FIELD: &str = "code";

pub(super) struct AppMethod;

#[async_trait]
impl FactorMethod for AppMethod {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-app")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        StepForm::new(AUTH_FORM_KIND, texts.text("app-title"), texts)
            .saying(Paragraph::soft([texts.text("app-lead")]))
            .asking([code_field(texts)])
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(credentials::has(&*owner.ports.current().await?, owner.subject, CredentialKind::App))
    }
}

#[async_trait]
impl MethodDialogue for AppMethod {
    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        Ok(self.preview(&claim.texts))
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let Some(typed) = typed(form) else {
            return Ok(MethodOutcome::wrong(CODE_FIELD, text::not_a_code(totp::CODE_DIGITS)));
        };
        let now = claim.app.ports.now();
        let used = |(credential, key): (&Credential, totp::TotpKey)| {
            let TotpMatch { step, drift } = key.find(typed.expose(), now, credential.drift)?;
            Some((credential.id, CredentialUse::TimeStep { step, drift }))
        };
        let find = |state: &RealmState| {
            credentials::secrets(claim, state, CredentialKind::App).into_iter().find_map(used)
        };
        // The same digits are another guess in the next time step.
        let moment = totp::step_at(now).to_string();
        claim
            .spend(Some(GuessableMethod::App), CODE_FIELD, text::WRONG_CODE, typed.expose(), &moment, find)
            .await
    }
}

pub(super) struct AppRegistration(pub(super) ChangePermit);

#[async_trait]
impl MethodDialogue for AppRegistration {
    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let key = new_key(claim)?;
        let account = claim.record().await?.map(|record| record.account).unwrap_or_default();
        // An app may replace its entry with the same label, which still works if this registration is cancelled.
        let [a, b, c, ..] = claim.draw("app label", &[])?;
        let address =
            key.address(&claim.config.general.organisation, &format!("{account} ({a:02X}{b:02X}{c:02X})"));
        Ok(StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-app-title"), texts)
            .saying(Paragraph::soft([texts.text("new-app-lead")]))
            .asking([
                StepField::secret_shown(
                    "address",
                    texts.text("new-app-picture"),
                    InputKind::QrCode,
                    &address,
                ),
                StepField::secret_shown("key", texts.text("new-app-key"), InputKind::Shown, &key.text()),
                code_field(texts),
                credentials::name_field(texts),
            ]))
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let Some(typed) = typed(form) else {
            return Ok(MethodOutcome::wrong(CODE_FIELD, text::not_a_code(totp::CODE_DIGITS)));
        };
        // This is no attempt: the page shows the key.
        let key = new_key(claim)?;
        let Some(TotpMatch { step, drift }) = key.find_first(typed.expose(), claim.app.ports.now()) else {
            return Ok(MethodOutcome::wrong(CODE_FIELD, MessageKey("new-app-wrong")));
        };
        let new = VerifiedCredential::of(CredentialKind::App, credentials::typed_name(form), key);
        credential_changes::add(claim, &self.0, VerifiedCredential { counter: step, drift, ..new }).await
    }
}

fn new_key(claim: &IdentityClaim<'_>) -> Result<totp::TotpKey, AppError> {
    Ok(totp::TotpKey::new(&claim.draw("app", &[])?))
}

fn code_field(texts: &Texts) -> StepField {
    StepField::typed(CODE_FIELD, texts.text("app-code"), TextInputKind::Code).long(None, 32)
}

fn typed(form: &FormData) -> Option<EmailCodeText> {
    EmailCodeText::parse(form.text(CODE_FIELD).unwrap_or(""), totp::CODE_DIGITS)
}
