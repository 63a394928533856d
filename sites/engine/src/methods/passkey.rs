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
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::{CredentialKind, CredentialUse};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_factors::passkey::{Passkey, PasskeyError, PasskeyUser, RelyingParty};

const RESPONSE_FIELD: &str = "passkey";
const WRONG_ADDRESS: MessageKey = MessageKey("passkey-wrong-address");

pub(super) struct PasskeyMethod {
    domain: String,
    origins: Vec<String>,
}

impl PasskeyMethod {
    pub(super) fn from_settings(settings: &FactorSettings) -> Option<Self> {
        // Browsers treat `http://localhost` as secure. The tour runs there.
        let local = settings.sites.iter().filter(|site| site.host() == "localhost");
        let plain = local.map(|site| site.origin().replacen("https:", "http:", 1));
        let origins = settings.sites.iter().map(SiteUrl::origin).chain(plain).collect();
        Some(Self { domain: settings.relying_party_id()?, origins })
    }

    fn relying_party(&self, name: &str) -> RelyingParty {
        RelyingParty { id: self.domain.clone(), name: name.to_owned(), origins: self.origins.clone() }
    }

    fn page(&self, challenge: &[u8], texts: &Texts) -> StepForm {
        StepForm::new(AUTH_FORM_KIND, texts.text("passkey-title"), texts)
            .with_text(Paragraph::muted([texts.text("passkey-lead")]))
            .with_fields([response_field(self.relying_party("").request_options(challenge), false, texts)])
            .with_buttons([StepButton::new("", texts.text("passkey-use"))])
    }
}

#[async_methods]
impl FactorMethod for PasskeyMethod {
    fn label(&self, texts: &Texts) -> String {
        texts.text("method-passkey")
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.page(&[0; 32], texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(credentials::has_usable(
            &*owner.ports.request_state().await?,
            owner.subject,
            CredentialKind::Passkey,
        ))
    }
}

#[async_methods]
impl MethodDialogue for PasskeyMethod {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        Ok(self.page(&derive_challenge(claim)?, &claim.texts))
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        let Some(response) = submitted_response(form) else {
            return Ok(MethodOutcome::rejected("", MessageKey("passkey-none")));
        };
        let challenge = derive_challenge(claim)?;
        let find = |state: &RealmState| {
            let passkeys = credentials::open_claim_secrets::<Passkey>(claim, state, CredentialKind::Passkey);
            let passkeys = passkeys.iter().map(|(credential, passkey)| (credential.id, passkey));
            let result = self.relying_party("").authenticate(&challenge, response, passkeys);
            let (id, counter) = result.inspect_err(|error| log_refusal(claim, *error)).ok()?;
            Some((id, CredentialUse::Signature { counter }))
        };
        // Checked without the user's passkeys, so that the message reveals nothing about the user.
        let no_passkeys = std::iter::empty::<((), &Passkey)>();
        let refusal = match self.relying_party("").authenticate(&challenge, response, no_passkeys) {
            Err(PasskeyError::OriginMismatch) => WRONG_ADDRESS,
            _ => MessageKey("passkey-wrong"),
        };
        claim.consume_credential(CredentialKind::Passkey, "", refusal, response, "", find).await
    }
}

pub(super) struct PasskeyRegistration(pub(super) PasskeyMethod, pub(super) ChangePermit);

#[async_methods]
impl MethodDialogue for PasskeyRegistration {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let names = claim
            .read_record()
            .await?
            .map(|record| (record.upn.unwrap_or(record.account), record.display_name));
        let (name, display_name) = names.unwrap_or_default();
        let account = PasskeyUser { handle: &claim.subject.0, name: &name, display_name: &display_name };
        let party = self.0.relying_party(&claim.config.general.organisation);
        let options =
            party.creation_options(&derive_challenge(claim)?, &account, &other_passkeys(claim).await?);
        Ok(StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-passkey-title"), texts)
            .with_text(Paragraph::muted([texts.text("new-passkey-lead")]))
            .with_fields([credentials::name_field(texts), response_field(options, true, texts)])
            .with_buttons([StepButton::new("", texts.text("new-passkey-create"))]))
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        let Some(response) = submitted_response(form) else {
            return Ok(MethodOutcome::rejected("", MessageKey("passkey-none")));
        };
        let result = self.0.relying_party("").register(&derive_challenge(claim)?, response);
        let (passkey, counter) = match result.inspect_err(|error| log_refusal(claim, *error)) {
            Ok(registered) => registered,
            Err(PasskeyError::OriginMismatch) => return Ok(MethodOutcome::rejected("", WRONG_ADDRESS)),
            Err(_) => return Ok(MethodOutcome::rejected("", MessageKey("new-passkey-wrong"))),
        };
        if other_passkeys(claim).await?.iter().any(|other| other.has_same_id(&passkey)) {
            return Ok(MethodOutcome::rejected("", MessageKey("new-passkey-known")));
        }
        let credential =
            VerifiedCredential::new(CredentialKind::Passkey, credentials::parse_name(form), passkey);
        credential_changes::add(claim, &self.1, VerifiedCredential { counter: counter.into(), ..credential })
            .await
    }
}

/// The field by which a page tells the browser all passkeys of a user. An authenticator may delete those that it lacks, so there is none
/// unless every passkey can be read.
pub(crate) fn accepted_passkeys_field(
    ports: &Ports,
    state: &RealmState,
    subject: KeyedHash,
) -> Option<StepField> {
    let party = PasskeyMethod::from_settings(&state.config()?.general.factors)?.relying_party("");
    let passkeys = credentials::open_secrets(ports, subject, state, CredentialKind::Passkey);
    let passkeys: Vec<Passkey> = passkeys.into_iter().map(|(_, passkey)| passkey).collect();
    let stored = state.credentials(subject).filter(|credential| credential.kind == CredentialKind::Passkey);
    (passkeys.len() == stored.count()).then(|| StepField {
        value: party.signal_accepted_options(&subject.0, &passkeys),
        is_required: false,
        ..StepField::new(ACCEPTED_PASSKEYS_FIELD, String::new(), InputKind::Fixed)
    })
}

/// The user's passkeys, except one that this dialogue has registered.
async fn other_passkeys(claim: &IdentityClaim<'_>) -> Result<Vec<Passkey>, AppError> {
    let state = claim.app.ports.current_state().await?;
    let new_id = claim.new_credential_id()?;
    let passkeys = credentials::open_claim_secrets(claim, &state, CredentialKind::Passkey).into_iter();
    Ok(passkeys.filter(|(credential, _)| credential.id != new_id).map(|(_, passkey)| passkey).collect())
}

fn derive_challenge(claim: &IdentityClaim<'_>) -> Result<[u8; 32], AppError> {
    claim.derive_form_bytes("passkey", &[])
}

/// The field for the browser's response. A page shows its label if the browser gives none.
fn response_field(options: String, creates: bool, texts: &Texts) -> StepField {
    StepField::new(RESPONSE_FIELD, texts.text("passkey-none"), InputKind::Passkey { options, creates })
}

fn submitted_response(form: &FormData) -> Option<&str> {
    form.text(RESPONSE_FIELD).filter(|response| !response.is_empty())
}

fn log_refusal(claim: &IdentityClaim<'_>, error: PasskeyError) {
    tracing::info!(request = %claim.request, %error, "refused a passkey");
}
