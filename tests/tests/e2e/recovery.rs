//! Nodes that restart and new nodes that join, behind the load balancer with the shipped configuration.

use crate::World;
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::{ports, wait};
use std::time::Duration;

const LONG: Duration = Duration::from_secs(60);

/// HAProxy with the shipped configuration, which contains no node ids.
pub(crate) async fn balance_as_shipped(world: &World, slots: [u64; 3]) -> HaProxy {
    let nodes = slots.map(|slot| world.base(slot).trim_start_matches("https://").to_owned());
    let dir = world.dir.path().join("haproxy");
    let port = ports::block(2).unwrap();
    HaProxy::as_shipped(&dir, port, &nodes, &world.realm.ca_file()).await.unwrap()
}

/// Waits until exactly `nodes` nodes are ready behind the balancer.
pub(crate) async fn serve_behind(balancer: &HaProxy, nodes: usize) {
    wait::until(&format!("{nodes} nodes are ready behind the balancer"), LONG, || async {
        (balancer.ready_nodes().await.ok()? == nodes).then_some(())
    })
    .await
    .unwrap();
}

#[tokio::test]
async fn a_wiped_node_is_replaced_under_a_new_id_and_used_tokens_are_refused() {
    let mut world = World::start().await;
    world.realm.cluster.kill9(3).await.unwrap();
    world.realm.passquorum(1, &["node", "remove", "3"]).await.unwrap();
    let id = world.realm.rejoin_wiped(3).await.unwrap();
    assert!(id > 3, "a removed id is never used again, and this is {id}");
    wait::until("the new node is a voter that has caught up", LONG, || async {
        let status = world.realm.status(1).await.ok()?;
        let member = status["members"].as_array()?.iter().find(|member| member["id"] == id)?.clone();
        (member["role"] == "voter" && member["lag"] == 0).then_some(())
    })
    .await
    .unwrap();

    let again = world.realm.join_again_with_the_last_token().await;
    let refused = again.unwrap_err().to_string();
    assert!(refused.contains("PQ-TOKEN-INVALID"), "{refused}");
    world.stop().await;
}

#[tokio::test]
async fn a_lost_node_is_replaced_with_one_command_and_a_join() {
    let mut world = World::start().await;
    let balancer = balance_as_shipped(&world, [1, 2, 3]).await;
    world.realm.cluster.kill9(3).await.unwrap();
    let token = world.realm.passquorum(1, &["node", "replace", "3"]).await.unwrap();
    let id = world.realm.rejoin_wiped_with(3, token.trim().to_owned()).await.unwrap();
    wait::until("the new node votes and the lost one is gone", LONG, || async {
        let status = world.realm.status(1).await.ok()?;
        let members = status["members"].as_array()?;
        let votes = members.iter().any(|member| member["id"] == id && member["role"] == "voter");
        let gone = members.iter().all(|member| member["id"] != 3);
        (votes && gone).then_some(())
    })
    .await
    .unwrap();
    serve_behind(&balancer, 3).await;
    let refused = world.realm.passquorum(1, &["node", "replace", "3"]).await.unwrap_err().to_string();
    assert!(refused.contains("PQ-NOT-FOUND"), "{refused}");
    balancer.stop().await.unwrap();
    world.stop().await;
}

#[tokio::test]
async fn dmz_node_cannot_substitute_for_an_internal_node() {
    let mut world = World::start().await;
    let outside = world.realm.join_dmz().await.unwrap();
    let balancer = balance_as_shipped(&world, [1, 2, outside]).await;
    serve_behind(&balancer, 2).await;
    let refused = std::fs::read_to_string(world.dir.path().join("haproxy/haproxy.log")).unwrap();
    assert!(refused.contains("nodes/node-3 is DOWN"), "{refused}");
    balancer.stop().await.unwrap();
    world.stop().await;
}

#[tokio::test]
async fn leadership_moves_on_request_and_on_a_graceful_stop() {
    let mut world = World::start().await;
    let leader = world.leader(1).await;
    let next = world.other_than(&[leader]);
    let transfer = ["node", "transfer-leader", "--to", &next.to_string()];
    let output = world.realm.passquorum(next, &transfer).await.unwrap();
    assert_eq!(output.trim(), format!("node {next} is the leader now"));
    world.realm.cluster.terminate(next).await.unwrap();
    wait::until("another node leads", LONG, || async {
        world.realm.leader(leader).await.filter(|id| *id != next)
    })
    .await
    .unwrap();
    world.stop().await;
}
