//! Invariant: a bulk task changes only the users of its list, and none before another administrator has approved it, if it needs that.
//! When it is done, it has locked each of them once, and has forced a change on each or names the problem.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::bulk_task::BulkStatus;
use passquorum_domain::types::time::Timestamp;

pub fn check(evidence: &InvariantInput) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("bulk-exact", what));
    let tasks = evidence.facts.iter().filter_map(|fact| match fact {
        Fact::BulkRequested { id, users, needs_approval } => Some((*id, users, *needs_approval)),
        _ => None,
    });
    let allowed = |id, needs_approval: bool, before: usize| {
        !needs_approval || evidence.facts.iter().take(before).any(|fact| *fact == Fact::BulkApproved(id))
    };
    for (_, sent, guid, change) in evidence.changes() {
        if !tasks.clone().any(|(id, users, needs)| users.contains(&guid) && allowed(id, needs, sent)) {
            return broken(format!("{change:?} of {guid}, who is in no approved task"));
        }
    }
    for (id, users, needs_approval) in tasks {
        let task = evidence.state.bulk_task(id);
        let done = task.filter(|task| task.status(Timestamp(0)) == BulkStatus::Done);
        let max_count = usize::from(task.is_some() && allowed(id, needs_approval, usize::MAX));
        for (guid, index) in users.iter().zip(0..) {
            let records =
                evidence.subjects.get(guid).into_iter().flat_map(|hash| evidence.state.audit_of(*hash));
            let locks =
                records.filter(|record| matches!(record.event, AuditEvent::SelfServiceLocked { .. })).count();
            if locks > max_count || (done.is_some() && locks == 0) {
                return broken(format!("task {id} has locked {guid} {locks} times"));
            }
            let is_changed = evidence.changes().any(|(_, _, changed, _)| changed == *guid);
            if done.is_some_and(|task| !is_changed && !task.problems.contains_key(&index)) {
                return broken(format!(
                    "task {id} is done, and has neither changed {guid} nor a problem with them"
                ));
            }
        }
    }
    Ok(())
}
