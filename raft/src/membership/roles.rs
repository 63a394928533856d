//! Makes a site learner a voter, and a voter a site learner.
//!
//! Whoever votes is a voter in the registry: a promotion commits the role first, and a demotion last. Between the two
//! steps the node is a voter without a vote, to which any leader gives one. So a crash completes a promotion and undoes
//! a demotion. A switch is a promotion, a transfer of leadership and a demotion.

use super::MembershipChangeError;
use crate::member::Member;
use crate::member::internal::refusal_error;
use crate::planted::{self, RaftBug};
use crate::wire::MembershipChange;
use futures::future::join_all;
use openraft::ChangeMembers;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::{MembershipError, ProposeError, RemovalMode, RoleChange};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::time::timeout;

/// The other active nodes with the role voter.
pub(super) fn other_voters(state: &RealmState, node: NodeId) -> Vec<NodeId> {
    let voters = state.instances().filter(|other| other.is_active() && other.role == NodeRole::Voter);
    voters.map(|voter| voter.id).filter(|voter| *voter != node).collect()
}

fn dmz_error(node: NodeId) -> MembershipError {
    refusal_error(format!(
        "a role cannot be changed to or from dmz-learner; remove node {node}, and join it again with a token for the other role"
    ))
}

impl Member {
    /// Requests a change, wherever the leader is. One that is complete succeeds on a site learner too, so that a switch
    /// can be repeated where it was ordered.
    pub(crate) async fn change_roles(
        &self,
        change: RoleChange,
        removal: RemovalMode,
        actor: Actor,
    ) -> Result<(), MembershipError> {
        if !self.role().holds_keys() {
            return Err(self.forbidden_error().into());
        }
        self.read_linearizable().await.map_err(|_| ProposeError::NoQuorum)?;
        let request = self.change_membership(MembershipChange::Roles { change, removal, actor });
        // A node that demotes itself may lose the answer, and may not ask again.
        tokio::select! {
            biased;
            true = self.wait_until_applied(change) => Ok(()),
            result = request => result.map(drop),
        }
    }

    /// Returns false if this member stops first.
    async fn wait_until_applied(&self, change: RoleChange) -> bool {
        let mut published = self.published.clone();
        while !self.is_applied(change) {
            if published.changed().await.is_err() {
                return false;
            }
        }
        true
    }

    fn is_applied(&self, change: RoleChange) -> bool {
        let published = Arc::clone(&self.published.borrow());
        let state = published.machine.state();
        let groups = published.membership.membership().get_joint_config();
        let has_role = |node: NodeId, role: NodeRole| {
            state.instance(node).is_some_and(|instance| instance.is_active() && instance.role == role)
                && groups.iter().all(|group| group.contains(&node.0) == (role == NodeRole::Voter))
        };
        match change {
            RoleChange::Set(node, role) => has_role(node, role),
            RoleChange::SwitchTo(node) => {
                has_role(node, NodeRole::Voter) && other_voters(&state, node).is_empty()
            }
        }
    }

    /// Takes the steps that are left, as the leader of `term`.
    pub(super) async fn execute_role_change(
        &self,
        term: u64,
        change: RoleChange,
        removal: RemovalMode,
        actor: Actor,
    ) -> Result<NodeId, MembershipChangeError> {
        let (RoleChange::Set(node, _) | RoleChange::SwitchTo(node)) = change;
        if !self.active_instance(node)?.role.holds_keys() {
            return Err(dmz_error(node).into());
        }
        match change {
            RoleChange::Set(_, NodeRole::DmzLearner) => return Err(dmz_error(node).into()),
            RoleChange::Set(_, NodeRole::Voter) => self.make_voter(term, node, actor).await?,
            RoleChange::Set(_, NodeRole::SiteLearner) => self.demote(term, node, removal, actor).await?,
            RoleChange::SwitchTo(_) => self.switch_to(term, node, removal, actor).await?,
        }
        Ok(node)
    }

    async fn make_voter(&self, term: u64, node: NodeId, actor: Actor) -> Result<(), MembershipChangeError> {
        if self.voters().contains(&node.0) {
            return Ok(());
        }
        // In an idle realm a dead node has no lag, and a vote for it could end the quorum.
        if !self.is_following(node).await {
            let reason = format!(
                "node {node} does not answer or is behind; repeat this once `passquorum status` says that it is in sync"
            );
            return Err(refusal_error(reason).into());
        }
        self.give_vote(term, node, actor).await.map(drop)
    }

    async fn demote(
        &self,
        term: u64,
        node: NodeId,
        removal: RemovalMode,
        actor: Actor,
    ) -> Result<(), MembershipChangeError> {
        if self.active_instance(node)?.role == NodeRole::SiteLearner {
            return Ok(());
        }
        if other_voters(&self.state(), node).is_empty() {
            let reason = format!(
                "node {node} is the only voter; to swap it with a site learner, run `passquorum node switch --to ID`"
            );
            return Err(refusal_error(reason).into());
        }
        let has_vote = self.voters().contains(&node.0);
        if has_vote {
            self.check_quorum_without(node, RemovalMode::Forced).await?;
            self.check_others_follow(node, removal).await?;
        }
        if node == self.node {
            self.transfer_and_audit(None, actor).await?;
            return Err(MembershipChangeError::NotLeader);
        }
        if has_vote && !planted::is_active(RaftBug::DemoteKeepsVote) {
            self.check_term(term)?;
            self.write_membership(ChangeMembers::RemoveVoters(BTreeSet::from([node.0]))).await?;
        }
        self.check_term(term)?;
        self.commit_as_leader(actor, Action::SetNodeRole(node, NodeRole::SiteLearner)).await
    }

    async fn switch_to(
        &self,
        term: u64,
        node: NodeId,
        removal: RemovalMode,
        actor: Actor,
    ) -> Result<(), MembershipChangeError> {
        let others = other_voters(&self.state(), node);
        if others.len() > 1 {
            let reason = format!(
                "a switch would leave node {node} as the only voter, and the realm has {} others; change them one by \
                 one with `passquorum node set-role`",
                others.len()
            );
            return Err(refusal_error(reason).into());
        }
        self.check_others_follow(node, removal).await?;
        self.check_switch(node, removal).await?;
        self.make_voter(term, node, actor.clone()).await?;
        if node != self.node {
            // The others accept the new leader once they have its promotion.
            self.check_others_follow(node, removal).await?;
            self.transfer_and_audit(Some(node), actor).await?;
            return Err(MembershipChangeError::NotLeader);
        }
        let Some(former) = others.first().copied() else { return Ok(()) };
        self.demote(term, former, removal, actor).await
    }

    /// A member that misses changes may be left without any voter that it knows.
    async fn check_others_follow(&self, node: NodeId, removal: RemovalMode) -> Result<(), MembershipError> {
        if removal == RemovalMode::Forced {
            return Ok(());
        }
        let state = self.state();
        let others: Vec<NodeId> = state
            .instances()
            .filter(|other| other.is_active() && other.id != node)
            .map(|other| other.id)
            .collect();
        let probes =
            others.into_iter().map(|other| async move { (!self.is_following(other).await).then_some(other) });
        let Some(absent) = join_all(probes).await.into_iter().flatten().next() else { return Ok(()) };
        Err(refusal_error(format!(
            "node {absent} does not answer or is behind, and would miss the change of voters; start or remove it, or \
             open the firewall from node {} to its cluster port, and repeat this; with --force it may then need \
             `passquorum node rejoin --force`",
            self.node
        )))
    }

    /// Whether a member answers, and soon has all that is in this leader's log now.
    async fn is_following(&self, node: NodeId) -> bool {
        if !self.is_alive(node).await {
            return false;
        }
        let last = self.durable.last_appended();
        let mut metrics = self.metrics.clone();
        let complete = metrics.wait_until(|current| {
            current.replication.as_ref().and_then(|all| all.get(&node.0)).copied().flatten() >= last
        });
        node == self.node || matches!(timeout(self.tuning.request_timeout, complete).await, Ok(Ok(_)))
    }
}
