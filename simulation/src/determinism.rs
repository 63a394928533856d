//! Makes tokio's own randomness depend on the seed. Tokio uses the standard library's hash keys to wake the waiters of a watch and to
//! choose between ready branches. These keys normally come from the operating system.
//!
//! The keys are drawn once for each thread and then counted up through the process. So each run needs its own process, and a thread
//! that starts after the seed was set. The linked override also stops the process's clock, which a run does not need.

use mad_turmoil::rand::set_rng;
use rand::SeedableRng as _;
use rand::rngs::StdRng;

/// Runs a function whose randomness comes only from the seed. Call it once in a process.
pub fn with_seed<T: Send + 'static>(
    seed: u64,
    run: impl FnOnce() -> T + Send + 'static,
) -> std::thread::Result<T> {
    set_rng(StdRng::seed_from_u64(seed));
    std::thread::spawn(run).join()
}
