//! The feature level. A realm rises to the floor by itself, and further only on an operator's order.

use crate::rig::{
    Disk, Node, Rig, command, commit, eventually, new_node, put, realm, record, token, tuning, wrap,
};
use futures::future::join_all;
use openraft::storage::{RaftLogStorage as _, RaftLogStorageExt as _};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{
    Consensus, Consistency, LevelSupport, MembershipAdmin, MembershipError, ProposeError, RemovalMode,
    UpgradeAdmin,
};
use passquorum_domain::projections::findings::{self, Finding, FindingCode, Severity, VerdictState};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, AdmitNode, CreateRealm};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_raft::types::{CommandBatch, NodeInfo};
use passquorum_raft::{Cluster, LogEnd, MemberPhase, MemberStore, format_with_code};
use passquorum_storage::raft_types::{Entry, EntryPayload, Membership as RaftMembership, Vote, log_id};
use passquorum_storage::{MemoryDisk, StoreError};
use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};
use std::future::{pending, poll_fn};
use std::task::Poll;
use std::time::Duration;
use tokio::time::timeout;

fn raises(state: &RealmState) -> Vec<u32> {
    let levels = state.audit().filter_map(|record| match record.event {
        AuditEvent::LevelRaised(level) => Some(level.number()),
        _ => None,
    });
    levels.collect()
}

#[tokio::test(start_paused = true)]
async fn any_voter_finishes_an_upgrade_after_asking_every_node() {
    let mut rig = Rig::three().await;
    let site = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let leader = rig.leader().await;
    let follower = rig.follower().await;
    let status = rig.node(follower.0).upgrade_status().await.unwrap();
    assert_eq!(status.level, FeatureLevel::FLOOR);
    assert_eq!(status.blockers(), Vec::<String>::new(), "{status:?}");
    let polled_nodes: BTreeSet<NodeId> = status.nodes.iter().map(|node| node.node).collect();
    assert_eq!(polled_nodes, [1, 2, 3].map(NodeId).into_iter().chain([site, dmz]).collect());
    for learner in [site, dmz] {
        let refused = rig.node(learner.0).upgrade_status().await;
        let forbidden = matches!(refused, Err(MembershipError::Propose(ProposeError::Forbidden { .. })));
        assert!(forbidden, "{refused:?}");
    }

    let actor = Actor::LocalOperator(follower);
    for _ in 0..2 {
        let raised = rig.node(follower.0).finalise_upgrade(actor.clone()).await;
        assert_eq!(raised, Ok(FeatureLevel::CURRENT));
    }
    let state = rig.node(leader.0).read(Consistency::Linearizable).await.unwrap();
    assert_eq!(
        raises(&state),
        Vec::from_iter(2..=FeatureLevel::CURRENT.number()),
        "by one level at a time, each once"
    );
    assert_eq!(state.audit().next_back().unwrap().actor, actor);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_is_not_there_is_named_and_does_no_harm_once_it_was_removed() {
    let rig = Rig::three().await;
    let silent = rig.admit(NodeRole::SiteLearner, "127.0.0.1:1").await;
    let node = rig.node(rig.follower().await.0);
    let status = node.upgrade_status().await.unwrap();
    let supports = |id| status.nodes.iter().find(|node| node.node == id).unwrap().supports.clone();
    assert_eq!(supports(silent), LevelSupport::Silent);
    let refused = node.finalise_upgrade(Actor::Realm).await.unwrap_err();
    let MembershipError::NotReady(text) = &refused else { panic!("{refused:?}") };
    assert!(text.contains(&format!("node {silent} ")), "{text}");
    node.remove(silent, RemovalMode::Safe, Actor::Realm).await.unwrap();
    assert_eq!(node.finalise_upgrade(Actor::Realm).await, Ok(FeatureLevel::CURRENT));
    rig.stop().await;
}

fn too_high() -> FeatureLevel {
    FeatureLevel::CURRENT.next()
}

#[tokio::test(start_paused = true)]
async fn a_program_that_is_too_old_for_the_disk_does_not_start_on_it() {
    assert_eq!(
        passquorum_storage::format::MAX_VERSION,
        FeatureLevel::CURRENT.number(),
        "FORMAT says the level"
    );
    let folder = tempfile::tempdir().unwrap();
    let mut state = RealmState::default();
    state.restore_cell(CellKey::Level, StateCell::Level(too_high())).unwrap();
    let reached = LogEnd { term: 1, index: 1 };
    passquorum_raft::create_storage(folder.path(), state, NodeId(1), "host:1", reached).await.unwrap();
    let refused = MemberStore::open(folder.path(), passquorum_storage::EngineKind::Journal).err().unwrap();
    assert_matches!(refused, StoreError::FormatTooNew { .. }, "{refused}");
    assert!(format_with_code(&refused).starts_with("PQ-PROGRAM-TOO-OLD"), "{refused}");
}

fn entry(index: u64, payload: EntryPayload<CommandBatch>) -> Entry<CommandBatch> {
    Entry { log_id: log_id(1, 1, index), payload }
}

/// Starts the rig's voters again, on a log that admits them and raises the level to this one.
async fn restart_at(rig: &mut Rig, level: FeatureLevel) {
    let mut nodes = Vec::new();
    for id in Vec::from_iter(rig.nodes.keys().copied()) {
        nodes.push(rig.crash(id).await);
    }
    let mut actions = vec![Action::CreateRealm(Box::new(CreateRealm {
        realm: realm(),
        authority: "PEM".into(),
        authority_key: Sealed(Blob::from(&b"sealed"[..])),
        first: new_node(NodeId(1), &nodes[0].address),
        wrap: wrap(),
        config: RealmConfig::empty(),
    }))];
    for node in &nodes[1..] {
        let token = token(NodeRole::Voter);
        let node = new_node(node.id, &node.address);
        let admit = AdmitNode { token: token.id, secret: token.secret, node, wrap: Some(wrap()) };
        actions.extend([Action::CreateJoinToken(token), Action::AdmitNode(Box::new(admit))]);
    }
    let ids: Vec<_> = nodes.iter().map(|node| node.id).collect();
    let raise =
        |from: FeatureLevel| Action::RaiseLevel { from, to: from.next(), confirmed_nodes: ids.clone() };
    actions.extend((1..level.number()).map(|from| raise(from.into())));
    let members: BTreeMap<_, _> =
        nodes.iter().map(|node| (node.id.0, NodeInfo { cluster_address: node.address.clone() })).collect();
    let membership = RaftMembership::new(vec![members.keys().copied().collect()], members).unwrap();
    let commands = CommandBatch(actions.into_iter().map(command).collect());
    let entries = [entry(0, EntryPayload::Membership(membership)), entry(1, EntryPayload::Normal(commands))];
    for node in nodes {
        let disk = MemoryDisk::default();
        let MemberStore { mut log, .. } = MemberStore::open_in_memory(&disk).unwrap();
        log.blocking_append(entries.clone()).await.unwrap();
        log.save_vote(&Vote::new_committed(1, 1)).await.unwrap();
        drop(log);
        rig.restart(Node { disk: Disk::Memory(disk), ..node }).await;
    }
}

/// Lets the running members follow the upgrade until the work is done.
async fn while_following<T>(rig: &Rig, work: impl Future<Output = T>) -> T {
    tokio::select! {
        biased;
        result = work => result,
        _ = join_all(rig.nodes.values().map(|node| node.cluster.follow_upgrade())) => panic!("they stop following"),
    }
}

async fn assert_stops_at_floor(rig: &Rig) {
    let all_reached =
        || rig.nodes.values().all(|node| node.cluster.local_state().level() >= FeatureLevel::FLOOR);
    while_following(rig, eventually("all reach the floor", || all_reached().then_some(()))).await;
    while_following(rig, timeout(Duration::from_secs(10), pending::<()>())).await.unwrap_err();
    for node in rig.nodes.values() {
        assert_eq!(raises(&node.cluster.local_state()), Vec::from_iter(2..=FeatureLevel::FLOOR.number()));
        assert_eq!(waiting_finding(&node.cluster), None);
    }
    assert_eq!(commit(&rig.any(), put("at-the-floor", "1")).await.map(drop), Ok(()));
}

fn waiting_finding(node: &Cluster) -> Option<Finding> {
    let mut all = findings::assess(node).findings.into_iter();
    all.find(|finding| finding.code == FindingCode::UpgradeUnfinished && finding.severity == Severity::Bad)
}

#[tokio::test(start_paused = true)]
async fn a_realm_reaches_the_floor_and_no_more_although_its_leader_dies_at_each_step() {
    let mut rig = Rig::three().await;
    restart_at(&mut rig, FeatureLevel::SIXTH).await;
    for level in FeatureLevel::SIXTH.number() + 1..FeatureLevel::FLOOR.number() {
        let leader = rig.leader().await;
        let node = rig.node(leader.0);
        // This is polled before each step of the raise, so it needs no waker.
        let reached = poll_fn(|_| match node.local_state().level().number() {
            now if now < level => Poll::Pending,
            now => Poll::Ready(now),
        });
        assert_eq!(while_following(&rig, reached).await, level);
        drop(node);
        let dead = rig.crash(leader).await;
        rig.leader().await;
        rig.restart(dead).await;
    }
    assert_stops_at_floor(&rig).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn below_the_floor_a_silent_voter_is_named_and_only_its_removal_is_written() {
    let mut rig = Rig::three().await;
    let level = FeatureLevel::from(FeatureLevel::FLOOR.number() - 1);
    restart_at(&mut rig, level).await;
    let silent = rig.follower().await;
    rig.crash(silent).await;
    for node in rig.nodes.values().map(|node| &node.cluster) {
        let names_it =
            || waiting_finding(node).filter(|finding| finding.what.contains(&format!("node {silent} ")));
        while_following(&rig, eventually("it names the silent voter", names_it)).await;
        assert_eq!(findings::assess(&**node).verdict.state, VerdictState::CannotReset);
        for refused in [put("early", "1"), record()] {
            let too_low = ProposeError::LevelTooLow { needs: FeatureLevel::FLOOR, level };
            assert_eq!(node.propose(refused).await, Err(too_low));
        }
    }
    rig.any().remove(silent, RemovalMode::Safe, Actor::Realm).await.unwrap();
    assert_stops_at_floor(&rig).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_member_whose_realm_rises_above_its_program_leaves_and_does_not_come_back() {
    let mut rig = Rig::first(tuning(), Disk::memory()).await;
    restart_at(&mut rig, too_high()).await;
    let phase = rig.node(1).phase();
    eventually("it leaves", || (*phase.borrow() == MemberPhase::ProgramTooOld).then_some(())).await;
    assert_eq!(rig.node(1).local_state().level(), too_high());
    rig.stop().await;
}
