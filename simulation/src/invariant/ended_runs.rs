//! Invariant: after a run was ended or revoked, no node accepts a step of it, not even with a copy of the browser's cookies.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    for fact in &evidence.facts {
        let Fact::RequestedAfterEnd(run, wish) = fact else { continue };
        if let Some((.., whom, change)) = evidence.changes().find(|(.., change)| change.fulfils(wish)) {
            let what = format!("run {run} had ended, and a copy of it still made {change:?} for {whom}");
            return Err(InvariantError::new("ended-runs", what));
        }
    }
    Ok(())
}
