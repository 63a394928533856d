//! Invariant: a ticket is opened only once, so replaying a step changes nothing.

use super::InvariantError;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::ids::TicketId;
use std::collections::BTreeSet;

#[derive(Default)]
pub struct SingleUseChecker {
    opened: BTreeSet<TicketId>,
}

impl SingleUseChecker {
    /// Checks one command that is not a repetition, and its outcome.
    pub fn observe(&mut self, command: &Command, outcome: &CommandOutcome) -> Result<(), InvariantError> {
        if let (Action::OpenTicket { ticket, .. }, Ok(_)) = (command.action.bare(), outcome)
            && !self.opened.insert(*ticket)
        {
            return Err(InvariantError::new("single-use-ticket", format!("{ticket} was opened twice")));
        }
        Ok(())
    }
}
