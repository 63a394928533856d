//! What the helpdesk sees of a user's "This was not me".

use crate::locale::{Message, MessageKey};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;

#[derive(Clone, Serialize)]
pub struct ObjectionStatus {
    at: Timestamp,
    notified_at: Timestamp,
    pub locked_until: Option<Timestamp>,
    /// The credentials that an impostor may have added.
    pub credentials: Vec<CredentialId>,
}

impl ObjectionStatus {
    pub(super) fn read(state: &RealmState, subject: KeyedHash, now: Timestamp) -> Option<Self> {
        let objection = state.objection(subject, now)?;
        let disputed = state.credentials(subject).filter(|credential| objection.disputes(credential.added));
        Some(Self {
            at: objection.at,
            notified_at: objection.notified_at,
            locked_until: objection.lock_end(now),
            credentials: disputed.map(|credential| credential.id).collect(),
        })
    }

    #[must_use]
    pub fn summary(&self) -> Message {
        MessageKey("objection-summary").with("at", self.at).with("notice", self.notified_at)
    }
}
