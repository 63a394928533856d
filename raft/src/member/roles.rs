//! Decides which role a node has. The registry says so; a certificate counts only for a node that the registry lacks.
//!
//! The applied registry may be older than a promotion, and only the promoted node may be able to bring it up to date. So
//! a site learner counts as a voter where newer evidence from a voter says so. A demoted node has none: it loses
//! leadership and its vote before its role.

use crate::member::{Member, effective_role};
use crate::wire::member_list::MemberList;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;

impl Member {
    pub(crate) fn role(&self) -> NodeRole {
        self.role_of(self.node, self.certified_role)
    }

    pub(crate) fn role_of(&self, node: NodeId, certified: NodeRole) -> NodeRole {
        let registered = self.published.borrow().machine.view().instance(node).map(|instance| instance.role);
        effective_role(match registered.unwrap_or(certified) {
            NodeRole::SiteLearner if self.is_promoted(node) => NodeRole::Voter,
            role => role,
        })
    }

    /// Whether a node that has appeared as a voter is one now.
    pub(crate) fn is_still_voter(&self, node: NodeId) -> bool {
        self.role_of(node, NodeRole::Voter) == NodeRole::Voter
    }

    fn is_promoted(&self, node: NodeId) -> bool {
        let vote = self.metrics.borrow_watched().vote;
        // A new member replays the time in which its leader was a site learner.
        let is_leader = vote.is_committed() && vote.leader_id.node_id == node.0;
        let applied = self.published.borrow().last_applied;
        is_leader || self.voters().contains(&node.0) || {
            let reported = self.reported_members.borrow();
            reported.as_of() > applied && reported.has_voter(node)
        }
    }

    /// Keeps the newest list of members that a voter has sent.
    pub(crate) fn record_members(&self, received: MemberList) {
        self.reported_members.send_if_modified(|known| known.update_if_newer(received));
    }
}
