//! Asks the operator to type a name before a command does something that cannot be undone.

use super::{CliError, eprint_line, escape_controls};
use std::io::IsTerminal as _;

/// Returns when the operator has typed the name at a terminal. `description` describes the name. `flag` is the option that
/// confirms for a script.
pub(super) fn require_name(description: &str, name: &str, flag: &str) -> Result<(), CliError> {
    let input = std::io::stdin();
    if !input.is_terminal() {
        return Err(CliError::usage(format!(
            "nothing was changed; confirm with {flag}, or by typing {description} at a terminal"
        )));
    }
    eprint_line(&format!("Type {description} ({}) to continue:", escape_controls(name)));
    let mut line = String::new();
    input.read_line(&mut line)?;
    if line.trim() == name.trim() && !name.trim().is_empty() {
        Ok(())
    } else {
        Err(CliError::usage(format!(
            "nothing was changed, because you did not type {}",
            escape_controls(name)
        )))
    }
}
