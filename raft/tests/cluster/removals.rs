//! Removals of nodes, including automatic ones. A removal is decided first, and the current leader then completes it.
//! It is refused if it would stop the realm.

use crate::rig::{Disk, LIMIT, Rig, commit, eventually, label, put, tuning};
use passquorum_domain::ports::{Consensus, MembershipAdmin, MembershipError, RemovalMode};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::RaftTuning;
use std::assert_matches;
use std::time::Duration;

async fn voters(tuning: RaftTuning, count: usize) -> Rig {
    let mut rig = Rig::voters(tuning).await;
    while rig.nodes.len() < count {
        let id = rig.join(NodeRole::Voter, Disk::memory()).await;
        rig.wait_for_voter(id).await;
    }
    rig
}

/// Waits until every running member knows that the node is removed.
async fn wait_for_removal(rig: &Rig, node: NodeId) {
    eventually("the node is gone for good", || {
        let gone = |cluster: &passquorum_raft::Cluster| {
            let now = cluster.progress();
            let removed = now.state.instance(node).is_some_and(|instance| instance.is_removed());
            removed && !now.voters.contains(&node) && !now.members.contains(&node)
        };
        rig.nodes.values().all(|member| gone(&member.cluster)).then_some(())
    })
    .await;
}

/// The audit events for deciding and completing a removal, each with its actor.
fn recorded(rig: &Rig, node: NodeId) -> Vec<(Actor, AuditEvent)> {
    let state = rig.any().local_state();
    let of_node =
        |event: &AuditEvent| [AuditEvent::NodeLeaving(node), AuditEvent::NodeRemoved(node)].contains(event);
    let records = state.audit().filter(|record| of_node(&record.event));
    records.map(|record| (record.actor.clone(), record.event.clone())).collect()
}

#[tokio::test(start_paused = true)]
async fn a_removal_outlives_the_leader_that_decided_it() {
    let mut rig = voters(tuning(), 5).await;
    let leader = rig.leader().await;
    let mut others = rig.nodes.keys().copied().filter(|node| *node != leader);
    let leaving = others.next().unwrap();
    let witness = others.next().unwrap();
    let first = rig.node(leader.0);
    let operator = Actor::LocalOperator(leader);
    let request = tokio::spawn({
        let operator = operator.clone();
        async move { first.remove(leaving, RemovalMode::Safe, operator).await }
    });
    let mut states = rig.node(witness.0).states();
    let decided = states.wait_for(|state| !state.instance(leaving).unwrap().is_active());
    tokio::time::timeout(LIMIT, decided).await.unwrap().unwrap();
    drop(rig.crash(leader).await);
    let gone = rig.nodes.remove(&leaving).unwrap();
    wait_for_removal(&rig, leaving).await;
    let recorded = recorded(&rig, leaving);
    assert_eq!(recorded.len(), 2, "each step once: {recorded:?}");
    assert_eq!(recorded[0], (operator, AuditEvent::NodeLeaving(leaving)));
    assert_eq!(recorded[1].1, AuditEvent::NodeRemoved(leaving));
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    request.abort();
    gone.cluster.halt().await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_was_away_does_not_wait_for_a_voter_that_was_removed_meanwhile() {
    let mut rig = Rig::first(tuning(), Disk::memory()).await;
    let second = rig.join(NodeRole::Voter, Disk::memory()).await;
    rig.wait_for_voter(second).await;
    let away = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    eventually("the learner knows both voters", || {
        (rig.node(away.0).progress().voters.len() == 2).then_some(())
    })
    .await;
    let node = rig.crash(away).await;
    let removed = rig.follower().await;
    rig.node(rig.leader().await.0).remove(removed, RemovalMode::Forced, Actor::Realm).await.unwrap();
    let gone = rig.nodes.remove(&removed).unwrap();
    wait_for_removal(&rig, removed).await;
    gone.cluster.halt().await;
    rig.restart(node).await;
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    eventually("the node follows", || label(&rig.node(away.0).local_state(), "after").map(drop)).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_waits_for_a_majority_learns_of_a_voter_that_joins_meanwhile() {
    let mut rig = Rig::three().await;
    let reachable = rig.leader().await;
    let replaced = rig.follower().await;
    let away = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    eventually("the learner knows the voters", || {
        (rig.node(away.0).progress().voters.len() == 3).then_some(())
    })
    .await;
    let node = rig.crash(away).await;
    for voter in rig.nodes.values().filter(|voter| voter.id != reachable) {
        rig.wires.as_ref().unwrap().block(away, &voter.address);
    }
    rig.restart(node).await;
    assert_matches!(commit(&rig.any(), put("meanwhile", "1")).await, Ok(CommandEffect::Label(_)));
    assert!(!rig.node(away.0).status().takes_part);
    drop(rig.crash(replaced).await);
    rig.join_replacing(replaced).await;
    eventually("the node follows", || label(&rig.node(away.0).local_state(), "meanwhile").map(drop)).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_started_beside_a_dead_voter_stops_dialing_it_once_it_is_removed() {
    let mut rig = Rig::three().await;
    let learner = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    eventually("the learner knows the voters", || {
        (rig.node(learner.0).progress().voters.len() == 3).then_some(())
    })
    .await;
    let leader = rig.leader().await;
    let follower = rig.follower().await;
    let dead = rig.crash(follower).await;
    let node = rig.crash(learner).await;
    rig.restart(node).await;
    eventually("the learner takes part", || rig.node(learner.0).status().takes_part.then_some(())).await;
    rig.node(leader.0).remove(dead.id, RemovalMode::Forced, Actor::Realm).await.unwrap();
    let last_dialed = || rig.wires.as_ref().unwrap().last_dialed(learner, &dead.address);
    eventually("the learner leaves the address alone", || {
        last_dialed().filter(|at| at.elapsed() > Duration::from_secs(10))
    })
    .await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn the_last_spare_voter_is_given_up_by_force_only() {
    let mut rig = voters(tuning(), 4).await;
    let leader = rig.leader().await;
    let mut others = rig.nodes.keys().copied().filter(|node| *node != leader);
    let down = others.next().unwrap();
    let living = others.next().unwrap();
    drop(rig.crash(down).await);
    let cluster = rig.node(rig.leader().await.0);
    match cluster.remove(living, RemovalMode::Safe, Actor::Realm).await {
        Err(MembershipError::NoSpare(text)) => {
            assert!(text.contains(&format!("node {down} does not answer")), "{text}");
        }
        other => panic!("{other:?}"),
    }
    assert!(rig.any().local_state().instance(living).unwrap().is_active(), "a refusal changes nothing");
    cluster.remove(living, RemovalMode::Forced, Actor::Realm).await.unwrap();
    let gone = rig.nodes.remove(&living).unwrap();
    wait_for_removal(&rig, living).await;
    gone.cluster.halt().await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_voter_that_is_silent_for_too_long_is_removed_when_three_are_left() {
    let tuning = RaftTuning {
        dead_voter_after: Some(Duration::from_secs(1)),
        stabilisation: Duration::from_millis(300),
        ..tuning()
    };
    let mut rig = voters(tuning, 4).await;
    let silent = rig.follower().await;
    drop(rig.crash(silent).await);
    wait_for_removal(&rig, silent).await;
    let recorded = recorded(&rig, silent);
    assert_eq!(
        recorded,
        [(Actor::Realm, AuditEvent::NodeLeaving(silent)), (Actor::Realm, AuditEvent::NodeRemoved(silent))]
    );
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_learner_that_is_silent_for_too_long_is_removed_and_silent_voters_are_not() {
    let tuning = RaftTuning { dead_learner_after: Some(Duration::from_secs(1)), ..tuning() };
    let mut rig = voters(tuning, 4).await;
    let learner = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    // Among equally silent learners the newest is removed first, so these two would go first if they counted as silent.
    let living = [NodeRole::SiteLearner, NodeRole::DmzLearner];
    let living = [rig.join(living[0], Disk::memory()).await, rig.join(living[1], Disk::memory()).await];
    let voter = rig.follower().await;
    drop(rig.crash(voter).await);
    drop(rig.crash(learner).await);
    wait_for_removal(&rig, learner).await;
    let state = rig.any().local_state();
    for node in [voter, living[0], living[1]] {
        assert!(state.instance(node).unwrap().is_active(), "node {node}");
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn new_node_replaces_a_dead_voter() {
    let mut rig = Rig::three().await;
    let dead = rig.follower().await;
    drop(rig.crash(dead).await);
    rig.leader().await;
    let newcomer = rig.join_replacing(dead).await;
    rig.wait_for_voter(newcomer).await;
    wait_for_removal(&rig, dead).await;
    let state = rig.any().local_state();
    assert_eq!(state.replacements().count(), 0);
    let events: Vec<_> = state.audit().map(|record| record.event.clone()).collect();
    let index_of = |event: AuditEvent| events.iter().position(|found| *found == event).unwrap();
    assert!(
        index_of(AuditEvent::NodeRoleChanged(newcomer, NodeRole::Voter))
            < index_of(AuditEvent::NodeLeaving(dead)),
        "the newcomer votes before the dead one goes"
    );
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    rig.stop().await;
}
