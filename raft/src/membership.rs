//! Changes of the cluster's membership. Any node accepts a request, and the leader carries out one change at a time.
//!
//! The registry contains the decisions, and Raft's membership follows it. A decision about a node is committed first,
//! and each step after that can be repeated, so the next leader finishes an interrupted change (`tasks`). In a
//! removal, the node is first marked as *leaving*. Then it loses its vote, then its place in the registry, so that
//! its certificate is refused, and finally its place in Raft's membership. A promotion is recorded before the node
//! gets its vote.
//!
//! A node that is leaving or was removed never gets a vote. This is ensured in three ways. A leader changes the
//! membership only after it has applied an entry of its own term, so that it knows all earlier decisions. It changes
//! the status of a node and the membership under one lock. And it never forwards a change of status to another
//! leader.

mod ca_confirmation;
mod quorum;
mod reach;
pub(crate) mod renewal;
mod roles;
mod standby;
pub(crate) mod upgrade;

use crate::member::internal::{refusal_error, rejection_error};
use crate::member::{LeaderLocation, Member};
use crate::planted::{self, RaftBug};
use crate::replication::peer::PeerError;
use crate::transport::client::CallError;
use crate::transport::request::PeerRequestKind;
use crate::types::NodeInfo;
use crate::wire::{MembershipChange, MembershipResponse, ProposeResponse, WireMessage};
use openraft::ChangeMembers;
use openraft::errors::{ClientWriteError, RaftError};
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::{MembershipError, ProposeError, RemovalMode};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::{Instance, InstanceStatus, NodeRole};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{Instant, timeout};

/// The time limit for a change. Leadership may have to move first.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(15);

/// Why a change stopped before its end.
pub(crate) enum MembershipChangeError {
    /// This node does not lead, or no longer leads. The new leader finishes the change.
    NotLeader,
    /// The change is not possible.
    Failed(MembershipError),
}

impl From<MembershipError> for MembershipChangeError {
    fn from(error: MembershipError) -> Self {
        Self::Failed(error)
    }
}

impl From<ProposeError> for MembershipChangeError {
    fn from(error: ProposeError) -> Self {
        Self::Failed(error.into())
    }
}

impl From<MembershipChangeError> for MembershipResponse {
    fn from(error: MembershipChangeError) -> Self {
        match error {
            MembershipChangeError::NotLeader => Self::NotLeader,
            MembershipChangeError::Failed(error) => Self::Failed(error),
        }
    }
}

impl Member {
    /// Requests a change, wherever the leader is.
    pub(crate) async fn change_membership(
        &self,
        change: MembershipChange,
    ) -> Result<NodeId, MembershipError> {
        if self.role() != NodeRole::Voter {
            return Err(self.forbidden_error().into());
        }
        let is_not_removed =
            |node: &NodeId| self.state().instance(*node).is_none_or(|instance| !instance.is_removed());
        let removed_node = change.removed_node().filter(is_not_removed);
        let started_at = Instant::now();
        let deadline = started_at + CHANGE_TIMEOUT;
        let mut in_doubt = false;
        let mut has_started = false;
        loop {
            let response = match self.leader_location() {
                LeaderLocation::Local => Ok(self.change_as_leader(change.clone()).await),
                LeaderLocation::Unknown => Ok(MembershipResponse::NotLeader),
                LeaderLocation::Remote { node, address } => {
                    let time_limit = deadline.saturating_duration_since(Instant::now());
                    self.peer(node, address).send(PeerRequestKind::Membership, &change, time_limit).await
                }
            };
            match response {
                Ok(MembershipResponse::Done(node)) => return Ok(node),
                // The next leader has already finished it.
                Ok(MembershipResponse::Failed(MembershipError::NoSuchNode(node)))
                    if has_started && removed_node == Some(node) && self.state().instance(node).is_some() =>
                {
                    return Ok(node);
                }
                // A leader that was just elected or delayed has not heard from a quorum yet.
                Ok(MembershipResponse::Failed(MembershipError::Propose(ProposeError::NoQuorum)))
                    if in_doubt || started_at.elapsed() < self.tuning.request_timeout =>
                {
                    has_started = true;
                }
                // A new leader also does not know yet how far each node is.
                Ok(MembershipResponse::Failed(MembershipError::NotCaughtUp(_)))
                    if has_started && started_at.elapsed() < self.tuning.request_timeout => {}
                // Leadership was lost during the change. Only a transfer is complete then, and must not be repeated.
                Ok(MembershipResponse::Failed(MembershipError::Propose(ProposeError::Unknown)))
                    if !matches!(change, MembershipChange::Transfer { .. }) =>
                {
                    (in_doubt, has_started) = (true, true);
                }
                Ok(MembershipResponse::Failed(error)) => return Err(error),
                Ok(MembershipResponse::NotLeader) => has_started = true,
                Err(PeerError::Call(CallError::NotSent(_) | CallError::Busy | CallError::Refused(_))) => {}
                // Every change may be repeated, because finished steps are skipped.
                Err(PeerError::Call(CallError::Lost) | PeerError::Codec(_)) => {
                    (in_doubt, has_started) = (true, true)
                }
            }
            if !self.wait_to_retry(deadline).await {
                let error = if in_doubt { ProposeError::Unknown } else { ProposeError::NoQuorum };
                return Err(error.into());
            }
        }
    }

    /// Carries out a change on the leader.
    pub(crate) async fn change_as_leader(&self, change: MembershipChange) -> MembershipResponse {
        if !self.is_leader() {
            return MembershipResponse::NotLeader;
        }
        if !self.has_quorum() {
            return MembershipResponse::Failed(ProposeError::NoQuorum.into());
        }
        if change.removed_node() == Some(self.node) && self.other_voter_count(self.node) > 0 {
            // This leader is itself to be changed, so another node has to do it.
            return match self.transfer_leadership(None).await {
                Ok(_) => MembershipResponse::NotLeader,
                Err(error) => MembershipResponse::Failed(error),
            };
        }
        let _guard = self.membership_lock.lock().await;
        self.execute_change(change).await.map_or_else(MembershipResponse::from, MembershipResponse::Done)
    }

    /// Completes an interrupted change of the voters, as the leader.
    pub(crate) async fn finish_joint_change(&self) -> MembershipResponse {
        let _guard = self.membership_lock.lock().await;
        if self.established_term().is_none() {
            return MembershipResponse::NotLeader;
        }
        self.leave_joint()
            .await
            .map_or_else(MembershipResponse::from, |()| MembershipResponse::Done(self.node))
    }

    async fn execute_change(&self, change: MembershipChange) -> Result<NodeId, MembershipChangeError> {
        if let MembershipChange::Transfer { to, actor } = change {
            return self.transfer_and_audit(to, actor).await;
        }
        let term = self.established_term().ok_or(MembershipChangeError::NotLeader)?;
        self.leave_joint().await?;
        match change {
            MembershipChange::AddLearner { node, cluster_address } => {
                self.add_learner(node, cluster_address).await
            }
            MembershipChange::Promote { node, actor } => self.promote(term, node, actor).await,
            MembershipChange::Remove { node, actor } => self.remove(node, actor, RemovalMode::Safe).await,
            MembershipChange::ForceRemove { node, actor } => {
                self.remove(node, actor, RemovalMode::Forced).await
            }
            MembershipChange::Move { node, to, actor } => self.move_node(node, to, actor).await,
            MembershipChange::RaiseLevel { to, actor } => self.raise_level(to, actor).await,
            MembershipChange::Roles { change, removal, actor } => {
                self.execute_role_change(term, change, removal, actor).await
            }
            MembershipChange::Transfer { .. } => Err(MembershipChangeError::NotLeader),
        }
    }

    /// Transfers leadership and adds an audit record. If a voter other than the requested one became leader, that
    /// leader has to pass leadership on.
    async fn transfer_and_audit(
        &self,
        to: Option<NodeId>,
        actor: Actor,
    ) -> Result<NodeId, MembershipChangeError> {
        if to == Some(self.node) {
            return Ok(self.node);
        }
        let leader = self.transfer_leadership(to).await?;
        if to.is_some_and(|to| to != leader) {
            return Err(MembershipChangeError::NotLeader);
        }
        let event = AuditEvent::LeadershipTransferred(leader);
        self.commit(actor, Action::Record { event, subject: None }).await?;
        Ok(leader)
    }

    fn other_voter_count(&self, node: NodeId) -> usize {
        self.voters().iter().filter(|voter| **voter != node.0).count()
    }

    async fn leave_joint(&self) -> Result<(), MembershipChangeError> {
        let groups = self.metrics.borrow_watched().membership_config.membership().get_joint_config().clone();
        match groups.as_slice() {
            [_, .., target] => self.write_membership(ChangeMembers::ReplaceAllVoters(target.clone())).await,
            _ => Ok(()),
        }
    }

    async fn add_learner(
        &self,
        node: NodeId,
        cluster_address: String,
    ) -> Result<NodeId, MembershipChangeError> {
        self.active_instance(node)?;
        if self.address_of(node).is_some_and(|known| known == cluster_address) {
            return Ok(node);
        }
        let nodes = BTreeMap::from([(node.0, NodeInfo { cluster_address })]);
        // A wrong address leads to no wrong peer, because the node there has to present the right certificate.
        let change = if self.is_member(node) {
            ChangeMembers::SetNodes(nodes)
        } else {
            ChangeMembers::AddNodes(nodes)
        };
        self.write_membership(change).await.map(|()| node)
    }

    /// Records the new address of a node, then updates the membership. After a change of leadership, the next leader
    /// does the rest.
    async fn move_node(
        &self,
        node: NodeId,
        to: HostPort,
        actor: Actor,
    ) -> Result<NodeId, MembershipChangeError> {
        if self.active_instance(node)?.cluster_address != to.as_str() {
            self.check_move(node, to.as_str(), &actor).await?;
            self.commit_as_leader(actor, Action::MoveNode(node, to.clone())).await?;
        }
        self.add_learner(node, to.into()).await
    }

    /// A node that belongs to the realm and is not leaving.
    fn active_instance(&self, node: NodeId) -> Result<Instance, MembershipError> {
        let allows_leaving = planted::is_active(RaftBug::PromoteLeavingNode);
        let is_eligible =
            |instance: &&Instance| instance.is_active() || (allows_leaving && !instance.is_removed());
        self.state().instance(node).filter(is_eligible).cloned().ok_or(MembershipError::NoSuchNode(node))
    }

    async fn promote(&self, term: u64, node: NodeId, actor: Actor) -> Result<NodeId, MembershipChangeError> {
        let role = self.active_instance(node)?.role;
        if role != NodeRole::Voter && !planted::is_active(RaftBug::PromoteLearner) {
            return Err(MembershipError::RoleForbids(node, role).into());
        }
        if self.voters().contains(&node.0) {
            return Ok(node);
        }
        // In an idle realm a dead node has no lag, and a vote for it could end the quorum.
        self.check_answers(node).await?;
        if !self.has_caught_up(node) {
            return Err(MembershipError::NotCaughtUp(node).into());
        }
        self.give_vote(term, node, actor).await
    }

    /// Another leader may have changed the membership since `term`.
    fn check_term(&self, term: u64) -> Result<(), MembershipChangeError> {
        if self.leading_term() == Some(term) { Ok(()) } else { Err(MembershipChangeError::NotLeader) }
    }

    async fn give_vote(
        &self,
        term: u64,
        node: NodeId,
        actor: Actor,
    ) -> Result<NodeId, MembershipChangeError> {
        self.commit_as_leader(actor, Action::SetNodeRole(node, NodeRole::Voter)).await?;
        self.check_term(term)?;
        self.write_membership(ChangeMembers::AddVoterIds(BTreeSet::from([node.0]))).await?;
        Ok(node)
    }

    /// Removes a node, continuing an interrupted removal if there is one.
    async fn remove(
        &self,
        node: NodeId,
        actor: Actor,
        removal: RemovalMode,
    ) -> Result<NodeId, MembershipChangeError> {
        let status = self.state().instance(node).map(|instance| instance.status);
        let status = status.ok_or(MembershipError::NoSuchNode(node))?;
        let is_voter = self.voters().contains(&node.0);
        match status {
            InstanceStatus::Active => {
                if is_voter {
                    self.check_quorum_without(node, removal).await?;
                }
                self.commit_as_leader(actor.clone(), Action::BeginRemoval(node)).await?;
            }
            // The quorum was checked when the removal was decided. Later failures stop it only if the realm would
            // lose its majority.
            InstanceStatus::Leaving(_) if is_voter => {
                self.check_quorum_without(node, RemovalMode::Forced).await?
            }
            InstanceStatus::Leaving(_) => {}
            InstanceStatus::Removed(_) if self.is_member(node) => {}
            InstanceStatus::Removed(_) => return Err(MembershipError::NoSuchNode(node).into()),
        }
        if is_voter {
            self.write_membership(ChangeMembers::RemoveVoters(BTreeSet::from([node.0]))).await?;
        }
        if !matches!(status, InstanceStatus::Removed(_)) {
            self.commit_as_leader(actor, Action::RemoveNode(node)).await?;
        }
        if self.is_member(node) {
            self.write_membership(ChangeMembers::RemoveNodes(BTreeSet::from([node.0]))).await?;
        }
        Ok(node)
    }

    /// Changes Raft's membership. Members that lose their vote stay as learners.
    async fn write_membership(
        &self,
        change: ChangeMembers<u64, NodeInfo>,
    ) -> Result<(), MembershipChangeError> {
        match timeout(self.tuning.request_timeout, self.raft.change_membership(change, true)).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(RaftError::APIError(
                ClientWriteError::ForwardToLeader(_) | ClientWriteError::LogEntryDiscarded(_),
            ))) => Err(MembershipChangeError::NotLeader),
            Ok(Err(error)) => Err(refusal_error(error).into()),
            Err(_) => Err(ProposeError::Unknown.into()),
        }
    }

    /// Commits a change of a node's status only on this leader. If it were forwarded, it could contradict a
    /// membership change of the other leader.
    pub(crate) async fn commit_as_leader(
        &self,
        actor: Actor,
        action: Action,
    ) -> Result<(), MembershipChangeError> {
        let command = self.new_command(actor, action);
        let size = command.encode().map_err(refusal_error)?.len();
        match self.propose_as_leader(command, size, Instant::now() + self.tuning.request_timeout).await {
            ProposeResponse::Committed(outcome) => Ok(outcome.map(drop).map_err(rejection_error)?),
            ProposeResponse::NotLeader => Err(MembershipChangeError::NotLeader),
            ProposeResponse::NoQuorum => Err(ProposeError::NoQuorum.into()),
            ProposeResponse::Forbidden => Err(self.forbidden_error().into()),
            ProposeResponse::ClockSkew => Err(ProposeError::ClockSkew.into()),
            ProposeResponse::Busy => Err(ProposeError::Busy.into()),
            ProposeResponse::RolledBack => Err(ProposeError::RolledBack.into()),
            // A leader proposes nothing here that its own feature level does not allow.
            ProposeResponse::LevelTooLow(level) => {
                Err(refusal_error(format!("the realm runs at feature level {level}")).into())
            }
            ProposeResponse::Unknown => Err(ProposeError::Unknown.into()),
        }
    }
}
