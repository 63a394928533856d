//! The encoding of Raft's values, on disk and between nodes.
//!
//! openraft is built without serde, so its types are encoded only through the definitions here. No new version of it can change a byte.

use std::collections::{BTreeMap, BTreeSet};

use openraft::AppData;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::codec::{self, CodecError, PayloadKind};
use crate::raft_types::{
    Entry, EntryPayload, LeaderId, LogId, Membership, NodeInfo, SnapshotMeta, StoredMembership, Vote,
};

/// Takes the place of serde's traits. Mark a field with `#[serde(with = "RaftFormat")]`.
pub trait RaftFormat: Sized {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error>;
    fn deserialize<'de, R: Deserializer<'de>>(deserializer: R) -> Result<Self, R::Error>;

    fn encode(&self, kind: PayloadKind) -> Result<Vec<u8>, CodecError> {
        codec::encode(kind, &Borrowed(self))
    }

    fn decode(kind: PayloadKind, bytes: &[u8]) -> Result<Self, CodecError> {
        codec::decode(kind, bytes).map(|Formatted(value)| value)
    }
}

/// Gives a value serde's traits.
#[derive(Serialize, Deserialize)]
pub struct Formatted<T: RaftFormat>(#[serde(with = "RaftFormat")] pub T);

struct Borrowed<'a, T>(&'a T);

impl<T: RaftFormat> Serialize for Borrowed<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "LeaderId")]
struct LeaderIdFormat {
    term: u64,
    node_id: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "LogId")]
struct LogIdFormat {
    #[serde(with = "RaftFormat")]
    leader_id: LeaderId,
    index: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Vote")]
struct VoteFormat {
    #[serde(with = "RaftFormat")]
    leader_id: LeaderId,
    committed: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Entry", bound = "D: Serialize + DeserializeOwned")]
struct EntryFormat<D: AppData> {
    #[serde(with = "RaftFormat")]
    log_id: LogId,
    #[serde(with = "PayloadFormat")]
    payload: EntryPayload<D>,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "EntryPayload")]
enum PayloadFormat<D: AppData> {
    Blank,
    Normal(D),
    Membership(#[serde(with = "RaftFormat")] Membership),
}

#[derive(Serialize, Deserialize)]
struct MembershipFormat {
    voter_groups: Vec<BTreeSet<u64>>,
    nodes: BTreeMap<u64, NodeInfo>,
}

#[derive(Serialize, Deserialize)]
struct SnapshotMetaFormat {
    #[serde(with = "RaftFormat")]
    last_log_id: Option<LogId>,
    #[serde(with = "RaftFormat")]
    membership_log_id: Option<LogId>,
    #[serde(with = "RaftFormat")]
    membership: Membership,
    snapshot_id: String,
}

/// A node installs a snapshot only if this id is the announced one.
#[must_use]
pub fn snapshot_id(meta: &SnapshotMeta) -> String {
    match meta.last_log_id {
        Some(LogId { leader_id: LeaderId { term, node_id }, index }) => format!("T{term}-N{node_id}-{index}"),
        None => "empty".into(),
    }
}

macro_rules! delegate_to {
    ($format:ident) => {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            $format::serialize(self, serializer)
        }

        fn deserialize<'de, R: Deserializer<'de>>(deserializer: R) -> Result<Self, R::Error> {
            $format::deserialize(deserializer)
        }
    };
}

impl RaftFormat for LeaderId {
    delegate_to!(LeaderIdFormat);
}

impl RaftFormat for LogId {
    delegate_to!(LogIdFormat);
}

impl RaftFormat for Vote {
    delegate_to!(VoteFormat);
}

impl<D: AppData + Serialize + DeserializeOwned> RaftFormat for Entry<D> {
    delegate_to!(EntryFormat);
}

impl RaftFormat for Membership {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let nodes = self.nodes().map(|(id, node)| (*id, node.clone())).collect();
        MembershipFormat { voter_groups: self.get_joint_config().clone(), nodes }.serialize(serializer)
    }

    fn deserialize<'de, R: Deserializer<'de>>(deserializer: R) -> Result<Self, R::Error> {
        let MembershipFormat { voter_groups, nodes } = MembershipFormat::deserialize(deserializer)?;
        Self::new(voter_groups, nodes).map_err(R::Error::custom)
    }
}

impl RaftFormat for SnapshotMeta {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let format = SnapshotMetaFormat {
            last_log_id: self.last_log_id,
            membership_log_id: *self.last_membership.log_id(),
            membership: self.last_membership.membership().clone(),
            snapshot_id: snapshot_id(self),
        };
        format.serialize(serializer)
    }

    fn deserialize<'de, R: Deserializer<'de>>(deserializer: R) -> Result<Self, R::Error> {
        let format = SnapshotMetaFormat::deserialize(deserializer)?;
        let last_membership = StoredMembership::new(format.membership_log_id, format.membership);
        Ok(Self { last_log_id: format.last_log_id, last_membership })
    }
}

impl<T: RaftFormat> RaftFormat for Option<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Serialize::serialize(&self.as_ref().map(Borrowed), serializer)
    }

    fn deserialize<'de, R: Deserializer<'de>>(deserializer: R) -> Result<Self, R::Error> {
        let value: Option<Formatted<T>> = Deserialize::deserialize(deserializer)?;
        Ok(value.map(|Formatted(value)| value))
    }
}

impl<T: RaftFormat> RaftFormat for Vec<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter().map(Borrowed))
    }

    fn deserialize<'de, R: Deserializer<'de>>(deserializer: R) -> Result<Self, R::Error> {
        let values: Vec<Formatted<T>> = Deserialize::deserialize(deserializer)?;
        Ok(values.into_iter().map(|Formatted(value)| value).collect())
    }
}
