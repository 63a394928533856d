//! What the realm and the domain controllers tell each other.
//!
//! The leader writes the [`published`] rules to the directory. The agent on each controller reads them there and writes
//! a [`report`]. The leader asks each controller the questions of the [`probe`] to see whether it enforces the rules.

pub mod probe;
pub mod published;
pub mod report;
