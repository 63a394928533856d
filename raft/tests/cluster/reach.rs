//! A change of the membership is tried before it is committed.

use crate::rig::{Disk, Rig, commit, eventually, put, tuning};
use crate::roles::{MAIN, STANDBY, join, order, two_servers, write_everywhere};
use passquorum_domain::ports::{Consensus, MembershipAdmin, MembershipError, RoleChange};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::RaftTuning;
use std::assert_matches;
use std::time::Duration;
use tokio::time::sleep;

const NOWHERE: &str = "nowhere.test:7400";

async fn move_node(rig: &Rig, node: NodeId, address: &str) -> Result<(), MembershipError> {
    rig.any().move_node(node, address.parse().unwrap(), Actor::LocalOperator(MAIN)).await
}

fn registered_address(rig: &Rig, node: NodeId) -> String {
    rig.any().local_state().instance(node).unwrap().cluster_address.clone()
}

#[tokio::test(start_paused = true)]
async fn an_announced_address_is_recorded_only_if_the_other_node_reaches_it() {
    for (moved, other) in [(STANDBY, MAIN), (MAIN, STANDBY)] {
        let mut rig = two_servers().await;
        let node = rig.crash(moved).await;
        let first = node.address.clone();
        let blocked = rig.restart_elsewhere(node).await;
        rig.wires.as_ref().unwrap().block(other, &blocked);
        sleep(Duration::from_secs(10)).await;
        assert_eq!(registered_address(&rig, moved), first);

        let node = rig.crash(moved).await;
        let open = rig.restart_elsewhere(node).await;
        eventually("it is recorded", || (registered_address(&rig, moved) == open).then_some(())).await;
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_wrong_move_keeps_the_majority_and_can_be_taken_back() {
    let rig = Rig::three().await;
    let [second, third] = [2, 3].map(|id| &rig.nodes[&NodeId(id)]);
    let taken = move_node(&rig, third.id, &second.address).await.unwrap_err().to_string();
    assert!(taken.contains("the address of node 2"), "{taken}");
    move_node(&rig, third.id, NOWHERE).await.unwrap();
    commit(&rig.any(), put("moved", "1")).await.unwrap();
    let refused = move_node(&rig, second.id, "elsewhere.test:7400").await;
    assert_matches!(refused, Err(MembershipError::QuorumAtRisk(_)));
    move_node(&rig, third.id, &third.address).await.unwrap();
    write_everywhere(&rig, "back").await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_caught_up_and_died_gets_no_vote() {
    let stabilisation = Duration::from_secs(5);
    let mut rig = Rig::first(RaftTuning { stabilisation, ..tuning() }, Disk::memory()).await;
    let dead = join(&mut rig, NodeRole::Voter).await;
    rig.crash(dead).await;
    sleep(stabilisation * 2).await;
    write_everywhere(&rig, "alone").await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_switch_does_not_begin_if_its_target_cannot_reach_a_dmz_node() {
    let mut rig = two_servers().await;
    let dmz = join(&mut rig, NodeRole::DmzLearner).await;
    rig.wires.as_ref().unwrap().block(STANDBY, &rig.nodes[&dmz].address);
    let refusal = order(&rig, MAIN, RoleChange::SwitchTo(STANDBY)).await.unwrap_err().to_string();
    assert!(refusal.contains("node 2 cannot reach node 3"), "{refusal}");
    assert_eq!(rig.any().local_state().instance(STANDBY).unwrap().role, NodeRole::SiteLearner);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_handover_to_a_dead_voter_says_that_it_does_not_answer() {
    for has_missed_a_write in [true, false] {
        let mut rig = Rig::three().await;
        write_everywhere(&rig, "before").await;
        let (leader, dead) = (rig.node(rig.leader().await.0), rig.follower().await);
        rig.crash(dead).await;
        if has_missed_a_write {
            commit(&leader, put("missed", "1")).await.unwrap();
        } else {
            sleep(Duration::from_secs(1)).await;
        }
        let refusal = leader.transfer_leader(Some(dead), Actor::Realm).await.unwrap_err().to_string();
        assert!(refusal.contains("does not answer"), "{refusal}");
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_handover_in_an_idle_realm_avoids_a_dead_voter() {
    let mut rig = Rig::three().await;
    write_everywhere(&rig, "before").await;
    let leader = rig.leader().await;
    let dead = rig.nodes.keys().copied().filter(|node| *node != leader).max().unwrap();
    rig.crash(dead).await;
    sleep(Duration::from_secs(5)).await;
    rig.node(leader.0).transfer_leader(None, Actor::Realm).await.unwrap();
    rig.stop().await;
}
