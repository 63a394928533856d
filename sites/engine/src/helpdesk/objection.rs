//! What staff see of a user's "This was not me".

use crate::locale::{Message, MessageKey};
use crate::profiles::disputed_profile::DisputedProfile;
use crate::profiles::profile_store::StoredProfile;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ticket::{Ticket, TicketKind, TicketResult, TicketState};
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;

#[derive(Clone, Serialize)]
pub struct ObjectionStatus {
    at: Timestamp,
    notified_at: Timestamp,
    pub locked_until: Option<Timestamp>,
    /// The suspended credentials.
    pub credentials: Vec<CredentialId>,
    /// Whether a passcode from before the objection still works. Only an objection that was stored at feature level 9 has spared one, or an approval.
    pub has_spared_passcode: bool,
    pub has_spared_approval: bool,

    #[serde(skip)]
    pub profile: DisputedProfile,
    /// The names of suspended methods that the realm cannot remove.
    #[serde(skip)]
    pub outside_methods: Vec<Message>,
    #[serde(skip)]
    pub is_clearable: bool,
    /// Whether the password is known to have been replaced since.
    #[serde(skip)]
    pub has_new_password: bool,
}

fn outside_method_name(method: &MethodId) -> Option<Message> {
    match method {
        MethodId::DirectoryNumber => Some(MessageKey("credential-phone").into()),
        MethodId::WorkAddress => Some(MessageKey("off-email-code").into()),
        MethodId::RecordedContact => Some(MessageKey("contact-name").into()),
        MethodId::External(factor) => Some(factor.clone().into()),
        MethodId::Credential(..) | MethodId::Answers | MethodId::PrivateAddress => None,
    }
}

impl ObjectionStatus {
    pub(super) fn read(
        state: &RealmState,
        subject: KeyedHash,
        record: &UserRecord,
        stored: &StoredProfile,
        has_valid_passcode: bool,
        now: Timestamp,
    ) -> Option<Self> {
        let objection = state.objection(subject, now)?;
        let suspended = state.suspended_methods(subject);
        let disputed =
            state.credentials(subject).filter(|credential| suspended.contains(&(*credential).into()));
        // A password that must be changed has no date.
        let is_later_reset = |ticket: &Ticket| {
            ticket.subject == subject
                && ticket.kind == TicketKind::Reset
                && matches!(ticket.state, TicketState::Closed { result: TicketResult::Done, at } if at >= objection.at)
        };
        Some(Self {
            has_new_password: record.password_set.is_some_and(|set| set > objection.at)
                || state.tickets().any(is_later_reset),
            outside_methods: suspended.iter().filter_map(outside_method_name).collect(),
            is_clearable: state.has_open_objection(subject, now),
            at: objection.at,
            notified_at: objection.notified_at,
            locked_until: objection.lock_end(now),
            has_spared_passcode: has_valid_passcode && state.has_spared_passcode(subject, now),
            has_spared_approval: state.has_spared_approval(subject, now),
            credentials: disputed.map(|credential| credential.id).collect(),
            profile: DisputedProfile {
                has_answers: stored.has_answers() && suspended.contains(&MethodId::Answers),
                has_address: stored.has_private_address() && suspended.contains(&MethodId::PrivateAddress),
            },
        })
    }

    /// A lock that has only expired does not count: nobody may have looked at the account.
    #[must_use]
    pub fn is_resolved(&self) -> bool {
        !self.is_clearable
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

/// An open objection as administrators see it.
pub struct OpenObjection {
    pub summary: Message,
    pub profile: DisputedProfile,
    /// The names of the suspended methods that the realm cannot remove.
    pub other_methods: Vec<Message>,
    pub revoked_tokens: Vec<String>,
}

impl OpenObjection {
    #[must_use]
    pub fn read(state: &RealmState, subject: KeyedHash, now: Timestamp) -> Option<Self> {
        let objection = state.objection(subject, now).filter(|_| state.has_open_objection(subject, now))?;

        Some(Self {
            summary: MessageKey("objection-summary")
                .with("at", objection.at)
                .with("notice", objection.notified_at),
            profile: DisputedProfile::from_state(state, subject),
            revoked_tokens: state.disputed_tokens(subject).to_vec(),
            other_methods: state.suspended_methods(subject).iter().filter_map(outside_method_name).collect(),
        })
    }
}
