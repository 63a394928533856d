//! The tasks of a member, each of which runs as long as the member lives.
//!
//! At the start a member introduces itself ([`introduction`]). After that it compares its state and its clock with
//! the others ([`comparison`]). A leader also removes expired records and updates the membership to match the
//! registry ([`leader`]).

mod absences;
pub(crate) mod announce;

pub(crate) mod comparison;
pub(crate) mod engines;
mod failure_detector;
pub(crate) mod introduction;
pub(crate) mod leader;
pub(crate) mod missed_roles;
pub(crate) mod snapshots;
pub(crate) mod state_publisher;
pub(crate) mod supersession;
