//! Tests of the program as operators use it: help, errors, exit codes, and a demo realm of real processes.
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by a panic")]

#[path = "../shared/drill_report.rs"]
mod drill_report;
#[path = "../shared/golden.rs"]
mod golden;
#[path = "../shared/joined.rs"]
mod joined;
#[path = "../shared/program.rs"]
mod program;
#[path = "../shared/realm.rs"]
mod realm;
#[path = "../shared/visitor.rs"]
mod visitor;

mod admx;
mod backup_file;
mod bundles;
mod demo;
mod disks;
mod doctor;
mod drill;
mod earlier;
mod engines;
mod grammar;
mod host;
mod keys;
mod live_drill;
mod manual;
mod memory;
mod mistakes;
mod newer_copy;
mod objects;
mod one_realm;
mod perimeter;
mod realm_key;
mod recovery;
mod rejoin;
mod released;
mod remote;
mod reset;
mod restore_ca;
mod safeguards;
mod saved_files;
mod scheduled_backups;
mod site_learner;
mod spe;
mod test_copy;
mod usage;
mod watch;
mod zones;
