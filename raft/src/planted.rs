//! Bugs that the simulation must detect. Only the simulation enables this feature. Without it, every check is "no" at
//! compile time.

/// A deliberate bug.
#[cfg_attr(not(feature = "planted"), allow(dead_code, unreachable_pub, reason = "in use with the feature"))]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RaftBug {
    /// A leader answers reads without confirming its leadership with a quorum.
    ReadWithoutReadIndex,
    /// The role of a learner is not checked, so it is served like a voter.
    IgnoreLearnerRole,
    /// The leader gives a vote to every member that has caught up, whatever its role.
    PromoteLearner,
    /// The only voter stops as soon as its standby votes too.
    StopBeforeDemotion,
    /// A leader gives the vote back to a node whose removal was decided.
    PromoteLeavingNode,
    /// A node that stops for the mark of a newer epoch does not record that.
    ForgetEpochMark,
    /// A voter that becomes a site learner keeps its vote.
    DemoteKeepsVote,
    /// The old voters go on after they have met a site learner that was recovered.
    IgnoreRecoveredLearner,
    /// A voter supports no other candidate as long as it hears its leader, even if that one cannot commit.
    FollowLeaderWithoutQuorum,
    /// A voter that has found a newer copy at a site learner does not record that.
    ForgetNewerCopy,
    /// A log that has grown beyond the position in the directory counts as having that entry.
    CompareOnlyIndex,
    /// A new leader accepts proofs before it has read the position in the directory.
    ProveBeforeComparison,
}

#[cfg(feature = "planted")]
mod switch {
    use super::RaftBug;
    use std::cell::Cell;

    thread_local! {
        static PLANTED: Cell<Option<RaftBug>> = const { Cell::new(None) };
    }

    /// Enables a bug on this thread, or none.
    pub fn set(bug: Option<RaftBug>) {
        PLANTED.set(bug);
    }

    #[must_use]
    pub fn is_active(bug: RaftBug) -> bool {
        PLANTED.get() == Some(bug)
    }
}

#[cfg(feature = "planted")]
pub use switch::{is_active, set};

/// Without the feature there are no bugs.
#[cfg(not(feature = "planted"))]
#[must_use]
pub(crate) const fn is_active(_plant: RaftBug) -> bool {
    false
}
