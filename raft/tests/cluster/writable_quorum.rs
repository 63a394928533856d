//! A quorum is a majority that can write. The test of liveness in the simulation has the cut links.

use crate::rig::{Disk, Rig, commit, eventually, put};
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::types::finding::{Finding, FindingCode};
use passquorum_domain::types::ids::NodeId;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::sleep;

fn exchange_health(rig: &Rig) -> JoinSet<()> {
    let clusters = rig.nodes.keys().map(|id| rig.node(id.0));
    clusters.map(|cluster| async move { cluster.exchange_health().await }).collect()
}

fn report_disk(rig: &Rig, node: NodeId, has_failed: bool) {
    let finding = has_failed.then(|| Finding::new(FindingCode::DiskFailed, "", "").on(node));
    rig.node(node.0).board().set("test", finding.into_iter().collect());
}

async fn await_quorum(rig: &Rig, expected: bool) {
    let agrees = || rig.nodes.values().all(|node| node.cluster.status().quorum == expected).then_some(());
    eventually("all nodes agree on the quorum", agrees).await;
}

#[tokio::test(start_paused = true)]
async fn followers_with_failed_disks_are_no_quorum_and_an_idle_realm_writes_nothing() {
    let rig = Rig::three().await;
    let exchange = exchange_health(&rig);
    let leader = rig.leader().await;
    let followers: Vec<_> = rig.nodes.keys().copied().filter(|id| *id != leader).collect();
    await_quorum(&rig, true).await;
    let before = rig.node(leader.0).status();
    for (failed, has_quorum) in [(1, true), (2, false), (0, true)] {
        followers.iter().enumerate().for_each(|(place, id)| report_disk(&rig, *id, place < failed));
        sleep(rig.tuning.request_timeout * 2).await;
        await_quorum(&rig, has_quorum).await;
    }
    let after = rig.node(leader.0).status();
    assert_eq!((after.term, after.log.last), (before.term, before.log.last));
    drop(exchange);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn an_idle_leader_with_a_failed_disk_is_replaced() {
    let rig = Rig::three().await;
    let exchange = exchange_health(&rig);
    let leader = rig.leader().await;
    report_disk(&rig, leader, true);
    eventually("another voter leads", || rig.any().status().leader.filter(|next| *next != leader)).await;
    await_quorum(&rig, true).await;
    drop(exchange);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leader_with_slow_followers_keeps_its_office() {
    let rig = Rig::three().await;
    let leader = rig.node(rig.leader().await.0);
    let term = leader.status().term;
    for node in rig.nodes.values().filter(|node| node.id != leader.node_id()) {
        let Disk::Memory(disk) = &node.disk else { panic!("not in memory") };
        disk.raft.set_latency(Duration::from_secs(2));
    }
    for _ in 0..10 {
        commit(&leader, put("slow", "1")).await.unwrap();
        assert!(leader.status().quorum);
    }
    assert_eq!(leader.status().term, term);
    rig.stop().await;
}
