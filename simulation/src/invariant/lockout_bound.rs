//! Invariant: without a success, no more attempts than the threshold are allowed within the duration of a lock. This check keeps a
//! plain list of the allowed attempts, independent of the production counters.

use super::InvariantError;
use passquorum_domain::types::time::{Span, Timestamp};

use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::CommandOutcome;
use std::collections::BTreeMap;

/// The allowed attempts since the last success, by target.
#[derive(Default)]
pub struct LockoutChecker {
    allowed: BTreeMap<AttemptTarget, Vec<Timestamp>>,
}

impl LockoutChecker {
    /// Takes a command with an unknown outcome: it may have been a success.
    pub fn observe_unknown(&mut self, command: &Command) {
        if let Action::DecideAttempt { target, right: true, .. } = &command.action {
            self.allowed.remove(target);
        }
    }

    /// Checks one command that is not a repetition, and its outcome.
    pub fn observe(&mut self, command: &Command, outcome: &CommandOutcome) -> Result<(), InvariantError> {
        match (&command.action, outcome) {
            (Action::CountAttempt { target, .. }, Ok(_)) => {
                let times = self.allowed.entry(*target).or_default();
                times.push(command.at);
                // Clocks may differ by half a minute, so only attempts that are surely within one lock count.
                let window = LOCKOUT_DURATION.0.saturating_sub(60_000);
                let recent =
                    times.iter().filter(|at| command.at.since(**at).0 < window && **at <= command.at);
                let count = recent.count();
                if count > LOCKOUT_THRESHOLD as usize {
                    let what = format!("{count} attempts of {target:?} were let through within one lock");
                    return Err(InvariantError::new("lockout-bound", what));
                }
            }
            (Action::DecideAttempt { target, right: true, .. }, Ok(_)) => {
                self.allowed.remove(target);
            }
            _ => {}
        }
        Ok(())
    }
}

/// The lockout threshold of the simulated policy.
pub const LOCKOUT_THRESHOLD: u32 = 5;

/// The duration of its locks.
pub const LOCKOUT_DURATION: Span = Span::minutes(15);
