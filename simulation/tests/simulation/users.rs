//! Planted bugs that only simulated users reveal. Each must be caught by the invariant that is meant for it.

use passquorum_simulation::runner::SeedResult;
use std::ops::Range;
use std::process::Command;

const UNMIXED: &[&str] = &["--unmixed"];

fn run(seed: u64, plant: &str, arguments: &[&str]) -> SeedResult {
    let mut command = Command::new(env!("CARGO_BIN_EXE_simulate"));
    command.args(["--out", env!("CARGO_TARGET_TMPDIR")]);
    command.args(["--json", "--seed", &seed.to_string(), "--plant", plant]).args(arguments);
    let output = command.output().unwrap();
    let line = String::from_utf8(output.stdout).unwrap();
    serde_json::from_str(line.trim()).unwrap_or_else(|error| panic!("seed {seed} said {line:?}: {error}"))
}

/// The invariant that notices the bug in one of these seeds. They begin with the one that catches it at present, since each takes
/// seconds; another run of the same seed may need some more.
fn caught(plant: &str, mut seeds: Range<u64>) -> Option<String> {
    seeds.find_map(|seed| run(seed, plant, UNMIXED).broken).map(|(invariant, _)| invariant)
}

#[test]
fn an_attempt_that_is_counted_too_late_is_caught() {
    assert_eq!(caught("count-after-check", 0..10).as_deref(), Some("guesses-bounded"));
}

#[test]
fn a_reset_that_goes_by_the_name_is_caught() {
    assert_eq!(caught("reset-by-name", 91..210).as_deref(), Some("reset-of-the-proved"));
}

/// Planted bugs with codes, passcodes and emails, each with the invariant that must notice it and the first seed to try.
const EMAIL_BUGS: [(&str, &str, u64); 6] = [
    ("reuse-code", "code-in-its-run", 0),
    ("code-of-any-run", "code-in-its-run", 39),
    ("any-code", "nobody-elses-code", 15),
    ("reuse-passcode", "passcode-once", 0),
    ("endless-codes", "codes-bounded", 0),
    ("lose-mail", "mails-delivered", 0),
];

/// The same for factors.
const OF_FACTORS: [(&str, &str, u64); 4] = [
    ("reuse-app-code", "factor-once", 28),
    ("reuse-recovery-code", "factor-once", 10),
    ("challenge-of-any-run", "factor-once", 33),
    ("repeat-exchange", "asked-once", 7),
];

#[test]
fn code_passcode_and_email_bugs_are_caught() {
    are_caught(&EMAIL_BUGS, UNMIXED);
}

#[test]
fn bugs_of_factors_are_caught() {
    are_caught(&OF_FACTORS, UNMIXED);
}

#[test]
fn a_second_answer_to_a_computers_challenge_is_caught() {
    are_caught(&[("answer-again", "answered-once", 0)], UNMIXED);
}

#[test]
fn bugs_of_bulk_tasks_password_policies_and_history_stores_are_caught() {
    are_caught(
        &[
            ("approve-own-task", "bulk-exact", 0),
            ("bulk-skips-user", "bulk-exact", 1),
            ("forget-passwords", "no-password-twice", 0),
            ("keep-erased-notes", "history-complete", 0),
            ("copy-skips-entry", "history-complete", 0),
        ],
        UNMIXED,
    );
}

#[test]
fn with_some_faults_and_workloads_off_bugs_are_caught() {
    are_caught(
        &[
            ("keep-revoked-proofs", "safeguards-hold", 1),
            ("send-unclaimed", "mails-delivered", 1),
            ("forget-ends", "ended-runs", 14),
            ("panic-in-request", "no-panic", 0),
        ],
        &[],
    );
}

fn are_caught(plants: &[(&str, &str, u64)], arguments: &[&str]) {
    for &(plant, property, first) in plants {
        let is_caught = |seed| run(seed, plant, arguments).broken.is_some_and(|(by, _)| by == property);
        assert!((first..first + 60).any(is_caught), "{plant} does not break {property}");
    }
}
