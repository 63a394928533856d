//! The interface of the state machine: it gets commands from the log and returns outcomes.
//!
//! A snapshot stores the state as cells: keys and values of bytes whose meaning only the machine knows. A machine that
//! is restored from its cells equals the original. The same commands in the same order give the same cells on every
//! member.

use openraft::{AppData, AppDataResponse};
use thiserror::Error;

use crate::digest::CellsDigest;

/// The position of a command in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CommandPosition {
    /// The term in which a leader proposed it.
    pub term: u64,
    pub index: u64,
}

/// The cells are not a valid state of this machine.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("the stored state cannot be restored: {0}")]
pub struct StateMachineError(pub String);

/// A deterministic state machine. A clone must be cheap: the store makes one after each applied batch, for readers and
/// snapshots.
pub trait StateMachine: Clone + Send + Sync + 'static {
    /// The commands in the log. [`crate::RaftConfig`] explains why they are cloned.
    type Command: AppData + Clone;
    /// The result of applying a command.
    type Outcome: AppDataResponse;

    /// The state before the first command.
    fn empty() -> Self;

    /// Restores another state from its cells, which come in key order. It may share memory with this one.
    ///
    /// # Errors
    /// A cell has an unknown version, or the cells are inconsistent. The node does not start then.
    fn restore(&self, cells: impl Iterator<Item = (Vec<u8>, Vec<u8>)>) -> Result<Self, StateMachineError>;

    /// The cells of the state, in key order.
    fn cells(&self) -> Box<dyn Iterator<Item = (Vec<u8>, Vec<u8>)> + Send + '_>;

    /// The digest of all cells. A machine can update the digest with each change and return it at once.
    fn digest(&self) -> CellsDigest {
        CellsDigest::from_cells(self.cells())
    }

    /// The storage format that the state needs. Releases that only know older formats cannot read it. It never falls.
    fn format_version(&self) -> u32 {
        crate::format::INITIAL_VERSION
    }

    /// Applies one command. It cannot fail: a refusal is an outcome too.
    fn apply(&mut self, position: CommandPosition, command: Self::Command) -> Self::Outcome;

    /// The outcome of an entry without a command: a blank entry, or a change of the membership.
    fn blank_outcome() -> Self::Outcome;
}
