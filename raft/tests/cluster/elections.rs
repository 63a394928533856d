//! Which nodes stand for election, and when.

use crate::rig::{Disk, Node, Rig, commit, eventually, put, tuning};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Cluster, RaftTuning};
use std::assert_matches;
use std::time::Duration;
use tokio::time::timeout;

/// Crashes all nodes but one. Needs the paused clock (`start_paused`): otherwise the remaining nodes could elect
/// another leader between the first crash and the last.
async fn isolate(rig: &mut Rig, alone: NodeId) -> Vec<Node> {
    let others: Vec<NodeId> = rig.nodes.keys().copied().filter(|id| *id != alone).collect();
    let mut crashed = Vec::new();
    for id in others {
        crashed.push(rig.crash(id).await);
    }
    crashed
}

/// Whether a node starts a new term within several election timeouts.
async fn opens_a_term(cluster: &Cluster) -> bool {
    let mut leadership = cluster.leadership();
    let term = leadership.borrow().term;
    timeout(tuning().election_max * 4, leadership.wait_for(|current| current.term > term)).await.is_ok()
}

#[tokio::test(start_paused = true)]
async fn a_voter_that_reaches_no_majority_opens_no_term_and_takes_part_again() {
    let mut rig = Rig::three().await;
    let alone = rig.follower().await;
    let crashed = isolate(&mut rig, alone).await;
    assert!(!opens_a_term(&rig.node(alone.0)).await);
    for node in crashed {
        rig.restart(node).await;
    }
    assert_matches!(commit(&rig.node(alone.0), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_learner_never_opens_a_term() {
    let mut rig = Rig::three().await;
    let learner = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let cluster = rig.node(learner.0);
    assert_matches!(commit(&cluster, put("before", "1")).await, Ok(CommandEffect::Label(_)));
    isolate(&mut rig, learner).await;
    assert!(!opens_a_term(&cluster).await);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_dead_leader_is_replaced_long_before_a_silent_one_would_be() {
    let election_max = Duration::from_secs(3000);
    let tuning = RaftTuning { election_max, request_timeout: election_max * 3, ..tuning() };
    let mut rig = Rig::voters(tuning).await;
    let dead = rig.leader().await;
    let crashed = rig.crash(dead).await;
    eventually("the others have another leader", || {
        let mut leaders = rig.nodes.values().map(|node| node.cluster.leadership().borrow().leader);
        leaders.all(|leader| leader.is_some_and(|leader| leader != dead)).then_some(())
    })
    .await;
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    drop(crashed);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_whose_disk_is_slower_than_its_next_try_is_elected() {
    let mut rig = Rig::first(tuning(), Disk::memory()).await;
    let crashed = rig.crash(NodeId(1)).await;
    let Disk::Memory(disk) = &crashed.disk else { panic!("not in memory") };
    disk.raft.set_latency(tuning().election_min * 3 / 2);
    rig.restart(crashed).await;
    assert_eq!(rig.leader().await, NodeId(1));
    rig.stop().await;
}
