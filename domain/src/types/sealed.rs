//! Values that only holders of the realm key can open, and the purpose of each.

use super::blob::Blob;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Bytes sealed (authenticated encryption) under a realm key before they were proposed; only key holders open them.
///
/// They begin with a clear-text header: [`Sealed::FORMAT_VERSION`] and the key's generation (4 bytes, big endian).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Sealed(pub Blob);

impl Sealed {
    /// The first byte.
    pub const FORMAT_VERSION: u8 = 1;

    /// The header of a value sealed under this generation of the data key.
    #[must_use]
    pub fn header(generation: u32) -> [u8; 5] {
        let [a, b, c, d] = generation.to_be_bytes();
        [Self::FORMAT_VERSION, a, b, c, d]
    }

    /// The generation of the realm's data key that it was sealed under; `None` if it is no sealed value.
    #[must_use]
    pub fn generation(&self) -> Option<u32> {
        match self.0.as_bytes() {
            [Self::FORMAT_VERSION, a, b, c, d, ..] => Some(u32::from_be_bytes([*a, *b, *c, *d])),
            _ => None,
        }
    }
}

impl fmt::Debug for Sealed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Sealed(..)")
    }
}

/// What a sealed value or a keyed hash is for. Each has a key of its own, derived from the realm key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyPurpose {
    /// Q&A profiles in the directory; context: `objectGUID`.
    Profile,
    /// Access accounts' passwords; context: connection id.
    ServiceAccount,
    /// The realm CA's private key.
    AuthorityKey,
    /// Session cookies; context: the browser's id.
    Session,
    /// Details of audit records.
    AuditDetail,
    /// Keyed hash of an `objectGUID`.
    Subject,
    /// Keyed hash of a network address.
    Source,
    /// Keyed hash of a token's secret.
    Token,
    /// Keyed hash of an `Idempotency-Key`.
    Idempotency,
    /// Keyed hash of a passcode and its user.
    Passcode,
    /// Emails that wait to be sent; context: the email's id.
    Mail,
    /// Passwords of accounts at mail servers; context: host and account.
    MailAccount,
    /// Answers that the helpdesk may be shown, inside a profile; context: `objectGUID` and the question's id.
    KeptAnswer,
    /// Keyed hash of a code that is sent by email, its run, and its user.
    MailCode,
    /// Keys that messages to webhooks are signed with; context: the webhook's id and host.
    Webhook,
    /// Credentials; context: their user and id. Also the keyed hash of a recovery code and its user.
    Credential,
    /// Results of exchanges; context: the exchange's id.
    Exchange,
    /// Secrets for RADIUS servers, message providers and identity providers; context: the server.
    ServiceSecret,
    /// Keyed hash of an earlier password, stretched and salted.
    EarlierPassword,
    /// The realm's private keys for offline reset; context: the public key.
    OfflineKey,
    /// Responses of offline reset; context: the run. Also the keyed hash of a challenge and its computer.
    OfflineResponse,
    /// Keyed hashes that protect the entries of the history, and the key of its personal data.
    History,
    /// The list of a bulk task; context: its id. Also the keyed hash of a dry run.
    BulkUsers,
}
