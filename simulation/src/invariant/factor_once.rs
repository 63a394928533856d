//! Invariant: the code of an app, a recovery code, a passkey's signature, a code of a provider and the response to a challenge each let
//! one run in. If that run sends its form again, it is not told that the proof is wrong.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput, OneTimeProof};
use std::collections::BTreeMap;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("factor-once", what));
    let mut used = BTreeMap::new();
    for fact in &evidence.facts {
        let Fact::ProofAccepted(run, OneTimeProof::Factor(proof)) = fact else { continue };
        let first = *used.entry(proof).or_insert(run);
        if first != run {
            return broken(format!("{proof} let run {run} in, and run {first} before"));
        }
    }
    for fact in &evidence.facts {
        if let Fact::ProofRejected(run, OneTimeProof::Factor(proof)) = fact
            && used.get(proof) == Some(&run)
        {
            return broken(format!("{proof} let run {run} in, and was wrong when the run sent it again"));
        }
    }
    Ok(())
}
