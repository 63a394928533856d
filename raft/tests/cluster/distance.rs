//! Members that are far apart, with the default times. The clock is paused, so only the network takes time.

use crate::rig::{Disk, Rig, commit, eventually, label, put};
use crate::wires::Wires;
use futures::future::join;
use passquorum_domain::ports::{Consensus, Consistency, MembershipAdmin, RemovalMode, RoleChange};
use passquorum_domain::projections::findings::MemberHealth;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Cluster, RaftTuning};
use std::future::pending;
use std::time::Duration;
use tokio::time::{Instant, timeout};

const ROUND_TRIP: Duration = Duration::from_millis(300);

async fn near_voters() -> Rig {
    let wires = Wires::with_round_trip(ROUND_TRIP);
    Rig::found(RaftTuning::default(), Disk::memory(), Some(wires)).await.with_two_more().await
}

fn move_away(rig: &Rig, node: NodeId) {
    rig.wires.as_ref().unwrap().move_away(node, &rig.nodes[&node].address);
}

async fn far_voters() -> Rig {
    let rig = near_voters().await;
    for node in rig.nodes.keys() {
        move_away(&rig, *node);
    }
    rig
}

async fn round_trips(work: impl Future) -> u128 {
    let started_at = Instant::now();
    work.await;
    started_at.elapsed().as_millis() / ROUND_TRIP.as_millis()
}

/// The round trips of a commit after a commit, of two commits at once, of a read after them, and of a read during another.
async fn measure(node: &Cluster) -> [u128; 4] {
    let write = || async { commit(node, put("label", "value")).await.unwrap() };
    let read = || async { node.read(Consistency::Linearizable).await.unwrap() };
    write().await;
    read().await;
    write().await;
    let overlapping_read = async {
        drop(timeout(ROUND_TRIP / 10, read()).await);
        read().await
    };
    [
        round_trips(write()).await,
        round_trips(join(write(), write())).await,
        round_trips(read()).await,
        round_trips(overlapping_read).await,
    ]
}

/// The health of a member, as `status` would show it on this node.
fn health(observer: &Cluster, node: NodeId) -> MemberHealth {
    let status = observer.status();
    let mut member = status.members.iter().find(|member| member.id == node).unwrap().clone();
    // A node may answer probes and still get no entries.
    member.is_responsive = Some(true);
    MemberHealth::for_member(&member, &status)
}

#[tokio::test(start_paused = true)]
async fn a_far_learner_follows_a_burst_and_needs_one_round_trip_for_each_request() {
    let mut rig = near_voters().await;
    let id = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    move_away(&rig, id);
    let leader = rig.node(rig.leader().await.0);
    for number in 0..40 {
        commit(&leader, put(&format!("l{number}"), &"x".repeat(10_000))).await.unwrap();
    }
    let learner = rig.node(id.0);
    eventually("it has the last write", || label(&learner.local_state(), "l39")).await;
    assert_eq!(measure(&learner).await, [1; 4]);
    assert_eq!(health(&leader, id), MemberHealth::InSync);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_far_quorum_costs_the_leader_one_round_trip_and_a_follower_two() {
    let rig = far_voters().await;
    for (node, rounds) in [(rig.leader().await, 1), (rig.follower().await, 2)] {
        let [write, two_writes, read, overlapping_read] = measure(&rig.node(node.0)).await;
        assert_eq!([write, two_writes], [rounds; 2]);
        // openraft confirms a read only after the heartbeat that is on its way.
        assert!(read.max(overlapping_read) <= rounds + 1, "{read}, {overlapping_read}");
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn far_voters_replace_their_leader() {
    let mut rig = far_voters().await;
    let leader = rig.leader().await;
    rig.crash(leader).await;
    commit(&rig.any(), put("after", "1")).await.unwrap();
    for node in rig.nodes.values() {
        let state = node.cluster.read(Consistency::Linearizable).await.unwrap();
        assert!(label(&state, "after").is_some());
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_member_that_lacks_one_entry_for_seconds_is_behind() {
    let mut rig = Rig::three().await;
    let follower = rig.follower().await;
    rig.crash(follower).await;
    commit(&rig.any(), put("missed", "1")).await.unwrap();
    for node in rig.nodes.values() {
        eventually("it is behind", || {
            matches!(health(&node.cluster, follower), MemberHealth::Lagging(_)).then_some(())
        })
        .await;
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_member_without_news_from_the_leader_does_not_claim_to_keep_up() {
    let mut rig = Rig::first(RaftTuning::default(), Disk::memory()).await;
    let id = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let learner = rig.node(id.0);
    eventually("it knows itself", || learner.local_state().instance(id).map(|_| ())).await;
    eventually("it keeps up", || (health(&learner, id) == MemberHealth::InSync).then_some(())).await;
    rig.crash(NodeId(1)).await;
    eventually("it does not know", || (health(&learner, id) == MemberHealth::Unknown).then_some(())).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leader_keeps_its_quorum_while_appends_are_slow() {
    // The time of a large append.
    let wires = Wires::with_round_trip(ROUND_TRIP * 3 / 2);
    let rig = Rig::found(RaftTuning::default(), Disk::memory(), Some(wires)).await.with_two_more().await;
    let id = rig.leader().await;
    let leader = rig.node(id.0);
    move_away(&rig, id);
    let writes = async {
        for _ in 0..4 {
            commit(&leader, put("label", "value")).await.unwrap();
            // The next write replaces a heartbeat that is almost answered.
            timeout(ROUND_TRIP * 4 / 3, pending::<()>()).await.unwrap_err();
        }
    };
    tokio::select! {
        biased;
        () = eventually("the writes end", || (!leader.status().quorum).then_some(())) => panic!("no quorum"),
        () = writes => {}
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_whose_vote_is_not_committed_can_be_elected() {
    let mut rig = near_voters().await;
    let leader = rig.node(1);
    let promoted = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    for name in ["first", "second"] {
        commit(&leader, put(name, "1")).await.unwrap();
        eventually("node 3 has it", || label(&rig.node(3).local_state(), name)).await;
    }
    let absent = rig.crash(NodeId(3)).await;
    move_away(&rig, NodeId(2));
    let change = RoleChange::Set(promoted, NodeRole::Voter);
    // The new membership travels together with the news that the role is committed.
    let replicated = eventually("node 2 has applied the role", || {
        (rig.node(2).local_state().instance(promoted)?.role == NodeRole::Voter).then_some(())
    });
    tokio::select! {
        biased;
        () = replicated => {}
        result = leader.change_roles(change, RemovalMode::Safe, Actor::Realm) => panic!("too early: {result:?}"),
    }
    // Only the promoted node gets this entry, so no other can win.
    let distant = rig.crash(NodeId(2)).await;
    assert!(timeout(ROUND_TRIP / 10, leader.propose(put("last", "1"))).await.is_err());
    rig.crash(NodeId(1)).await;
    rig.restart(distant).await;
    rig.restart(absent).await;
    assert_eq!(rig.leader().await, promoted);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_far_learner_gets_several_appends_in_each_round_trip() {
    let mut rig = near_voters().await;
    let id = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let leader = rig.node(rig.leader().await.0);
    let learner = rig.node(id.0);
    eventually("it knows itself", || learner.local_state().instance(id).map(|_| ())).await;
    move_away(&rig, id);
    // Twelve full appends.
    for number in 0..160 {
        commit(&leader, put(&format!("l{number}"), &"x".repeat(10_000))).await.unwrap();
    }
    let taken =
        round_trips(eventually("it has the last write", || label(&learner.local_state(), "l159"))).await;
    assert!(taken <= 4, "{taken}");
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_transfer_does_not_wait_for_the_lease() {
    let rig = near_voters().await;
    let (leader, successor) = (rig.node(rig.leader().await.0), rig.follower().await);
    commit(&leader, put("before", "1")).await.unwrap();
    let started_at = Instant::now();
    assert_eq!(leader.transfer_leader(Some(successor), Actor::Realm).await, Ok(successor));
    assert!(started_at.elapsed() <= RaftTuning::default().heartbeat);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn an_idle_leader_stays_although_answers_take_longer_than_an_election_time() {
    let wires = Wires::with_round_trip(ROUND_TRIP * 2);
    let tuning = RaftTuning { election_max: Duration::from_millis(550), ..RaftTuning::default() };
    let rig = Rig::found(tuning, Disk::memory(), Some(wires)).await.with_two_more().await;
    let leader = rig.leader().await;
    timeout(ROUND_TRIP * 2, pending::<()>()).await.unwrap_err();
    move_away(&rig, leader);
    timeout(ROUND_TRIP * 30, pending::<()>()).await.unwrap_err();
    assert_eq!(rig.leader().await, leader);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_transfer_to_a_dead_voter_pauses_no_write() {
    let mut rig = near_voters().await;
    let (leader, successor) = (rig.node(rig.leader().await.0), rig.follower().await);
    rig.crash(successor).await;
    commit(&leader, put("missed", "1")).await.unwrap();
    let write = async {
        timeout(ROUND_TRIP, pending::<()>()).await.unwrap_err();
        round_trips(commit(&leader, put("during", "1"))).await
    };
    let (transfer, waited) = join(leader.transfer_leader(Some(successor), Actor::Realm), write).await;
    assert_eq!((transfer.ok(), waited), (None, 0));
    rig.stop().await;
}
