//! The part of the fuzz target that a request reaches only with the service's key.

use super::{Ticket, account};

/// Reads the bytes as the decrypted part of a ticket.
pub(crate) fn ticket(clear: &[u8]) {
    let name = Ticket::read(clear).and_then(|ticket| account(ticket.name));
    assert!(name.is_none_or(|name| !name.is_empty() && !name.contains(['@', '\\'])));
}
