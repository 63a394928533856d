//! The failure of one member, or of one request, stays where it is.

use crate::rig::{Disk, Rig, commit, eventually, label, put, tuning};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Gateway, GatewayError, RaftTuning, ResendSafety};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use zeroize::Zeroizing;

/// Counts its steps, whose answers are too large to send.
struct OversizedGateway(AtomicUsize);

#[async_methods]
impl Gateway for OversizedGateway {
    async fn handle(&self, _: NodeId, _: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        self.0.fetch_add(1, Ordering::SeqCst);
        Some(vec![0; 1 << 20])
    }
}

#[tokio::test(start_paused = true)]
async fn a_step_whose_answer_is_too_large_runs_once() {
    let mut rig = Rig::three().await;
    let gateway = Arc::new(OversizedGateway(AtomicUsize::new(0)));
    for node in rig.nodes.values() {
        node.cluster.open_gateway(Arc::clone(&gateway) as _);
    }
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let node = rig.node(id.0);
    let voters = node.connected_voters();
    eventually("all voters have connected", || (voters.borrow().len() == 3).then_some(())).await;
    let answer = node.forward_to_voter(Zeroizing::new(vec![1]), ResendSafety::Unsafe, |_| false).await;
    assert_eq!(answer, Err(GatewayError::Lost));
    assert_eq!(gateway.0.load(Ordering::SeqCst), 1);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leader_rewrites_its_damaged_snapshot_for_a_new_member() {
    let often = RaftTuning { snapshot_every: 1, keep_entries: 0, ..tuning() };
    let mut rig = Rig::first(often, Disk::memory()).await;
    commit(&rig.any(), put("before", "in the snapshot")).await.unwrap();
    eventually("the log is purged", || (rig.any().status().log.purged > 0).then_some(())).await;
    // The purge becomes durable with this write. After the restart no regular snapshot hides the damage.
    commit(&rig.any(), put("after", "1")).await.unwrap();
    let crashed = rig.crash(NodeId(1)).await;
    let Disk::Memory(disk) = crashed.disk.clone() else { panic!("not in memory") };
    rig.tuning = tuning();
    rig.restart(crashed).await;
    let leader = rig.node(rig.leader().await.0);
    assert!(disk.snapshots.flip_bit(900));
    let scrub = tokio::spawn(Arc::clone(&leader).scrub_snapshots());

    let id = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    eventually("it has the state", || label(&rig.node(id.0).local_state(), "before")).await;
    eventually("the leader names its snapshot", || {
        leader.board().list().into_iter().find(|finding| finding.code == FindingCode::SnapshotRewritten)
    })
    .await;
    scrub.abort();
    rig.stop().await;
}
