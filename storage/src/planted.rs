//! Deliberate storage bugs that the simulation must detect. Only the simulation enables the feature. Without it, [`is_active`]
//! returns `false` at compile time.

#[cfg_attr(not(feature = "planted"), allow(dead_code, unreachable_pub, reason = "in use with the feature"))]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StorageBug {
    /// The log acknowledges entries before they are durable.
    AckBeforeFlush,
    /// The log confirms a vote before it is durable.
    SkipVoteFlush,
    /// The log loses its last entry at a restart.
    LoseLogTail,
    /// A snapshot does not contain the cluster's membership.
    SnapshotWithoutMembership,
}

#[cfg(feature = "planted")]
mod switch {
    use super::StorageBug;
    use std::cell::Cell;

    thread_local! {
        static PLANTED: Cell<Option<StorageBug>> = const { Cell::new(None) };
    }

    /// Enables a bug on this thread, or disables the present one.
    pub fn set(plant: Option<StorageBug>) {
        PLANTED.set(plant);
    }

    /// Whether this bug is enabled on this thread.
    #[must_use]
    pub fn is_active(plant: StorageBug) -> bool {
        PLANTED.get() == Some(plant)
    }
}

#[cfg(feature = "planted")]
pub use switch::{is_active, set};

/// Without the feature, no bug is ever enabled.
#[cfg(not(feature = "planted"))]
#[must_use]
pub(crate) const fn is_active(_plant: StorageBug) -> bool {
    false
}
