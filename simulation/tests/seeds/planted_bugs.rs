//! Each planted bug must be caught by the invariant that is meant for it. Each test begins with a seed that catches its bug. If that
//! seed no longer does, the test tries later seeds and prints the one to use instead.

use crate::program::simulate;
use passquorum_simulation::injected_bug::InjectedBug;
use passquorum_simulation::runner::SeedResult;
use std::collections::BTreeSet;
use std::io::Write as _;

const MAX_SEEDS: u64 = 120;

/// A seed takes seconds, so the search begins with a short run that catches the bug. A change of the simulation makes it another
/// run, and the search longer: the test then names the seed to begin with.
fn assert_caught(bug: &str, invariant: &str, first_seed: u64, arguments: &[&str]) {
    let is_caught = |seed: &u64| {
        let output =
            simulate(&[&["--json", "--plant", bug, "--seed", &seed.to_string()], arguments].concat());
        let result: SeedResult =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{error}: {output:?}"));
        result.broken.is_some_and(|(broken, _)| broken == invariant)
    };
    let found = (first_seed..first_seed + MAX_SEEDS).find(is_caught);
    let seed = found.unwrap_or_else(|| panic!("{bug} does not break {invariant}"));
    if seed != first_seed {
        // The test harness would hide what `eprintln` prints.
        writeln!(std::io::stderr(), "{bug}: to save time, change its first seed in {} to {seed}", file!())
            .unwrap();
    }
}

/// Each row has a bug, its invariant, the first seed to try, and arguments for `simulate`.
macro_rules! caught {
    ($($bug:ident: $invariant:literal, $first_seed:literal $(, $argument:literal)?;)*) => {
        const TESTED: &[&str] = &[$(stringify!($bug)),*];
        $(
            #[test]
            fn $bug() {
                assert_caught(&stringify!($bug).replace('_', "-"), $invariant, $first_seed, &[$($argument)?]);
            }
        )*
    };
}

caught! {
    ack_before_flush: "commit-durable", 2, "--unmixed";
    answer_again: "answered-once", 1958, "--unmixed";
    any_code: "nobody-elses-code", 27, "--unmixed";
    apply_reads_clock: "state-match", 0, "--unmixed";
    approve_own_task: "bulk-exact", 2, "--unmixed";
    bulk_skips_user: "bulk-exact", 2, "--unmixed";
    challenge_of_any_run: "factor-once", 1966, "--unmixed";
    code_of_any_run: "code-in-its-run", 4949, "--unmixed";
    compare_only_index: "code-once-after-revert", 0;
    copy_skips_entry: "history-complete", 0, "--unmixed";
    count_after_check: "guesses-bounded", 63, "--unmixed";
    demote_keeps_vote: "membership", 0;
    drop_ca_early: "mutual-trust", 0;
    endless_codes: "codes-bounded", 4949, "--unmixed";
    follow_leader_without_quorum: "majority-commits", 43;
    forget_ends: "ended-runs", 733;
    forget_epoch_mark: "one-realm", 0;
    forget_newer_copy: "newer-copy-wins", 0;
    forget_passwords: "no-password-twice", 4949, "--unmixed";
    go_on_after_refusal: "safeguards-hold", 4;
    ignore_learner_role: "liveness", 12, "--unmixed";
    ignore_premise: "safeguards-hold", 3;
    ignore_recovered_learner: "one-realm", 0;
    keep_erased_notes: "history-complete", 0, "--unmixed";
    keep_revoked_proofs: "safeguards-hold", 1;
    lose_log_tail: "liveness", 1, "--unmixed";
    lose_mail: "mails-delivered", 62, "--unmixed";
    mirror_without_fence: "mirror-fenced", 1045, "--unmixed";
    no_request_dedup: "at-most-once", 1080, "--unmixed";
    panic_in_request: "no-panic", 0;
    promote_learner: "learners-refused", 0, "--unmixed";
    prove_before_comparison: "code-once-after-revert", 0;
    read_without_read_index: "linearizability", 1221, "--unmixed";
    repeat_exchange: "asked-once", 1958, "--unmixed";
    replay_ticket: "one-change-per-ticket", 1958, "--unmixed";
    reset_by_name: "reset-of-the-proved", 25013, "--unmixed";
    reuse_app_code: "factor-once", 1989, "--unmixed";
    reuse_code: "code-in-its-run", 4949, "--unmixed";
    reuse_passcode: "passcode-once", 1964, "--unmixed";
    reuse_recovery_code: "factor-once", 1964, "--unmixed";
    send_unclaimed: "mails-delivered", 1;
    skip_vote_flush: "election-safety", 1576, "--unmixed";
    snapshot_without_membership: "membership", 0, "--unmixed";
    stop_before_demotion: "standby-serves", 0;
}

#[test]
fn only_the_rarest_bug_has_no_test() {
    let tested: BTreeSet<_> = TESTED.iter().map(|bug| bug.replace('_', "-")).collect();
    let bugs = InjectedBug::ALL.into_iter().map(|(name, _)| name);
    assert_eq!(bugs.filter(|bug| !tested.contains(*bug)).collect::<Vec<_>>(), ["vote-for-the-leaving"]);
}
