//! Invariant: a computer's challenge is answered once, ever. Only one run reads a response to it, and always the same one. The computer
//! accepts that response for the run's user, with a password that the directory had taken before.

use super::InvariantError;
use crate::fact_log::{AppliedChange, Fact, InvariantInput};
use std::collections::BTreeMap;
use uuid::Uuid;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("answered-once", what));
    let mut requests = BTreeMap::new();
    let mut answers = BTreeMap::new();
    for (index, fact) in evidence.facts.iter().enumerate() {
        match fact {
            Fact::Challenged { run, user, laptop, challenge } => {
                requests.insert(run, (user, laptop, challenge));
            }
            Fact::Responded(run, password, response) => {
                let Some(&(user, laptop, challenge)) = requests.get(run) else {
                    return broken(format!("run {run} read a response without a challenge"));
                };
                let first =
                    *answers.entry((laptop.guid, challenge.to_compact_string())).or_insert((run, response));
                if first != (run, response) {
                    return broken(format!(
                        "run {run} read a response to {challenge}, and run {} before",
                        first.0
                    ));
                }
                let reset = AppliedChange::Reset(password.clone());
                if !evidence
                    .changes()
                    .any(|(at, _, guid, change)| at < index && guid == *user && *change == reset)
                {
                    return broken(format!("run {run} read a response for a password that was not set"));
                }
                let user = Uuid::from_bytes_le(user.0);
                let expected = laptop
                    .pairing()
                    .and_then(|pairing| pairing.derive_response(*challenge, user, password).ok());
                if expected != Some(*response) {
                    return broken(format!("the computer refuses the response of run {run}"));
                }
            }
            _ => {}
        }
    }
    Ok(())
}
