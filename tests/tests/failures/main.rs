//! Causes each failure for real, and checks that all five places name it and that the named fix works.
//!
//! The quick rows run by default. `PASSQUORUM_FAILURES` chooses others: `all`, or parts of names with `|` between them.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "a test that cannot go on should stop loudly"
)]

mod clocks;
mod cluster;
mod costs;
mod directory;
mod disks;
mod drill;
mod epochs;
mod failover;
mod grid;
mod harness;
mod healthy;
mod interference;
mod monitoring;
mod runbooks;
mod runner;
mod services;

use harness::Row;
use runner::Job;
use std::cmp::Reverse;

const TABLES: [&[Row]; 9] = [
    cluster::ROWS,
    monitoring::ROWS,
    directory::ROWS,
    epochs::ROWS,
    failover::ROWS,
    services::ROWS,
    clocks::ROWS,
    disks::ROWS,
    interference::ROWS,
];

#[test]
fn each_failure_is_named_everywhere_and_its_fix_works() {
    let rows = TABLES.into_iter().flatten();
    let failures = match std::env::var("PASSQUORUM_FAILURES") {
        Ok(choice) => run_chosen(rows.collect(), &choice),
        Err(_) => runner::run_on_shared_realm(rows.filter(|row| row.quick)),
    };
    assert!(failures.is_empty(), "{} failed:\n{}", failures.len(), failures.join("\n"));
}

fn run_chosen(mut rows: Vec<&'static Row>, choice: &str) -> Vec<String> {
    // The longest begin first.
    rows.sort_by_key(|row| (Reverse(row.rig), row.quick));
    let mut crowded = vec![
        Job::new("a controller gets at most four binds a minute for each node", costs::count_binds),
        Job::new(
            "rehearsals add no bind, and a node sends at most 30 searches a minute",
            costs::compare_rehearsals,
        ),
        Job::new("the commands of the runbooks work", runbooks::follow_all),
    ];
    crowded.extend(rows.into_iter().map(Job::from_row));
    // A crowded machine would cause true findings, and distort the times.
    let mut quiet = vec![
        Job::new("a healthy realm raises no false finding", healthy::watch),
        Job::new("two healthy servers behind nginx raise no false finding", healthy::watch_two_servers),
    ];
    // Its users take most of the processors.
    let mut alone =
        vec![Job::new("a drill reports the interruptions of real resets", drill::watch_failovers)];
    for part in choice.split('|').filter(|_| choice != "all") {
        assert!(
            crowded.iter().chain(&quiet).chain(&alone).any(|job| job.name.contains(part)),
            "no name contains {part:?}"
        );
    }
    let is_chosen = |job: &Job| choice == "all" || choice.split('|').any(|part| job.name.contains(part));
    crowded.retain(is_chosen);
    quiet.retain(is_chosen);
    alone.retain(is_chosen);
    [crowded, quiet, alone].map(|jobs| runner::run_side_by_side(&jobs)).concat()
}
