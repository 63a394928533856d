//! The type configuration of openraft, and the randomness of elections, which a simulation can seed to repeat a run.

use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_storage::RaftConfig;
use rand::distr::{Distribution, StandardUniform};
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::fmt;

pub use passquorum_storage::raft_types::NodeInfo;

/// The commands of one log entry: those that arrived while the previous entry was being written.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandBatch(pub Vec<Command>);

impl fmt::Display for CommandBatch {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} commands", self.0.len())
    }
}

/// The results of a batch: one outcome for each command, in order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BatchOutcomes(pub Vec<CommandOutcome>);

openraft::declare_raft_types!(
    /// The log contains batches of commands, and applying one returns their outcomes.
    pub TypeConfig:
        D = CommandBatch,
        R = BatchOutcomes,
        NodeId = u64,
        Node = NodeInfo,
);

impl RaftConfig for TypeConfig {}

thread_local! {
    static JITTER: RefCell<Option<SmallRng>> = const { RefCell::new(None) };
}

/// Makes the random election delays of this thread repeatable. This is for the simulation, which runs every node on
/// one thread.
pub fn seed_election_jitter(seed: u64) {
    JITTER.with_borrow_mut(|jitter| *jitter = Some(SmallRng::seed_from_u64(seed)));
}

/// A random value: from the operating system, unless [`seed_election_jitter`] was called.
pub(crate) fn random<T>() -> T
where
    StandardUniform: Distribution<T>,
{
    JITTER.with_borrow_mut(|jitter| jitter.as_mut().map_or_else(rand::random, SmallRng::random))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_seed_gives_the_same_jitter() {
        seed_election_jitter(7);
        let first = [random::<u64>(), random::<u64>()];
        seed_election_jitter(7);
        assert_eq!(first, [random::<u64>(), random::<u64>()]);
        assert_ne!(first[0], first[1]);
    }
}
