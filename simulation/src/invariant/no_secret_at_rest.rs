//! Invariant: no secret that a user typed is in clear on any node's disk, neither in the log nor in the state or a snapshot.

use super::InvariantError;
use crate::fact_log::SECRET_MARKER;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::MemoryDisk;

/// Searches a disk for the mark that every typed secret contains.
pub fn check(node: NodeId, disk: &MemoryDisk) -> Result<(), InvariantError> {
    let wide: Vec<u8> = SECRET_MARKER.bytes().flat_map(|byte| [byte, 0]).collect();
    if disk.contains_bytes(SECRET_MARKER.as_bytes()) || disk.contains_bytes(&wide) {
        let what = format!("the disk of node {node} contains a secret that a user typed");
        return Err(InvariantError::new("no-secret-at-rest", what));
    }
    Ok(())
}
