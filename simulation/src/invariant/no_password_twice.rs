//! Invariant: under a rule on history, no node sets a password again that the realm has confirmed to remember. Simulated users try only
//! those again.

use super::Broken;
use crate::ledger::{Change, Evidence};
use std::collections::BTreeSet;

pub fn check(evidence: &Evidence) -> Result<(), Broken> {
    let mut had = BTreeSet::new();
    for (_, _, guid, change) in evidence.changes() {
        if let Change::Reset(password) | Change::Replaced(password) = change
            && !had.insert((guid, password))
        {
            return Err(Broken::new("no-password-twice", format!("{guid} got an earlier password again")));
        }
    }
    Ok(())
}
