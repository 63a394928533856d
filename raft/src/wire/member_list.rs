//! The members of the realm as of one log entry. A member receives this list when it is welcomed, so that it does not
//! wait for voters that were removed while it was away.

use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_format::RaftFormat;
use passquorum_storage::raft_types::{LogId, StoredMembership};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct MemberList {
    #[serde(with = "RaftFormat")]
    as_of: Option<LogId>,
    /// The cluster addresses.
    addresses: BTreeMap<NodeId, String>,
    voters: BTreeSet<NodeId>,
}

/// The answer to a request for the members.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MembersResponse {
    pub(crate) committed: MemberList,
    /// The last list in the log. Another leader may replace it.
    pub(crate) latest: MemberList,
}

impl MemberList {
    pub(crate) fn from_membership(membership: &StoredMembership) -> Self {
        let addresses = membership.nodes().map(|(id, info)| (NodeId(*id), info.cluster_address.clone()));
        Self {
            as_of: *membership.log_id(),
            addresses: addresses.collect(),
            voters: membership.voter_ids().map(NodeId).collect(),
        }
    }

    /// Accepts a received list if it is of a later entry. Returns whether it is.
    pub(crate) fn update_if_newer(&mut self, received: Self) -> bool {
        let is_later = received.as_of > self.as_of;
        if is_later {
            *self = received;
        }
        is_later
    }

    pub(crate) fn address(&self, node: NodeId) -> String {
        self.addresses.get(&node).cloned().unwrap_or_default()
    }

    pub(crate) fn as_of(&self) -> Option<LogId> {
        self.as_of
    }

    pub(crate) fn has_voter(&self, node: NodeId) -> bool {
        self.voters.contains(&node)
    }

    /// The voters that are not in this set.
    pub(crate) fn voters_without(&self, nodes: &BTreeSet<NodeId>) -> BTreeSet<NodeId> {
        self.voters.difference(nodes).copied().collect()
    }

    /// Whether this set contains a majority of the voters. If there are no voters, the answer is yes.
    pub(crate) fn is_majority(&self, nodes: &BTreeSet<NodeId>) -> bool {
        self.voters.is_empty() || self.voters.intersection(nodes).count() * 2 > self.voters.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_storage::raft_types::log_id;

    fn member_list(index: u64, voters: impl IntoIterator<Item = u64>) -> MemberList {
        MemberList {
            as_of: Some(log_id(1, 1, index)),
            addresses: BTreeMap::new(),
            voters: voters.into_iter().map(NodeId).collect(),
        }
    }

    #[test]
    fn only_a_newer_member_list_replaces_the_current() {
        let mut known = member_list(5, [1, 2]);
        assert!(!known.update_if_newer(member_list(4, [9])));
        assert_eq!(known, member_list(5, [1, 2]));
        assert!(known.update_if_newer(member_list(6, [2, 3])));
        assert_eq!(known, member_list(6, [2, 3]));
    }

    #[test]
    fn a_majority_is_of_the_voters_there_are() {
        let welcomed = BTreeSet::from([NodeId(2), NodeId(3), NodeId(9)]);
        assert!(!member_list(1, [1, 2]).is_majority(&welcomed));
        assert!(member_list(1, [2]).is_majority(&welcomed));
        assert!(member_list(1, [1, 2, 3]).is_majority(&welcomed));
        assert!(!member_list(1, [1, 2, 3, 4]).is_majority(&welcomed));
        assert!(member_list(1, []).is_majority(&BTreeSet::new()));
        assert_eq!(member_list(1, [1, 2, 3]).voters_without(&welcomed), BTreeSet::from([NodeId(1)]));
    }
}
