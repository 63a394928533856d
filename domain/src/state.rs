//! The replicated state: tables that are cheap to clone, each declared once below, and their form as cells for storage.
//! [`command`] is what changes it, [`apply`] how, and [`audit`] the record of that.
//!
//! Invariant: the cells contain the whole state. Storage keeps cells and returns them, and never looks inside.

pub mod absence;
pub mod allowance;
pub mod apply;
pub mod approval;
pub mod audit;
pub mod backups;
pub mod bulk_task;
pub mod ca_rotation;
mod cell;
mod cell_formats;
pub mod claimed_staff;
pub mod command;
pub mod config_history;
pub mod contact;
pub mod controllers;
pub mod daily_task;
mod declaration;
pub mod directory_check;
pub mod drill;
mod email_schedule;
pub mod id_owner;
mod indexes;
pub mod instance;
pub mod invitation;
pub mod known_objects;
pub mod label;
pub mod offline;
pub mod outcome;
pub mod personal_data;
pub mod placement;
mod queries;
pub mod realm_keys;
pub mod recent_events;
pub mod recovered_codes;
mod table;
pub mod ticket;
pub mod token;
pub mod vouching;
pub mod webhook;

pub use cell::{CellKey, CellMismatchError, StateCell};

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
use crate::authentication::password_record::PasswordRecord;
use crate::authentication::revocation::Revocation;
use crate::authentication::session::{CookieId, SessionId, StoredCookie};
use crate::config::{RealmConfig, RetentionHold};
use crate::directory::{DirectoryId, DistinguishedName, NamingRoot, ObjectGuid};
use crate::email::QueuedEmail;
use crate::policy::workflow::NotificationEvent;
use crate::state::audit::{AuditRecord, ChainHash};
use crate::state::claimed_staff::ClaimedStaff;
use crate::state::config_history::StoredRevision;
use crate::state::daily_task::{DailyTask, TaskRecord, UserStatistics};
use crate::state::instance::{Instance, KeyWrap};
use crate::state::label::{Label, LabelKey};
use crate::state::outcome::CommandOutcome;
use crate::state::realm_keys::RealmKeys;
use crate::state::ticket::Ticket;
use crate::state::token::{ApiToken, JoinToken, TokenRecord};
use crate::state::webhook::WebhookProgress;
use crate::types::address::HostPort;
use crate::types::blob::Blob;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{
    ApiTokenId, BulkTaskId, ConnectionId, CredentialId, EmailId, ExchangeId, JoinTokenId, KeyedHash, NodeId,
    RealmId, RequestId, Revision, TicketId, WatchId, WebhookId,
};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use cell_formats::{CREDENTIAL_FORMAT, EMAIL_FORMAT, HAD_FACTOR_FORMAT, PASSCODE_FORMAT, PASSWORDS_FORMAT};
use declaration::{cell, key, tables};
use imbl::OrdMap;
use passquorum_offline::keys::PublicKey;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;
use table::OnRestore::{Keep, KeepIf, Rewrite, Void};
use table::RowExpiry::{Step, When, WithUser};
use table::{CellContent, CellFormat, CellKeys, Slot, SweepStep, Table, TableMut};
use tracked::TrackedState;

/// The realm itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Realm {
    pub id: RealmId,
    /// Raised by a recovery after quorum loss, so that nodes of the old epoch are refused.
    pub epoch: u32,
    /// PEM certificate of the realm's CA.
    pub authority: String,
    /// The CA's private key, sealed.
    pub authority_key: Sealed,
    pub created_at: Timestamp,
}

/// Realm-wide counters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct RealmCounters {
    /// The highest node id given out.
    pub last_node: u64,
    /// The revision of the last label write.
    pub label_revision: u64,
    /// The number of the last audit record.
    pub audit_seq: u64,
    /// The hash of the last audit record.
    pub audit_head: ChainHash,
    /// The latest time stamp of any command.
    pub latest: Timestamp,
    /// Requests from before this time are no longer remembered.
    pub forgotten_before: Timestamp,
}

/// The stored outcome of a request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredOutcome {
    /// The command's time.
    pub at: Timestamp,
    /// Returned again if the request is repeated.
    pub outcome: CommandOutcome,
}

// A backup has its cells in this order.
tables! {
    values {
        realm: Option<Realm> as Realm => Realm, cell!(Realm), [], Rewrite;
        config: Option<Arc<RealmConfig>> as Config => Arc<RealmConfig>, cell!(ConfigDocument | Config), [], Keep;
        totals: RealmCounters as Totals => RealmCounters, cell!(Totals), [], Rewrite;
        keys: Option<RealmKeys> as Keys => RealmKeys, cell!(Keys), [Step(SweepStep::Keys)], Rewrite;
        /// New cells come after this one, which tells an older program that it is too old.
        level: FeatureLevel as Level => FeatureLevel, cell!(Level), [], Keep;
        cas: Arc<ca_rotation::RealmCas> as Cas => Arc<ca_rotation::RealmCas>, cell!(Cas), [], Rewrite;
        statistics: Option<Arc<UserStatistics>> as Statistics => Arc<UserStatistics>, cell!(Statistics), [], Keep;
        offline_keys: Option<offline::OfflineKeys> as OfflineKeys => offline::OfflineKeys,
            cell!(OfflineKeys), [], Rewrite;
        backups: Option<Arc<backups::BackupState>> as Backups => Arc<backups::BackupState>,
            cell!(Backups), [], Keep;
        /// The directory that owns every id without a record of its own.
        default_owner: Option<DirectoryId> as DefaultOwner => DirectoryId, cell!(IdOwner), [], Keep;
        /// The directory of each naming root that can be nested, in the order of their first use.
        naming_roots: Arc<Vec<(NamingRoot, DirectoryId)>> as NamingRoots => Arc<Vec<(NamingRoot, DirectoryId)>>,
            cell!(NamingRoots), [], Keep;
        /// The former passkey domains, each with its end, oldest first.
        passkey_domains: Arc<Vec<(String, Timestamp)>> as PasskeyDomains => Arc<Vec<(String, Timestamp)>>,
            cell!(PasskeyDomains), [], Keep;
        retention_hold: Option<RetentionHold> as RetentionHold => RetentionHold, cell!(RetentionHold), [], Keep;
        /// When an operator last chose this state over a newer copy. It only rises.
        rollback_accepted_at: Option<Timestamp> as RollbackAcceptedAt => Timestamp, cell!(RollbackAcceptedAt), [], Keep;
        allowance: Option<Arc<allowance::RealmAllowance>> as Allowance => Arc<allowance::RealmAllowance>,
            cell!(Allowance), [], Keep;
        /// Since when the realm remembers passwords for a domain's history, which no policy asks for.
        domain_history_since: Option<Timestamp> as DomainHistorySince => Timestamp, cell!(DomainHistorySince), [], Keep;
    }

    tables per_user: false {
        instances: Instance(node: NodeId) => Instance, cell!(Instance), [], Rewrite;
        wraps: Wrap(node: NodeId) => KeyWrap, cell!(Wrap), [], Rewrite;
        join_tokens: JoinToken(id: JoinTokenId) => JoinToken, cell!(JoinToken), [], Void;
        api_tokens: ApiToken(id: ApiTokenId) => ApiToken, cell!(ApiToken), [], Rewrite;
        counters: Counter(target: AttemptTarget) => AttemptCounter,
            cell!(Counter), [When(|counter, at| at >= counter.forget_at)], Keep;
        tickets: Ticket(id: TicketId) => Ticket,
            cell!(Ticket), [Step(SweepStep::Tickets), When(Ticket::is_past_retention)], Keep,
            index open_tickets: indexes::OpenTickets;
        labels: Label(key: LabelKey) => Label, cell!(Label), [], Keep, index label_bytes: indexes::LabelBytes;
        /// The epoch's own records push the oldest out of a full window.
        audit: Audit(seq: u64) => AuditRecord,
            cell!(Audit), [],
            KeepIf(|record, restored| restored.totals.audit_seq.saturating_sub(record.seq) < apply::AUDIT_WINDOW),
            index erasures: indexes::Erasures;
        requests: Request(id: RequestId) => StoredOutcome,
            cell!(Request), [Step(SweepStep::Requests)], Keep, index client_requests: indexes::ClientRequests;
        /// For each replacement token, the node to be replaced. The entry lasts until that node is removed.
        replacements: Replacement(token: JoinTokenId) => NodeId, cell!(Replacement), [], Void;
        revisions: Revision(revision: Revision) => StoredRevision, cell!(RevisionDocument | Revision), [], Keep;
        /// When each node's newest certificate expires.
        certificates: Certificate(node: NodeId) => Timestamp, cell!(Certificate), [], Rewrite;
        /// Passcodes that were not used yet.
        passcodes: Passcode(user: KeyedHash) => Passcode,
            PASSCODE_FORMAT, [When(|passcode, at| at >= passcode.until)], Void;
        /// The emails that wait, and those that were closed lately.
        outbox: Mail(id: EmailId) => QueuedEmail, EMAIL_FORMAT, [Step(SweepStep::Outbox)], Keep;
        /// Recently emailed codes.
        email_codes: MailCode(user: KeyedHash) => EmailCode, cell!(MailCode), [When(EmailCode::is_expired)], Void;
        /// The notices that users have turned off.
        disabled_notifications: TurnedOff(user: KeyedHash) => BTreeSet<NotificationEvent>,
            cell!(TurnedOff), [WithUser(|user| *user)], Keep;
        /// The daily tasks that were ever started or requested.
        tasks: Task(task: DailyTask) => TaskRecord, cell!(Task), [], Keep;
        /// The delivery progress of each configured webhook.
        webhooks: Webhook(id: WebhookId) => WebhookProgress, cell!(Webhook), [], Keep;
        /// Sessions that ended early, with their original expiry times.
        ended_sessions: EndedSession(id: SessionId) => Timestamp,
            cell!(EndedSession), [When(|until, at| at >= *until)], Keep;
        join_token_records: JoinTokenRecord(id: JoinTokenId) => TokenRecord, cell!(TokenRecord), [], Void;
        api_token_records: ApiTokenRecord(id: ApiTokenId) => TokenRecord, cell!(TokenRecord), [], Rewrite;
        exchanges: Exchange(user: KeyedHash, id: ExchangeId) => Exchange,
            cell!(Exchange), [When(|exchange, at| at >= exchange.until)], Keep;
        controllers: Controllers(connection: ConnectionId) => controllers::DomainStatus, cell!(Controllers), [], Keep;
        directory_checks: DirectoryCheck(connection: ConnectionId) => directory_check::DirectoryCheck,
            cell!(DirectoryCheck), [], Void;
        /// When each computer was revoked.
        revoked_computers: RevokedComputer(computer: ObjectGuid) => Timestamp, cell!(RevokedComputer), [], Keep;
        /// The realm's key of each challenge that was answered.
        answered_challenges: AnsweredChallenge(challenge: KeyedHash) => PublicKey, cell!(AnsweredChallenge), [], Keep;
        offline_responses: OfflineResponse(run: KeyedHash) => offline::StoredResponse,
            cell!(OfflineResponse), [When(|response, at| at >= response.until)], Keep;
        bulk_tasks: BulkTask(id: BulkTaskId) => bulk_task::BulkTask,
            cell!(BulkTask), [Step(SweepStep::BulkTasks)], Rewrite;
        /// The list of each bulk task. It has a cell of its own, which is written once.
        bulk_users: BulkUsers(id: BulkTaskId) => Sealed, cell!(BulkUsers), [Step(SweepStep::BulkTasks)], Keep;
        revocations: Revocation(user: KeyedHash) => Revocation,
            cell!(Revocation), [When(|revocation, at| revocation.is_expired(at))], Keep;
        cookies: Cookie(id: CookieId) => StoredCookie, cell!(Cookie), [When(|cookie, at| at >= cookie.until)], Keep;
        /// The RADIUS servers that accept decoys, and since when.
        failing_open: FailingOpen(server: HostPort) => Timestamp, cell!(FailingOpen), [], Keep;
        /// They do not count as a user's data, since unknown names have them too.
        streaks: Streak(key: StreakKey) => FailureStreak,
            cell!(Streak), [], Keep, index streaks_by_length: indexes::StreaksByLength;
        successful_attempts: RightAttempts(source: KeyedHash) => SuccessfulAttempts,
            cell!(RightAttempts), [When(|successes, at| successes.recent_count(at) == 0)], Keep;
        /// The ids whose owner is unknown.
        shared_ids: SharedId(bare_key: KeyedHash) => ObjectGuid, cell!(SharedId), [], Keep;
        /// Also of removed nodes, whose hosts may join again.
        placements: Placement(node: NodeId) => placement::Placement, cell!(Placement), [], Rewrite;
        calls: Call(user: KeyedHash) => Call, cell!(Call), [Step(SweepStep::Calls)], Void;
        absences: Absence(user: KeyedHash) => absence::Absence, cell!(Absence), [], Keep;
        /// By the user whom the tasks are for.
        approvals: Approval(user: KeyedHash) => approval::Approval,
            cell!(Approval), [When(approval::Approval::is_obsolete)], Void;
        /// Until when each user whom the helpdesk or a voucher has helped can neither approve nor vouch.
        approver_cooldowns: ApproverCooldown(user: KeyedHash) => Timestamp,
            cell!(ApproverCooldown), [When(|end, at| at >= *end)], Keep;
        objections: Objection(user: KeyedHash) => ObjectionRecord,
            cell!(Objection), [When(ObjectionRecord::is_expired), WithUser(|user| *user)], Keep;
        claimed_staff: ClaimedStaff(user: KeyedHash) => ClaimedStaff,
            cell!(ClaimedStaff), [When(|claimed, at| at >= claimed.until)], Keep;
        trust: Trust(user: KeyedHash) => TrustRecord, cell!(Trust), [Step(SweepStep::Trust)], Keep;
        /// Groups and OUs, by their configured names.
        objects: KnownObject(connection: ConnectionId, name: DistinguishedName) => Arc<known_objects::KnownObject>,
            cell!(KnownObject), [], Keep;
        typed_names: TypedNames(user: KeyedHash) => TypedNames,
            cell!(TypedNames), [When(|typed, at| at >= typed.until)], Keep;
        /// A restore corrects the times that a fast clock has written.
        recent_events: RecentEvents(user: Option<KeyedHash>, kind: recent_events::EventKind) => recent_events::RecentEvents,
            cell!(RecentEvents), [When(|events, at| at >= events.until)],
            KeepIf(|events, restored| events.latest.iter().all(|event| event.at <= restored.totals.latest));
        contact_objections: ContactObjection(user: KeyedHash) => contact::ContactObjection,
            cell!(ContactObjection), [When(contact::ContactObjection::is_expired), WithUser(|user| *user)], Keep;
        vouchers: Voucher(voucher: KeyedHash) => vouching::VoucherRecord,
            cell!(Voucher), [When(vouching::VoucherRecord::is_expired), WithUser(|voucher| *voucher)], Keep;
        /// A watch goes on through a recovery, and counts the writes that it cost.
        drill_watches: DrillWatch(id: WatchId) => drill::DrillWatch,
            cell!(DrillWatch), [When(drill::DrillWatch::is_expired)], Keep;
        drill_reports: DrillReport(audit_seq: u64) => Blob,
            cell!(DrillReport), [], Keep;
    }

    // In a large realm these are nearly all of the state, so work on the whole state neither sorts nor copies them. Their encoded keys
    // must ascend with the keys. A change during a snapshot copies its neighbours in the map, so large rows are shared.
    tables per_user: true {
        /// What users have registered besides their profiles.
        credentials: Credential(user: KeyedHash, id: CredentialId) => Arc<Credential>,
            CREDENTIAL_FORMAT, [WithUser(|(user, _)| *user)], KeepIf(|credential, _| credential.codes.is_empty()),
            index credentials_by_generation: indexes::GenerationCounts;
        /// What password policies need to know about earlier passwords.
        password_records: PasswordRecord(user: KeyedHash) => Arc<PasswordRecord>,
            PASSWORDS_FORMAT, [Step(SweepStep::PasswordRecords), WithUser(|user| *user)], Keep;
        /// The latest first.
        known_browsers: KnownBrowsers(user: KeyedHash) => Vec<KnownBrowser>,
            cell!(KnownBrowsers), [WithUser(|user| *user)], Keep;
        id_owners: IdOwner(bare_key: KeyedHash) => DirectoryId, cell!(IdOwner), [], Keep;
        /// The users who once had a factor.
        had_factor: HadFactor(user: KeyedHash) => (), HAD_FACTOR_FORMAT, [WithUser(|user| *user)], Keep;
        invitations: Invitation(user: KeyedHash) => invitation::Invitation,
            cell!(Invitation), [WithUser(|user| *user)], Keep;
        user_allowances: UserAllowance(user: KeyedHash) => allowance::UserAllowance,
            cell!(UserAllowance), [WithUser(|user| *user)], Keep;
        /// A row ends with its user's recovery codes at the latest.
        recovered_codes: RecoveredCodes(user: KeyedHash) => recovered_codes::CodeStatus,
            cell!(RecoveredCodes), [When(|status, at| status.is_expired(at))], Rewrite;
        contacts: Contact(user: KeyedHash) => Arc<contact::RecordedContact>,
            cell!(Contact), [WithUser(|user| *user)], Keep,
            index contact_index: indexes::ContactIndex;
    }
}
