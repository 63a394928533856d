//! Commands that commit together, so that a user waits for one round of consensus instead of several.

use super::Action;
use crate::authentication::grant::MethodId;
use crate::authentication::lockout::AttemptTarget;
use crate::authentication::revocation::RevocationMark;
use crate::authentication::session::SessionId;
use crate::state::RealmState;
use crate::state::audit::Actor;
use crate::types::document::JsonDocument;
use crate::types::ids::{CredentialId, KeyedHash, RequestId, Revision, TicketId};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Each step is applied, audited and remembered as a command of its own. The first that is refused is the last.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sequence {
    /// If it does not hold, no step is applied.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub premise: Option<Premise>,
    pub steps: Vec<SequenceStep>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SequenceStep {
    pub request: RequestId,
    pub actor: Actor,
    pub detail: Option<Sealed>,
    pub action: Action,
}

/// What a node's own state said about a run when the node took a step of it. It stands in for a linearizable read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Premise {
    run: RunKeys,
    facts: RunFacts,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunKeys {
    pub subject: KeyedHash,
    /// Under these the realm remembers that the run was left or finished.
    pub sessions: [SessionId; 2],
    /// The step's own.
    pub ticket: TicketId,
    /// Locks are judged at this time.
    pub at: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct RunFacts {
    revision: Option<Revision>,
    has_ended: bool,
    has_ticket: bool,
    revocation: RevocationMark,
    suspended: BTreeSet<MethodId>,
    /// By attempts, by an administrator, and by an objection.
    locks: [Option<Timestamp>; 3],
    has_objection: bool,
    /// Each with its last use.
    credentials: Vec<(CredentialId, Option<Timestamp>)>,
    had_factor: bool,
    has_contact: bool,
    claimed_groups: usize,
}

impl RealmState {
    #[must_use]
    pub fn premise(&self, run: RunKeys) -> Premise {
        let RunKeys { subject, sessions, ticket, at } = run;
        let counter = self.counter(AttemptTarget::User(subject));
        let facts = RunFacts {
            revision: self.config().map(|config| config.revision),
            has_ended: sessions.into_iter().any(|session| self.is_session_ended(session)),
            has_ticket: self.ticket(ticket).is_some(),
            revocation: self.party(subject).mark,
            suspended: self.suspended_methods(subject),
            locks: [
                counter.and_then(|counter| counter.lock_end(at)),
                counter.and_then(|counter| counter.admin_lock_end(at)),
                self.objection_lock_end(subject, at),
            ],
            has_objection: self.has_open_objection(subject, at),
            credentials: self
                .credentials(subject)
                .map(|credential| (credential.id, credential.last_used))
                .collect(),
            had_factor: self.ever_had_factor(subject),
            has_contact: self.serving_contact(subject, at).is_some(),
            claimed_groups: self.claimed_groups(subject, at).len(),
        };
        Premise { run, facts }
    }
}

impl Premise {
    #[must_use]
    pub fn holds(&self, state: &RealmState) -> bool {
        state.premise(self.run) == *self
    }
}

impl From<Sequence> for Action {
    fn from(sequence: Sequence) -> Self {
        Self::Sequence(Box::new(JsonDocument(sequence)))
    }
}

impl Action {
    /// The steps of a sequence, or else the action itself. None has its promised emails.
    pub fn parts(&self) -> impl Iterator<Item = &Self> {
        let (steps, own) = match self {
            Self::Sequence(sequence) => (sequence.0.steps.as_slice(), None),
            _ => (&[][..], Some(self)),
        };
        steps.iter().map(|step| &step.action).chain(own).map(Self::bare)
    }

    /// The leader checks no size for these, and their effect is at most a verdict.
    #[must_use]
    pub fn may_be_step(&self) -> bool {
        matches!(
            self.bare(),
            Self::CountAttempt { .. }
                | Self::CountMethodAttempt(_)
                | Self::CountNamedAttempt(_)
                | Self::DecideAttempt { .. }
                | Self::DecideMethodAttempt { .. }
                | Self::DecideNamedAttempt { .. }
                | Self::TakeBackAttempts { .. }
                | Self::UseCredential { .. }
                | Self::SpendPasscode { .. }
                | Self::SpendMailCode { .. }
                | Self::SpendMailCodeAfterProof { .. }
                | Self::OpenTicket { .. }
                | Self::CloseTicket { .. }
                | Self::RevokeProofs { .. }
                | Self::RememberPasswords { .. }
                | Self::FinishRun { .. }
        )
    }
}
