//! Invariant: every acknowledged write of a label has exactly one record in the audit. It is checked in the final state, unless the
//! audit has already dropped old records.

use super::{InvariantError, audit_chain};
use crate::history::{ClientOperation, OpResponse, PutOutcome};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use std::collections::BTreeMap;

/// Compares the final state with the answers that clients got.
pub fn check(state: &RealmState, history: &[ClientOperation]) -> Result<(), InvariantError> {
    audit_chain::check(state)?;
    if state.audit().next().is_none_or(|first| first.seq != 1) {
        return Ok(());
    }
    let mut records: BTreeMap<(&str, u64), u32> = BTreeMap::new();
    for record in state.audit() {
        if let AuditEvent::LabelWritten(key, revision) = &record.event {
            *records.entry((key.as_str(), *revision)).or_default() += 1;
        }
    }
    for operation in history {
        let Some(OpResponse::Put(PutOutcome::Ok { revision })) = operation.result else { continue };
        let key = operation.op.key();
        let found = records.get(&(key, revision)).copied().unwrap_or(0);
        if found != 1 {
            let what = format!("the write of {key:?} as revision {revision} has {found} records");
            return Err(InvariantError::new("audit-complete", what));
        }
    }
    Ok(())
}
