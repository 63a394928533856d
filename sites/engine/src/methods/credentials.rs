//! Reads a user's credentials.

use super::IdentityClaim;
use crate::locale::{Message, MessageKey, Texts};
use crate::ports::Ports;
use crate::users::credential_content::open;
use crate::visitor::FormData;
use crate::visitor::step_form::{StepField, TextInputKind};
use passquorum_domain::authentication::credential::{Credential, CredentialKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use serde::de::{DeserializeOwned, IgnoredAny};

/// The field in which a user names a credential.
pub(crate) const NAME_FIELD: &str = "name";
const MAX_NAME_LEN: u32 = 60;

/// A credential as its user, the helpdesk and administrators see it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CredentialSummary {
    pub id: CredentialId,
    pub kind: CredentialKind,
    /// What the user called it; for a telephone or an address its masked form. May be empty.
    pub name: String,
    pub added: Timestamp,
    pub last_used: Option<Timestamp>,
    /// How many recovery codes are left.
    pub codes: usize,
    pub is_suspended: bool,
    /// Whether it is a passkey of a former domain.
    pub is_void: bool,
}

/// A user's credentials of one kind, with their secrets.
pub(super) fn open_claim_secrets<'s, T: DeserializeOwned>(
    claim: &IdentityClaim<'_>,
    state: &'s RealmState,
    kind: CredentialKind,
) -> Vec<(&'s Credential, T)> {
    open_secrets(&claim.app.ports, claim.subject, state, kind)
}

pub(super) fn open_secrets<'s, T: DeserializeOwned>(
    ports: &Ports,
    subject: KeyedHash,
    state: &'s RealmState,
    kind: CredentialKind,
) -> Vec<(&'s Credential, T)> {
    let with_secret = |credential| Some((credential, open(ports, subject, credential)?.secret));
    state.credentials(subject).filter(|credential| credential.kind == kind).filter_map(with_secret).collect()
}

/// Whether a user has a usable credential of this kind.
pub fn has_usable(state: &RealmState, subject: KeyedHash, kind: CredentialKind) -> bool {
    state.usable_credentials(subject).any(|credential| credential.kind == kind)
}

/// A user's credentials by kind, the oldest first.
pub fn list(ports: &Ports, state: &RealmState, subject: KeyedHash) -> Vec<CredentialSummary> {
    let summarize = |credential: &Credential| CredentialSummary {
        id: credential.id,
        kind: credential.kind,
        name: open::<IgnoredAny>(ports, subject, credential).map(|content| content.name).unwrap_or_default(),
        added: credential.added,
        last_used: credential.last_used,
        codes: credential.codes.len(),
        is_suspended: state.is_suspended(subject, &credential.into()),
        is_void: state.is_void_passkey(credential),
    };
    let mut summaries: Vec<_> = state.credentials(subject).map(summarize).collect();
    summaries.sort_by_key(|summary| (summary.kind, summary.added));
    summaries
}

pub(super) fn name_field(texts: &Texts) -> StepField {
    let field = StepField::text_input(NAME_FIELD, texts.text("credential-name"), TextInputKind::Words)
        .with_length(None, MAX_NAME_LEN);
    StepField { is_required: false, hints: vec![texts.text("credential-name-hint")], ..field }
}

/// The name that the user typed, on one line and cut to its greatest length.
pub(super) fn parse_name(form: &FormData) -> String {
    let words: Vec<_> = form.text(NAME_FIELD).unwrap_or("").split_whitespace().collect();
    words.join(" ").chars().filter(|character| !character.is_control()).take(MAX_NAME_LEN as usize).collect()
}

/// What users call a kind of credential.
pub fn title(kind: CredentialKind) -> MessageKey {
    match kind {
        CredentialKind::App => MessageKey("credential-app"),
        CredentialKind::Passkey => MessageKey("credential-passkey"),
        CredentialKind::Phone => MessageKey("credential-phone"),
        CredentialKind::RecoveryCodes => MessageKey("credential-recovery-codes"),
        CredentialKind::PrivateAddress => MessageKey("private-address"),
    }
}

impl CredentialSummary {
    /// Whether it is a factor, and none of the user's other factors is usable.
    pub fn is_last_usable(&self, summaries: &[Self]) -> bool {
        self.kind != CredentialKind::PrivateAddress
            && summaries.iter().all(|other| {
                other.id == self.id
                    || other.kind == CredentialKind::PrivateAddress
                    || other.is_suspended
                    || (other.kind == CredentialKind::RecoveryCodes && other.codes == 0)
            })
    }

    /// Its kind, and what distinguishes it from others of that kind.
    pub fn full_name(&self) -> Message {
        let (kind, name) = (Message::from(title(self.kind)), self.display_name());
        if name == kind { kind } else { MessageKey("own-field").with("label", kind).with("what", name) }
    }

    pub fn describe(&self, texts: &Texts) -> String {
        texts.format(&self.full_name())
    }

    /// What distinguishes it from others of its kind.
    pub fn display_name(&self) -> Message {
        match self.kind {
            CredentialKind::RecoveryCodes => MessageKey("recovery-codes-left").with("count", self.codes),
            kind if self.name.is_empty() => title(kind).into(),
            _ => self.name.clone().into(),
        }
    }

    /// When it was added and last used.
    pub fn usage_summary(&self) -> Message {
        let usage = match self.last_used {
            Some(used) => MessageKey("credential-used").with("added", self.added).with("used", used),
            None => MessageKey("credential-unused").with("added", self.added),
        };
        let usage = if self.is_void { MessageKey("credential-void").with("usage", usage) } else { usage };
        if self.is_suspended { MessageKey("credential-suspended").with("usage", usage) } else { usage }
    }
}
