//! Invariant: the cells that were written step by step equal the cells of the whole state, and the state can be restored from them. So
//! storage and snapshots lose nothing.

use crate::domain_run::replica::{ReplicaStoreError, SimulatedReplica, all_cells, restore};
use crate::invariant::InvariantError;

pub fn check(replica: &SimulatedReplica) -> Result<Result<(), InvariantError>, ReplicaStoreError> {
    let broken = |what: String| Err(InvariantError::new("cells-match-state", what));
    let whole = all_cells(replica.state())?;
    if let Some((key, _)) = whole.iter().find(|(key, cell)| replica.cells().get(*key) != Some(cell)) {
        return Ok(broken(format!("{} was not written", String::from_utf8_lossy(key))));
    }
    if let Some(key) = replica.cells().keys().find(|key| !whole.contains_key(*key)) {
        return Ok(broken(format!("{} was not removed", String::from_utf8_lossy(key))));
    }
    if restore(&whole)? != *replica.state() {
        return Ok(broken("the restored state differs".to_owned()));
    }
    Ok(Ok(()))
}
