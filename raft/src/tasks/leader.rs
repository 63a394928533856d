//! The leader's own tasks. It removes expired records when something is due, and changes Raft's membership to match
//! the registry: it adds admitted nodes, promotes voters that keep up, and finishes removals that it or an earlier
//! leader started. In an idle cluster it writes no entries.
//!
//! Depending on the settings, it also removes a node that has been silent for long.

use crate::member::Member;
use crate::member::tuning::RaftTuning;
use crate::planted::{self, RaftBug};
use crate::tasks::failure_detector::FailureDetector;
use crate::wire::{MembershipChange, MembershipResponse};
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::MembershipError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::{Instance, InstanceStatus, NodeRole};
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeSet;
use std::sync::Weak;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// How often the membership is checked.
const ROUND_INTERVAL: Duration = Duration::from_millis(500);
/// How many rounds pass between two checks for expired records.
const SWEEP_ROUNDS: u32 = 10;
/// How many rounds pass between two checks whether all nodes answer.
const LIVENESS_CHECK_ROUNDS: u32 = 4;

/// Runs the tasks while this node leads, as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    let mut detector = FailureDetector::default();
    let mut round: u32 = 0;
    loop {
        sleep(ROUND_INTERVAL).await;
        round = round.wrapping_add(1);
        let Some(member) = member.upgrade() else { return };
        if !member.is_leader() || !member.has_quorum() {
            continue;
        }
        let Some(term) = member.established_term() else { continue };
        detector.set_term(term);
        let learners = member.caught_up_learners();
        detector.record_caught_up(Instant::now(), &learners);
        if let Err(error) = member.update_membership(&detector).await {
            tracing::warn!(%error, "could not change the cluster's membership yet; trying again");
        }
        if round.is_multiple_of(LIVENESS_CHECK_ROUNDS)
            && let Err(error) = member.remove_silent_node(&mut detector).await
        {
            tracing::warn!(%error, "could not remove a node that has not answered for too long");
        }
        let due = round.is_multiple_of(SWEEP_ROUNDS) && member.state().is_sweep_due(member.clock.now());
        if due && let Err(error) = member.commit(Actor::Realm, Action::Sweep).await {
            tracing::warn!(%error, "could not commit the removal of expired records");
        }
    }
}

impl Member {
    fn caught_up_learners(&self) -> BTreeSet<NodeId> {
        let learners: Vec<NodeId> = {
            let metrics = self.metrics.borrow_watched();
            metrics.membership_config.membership().non_write_voter_ids().map(NodeId).collect()
        };
        learners.into_iter().filter(|node| self.has_caught_up(*node)).collect()
    }

    /// Brings Raft's membership one step closer to the registry. A change that is not possible now does not delay the
    /// others.
    async fn update_membership(&self, detector: &FailureDetector) -> Result<(), MembershipError> {
        if self.is_joint() {
            return into_result(self.finish_joint_change().await);
        }
        let state = self.state();
        let mut result = Ok(());
        let changes = state.instances().filter_map(|instance| self.next_change(instance, detector));
        for change in changes.chain(self.replaced_node_removal(&state)) {
            if change.removed_node() == Some(self.node) {
                match self.find_successor().await {
                    Some(successor) => return self.transfer_leadership(Some(successor)).await.map(drop),
                    None => continue,
                }
            }
            tracing::info!(?change, "changing the cluster's membership");
            match into_result(self.change_as_leader(change).await) {
                Ok(()) => return result,
                Err(error) => result = result.and(Err(error)),
            }
        }
        result
    }

    /// The next change for a node that the registry requires.
    fn next_change(&self, instance: &Instance, detector: &FailureDetector) -> Option<MembershipChange> {
        let Instance { id, role, status, .. } = *instance;
        let remove = MembershipChange::Remove { node: id, actor: Actor::Realm };
        match (status, self.is_member(id)) {
            (InstanceStatus::Leaving(_), true)
                if planted::is_active(RaftBug::PromoteLeavingNode) && !self.voters().contains(&id.0) =>
            {
                Some(MembershipChange::Promote { node: id, actor: Actor::Realm })
            }
            (InstanceStatus::Leaving(_), _) => Some(remove),
            (InstanceStatus::Removed(_), true) if id != self.node => Some(remove),
            (InstanceStatus::Active, _)
                if self.address_of(id).as_ref() != Some(&instance.cluster_address) =>
            {
                Some(MembershipChange::AddLearner {
                    node: id,
                    cluster_address: instance.cluster_address.clone(),
                })
            }
            (InstanceStatus::Active, _) if self.is_ready_to_vote(id, role, detector) => {
                Some(MembershipChange::Promote { node: id, actor: Actor::Realm })
            }
            (InstanceStatus::Active | InstanceStatus::Removed(_), _) => None,
        }
    }

    /// A node whose replacement has taken over, and which can be removed.
    fn replaced_node_removal(&self, state: &RealmState) -> Option<MembershipChange> {
        let has_taken_over = |node: &NodeId| {
            let instance = state.instance(*node).filter(|instance| instance.is_active());
            instance.is_some_and(|instance| {
                let is_voter = self.voters().contains(&node.0);
                self.has_caught_up(*node) && (is_voter || instance.role != NodeRole::Voter)
            })
        };
        state.replacements().find_map(|(replaced, token, replacement)| {
            replacement.filter(has_taken_over)?;
            let is_active = state.instance(replaced).is_some_and(|instance| instance.is_active());
            is_active.then_some(MembershipChange::Remove { node: replaced, actor: Actor::JoinToken(token) })
        })
    }

    fn is_ready_to_vote(&self, node: NodeId, role: NodeRole, detector: &FailureDetector) -> bool {
        (role == NodeRole::Voter || planted::is_active(RaftBug::PromoteLearner))
            && !self.voters().contains(&node.0)
            && self.has_caught_up(node)
            && detector.is_stable(node, Instant::now(), self.tuning.stabilisation)
    }

    fn is_joint(&self) -> bool {
        self.metrics.borrow_watched().membership_config.membership().get_joint_config().len() > 1
    }

    /// The voters that are not leaving.
    fn active_voters(&self) -> BTreeSet<NodeId> {
        let state = self.state();
        let is_active = |node: &NodeId| state.instance(*node).is_some_and(|instance| instance.is_active());
        self.voters().into_iter().map(NodeId).filter(is_active).collect()
    }

    /// The members without a vote that are not leaving and are not to become voters.
    fn active_learners(&self) -> BTreeSet<NodeId> {
        let state = self.state();
        let voters = self.voters();
        let nodes = state.instances().filter(|node| node.is_active() && node.role != NodeRole::Voter);
        nodes.map(|node| node.id).filter(|node| self.is_member(*node) && !voters.contains(&node.0)).collect()
    }

    /// A voter that is not leaving and could take over leadership at once.
    async fn find_successor(&self) -> Option<NodeId> {
        for voter in self.active_voters() {
            if voter != self.node && self.has_caught_up(voter) && self.is_alive(voter).await {
                return Some(self.avoid_tie_breaker(voter).await);
            }
        }
        None
    }

    /// Removes a node that has been silent for the configured time, if there is one.
    async fn remove_silent_node(&self, detector: &mut FailureDetector) -> Result<(), MembershipError> {
        let RaftTuning { dead_voter_after, dead_learner_after, min_voters, .. } = self.tuning;
        if dead_voter_after.is_none() && dead_learner_after.is_none() {
            return Ok(());
        }
        let voters = self.active_voters();
        let learners = self.active_learners();
        let calls =
            voters.union(&learners).map(|node| async { (!self.is_alive(*node).await).then_some(*node) });
        let silent = futures::future::join_all(calls).await.into_iter().flatten().collect();
        let now = Instant::now();
        detector.record_silent(now, &silent);
        let voter = dead_voter_after.filter(|_| voters.len() > min_voters);
        let dead =
            voter.and_then(|min_duration| detector.find_dead(now, min_duration, &voters)).or_else(|| {
                dead_learner_after.and_then(|min_duration| detector.find_dead(now, min_duration, &learners))
            });
        let Some(node) = dead else { return Ok(()) };
        tracing::warn!(%node, "a node has not answered for too long; removing it from the realm");
        into_result(self.change_as_leader(MembershipChange::Remove { node, actor: Actor::Realm }).await)
    }
}

/// After a loss of leadership, the next leader finishes the change.
fn into_result(response: MembershipResponse) -> Result<(), MembershipError> {
    match response {
        MembershipResponse::Done(_) | MembershipResponse::NotLeader => Ok(()),
        MembershipResponse::Failed(error) => Err(error),
    }
}
