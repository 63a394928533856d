//! Invariant: under a rule on history, no node sets a password again that the realm has confirmed to remember. Simulated users try only
//! those again.

use super::InvariantError;
use crate::fact_log::{AppliedChange, InvariantInput};
use std::collections::BTreeSet;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let mut had = BTreeSet::new();
    for (_, _, guid, change) in evidence.changes() {
        if let AppliedChange::Reset(password) | AppliedChange::Replaced(password) = change
            && !had.insert((guid, password))
        {
            return Err(InvariantError::new(
                "no-password-twice",
                format!("{guid} got an earlier password again"),
            ));
        }
    }
    Ok(())
}
