//! Invariant: a passcode is accepted only once, in one run. In that run the same form may arrive twice and get the same answer.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput, OneTimeProof};
use std::collections::BTreeMap;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("passcode-once", what));
    let mut used = BTreeMap::new();
    for fact in &evidence.facts {
        if let Fact::PasscodeAcceptedAgain(owner) = fact {
            return broken(format!("a passcode of {owner} was taken twice"));
        }
        let Fact::ProofAccepted(run, OneTimeProof::Passcode(passcode)) = fact else { continue };
        let first = *used.entry(passcode).or_insert(run);
        if first != run {
            return broken(format!("the passcode {passcode} let run {run} in, and run {first} before"));
        }
    }
    Ok(())
}
