//! The part of the fuzz target that a request reaches only with the service's key.

use super::{DecryptedTicket, Pac};

/// Reads the bytes as the decrypted part of a ticket, and as a PAC.
pub(crate) fn ticket(plaintext: &[u8]) {
    for pac in
        DecryptedTicket::parse(plaintext).and_then(|ticket| ticket.pac).into_iter().chain([Pac(plaintext)])
    {
        assert!(!pac.is_signed(&[9; 32]));
        let is_sid = |sid: String| sid.split('-').skip(1).all(|part| part.parse::<u32>().is_ok());
        assert!(pac.sid().is_none_or(is_sid));
    }
}
