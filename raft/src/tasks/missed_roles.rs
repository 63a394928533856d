//! Finds changes of roles that this member's log lacks. It refuses a leader that it takes for a site learner, so the log
//! cannot tell it.

use crate::integrity::store::ExpulsionReason;
use crate::member::Member;
use crate::transport::request::PeerRequestKind;
use crate::wire::EmptyMessage;
use crate::wire::member_list::{MemberList, MembersResponse};
use futures::future::join_all;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use std::sync::Weak;
use std::time::Duration;
use tokio::time::sleep;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);

/// Runs as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    loop {
        sleep(POLL_INTERVAL).await;
        let Some(member) = member.upgrade() else { return };
        if member.other_nodes(NodeRole::SiteLearner).is_empty() {
            continue;
        }
        if member.leave_if_switched().await {
            return;
        }
        if !member.is_leader() && member.leader_contact.last_trusted().elapsed() > member.tuning.election_max
        {
            for (_, received) in member.request_members(NodeRole::Voter).await {
                // The promoted node may have to be elected before its vote is committed. Its role is committed already.
                member.record_members(received.latest);
            }
        }
    }
}

impl Member {
    /// `None` if this member has stopped.
    pub(crate) async fn members_response(&self) -> Option<MembersResponse> {
        let response = self.raft.with_raft_state(|state| MembersResponse {
            committed: MemberList::from_membership(state.membership_state.committed()),
            latest: MemberList::from_membership(state.membership_state.effective()),
        });
        response.await.ok()
    }

    /// Leaves for good if this disk is from before a switch, and returns whether it is. As the only voter, this member
    /// would lead a second realm. No site learner gets a vote without that voter's log having the entry.
    pub(crate) async fn leave_if_switched(&self) -> bool {
        if self.members_as_only_voter().await.is_none() {
            return false;
        }
        let responses = self.request_members(NodeRole::SiteLearner).await;
        // This member may have promoted a node meanwhile.
        let Some(own) = self.members_as_only_voter().await else { return false };
        let index = |list: &MemberList| list.as_of().map(|id| id.index);
        let promoted = responses
            .iter()
            .find(|(node, lists)| lists.committed.has_voter(*node) && index(&lists.committed) > index(&own));
        let Some((node, _)) = promoted else { return false };
        tracing::error!(%node, "this node's disk lacks the promotion of another node: it is an old copy");
        self.expel_self(ExpulsionReason::Outdated).await;
        true
    }

    /// The last membership in the log, if this member is its only voter.
    async fn members_as_only_voter(&self) -> Option<MemberList> {
        let node = self.node.0;
        let members = self.raft.with_raft_state(move |state| {
            let membership = state.membership_state.effective();
            membership.voter_ids().eq([node]).then(|| MemberList::from_membership(membership))
        });
        members.await.ok().flatten()
    }

    pub(crate) fn other_nodes(&self, role: NodeRole) -> Vec<(NodeId, String)> {
        let state = self.state();
        let others = state.instances().filter(|node| node.id != self.node && !node.is_removed());
        others
            .filter(|node| self.role_of(node.id, node.role) == role)
            .map(|node| (node.id, node.cluster_address.clone()))
            .collect()
    }

    /// The answers of the other nodes with this role.
    async fn request_members(&self, role: NodeRole) -> Vec<(NodeId, MembersResponse)> {
        let calls = self.other_nodes(role).into_iter().map(|(node, address)| async move {
            let peer = self.peer(node, address);
            let response = peer
                .send::<_, MembersResponse>(PeerRequestKind::Members, &EmptyMessage, RESPONSE_TIMEOUT)
                .await;
            response.ok().map(|lists| (node, lists))
        });
        join_all(calls).await.into_iter().flatten().collect()
    }
}
