//! Traits that connect the domain with the cluster, the directory, the keys, the clock and other parts. Each is
//! object-safe and says how it can fail. The node crate chooses the implementations.

mod backup;
mod breaches;
mod bundles;
pub mod connection_point;
mod consensus_error;
mod container;
mod directory;
pub mod directory_answer;
mod directory_error;
pub mod directory_probe;
mod directory_provider;
pub mod discovery;
pub mod epoch_marks;
mod extensions;
pub mod history;
pub mod history_admin;
mod key_admin;
mod leadership;
pub mod logon_state;
mod object_query;
mod points;
mod rights;
mod role_change;
mod selftest;
mod services;
pub mod takeover;
mod upgrades;
mod user_list;
mod vault;

pub use backup::{BackupError, BackupFile, BackupService};
pub use breaches::{BreachList, BreachListError, NoBreachList};
pub use bundles::{
    BundleError, BundleService, BundleSigner, CaFingerprint, ParseFingerprintError, SignedBundle,
};
pub use consensus_error::{ProposeError, ReadError};
pub use container::{ChangeMarker, ContainerContent, ContainerError, Fence, StorageContainer};
pub use directory::{
    BarredReason, CheckOutcome, ControllerCheck, Directory, PasswordCheck, PasswordOwner, PushReport,
    ResetOptions, UserCandidate, UserLookup,
};
pub use directory_error::{DirectoryError, DirectoryErrorKind, PasswordRuleError, RetrySafety};
pub use directory_provider::DirectoryProvider;
pub use extensions::{
    ExtensionError, ExtensionOutcome, ExtensionRunner, ScriptError, ScriptInput, ScriptLog, ScriptLogLine,
    ScriptOutput, ScriptPhase,
};
pub use key_admin::{CaRequest, CompanyCa, KeyAdmin, KeyAdminError};
pub use leadership::{LeaderRead, LeaderReads, Leadership};
pub use object_query::{ObjectKind, ObjectQuery};
pub use points::{ConnectionPoints, PointsError};
pub use rights::{AccessRight, MissingRights, RightCheck, RightStatus, RightsQuery, RightsReport};
pub use role_change::RoleChange;
pub use selftest::{SelfTestListener, SelfTestOutcome, SelfTestRequest, SelfTestResult};
pub use services::{
    DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceCheckFailure, ServiceError,
};
pub use upgrades::{LevelSupport, NodeSupport, UpgradeAdmin, UpgradeStatus};
pub use user_list::{ListedUser, ProfileFilter, UserFilter, UserPages};
pub use vault::{Vault, VaultError};

use crate::state::RealmState;
use crate::state::audit::Actor;
use crate::state::command::{Command, PromisedEmails};
use crate::state::instance::NodeRole;
use crate::state::outcome::CommandOutcome;
use crate::state::placement::{Placement, Zone};
use crate::types::address::HostPort;
use crate::types::error_code::ErrorCode;
use crate::types::feature_level::FeatureLevel;
use crate::types::finding_board::FindingBoard;
use crate::types::ids::NodeId;
use crate::types::storage_engine::StorageEngine;
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// How fresh a read must be.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Consistency {
    /// Sees every write that was acknowledged before the read began; costs a round to a quorum.
    Linearizable,
    /// What this node has applied.
    Local,
}

/// The replicated state, whichever node leads.
#[async_methods]
pub trait Consensus: Send + Sync {
    /// Commits a command and returns its outcome. May be called on any node. Retries use the same request id, so the
    /// command is never applied twice.
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError>;

    /// The state, as recent as requested. With [`Consistency::Local`] it never fails.
    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError>;

    /// What this node has applied.
    fn local_state(&self) -> Arc<RealmState>;

    /// This node's id.
    fn node_id(&self) -> NodeId;

    /// The cluster as this node sees it.
    fn status(&self) -> ClusterStatus;

    /// Whether this node has shown, within the last seconds, that it can read and apply commits in time.
    fn is_keeping_up(&self) -> bool {
        self.status().quorum
    }

    /// Whether this voter has found a newer copy at a site learner, and waits for an operator's choice.
    fn is_rolled_back(&self) -> bool {
        false
    }

    /// This node's findings, and those that the other nodes have reported. The default keeps nothing.
    fn board(&self) -> Arc<FindingBoard> {
        Arc::default()
    }
}

/// The cluster as one node sees it. Serialised, this is `passquorum status --json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterStatus {
    /// The node that answers.
    pub node: NodeId,
    /// The leader it knows of.
    pub leader: Option<NodeId>,
    /// Its Raft term.
    pub term: u64,
    /// The revision of its configuration.
    pub revision: u64,
    /// The feature level that the realm runs at.
    #[serde(default)]
    pub level: FeatureLevel,
    /// Whether the leader is known to have a quorum now: a majority of the voters that can write.
    pub quorum: bool,
    /// The highest log index at which this node's state was compared with a majority's and found equal.
    pub checked: Option<u64>,
    /// How far this node's clock is ahead of the median of the other voters' clocks; `None` until they were compared.
    pub clock_ahead_ms: Option<i64>,
    /// Whether this node's clock is near enough to the majority's for it to lead and to write.
    pub clock_fit: bool,
    /// Whether a majority of the voters has accepted this node since it started. Until then it may be a stale copy.
    pub takes_part: bool,
    #[serde(default)]
    pub log: LogPositions,
    /// The size of its state, as a snapshot encodes it.
    #[serde(default)]
    pub state_bytes: u64,
    /// Every member that was not removed.
    pub members: Vec<MemberStatus>,
}

/// Indexes of a node's log; 0 if there is nothing yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct LogPositions {
    /// Its last entry.
    pub last: u64,
    /// The last entry that survives a power cut.
    pub durable: u64,
    /// The last entry in the newest snapshot.
    pub snapshot: u64,
    /// The last entry that was removed.
    pub purged: u64,
}

/// One member in [`ClusterStatus`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberStatus {
    pub id: NodeId,
    pub name: String,
    /// Its current role in the cluster: a voter that is still catching up counts as a learner.
    pub role: MemberRole,
    /// Its intended role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub joined_as: Option<NodeRole>,
    /// Where other nodes reach it.
    #[serde(default)]
    pub cluster_address: String,
    pub leader: bool,
    pub site_url: String,
    /// For the answering node, the last applied index. For other members, the last index in their log, if known.
    pub applied: Option<u64>,
    /// Entries it is behind the leader's log, when known.
    pub lag: Option<u64>,
    /// Whether it answered when this node last contacted every member, which happens every few seconds.
    /// `None` until then.
    #[serde(rename = "answers", default)]
    pub is_responsive: Option<bool>,
    /// Whether it lacks an entry that the leader has had for some seconds, or its disk has failed or is full.
    #[serde(rename = "stalled", default, skip_serializing_if = "std::ops::Not::not")]
    pub is_stalled: bool,
    /// The engine that it last reported to this node.
    #[serde(default)]
    pub engine: Option<StorageEngine>,
    #[serde(flatten)]
    pub placement: Placement,
}

/// A member's part in the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MemberRole {
    /// Votes.
    Voter,
    /// Does not vote.
    Learner,
}

/// Why a membership operation failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum MembershipError {
    /// There is no such active node.
    #[error("there is no active node {0}")]
    NoSuchNode(NodeId),
    /// It would leave no working majority.
    #[error("{0}")]
    QuorumAtRisk(String),
    /// Its role forbids it.
    #[error("node {0} is a {1}, which cannot vote")]
    RoleForbids(NodeId, NodeRole),
    /// It has not caught up.
    #[error("node {0} has not caught up with the log yet")]
    NotCaughtUp(NodeId),
    /// Another change is under way, or the cluster refused.
    #[error("{0}")]
    Refused(String),
    /// No leader with a quorum.
    #[error(transparent)]
    Propose(#[from] ProposeError),
    /// A majority would remain, but one voter is down and no other could then fail.
    #[error("{0}")]
    NoSpare(String),
    /// Not every node supports the next feature level.
    #[error("{0}")]
    NotReady(String),
}

impl MembershipError {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::NoSuchNode(_) => ErrorCode::NotFound,
            Self::QuorumAtRisk(_) | Self::NoSpare(_) => ErrorCode::LastVoter,
            Self::RoleForbids(..) | Self::NotCaughtUp(_) | Self::Refused(_) => ErrorCode::Membership,
            Self::Propose(error) => error.code(),
            Self::NotReady(_) => ErrorCode::UpgradeNotReady,
        }
    }
}

/// How much a removal may risk. None may leave the realm without a working majority.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RemovalMode {
    /// Refuse to remove a live voter if another is down and the realm would have none to spare.
    Safe,
    /// Remove the voter even if the realm then has none to spare.
    Forced,
}

/// Operations on nodes. Each takes an actor for the audit. May be called on any voter.
#[async_methods]
pub trait MembershipAdmin: Send + Sync {
    /// Makes a caught-up learner with the voter role a voter.
    async fn promote(&self, node: NodeId, actor: Actor) -> Result<(), MembershipError>;

    /// Changes which nodes are voters. Unless forced, a node loses its vote only while all others follow.
    async fn change_roles(
        &self,
        change: RoleChange,
        removal: RemovalMode,
        actor: Actor,
    ) -> Result<(), MembershipError>;

    /// Removes a node for good; its id is never used again. Once this is decided, any leader completes it.
    async fn remove(&self, node: NodeId, removal: RemovalMode, actor: Actor) -> Result<(), MembershipError>;

    /// Makes peers use another address for a node, for example after its host moved.
    async fn move_node(&self, node: NodeId, to: HostPort, actor: Actor) -> Result<(), MembershipError>;

    /// Transfers leadership to a caught-up voter: the given one, or the one with most of the log. Returns the
    /// new leader.
    async fn transfer_leader(&self, to: Option<NodeId>, actor: Actor) -> Result<NodeId, MembershipError>;
}

pub trait Clock: Send + Sync {
    /// Now, UTC.
    fn now(&self) -> Timestamp;
}

/// Randomness fit for secrets.
pub trait Entropy: Send + Sync {
    fn fill(&self, buffer: &mut [u8]);
}

/// Draws a random (version 4) UUID.
pub fn random_uuid(entropy: &dyn Entropy) -> uuid::Uuid {
    let mut bytes = [0; 16];
    entropy.fill(&mut bytes);
    uuid::Builder::from_random_bytes(bytes).into_uuid()
}

/// The header in which a joining node reports the feature level that it supports.
pub const SUPPORTED_LEVEL_HEADER: &str = "passquorum-supported-level";

/// What a joining node sends.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JoinRequest {
    /// The whole token, as the operator pasted it.
    pub token: String,
    pub node: crate::state::command::NewNode,
    /// Certificate signing request (PKCS#10, PEM) for the node's own key; its subject is ignored.
    pub csr: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<Zone>,
    /// Refuses a token for a role with keys.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub dmz_only: bool,
}

impl std::fmt::Debug for JoinRequest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("JoinRequest").field("node", &self.node).finish_non_exhaustive()
    }
}

/// What a joining node gets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinGrant {
    pub realm: crate::types::ids::RealmId,
    /// The id it has from now on.
    pub node: NodeId,
    pub role: NodeRole,
    /// Its certificate, PEM.
    pub certificate: String,
    /// The realm CA's certificate, PEM.
    pub authority: String,
}

/// Why a node was not admitted, or a token not created.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AdmissionError {
    /// The token is unknown, malformed, expired or used.
    #[error("the join token is unknown, expired or used")]
    TokenInvalid,
    #[error("this node is a test copy, which admits no other node")]
    TestCopy,
    /// A field of the request is invalid.
    #[error("{field}: {message}")]
    BadRequest { field: &'static str, message: String },
    /// This node cannot use the realm key.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// The proposal failed, or its outcome is unknown.
    #[error(transparent)]
    Propose(#[from] ProposeError),
    /// The membership change failed.
    #[error(transparent)]
    Membership(#[from] MembershipError),
    /// The node's program is too old for the realm. The token is still valid.
    #[error(
        "the realm runs at feature level {level}, and the program of this node supports {supports}; join with a newer one"
    )]
    ProgramTooOld {
        /// The realm's current level.
        level: FeatureLevel,
        /// The highest level that the node's program supports.
        supports: FeatureLevel,
    },
}

impl AdmissionError {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::TokenInvalid => ErrorCode::TokenInvalid,
            Self::TestCopy => ErrorCode::TestCopy,
            Self::BadRequest { .. } => ErrorCode::BadInput,
            Self::Vault(_) => ErrorCode::Internal,
            Self::Propose(error) => error.code(),
            Self::Membership(error) => error.code(),
            Self::ProgramTooOld { .. } => ErrorCode::ProgramTooOld,
        }
    }
}

/// Admits nodes and creates tokens. The secret part of a token leaves the process only as the returned text.
#[async_methods]
pub trait NodeAdmission: Send + Sync {
    /// Uses a join token up, signs the node's certificate, and adds it as a learner.
    /// `supports` is the highest feature level of the node's program.
    async fn admit(
        &self,
        request: JoinRequest,
        supported_level: FeatureLevel,
    ) -> Result<JoinGrant, AdmissionError>;

    /// Creates a single-use join token for a role.
    async fn create_join_token(
        &self,
        actor: Actor,
        role: NodeRole,
        lifetime: crate::types::time::Span,
    ) -> Result<String, AdmissionError>;

    /// Creates a single-use join token for a node that replaces another one. The other node is removed after
    /// that.
    async fn create_replacement_token(
        &self,
        actor: Actor,
        replaces: NodeId,
        lifetime: crate::types::time::Span,
    ) -> Result<String, AdmissionError>;

    /// Creates an API token.
    async fn create_api_token(
        &self,
        actor: Actor,
        name: &str,
        scopes: std::collections::BTreeSet<crate::state::token::ApiScope>,
        lifetime: Option<crate::types::time::Span>,
        alerts: PromisedEmails,
    ) -> Result<String, AdmissionError>;
}
