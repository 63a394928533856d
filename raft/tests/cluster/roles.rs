//! Changes of roles. Every node keeps the certificate with which it joined.

use crate::rig::{Disk, Node, Rig, command, commit, eventually, identity, label, put, tuning};
use crate::stranger::{FORBIDDEN, REFUSED, RawPeer, WELCOME};
use crate::unsynced::memory;
use passquorum_domain::ports::{
    Consensus, MembershipAdmin, MembershipError, ProposeError, RemovalMode, RoleChange,
};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::MemberPhase;
use passquorum_storage::engine::CrashMode;
use std::assert_matches;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::task::yield_now;
use tokio::time::{interval, timeout};

pub(crate) const MAIN: NodeId = NodeId(1);
pub(crate) const STANDBY: NodeId = NodeId(2);
const SWITCH: RoleChange = RoleChange::SwitchTo(STANDBY);

pub(crate) async fn two_servers() -> Rig {
    let mut rig = Rig::first(tuning(), Disk::memory()).await;
    join(&mut rig, NodeRole::SiteLearner).await;
    rig
}

pub(crate) async fn join(rig: &mut Rig, role: NodeRole) -> NodeId {
    let id = rig.join(role, Disk::memory()).await;
    write_everywhere(rig, &format!("joined-{id}")).await;
    id
}

pub(crate) async fn write_everywhere(rig: &Rig, name: &str) {
    commit(&rig.any(), put(name, "1")).await.unwrap();
    eventually("every member has applied it", || {
        rig.nodes.values().all(|node| label(&node.cluster.local_state(), name).is_some()).then_some(())
    })
    .await;
}

pub(crate) async fn order(rig: &Rig, on: NodeId, change: RoleChange) -> Result<(), MembershipError> {
    rig.node(on.0).change_roles(change, RemovalMode::Safe, Actor::LocalOperator(on)).await
}

#[tokio::test(start_paused = true)]
async fn a_switch_moves_the_vote_the_rights_and_the_dmz_streams() {
    let mut rig = two_servers().await;
    let dmz = join(&mut rig, NodeRole::DmzLearner).await;
    for (from, to) in [(MAIN, STANDBY), (STANDBY, MAIN)] {
        for _ in 0..2 {
            order(&rig, from, RoleChange::SwitchTo(to)).await.unwrap();
        }
        write_everywhere(&rig, &format!("on-{to}")).await;
        let former = rig.node(from.0);
        assert_eq!(former.progress().voters, BTreeSet::from([to]));
        assert_matches!(former.propose(command(Action::Sweep)).await, Err(ProposeError::Forbidden { .. }));
        let demoted = AuditEvent::NodeRoleChanged(from, NodeRole::SiteLearner);
        assert_eq!(former.local_state().audit().filter(|record| record.event == demoted).count(), 1);
        let streams = rig.node(dmz.0).connected_voters();
        eventually("only the voter has a stream", || {
            (*streams.borrow() == BTreeSet::from([to])).then_some(())
        })
        .await;
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_switch_survives_a_crash_of_both_servers_midway() {
    for entries in 1..=7 {
        let mut rig = two_servers().await;
        let main = rig.node(MAIN.0);
        let last = main.status().log.last + entries;
        let appended = async {
            // Several entries are written at one instant of the paused clock, which moves only while this waits.
            let mut ticks = interval(Duration::from_millis(2));
            loop {
                ticks.tick().await;
                for _ in 0..40 {
                    if main.status().log.last >= last {
                        return;
                    }
                    yield_now().await;
                }
            }
        };
        tokio::select! {
            biased;
            () = appended => {}
            result = order(&rig, MAIN, SWITCH) => result.unwrap(),
        }
        for node in [rig.crash(STANDBY).await, rig.crash(MAIN).await] {
            rig.restart(node).await;
        }
        write_everywhere(&rig, "restarted").await;
        order(&rig, MAIN, SWITCH).await.unwrap();
        rig.crash(MAIN).await;
        write_everywhere(&rig, "alone").await;
        assert!(label(&rig.any().local_state(), "joined-2").is_some());
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_demotion_survives_a_power_cut_of_the_leader_midway() {
    const SYNC_TIME: Duration = Duration::from_millis(40);
    let demotion = RoleChange::Set(STANDBY, NodeRole::SiteLearner);
    for syncs in 0..4 {
        let mut rig = two_servers().await;
        let main = rig.node(MAIN.0);
        let promotion = RoleChange::Set(STANDBY, NodeRole::Voter);
        main.change_roles(promotion, RemovalMode::Forced, Actor::Realm).await.unwrap();
        write_everywhere(&rig, "promoted").await;
        memory(&rig.nodes[&MAIN].disk).raft.set_latency(SYNC_TIME);
        let demoted = main.change_roles(demotion, RemovalMode::Forced, Actor::Realm);
        drop(timeout(SYNC_TIME * syncs + SYNC_TIME / 2, demoted).await);
        let disk = memory(&rig.nodes[&MAIN].disk).deep_clone();
        disk.crash(CrashMode::LoseUnsynced);
        disk.raft.set_latency(Duration::ZERO);
        let standby = rig.crash(STANDBY).await;
        let main = Node { disk: Disk::Memory(disk), ..rig.crash(MAIN).await };
        rig.restart(standby).await;
        rig.restart(main).await;
        write_everywhere(&rig, "restarted").await;
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn an_unsafe_change_of_roles_is_refused() {
    let mut rig = two_servers().await;
    let dmz = join(&mut rig, NodeRole::DmzLearner).await;
    for learner in [STANDBY, dmz] {
        let refused = order(&rig, learner, SWITCH).await;
        assert_matches!(refused, Err(MembershipError::Propose(ProposeError::Forbidden { .. })));
    }
    rig.crash(STANDBY).await;
    rig.crash(dmz).await;
    for (change, reason) in [
        (RoleChange::Set(dmz, NodeRole::SiteLearner), "dmz-learner"),
        (RoleChange::SwitchTo(dmz), "dmz-learner"),
        (RoleChange::Set(STANDBY, NodeRole::DmzLearner), "dmz-learner"),
        (RoleChange::Set(MAIN, NodeRole::SiteLearner), "node switch"),
        (RoleChange::Set(STANDBY, NodeRole::Voter), "node 2 does not answer"),
        (SWITCH, "node 3 does not answer"),
    ] {
        let refusal = order(&rig, MAIN, change).await.unwrap_err().to_string();
        assert!(refusal.contains(reason), "{change:?}: {refusal}");
    }
    write_everywhere(&rig, "unharmed").await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_missed_a_promotion_follows_the_promoted_leader() {
    for role in [NodeRole::SiteLearner, NodeRole::DmzLearner] {
        let mut rig = two_servers().await;
        let absent = join(&mut rig, role).await;
        let absent = rig.crash(absent).await;
        order(&rig, MAIN, RoleChange::Set(STANDBY, NodeRole::Voter)).await.unwrap();
        rig.any().transfer_leader(Some(STANDBY), Actor::Realm).await.unwrap();
        rig.restart(absent).await;
        write_everywhere(&rig, "back").await;
        rig.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_disk_from_before_a_switch_starts_no_second_realm() {
    let mut rig = two_servers().await;
    let Disk::Memory(disk) = &rig.nodes[&MAIN].disk else { panic!("not in memory") };
    let disk = Disk::Memory(disk.deep_clone());
    order(&rig, MAIN, SWITCH).await.unwrap();
    let former = rig.crash(MAIN).await;
    rig.restart(Node { disk, ..former }).await;
    let phase = rig.node(MAIN.0).phase();
    eventually("it leaves", || (*phase.borrow() == MemberPhase::Outdated).then_some(())).await;
    assert!(!rig.node(MAIN.0).status().takes_part);
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_demoted_node_is_refused_on_its_open_connection() {
    const EXPEL: u8 = 14;
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let id = rig.admit(NodeRole::Voter, &silent.local_addr().unwrap().to_string()).await;
    let certificate = rig.ca.issue(&identity(id, NodeRole::Voter));
    let mut peer = RawPeer::connect(&rig.nodes[&MAIN].address, MAIN, &rig.ca, Some(certificate)).await;
    assert_eq!(peer.receive().await, Some((WELCOME, vec![])));
    order(&rig, MAIN, RoleChange::Set(id, NodeRole::SiteLearner)).await.unwrap();
    peer.send(0, EXPEL, &[]).await;
    assert_eq!(peer.receive().await, Some((REFUSED, vec![FORBIDDEN])));
    rig.stop().await;
}
