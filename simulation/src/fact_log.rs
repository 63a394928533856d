//! The ledger records what users, sites and the directory do, in order. The invariants judge these facts. They are recorded where
//! things really happen: at the directory, at a mail server, at a node's consensus port, and in a user's browser. The ledger does not
//! know how the sites decide.

use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::email::EmailClaim;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::{AttemptId, BulkTaskId, EmailId, KeyedHash, NodeId, TicketId};
use passquorum_domain::types::time::Timestamp;
use passquorum_offline::code::{Challenge, ResponseCode};
use passquorum_offline::keys::{PublicKey, SecretKey};
use passquorum_offline::pairing::PairingKey;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Every typed secret contains this mark, so that one search finds all of them.
pub const SECRET_MARKER: &str = "zqmarkqz";

/// A change of one user in the directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AppliedChange {
    /// A new password, set without the old one.
    Reset(String),
    /// A new password, set with the old one.
    Replaced(String),
    /// The lockout was cleared.
    Unlocked,
    /// The account was enabled.
    Enabled,
    /// The password must be changed at the next logon.
    MustChange,
    /// The profile attribute was written.
    Profile,
}

/// The change that a user requested with a form.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestedChange {
    Password(String),
    Unlock,
    Profile,
}

/// The outcome that a page reported to the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UserOutcome {
    Done,
    /// The change may have been made.
    Unknown,
    /// The change was not made, for this reason.
    Failed(String),
    /// No outcome: there was no answer, or another page came.
    Nothing,
}

/// A run of a workflow in one browser, from the first page to the last.
pub type RunNumber = u32;

/// A proof that can be used once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OneTimeProof {
    /// A code by email.
    Code(String),
    /// A passcode of the helpdesk.
    Passcode(String),
    /// A code, signature or response of a factor.
    Factor(String),
}

/// A computer that has enrolled with one key of the realm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EnrolledLaptop {
    pub guid: ObjectGuid,
    pub realm: PublicKey,
}

impl EnrolledLaptop {
    #[must_use]
    pub fn key(self) -> SecretKey {
        SecretKey::from_bytes([self.guid.0[0]; 32])
    }

    #[must_use]
    pub fn pairing(self) -> Option<PairingKey> {
        PairingKey::for_computer(uuid::Uuid::from_bytes_le(self.guid.0), &self.key(), &self.realm).ok()
    }
}

/// One recorded event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fact {
    /// The cluster confirmed to a node that an attempt is counted.
    AttemptCounted(NodeId, AttemptId, KeyedHash),
    /// A node reported the result of an attempt.
    AttemptChecked(NodeId, AttemptId, KeyedHash, bool),
    /// A node requested to end a lock.
    LockoutLifted(KeyedHash),
    /// The cluster confirmed to a node that a ticket is open.
    TicketOpened(NodeId, TicketId, KeyedHash, TicketKind),
    /// A node sent a change to the directory. The place of this fact identifies the change.
    ChangeSent(NodeId, ObjectGuid),
    /// The directory made the change whose [`Fact::ChangeSent`] is at this place.
    ChangeApplied(usize, ObjectGuid, AppliedChange),
    /// A visitor typed the right secrets of this user.
    Proved(RunNumber, ObjectGuid),
    /// A user submitted a form that requests a change.
    ChangeRequested(RunNumber, RequestedChange),
    /// A page reported the outcome to the user.
    OutcomeReported(RunNumber, RequestedChange, UserOutcome),
    /// In a run, a node asked the cluster to count an attempt for this user. So the run belongs to this user.
    RunSubject(RunNumber, KeyedHash),
    /// In a run, a node asked the cluster to store a code for this user. Has the code if it is sent by email.
    CodeGenerated(RunNumber, KeyedHash, Option<String>),
    /// The cluster confirmed to a node that it stores a code for this user. Has the id of the email, if there is one.
    CodeStored(KeyedHash, Option<EmailId>),
    /// An operator assigned a passcode to this user and read it out.
    PasscodeIssued(ObjectGuid, String),
    /// In a run, a visitor got access with this proof.
    ProofAccepted(RunNumber, OneTimeProof),
    /// In a run, a visitor read that this proof is wrong.
    ProofRejected(RunNumber, OneTimeProof),
    /// An outside service got a request for this. The number is the same only for copies of one packet.
    ServiceCalled(String, u128),
    /// The cluster accepted a code by email of this user for the second time.
    CodeAcceptedAgain(KeyedHash),
    /// The cluster accepted a passcode of this user for the second time.
    PasscodeAcceptedAgain(KeyedHash),
    /// The cluster confirmed to a node that a run of this user has ended.
    RunEnded(KeyedHash),
    /// An attacker requested this change with a copy of an ended run.
    RequestedAfterEnd(RunNumber, RequestedChange),
    /// A node asked the cluster to queue an email. Has its id and its `Message-ID`.
    EmailProposed(EmailId, String),
    /// The cluster confirmed to a node that an email is queued.
    EmailQueued(EmailId),
    /// The cluster gave a node the exclusive claim to send an email, from this time on.
    EmailClaimed(EmailId, Timestamp, EmailClaim),
    /// A node said at this time that it no longer needs its prolonged claim.
    ClaimReleased(EmailId, Timestamp, EmailClaim),
    /// A node offered an email to a server. Has the server's name and the `Message-ID`.
    DeliveryAttempted(String, String),
    /// A mail server accepted the email with this `Message-ID`.
    EmailDelivered(String),
    /// A run of this user began with a challenge of this computer.
    Challenged { run: RunNumber, user: ObjectGuid, laptop: EnrolledLaptop, challenge: Challenge },
    /// In a run, a user sent this new password and read this response.
    Responded(RunNumber, String, ResponseCode),
    /// The cluster confirmed to a node that it remembers a new password of this user.
    PasswordRecorded(KeyedHash),
    /// An administrator is about to request a bulk task.
    BulkRequested { id: BulkTaskId, users: Vec<ObjectGuid>, needs_approval: bool },
    /// Another administrator is about to approve it.
    BulkApproved(BulkTaskId),
}

#[derive(Debug, Default)]
pub struct FactLog(Mutex<Vec<Fact>>);

impl FactLog {
    /// Records a fact and returns its place.
    pub fn note(&self, fact: Fact) -> usize {
        let mut facts = self.lock();
        facts.push(fact);
        facts.len() - 1
    }

    /// All facts so far.
    #[must_use]
    pub fn facts(&self) -> Vec<Fact> {
        self.lock().clone()
    }

    /// The latest password of a user at a moment when the cluster had confirmed to remember all of their new ones.
    #[must_use]
    pub fn remembered(&self, user: ObjectGuid, subject: KeyedHash) -> Option<String> {
        let facts = self.lock();
        let mut unconfirmed = 0_u32;
        let mut passwords = Vec::new();
        let mut confirmed = 0;
        for fact in facts.iter() {
            match fact {
                Fact::ChangeApplied(_, guid, AppliedChange::Reset(new) | AppliedChange::Replaced(new))
                    if *guid == user =>
                {
                    unconfirmed += 1;
                    passwords.push(new);
                }
                Fact::PasswordRecorded(of) if *of == subject => unconfirmed = unconfirmed.saturating_sub(1),
                _ => continue,
            }
            if unconfirmed == 0 {
                confirmed = passwords.len();
            }
        }
        // The realm may forget an old one.
        let index = confirmed.checked_sub(1).filter(|index| passwords.len() - index < 10)?;
        passwords.get(index).copied().cloned()
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Fact>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Everything that the invariants judge at the end of a run.
pub struct InvariantInput {
    pub facts: Vec<Fact>,
    /// The key of each user's counters and tickets.
    pub subjects: BTreeMap<ObjectGuid, KeyedHash>,
    /// The final state of all nodes.
    pub state: Arc<RealmState>,
    /// The number of wrong attempts that lock a user.
    pub threshold: u32,
}

impl InvariantInput {
    /// Whether the visitor of a run had typed the secrets of a user before a place.
    #[must_use]
    pub fn had_proved(&self, run: RunNumber, guid: ObjectGuid, before: usize) -> bool {
        self.facts.iter().take(before).any(|fact| *fact == Fact::Proved(run, guid))
    }

    /// All changes that were made, each with its place, the place where it was sent, the user and the change.
    pub fn changes(&self) -> impl Iterator<Item = (usize, usize, ObjectGuid, &AppliedChange)> {
        self.facts.iter().enumerate().filter_map(|(index, fact)| match fact {
            Fact::ChangeApplied(sent, guid, change) => Some((index, *sent, *guid, change)),
            _ => None,
        })
    }
}

impl AppliedChange {
    /// Whether the change is the requested one.
    #[must_use]
    pub fn fulfils(&self, wish: &RequestedChange) -> bool {
        match (self, wish) {
            (Self::Reset(new) | Self::Replaced(new), RequestedChange::Password(wished)) => new == wished,
            (Self::Unlocked, RequestedChange::Unlock) | (Self::Profile, RequestedChange::Profile) => true,
            _ => false,
        }
    }
}
