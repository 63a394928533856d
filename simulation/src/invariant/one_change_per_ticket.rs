//! Invariant: a node sends a change to the directory only under a ticket that the cluster opened for this node and user. Each ticket
//! is opened once and allows one change.

use super::InvariantError;
use crate::fact_log::{Fact, InvariantInput};
use passquorum_domain::types::ids::TicketId;
use std::collections::{BTreeMap, BTreeSet};

/// Checks a run. Returns the ticket of each change, by the place of its [`Fact::ChangeSent`].
pub fn check(evidence: &InvariantInput) -> Result<BTreeMap<usize, TicketId>, InvariantError> {
    let broken = |what: String| InvariantError::new("one-change-per-ticket", what);
    let mut opened = BTreeSet::new();
    let mut open = BTreeMap::new();
    let mut tickets = BTreeMap::new();
    for (index, fact) in evidence.facts.iter().enumerate() {
        match fact {
            Fact::TicketOpened(node, ticket, subject, _) => {
                if !opened.insert(*ticket) {
                    return Err(broken(format!("ticket {ticket} was opened twice")));
                }
                open.insert((*node, *subject), *ticket);
            }
            Fact::ChangeSent(node, guid) => {
                let subject = evidence.subjects.get(guid);
                let ticket = subject.and_then(|subject| open.remove(&(*node, *subject)));
                let without = || broken(format!("node {node} changed {guid} without a ticket of its own"));
                tickets.insert(index, ticket.ok_or_else(without)?);
            }
            _ => {}
        }
    }
    Ok(tickets)
}
