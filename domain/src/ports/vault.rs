//! What can be done with the realm key without seeing it: sealing, opening and hashing.

use crate::types::ids::KeyedHash;
use crate::types::sealed::{KeyPurpose, Sealed};
use zeroize::Zeroizing;

/// The realm key is not on this node, or the sealed value is not valid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum VaultError {
    /// This node holds no realm key (a DMZ learner, or a node that has not received its wrap yet).
    #[error("this node does not hold the realm key")]
    NoKey,
    /// The value was changed, belongs elsewhere, or was sealed under another key.
    #[error("a value cannot be decrypted: it was changed, or belongs to something else")]
    DoesNotOpen,
}

/// The realm key's uses. The context binds a sealed value to its place.
pub trait Vault: Send + Sync {
    fn seal(&self, purpose: KeyPurpose, context: &[u8], plaintext: &[u8]) -> Result<Sealed, VaultError>;

    fn open(
        &self,
        purpose: KeyPurpose,
        context: &[u8],
        sealed: &Sealed,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError>;

    fn keyed_hash(&self, purpose: KeyPurpose, data: &[u8]) -> Result<KeyedHash, VaultError>;
}
