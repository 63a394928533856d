//! Invariant: the audit matches the changes in the directory. Each change has a ticket that was opened before it, and no record
//! reports a wrong outcome.

use super::InvariantError;
use crate::fact_log::InvariantInput;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::ids::TicketId;
use std::collections::{BTreeMap, BTreeSet};

/// Checks a run. `tickets` has the ticket of each change, by the place of its [`crate::fact_log::Fact::ChangeSent`].
pub fn check(evidence: &InvariantInput, tickets: &BTreeMap<usize, TicketId>) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("changes-audited", what));
    if evidence.state.audit().next().is_some_and(|first| first.seq > 1) {
        return Ok(());
    }
    let mut opened = BTreeSet::new();
    let mut closed = BTreeMap::new();
    let subjects: BTreeSet<_> = evidence.subjects.values().copied().collect();
    let of_people =
        evidence.state.audit().filter(|record| record.subject.is_some_and(|s| subjects.contains(&s)));
    for record in of_people {
        match &record.event {
            AuditEvent::TicketOpened(ticket, _) => drop(opened.insert(*ticket)),
            AuditEvent::TicketClosed(ticket, result) => drop(closed.insert(*ticket, result.clone())),
            _ => {}
        }
    }
    let mut made = BTreeSet::new();
    for (_, sent, guid, change) in evidence.changes() {
        let Some(ticket) = tickets.get(&sent) else { continue };
        made.insert(*ticket);
        if !opened.contains(ticket) {
            return broken(format!(
                "{change:?} of {guid} was made, and its ticket {ticket} is not in the audit"
            ));
        }
        if let Some(TicketResult::Failed { code }) = closed.get(ticket) {
            return broken(format!(
                "{change:?} of {guid} was made, and the audit says that it failed: {code}"
            ));
        }
    }
    for (ticket, result) in closed {
        if result == TicketResult::Done && !made.contains(&ticket) {
            return broken(format!(
                "the audit says that ticket {ticket} was done, but the directory made no change"
            ));
        }
    }
    Ok(())
}
