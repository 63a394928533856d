//! The ledger records what users, sites and the directory do, in order. The invariants judge these facts. They are recorded where
//! things really happen: at the directory, at a mail server, at a node's consensus port, and in a user's browser. The ledger does not
//! know how the sites decide.

use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::mail::MailClaim;
use passquorum_domain::state::State;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::{AttemptId, BulkTaskId, KeyedHash, MailId, NodeId, TicketId};
use passquorum_domain::types::time::Timestamp;
use passquorum_offline::code::{Challenge, Response};
use passquorum_offline::keys::{PublicKey, SecretKey};
use passquorum_offline::pairing::Pairing;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Every typed secret contains this mark, so that one search finds all of them.
pub const MARK: &str = "zqmarkqz";

/// A change of one user in the directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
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
pub enum Wish {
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
pub type Run = u32;

/// A proof that can be used once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Proof {
    /// A code by mail.
    Code(String),
    /// A passcode of the helpdesk.
    Passcode(String),
    /// A code, signature or response of a factor.
    Factor(String),
}

/// A computer that has enrolled with one key of the realm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Laptop {
    pub guid: ObjectGuid,
    pub realm: PublicKey,
}

impl Laptop {
    #[must_use]
    pub fn key(self) -> SecretKey {
        SecretKey::from_bytes([self.guid.0[0]; 32])
    }

    #[must_use]
    pub fn pairing(self) -> Option<Pairing> {
        Pairing::at_computer(uuid::Uuid::from_bytes_le(self.guid.0), &self.key(), &self.realm).ok()
    }
}

/// One recorded event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fact {
    /// The cluster confirmed to a node that an attempt is counted.
    Counted(NodeId, AttemptId, KeyedHash),
    /// A node reported the result of an attempt.
    Checked(NodeId, AttemptId, KeyedHash, bool),
    /// A node requested to end a lock.
    Lifted(KeyedHash),
    /// The cluster confirmed to a node that a ticket is open.
    Opened(NodeId, TicketId, KeyedHash, TicketKind),
    /// A node sent a change to the directory. The place of this fact identifies the change.
    Sent(NodeId, ObjectGuid),
    /// The directory made the change whose [`Fact::Sent`] is at this place.
    Made(usize, ObjectGuid, Change),
    /// A visitor typed the right secrets of this user.
    Proved(Run, ObjectGuid),
    /// A user submitted a form that requests a change.
    Asked(Run, Wish),
    /// A page reported the outcome to the user.
    Answered(Run, Wish, UserOutcome),
    /// In a run, a node asked the cluster to count an attempt for this user. So the run belongs to this user.
    About(Run, KeyedHash),
    /// In a run, a node asked the cluster to store a code for this user. Has the code if it is sent by mail.
    CodeMade(Run, KeyedHash, Option<String>),
    /// The cluster confirmed to a node that it stores a code for this user. Has the id of the mail, if there is one.
    CodeKept(KeyedHash, Option<MailId>),
    /// An operator assigned a passcode to this user and read it out.
    ReadOut(ObjectGuid, String),
    /// In a run, a visitor got access with this proof.
    LetIn(Run, Proof),
    /// In a run, a visitor read that this proof is wrong.
    TurnedAway(Run, Proof),
    /// An outside service got a request for this. The number is the same only for copies of one packet.
    Requested(String, u128),
    /// The cluster accepted a code by mail of this user for the second time.
    CodeTakenAgain(KeyedHash),
    /// The cluster accepted a passcode of this user for the second time.
    PasscodeTakenAgain(KeyedHash),
    /// The cluster confirmed to a node that a run of this user has ended.
    Ended(KeyedHash),
    /// An attacker requested this change with a copy of an ended run.
    AskedAfterEnd(Run, Wish),
    /// A node asked the cluster to queue a mail. Has its id and its `Message-ID`.
    Posted(MailId, String),
    /// The cluster confirmed to a node that a mail is queued.
    Queued(MailId),
    /// The cluster gave a node the exclusive claim to send a mail, from this time on.
    Claimed(MailId, Timestamp, MailClaim),
    /// A node said at this time that it no longer needs its prolonged claim.
    GaveBack(MailId, Timestamp, MailClaim),
    /// A node offered a mail to a server. Has the server's name and the `Message-ID`.
    Offered(String, String),
    /// A mail server accepted the mail with this `Message-ID`.
    Delivered(String),
    /// A run of this user began with a challenge of this computer.
    Challenged { run: Run, user: ObjectGuid, laptop: Laptop, challenge: Challenge },
    /// In a run, a user sent this new password and read this response.
    Responded(Run, String, Response),
    /// The cluster confirmed to a node that it remembers a new password of this user.
    Remembered(KeyedHash),
    /// An administrator is about to request a bulk task.
    BulkRequested { id: BulkTaskId, users: Vec<ObjectGuid>, needs_approval: bool },
    /// Another administrator is about to approve it.
    BulkApproved(BulkTaskId),
}

#[derive(Debug, Default)]
pub struct Ledger(Mutex<Vec<Fact>>);

impl Ledger {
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
                Fact::Made(_, guid, Change::Reset(new) | Change::Replaced(new)) if *guid == user => {
                    unconfirmed += 1;
                    passwords.push(new);
                }
                Fact::Remembered(of) if *of == subject => unconfirmed = unconfirmed.saturating_sub(1),
                _ => continue,
            }
            if unconfirmed == 0 {
                confirmed = passwords.len();
            }
        }
        // The realm may forget an old one.
        let place = confirmed.checked_sub(1).filter(|place| passwords.len() - place < 10)?;
        passwords.get(place).copied().cloned()
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Fact>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Everything that the invariants judge at the end of a run.
pub struct Evidence {
    pub facts: Vec<Fact>,
    /// The key of each user's counters and tickets.
    pub subjects: BTreeMap<ObjectGuid, KeyedHash>,
    /// The final state of all nodes.
    pub state: Arc<State>,
    /// The number of wrong attempts that lock a user.
    pub threshold: u32,
}

impl Evidence {
    /// Whether the visitor of a run had typed the secrets of a user before a place.
    #[must_use]
    pub fn had_proved(&self, run: Run, guid: ObjectGuid, before: usize) -> bool {
        self.facts.iter().take(before).any(|fact| *fact == Fact::Proved(run, guid))
    }

    /// All changes that were made, each with its place, the place where it was sent, the user and the change.
    pub fn changes(&self) -> impl Iterator<Item = (usize, usize, ObjectGuid, &Change)> {
        self.facts.iter().enumerate().filter_map(|(place, fact)| match fact {
            Fact::Made(sent, guid, change) => Some((place, *sent, *guid, change)),
            _ => None,
        })
    }
}

impl Change {
    /// Whether the change is the requested one.
    #[must_use]
    pub fn fulfils(&self, wish: &Wish) -> bool {
        match (self, wish) {
            (Self::Reset(new) | Self::Replaced(new), Wish::Password(wished)) => new == wished,
            (Self::Unlocked, Wish::Unlock) | (Self::Profile, Wish::Profile) => true,
            _ => false,
        }
    }
}
