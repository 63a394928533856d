//! Invariant: a user's password, lock or profile changes only after a visitor who proved to be that user asked for it, even if the
//! account was renamed in between.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    for (_, sent, guid, change) in evidence.changes() {
        let mut wished = evidence.facts.iter().take(sent).filter_map(|fact| match fact {
            Fact::ChangeRequested(run, wish) if change.fulfils(wish) => Some(*run),
            _ => None,
        });
        if !wished.any(|run| evidence.had_proved(run, guid, sent)) {
            let what = format!(
                "{change:?} of {guid}, without a request of a visitor who had proved to be that user"
            );
            return Err(InvariantError::new("reset-of-the-proved", what));
        }
    }
    Ok(())
}
