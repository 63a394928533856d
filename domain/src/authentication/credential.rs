//! What users register besides their profile: authenticator apps, passkeys, telephone numbers, recovery codes and a private address.
//!
//! Credentials are in the replicated state, not in the directory, because using one changes it: the cluster decides
//! which run gets a code. Secrets and names are sealed, and recovery codes are keyed hashes.

use super::hash_list::HashList;
use crate::types::ids::{CredentialId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CredentialKind {
    App,
    Passkey,
    Phone,
    RecoveryCodes,
    /// No factor. Known from feature level 11 on, where only a user who has had one gets it.
    PrivateAddress,
}

impl CredentialKind {
    pub const FACTORS: [Self; 4] = [Self::App, Self::Passkey, Self::Phone, Self::RecoveryCodes];

    /// Whether a user has at most one, so that a new one replaces it.
    #[must_use]
    pub fn is_single(self) -> bool {
        self.max_per_user() == 1
    }

    /// How many of this kind a user may have. Each further app gives a guessed code another chance.
    #[must_use]
    pub fn max_per_user(self) -> usize {
        match self {
            Self::App => 3,
            Self::Passkey => 10,
            Self::Phone | Self::RecoveryCodes | Self::PrivateAddress => 1,
        }
    }
}

/// The name that administrators see.
impl fmt::Display for CredentialKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::App => "Authenticator app",
            Self::Passkey => "Passkey",
            Self::Phone => "Telephone number",
            Self::RecoveryCodes => "Recovery codes",
            Self::PrivateAddress => "Private email address",
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credential {
    pub id: CredentialId,
    pub kind: CredentialKind,
    /// Its name and secret, sealed under [`crate::types::sealed::KeyPurpose::Credential`] with [`Credential::context`].
    pub content: Sealed,
    pub added: Timestamp,
    pub last_used: Option<Timestamp>,
    /// The last time step of an app that was accepted, the signature counter of a passkey, or [`Self::UNGUARDED`].
    pub counter: u64,
    /// By how many time steps an app's clock was ahead at its last use.
    pub drift: i8,
    /// Keyed hashes of the recovery codes that are left.
    pub codes: HashList<16>,
}

/// A use of a credential that a node has checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CredentialUse {
    /// The code of an app for this time step.
    TimeStep { step: u64, drift: i8 },
    /// A passkey's signature with this counter. Passkeys that are copied between devices always send 0.
    Signature { counter: u32 },
    /// The recovery code with this keyed hash.
    RecoveryCode(KeyedHash),
    /// A message or call to a telephone number, or an email to a private address.
    Message,
}

impl Credential {
    /// The largest sealed content, in bytes.
    pub const MAX_CONTENT_BYTES: usize = 4096;
    /// The number of recovery codes in a set.
    pub const RECOVERY_CODE_COUNT: usize = 10;

    /// The counter of a private address that was confirmed before its user's first factor. Known from feature level 12 on.
    pub const UNGUARDED: u64 = 1;

    /// Whether it is a factor, or an address that the password alone cannot have set.
    #[must_use]
    pub fn implies_factor(&self) -> bool {
        self.kind != CredentialKind::PrivateAddress || self.counter != Self::UNGUARDED
    }

    /// What the content is bound to.
    #[must_use]
    pub fn context(subject: KeyedHash, id: CredentialId) -> Vec<u8> {
        [subject.0.as_slice(), id.0.as_bytes()].concat()
    }

    /// Whether it can still prove an identity.
    #[must_use]
    pub fn is_usable(&self) -> bool {
        self.kind != CredentialKind::RecoveryCodes || !self.codes.is_empty()
    }

    /// Whether this recovery code is left. Compares in constant time.
    #[must_use]
    pub fn has_code(&self, code: KeyedHash) -> bool {
        self.codes.position(code).is_some()
    }

    /// The credential after a use. `None` if that code or signature was used before, or belongs to another kind.
    pub(crate) fn after_use(&self, usage: CredentialUse, at: Timestamp) -> Option<Self> {
        let mut next = Self { last_used: Some(at), ..self.clone() };
        match (self.kind, usage) {
            (CredentialKind::App, CredentialUse::TimeStep { step, drift }) if step > self.counter => {
                (next.counter, next.drift) = (step, drift);
            }
            (CredentialKind::Passkey, CredentialUse::Signature { counter })
                if u64::from(counter) > self.counter || (counter, self.counter) == (0, 0) =>
            {
                next.counter = counter.into();
            }
            (CredentialKind::RecoveryCodes, CredentialUse::RecoveryCode(code)) if self.has_code(code) => {
                next.codes = self.codes.without(code);
            }
            (CredentialKind::Phone | CredentialKind::PrivateAddress, CredentialUse::Message) => {}
            _ => return None,
        }
        Some(next)
    }
}

/// What a user does to their own credentials.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CredentialChange {
    Add(Credential),
    Remove(CredentialId),
}

/// A credential's content under a newer data key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResealedCredential {
    pub subject: KeyedHash,
    pub id: CredentialId,
    pub content: Sealed,
}

impl ResealedCredential {
    /// How many go into one command, which stays below half a megabyte.
    pub const BATCH_SIZE: usize = 100;
}
