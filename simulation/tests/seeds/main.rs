//! The long runs of the simulation: fixed seeds, saved seeds, operations and planted bugs.

#[cfg(test)]
mod planted_bugs;
#[cfg(test)]
#[path = "../shared/program.rs"]
mod program;

use passquorum_simulation::saved_seeds;
use program::{reproducible_trace, simulate};

#[test]
fn each_seed_gives_a_trace_of_its_own() {
    assert_ne!(reproducible_trace(3), reproducible_trace(13));
}

#[test]
fn sixty_seeds_of_the_domain_alone_are_clean() {
    let output = simulate(&["--domain", "300", "--seeds", "0..60"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn fresh_seeds_are_clean() {
    let output = simulate(&["--seeds", "0..10"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn the_standby_takes_over_despite_faults() {
    let output = simulate(&["--operation", "standby", "--keep-going", "--seeds", "0..2"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn every_saved_seed_is_clean() {
    let output = simulate(&["--saved"]);
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{stdout}");
    let number = saved_seeds::cases().unwrap().len();
    assert!(number > 0 && stdout.contains(&format!("{number} seeds, 0 failed")), "{stdout}");
}

#[test]
fn the_mark_stops_voters_that_are_cut_off() {
    let output = simulate(&["--operation", "mark", "--keep-going", "--seeds", "0..2"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn each_operation_survives_its_faults() {
    let output = simulate(&["--operations", "--keep-going", "--seeds", "0..5"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn every_working_majority_commits() {
    // The first 96 seeds are the patterns of cut links. The others draw their faults.
    let output = simulate(&["--operation", "liveness", "--keep-going", "--seeds", "0..144"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn the_newer_copy_wins_until_the_operator_chooses() {
    let output = simulate(&["--operation", "rollback", "--keep-going", "--seeds", "0..12"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn no_code_works_twice_after_all_voters_are_reverted() {
    let output = simulate(&["--operation", "revert", "--keep-going", "--seeds", "0..12"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}
