//! What can be asked of the cluster. A command carries everything that its application needs: the actor, the time,
//! new ids.

mod audited;
mod levels;
mod nodes;
mod promised_emails;
mod roles;
mod rollback;
mod sequence;
mod trust;

pub use nodes::{AdmitNode, CreateRealm, NewNode, NewWraps};
pub use promised_emails::PromisedEmails;
pub use sequence::{Premise, RunKeys, Sequence, SequenceStep};
pub use trust::{GrantStep, TrustChange};

use crate::authentication::call::CallStep;
use crate::authentication::credential::{Credential, CredentialChange, CredentialUse, ResealedCredential};
use crate::authentication::email_code::NewEmailCode;
use crate::authentication::email_code::SealedEmail;
use crate::authentication::exchange::ExchangeKind;
use crate::authentication::lockout::AttemptTarget;
use crate::authentication::method_attempt::{GuessableMethod, MethodAttempt, NamedAttempt};
use crate::authentication::objection::NewObjection;
use crate::authentication::passcode::{HelpdeskPasscode, NewLink};
use crate::authentication::password_record::LongPassword;
use crate::authentication::revocation::PasswordDate;
use crate::authentication::session::{CookieId, SessionId, StoredCookie};
use crate::config::ConfigChange;
use crate::directory::DistinguishedName;
use crate::email::{EmailClaim, EmailDeliveryError, EmailResult};
use crate::policy::scope::RoleScope;
use crate::policy::workflow::NotificationEvent;
use crate::state::allowance::AllowanceBatch;
use crate::state::approval::ApprovalChange;
use crate::state::audit::{Actor, AuditEvent, Site};
use crate::state::backups::BackupChange;
use crate::state::bulk_task::BulkStep;
use crate::state::ca_rotation::CaChange;
use crate::state::controllers::DomainStatus;
use crate::state::daily_task::{DailyTask, TaskStep};
use crate::state::id_owner::OwnerRecord;
use crate::state::instance::NodeRole;
use crate::state::known_objects::TrackingChange;
use crate::state::label::{LabelCondition, LabelKey};
use crate::state::offline::OfflineChange;
use crate::state::personal_data::PersonRemoval;
use crate::state::placement::PlacementChange;
use crate::state::recovered_codes::CodeReview;
use crate::state::ticket::{TicketKind, TicketResult};
use crate::state::token::{ApiToken, JoinToken};
use crate::state::webhook::WebhookStep;
use crate::types::address::{HostPort, SiteUrl};
use crate::types::blob::Blob;
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{
    ApiTokenId, AttemptId, BulkTaskId, ConnectionId, CredentialId, EmailId, ExchangeId, JoinTokenId,
    KeyedHash, NodeId, PolicyId, RequestId, Revision, TicketId, WebhookId,
};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// One entry of the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Command {
    /// Identifies the proposal. A retry uses the same id.
    pub request: RequestId,
    /// The proposing node's clock.
    pub at: Timestamp,
    pub actor: Actor,
    /// Sealed details for the audit record.
    pub detail: Option<Sealed>,
    pub action: Action,
}

/// What a command does.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// Creates the realm: the first command of a cluster, accepted once.
    CreateRealm(Box<CreateRealm>),
    /// Stores a join token.
    CreateJoinToken(JoinToken),
    /// Uses a join token up and registers the node that brought it.
    AdmitNode(Box<AdmitNode>),
    /// Records a role change.
    SetNodeRole(NodeId, NodeRole),
    /// Marks a node as removed and drops its key wrap.
    RemoveNode(NodeId),
    /// Stores an API token.
    CreateApiToken(ApiToken),
    /// Drops an API token.
    RevokeApiToken(ApiTokenId),
    /// Changes the configuration as [`Action::EditConfig`] does, in the compact form of the first release,
    /// which has no later fields. It is still read, but no longer written.
    ChangeConfig {
        /// The revision that the editor saw.
        base: Revision,
        change: ConfigChange,
    },
    /// Counts an attempt, before it is checked.
    CountAttempt {
        /// Fresh id.
        attempt: AttemptId,
        /// The target that it counts against.
        target: AttemptTarget,
        /// The policy whose lockout settings apply. With `None`, a source gets the realm's limit and a user the default
        /// settings.
        policy: Option<PolicyId>,
    },
    /// Reports how a counted attempt ended.
    DecideAttempt {
        attempt: AttemptId,
        /// The target that it counted against.
        target: AttemptTarget,
        /// Whether it was right.
        right: bool,
    },
    /// Lifts a lock (helpdesk).
    LiftLock(KeyedHash),
    /// Commits the intent of one directory change.
    OpenTicket {
        /// Minted when the user's session began.
        ticket: TicketId,
        /// The user.
        subject: KeyedHash,
        kind: TicketKind,
        /// The node that does the work.
        node: NodeId,
        /// How long the work may take; at most [`Action::MAX_TICKET_LIFETIME`].
        life: Span,
    },
    /// Commits the result of the directory change.
    CloseTicket {
        ticket: TicketId,
        result: TicketResult,
    },
    /// Closes overdue tickets as unknown, and drops expired entries. The leader proposes it at intervals.
    Sweep,
    /// Writes a label.
    PutLabel {
        key: LabelKey,
        /// At most [`crate::state::label::Label::MAX_VALUE_BYTES`] bytes.
        value: Blob,
        condition: LabelCondition,
    },
    /// Removes a label.
    RemoveLabel {
        key: LabelKey,
        condition: LabelCondition,
    },
    /// Writes an audit record and nothing else.
    Record {
        event: AuditEvent,
        /// The user whom it concerns.
        subject: Option<KeyedHash>,
    },
    /// Commits the decision to remove a node, before the removal starts. Any leader can complete it.
    BeginRemoval(NodeId),
    /// Stores a join token for a node that replaces another one. The other node is removed once the new one
    /// does its work.
    CreateReplacement {
        /// The token; its role is that of the replaced node.
        token: JoinToken,
        /// The replaced node.
        replaces: NodeId,
    },
    /// Changes a node's cluster address.
    MoveNode(NodeId, HostPort),
    /// Records where browsers reach a node, if the present value is still the one that the editor saw.
    SetSiteUrl {
        node: NodeId,
        /// What the editor saw.
        seen: String,
        /// The new URL.
        url: SiteUrl,
    },
    /// Records that a node gets a certificate, before it is signed.
    CertifyNode {
        node: NodeId,
        /// When the certificate expires.
        until: Timestamp,
    },
    /// Gives every remaining node that holds keys a new data key, which is not used yet.
    BeginRotation(NewWraps),
    /// Confirms that a node has a new data key. Once all have it, the realm seals under it.
    ConfirmKey {
        node: NodeId,
        generation: u32,
    },
    /// Replaces a value by the same one sealed under another key, in all its places.
    Reseal {
        /// The former sealed value.
        old: Sealed,
        /// The value sealed under the current key.
        new: Sealed,
    },
    /// Removes an older data key from the wraps for good; refused while the state needs it.
    RetireKey {
        generation: u32,
        /// The keys that are left.
        wraps: NewWraps,
    },
    /// Raises the realm to the next feature level. The proposing node has queried the nodes in `confirmed_nodes`, and
    /// each supports the level. Refused if the realm has others.
    RaiseLevel {
        from: FeatureLevel,
        to: FeatureLevel,
        /// The nodes that were queried.
        #[serde(rename = "asked")]
        confirmed_nodes: Vec<NodeId>,
    },
    /// Changes the configuration, if it still has the revision that the editor saw.
    EditConfig {
        /// The revision that the editor saw.
        base: Revision,
        change: JsonDocument<ConfigChange>,
    },
    /// Assigns a passcode to a user, which replaces any earlier one (helpdesk).
    AssignPasscode {
        /// The user.
        subject: KeyedHash,
        /// Keyed hash of the user and the text.
        secret: KeyedHash,
        /// How long it is valid; at most [`crate::authentication::passcode::Passcode::MAX_LIFETIME`].
        life: Span,
    },
    /// Spends a user's passcode if `secret` matches.
    SpendPasscode {
        /// The user.
        subject: KeyedHash,
        /// Keyed hash of the user and the typed text.
        secret: KeyedHash,
    },
    /// Puts an email into the outbox; refused if that is full.
    QueueMail {
        /// Fresh id.
        id: EmailId,
        /// The user whom it is about.
        subject: Option<KeyedHash>,
        /// The sealed [`crate::email::EmailMessage`], at most [`crate::email::QueuedEmail::MAX_CONTENT_BYTES`] bytes.
        content: Sealed,
        /// When it expires; at most [`crate::email::QueuedEmail::MAX_LIFETIME`] from now.
        not_after: Timestamp,
    },
    /// Claims an email, before a server is contacted; refused while another node has claimed it.
    ClaimMail {
        id: EmailId,
        /// The leader's term and the end of the claim.
        claim: EmailClaim,
    },
    /// Commits how an email ended.
    CloseMail {
        id: EmailId,
        result: EmailResult,
    },
    /// Replaces any code of the user by a new one, and sends it by email; refused if there were too many
    /// lately.
    SendMailCode(Box<NewEmailCode>),
    /// Spends a user's code if `secret` matches.
    SpendMailCode {
        /// The user.
        subject: KeyedHash,
        /// Keyed hash of the run, the user and the typed digits.
        secret: KeyedHash,
    },
    /// Stores which notices by email a user does not want.
    TurnOffNotifications {
        /// The user.
        subject: KeyedHash,
        /// The complete set, which replaces the stored one.
        events: BTreeSet<NotificationEvent>,
    },
    /// A step of a daily task.
    DailyTask {
        task: DailyTask,
        step: TaskStep,
    },
    /// Advances a webhook's position in the audit, or records why delivery failed. Writes no audit record.
    MoveWebhook {
        webhook: WebhookId,
        /// The position that the proposing node saw.
        from: u64,
        /// The result for the records after that position.
        step: WebhookStep,
    },
    /// Ends a session early. Does nothing if it has ended already.
    EndSession {
        session: SessionId,
        site: Site,
        /// The user, if known.
        subject: Option<KeyedHash>,
        /// The session's original expiry time; at most [`SessionId::MAX_LIFETIME`] from now.
        until: Timestamp,
    },
    /// Drops a join token that no node has used.
    RevokeJoinToken(JoinTokenId),
    /// Notes that an API token is used. Leaves no record in the audit.
    NoteTokenUse(ApiTokenId),
    /// Records that a delivery attempt failed, and why.
    PutOffMail {
        id: EmailId,
        #[serde(rename = "trouble")]
        error: EmailDeliveryError,
        /// The longer claim that the attempt took to wait for a slow server.
        #[serde(default)]
        prolonged: Option<EmailClaim>,
    },
    /// Releases an email that was set aside, or whose next attempt is far off.
    ReleaseMail(EmailId),
    /// Registers a credential; refused if the user has too many of its kind.
    AddCredential {
        subject: KeyedHash,
        credential: Credential,
    },
    RemoveCredential {
        subject: KeyedHash,
        id: CredentialId,
    },
    /// Uses up a code or signature that a node has checked; refused if it was used before.
    UseCredential {
        subject: KeyedHash,
        id: CredentialId,
        used: CredentialUse,
    },
    /// Replaces the contents of credentials by the same ones under the current key.
    ResealCredentials(Vec<ResealedCredential>),
    /// Commits that a node does the work of an exchange; refused if one has begun it before, or if the user has got
    /// too many messages lately.
    BeginExchange {
        subject: KeyedHash,
        id: ExchangeId,
        kind: ExchangeKind,
        /// How long the realm remembers it; at most [`crate::authentication::exchange::Exchange::MAX_LIFETIME`].
        life: Span,
    },
    /// Commits the result of an exchange.
    EndExchange {
        subject: KeyedHash,
        id: ExchangeId,
        result: Sealed,
    },
    /// Remembers passwords that the directory has accepted for a user.
    RememberPasswords {
        subject: KeyedHash,
        /// Their keyed hashes, the latest first.
        newest: Vec<KeyedHash>,
        /// How many passwords the user's policy needs.
        keep: u32,
        long: Option<LongPassword>,
    },
    /// Commits what the leader has found out about the controllers of a domain; `None` once they have no rules.
    RecordControllers {
        connection: ConnectionId,
        status: Option<JsonDocument<DomainStatus>>,
    },
    Offline(OfflineChange),
    BulkTask {
        id: BulkTaskId,
        step: BulkStep,
    },
    /// Ends a user's open runs, sessions of staff and passcode, since their password was set.
    RevokeProofs {
        subject: KeyedHash,
        /// The run that set it, which continues.
        by: Option<SessionId>,
    },
    /// Adds or removes a credential, and queues the emails about that.
    ChangeCredential {
        subject: KeyedHash,
        /// The user's own run. It continues, although a removal revokes proofs.
        by: Option<SessionId>,
        change: CredentialChange,
        #[serde(rename = "mails")]
        emails: Vec<SealedEmail>,
    },
    /// As [`Action::AssignPasscode`], for as long as the user keeps this password.
    IssuePasscode {
        subject: KeyedHash,
        secret: KeyedHash,
        life: Span,
        password: PasswordDate,
    },
    /// Drops a user's passcode, if they have one, and a request for approval from before their objection.
    WithdrawPasscode(KeyedHash),
    /// As [`Action::EndSession`], for a run that has reached its end. Its steps have their own audit records.
    FinishRun {
        run: SessionId,
        until: Timestamp,
    },
    /// Stores the value of a cookie; refused if it is too large, or if there are too many.
    StoreCookie {
        id: CookieId,
        cookie: StoredCookie,
    },
    /// Records whether a RADIUS server has accepted or rejected a decoy.
    NoteRadiusServer {
        address: HostPort,
        fails_open: bool,
    },
    /// As [`Action::CountAttempt`], on the counters that fit its method and browser.
    CountMethodAttempt(Box<MethodAttempt>),
    DecideMethodAttempt {
        attempt: Box<MethodAttempt>,
        right: bool,
    },
    /// Notes a browser in which a user has registered these methods. Leaves no record in the audit.
    RememberBrowser {
        subject: KeyedHash,
        browser: KeyedHash,
        methods: BTreeSet<GuessableMethod>,
    },
    /// Uncounts the attempts of a network address that have led to a success. Leaves no record in the audit.
    TakeBackAttempts {
        source: KeyedHash,
        attempts: Vec<AttemptId>,
    },
    /// As [`Action::SendMailCode`], with the allowance of a user who has passed a proof.
    SendMailCodeAfterProof(Box<NewEmailCode>),
    SpendMailCodeAfterProof {
        subject: KeyedHash,
        secret: KeyedHash,
    },
    /// Stores a link for a first password, and queues its email. [`Action::SpendPasscode`] uses it.
    IssueFirstPasswordLink(Box<NewLink>),
    RecordIdOwners(OwnerRecord),
    /// Replaces the groups that an issuer has claimed for a user. The sign-in has the audit record.
    RememberClaimedStaff {
        subject: KeyedHash,
        groups: Vec<RoleScope>,
    },
    ForgetClaimedStaff(KeyedHash),
    /// Notes for good that a user has had a factor. Leaves no record in the audit.
    MarkHadFactor(KeyedHash),
    /// Voids what a restore voids, after all voters were rolled back. The nodes stay.
    VoidAfterRollback {
        keep_api_tokens: bool,
    },
    PlaceNode(NodeId, PlacementChange),
    Backup(BackupChange),
    RotateCa(CaChange),
    IssueHelpdeskPasscode(Box<HelpdeskPasscode>),
    /// As `IssueFirstPasswordLink`, unless the account has had too many.
    IssueLimitedLink(Box<NewLink>),
    Object(Box<NewObjection>),
    Approval(ApprovalChange),
    Call(KeyedHash, CallStep),
    Trust(KeyedHash, Box<TrustChange>),
    TrackObject(ConnectionId, DistinguishedName, Box<JsonDocument<TrackingChange>>),
    RemovePersonalData(Box<PersonRemoval>),
    CountNamedAttempt(Box<NamedAttempt>),
    DecideNamedAttempt {
        attempt: Box<NamedAttempt>,
        right: bool,
    },
    /// The raise before it has the audit record.
    RecordAllowances(AllowanceBatch),
    /// Queues the emails if the action is accepted. Those of a ticket's opening state an unknown outcome, and are held until it closes
    /// with that. As a document, the action cannot nest without limit.
    WithEmails(Box<JsonDocument<Self>>, PromisedEmails),
    /// For a change that is no command.
    QueuePromisedEmails(PromisedEmails),
    ReviewRecoveryCodes(Vec<(KeyedHash, CodeReview)>),
    SealWebhookPath(super::webhook::SealedWebhookPath),
    Contact(super::contact::ContactChange),
    CheckDirectory(ConnectionId, super::directory_check::CheckResult),
    Drill(super::drill::DrillStep),
    Sequence(Box<JsonDocument<Sequence>>),
}

impl Action {
    /// The longest that a ticket may stay open.
    pub const MAX_TICKET_LIFETIME: Span = Span::minutes(5);

    /// A change of the configuration.
    #[must_use]
    pub fn change_config(base: Revision, change: ConfigChange) -> Self {
        Self::EditConfig { base, change: JsonDocument(change) }
    }

    /// The base revision, if this action changes the configuration.
    #[must_use]
    pub fn edited_revision(&self) -> Option<Revision> {
        match self.bare() {
            Self::ChangeConfig { base, .. } | Self::EditConfig { base, .. } => Some(*base),
            _ => None,
        }
    }
}
