//! The code of an authenticator app, and the registration of an app. The cluster accepts each time step of an app once.

use super::credential_changes::New;
use super::guard::ChangePermit;
use super::{
    Claim, Dialogue, FactorOwner, KIND, Method, MethodOutcome, REGISTRATION, credential_changes, credentials,
};
use crate::failure::Failure;
use crate::locale::{Key, Texts, text};
use crate::visitor::Form;
use crate::visitor::step_form::{Field, InputKind, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::authentication::mail_code::MailCodeText;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::state::State;
use passquorum_factors::totp::{self, Match};

const CODE: &str = "code";

pub(super) struct AppCode;

#[async_trait]
impl Method for AppCode {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-app")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        StepForm::new(KIND, texts.text("app-title"), texts)
            .saying(Paragraph::soft([texts.text("app-lead")]))
            .asking([code_field(texts)])
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, Failure> {
        Ok(credentials::has(&*owner.ports.current().await?, owner.subject, CredentialKind::App))
    }
}

#[async_trait]
impl Dialogue for AppCode {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        Ok(self.preview(&claim.texts))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        let Some(typed) = typed(form) else {
            return Ok(MethodOutcome::wrong(CODE, text::not_a_code(totp::DIGITS)));
        };
        let now = claim.app.ports.now();
        let used = |(credential, key): (&Credential, totp::Key)| {
            let Match { step, drift } = key.find(typed.expose(), now, credential.drift)?;
            Some((credential.id, CredentialUse::TimeStep { step, drift }))
        };
        let find = |state: &State| {
            credentials::secrets(claim, state, CredentialKind::App).into_iter().find_map(used)
        };
        // The same digits are another guess in the next time step.
        let moment = totp::step_at(now).to_string();
        claim.spend(Some(GuessableMethod::App), CODE, text::WRONG_CODE, typed.expose(), &moment, find).await
    }
}

pub(super) struct NewApp(pub(super) ChangePermit);

#[async_trait]
impl Dialogue for NewApp {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        let texts = &claim.texts;
        let key = new_key(claim)?;
        let account = claim.record().await?.map(|record| record.account).unwrap_or_default();
        // An app may replace its entry with the same label, which still works if this registration is cancelled.
        let [a, b, c, ..] = claim.draw("app label", &[])?;
        let address =
            key.address(&claim.config.general.organisation, &format!("{account} ({a:02X}{b:02X}{c:02X})"));
        Ok(StepForm::new(REGISTRATION, texts.text("new-app-title"), texts)
            .saying(Paragraph::soft([texts.text("new-app-lead")]))
            .asking([
                Field::secret_shown("address", texts.text("new-app-picture"), InputKind::QrCode, &address),
                Field::secret_shown("key", texts.text("new-app-key"), InputKind::Shown, &key.text()),
                code_field(texts),
                credentials::name_field(texts),
            ]))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        let Some(typed) = typed(form) else {
            return Ok(MethodOutcome::wrong(CODE, text::not_a_code(totp::DIGITS)));
        };
        // This is no attempt: the page shows the key.
        let key = new_key(claim)?;
        let Some(Match { step, drift }) = key.find_first(typed.expose(), claim.app.ports.now()) else {
            return Ok(MethodOutcome::wrong(CODE, Key("new-app-wrong")));
        };
        let new = New::of(CredentialKind::App, credentials::typed_name(form), key);
        credential_changes::add(claim, &self.0, New { counter: step, drift, ..new }).await
    }
}

fn new_key(claim: &Claim<'_>) -> Result<totp::Key, Failure> {
    Ok(totp::Key::new(&claim.draw("app", &[])?))
}

fn code_field(texts: &Texts) -> Field {
    Field::typed(CODE, texts.text("app-code"), Typing::Code).long(None, 32)
}

fn typed(form: &Form) -> Option<MailCodeText> {
    MailCodeText::parse(form.text(CODE).unwrap_or(""), totp::DIGITS)
}
