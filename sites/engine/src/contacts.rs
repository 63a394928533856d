//! Recorded contacts: the private address or phone number that personnel has for a user.
//!
//! Invariants: a contact never counts alone, and serves no privileged user. It has three uses: a first registration from outside with
//! the password, the additional method outside, and invitations.

pub(crate) mod messages;

use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::ports::Ports;
use crate::users::private_address::is_work_address;
use crate::users::{self, credential_content, standing};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::contact::RecordedContact;
use passquorum_domain::types::contact_kind::ContactKind;
use passquorum_domain::types::ids::{CredentialId, KeyedHash, PolicyId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum Contact {
    Address(EmailAddress),
    Number { canonical: String, masked: String },
}

impl Contact {
    pub(crate) fn masked(&self) -> String {
        match self {
            Self::Address(address) => address.masked(),
            Self::Number { masked, .. } => masked.clone(),
        }
    }

    pub(crate) fn kind(&self) -> ContactKind {
        match self {
            Self::Address(_) => ContactKind::Address,
            Self::Number { .. } => ContactKind::Number,
        }
    }

    /// Equal for two spellings of one contact.
    pub(crate) fn key(&self) -> String {
        match self {
            Self::Address(address) => address.as_str().to_lowercase(),
            Self::Number { canonical, .. } => canonical.clone(),
        }
    }
}

/// The sealed part of a recorded contact.
#[derive(Serialize, Deserialize)]
pub(crate) struct ContactContent {
    pub(crate) contact: Option<Contact>,
    pub(crate) notice: Option<PendingNotice>,
}

/// What the notice about a change needs, so that it takes no search in the directory.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct PendingNotice {
    pub(crate) user: UserRef,
    pub(crate) policy: Option<PolicyId>,
    pub(crate) account: String,
    pub(crate) display_name: String,
    pub(crate) work_address: Option<EmailAddress>,
    pub(crate) language: Option<Language>,
    /// The last contact of which the user was told.
    pub(crate) former: Option<Contact>,
}

impl ContactContent {
    pub(crate) fn open(ports: &Ports, subject: KeyedHash, stored: &RecordedContact) -> Option<Self> {
        Some(credential_content::open_content(ports, subject, stored.id, &stored.content)?.secret)
    }

    pub(crate) fn seal(
        &self,
        ports: &Ports,
        subject: KeyedHash,
        id: CredentialId,
    ) -> Result<Sealed, AppError> {
        credential_content::seal(&*ports.vault, subject, id, String::new(), self)
    }
}

/// The user's contact and the id of its recording, if it serves now.
pub(crate) async fn find_serving(
    ports: &Ports,
    config: &RealmConfig,
    policy: &ManagementPolicy,
    user: &UserRef,
) -> Result<Option<(CredentialId, Contact)>, AppError> {
    let subject = users::subject(ports, user)?;
    let state = ports.consensus.local_state();
    let Some(stored) = state.serving_contact(subject, ports.now()) else { return Ok(None) };
    let contact = ContactContent::open(ports, subject, stored).and_then(|content| content.contact);
    let Some(contact) = contact.filter(|contact| config.reaches_contact(policy, contact.kind())) else {
        return Ok(None);
    };
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(None) };
    // It may have become an alias since it was recorded.
    let is_at_work = match &contact {
        Contact::Address(address) => {
            is_work_address(&*matches.first.directory, &matches.first.record, address).await?
        }
        Contact::Number { .. } => false,
    };
    let serves = !is_at_work && !standing::counts_as_privileged(config, policy, &matches).await?;
    Ok(serves.then_some((stored.id, contact)))
}

/// A user's contact, as administrators see it.
#[derive(Serialize, Deserialize)]
pub struct ContactStatus {
    /// Masked. None after its removal.
    contact: Option<String>,
    /// None until the user is told.
    serves_from: Option<Timestamp>,
    pub is_suspended: bool,
}

impl ContactStatus {
    #[must_use]
    pub fn read(ports: &Ports, state: &RealmState, subject: KeyedHash) -> Option<Self> {
        let stored = state.contact(subject);
        let contact =
            stored.and_then(|stored| Some(ContactContent::open(ports, subject, stored)?.contact?.masked()));
        let is_suspended = state.is_contact_suspended(subject);
        let serves_from = stored.and_then(|stored| stored.serves_from);
        (contact.is_some() || is_suspended).then_some(Self { contact, serves_from, is_suspended })
    }

    /// For operators.
    pub(crate) fn into_message(self, now: Timestamp) -> Message {
        let contact = self.contact.unwrap_or_default();
        match self.serves_from.unwrap_or_else(|| now.plus(RecordedContact::WAITING_TIME)) {
            _ if self.is_suspended => MessageKey("credential-suspended").with("usage", contact),
            from if from > now => MessageKey("contact-from").with("contact", contact).with("from", from),
            _ => contact.into(),
        }
    }
}

impl fmt::Display for ContactStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.contact.as_deref().unwrap_or("none"))?;
        match self.serves_from {
            _ if self.is_suspended => f.write_str(", suspended by the user's objection"),
            Some(from) => write!(f, ", serves from {}", utc::format(from)),
            None => f.write_str(", serves seven days after the user is told"),
        }
    }
}
