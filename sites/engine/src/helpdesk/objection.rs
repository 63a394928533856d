//! What the helpdesk sees of a user's "This was not me".

use crate::locale::{Message, MessageKey};
use crate::profiles::profile_store::StoredProfile;
use passquorum_domain::authentication::objection::Objection;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::ticket::TicketKind;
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
    /// Whether a passcode from before the objection still works.
    pub has_spared_passcode: bool,
    pub has_spared_approval: bool,
    #[serde(skip)]
    is_lock_lifted: bool,
    #[serde(skip)]
    pub profile: DisputedProfile,
}

/// The parts of a profile that an impostor may have written.
#[derive(Clone, Copy, Default)]
pub struct DisputedProfile {
    pub has_answers: bool,
    pub has_address: bool,
}

impl DisputedProfile {
    #[must_use]
    pub fn is_empty(self) -> bool {
        !self.has_answers && !self.has_address
    }
}

/// A profile has no date, so the audit decides. A write also counts if its record may have left the audit's window.
fn is_write_disputed(state: &RealmState, subject: KeyedHash, objection: Objection, kind: TicketKind) -> bool {
    let last_write = state.audit_of(subject).find(|record| {
        matches!(record.actor, Actor::User(_))
            && matches!(record.event, AuditEvent::TicketOpened(_, opened) if opened == kind)
    });
    match last_write {
        Some(record) => objection.disputes(record.at),
        None => state
            .audit()
            .next()
            .is_some_and(|oldest| oldest.seq > 1 && objection.disputes(oldest.at.min(objection.at))),
    }
}

impl ObjectionStatus {
    pub(super) fn read(
        state: &RealmState,
        subject: KeyedHash,
        stored: &StoredProfile,
        has_valid_passcode: bool,
        now: Timestamp,
    ) -> Option<Self> {
        let objection = state.objection(subject, now)?;
        let disputed = state.credentials(subject).filter(|credential| objection.disputes(credential.added));
        let is_disputed = |kind| is_write_disputed(state, subject, objection, kind);
        let has_answers = matches!(stored, StoredProfile::Profile(registered) if registered.has_questions());
        Some(Self {
            at: objection.at,
            notified_at: objection.notified_at,
            locked_until: objection.lock_end(now),
            has_spared_passcode: has_valid_passcode && state.has_spared_passcode(subject, now),
            has_spared_approval: state.has_spared_approval(subject, now),
            is_lock_lifted: objection.is_lock_lifted,
            credentials: disputed.map(|credential| credential.id).collect(),
            profile: DisputedProfile {
                has_answers: has_answers && is_disputed(TicketKind::WriteProfile),
                has_address: stored.has_private_address() && is_disputed(TicketKind::WritePrivateAddress),
            },
        })
    }

    /// Whether it ends a verification of this time: the caller may have been the impostor.
    pub(super) fn ends_verification(&self, verified_at: Timestamp) -> bool {
        verified_at <= self.at
    }

    pub(super) fn bars_answers(&self) -> bool {
        self.locked_until.is_some() && self.profile.has_answers
    }

    pub(super) fn bars_credential(&self, id: CredentialId) -> bool {
        self.locked_until.is_some() && self.credentials.contains(&id)
    }

    /// A lock that has only expired does not count: nobody may have looked at the account.
    #[must_use]
    pub fn is_resolved(&self) -> bool {
        self.is_lock_lifted
            && !self.has_spared_passcode
            && !self.has_spared_approval
            && self.credentials.is_empty()
            && self.profile.is_empty()
    }

    #[must_use]
    pub fn summary(&self) -> Message {
        if self.is_resolved() {
            return MessageKey("objection-resolved").with("at", self.at);
        }
        MessageKey("objection-summary").with("at", self.at).with("notice", self.notified_at)
    }
}
