//! Runs a program of the system, with a time limit and without the caller's environment.

use std::io::{self, Write as _};
use std::process::{Command, Stdio};
use zeroize::Zeroizing;

const TIMEOUT_SECS: &str = "30";
/// The exit codes of `timeout`.
const EXIT_TIMED_OUT: i32 = 124;
const EXIT_NOT_FOUND: i32 = 127;

pub(crate) struct ToolOutput {
    name: String,
    pub(crate) exit_code: i32,
    /// It may hold the hash of a password.
    pub(crate) stdout: Zeroizing<Vec<u8>>,
    stderr: String,
}

pub(crate) fn command(name: &str) -> Command {
    let mut command = Command::new("/usr/bin/timeout");
    command.args(["--kill-after=5", TIMEOUT_SECS, name]).env_clear().env("PATH", "/usr/bin:/bin");
    command
}

/// Secrets go into `input`, since every user can read a command line.
pub(crate) fn run(command: &mut Command, input: &str) -> io::Result<ToolOutput> {
    let name = command.get_args().nth(2).unwrap_or_default().display().to_string();
    let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let mut child = child.map_err(|error| io::Error::other(format!("cannot start {name}: {error}")))?;
    // A program that ends before it reads says why in its errors.
    child.stdin.take().map(|mut pipe| pipe.write_all(input.as_bytes()));
    let output = child.wait_with_output()?;
    let stderr = String::from_utf8_lossy(&output.stderr).split_whitespace().collect::<Vec<_>>().join(" ");
    Ok(ToolOutput {
        name,
        exit_code: output.status.code().unwrap_or(-1),
        stdout: Zeroizing::new(output.stdout),
        stderr,
    })
}

impl ToolOutput {
    /// Its output, if it has succeeded.
    pub(crate) fn checked_stdout(&self) -> io::Result<&str> {
        let name = &self.name;
        match self.exit_code {
            0 => self.unchecked_stdout(),
            EXIT_TIMED_OUT => Err(io::Error::other(format!("{name} did not end within {TIMEOUT_SECS} s"))),
            EXIT_NOT_FOUND => {
                Err(io::Error::other(format!("{name} is missing; install the package's dependencies")))
            }
            code => Err(io::Error::other(format!("{name} ended with {code}: {}", self.stderr))),
        }
    }

    pub(crate) fn unchecked_stdout(&self) -> io::Result<&str> {
        std::str::from_utf8(&self.stdout)
            .map_err(|_| io::Error::other(format!("{} printed no UTF-8", self.name)))
    }
}
