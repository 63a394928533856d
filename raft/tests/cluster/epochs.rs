//! Members that meet a newer epoch of their realm.

use crate::old_disk::reports;
use crate::rig::{Disk, EPOCH, HostClock, Node, Rig, commit, eventually, identity, put, realm, tuning};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::net::TcpNet;
use passquorum_raft::{
    Cluster, ClusterSettings, ClusterStartError, MemberPhase, MemberStore, PeerIdentity, PeerTls,
};
use std::assert_matches;
use std::sync::Arc;

/// Starts a member's disk with a voter's certificate of the next epoch.
async fn start_in_next_epoch(rig: &Rig, node: &Node, listen: &str) -> Arc<Cluster> {
    let epoch = EPOCH + 1;
    let (chain, key) = rig.ca.issue(&PeerIdentity { epoch, ..identity(node.id, NodeRole::Voter) });
    let tls = Arc::new(PeerTls::new(&chain, &key, &rig.ca.pem, realm(), epoch).unwrap());
    let settings = ClusterSettings {
        node: node.id,
        listen: listen.to_owned(),
        address: node.address.parse().unwrap(),
        tuning: tuning(),
    };
    let Disk::Memory(disk) = &node.disk else { panic!("not in memory") };
    let store = MemberStore::open_in_memory(disk).unwrap();
    Cluster::start(settings, store, Arc::new(TcpNet), tls, Arc::new(HostClock)).await.unwrap()
}

async fn expect_only_a_finding(rig: Rig, newer: &Cluster) {
    eventually("it is reported", || {
        reports(&rig.nodes[&NodeId(1)], FindingCode::NewerEpochSeen).then_some(())
    })
    .await;
    commit(&rig.any(), put("after", "1")).await.unwrap();
    assert_eq!(*rig.any().phase().borrow(), MemberPhase::Running);
    newer.halt().await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_caller_of_a_newer_epoch_stops_nobody() {
    let mut rig = Rig::three_on_loopback().await;
    let node = rig.crash(NodeId(3)).await;
    let newer = start_in_next_epoch(&rig, &node, "127.0.0.1:0").await;
    expect_only_a_finding(rig, &newer).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_newer_epoch_at_the_address_of_a_dmz_node_stops_nobody() {
    let mut rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    // With an empty disk it calls nobody.
    let node = Node { disk: Disk::memory(), ..rig.crash(id).await };
    let newer = start_in_next_epoch(&rig, &node, &node.address).await;
    expect_only_a_finding(rig, &newer).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_voter_with_its_majority_does_not_start_beside_a_recovered_site_learner() {
    let mut rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let id = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    // The disk learns of a commit with the next entry.
    commit(&rig.node(1), put("before", "1")).await.unwrap();
    let voter = rig.crash(NodeId(1)).await;
    let node = Node { disk: Disk::memory(), ..rig.crash(id).await };
    let newer = start_in_next_epoch(&rig, &node, &node.address).await;
    let refusal = rig.try_restart(voter).await.unwrap_err();
    assert_matches!(refusal, ClusterStartError::Superseded(_));
    assert!(refusal.to_string().contains(&format!("replaced by node {id} at {}", node.address)), "{refusal}");
    newer.halt().await;
}
