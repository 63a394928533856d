//! Invariant: of all edits based on the same revision of the configuration at most one is accepted, and it creates the next revision.

use super::InvariantError;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome};
use passquorum_domain::types::ids::{RequestId, Revision};
use std::collections::BTreeMap;

/// The accepted edits, by the revision on which they are based.
#[derive(Default)]
pub struct ConfigLinearChecker(BTreeMap<Revision, RequestId>);

impl ConfigLinearChecker {
    /// Checks one command and its outcome.
    pub fn observe(&mut self, command: &Command, outcome: &CommandOutcome) -> Result<(), InvariantError> {
        let (Some(base), Ok(CommandEffect::Config(made))) = (command.action.edited_revision(), outcome)
        else {
            return Ok(());
        };
        if *made != base.next() {
            let what = format!("an edit of revision {base} made revision {made}");
            return Err(InvariantError::new("config-linear", what));
        }
        let first = *self.0.entry(base).or_insert(command.request);
        if first == command.request {
            return Ok(());
        }
        Err(InvariantError::new("config-linear", format!("two edits of revision {base} were accepted")))
    }
}
