//! Under drawn faults, with one user every 45 seconds, the verdict agrees with what the users meet.
//!
//! The relay to the controller sits at the directory port, where the kind of a request stands for its size. Which requests go on to a
//! second controller is tested in `ad-sync`.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod faults;
mod limits;
mod realm;

use crate::size::size;
use faults::{Fault, Link, Selector};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use realm::{Outcome, Proof, Realm};
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until};

const GREEN: &str = "Users can reset";
const PARTIAL: &str = "Some users cannot reset";
const RED: &str = "Users cannot reset";
const USERS: u8 = 10;
const PAUSE: Duration = Duration::from_secs(45);

/// A user's outcome, and the verdict just before the next user comes.
async fn visit(realm: &Realm, user: u8) -> (Outcome, &'static str) {
    let next = Instant::now() + PAUSE;
    let outcome = realm.reset(user).await;
    sleep_until(next.max(Instant::now() + PAUSE / 3)).await;
    (outcome, realm.verdict().state.summary())
}

async fn run_case(seed: u64) -> Result<(), String> {
    let random = &mut StdRng::seed_from_u64(seed);
    let fault = Fault::draw(seed, random);
    let proofs: &[Proof] = match random.random_range(0..3) {
        _ if matches!(fault, Fault::Attribute { .. }) => &[Proof::Questions, Proof::Email],
        0 if !fault.is_on(Link::MailServer) => &[Proof::Questions],
        1 => &[Proof::Email],
        _ => &[Proof::Questions, Proof::Email],
    };
    let mut realm = Realm::start(proofs, random.random_range(1..=2)).await;
    let before = realm.verdict().state.summary();
    realm.break_with(&fault);
    sleep(PAUSE).await;
    let (mut visits, restarts_at) = (Vec::new(), random.random_range(0..2 * USERS));
    for user in 0..USERS - 3 {
        if user == restarts_at {
            realm.restart().await;
        }
        visits.push(visit(&realm, user).await);
    }
    realm.repair();
    let (last, _) = visit(&realm, USERS - 1).await;
    sleep(PAUSE).await;
    let after = realm.verdict();

    // The node's own repeat may pass where a visitor has failed, and then that failure proves nothing.
    let is_chance =
        matches!(fault, Fault::Relay { link: Link::Controller, selector: Selector::Position(_), .. });
    let counts = |outcome: &Outcome| {
        *outcome == Outcome::Failed || (*outcome == Outcome::FailedBeforeProof && !is_chance)
    };
    let is_falsely_green =
        visits.windows(3).any(|row| row.iter().all(|(outcome, _)| counts(outcome)) && row[2].1 == GREEN);
    let is_falsely_red =
        visits.windows(2).any(|row| row[0] == (Outcome::Passed, RED) && row[1].0 == Outcome::Passed);
    if (before, is_falsely_green, is_falsely_red, last, after.state.summary())
        == (GREEN, false, false, Outcome::Passed, GREEN)
    {
        return Ok(());
    }
    Err(format!(
        "seed {seed}, {proofs:?}, {fault:?}: {before:?}, then {visits:?}, after the repair {last:?} and {after:?}"
    ))
}

/// Each case has a runtime of its own, whose end stops its background work.
fn run_cases(parity: u64) {
    let seeds = Vec::from_iter((0..size(10, 300) as u64).map(|number| 2 * number + parity));
    let run = |seed: &u64| {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().start_paused(true).build();
        runtime.unwrap().block_on(Box::pin(run_case(*seed))).err()
    };
    let disagreements = Vec::from_iter(seeds.iter().filter_map(run));
    assert!(
        disagreements.is_empty(),
        "{} of {} disagree:\n{}",
        disagreements.len(),
        seeds.len(),
        disagreements.join("\n")
    );
}

#[test]
fn the_verdict_agrees_with_real_resets_for_even_seeds() {
    run_cases(0);
}

#[test]
fn the_verdict_agrees_with_real_resets_for_odd_seeds() {
    run_cases(1);
}
