//! Recorded contacts: the private address or phone number that personnel has for a user. The user has not confirmed it.
//!
//! Invariant: a contact serves only once its notices were queued, and its user has not objected for [`RecordedContact::WAITING_TIME`].

use crate::authentication::email_code::SealedEmail;
use crate::authentication::objection::{NewObjection, Objection};
use crate::types::contact_kind::ContactKind;
use crate::types::ids::{CredentialId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedContact {
    /// New with each change.
    pub id: CredentialId,
    /// `None` for a removal of which the user is still to be told.
    pub kind: Option<ContactKind>,
    /// Sealed as the content of a credential is.
    pub content: Sealed,
    /// `None` until the user is told.
    pub serves_from: Option<Timestamp>,
}

impl RecordedContact {
    /// As long as the link in the notice works.
    pub const WAITING_TIME: Span = Objection::LINK_LIFETIME;
    /// How many go into one command, which stays below half a megabyte.
    pub const BATCH_SIZE: usize = 200;
    pub const MAX_CONTENT_BYTES: usize = 2048;
}

/// Tells a user of a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactNotice {
    pub subject: KeyedHash,
    /// The change that it reports. The notice is dropped if a later one has replaced that.
    pub id: CredentialId,
    /// Without what only the notice needed.
    pub content: Sealed,
    pub emails: Vec<SealedEmail>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ContactChange {
    Record(Vec<(KeyedHash, RecordedContact)>),
    /// Starts the waiting time; refused while the outbox has no room for the emails of a task.
    Notify(Vec<ContactNotice>),
    Object(NewObjection),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ContactEvent {
    /// The contacts of these users were added, changed or removed.
    Recorded(Vec<KeyedHash>),
    Notified(Vec<KeyedHash>),
    Suspended,
}

/// A user's objection to the notice about a contact. It outlasts the contact, so that no import lifts it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactObjection {
    /// It uses up the links of all notices up to this time.
    pub at: Timestamp,
    pub is_open: bool,
}

impl ContactObjection {
    pub(super) fn is_expired(&self, now: Timestamp) -> bool {
        !self.is_open && now >= self.at.plus(Objection::LINK_LIFETIME)
    }
}
