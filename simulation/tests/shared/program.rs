//! Starts the program `simulate`.

use passquorum_simulation::runner::SeedResult;
use std::process::{Command, Output};

pub(crate) fn simulate(arguments: &[&str]) -> Output {
    let out = env!("CARGO_TARGET_TMPDIR");
    Command::new(env!("CARGO_BIN_EXE_simulate")).args(["--out", out]).args(arguments).output().unwrap()
}

/// Runs a seed in two processes, checks that both runs are clean and equal, and returns their trace.
pub(crate) fn reproducible_trace(seed: u64) -> String {
    let run = || -> SeedResult {
        serde_json::from_slice(&simulate(&["--json", "--seed", &seed.to_string()]).stdout).unwrap()
    };
    let first = run();
    assert!(first.operations > 0 && !first.trace.is_empty());
    assert_eq!(first.broken, None);
    assert_eq!(first, run());
    first.trace
}
