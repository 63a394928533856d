//! The feature level. A command that needs a higher level is refused until every node supports that level and an
//! operator raises it.

use crate::rig::{Disk, Rig, command, eventually, new_node, realm, tuning};
use openraft::storage::{RaftLogStorage as _, RaftLogStorageExt as _};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{
    Consensus, Consistency, LevelSupport, MembershipAdmin, MembershipError, ProposeError, RemovalMode,
    UpgradeAdmin,
};
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::{Action, Command, CreateRealm};
use passquorum_domain::state::instance::{KeyWrap, NodeRole};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_raft::types::{CommandBatch, NodeInfo};
use passquorum_raft::{LogEnd, MemberPhase, MemberStore, format_with_code};
use passquorum_storage::raft_types::{Entry, EntryPayload, Membership as RaftMembership, Vote, log_id};
use passquorum_storage::{MemoryDisk, StoreError};
use std::collections::{BTreeMap, BTreeSet};

fn of_the_next_level() -> Command {
    command(Action::Record { event: AuditEvent::SessionEnded(Site::Admin), subject: None })
}

fn too_low() -> ProposeError {
    ProposeError::LevelTooLow { needs: FeatureLevel::SEVENTH, level: FeatureLevel::START }
}

#[tokio::test(start_paused = true)]
async fn next_level_commands_are_refused_until_the_upgrade() {
    let mut rig = Rig::three().await;
    let site = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let leader = rig.leader().await;
    let follower = rig.follower().await;
    for node in [leader, follower, site] {
        assert_eq!(rig.node(node.0).propose(of_the_next_level()).await, Err(too_low()), "node {node}");
    }
    let status = rig.node(follower.0).upgrade_status().await.unwrap();
    assert_eq!(status.level, FeatureLevel::START);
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
    for node in [leader, follower, site] {
        assert_eq!(
            rig.node(node.0).propose(of_the_next_level()).await,
            Ok(Ok(CommandEffect::Done)),
            "node {node}"
        );
    }
    let state = rig.node(leader.0).read(Consistency::Linearizable).await.unwrap();
    let raised: Vec<(&AuditEvent, &Actor)> = state
        .audit()
        .filter(|record| matches!(record.event, AuditEvent::LevelRaised(_)))
        .map(|record| (&record.event, &record.actor))
        .collect();
    let steps = (2..=FeatureLevel::CURRENT.number())
        .map(|level| AuditEvent::LevelRaised(FeatureLevel::from(level)))
        .collect::<Vec<_>>();
    assert_eq!(
        raised,
        steps.iter().map(|step| (step, &actor)).collect::<Vec<_>>(),
        "by one level at a time, each once"
    );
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
    assert!(matches!(refused, StoreError::FormatTooNew { .. }), "{refused}");
    assert!(format_with_code(&refused).starts_with("PQ-PROGRAM-TOO-OLD"), "{refused}");
}

fn entry(index: u64, payload: EntryPayload<CommandBatch>) -> Entry<CommandBatch> {
    Entry { log_id: log_id(1, 1, index), payload }
}

/// The disk of a single-node realm whose log raises the feature level beyond what this program supports.
async fn a_log_that_rises_too_high(address: &str) -> MemoryDisk {
    let disk = MemoryDisk::default();
    let MemberStore { mut log, .. } = MemberStore::open_in_memory(&disk).unwrap();
    let raise = |from: FeatureLevel| {
        command(Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![NodeId(1)] })
    };
    let create = command(Action::CreateRealm(Box::new(CreateRealm {
        realm: realm(),
        authority: "PEM".into(),
        authority_key: Sealed(Blob::from(&b"sealed"[..])),
        first: new_node(NodeId(1), address),
        wrap: KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) },
        config: RealmConfig::empty(),
    })));
    let member = (1, NodeInfo { cluster_address: address.to_owned() });
    let membership = RaftMembership::new(vec![BTreeSet::from([1])], BTreeMap::from([member])).unwrap();
    let steps = (1..=FeatureLevel::CURRENT.number()).map(|from| raise(FeatureLevel::from(from)));
    let commands = std::iter::once(create).chain(steps).collect();
    let entries = vec![
        entry(0, EntryPayload::Membership(membership)),
        entry(1, EntryPayload::Normal(CommandBatch(commands))),
    ];
    log.blocking_append(entries).await.unwrap();
    log.save_vote(&Vote::new_committed(1, 1)).await.unwrap();
    disk
}

#[tokio::test(start_paused = true)]
async fn a_member_whose_realm_rises_above_its_program_leaves_and_does_not_come_back() {
    let mut rig = Rig::first(tuning(), Disk::memory()).await;
    let mut node = rig.crash(NodeId(1)).await;
    node.disk = Disk::Memory(a_log_that_rises_too_high(&node.address).await);
    rig.restart(node).await;
    let phase = rig.node(1).phase();
    eventually("it leaves", || (*phase.borrow() == MemberPhase::ProgramTooOld).then_some(())).await;
    assert_eq!(rig.node(1).local_state().level(), too_high());
    rig.stop().await;
}
