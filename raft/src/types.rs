//! The type configuration of openraft.
//!
//! Time and tasks come from tokio. Randomness, which openraft uses only for election delays, comes from a generator
//! that a simulation can seed to repeat a run. No openraft type of this module leaves the crate.

use openraft::{AsyncRuntime, TokioRuntime};
use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_storage::SnapshotBody;
use rand::rngs::SmallRng;
use rand::{RngCore, SeedableRng};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::future::Future;
use std::time::Duration;

/// The data about a node in the membership entries of the log.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeInfo {
    /// The `host:port` at which peers reach it.
    pub cluster_address: String,
}

/// The commands of one log entry: those that arrived while the previous entry was being written.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandBatch(pub Vec<Command>);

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
        Entry = openraft::Entry<TypeConfig>,
        SnapshotData = SnapshotBody,
        AsyncRuntime = SeedableRuntime,
);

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

/// openraft 0.9 drops an append after one heartbeat and a vote within the lease, so it would never see the answer of a far node. No
/// setting changes that alone. So its time limits are this much longer, and the shorter ones of `replication::network` apply.
const TIMEOUT_EXTENSION: Duration = Duration::from_secs(6);

/// The tokio runtime with a different source of randomness and longer time limits.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SeedableRuntime;

impl AsyncRuntime for SeedableRuntime {
    type JoinError = <TokioRuntime as AsyncRuntime>::JoinError;
    type JoinHandle<T: Send + 'static> = <TokioRuntime as AsyncRuntime>::JoinHandle<T>;
    type Sleep = <TokioRuntime as AsyncRuntime>::Sleep;
    type Instant = <TokioRuntime as AsyncRuntime>::Instant;
    type TimeoutError = <TokioRuntime as AsyncRuntime>::TimeoutError;
    type Timeout<R, T: Future<Output = R> + Send> = <TokioRuntime as AsyncRuntime>::Timeout<R, T>;
    type ThreadLocalRng = JitterRng;
    type OneshotSender<T: Send> = <TokioRuntime as AsyncRuntime>::OneshotSender<T>;
    type OneshotReceiverError = <TokioRuntime as AsyncRuntime>::OneshotReceiverError;
    type OneshotReceiver<T: Send> = <TokioRuntime as AsyncRuntime>::OneshotReceiver<T>;

    fn spawn<T>(future: T) -> Self::JoinHandle<T::Output>
    where
        T: Future + Send + 'static,
        T::Output: Send + 'static,
    {
        TokioRuntime::spawn(future)
    }

    fn sleep(duration: Duration) -> Self::Sleep {
        TokioRuntime::sleep(duration)
    }

    fn sleep_until(deadline: Self::Instant) -> Self::Sleep {
        TokioRuntime::sleep_until(deadline)
    }

    fn timeout<R, F: Future<Output = R> + Send>(duration: Duration, future: F) -> Self::Timeout<R, F> {
        TokioRuntime::timeout(duration.saturating_add(TIMEOUT_EXTENSION), future)
    }

    fn timeout_at<R, F: Future<Output = R> + Send>(
        deadline: Self::Instant,
        future: F,
    ) -> Self::Timeout<R, F> {
        TokioRuntime::timeout_at(deadline, future)
    }

    fn is_panic(join_error: &Self::JoinError) -> bool {
        TokioRuntime::is_panic(join_error)
    }

    fn thread_rng() -> JitterRng {
        JitterRng
    }

    fn oneshot<T: Send>() -> (Self::OneshotSender<T>, Self::OneshotReceiver<T>) {
        TokioRuntime::oneshot()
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
