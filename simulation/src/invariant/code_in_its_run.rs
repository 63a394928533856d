//! Invariant: a code by email is accepted only once, and only in the run that requested it. In that run the same form may arrive twice
//! and get the same answer.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput, OneTimeProof};

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("code-in-its-run", what));
    for fact in &evidence.facts {
        if let Fact::CodeAcceptedAgain(owner) = fact {
            return broken(format!("a code by mail of {owner} was taken twice"));
        }
        let Fact::ProofAccepted(run, OneTimeProof::Code(code)) = fact else { continue };
        let is_for =
            |fact: &Fact| matches!(fact, Fact::CodeGenerated(by, _, Some(made)) if by == run && made == code);
        if !evidence.facts.iter().any(is_for) {
            return broken(format!("run {run} was let in with the code {code}, for which it had not asked"));
        }
    }
    Ok(())
}
