//! A passkey as a proof, and its registration. The challenge derives from the claim, so a signature proves no other one.

use super::credential_changes::VerifiedCredential;
use super::guard::ChangePermit;
use super::{
    AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome,
    REGISTRATION_FORM_KIND, credential_changes, credentials,
};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::ports::Ports;
use crate::visitor::FormData;
use crate::visitor::step_form::{
    ACCEPTED_PASSKEYS_FIELD, InputKind, Paragraph, StepButton, StepField, StepForm,
};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::{CredentialKind, CredentialUse};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_factors::passkey::{Passkey, PasskeyError, PasskeyUser, RelyingParty};

const RESPONSE_FIELD: &str = "passkey";

pub(super) struct PasskeyMethod {
    domain: String,
    origins: Vec<String>,
}

impl PasskeyMethod {
    pub(super) fn of(settings: &FactorSettings) -> Option<Self> {
        // Browsers treat `http://localhost` as secure. The tour runs there.
        let local = settings.sites.iter().filter(|site| site.host() == "localhost");
        let plain = local.map(|site| site.origin().replacen("https:", "http:", 1));
        let origins = settings.sites.iter().map(SiteUrl::origin).chain(plain).collect();
        Some(Self { domain: settings.relying_party()?, origins })
    }

    fn party(&self, name: &str) -> RelyingParty {
        RelyingParty { id: self.domain.clone(), name: name.to_owned(), origins: self.origins.clone() }
    }

    fn page(&self, challenge: &[u8], texts: &Texts) -> StepForm {
        StepForm::new(AUTH_FORM_KIND, texts.text("passkey-title"), texts)
            .saying(Paragraph::soft([texts.text("passkey-lead")]))
            .asking([field(self.party("").request_options(challenge), false, texts)])
            .ending_with([StepButton::new("", texts.text("passkey-use"))])
    }
}

#[async_trait]
impl FactorMethod for PasskeyMethod {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-passkey")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.page(&[0; 32], texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(credentials::has(&*owner.ports.current().await?, owner.subject, CredentialKind::Passkey))
    }
}

#[async_trait]
impl MethodDialogue for PasskeyMethod {
    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        Ok(self.page(&challenge(claim)?, &claim.texts))
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let Some(response) = response(form) else {
            return Ok(MethodOutcome::wrong("", MessageKey("passkey-none")));
        };
        let challenge = challenge(claim)?;
        let find = |state: &RealmState| {
            let own = credentials::secrets::<Passkey>(claim, state, CredentialKind::Passkey);
            let own = own.iter().map(|(credential, passkey)| (credential.id, passkey));
            let signed = self.party("").authenticate(&challenge, response, own);
            let (id, counter) = signed.inspect_err(|error| log(claim, *error)).ok()?;
            Some((id, CredentialUse::Signature { counter }))
        };
        claim.spend(None, "", MessageKey("passkey-wrong"), response, "", find).await
    }
}

pub(super) struct PasskeyRegistration(pub(super) PasskeyMethod, pub(super) ChangePermit);

#[async_trait]
impl MethodDialogue for PasskeyRegistration {
    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let names =
            claim.record().await?.map(|record| (record.upn.unwrap_or(record.account), record.display_name));
        let (name, display_name) = names.unwrap_or_default();
        let account = PasskeyUser { handle: &claim.subject.0, name: &name, display_name: &display_name };
        let party = self.0.party(&claim.config.general.organisation);
        let options = party.creation_options(&challenge(claim)?, &account, &others(claim).await?);
        Ok(StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-passkey-title"), texts)
            .saying(Paragraph::soft([texts.text("new-passkey-lead")]))
            .asking([credentials::name_field(texts), field(options, true, texts)])
            .ending_with([StepButton::new("", texts.text("new-passkey-create"))]))
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let Some(response) = response(form) else {
            return Ok(MethodOutcome::wrong("", MessageKey("passkey-none")));
        };
        let created = self.0.party("").register(&challenge(claim)?, response);
        let Ok((passkey, counter)) = created.inspect_err(|error| log(claim, *error)) else {
            return Ok(MethodOutcome::wrong("", MessageKey("new-passkey-wrong")));
        };
        if others(claim).await?.iter().any(|other| other.is(&passkey)) {
            return Ok(MethodOutcome::wrong("", MessageKey("new-passkey-known")));
        }
        let new = VerifiedCredential::of(CredentialKind::Passkey, credentials::typed_name(form), passkey);
        credential_changes::add(claim, &self.1, VerifiedCredential { counter: counter.into(), ..new }).await
    }
}

/// The field by which a page tells the browser all passkeys of a user. An authenticator may delete those that it lacks, so there is none
/// unless every passkey can be read.
pub(crate) fn accepted(ports: &Ports, state: &RealmState, subject: KeyedHash) -> Option<StepField> {
    let party = PasskeyMethod::of(&state.config()?.general.factors)?.party("");
    let read = credentials::secrets_of(ports, subject, state, CredentialKind::Passkey);
    let read: Vec<Passkey> = read.into_iter().map(|(_, passkey)| passkey).collect();
    let stored = state.credentials(subject).filter(|credential| credential.kind == CredentialKind::Passkey);
    (read.len() == stored.count()).then(|| StepField {
        value: party.accepted_options(&subject.0, &read),
        is_required: false,
        ..StepField::new(ACCEPTED_PASSKEYS_FIELD, String::new(), InputKind::Fixed)
    })
}

/// The user's passkeys, except one that this dialogue has registered.
async fn others(claim: &IdentityClaim<'_>) -> Result<Vec<Passkey>, AppError> {
    let state = claim.app.ports.current().await?;
    let new = claim.new_credential()?;
    let all = credentials::secrets(claim, &state, CredentialKind::Passkey).into_iter();
    Ok(all.filter(|(credential, _)| credential.id != new).map(|(_, passkey)| passkey).collect())
}

fn challenge(claim: &IdentityClaim<'_>) -> Result<[u8; 32], AppError> {
    claim.draw_for_form("passkey", &[])
}

/// The field for the browser's response. A page shows its label if the browser gives none.
fn field(options: String, creates: bool, texts: &Texts) -> StepField {
    StepField::new(RESPONSE_FIELD, texts.text("passkey-none"), InputKind::Passkey { options, creates })
}

fn response(form: &FormData) -> Option<&str> {
    form.text(RESPONSE_FIELD).filter(|response| !response.is_empty())
}

fn log(claim: &IdentityClaim<'_>, error: PasskeyError) {
    tracing::info!(request = %claim.request, %error, "refused a passkey");
}
