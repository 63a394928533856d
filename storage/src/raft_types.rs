//! openraft's types with this project's parameters.

use openraft::RaftTypeConfig;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The data about a node in the membership entries of the log.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeInfo {
    /// The `host:port` at which peers reach it.
    pub cluster_address: String,
}

pub type LeaderId = openraft::impls::leader_id_adv::LeaderId<u64, u64>;
pub type LogId = openraft::LogId<LeaderId>;
pub type Vote = openraft::Vote<LeaderId>;
pub type Membership = openraft::Membership<u64, NodeInfo>;
pub type StoredMembership = openraft::StoredMembership<LeaderId, Membership>;
pub type SnapshotMeta = openraft::SnapshotMeta<LeaderId, Membership>;
pub type EntryPayload<D> = openraft::EntryPayload<D, Membership>;
pub type Entry<D> = openraft::Entry<LeaderId, EntryPayload<D>>;

/// The type configurations that this crate can store. Commands must be cheap to clone, since each reader gets a copy of each entry.
pub trait RaftConfig:
    RaftTypeConfig<
        D: Clone + Serialize + DeserializeOwned,
        NodeId = u64,
        Node = NodeInfo,
        Term = u64,
        LeaderId = LeaderId,
        Vote = Vote,
        Membership = Membership,
        Payload = EntryPayload<<Self as RaftTypeConfig>::D>,
        Entry = Entry<<Self as RaftTypeConfig>::D>,
    >
{
}

#[must_use]
pub fn log_id(term: u64, node_id: u64, index: u64) -> LogId {
    LogId::new(LeaderId { term, node_id }, index)
}
