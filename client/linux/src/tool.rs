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
    pub(crate) code: i32,
    /// It may hold the hash of a password.
    pub(crate) output: Zeroizing<Vec<u8>>,
    errors: String,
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
    let mut child = child.map_err(|why| io::Error::other(format!("cannot start {name}: {why}")))?;
    // A program that ends before it reads says why in its errors.
    child.stdin.take().map(|mut pipe| pipe.write_all(input.as_bytes()));
    let ended = child.wait_with_output()?;
    let errors = String::from_utf8_lossy(&ended.stderr).split_whitespace().collect::<Vec<_>>().join(" ");
    Ok(ToolOutput {
        name,
        code: ended.status.code().unwrap_or(-1),
        output: Zeroizing::new(ended.stdout),
        errors,
    })
}

impl ToolOutput {
    /// Its output, if it has succeeded.
    pub(crate) fn text(&self) -> io::Result<&str> {
        let name = &self.name;
        match self.code {
            0 => self.partial_text(),
            EXIT_TIMED_OUT => Err(io::Error::other(format!("{name} did not end within {TIMEOUT_SECS} s"))),
            EXIT_NOT_FOUND => {
                Err(io::Error::other(format!("{name} is missing; install the package's dependencies")))
            }
            code => Err(io::Error::other(format!("{name} ended with {code}: {}", self.errors))),
        }
    }

    pub(crate) fn partial_text(&self) -> io::Result<&str> {
        std::str::from_utf8(&self.output)
            .map_err(|_| io::Error::other(format!("{} printed no UTF-8", self.name)))
    }
}
