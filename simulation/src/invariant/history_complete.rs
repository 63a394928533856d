//! Invariant: the history store of each node has every audit record once and in order. It has the note of a record unless the record's
//! user was erased later.

use super::InvariantError;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::ids::NodeId;

/// Compares a store with a state. Either may have later records than the other.
pub fn check(node: NodeId, entries: &[HistoryEntry], state: &RealmState) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("history-complete", format!("node {node} {what}")));
    if let Some((entry, seq)) = entries.iter().zip(1..).find(|(entry, seq)| entry.seq != *seq) {
        return broken(format!("has the record {} where {seq} belongs", entry.seq));
    }
    for record in state.audit() {
        let Some(entry) = usize::try_from(record.seq - 1).ok().and_then(|index| entries.get(index)) else {
            break;
        };
        if entry.hash != record.hash {
            return broken(format!("has another record {} than the realm", record.seq));
        }
        if record.event != AuditEvent::PeopleSearched {
            continue;
        }
        let erases = |later: &HistoryEntry| later.event == "history.erase" && later.subject == entry.subject;
        let is_erased = entries.iter().any(|later| later.seq > entry.seq && erases(later));
        let will_be = state
            .audit_after(record.seq)
            .any(|later| later.event == AuditEvent::PersonErased && later.subject == entry.subject);
        match entry.note {
            Some(_) if is_erased => {
                return broken(format!("keeps the note of the erased record {}", record.seq));
            }
            None if !is_erased && !will_be => {
                return broken(format!("has lost the note of record {}", record.seq));
            }
            _ => {}
        }
    }
    Ok(())
}
