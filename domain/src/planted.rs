//! Deliberate bugs that the simulation has to catch. Only the simulation enables the feature. Without it, `is_active` is false
//! at compile time.

/// A deliberate bug.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlantedBug {
    /// A command takes effect at the time when it is applied, not at its own.
    ApplyReadsClock,
    /// A repeated request is applied again.
    NoRequestDedup,
    /// A closed ticket can be opened again.
    ReplayTicket,
    /// A code that was sent by email is still valid after it was used.
    ReuseCode,
    /// A passcode is still valid after it was used.
    ReusePasscode,
    /// Users are sent any number of codes.
    EndlessCodes,
    /// The code of an authenticator app is still valid after it was used.
    ReuseAppCode,
    /// A recovery code is still valid after it was used.
    ReuseRecoveryCode,
    /// An exchange with an outside service can be begun again.
    RepeatExchange,
    /// The realm forgets that it has answered a computer's challenge.
    AnswerAgain,
    /// An administrator can approve their own bulk task.
    ApproveOwnTask,
    /// A step of a bulk task moves past one more user than it has changed in the directory.
    BulkSkipsUser,
    /// An erasure leaves the notes that a history store already has.
    KeepErasedNotes,
    /// A revocation ends nothing.
    KeepRevokedProofs,
    /// The guard of changes counts only the factors that users register.
    IgnoreOutsideFactors,
    /// Equal ids in two directories are one user.
    ShareIdsAcrossDirectories,
    /// Staff by an issuer's claim are ordinary users.
    IgnoreClaimedRoles,
    /// A user whose last factor was removed counts as one who never had any.
    ForgetFormerFactors,
    /// The analysis of the ways in takes an outside factor as held by every user.
    AssumeOutsideFactors,
    /// The old CA is dropped while one node still needs it.
    DropCaEarly,
    /// A sequence is applied although its premise no longer holds.
    IgnorePremise,
    /// A sequence goes on after a step that was refused.
    GoOnAfterRefusal,
}

#[cfg(feature = "planted")]
mod switch {
    use super::PlantedBug;
    use std::cell::Cell;

    thread_local! {
        static PLANTED: Cell<Option<PlantedBug>> = const { Cell::new(None) };
    }

    /// Plants a bug on this thread, or none.
    pub fn set(bug: Option<PlantedBug>) {
        PLANTED.set(bug);
    }

    /// Whether a bug is planted.
    #[must_use]
    pub fn is_active(bug: PlantedBug) -> bool {
        PLANTED.get() == Some(bug)
    }
}

#[cfg(feature = "planted")]
mod clock {
    use crate::types::time::Timestamp;
    use std::cell::Cell;

    thread_local! {
        static NOW: Cell<Timestamp> = const { Cell::new(Timestamp(0)) };
    }

    /// Sets the clock that [`PlantedBug::ApplyReadsClock`](super::Plant::ApplyReadsClock) reads.
    pub fn set_clock(now: Timestamp) {
        NOW.set(now);
    }

    pub(crate) fn clock() -> Timestamp {
        NOW.get()
    }
}

#[cfg(feature = "planted")]
pub(crate) use clock::clock;
#[cfg(feature = "planted")]
pub use clock::set_clock;

#[cfg(feature = "planted")]
pub use switch::{is_active, set};

/// Whether a bug is planted: never.
#[cfg(not(feature = "planted"))]
#[must_use]
pub const fn is_active(_plant: PlantedBug) -> bool {
    false
}
