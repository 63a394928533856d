//! What the realm remembers of the passwords that a user has set at the sites, if a password policy needs it.

use super::hash_list::HashList;
use crate::authentication::secret::Password;
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use argon2::{Algorithm, Argon2, Params, Version};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasswordRecord {
    /// Keyed hashes of the [`stretch_password`] passwords, the latest first.
    pub latest: HashList<8>,
    /// Set if the latest password was long enough for a longer age.
    pub long: Option<LongPassword>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LongPassword {
    /// Its `pwdLastSet`. Another time in the directory means that the user has set another password elsewhere.
    pub set: Timestamp,
    /// The greatest length of the rule on age that it reached. Its real length is not kept.
    pub at_least: u32,
}

impl PasswordRecord {
    /// The most passwords of one user.
    pub const MAX_PASSWORDS: u32 = 50;

    /// How many passwords ago the user had this one: 1 is the latest.
    #[must_use]
    pub fn history_position(&self, password: KeyedHash) -> Option<u32> {
        u32::try_from(self.latest.position(password)? + 1).ok()
    }

    /// The length that the password set at this time is known to have.
    #[must_use]
    pub fn known_min_length(&self, set_at: Timestamp) -> Option<u32> {
        self.long.filter(|long| long.set == set_at).map(|long| long.at_least)
    }
}

/// Argon2id of a password, salted with its user, so that even a holder of the realm's key guesses slowly. `None` if
/// memory is short. Other parameters would make every remembered password unknown.
#[must_use]
pub fn stretch_password(password: &Password, user: KeyedHash) -> Option<Zeroizing<[u8; 32]>> {
    let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, Params::new(19 * 1024, 2, 1, None).ok()?);
    let mut hash = Zeroizing::new([0; 32]);
    argon2.hash_password_into(password.expose().as_bytes(), &user.0, &mut *hash).ok()?;
    Some(hash)
}
