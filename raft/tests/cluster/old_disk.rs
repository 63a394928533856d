//! Members that come back with an old copy of their disk.

use crate::rig::{Disk, Node, Rig, commit, eventually, label, put, tuning};
use passquorum_domain::ports::{Consensus, Consistency};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{ClusterStartError, MemberPhase};
use passquorum_storage::MemoryDisk;
use std::assert_matches;

fn image(node: &Node) -> Disk {
    let Disk::Memory(disk) = &node.disk else { panic!("not in memory") };
    Disk::Memory(disk.deep_clone())
}

async fn write_everywhere(rig: &Rig, name: &str) {
    assert_matches!(commit(&rig.any(), put(name, "1")).await, Ok(CommandEffect::Label(_)));
    eventually("every member has applied it", || {
        rig.nodes.values().all(|node| label(&node.cluster.local_state(), name).is_some()).then_some(())
    })
    .await;
}

pub(crate) fn reports(node: &Node, code: FindingCode) -> bool {
    node.cluster.board().list().iter().any(|finding| finding.code == code)
}

/// Restarts a member on a different disk. The cluster must refuse it and stay unharmed.
async fn is_refused(rig: &mut Rig, id: NodeId, disk: Disk) {
    let node = rig.crash(id).await;
    assert_matches!(commit(&rig.any(), put("meanwhile", "1")).await, Ok(CommandEffect::Label(_)));
    rig.restart(Node { disk, ..node }).await;
    eventually("it is recognised", || {
        let status = rig.nodes[&id].cluster.status();
        assert!(!status.takes_part || status.members.is_empty(), "nobody may be sent to an old copy");
        (*rig.nodes[&id].cluster.phase().borrow() == MemberPhase::Outdated).then_some(())
    })
    .await;
    let node = rig.crash(id).await;
    let refused = rig.try_restart(node).await.unwrap_err();
    assert_matches!(refused, ClusterStartError::Outdated, "{refused}");
    assert!(refused.to_string().contains("PQ-OLD-DISK"), "{refused}");
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    assert!(rig.nodes.values().all(|node| *node.cluster.phase().borrow() == MemberPhase::Running));
}

#[tokio::test(start_paused = true)]
async fn a_member_takes_no_part_before_a_majority_has_welcomed_it() {
    let mut rig = Rig::three().await;
    let id = rig.follower().await;
    let others: Vec<NodeId> = rig.nodes.keys().copied().filter(|other| *other != id).collect();
    let node = rig.crash(id).await;
    let mut away = Vec::new();
    for other in others {
        away.push(rig.crash(other).await);
    }
    rig.restart(node).await;
    assert!(!rig.nodes[&id].cluster.status().takes_part);
    rig.restart(away.pop().unwrap()).await;
    eventually("the other has welcomed it", || rig.nodes[&id].cluster.status().takes_part.then_some(()))
        .await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_copy_from_before_the_last_start_is_refused() {
    let mut rig = Rig::three().await;
    write_everywhere(&rig, "before").await;
    let id = rig.follower().await;
    let node = rig.crash(id).await;
    let old = image(&node);
    rig.restart(node).await;
    write_everywhere(&rig, "while-it-ran").await;
    is_refused(&mut rig, id, old).await;
    eventually("a voter names the old disk", || {
        rig.nodes.values().any(|node| reports(node, FindingCode::OldDisk)).then_some(())
    })
    .await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_learner_that_is_ahead_of_the_voters_names_the_rollback() {
    // After one start the old disk leads the same term again, and after two a later one.
    for starts in [1, 2] {
        let mut rig = Rig::first(tuning(), Disk::memory()).await;
        let learner = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
        write_everywhere(&rig, "before").await;
        let mut voter = rig.crash(NodeId(1)).await;
        let old = image(&voter);
        for start in 0..starts {
            rig.restart(voter).await;
            for number in 0..10 {
                write_everywhere(&rig, &format!("lost-{start}-{number}")).await;
            }
            voter = rig.crash(NodeId(1)).await;
        }
        rig.restart(Node { disk: old, ..voter }).await;
        // In the same term only a new entry differs, and the leader sends none that it wrote before it reached the learner.
        eventually("the leader reaches the learner", || {
            let members = rig.node(1).status().members;
            let is_reached = members.iter().any(|member| member.id == learner && member.lag == Some(0));
            (is_reached || reports(&rig.nodes[&learner], FindingCode::RolledBack)).then_some(())
        })
        .await;
        commit(&rig.any(), put("after", "1")).await.unwrap();
        eventually("it names the rollback", || {
            reports(&rig.nodes[&learner], FindingCode::RolledBack).then_some(())
        })
        .await;
        assert_eq!(*rig.node(learner.0).phase().borrow(), MemberPhase::Running);
        let node = rig.crash(learner).await;
        rig.restart(node).await;
        assert!(reports(&rig.nodes[&learner], FindingCode::RolledBack), "it remembers");
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_copy_of_a_running_member_that_confirmed_more_afterwards_is_refused() {
    let mut rig = Rig::three().await;
    let id = rig.follower().await;
    let old = image(&rig.nodes[&id]);
    write_everywhere(&rig, "after-the-copy").await;
    is_refused(&mut rig, id, old).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leaders_old_copy_is_refused_even_if_it_comes_back_before_anybody_stands_for_election() {
    let mut rig = Rig::three().await;
    let id = rig.leader().await;
    let old = image(&rig.nodes[&id]);
    write_everywhere(&rig, "after-the-copy").await;
    let node = rig.crash(id).await;
    rig.restart(Node { disk: old, ..node }).await;
    eventually("it is recognised", || {
        (*rig.nodes[&id].cluster.phase().borrow() == MemberPhase::Outdated).then_some(())
    })
    .await;
    drop(rig.crash(id).await);
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    let state = rig.any().read(Consistency::Linearizable).await.unwrap();
    assert_eq!(label(&state, "after-the-copy").as_deref(), Some("1"));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn an_emptied_disk_under_the_same_id_is_refused() {
    let mut rig = Rig::three().await;
    write_everywhere(&rig, "before").await;
    let id = rig.follower().await;
    is_refused(&mut rig, id, Disk::Memory(MemoryDisk::default())).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_copy_that_lacks_nothing_is_as_good_as_the_disk() {
    let mut rig = Rig::three().await;
    write_everywhere(&rig, "before").await;
    let id = rig.follower().await;
    let node = rig.crash(id).await;
    let copy = image(&node);
    rig.restart(Node { disk: copy, ..node }).await;
    write_everywhere(&rig, "after").await;
    rig.stop().await;
}
