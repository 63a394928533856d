//! A type of its own for each kind of id, so that one cannot be passed for another.

use crate::types::time::Timestamp;
use data_encoding::{HEXLOWER, HEXLOWER_PERMISSIVE};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;
use uuid::Uuid;

macro_rules! uuid_id {
    ($($(#[$doc:meta])* $name:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub struct $name(pub Uuid);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl FromStr for $name {
            type Err = uuid::Error;
            fn from_str(text: &str) -> Result<Self, Self::Err> {
                Uuid::parse_str(text).map(Self)
            }
        }
    )*};
}

uuid_id! {
    /// A realm: one Raft cluster and its replicated state.
    RealmId;
    /// A domain connection of the realm configuration.
    ConnectionId;
    /// A management policy.
    PolicyId;
    /// A workflow inside a management policy.
    WorkflowId;
    /// A question of a question list.
    QuestionId;
    /// A reset, change or unlock ticket; also its single-use token.
    TicketId;
    /// One counted attempt.
    AttemptId;
    /// A join token.
    JoinTokenId;
    /// An API token.
    ApiTokenId;
    /// An email in the outbox.
    EmailId;
    /// A webhook.
    WebhookId;
    /// A credential of a user.
    CredentialId;
    /// Work for a proof that happens at most once.
    ExchangeId;
    /// A task for many users at once.
    BulkTaskId;
    /// A drill that watches a failover.
    WatchId;
    /// A request for a second person's approval.
    ApprovalId;
}

impl EmailId {
    /// The id of a daily task's email: a version 8 UUID with these bytes. Other emails have random ids.
    #[must_use]
    pub fn for_task(bytes: [u8; 16]) -> Self {
        Self(uuid::Builder::from_custom_bytes(bytes).into_uuid())
    }

    /// Whether a daily task wrote it.
    #[must_use]
    pub fn is_from_task(self) -> bool {
        self.0.get_version_num() == 8
    }
}

/// A Raft node id. Allocated once by the log and never used again after removal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct NodeId(pub u64);

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Revision of the realm configuration; grows by one with each accepted change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Default)]
#[serde(transparent)]
pub struct Revision(pub u64);

impl Revision {
    /// The revision after this one.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The id of a proposal, so that a retry is recognised and applied once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RequestId {
    /// Created by a node for its own retries within seconds.
    Internal(Uuid),
    /// Derived from a client's `Idempotency-Key`; remembered for a day.
    Client(Uuid),
}

impl RequestId {
    /// The id of a node's own request. It begins with the time, so requests of similar age are adjacent in the state
    /// and expire together. Updates then stay local even in a large map.
    #[must_use]
    pub fn internal(at: Timestamp, random: Uuid) -> Self {
        let [_, _, _, _, _, _, tail @ ..] = random.into_bytes();
        Self::Internal(uuid::Builder::from_unix_timestamp_millis(at.0, &tail).into_uuid())
    }

    /// The time that [`Self::internal`] put into the id.
    pub(crate) fn time(self) -> Option<Timestamp> {
        let Self::Internal(id) = self else { return None };
        let has_time = id.get_version() == Some(uuid::Version::SortRand);
        has_time.then(|| Timestamp(id.as_u64_pair().0 >> 16))
    }
}

/// A keyed hash (HMAC-SHA-256 under a realm key) of a value that could be guessed. Without the key it reveals
/// nothing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct KeyedHash(pub [u8; 32]);

impl KeyedHash {
    /// Reads 64 digits in either case.
    #[must_use]
    pub fn from_hex(text: &str) -> Option<Self> {
        HEXLOWER_PERMISSIVE.decode(text.as_bytes()).ok()?.try_into().ok().map(Self)
    }

    /// All 64 digits. `Display` shows the first 16.
    #[must_use]
    pub fn to_hex(self) -> String {
        HEXLOWER.encode(&self.0)
    }

    /// Equality in constant time.
    #[must_use]
    pub fn matches(&self, other: &Self) -> bool {
        subtle::ConstantTimeEq::ct_eq(&self.0[..], &other.0[..]).into()
    }
}

impl fmt::Display for KeyedHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        HEXLOWER.encode_write(&self.0[..8], f)
    }
}

impl fmt::Debug for KeyedHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "KeyedHash({self})")
    }
}
