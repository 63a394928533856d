//! Tests of the program as operators use it: help, errors, exit codes, and a demo realm of real processes.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "a test that cannot go on should stop loudly"
)]

mod admx;
mod bundles;
mod demo;
mod disks;
mod doctor;
mod drill;
mod earlier;
mod engines;
mod history;
mod joined;
mod keys;
mod live_drill;
mod manual;
mod memory;
mod perimeter;
mod program;
mod realm;
mod realm_key;
mod recovery;
mod released;
mod site_learner;
mod spe;
mod usage;
mod visitor;
