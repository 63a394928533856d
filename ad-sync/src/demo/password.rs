//! Hashes the passwords of the demonstration directory with Argon2id and cheap parameters, and checks the complexity of
//! new ones.

use argon2::{Algorithm, Argon2, Params, Version};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::DirectoryErrorKind;
use serde::{Deserialize, Serialize};

/// A salted hash.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct PasswordHash {
    salt: [u8; 16],
    hash: [u8; 32],
}

impl PasswordHash {
    pub(super) fn new(password: &Password) -> Result<Self, DirectoryErrorKind> {
        let salt = uuid::Uuid::new_v4().into_bytes();
        Ok(Self { salt, hash: hash_password(password, &salt)? })
    }

    pub(super) fn verify(&self, password: &Password) -> bool {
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

/// Requires three of the classes upper case, lower case, letters without case, digits and others, and none of the
/// user's names in the password (MS-SAMR 3.1.1.7.2).
pub(super) fn is_complex(password: &str, account: &str, display_name: &str) -> bool {
    let has = |class: fn(char) -> bool| usize::from(password.chars().any(class));
    let classes = has(char::is_uppercase)
        + has(char::is_lowercase)
        + has(|c| c.is_alphabetic() && !c.is_uppercase() && !c.is_lowercase())
        + has(char::is_numeric)
        + has(|c| !c.is_alphanumeric());
    let folded = password.to_lowercase();
    let separators = [',', '.', '-', '_', ' ', '#', '\t'];
    let mut names = std::iter::once(account).chain(display_name.split(separators));
    classes >= 3 && !names.any(|name| name.chars().count() >= 3 && folded.contains(&name.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hash_is_salted_and_knows_its_password() {
        let password = |text: &str| Password::parse(text.to_owned()).unwrap();
        let hash = PasswordHash::new(&password("Winter-Harbor-1")).unwrap();
        assert!(hash.verify(&password("Winter-Harbor-1")));
        assert!(!hash.verify(&password("winter-harbor-1")));
        assert!(hash != PasswordHash::new(&password("Winter-Harbor-1")).unwrap());
    }

    #[test]
    fn complexity_is_three_classes_and_no_name() {
        let complex = |password| is_complex(password, "alice", "Alice Liddell");
        assert!(complex("Winter-Harbor-1"));
        assert!(complex("winter harbor 1"));
        assert!(complex("كلمة-السر-2025"));
        assert!(!complex("winterharbor1"));
        assert!(!complex("Winter-aLICE-1"));
        assert!(!complex("Liddell-Harbor-1"));
    }
}
