//! The simulated time, the nodes' clocks, which may be wrong and drift, and randomness from the seed.

use passquorum_domain::ports::{Clock, Entropy};
use passquorum_domain::types::time::Timestamp;
use rand::rngs::SmallRng;
use rand::{Rng as _, SeedableRng as _};
use rustls::pki_types::UnixTime;
use rustls::time_provider::TimeProvider;
use std::cell::Cell;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The start of every run, in milliseconds of Unix time.
const START_UNIX_MS: u64 = 1_760_000_000_000;

thread_local! {
    static NOW: Cell<Duration> = const { Cell::new(Duration::ZERO) };
    static STAMP: Cell<u64> = const { Cell::new(0) };
}

/// Sets the time of this thread's simulation. Called before each step.
pub(crate) fn set(now: Duration) {
    if now.is_zero() {
        STAMP.set(0);
    }
    NOW.set(now);
    let ms = u64::try_from(now.as_millis()).unwrap_or(u64::MAX);
    passquorum_domain::planted::set_clock(Timestamp(START_UNIX_MS.saturating_add(ms)));
}

/// The time since the start of the simulation.
pub(crate) fn now() -> Duration {
    NOW.get()
}

/// The time in microseconds. Each call returns a higher value, so that the events of a step keep their order.
pub(crate) fn stamp() -> u64 {
    let now = u64::try_from(now().as_micros()).unwrap_or(u64::MAX);
    let stamp = now.max(STAMP.get() + 1);
    STAMP.set(stamp);
    stamp
}

#[derive(Debug, Default)]
pub struct NodeClock {
    offset_ms: AtomicI64,
    /// The microseconds that it gains in each second.
    drift: AtomicI64,
}

impl NodeClock {
    /// A clock that gains this many microseconds in each second.
    #[must_use]
    pub fn new(drift: i64) -> Self {
        Self { offset_ms: AtomicI64::new(0), drift: AtomicI64::new(drift) }
    }

    /// Sets the clock ahead by this many milliseconds, or back if negative.
    pub fn set_offset(&self, offset_ms: i64) {
        self.offset_ms.store(offset_ms, Ordering::Relaxed);
    }
}

impl Clock for NodeClock {
    fn now(&self) -> Timestamp {
        let elapsed = i64::try_from(now().as_millis()).unwrap_or(i64::MAX);
        let drifted = elapsed.saturating_mul(self.drift.load(Ordering::Relaxed)) / 1_000_000;
        let offset = self.offset_ms.load(Ordering::Relaxed);
        Timestamp(START_UNIX_MS.saturating_add_signed(elapsed + drifted + offset))
    }
}

/// The true time, for certificates.
#[derive(Debug)]
pub(crate) struct TrueTime;

impl TimeProvider for TrueTime {
    fn current_time(&self) -> Option<UnixTime> {
        Some(UnixTime::since_unix_epoch(Duration::from_millis(START_UNIX_MS) + now()))
    }
}

/// Randomness that is the same in every run of a seed.
pub struct SeededEntropy(Mutex<SmallRng>);

impl SeededEntropy {
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(Mutex::new(SmallRng::seed_from_u64(seed)))
    }
}

impl Entropy for SeededEntropy {
    fn fill(&self, buffer: &mut [u8]) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).fill_bytes(buffer);
    }
}
