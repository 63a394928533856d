//! Runs the checker, the simulation's binary, on a history file. The checker shares no code with the system that it
//! checks.

use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::process::Command;

use crate::rig::RigError;
use crate::wait;

/// The verdict for a correct history.
pub const LINEARIZABLE: &str = "linearizable";

/// How long the checker may take. It may never finish a history with many writes of unknown outcome.
const LIMIT: Duration = Duration::from_secs(120);

/// Finds the checker in the nearest folder above the running program that has one.
///
/// # Errors
/// [`RigError::Missing`] when it has not been built.
pub fn checker() -> Result<PathBuf, RigError> {
    let own = std::env::current_exe().map_err(RigError::io("the path of this program"))?;
    let built = own.ancestors().map(|dir| dir.join("simulate")).find(|path| path.is_file());
    built.ok_or_else(|| RigError::Missing {
        program: "simulate".to_owned(),
        remedy: "build it first: cargo build --package passquorum-simulation (with --release for release tests)",
    })
}

/// The checker's verdict on a history: [`LINEARIZABLE`], or a description of the violation.
///
/// # Errors
/// [`RigError::Missing`] or [`RigError::Io`] when it cannot be started, [`RigError::Elapsed`] when it does not decide.
pub async fn of(history: &Path) -> Result<String, RigError> {
    let mut command = Command::new(checker()?);
    command.arg("check").arg(history).kill_on_drop(true);
    let decided = wait::within("simulate check decides the history", LIMIT, command.output()).await?;
    let output = decided.map_err(RigError::io("simulate check"))?;
    if output.status.success() {
        return Ok(LINEARIZABLE.to_owned());
    }
    let combined_output = [output.stdout, output.stderr].concat();
    Ok(format!("not linearizable: {}", String::from_utf8_lossy(&combined_output).trim()))
}
