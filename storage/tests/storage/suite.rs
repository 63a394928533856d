//! Runs openraft's own test suite for storage implementations.

use crate::state_machine::{Config, ENGINES, Notes, directory_for_any_engine, open_with};
use openraft::StorageError;
use openraft::testing::log::{StoreBuilder, Suite};
use passquorum_storage::{EngineKind, LogStore, MemoryDisk, RaftStore, StateStore};
use tempfile::TempDir;

type State = StateStore<Config, Notes>;

struct OnDisk(EngineKind);
struct InMemory;

impl StoreBuilder<Config, LogStore<Config>, State, TempDir> for OnDisk {
    async fn build(&self) -> Result<(TempDir, LogStore<Config>, State), StorageError<Config>> {
        let directory = directory_for_any_engine();
        let RaftStore { log, state } = open_with(directory.path(), self.0).unwrap();
        assert_eq!(log.engine_probe().kind(), Some(self.0));
        Ok((directory, log, state))
    }
}

impl StoreBuilder<Config, LogStore<Config>, State> for InMemory {
    async fn build(&self) -> Result<((), LogStore<Config>, State), StorageError<Config>> {
        let RaftStore { log, state } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
        Ok(((), log, state))
    }
}

#[tokio::test]
async fn each_engine_passes_the_suite_of_openraft() {
    for engine in ENGINES {
        Suite::test_all(OnDisk(engine)).await.unwrap();
    }
}

#[tokio::test]
async fn the_store_in_memory_passes_the_suite_of_openraft() {
    Suite::test_all(InMemory).await.unwrap();
}
