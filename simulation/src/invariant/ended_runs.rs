//! Invariant: after a run was ended or revoked, no node accepts a step of it, not even with a copy of the browser's cookies.

use super::Broken;
use crate::ledger::{Evidence, Fact};

pub fn check(evidence: &Evidence) -> Result<(), Broken> {
    for fact in &evidence.facts {
        let Fact::AskedAfterEnd(run, wish) = fact else { continue };
        if let Some((.., whom, change)) = evidence.changes().find(|(.., change)| change.fulfils(wish)) {
            let what = format!("run {run} had ended, and a copy of it still made {change:?} for {whom}");
            return Err(Broken::new("ended-runs", what));
        }
    }
    Ok(())
}
