//! Nodes that join, leave and take over.

use crate::rig::{Disk, LIMIT, Rig, commit, eventually, label, put, record, tuning};
use passquorum_domain::ports::{
    Consensus, Consistency, MemberRole, MembershipAdmin, MembershipError, ProposeError, RemovalMode,
};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{MemberPhase, RaftTuning};
use std::assert_matches;
use std::time::Duration;

#[tokio::test(start_paused = true)]
async fn leadership_moves_to_the_requested_node() {
    // The timeouts are so long that no node starts an election on its own, however slow the machine is.
    let election_min = Duration::from_secs(10);
    let election_max = Duration::from_secs(20);
    // Followers dial a silent leader once a heartbeat. The pause keeps them below its limit for failed handshakes.
    let heartbeat = Duration::from_secs(1);
    let rig =
        Rig::voters(RaftTuning { heartbeat, election_min, election_max, request_timeout: LIMIT, ..tuning() })
            .await;
    let leader = rig.leader().await;
    let target = rig.follower().await;
    // The request goes to a follower.
    let moved = rig.node(target.0).transfer_leader(Some(target), Actor::Realm).await;
    assert_eq!(moved, Ok(target));
    assert_eq!(rig.leader().await, target);
    assert_ne!(leader, target);
    assert_matches!(commit(&rig.node(leader.0), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    let state = rig.any().read(Consistency::Linearizable).await.unwrap();
    assert!(state.audit().any(|record| record.event == AuditEvent::LeadershipTransferred(target)));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_stops_in_good_order_hands_over_first() {
    let mut rig = Rig::three().await;
    let leader = rig.leader().await;
    let leaving = rig.nodes.remove(&leader).unwrap();
    leaving.cluster.stop().await;
    eventually("the others have another leader", || {
        let mut others = rig.nodes.values().map(|node| node.cluster.leadership().borrow().leader);
        others.all(|seen| seen.is_some_and(|seen| seen != leader)).then_some(())
    })
    .await;
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    assert_eq!(*leaving.cluster.phase().borrow(), MemberPhase::Stopped);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_learner_reads_and_writes_through_the_leader_but_never_votes() {
    let mut rig = Rig::three().await;
    let id = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let learner = rig.node(id.0);
    assert_matches!(commit(&learner, put("from-site", "1")).await, Ok(CommandEffect::Label(_)));
    let state = learner.read(Consistency::Linearizable).await.unwrap();
    assert_eq!(label(&state, "from-site").as_deref(), Some("1"));

    let leader = rig.node(rig.leader().await.0);
    assert_eq!(
        leader.promote(id, Actor::Realm).await,
        Err(MembershipError::RoleForbids(id, NodeRole::SiteLearner))
    );
    assert_eq!(
        learner.remove(NodeId(1), RemovalMode::Safe, Actor::Realm).await,
        Err(MembershipError::Propose(ProposeError::Forbidden { voters: vec!["127.0.0.1".into(); 3] }))
    );
    let status = leader.status();
    let member = status.members.iter().find(|member| member.id == id).unwrap();
    assert_eq!(member.role, MemberRole::Learner);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_removed_node_stops_and_the_realm_goes_on_without_it() {
    let mut rig = Rig::three().await;
    let leaving = rig.follower().await;
    let leader = rig.leader().await;
    rig.node(leader.0).remove(leaving, RemovalMode::Safe, Actor::Realm).await.unwrap();
    let gone = rig.nodes.remove(&leaving).unwrap();
    let mut phase = gone.cluster.phase();
    let removed = phase.wait_for(|phase| *phase == MemberPhase::Removed);
    tokio::time::timeout(LIMIT, removed).await.unwrap().unwrap();
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    eventually("it is no member any more", || {
        let status = rig.node(leader.0).status();
        status.members.iter().all(|member| member.id != leaving).then_some(())
    })
    .await;
    assert_eq!(
        rig.node(leader.0).remove(leaving, RemovalMode::Safe, Actor::Realm).await,
        Err(MembershipError::NoSuchNode(leaving))
    );
    gone.cluster.halt().await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leader_can_be_removed_and_another_takes_over() {
    let mut rig = Rig::three().await;
    let leader = rig.leader().await;
    let follower = rig.follower().await;
    rig.node(follower.0).remove(leader, RemovalMode::Safe, Actor::Realm).await.unwrap();
    let gone = rig.nodes.remove(&leader).unwrap();
    let mut phase = gone.cluster.phase();
    let removed = phase.wait_for(|phase| *phase == MemberPhase::Removed);
    tokio::time::timeout(LIMIT, removed).await.unwrap().unwrap();
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    gone.cluster.halt().await;
    rig.stop().await;
}

/// Runs on the paused clock, so that the winner gets the request before it has heard from any peer.
#[tokio::test(start_paused = true)]
async fn a_change_that_waited_for_an_election_is_made_by_who_wins_it() {
    let mut rig = Rig::three().await;
    let dead = rig.leader().await;
    drop(rig.crash(dead).await);
    let known = rig.nodes.values().next().unwrap();
    let requests = rig.nodes.values().map(|node| node.cluster.add_learner(known.id, &known.address));
    for answer in futures::future::join_all(requests).await {
        assert_eq!(answer, Ok(()));
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_removal_that_would_leave_no_majority_is_refused() {
    let mut rig = Rig::three().await;
    let down = rig.follower().await;
    let crashed = rig.crash(down).await;
    let leader = rig.leader().await;
    let other = *rig.nodes.keys().find(|id| **id != leader).unwrap();
    let refused = rig.node(leader.0).remove(other, RemovalMode::Safe, Actor::Realm).await;
    assert_matches!(refused, Err(MembershipError::QuorumAtRisk(_)));
    rig.node(leader.0).remove(down, RemovalMode::Safe, Actor::Realm).await.unwrap();
    drop(crashed);

    let alone = Rig::first(tuning(), Disk::memory()).await;
    let refused = alone.node(1).remove(NodeId(1), RemovalMode::Safe, Actor::Realm).await;
    assert_matches!(refused, Err(MembershipError::QuorumAtRisk(_)));
    alone.stop().await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_wiped_node_comes_back_under_a_new_id_by_snapshot() {
    let tuning = RaftTuning { snapshot_every: 30, keep_entries: 5, ..tuning() };
    let mut rig = Rig::first(tuning, Disk::memory()).await;
    for _ in 0..2 {
        let id = rig.join(NodeRole::Voter, Disk::memory()).await;
        rig.wait_for_voter(id).await;
    }
    let wiped = rig.follower().await;
    drop(rig.crash(wiped).await);
    let leader = rig.leader().await;
    rig.node(leader.0).remove(wiped, RemovalMode::Safe, Actor::Realm).await.unwrap();
    let large = "x".repeat(60_000);
    for n in 0..100 {
        assert!(commit(&rig.any(), put(&format!("large-{}", n % 10), &large)).await.is_ok());
        assert!(commit(&rig.any(), record()).await.is_ok());
    }
    let id = rig.join(NodeRole::Voter, Disk::memory()).await;
    assert!(id > wiped, "the old id is never used again");
    rig.wait_for_voter(id).await;
    let newcomer = rig.node(id.0);
    let state = newcomer.read(Consistency::Linearizable).await.unwrap();
    assert_eq!(label(&state, "large-3").map(|value| value.len()), Some(large.len()));
    let leader_state = rig.node(rig.leader().await.0).read(Consistency::Linearizable).await.unwrap();
    eventually("both have the same state", || {
        (newcomer.local_state() == rig.any().local_state()).then_some(())
    })
    .await;
    assert!(leader_state.totals().audit_seq > 200);
    rig.stop().await;
}

/// Waits until every member's registry has the node at this address.
async fn wait_for_move(rig: &Rig, node: NodeId, address: &str) {
    eventually("every member knows where the node is", || {
        let knows = |state: &passquorum_domain::state::RealmState| {
            state.instance(node).is_some_and(|instance| instance.cluster_address == address)
        };
        rig.nodes.values().all(|member| knows(&member.cluster.local_state())).then_some(())
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_comes_back_at_another_address_tells_the_others() {
    let mut rig = Rig::three().await;
    let moved = rig.follower().await;
    let node = rig.crash(moved).await;
    assert_matches!(commit(&rig.any(), put("meanwhile", "1")).await, Ok(CommandEffect::Label(_)));
    let address = rig.restart_elsewhere(node).await;
    wait_for_move(&rig, moved, &address).await;
    // The node is reachable at its new address: with another voter down, every commit needs it.
    let leader = rig.leader().await;
    let other = *rig.nodes.keys().find(|node| ![leader, moved].contains(node)).unwrap();
    drop(rig.crash(other).await);
    assert_matches!(commit(&rig.node(leader.0), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn operator_sets_a_dmz_nodes_address() {
    let mut rig = Rig::three().await;
    let moved = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let node = rig.crash(moved).await;
    let address = rig.restart_elsewhere(node).await;
    let voter = rig.node(rig.follower().await.0);
    voter.move_node(moved, address.parse().unwrap(), Actor::Realm).await.unwrap();
    wait_for_move(&rig, moved, &address).await;
    assert!(voter.local_state().audit().any(|record| record.event == AuditEvent::NodeMoved(moved)));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_learner_is_called_silent_once_it_is_and_not_before() {
    let mut rig = Rig::three().await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let gone = rig.follower().await;
    let leader = rig.node(rig.leader().await.0);
    let answers = |node: NodeId| {
        let status = leader.status();
        status.members.iter().find(|member| member.id == node).map(|member| member.is_responsive)
    };
    eventually("the leader has heard the voter", || (answers(gone) == Some(Some(true))).then_some(())).await;
    drop(rig.crash(gone).await);
    // The round that finds the voter silent began after the learner joined.
    eventually("the leader knows that the voter is silent", || {
        (answers(gone) == Some(Some(false))).then_some(())
    })
    .await;
    assert_eq!(answers(dmz), Some(Some(true)));
    drop(rig.crash(dmz).await);
    eventually("the leader knows that the learner is silent", || {
        (answers(dmz) == Some(Some(false))).then_some(())
    })
    .await;
    drop(leader);
    rig.stop().await;
}
