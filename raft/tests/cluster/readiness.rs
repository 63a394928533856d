//! Which members keep up during faults, elections and load, on the paused clock.

use crate::rig::{Disk, Rig, commit, eventually, put};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::Consensus;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Gateway, RaftTuning, ResendSafety};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::sleep;
use zeroize::Zeroizing;

const HUNG: Duration = Duration::from_secs(30);
/// Leaves a load balancer the rest of ten seconds.
const DETECTION_TIME: Duration = Duration::from_secs(5);

/// Three voters, of which node 1 leads, a site learner and a DMZ node.
async fn start_realm() -> Rig {
    let tuning = RaftTuning { snapshot_every: 20, ..RaftTuning::default() };
    let mut rig = Rig::first(tuning, Disk::memory()).await.with_two_more().await;
    for role in [NodeRole::SiteLearner, NodeRole::DmzLearner] {
        rig.join(role, Disk::memory()).await;
    }
    assert_eq!(rig.leader().await, NodeId(1));
    rig
}

/// The result sets how long the probe's write to the disk takes.
fn spawn_probe(rig: &Rig, id: u64) -> watch::Sender<Duration> {
    let (sender, latency) = watch::channel(Duration::ZERO);
    let node = rig.node(id);
    tokio::spawn(async move { node.probe_readiness(|| sleep(*latency.borrow())).await });
    sender
}

/// Takes steps while the value is true, as a node does while it has its keys and is not stopping.
struct SwitchedGateway(watch::Receiver<bool>);

#[async_methods]
impl Gateway for SwitchedGateway {
    async fn handle(&self, _: NodeId, _: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        self.0.borrow().then(Vec::new)
    }
}

fn open_gateway(rig: &Rig, id: u64) -> watch::Sender<bool> {
    let (sender, can_serve) = watch::channel(true);
    rig.node(id).open_gateway(Arc::new(SwitchedGateway(can_serve)));
    sender
}

async fn probe_all(rig: &Rig) -> [watch::Sender<Duration>; 5] {
    for voter in 1..=3 {
        open_gateway(rig, voter);
    }
    let latencies = [1, 2, 3, 4, 5].map(|id| spawn_probe(rig, id));
    await_all(rig).await;
    latencies
}

fn list_behind(rig: &Rig) -> Vec<u64> {
    rig.nodes.values().filter(|node| !node.cluster.is_keeping_up()).map(|node| node.id.0).collect()
}

async fn await_all(rig: &Rig) {
    eventually("all nodes keep up", || list_behind(rig).is_empty().then_some(())).await;
}

async fn check_for_ten_seconds(check: impl Fn()) {
    for _ in 0..200 {
        check();
        sleep(Duration::from_millis(50)).await;
    }
}

#[tokio::test(start_paused = true)]
async fn an_unreachable_node_of_an_idle_realm_is_behind() {
    for id in [3, 4] {
        let mut rig = start_realm().await;
        eventually("the node has all entries", || {
            let status = rig.node(id).status();
            (status.quorum && status.members.iter().all(|member| member.lag == Some(0))).then_some(())
        })
        .await;
        let node = rig.crash(NodeId(id)).await;
        rig.wires.as_ref().unwrap().block(NodeId(1), &node.address);
        rig.restart(node).await;
        spawn_probe(&rig, id);
        check_for_ten_seconds(|| assert!(!rig.node(id).is_keeping_up())).await;
        assert!(rig.node(id).status().quorum, "the node itself reaches the leader");
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_applies_no_commit_is_behind_until_it_does() {
    let rig = start_realm().await;
    probe_all(&rig).await;
    for id in [3, 4] {
        let Disk::Memory(disk) = &rig.nodes[&NodeId(id)].disk else { panic!("the disk is in memory") };
        disk.raft.set_latency(HUNG);
        commit(&rig.node(1), put("label", "value")).await.unwrap();
        sleep(DETECTION_TIME).await;
        assert_eq!(list_behind(&rig), [id]);
        disk.raft.set_latency(Duration::ZERO);
        await_all(&rig).await;
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_hung_disk_shows_without_a_commit() {
    let rig = start_realm().await;
    let [_, _, voter, site_learner, dmz] = probe_all(&rig).await;
    for latency in [voter, site_learner, dmz] {
        latency.send_replace(HUNG);
    }
    sleep(DETECTION_TIME).await;
    assert_eq!(list_behind(&rig), [3, 4]);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn nodes_keep_up_through_snapshots_and_an_election_but_not_without_a_majority() {
    let mut rig = start_realm().await;
    probe_all(&rig).await;
    while rig.node(2).status().log.snapshot < 60 {
        commit(&rig.node(2), put("label", "value")).await.unwrap();
        sleep(Duration::from_millis(100)).await;
        assert_eq!(list_behind(&rig), [0; 0]);
    }
    rig.crash(NodeId(1)).await;
    check_for_ten_seconds(|| assert_eq!(list_behind(&rig), [0; 0])).await;
    rig.crash(NodeId(2)).await;
    sleep(DETECTION_TIME + rig.tuning.election_max).await;
    assert_eq!(list_behind(&rig), [3, 4, 5]);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn the_leader_stays_when_all_nodes_are_slow() {
    let rig = start_realm().await;
    for latency in probe_all(&rig).await {
        latency.send_replace(rig.tuning.request_timeout * 9 / 10);
    }
    check_for_ten_seconds(|| assert!(rig.node(1).is_keeping_up())).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_dmz_node_keeps_up_only_while_a_voter_takes_its_steps() {
    let mut rig = start_realm().await;
    probe_all(&rig).await;
    let dmz = rig.node(5);
    let has_voters = |count| (dmz.connected_voters().borrow().len() == count).then_some(());
    let mut voters = Vec::new();
    for id in 1..=3 {
        voters.push(rig.crash(NodeId(id)).await);
    }
    eventually("the connections have ended", || has_voters(0)).await;
    for voter in voters {
        rig.restart(voter).await;
    }
    let stays_behind = async |cause: &str| {
        check_for_ten_seconds(|| assert!(!dmz.is_keeping_up(), "{cause}")).await;
        assert!(dmz.status().quorum && has_voters(3).is_some(), "{cause}");
    };
    let can_serve = open_gateway(&rig, 2);
    stays_behind("the voter with a gateway has passed no probe").await;
    spawn_probe(&rig, 3);
    stays_behind("the voter that keeps up has no gateway").await;
    can_serve.send_replace(false);
    spawn_probe(&rig, 2);
    stays_behind("the voter has no keys").await;

    can_serve.send_replace(true);
    eventually("the node keeps up", || dmz.is_keeping_up().then_some(())).await;
    let step = dmz.forward_to_voter(Zeroizing::new(vec![1]), ResendSafety::Unsafe, |_| false);
    assert_eq!(step.await, Ok(Vec::new()));

    rig.node(2).close_gateway().await;
    eventually("the node notices", || (!dmz.is_keeping_up()).then_some(())).await;
    stays_behind("the voter is stopping").await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_dmz_node_probes_its_disk() {
    let rig = start_realm().await;
    let (sender, has_written) = watch::channel(false);
    let node = rig.node(5);
    let write = move || {
        sender.send_replace(true);
        sleep(Duration::ZERO)
    };
    tokio::spawn(async move { node.probe_readiness(write).await });
    eventually("the probe writes", || (*has_written.borrow()).then_some(())).await;
    rig.stop().await;
}
