//! Tests a cluster with a single Raft member that is restarted on its store.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{AppendEntriesRequest, AppendResult, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::{AnyError, OptionalSend, Raft};
use passquorum_storage::raft_types::{NodeInfo, Vote};
use passquorum_storage::snapshot::Snapshot;
use passquorum_storage::{EngineKind, PublishedState, SnapshotBody, StateStore};
use tokio::sync::watch;

use crate::state_machine::{Config, ENGINES, Note, Notes, directory_for_any_engine, open_with};

/// A network for a member that has no peers.
struct NoPeers;

fn unreachable() -> Unreachable<Config> {
    Unreachable::new(&AnyError::error("there are no peers"))
}

impl RaftNetworkFactory<Config> for NoPeers {
    type Network = Self;

    async fn new_client(&mut self, _: u64, _: &NodeInfo) -> Self {
        Self
    }
}

impl RaftNetworkV2<Config> for NoPeers {
    type SnapshotData = SnapshotBody;

    async fn append_entries(
        &mut self,
        _: AppendEntriesRequest<Config>,
        _: RPCOption,
    ) -> Result<AppendResult<Config>, RPCError<Config>> {
        Err(unreachable().into())
    }

    async fn vote(
        &mut self,
        _: VoteRequest<Config>,
        _: RPCOption,
    ) -> Result<VoteResponse<Config>, RPCError<Config>> {
        Err(unreachable().into())
    }

    async fn full_snapshot(
        &mut self,
        _: Vote,
        _: Snapshot,
        _: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<Config>, StreamingError<Config>> {
        Err(unreachable().into())
    }
}

type State = watch::Receiver<Arc<PublishedState<Notes>>>;

async fn start(directory: &Path, engine: EngineKind) -> (Raft<Config, StateStore<Config, Notes>>, State) {
    let config = openraft::Config { max_in_snapshot_log_to_keep: 5, ..Default::default() };
    let store = open_with(directory, engine).unwrap();
    let state = store.state.subscribe();
    let config = Arc::new(config.validate().unwrap());
    (Raft::new(1, config, NoPeers, store.log, store.state).await.unwrap(), state)
}

#[tokio::test]
async fn a_member_keeps_committed_entries_over_restarts_snapshots_purges_and_changes_of_the_engine() {
    const DEADLINE: Option<Duration> = Some(Duration::from_secs(30));
    let directory = directory_for_any_engine();
    let mut expected = BTreeMap::new();
    for round in 0..6_u8 {
        let (raft, state) = start(directory.path(), ENGINES[usize::from(round / 2 % 2)]).await;
        if round == 0 {
            raft.initialize(BTreeMap::from([(1, NodeInfo { cluster_address: "only.example.test".into() })]))
                .await
                .unwrap();
        }
        raft.wait(DEADLINE).current_leader(1, "it elects itself").await.unwrap();
        assert!(round == 0 || state.borrow().machine.0 == expected, "round {round}: the state is whole");
        for number in 0..40_u8 {
            let note = Note { name: format!("note {number}"), text: Some(vec![round, number]) };
            expected.insert(note.name.clone().into_bytes(), vec![round, number]);
            raft.client_write(note).await.unwrap();
        }
        assert_eq!(state.borrow().machine.0, expected, "committed entries are published");
        if round % 2 == 0 {
            let applied = state.borrow().last_applied;
            raft.trigger().snapshot().await.unwrap();
            raft.wait(DEADLINE).snapshot(applied.unwrap(), "it is built").await.unwrap();
            raft.wait(DEADLINE)
                .metrics(|m| m.purged.map(|id| id.index + 5) == applied.map(|id| id.index), "it is purged")
                .await
                .unwrap();
        }
        raft.shutdown().await.unwrap();
    }
}
