//! Starts the program `simulate`.

use std::process::{Command, Output};

pub(crate) fn simulate(arguments: &[&str]) -> Output {
    let out = env!("CARGO_TARGET_TMPDIR");
    Command::new(env!("CARGO_BIN_EXE_simulate")).args(["--out", out]).args(arguments).output().unwrap()
}
