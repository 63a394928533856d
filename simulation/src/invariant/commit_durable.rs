//! Invariant: when an entry is applied, it would survive a power cut of all nodes. A real cut rarely comes in the milliseconds that
//! would show this, so the disks are inspected instead.

use super::InvariantError;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::MemoryDisk;
use std::collections::BTreeSet;

/// An entry that a node has just applied, before any other node.
pub struct NewCommit {
    pub index: u64,
    pub voters: BTreeSet<NodeId>,
}

/// Half of the voters may lack the entry: during a joint change, the other half can be a majority of both memberships.
pub fn check(
    commit: &NewCommit,
    disk_of: impl Fn(NodeId) -> Option<MemoryDisk>,
) -> Result<(), InvariantError> {
    let NewCommit { index, voters } = commit;
    let lacks_entry = |disk: MemoryDisk| disk.last_synced_index().is_some_and(|last| last < *index);
    let behind: Vec<_> = voters.iter().filter(|voter| disk_of(**voter).is_some_and(lacks_entry)).collect();
    if behind.len() * 2 <= voters.len() {
        return Ok(());
    }
    let what =
        format!("entry {index} is applied, but {behind:?} of the voters {voters:?} have not synced it");
    Err(InvariantError::new("commit-durable", what))
}
