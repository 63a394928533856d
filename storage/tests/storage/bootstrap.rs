//! Tests data directories that start with a given state.

use openraft::RaftLogReader as _;
use passquorum_storage::raft_types::{Membership, NodeInfo, Vote};
use passquorum_storage::{RaftStore, StoreError};
use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use tempfile::TempDir;

use crate::state_machine::{Config, Notes, SPAWNING, append, id, note, open};

fn alone() -> Membership {
    let nodes = BTreeMap::from([(1, NodeInfo { cluster_address: "localhost:1".into() })]);
    Membership::new(vec![BTreeSet::from([1])], nodes).unwrap()
}

#[expect(clippy::await_holding_lock, reason = "no other test waits until these release the lock")]
async fn found(directory: &Path, state: Notes) -> Result<(), StoreError> {
    let _no_process_is_starting = SPAWNING.read().unwrap();
    RaftStore::<Config, Notes>::create_with_state(directory, 1, id(7, 40), state, alone()).await
}

fn some() -> Notes {
    Notes(BTreeMap::from([(b"note".to_vec(), b"kept".to_vec())]))
}

#[tokio::test]
async fn a_new_directory_can_start_with_a_state_and_continue_after_it() {
    let directory = TempDir::new().unwrap();
    let data = directory.path().join("store");
    found(&data, some()).await.unwrap();
    {
        let RaftStore { mut log, state } = open(&data).unwrap();
        assert_eq!(state.last_applied(), Some(id(7, 40)));
        let published = state.subscribe().borrow().clone();
        assert_eq!(published.machine, some());
        assert_eq!(published.membership.membership(), &alone());
        assert_eq!(log.last_log_id(), Some(id(7, 40)));
        assert_eq!(log.read_vote().await.unwrap(), Some(Vote::new(7, 1)));
        let mut next = note(41, "note", "later");
        next.log_id = id(8, 41);
        append(&mut log, vec![next]).await.unwrap();
    }
    let RaftStore { log, .. } = open(&data).unwrap();
    assert_eq!(log.last_log_id(), Some(id(8, 41)));
}

#[tokio::test]
async fn a_directory_with_a_member_is_not_changed() {
    let directory = TempDir::new().unwrap();
    found(directory.path(), some()).await.unwrap();
    let again = found(directory.path(), Notes::default()).await;
    assert_matches!(again, Err(StoreError::Refused(_)));
    let RaftStore { state, .. } = open(directory.path()).unwrap();
    assert_eq!(state.subscribe().borrow().machine, some());
}
