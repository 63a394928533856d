//! Asks the operator to type a name before a command does something that cannot be undone.

use super::{CliError, log, plain};
use std::io::IsTerminal as _;

/// Returns when the operator has typed the name at a terminal. `what` describes the name. `flag` is the option that
/// confirms for a script.
pub(super) fn by_name(what: &str, name: &str, flag: &str) -> Result<(), CliError> {
    let refused = || {
        CliError::usage(format!(
            "nothing was changed; confirm with {flag}, or by typing {what} at a terminal"
        ))
    };
    let input = std::io::stdin();
    if !input.is_terminal() {
        return Err(refused());
    }
    log(&format!("Type {what} ({}) to continue:", plain(name)));
    let mut typed = String::new();
    input.read_line(&mut typed)?;
    if typed.trim() == name.trim() && !name.trim().is_empty() { Ok(()) } else { Err(refused()) }
}
