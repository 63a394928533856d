//! The state as cells, which storage keeps one by one and returns.
//!
//! Unlike one document, cells keep a write small, and storage needs to know no type.

use super::{Realm, RealmCounters, RealmState, StoredOutcome, TrackedState};
use crate::authentication::call::Call;
use crate::authentication::credential::Credential;
use crate::authentication::email_code::EmailCode;
use crate::authentication::exchange::Exchange;
use crate::authentication::grant::TrustRecord;
use crate::authentication::lockout::{AttemptCounter, AttemptTarget};
use crate::authentication::method_attempt::{
    FailureStreak, KnownBrowser, StreakKey, SuccessfulAttempts, TypedNames,
};
use crate::authentication::objection::ObjectionRecord;
use crate::authentication::passcode::Passcode;
use crate::authentication::password_record::{LongPassword, PasswordRecord};
use crate::authentication::revocation::Revocation;
use crate::authentication::session::{CookieId, SessionId, StoredCookie};
use crate::config::{RealmConfig, RetentionHold};
use crate::directory::{DirectoryId, DistinguishedName, NamingRoot, ObjectGuid};
use crate::email::QueuedEmail;
use crate::policy::workflow::NotificationEvent;
use crate::state::absence::Absence;
use crate::state::allowance::{RealmAllowance, UserAllowance};
use crate::state::approval::Approval;
use crate::state::audit::AuditRecord;
use crate::state::backups::BackupState;
use crate::state::bulk_task::BulkTask;
use crate::state::ca_rotation::RealmCas;
use crate::state::claimed_staff::ClaimedStaff;
use crate::state::config_history::StoredRevision;
use crate::state::contact::{ContactObjection, RecordedContact};
use crate::state::controllers::DomainStatus;
use crate::state::daily_task::{DailyTask, TaskRecord, UserStatistics};
use crate::state::directory_check::DirectoryCheck;
use crate::state::drill::DrillWatch;
use crate::state::instance::{Instance, KeyWrap};
use crate::state::invitation::Invitation;
use crate::state::known_objects::KnownObject;
use crate::state::label::{Label, LabelKey};
use crate::state::offline::{OfflineKeys, StoredResponse};
use crate::state::placement::Placement;
use crate::state::realm_keys::RealmKeys;
use crate::state::recent_events::{EventKind, RecentEvents};
use crate::state::recovered_codes::CodeStatus;
use crate::state::ticket::Ticket;
use crate::state::token::{ApiToken, JoinToken, TokenRecord};
use crate::state::vouching::VoucherRecord;
use crate::state::webhook::WebhookProgress;
use crate::types::address::HostPort;
use crate::types::blob::Blob;
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{
    ApiTokenId, BulkTaskId, ConnectionId, CredentialId, EmailId, ExchangeId, JoinTokenId, KeyedHash, NodeId,
    RequestId, Revision, TicketId, WatchId, WebhookId,
};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use passquorum_offline::keys::PublicKey;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Names one cell.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CellKey {
    Realm,
    Config,
    Totals,
    /// A node.
    Instance(NodeId),
    /// A node's key wrap.
    Wrap(NodeId),
    JoinToken(JoinTokenId),
    ApiToken(ApiTokenId),
    Counter(AttemptTarget),
    Ticket(TicketId),
    Label(LabelKey),
    /// An audit record.
    Audit(u64),
    /// A remembered request.
    Request(RequestId),
    /// The node to be replaced by the holder of a join token.
    Replacement(JoinTokenId),
    /// A kept revision of the configuration.
    Revision(Revision),
    /// The generations of the data key.
    Keys,
    /// When a node's newest certificate expires.
    Certificate(NodeId),
    /// The feature level, once it was raised.
    Level,
    /// A user's passcode.
    Passcode(KeyedHash),
    Mail(EmailId),
    /// The codes that a user was sent.
    MailCode(KeyedHash),
    /// The notices that a user has turned off.
    TurnedOff(KeyedHash),
    /// The record of a daily task.
    Task(DailyTask),
    /// How many users there were when they were last counted.
    Statistics,
    /// A webhook's delivery progress.
    Webhook(WebhookId),
    /// A session that ended early.
    EndedSession(SessionId),
    /// The origin of a join token.
    JoinTokenRecord(JoinTokenId),
    /// The origin of an API token, and when it was last used.
    ApiTokenRecord(ApiTokenId),
    /// A credential of a user.
    Credential(KeyedHash, CredentialId),
    /// An exchange for a user.
    Exchange(KeyedHash, ExchangeId),
    /// The earlier passwords of a user.
    PasswordRecord(KeyedHash),
    /// The status of a domain's controllers.
    Controllers(ConnectionId),
    OfflineKeys,
    RevokedComputer(ObjectGuid),
    AnsweredChallenge(KeyedHash),
    /// The response that a run has got.
    OfflineResponse(KeyedHash),
    BulkTask(BulkTaskId),
    /// The list of a bulk task.
    BulkUsers(BulkTaskId),
    /// The last revocation of a user.
    Revocation(KeyedHash),
    Cookie(CookieId),
    /// A RADIUS server that accepts decoys.
    FailingOpen(HostPort),
    Streak(StreakKey),
    /// The known browsers of a user.
    KnownBrowsers(KeyedHash),
    /// The right attempts of a source.
    RightAttempts(KeyedHash),
    DefaultOwner,
    NamingRoots,
    /// The owner of the id with this bare key.
    IdOwner(KeyedHash),
    SharedId(KeyedHash),
    ClaimedStaff(KeyedHash),
    HadFactor(KeyedHash),
    Placement(NodeId),
    Backups,
    /// The next CA and the former ones.
    Cas,
    Objection(KeyedHash),
    Approval(KeyedHash),
    ApproverCooldown(KeyedHash),
    Call(KeyedHash),
    Trust(KeyedHash),
    KnownObject(ConnectionId, DistinguishedName),
    Invitation(KeyedHash),
    PasskeyDomains,
    RetentionHold,
    Absence(KeyedHash),
    RollbackAcceptedAt,
    Allowance,
    UserAllowance(KeyedHash),
    TypedNames(KeyedHash),
    DomainHistorySince,
    RecentEvents(Option<KeyedHash>, EventKind),
    RecoveredCodes(KeyedHash),
    Contact(KeyedHash),
    ContactObjection(KeyedHash),
    Voucher(KeyedHash),
    DirectoryCheck(ConnectionId),
    DrillWatch(WatchId),
    DrillReport(u64),
}

/// The content of one cell. [`RealmState::restore_cell`] loads it together with its key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StateCell {
    Realm(Realm),
    /// The configuration at level 1. It is still read, so that such a realm can be refused with a clear
    /// message.
    Config(Arc<RealmConfig>),
    Totals(RealmCounters),
    /// A node.
    Instance(Instance),
    /// A node's key wrap.
    Wrap(KeyWrap),
    JoinToken(JoinToken),
    ApiToken(ApiToken),
    Counter(AttemptCounter),
    Ticket(Ticket),
    Label(Label),
    /// An audit record.
    Audit(AuditRecord),
    /// A remembered request.
    Request(StoredOutcome),
    /// The node to be replaced by the holder of a join token.
    Replacement(NodeId),
    /// A kept revision of the configuration at level 1.
    Revision(StoredRevision),
    /// The generations of the data key.
    Keys(RealmKeys),
    /// When a node's newest certificate expires.
    Certificate(Timestamp),
    /// The feature level, once it was raised.
    Level(FeatureLevel),
    /// The configuration.
    ConfigDocument(JsonDocument<Arc<RealmConfig>>),
    /// A kept revision of the configuration.
    RevisionDocument(JsonDocument<StoredRevision>),
    /// A user's passcode.
    Passcode(Passcode),
    Mail(QueuedEmail),
    /// The codes that a user was sent.
    MailCode(EmailCode),
    /// The notices that a user has turned off.
    TurnedOff(BTreeSet<NotificationEvent>),
    /// The record of a daily task.
    Task(JsonDocument<TaskRecord>),
    /// How many users there were when they were last counted.
    Statistics(JsonDocument<Arc<UserStatistics>>),
    /// A webhook's delivery progress.
    Webhook(JsonDocument<WebhookProgress>),
    /// The original expiry time of a session that ended early.
    EndedSession(Timestamp),
    /// The origin of a token.
    TokenRecord(JsonDocument<TokenRecord>),
    /// An email with fields that the compact form lacks.
    MailDocument(JsonDocument<QueuedEmail>),
    Credential(Credential),
    Exchange(Exchange),
    PasswordRecord(PasswordRecord),
    Controllers(JsonDocument<DomainStatus>),
    OfflineKeys(OfflineKeys),
    RevokedComputer(Timestamp),
    AnsweredChallenge(PublicKey),
    OfflineResponse(StoredResponse),
    BulkTask(JsonDocument<BulkTask>),
    BulkUsers(Sealed),
    /// A passcode with fields that the compact form lacks.
    PasscodeDocument(JsonDocument<Passcode>),
    Revocation(Revocation),
    Cookie(StoredCookie),
    FailingOpen(Timestamp),
    Streak(FailureStreak),
    KnownBrowsers(Vec<KnownBrowser>),
    RightAttempts(SuccessfulAttempts),
    IdOwner(DirectoryId),
    SharedId(ObjectGuid),
    ClaimedStaff(JsonDocument<ClaimedStaff>),
    HadFactor,
    NamingRoots(Vec<(NamingRoot, DirectoryId)>),
    Placement(JsonDocument<Placement>),
    Backups(JsonDocument<Arc<BackupState>>),
    Cas(RealmCas),
    Objection(JsonDocument<ObjectionRecord>),
    Approval(Approval),
    ApproverCooldown(Timestamp),
    Call(Call),
    Trust(JsonDocument<TrustRecord>),
    KnownObject(JsonDocument<Arc<KnownObject>>),
    Invitation(Invitation),
    PasskeyDomains(Vec<(String, Timestamp)>),
    RetentionHold(RetentionHold),
    Absence(Absence),
    RollbackAcceptedAt(Timestamp),
    Allowance(JsonDocument<Arc<RealmAllowance>>),
    UserAllowance(UserAllowance),
    TypedNames(TypedNames),
    DomainHistorySince(Timestamp),
    RecentEvents(RecentEvents),
    RecoveredCodes(CodeStatus),
    Contact(RecordedContact),
    ContactObjection(ContactObjection),
    Voucher(VoucherRecord),
    DirectoryCheck(DirectoryCheck),
    DrillWatch(DrillWatch),
    DrillReport(Blob),
    /// A set of recovery codes without them, and their short hashes.
    ShortCodes(Credential, Blob),
    ShortPasswords(Blob, Option<LongPassword>),
}

/// A cell's content does not belong to its key: stored data is damaged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("the cell {key:?} does not hold what its name says; use `passquorum node rejoin`")]
pub struct CellMismatchError {
    pub key: CellKey,
}

impl RealmState {
    /// The keys of all cells.
    pub fn cell_keys(&self) -> impl Iterator<Item = CellKey> + '_ {
        self.realm_cell_keys().chain(self.user_cell_keys().into_iter().flatten())
    }

    /// The keys that are not among [`Self::user_cell_keys`].
    pub fn realm_cell_keys(&self) -> impl Iterator<Item = CellKey> + '_ {
        self.value_keys().chain(self.table_keys(false).into_iter().flatten())
    }

    /// The keys of the cells that each user has, table by table. The encoded keys of each table are in ascending order.
    #[must_use]
    pub fn user_cell_keys(&self) -> Vec<Box<dyn Iterator<Item = CellKey> + Send + '_>> {
        self.table_keys(true)
    }

    /// Puts a stored cell back.
    pub fn restore_cell(&mut self, key: CellKey, cell: StateCell) -> Result<(), CellMismatchError> {
        TrackedState::new(self).edit().put_cell(key.clone(), cell).ok_or(CellMismatchError { key })
    }

    pub fn remove_cell(&mut self, key: CellKey) {
        TrackedState::new(self).edit().remove_cell(key);
    }
}
