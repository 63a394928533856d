//! A passkey as a proof, and its registration. The challenge derives from the claim, so a signature proves no other one.

use super::credential_changes::New;
use super::guard::ChangePermit;
use super::{
    Claim, Dialogue, FactorOwner, KIND, Method, MethodOutcome, REGISTRATION, credential_changes, credentials,
};
use crate::failure::Failure;
use crate::locale::{Key, Texts};
use crate::ports::Ports;
use crate::visitor::Form;
use crate::visitor::step_form::{ACCEPTED_PASSKEYS, Button, Field, InputKind, Paragraph, StepForm};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::{CredentialKind, CredentialUse};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::state::State;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_factors::passkey::{Account, Passkey, PasskeyError, RelyingParty};

const RESPONSE: &str = "passkey";

pub(super) struct Passkeys {
    domain: String,
    origins: Vec<String>,
}

impl Passkeys {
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
        StepForm::new(KIND, texts.text("passkey-title"), texts)
            .saying(Paragraph::soft([texts.text("passkey-lead")]))
            .asking([field(self.party("").request_options(challenge), false, texts)])
            .ending_with([Button::new("", texts.text("passkey-use"))])
    }
}

#[async_trait]
impl Method for Passkeys {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-passkey")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.page(&[0; 32], texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, Failure> {
        Ok(credentials::has(&*owner.ports.current().await?, owner.subject, CredentialKind::Passkey))
    }
}

#[async_trait]
impl Dialogue for Passkeys {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        Ok(self.page(&challenge(claim)?, &claim.texts))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        let Some(response) = response(form) else { return Ok(MethodOutcome::wrong("", Key("passkey-none"))) };
        let challenge = challenge(claim)?;
        let find = |state: &State| {
            let own = credentials::secrets::<Passkey>(claim, state, CredentialKind::Passkey);
            let own = own.iter().map(|(credential, passkey)| (credential.id, passkey));
            let signed = self.party("").authenticate(&challenge, response, own);
            let (id, counter) = signed.inspect_err(|error| log(claim, *error)).ok()?;
            Some((id, CredentialUse::Signature { counter }))
        };
        claim.spend(None, "", Key("passkey-wrong"), response, "", find).await
    }
}

pub(super) struct NewPasskey(pub(super) Passkeys, pub(super) ChangePermit);

#[async_trait]
impl Dialogue for NewPasskey {
    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        let texts = &claim.texts;
        let names =
            claim.record().await?.map(|record| (record.upn.unwrap_or(record.account), record.display_name));
        let (name, display_name) = names.unwrap_or_default();
        let account = Account { handle: &claim.subject.0, name: &name, display_name: &display_name };
        let party = self.0.party(&claim.config.general.organisation);
        let options = party.creation_options(&challenge(claim)?, &account, &others(claim).await?);
        Ok(StepForm::new(REGISTRATION, texts.text("new-passkey-title"), texts)
            .saying(Paragraph::soft([texts.text("new-passkey-lead")]))
            .asking([credentials::name_field(texts), field(options, true, texts)])
            .ending_with([Button::new("", texts.text("new-passkey-create"))]))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        let Some(response) = response(form) else { return Ok(MethodOutcome::wrong("", Key("passkey-none"))) };
        let created = self.0.party("").register(&challenge(claim)?, response);
        let Ok((passkey, counter)) = created.inspect_err(|error| log(claim, *error)) else {
            return Ok(MethodOutcome::wrong("", Key("new-passkey-wrong")));
        };
        if others(claim).await?.iter().any(|other| other.is(&passkey)) {
            return Ok(MethodOutcome::wrong("", Key("new-passkey-known")));
        }
        let new = New::of(CredentialKind::Passkey, credentials::typed_name(form), passkey);
        credential_changes::add(claim, &self.1, New { counter: counter.into(), ..new }).await
    }
}

/// The field by which a page tells the browser all passkeys of a user. An authenticator may delete those that it lacks, so there is none
/// unless every passkey can be read.
pub(crate) fn accepted(ports: &Ports, state: &State, subject: KeyedHash) -> Option<Field> {
    let party = Passkeys::of(&state.config()?.general.factors)?.party("");
    let read = credentials::secrets_of(ports, subject, state, CredentialKind::Passkey);
    let read: Vec<Passkey> = read.into_iter().map(|(_, passkey)| passkey).collect();
    let stored = state.credentials(subject).filter(|credential| credential.kind == CredentialKind::Passkey);
    (read.len() == stored.count()).then(|| Field {
        value: party.accepted_options(&subject.0, &read),
        is_required: false,
        ..Field::new(ACCEPTED_PASSKEYS, String::new(), InputKind::Fixed)
    })
}

/// The user's passkeys, except one that this dialogue has registered.
async fn others(claim: &Claim<'_>) -> Result<Vec<Passkey>, Failure> {
    let state = claim.app.ports.current().await?;
    let new = claim.new_credential()?;
    let all = credentials::secrets(claim, &state, CredentialKind::Passkey).into_iter();
    Ok(all.filter(|(credential, _)| credential.id != new).map(|(_, passkey)| passkey).collect())
}

fn challenge(claim: &Claim<'_>) -> Result<[u8; 32], Failure> {
    claim.draw_for_form("passkey", &[])
}

/// The field for the browser's response. A page shows its label if the browser gives none.
fn field(options: String, creates: bool, texts: &Texts) -> Field {
    Field::new(RESPONSE, texts.text("passkey-none"), InputKind::Passkey { options, creates })
}

fn response(form: &Form) -> Option<&str> {
    form.text(RESPONSE).filter(|response| !response.is_empty())
}

fn log(claim: &Claim<'_>, error: PasskeyError) {
    tracing::info!(request = %claim.request, %error, "refused a passkey");
}
