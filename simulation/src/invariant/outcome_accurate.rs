//! Invariant: users read the true outcome. A page says "done" only if the directory has made the change, and "not done" only if it
//! never makes it. Otherwise the page says that the outcome is unknown.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput, UserOutcome};

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    for (index, fact) in evidence.facts.iter().enumerate() {
        let Fact::OutcomeReported(run, wish, outcome) = fact else { continue };
        let made = |before: usize| {
            evidence.changes().any(|(at, _, guid, change)| {
                at < before && change.fulfils(wish) && evidence.had_proved(*run, guid, at)
            })
        };
        let broken = |what: &str| {
            let what = format!("run {run} was told {outcome:?} about {wish:?}, and the directory {what}");
            Err(InvariantError::new("outcome-accurate", what))
        };
        match outcome {
            UserOutcome::Done if !made(index) => return broken("has not made the change"),
            // A repeated form may be refused because its first copy was accepted. And only a new password shows which request
            // caused a change.
            UserOutcome::Failed(_) if has_unique_password(evidence, fact) && made(usize::MAX) => {
                return broken("has made the change");
            }
            _ => {}
        }
    }
    Ok(())
}

fn has_unique_password(evidence: &InvariantInput, answered: &Fact) -> bool {
    let Fact::OutcomeReported(_, wish @ crate::fact_log::RequestedChange::Password(_), _) = answered else {
        return false;
    };
    evidence
        .facts
        .iter()
        .filter(|fact| matches!(fact, Fact::ChangeRequested(_, asked) if asked == wish))
        .count()
        == 1
}
