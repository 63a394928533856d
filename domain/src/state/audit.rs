//! The audit window: the latest records, each chained to the one before by SHA-256, so that a gap or an edit shows.
//!
//! Names of users are sealed in [`AuditRecord::detail`] or kept as keyed hashes: a node without keys cannot read
//! them.

mod erasure;
mod flat;
mod group;

pub use erasure::ErasedNotes;
pub use flat::{EventOutcome, FlatRecord};

use crate::authentication::call::CallEvent;
use crate::authentication::credential::CredentialKind;
use crate::authentication::exchange::ExchangeKind;
use crate::email::EmailResult;
use crate::state::approval::ApprovalEvent;
use crate::state::backups::BackupEvent;
use crate::state::ca_rotation::CaEvent;
use crate::state::contact::ContactEvent;
use crate::state::controllers::EnforcementStatus;
use crate::state::daily_task::DailyTask;
use crate::state::drill::DrillName;
use crate::state::instance::NodeRole;
use crate::state::label::LabelKey;
use crate::state::outcome::Rejection;
use crate::state::placement::PlacementChange;
use crate::state::ticket::{TicketKind, TicketResult};
use crate::types::address::HostPort;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{
    ApiTokenId, BulkTaskId, ConnectionId, EmailId, JoinTokenId, KeyedHash, NodeId, PolicyId, Revision,
    TicketId, WebhookId,
};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// Who did something.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    /// The realm itself: the leader's sweeps.
    Realm,
    /// Someone on a node's host with access to its local socket.
    LocalOperator(NodeId),
    /// The holder of an API token.
    ApiToken(ApiTokenId),
    /// The holder of a join token.
    JoinToken(JoinTokenId),
    /// A visitor who has not proved their identity.
    Anonymous,
    /// A user of the Self-Service site, by keyed hash of the `objectGUID`.
    User(KeyedHash),
    /// An operator of the Helpdesk site.
    Helpdesk(KeyedHash),
    /// An administrator.
    Administrator(KeyedHash),
}

/// What happened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AuditEvent {
    /// The realm was created.
    RealmCreated,
    /// A join token was created for a role.
    JoinTokenCreated(JoinTokenId, NodeRole),
    /// A node was admitted.
    NodeAdmitted(NodeId, NodeRole),
    /// A node's role changed.
    NodeRoleChanged(NodeId, NodeRole),
    /// A node was removed.
    NodeRemoved(NodeId),
    /// An API token was created.
    ApiTokenCreated(ApiTokenId),
    /// An API token was revoked.
    ApiTokenRevoked(ApiTokenId),
    /// The configuration changed to this revision.
    ConfigChanged(Revision),
    /// A label was written.
    LabelWritten(LabelKey, u64),
    /// A label was removed.
    LabelRemoved(LabelKey),
    /// An attempt was counted.
    AttemptCounted {
        /// Attempts left before the lock.
        remaining: u32,
    },
    /// An attempt was right.
    AttemptSucceeded,
    /// An attempt was wrong.
    AttemptFailed,
    /// A lock was lifted.
    LockLifted,
    /// A ticket was opened.
    TicketOpened(TicketId, TicketKind),
    /// A ticket was closed.
    TicketClosed(TicketId, TicketResult),
    /// Someone signed in to a site.
    SignedIn(Site),
    /// A sign-in was refused.
    SignInRefused(Site),
    /// A user whose policy does not serve them, or who could not be found, requested a workflow.
    NotServed(Site),
    /// A change of a policy or connection was previewed and refused before it was proposed.
    ConfigRefused(Option<PolicyId>, Option<ConnectionId>),
    /// A command was refused.
    Refused(Rejection),
    /// Leadership was moved on request.
    LeadershipTransferred(NodeId),
    /// The removal of a node was decided.
    NodeLeaving(NodeId),
    /// A join token was created for a node that replaces another one.
    ReplacementTokenCreated(JoinTokenId, NodeId),
    /// A node's cluster address changed.
    NodeMoved(NodeId),
    /// A node's site URL changed.
    SiteUrlChanged(NodeId),
    /// A backup was started; the detail has its recipient.
    BackupBegun,
    /// The configuration was exported with its passwords; the detail has the recipient.
    ConfigExported,
    /// A new cluster began with a backup.
    RealmRestored {
        epoch: u32,
        /// The log index of the backup.
        index: u64,
    },
    /// A new cluster began with what one node still had after the others were lost.
    RealmRecovered {
        epoch: u32,
        /// The log index that the node had.
        index: u64,
    },
    /// A node got a certificate with this expiry time.
    NodeCertified(NodeId, Timestamp),
    /// A new data key was given to the key-holding nodes.
    KeyRotationBegun(u32),
    /// The realm seals under this data key from now on.
    KeyInUse(u32),
    /// An older data key was removed from the wraps.
    KeyRetired(u32),
    /// The realm runs at this feature level from now on.
    LevelRaised(FeatureLevel),
    /// A drill was started on the live realm.
    DrillBegun {
        drill: DrillName,
    },
    /// A drill on the live realm ended.
    DrillEnded {
        drill: DrillName,
        /// Whether the realm recovered as it should.
        ok: bool,
    },
    /// A task over many profiles was started; the detail has the users.
    ProfilesBegun(ProfileTask),
    /// A task over many profiles ended.
    ProfilesEnded {
        task: ProfileTask,
        /// Profiles that were changed.
        changed: u64,
        /// Profiles that could not be processed.
        failed: u64,
    },
    /// A task is about to change this person's profile.
    ProfileTaken(ProfileTask),
    /// A service connection point was removed by hand; the detail names it.
    PointRemoved,
    /// The container of the realm's mirror was removed, so that the leader creates it again.
    MirrorRebuilt,
    /// A passcode was assigned to a user.
    PasscodeAssigned {
        /// When it expires.
        until: Timestamp,
    },
    /// A user used a passcode.
    PasscodeSpent,
    /// A task is about to change these users' profiles. This is one record for all of them, since a task may
    /// cover more users than the window has records.
    ProfilesTaken {
        task: ProfileTask,
        /// The users, by keyed hash of the `objectGUID`.
        people: Vec<KeyedHash>,
    },
    /// A user's profile was not accepted, since another program had written it.
    ProfileRewritten,
    /// An email was put into the outbox.
    MailQueued(EmailId),
    /// An email was closed.
    MailClosed(EmailId, EmailResult),
    /// An operator has verified a caller.
    CallerVerified {
        /// When the verification expires for this operator.
        until: Timestamp,
    },
    /// An operator is about to see answers of a user.
    AnswersShown {
        answers: u32,
    },
    /// A code was created, and sent by email if the visitor is a user.
    MailCodeSent {
        /// When it expires.
        until: Timestamp,
    },
    /// A user used a code that was sent by email.
    MailCodeSpent,
    /// A user chose their notifications by email.
    NotificationsChosen,
    /// An administrator tried a workflow of this policy for a user, without changing anything.
    WorkflowRehearsed(PolicyId),
    /// A signed-in user requested something that their roles do not permit.
    AccessRefused(Site),
    /// An operator requested an immediate run of a daily task.
    DailyTaskAsked(DailyTask),
    /// A daily task emailed these users. There is one record per step.
    PeopleReminded {
        task: DailyTask,
        people: Vec<KeyedHash>,
    },
    /// A daily task ended.
    DailyTaskEnded {
        task: DailyTask,
        /// How many users it emailed or counted.
        people: u64,
    },
    /// A visitor searched for users by name.
    PeopleSearched,
    /// Workflows of this policy were signed for another realm; the detail names them.
    WorkflowsExported(PolicyId),
    /// A session on a site ended early: the user signed out, or left a task.
    SessionEnded(Site),
    /// A join token was revoked.
    JoinTokenRevoked(JoinTokenId),
    /// An email that was set aside is to be tried again.
    MailReleased(EmailId),
    /// A user registered a credential.
    CredentialAdded(CredentialKind),
    /// A credential was removed or replaced.
    CredentialRemoved(CredentialKind),
    /// A credential proved its user's identity.
    CredentialUsed(CredentialKind),
    /// A node began an exchange. For an unknown name it sends no message.
    ExchangeBegun(ExchangeKind),
    /// An outside service gave no usable answer; the detail has the cause.
    ExchangeFailed(ExchangeKind),
    /// An operator has verified a caller without any method; the detail has the operator's reason.
    CallerVerifiedAnotherWay {
        /// When the verification expires for this operator.
        until: Timestamp,
    },
    /// A password policy in shadow mode would have refused a new password; the detail names the rules.
    PasswordWouldBeRefused(PolicyId),
    /// The leader has found a domain controller in another state than before.
    ControllerChanged {
        controller: String,
        enforcement: EnforcementStatus,
    },
    /// The realm has a new key for offline reset, with this fingerprint.
    OfflineKeyMade(String),
    OfflineKeyRetired(String),
    /// A computer gets no more responses; the detail names it.
    ComputerRevoked,
    ComputerReinstated,
    /// A response for a user's computer was made; the detail names the computer.
    ChallengeAnswered,
    /// A user or an operator got no response; the detail says why.
    ChallengeRefused,
    /// An administrator read or exported a report with names, or the realm emailed one; the detail names it.
    ReportRead,
    /// An administrator erased a user's personal data from the history. Each store does so when it gets this record.
    PersonErased,
    /// The history was copied to another database; the detail names it.
    HistoryMoved,
    /// An administrator made this record to test a webhook.
    WebhookTested(WebhookId),
    /// An operator made another link to the set-up in the browser.
    SetupLinkMade,
    /// An administrator requested a bulk task; the detail has the reason, the measures and the selection.
    BulkTaskRequested {
        task: BulkTaskId,
        users: u32,
    },
    BulkTaskApproved(BulkTaskId),
    BulkTaskStopped(BulkTaskId),
    BulkTaskEnded {
        task: BulkTaskId,
        /// The users who had a problem in the directory.
        failed: u32,
    },
    /// A bulk task locked a user.
    SelfServiceLocked {
        until: Timestamp,
    },
    /// A bulk task made a user change the password at the next logon, or tried to.
    PasswordChangeForced(TicketResult),
    /// A bulk task removed a user's profile, or tried to.
    Unregistered(TicketResult),
    /// An unused passcode was withdrawn, or ended with the user's other proofs.
    PasscodeWithdrawn,
    /// An operator typed a new password that the user has or had before.
    EarlierPasswordTyped,
    /// A RADIUS server began or ceased to accept decoys.
    RadiusServerChanged {
        address: HostPort,
        fails_open: bool,
    },
    /// A new employee got a link for their first password; the detail names the sender and the address.
    FirstPasswordLinkSent {
        from: Timestamp,
        until: Timestamp,
    },
    FirstPasswordLinkUsed,
    /// A self-test is about to create its users; the detail names the OU and the account that creates them.
    SelfTestBegun,
    SelfTestEnded {
        /// Whether it ran to its end, and no check failed.
        ok: bool,
    },
    /// The leader has recorded which directory owns each id; the detail counts the ids that several hold.
    IdOwnersRecorded,
    /// A user no longer counts as staff by an issuer's claim.
    ClaimedStaffForgotten,
    /// An operator has accepted a rollback of the voters, which voided the codes and tokens.
    RollbackVoided,
    /// The leader has undone another writer's change in the directory; the detail says what it found.
    OutsideChangeRepaired,
    NodePlaced(NodeId, PlacementChange),
    Backup(BackupEvent),
    CaRotation(CaEvent),
    /// The link "This was not me" has locked the user's self-service.
    Objected {
        until: Timestamp,
    },
    Approval(ApprovalEvent),
    Call(CallEvent),
    ObjectionCleared,
    ObjectAdopted,
    /// A census found a user under a new logon name; the detail is the former one.
    UserRenamed,
    /// An administrator let a shorter retention apply at once. Recording it ends the hold.
    RetentionHoldEnded,
    /// An erasure has found the person's name in these records of others.
    NotesErased(ErasedNotes),
    Contact(ContactEvent),
    /// The user's password was reset in the directory at this time, and not by the realm.
    ResetElsewhere {
        at: Timestamp,
    },
    /// An administrator has accepted that users can no longer reset.
    LossesAccepted,
    /// An unlock without an operator was refused; the detail has the cause.
    UnlockRefused,
}

/// What is done to many profiles.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProfileTask {
    /// They are moved to the present attribute and sealed under the present key.
    Migrate,
    /// They are removed.
    Unregister,
    /// They are created from answers that an administrator provides.
    Import,
    /// They are migrated, and those that another program wrote are accepted.
    AcceptRewritten,
}

/// A site of the product.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Site {
    SelfService,
    Helpdesk,
    Admin,
}

/// SHA-256 of a record and the hash before it.
pub type ChainHash = [u8; 32];

/// One audit record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditRecord {
    /// Counts from 1 without a gap.
    pub seq: u64,
    /// The time on the proposing node's clock.
    pub at: Timestamp,
    pub actor: Actor,
    pub event: AuditEvent,
    /// The user whom it concerns, by keyed hash of the `objectGUID`.
    pub subject: Option<KeyedHash>,
    /// Details that only key holders can read, such as names and addresses.
    pub detail: Option<Sealed>,
    /// Hash of the record before; zeros for the first.
    pub previous: ChainHash,
    /// Hash of this record.
    pub hash: ChainHash,
}

impl AuditRecord {
    /// Reads the pair of a record and its node. It is here so that all crates share one compiled parser of events.
    #[must_use]
    pub fn from_json_with_node(json: &[u8]) -> Option<(Self, Option<NodeId>)> {
        serde_json::from_slice(json).ok()
    }

    /// All users whom it concerns.
    pub fn subjects(&self) -> impl Iterator<Item = KeyedHash> + '_ {
        let people = match &self.event {
            AuditEvent::ProfilesTaken { people, .. }
            | AuditEvent::PeopleReminded { people, .. }
            | AuditEvent::Contact(ContactEvent::Recorded(people) | ContactEvent::Notified(people)) => {
                people.as_slice()
            }
            _ => &[],
        };
        self.subject.iter().chain(people).copied()
    }

    /// The hash that this record must have: over the previous hash and the JSON form of its other fields.
    #[must_use]
    pub fn expected_hash(&self) -> ChainHash {
        let mut hasher = Sha256::new();
        hasher.update(self.previous);
        hasher.update(self.seq.to_be_bytes());
        hasher.update(self.at.0.to_be_bytes());
        let body = (&self.actor, &self.event, &self.subject, &self.detail);
        // Serialisation cannot fail: all map keys are strings, and there are no floats. If it did, the empty body would
        // break the chain check, not hide a record.
        hasher.update(serde_json::to_vec(&body).unwrap_or_default());
        hasher.finalize().into()
    }
}

/// Verifies consecutive records. The error is the sequence number of the first one that breaks the chain.
pub fn verify_chain<'a>(records: impl IntoIterator<Item = &'a AuditRecord>) -> Result<(), u64> {
    let mut before: Option<&AuditRecord> = None;
    for record in records {
        let follows =
            before.is_none_or(|b| record.previous == b.hash && record.seq == b.seq.saturating_add(1));
        if !follows || record.hash != record.expected_hash() {
            return Err(record.seq);
        }
        before = Some(record);
    }
    Ok(())
}
