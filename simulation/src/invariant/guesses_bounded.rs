//! Invariant: all nodes together check no more wrong answers than the threshold allows, even after crashes. Each attempt is counted in
//! the log before it is checked. A repeated form with the same answers is one attempt. Locks last longer than the run, so only a
//! successful attempt or the helpdesk resets the count.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
struct GuessCounts {
    wrong: u32,
    forgiven: u32,
}

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let mut counted = BTreeSet::new();
    let mut checked = BTreeSet::new();
    let mut subjects: BTreeMap<KeyedHash, GuessCounts> = BTreeMap::new();
    for fact in &evidence.facts {
        match fact {
            Fact::AttemptCounted(_, attempt, _) => drop(counted.insert(*attempt)),
            Fact::AttemptChecked(node, attempt, subject, right) => {
                if !counted.contains(attempt) {
                    let what = format!("node {node} checked attempt {attempt}, which was not counted");
                    return Err(InvariantError::new("guesses-bounded", what));
                }
                if !checked.insert(*attempt) {
                    continue;
                }
                let subject = subjects.entry(*subject).or_default();
                *(if *right { &mut subject.forgiven } else { &mut subject.wrong }) += 1;
            }
            Fact::LockoutLifted(subject) => subjects.entry(*subject).or_default().forgiven += 1,
            _ => {}
        }
    }
    let whole = evidence.state.audit().next().is_none_or(|first| first.seq == 1);
    for (hash, GuessCounts { wrong, forgiven }) in subjects {
        let max_guesses = evidence.threshold * (1 + forgiven);
        if wrong > max_guesses {
            let what =
                format!("{wrong} wrong answers for {hash:?} were checked, and {max_guesses} are allowed");
            return Err(InvariantError::new("guesses-bounded", what));
        }
        let is_count = |event: &AuditEvent| matches!(event, AuditEvent::AttemptCounted { .. });
        let in_log = evidence.state.audit_of(hash).filter(|record| is_count(&record.event)).count();
        if whole && in_log < (wrong + forgiven) as usize {
            let what = format!("{in_log} attempts at {hash:?} are in the log, and more were checked");
            return Err(InvariantError::new("guesses-bounded", what));
        }
    }
    Ok(())
}
