//! What a run keeps of a password for connected systems, so that its last page can try them again.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::types::ids::{KeyedHash, TicketId};
use passquorum_domain::types::sealed::KeyPurpose;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveredPassword {
    /// The ticket of the password in the user's own directory.
    pub(super) main: TicketId,
    /// 16 bits of a keyed hash. They are too few to find the password, and enough to tell it from the old one, which Active
    /// Directory accepts for up to an hour.
    check: u16,
}

impl DeliveredPassword {
    pub(super) fn new(ports: &Ports, main_ticket: TicketId, password: &Password) -> Result<Self, AppError> {
        let data = Zeroizing::new(
            [b"passquorum delivers ", main_ticket.0.as_bytes().as_slice(), password.expose().as_bytes()]
                .concat(),
        );
        let KeyedHash([high, low, ..]) = ports.vault.keyed_hash(KeyPurpose::Session, &data)?;
        Ok(Self { main: main_ticket, check: u16::from_be_bytes([high, low]) })
    }

    pub(crate) fn may_match(self, ports: &Ports, password: &Password) -> Result<bool, AppError> {
        Ok(Self::new(ports, self.main, password)? == self)
    }
}
