//! What a member reports about itself before it takes part, and the answer.

use super::member_list::MemberList;
use crate::wire::incarnation::IncarnationHistory;
use passquorum_storage::raft_format::RaftFormat;
use passquorum_storage::raft_types::{LeaderId, LogId, Vote};
use serde::{Deserialize, Serialize};

/// How much a member's disk contains: its last vote or the last leader that it followed, and then the end of its log.
///
/// On a working disk this value only grows. Entries that were confirmed to a leader stay in the log while the member
/// follows that leader. A later leader may remove entries, but only after the vote has grown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct HighWaterMark {
    #[serde(with = "RaftFormat")]
    pub(crate) leader: LeaderId,
    #[serde(with = "RaftFormat")]
    pub(crate) log: Option<LogId>,
}

impl Default for HighWaterMark {
    fn default() -> Self {
        Self::from_disk(None, None, None)
    }
}

impl HighWaterMark {
    /// The value for a disk. A snapshot is durable before the log that it replaces is deleted. So after a power
    /// failure the log may end before the snapshot, and the entries in the snapshot still count.
    pub(crate) fn from_disk(vote: Option<Vote>, log: Option<LogId>, snapshot: Option<LogId>) -> Self {
        let leader = vote.map_or(LeaderId { term: 0, node_id: 0 }, |vote| *vote.leader_id());
        Self { leader, log: log.max(snapshot) }
    }
}

/// What a member reports about itself before it takes part.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct IntroductionRequest {
    pub(crate) incarnations: IncarnationHistory,
    #[serde(rename = "reach")]
    pub(crate) high_water_mark: HighWaterMark,
}

/// The answer: the list of members, or an objection.
pub(crate) type IntroductionResponse = Result<MemberList, IntroductionRefusal>;

/// Why a peer objects to a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum IntroductionRefusal {
    /// The peer remembers a later or a different incarnation.
    #[serde(rename = "OtherLife")]
    IncarnationMismatch,
    /// The peer remembers more than the member has.
    Behind,
}
