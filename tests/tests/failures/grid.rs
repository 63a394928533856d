//! Causes each fault of a grid, and compares the verdict of `status` with real resets through HAProxy. It knows no
//! finding codes.
//!
//! A few cells run by default. `PASSQUORUM_GRID` chooses others: `all`, `ten`, or parts of names with `|` between them.
//! With `PASSQUORUM_GRID_PREVIOUS=yes` the nodes run the previous release.

mod cell;
mod dns;
mod realm;
mod users;

use crate::harness::{eventually, require};
use crate::runner::{self, JOB_TIMEOUT, Job};
use cell::{Cell, Fault, Link};
use passquorum_tests::faults::sandbox;
use passquorum_tests::rig::command_line;
use passquorum_tests::wait;
use realm::{GridRealm, NODES};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{env, fs};
use users::Users;

const QUICK_CELLS: &str = "leader: process frozen|follower: controller silent|all: balancer refused";
/// With the quick ones, these are the ten on which releases are compared.
const MORE_CELLS: &str = "follower: peers refused|follower: disk hung|all: DNS silent|all: mail refused|all: clock ahead|\
    all: controller one-way|saved: user filter";

/// These two are set only inside a cell's sandbox.
const CELL_VARIABLE: &str = "PASSQUORUM_GRID_CELL";
const DIR_VARIABLE: &str = "PASSQUORUM_SANDBOX_DIR";

/// Longer than the goal of two minutes.
const VERDICT_TIMEOUT: Duration = Duration::from_secs(150);
/// An earlier "Users can reset" may rest on evidence from before the fault.
const MIN_FAULT_TIME: Duration = Duration::from_secs(50);
const POLL_INTERVAL: Duration = Duration::from_secs(3);
const DISAGREES: &str = "THE VERDICT DISAGREES";
const STAYS_DOWN: &str = "RESETS DO NOT PASS AGAIN";

#[test]
fn the_verdict_agrees_with_real_resets() {
    let choice = match env::var("PASSQUORUM_GRID").as_deref() {
        Ok("all") => String::new(),
        Ok("ten") => format!("{QUICK_CELLS}|{MORE_CELLS}"),
        Ok(parts) => parts.to_owned(),
        Err(_) => QUICK_CELLS.to_owned(),
    };
    let mut cells = Cell::all();
    for part in choice.split('|') {
        assert!(cells.iter().any(|cell| cell.name.contains(part)), "no name contains {part:?}");
    }
    cells.retain(|cell| choice.split('|').any(|part| cell.name.contains(part)));
    let mut jobs = Vec::new();
    for cell in cells {
        let name: &'static str = cell.name.leak();
        jobs.push(Job::new(name, move |dir| run_in_sandbox(name, dir)));
    }
    let failures = runner::run_side_by_side(&jobs);
    let [disagreements, outages] =
        [DISAGREES, STAYS_DOWN].map(|words| failures.iter().filter(|line| line.contains(words)).count());
    eprintln!(
        "{} cells, {} failed; the verdict disagrees in {disagreements}, resets do not pass again in {outages}",
        jobs.len(),
        failures.len()
    );
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

async fn run_in_sandbox(name: &'static str, dir: PathBuf) {
    let arguments = ["grid::one_cell", "--exact", "--ignored", "--nocapture"].map(str::to_owned);
    let mut command = sandbox::command(&arguments).unwrap();
    // Visitors panic during an outage, and a backtrace would stall the test.
    command.env(CELL_VARIABLE, name).env(DIR_VARIABLE, &dir).env("RUST_BACKTRACE", "0");
    command.env("RIG_CHECK_INTERVAL", "1s");
    command_line::run_within(JOB_TIMEOUT, command, name, None).await.unwrap();
    let report = fs::read_to_string(dir.join("report")).unwrap();
    assert!(!report.contains(DISAGREES) && !report.contains(STAYS_DOWN), "{report}");
    eprintln!("{name}: {report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
#[ignore = "the process that the grid starts in each sandbox"]
async fn one_cell() {
    let name = env::var(CELL_VARIABLE).unwrap();
    let dir = PathBuf::from(env::var_os(DIR_VARIABLE).unwrap());
    let cell = Cell::all().into_iter().find(|cell| cell.name == name).unwrap();
    // It must thaw its disks before the sandbox is killed.
    let report = wait::within(&name, JOB_TIMEOUT * 9 / 10, Box::pin(run_cell(&cell, &dir))).await.unwrap();
    fs::write(dir.join("report"), report).unwrap();
}

async fn run_cell(cell: &Cell, dir: &Path) -> String {
    let needs_email = matches!(cell.fault, Fault::Link(Link::Mail, _));
    let mut realm = GridRealm::start(dir).await;
    realm.configure(needs_email).await;
    realm.prepare_hosts(matches!(cell.fault, Fault::FullDisk | Fault::HungDisk)).await;
    let url = realm.start_proxy().await;
    let users = Users::register(&realm, url, needs_email).await;
    eventually("resets pass before the fault", || async {
        let failures = users.reset().await.failures;
        require(failures.is_empty(), failures.join("\n"))
    })
    .await;
    realm.await_health().await;

    let _frozen_disks = cell.cause(&mut realm).await;
    observe(cell, &realm, &users).await
}

/// After a fault of one node users come at once, and the other nodes are asked. Otherwise the verdict goes first.
async fn observe(cell: &Cell, realm: &GridRealm, users: &Users) -> String {
    let caused_at = Instant::now();
    let is_local = cell.nodes.len() == 1;
    let asked: Vec<u64> = NODES.into_iter().filter(|node| !is_local || !cell.nodes.contains(node)).collect();
    let mut report = Vec::new();
    let mut is_late = false;
    if !is_local {
        is_late = wait::within("a warning", VERDICT_TIMEOUT, await_warning(realm, &asked)).await.is_err();
        let seconds = caused_at.elapsed().as_secs();
        report.push(if is_late {
            format!("green without users for {seconds} s")
        } else {
            format!("warned before the first user, after {seconds} s")
        });
    }

    let deadline = Instant::now() + VERDICT_TIMEOUT;
    let mut passing_since = Instant::now();
    let mut last_failure = None;
    loop {
        let round = users.reset().await;
        passing_since = round.recovered_at.unwrap_or(passing_since);
        last_failure = round.failures.last().cloned().or(last_failure);
        let passes = round.failures.is_empty();
        let verdicts = realm.verdicts(&asked).await;
        let agrees = verdicts.iter().all(|verdict| realm::is_green(verdict) == passes);
        let has_settled = if passes { caused_at.elapsed() >= MIN_FAULT_TIME } else { !is_local };
        let is_unannounced = is_late && !passes;
        if (agrees && has_settled) || is_unannounced || Instant::now() >= deadline {
            if !agrees || is_unannounced {
                report.push(DISAGREES.to_owned());
            }
            if is_local {
                let seconds = passing_since.duration_since(caused_at).as_secs();
                report.push(if passes {
                    format!("resets passed after {seconds} s")
                } else {
                    STAYS_DOWN.to_owned()
                });
            }
            report.push(format!(
                "after {} s: {verdicts:?}, {} resets failed",
                caused_at.elapsed().as_secs(),
                round.failures.len()
            ));
            report.extend(last_failure.map(|failure| format!("the last failure: {failure}")));
            return report.join("; ");
        }
    }
}

async fn await_warning(realm: &GridRealm, nodes: &[u64]) {
    while realm.verdicts(nodes).await.iter().any(|verdict| realm::is_green(verdict)) {
        wait::last(POLL_INTERVAL).await;
    }
}
