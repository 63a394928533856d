//! Runs the program and returns its output.

use passquorum_tests::ports;
use passquorum_tests::rig::process::{self, Group};
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};

/// The result of a run.
#[derive(Debug)]
pub(crate) struct Ran {
    pub(crate) code: i32,
    pub(crate) out: String,
    pub(crate) err: String,
}

/// The program under test. PASSQUORUM_PROGRAM names another one, to write the golden files of a release.
pub(crate) fn command() -> Command {
    let program = std::env::var_os("PASSQUORUM_PROGRAM");
    let mut command = Command::new(program.unwrap_or_else(|| env!("CARGO_BIN_EXE_passquorum").into()));
    command
        .env_remove("PASSQUORUM_DIR")
        .env_remove("PASSQUORUM_API_URL")
        .env_remove("PASSQUORUM_API_CA_FILE")
        .env_remove("PASSQUORUM_JOIN_TOKEN")
        .env_remove("CREDENTIALS_DIRECTORY")
        .stdin(Stdio::null());
    command
}

/// Starts the node of a data directory, with its log beside that. Dropping the result kills it.
pub(crate) fn start_node(dir: &Path) -> Group {
    // No load balancer has to notice that it stops.
    let file = dir.join("node.toml");
    let settings = std::fs::read_to_string(&file).unwrap();
    std::fs::write(file, settings.replace("drain = \"5s\"", "drain = \"0s\"")).unwrap();
    let mut command = command();
    command.args(["run", "--dir"]).arg(dir);
    Group::start(command, &dir.with_extension("log"), process::Output::Log).unwrap()
}

pub(crate) fn free_address() -> String {
    format!("127.0.0.1:{}", ports::block(1).unwrap())
}

pub(crate) fn run(arguments: &[&str]) -> Ran {
    ran(command().args(arguments).output().unwrap())
}

/// Does the same with this text on standard input.
pub(crate) fn run_with_input(arguments: &[&str], input: &str) -> Ran {
    let mut command = command();
    let piped = command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = piped.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    ran(child.wait_with_output().unwrap())
}

pub(crate) fn ran(Output { status, stdout, stderr }: Output) -> Ran {
    Ran {
        code: status.code().unwrap(),
        out: String::from_utf8(stdout).unwrap(),
        err: String::from_utf8(stderr).unwrap(),
    }
}
