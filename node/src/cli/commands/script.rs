//! `run-script`: the process in which a node runs one script of a custom activity.

use super::CliError;
use crate::background::extensions::sandbox;

pub(super) fn run() -> Result<(), CliError> {
    Ok(sandbox::serve()?)
}
