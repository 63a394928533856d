//! Invariant: a code by email or a passcode gives access only to the user for whom it was created, even if users have swapped their
//! names since.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput, OneTimeProof};
use passquorum_domain::types::ids::KeyedHash;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    for fact in &evidence.facts {
        let Fact::ProofAccepted(run, proof @ (OneTimeProof::Code(_) | OneTimeProof::Passcode(_))) = fact
        else {
            continue;
        };
        let is_own = |owner: KeyedHash| evidence.facts.contains(&Fact::RunSubject(*run, owner));
        if !owners(evidence, proof).any(is_own) {
            let what = format!("run {run} was let in with {proof:?}, which was not created for its user");
            return Err(InvariantError::new("nobody-elses-code", what));
        }
    }
    Ok(())
}

/// The users for whom a code or passcode was created.
fn owners(evidence: &InvariantInput, proof: &OneTimeProof) -> impl Iterator<Item = KeyedHash> {
    evidence.facts.iter().filter_map(move |fact| match (fact, proof) {
        (Fact::CodeGenerated(_, owner, Some(made)), OneTimeProof::Code(typed)) if made == typed => {
            Some(*owner)
        }
        (Fact::PasscodeIssued(owner, made), OneTimeProof::Passcode(typed)) if made == typed => {
            evidence.subjects.get(owner).copied()
        }
        _ => None,
    })
}
