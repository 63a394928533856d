//! One replica: its state, and the stored cells that survive a crash.

use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use std::collections::BTreeMap;

pub type CellMap = BTreeMap<Vec<u8>, Vec<u8>>;

#[derive(Debug, thiserror::Error)]
pub enum ReplicaStoreError {
    #[error("a cell does not encode: {0}")]
    Encoding(#[from] serde_json::Error),
    #[error(transparent)]
    Mismatch(#[from] passquorum_domain::state::CellMismatchError),
}

#[derive(Default)]
pub struct SimulatedReplica {
    state: RealmState,
    /// The number of applied log entries.
    applied: usize,
    cells: CellMap,
    durable: (usize, CellMap),
}

impl SimulatedReplica {
    /// The number of applied log entries.
    #[must_use]
    pub fn applied(&self) -> usize {
        self.applied
    }

    #[must_use]
    pub fn state(&self) -> &RealmState {
        &self.state
    }

    /// The written cells, durable or not.
    #[must_use]
    pub fn cells(&self) -> &CellMap {
        &self.cells
    }

    /// Applies the next entry and writes only the cells that it touched.
    pub fn apply(&mut self, command: Command) -> Result<CommandOutcome, ReplicaStoreError> {
        let applied = self.state.apply(command);
        for key in applied.touched {
            let bytes = serde_json::to_vec(&key)?;
            match self.state.cell(&key) {
                Some(cell) => drop(self.cells.insert(bytes, serde_json::to_vec(&cell)?)),
                None => drop(self.cells.remove(&bytes)),
            }
        }
        self.applied += 1;
        Ok(applied.outcome)
    }

    /// Makes all written cells durable.
    pub fn flush(&mut self) {
        self.durable = (self.applied, self.cells.clone());
    }

    /// Loses everything that was not durable, and recovers from the rest.
    pub fn crash(&mut self) -> Result<(), ReplicaStoreError> {
        let (applied, cells) = self.durable.clone();
        self.state = restore(&cells)?;
        self.applied = applied;
        self.cells = cells;
        Ok(())
    }
}

pub fn restore(cells: &CellMap) -> Result<RealmState, ReplicaStoreError> {
    let mut state = RealmState::default();
    for (key, cell) in cells {
        let key: CellKey = serde_json::from_slice(key)?;
        let cell: StateCell = serde_json::from_slice(cell)?;
        state.restore_cell(key, cell)?;
    }
    Ok(state)
}

/// Writes all cells of a state.
pub fn all_cells(state: &RealmState) -> Result<CellMap, ReplicaStoreError> {
    let mut cells = CellMap::new();
    for key in state.cell_keys() {
        if let Some(cell) = state.cell(&key) {
            cells.insert(serde_json::to_vec(&key)?, serde_json::to_vec(&cell)?);
        }
    }
    Ok(cells)
}
