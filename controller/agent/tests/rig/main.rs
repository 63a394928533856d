//! Tests of the real program: on a real Samba controller, and in its Debian package.

#![cfg(test)]

mod package;
mod samba;

use std::process::Command;

const AGENT: &str = env!("CARGO_BIN_EXE_passquorum-agent");
const OPS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../ops");

/// Runs a command that must succeed, and returns its standard output and its standard error.
fn run(command: &mut Command) -> (String, String) {
    let output = command.output().unwrap();
    let [out, error] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{command:?}: {out}{error}");
    (out, error)
}
