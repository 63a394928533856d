//! The functions that the rig's scripts share.

use std::io;
use std::process::{Command, Output};

fn run_with_functions(script: &str) -> io::Result<Output> {
    let functions = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/process.sh");
    let script = format!("set -euo pipefail; source \"$0\"; {script}");
    Command::new("bash").args(["-c", &script, functions]).output()
}

#[test]
fn a_wait_outlasts_a_jump_of_the_wall_clock() {
    // To the shell, setting SECONDS is the same as setting the clock.
    let probe = "calls=0; probe() { SECONDS=$((SECONDS + 3600)); ((++calls == 3)); }";
    let output = run_with_functions(&format!("{probe}; wait_until 60 'three calls' probe")).unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn a_wait_fails_at_its_deadline_and_names_the_condition() {
    let output = run_with_functions("wait_until 1 'the server answers' false").unwrap();
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(String::from_utf8_lossy(&output.stderr), "rig: not within 1 s: the server answers\n");
}
