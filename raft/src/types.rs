//! The type configuration of openraft, and the randomness of elections, which a simulation can seed to repeat a run.

use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_storage::RaftConfig;
use rand::rngs::SmallRng;
use rand::{RngCore, SeedableRng};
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

/// The generator of random election delays. [`seed_election_jitter`] seeds it; otherwise it uses the operating
/// system.
#[derive(Debug, Clone, Copy)]
pub struct JitterRng;

impl JitterRng {
    fn with<T>(draw: impl FnOnce(&mut dyn RngCore) -> T) -> T {
        JITTER.with_borrow_mut(|jitter| match jitter {
            Some(seeded) => draw(seeded),
            None => draw(&mut rand::thread_rng()),
        })
    }
}

impl RngCore for JitterRng {
    fn next_u32(&mut self) -> u32 {
        Self::with(|rng| rng.next_u32())
    }

    fn next_u64(&mut self) -> u64 {
        Self::with(|rng| rng.next_u64())
    }

    fn fill_bytes(&mut self, dest: &mut [u8]) {
        Self::with(|rng| rng.fill_bytes(dest));
    }

    fn try_fill_bytes(&mut self, dest: &mut [u8]) -> Result<(), rand::Error> {
        Self::with(|rng| rng.try_fill_bytes(dest))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_seed_gives_the_same_jitter() {
        seed_election_jitter(7);
        let first = [JitterRng.next_u64(), JitterRng.next_u64()];
        seed_election_jitter(7);
        assert_eq!(first, [JitterRng.next_u64(), JitterRng.next_u64()]);
        assert_ne!(first[0], first[1]);
    }
}
