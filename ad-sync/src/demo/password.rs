//! Hashes the passwords of the demonstration directory with Argon2id and cheap parameters.

use crate::memory::StoredPassword;
use argon2::{Algorithm, Argon2, Params, Version};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::DirectoryErrorKind;
use serde::{Deserialize, Serialize};

/// A salted hash.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasswordHash {
    salt: [u8; 16],
    hash: [u8; 32],
}

impl StoredPassword for PasswordHash {
    fn store(password: &Password) -> Result<Self, DirectoryErrorKind> {
        let salt = uuid::Uuid::new_v4().into_bytes();
        Ok(Self { salt, hash: hash_password(password, &salt)? })
    }

    fn verify(&self, password: &Password) -> bool {
        // No constant-time comparison is needed: anyone who could measure the time can also read the file with the
        // hash.
        hash_password(password, &self.salt).is_ok_and(|hash| hash == self.hash)
    }
}

/// Memory in KiB. This is little, since this directory holds no real accounts.
const MEMORY_COST_KIB: u32 = 256;

fn hash_password(password: &Password, salt: &[u8; 16]) -> Result<[u8; 32], DirectoryErrorKind> {
    let params = Params::new(MEMORY_COST_KIB, 1, 1, Some(32)).map_err(|_| DirectoryErrorKind::Refused)?;
    let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
    let mut hash = [0; 32];
    argon2
        .hash_password_into(password.expose().as_bytes(), salt, &mut hash)
        .map_err(|_| DirectoryErrorKind::Refused)?;
    Ok(hash)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hash_is_salted_and_knows_its_password() {
        let password = |text: &str| Password::parse(text.to_owned()).unwrap();
        let hash = PasswordHash::store(&password("Winter-Harbor-1")).unwrap();
        assert!(hash.verify(&password("Winter-Harbor-1")));
        assert!(!hash.verify(&password("winter-harbor-1")));
        assert!(hash != PasswordHash::store(&password("Winter-Harbor-1")).unwrap());
    }
}
