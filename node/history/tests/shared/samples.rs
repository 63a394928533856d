//! A vault with a fixed key, and entries and users to store.

use hmac::{Hmac, KeyInit as _, Mac as _};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser, HistoryEntry};
use passquorum_domain::ports::{Vault, VaultError};
use passquorum_domain::state::audit::{Actor, ChainHash, EventOutcome};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use sha2::{Digest as _, Sha256};
use zeroize::Zeroizing;

/// It hashes with its key, and seals nothing.
pub(crate) struct FixedVault(pub(crate) u8);

impl Vault for FixedVault {
    fn seal(&self, _: KeyPurpose, _: &[u8], plaintext: &[u8]) -> Result<Sealed, VaultError> {
        Ok(Sealed(plaintext.into()))
    }

    fn open(&self, _: KeyPurpose, _: &[u8], sealed: &Sealed) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        Ok(Zeroizing::new(sealed.0.as_bytes().to_vec()))
    }

    fn keyed_hash(&self, _: KeyPurpose, data: &[u8]) -> Result<KeyedHash, VaultError> {
        let mac = Hmac::<Sha256>::new_from_slice(&[self.0; 32]).map_err(|_| VaultError::NoKey)?;
        Ok(KeyedHash(mac.chain_update(data).finalize().into_bytes().into()))
    }
}

fn hash(number: u64) -> ChainHash {
    Sha256::digest(number.to_be_bytes()).into()
}

pub(crate) fn subject(user: u64) -> KeyedHash {
    KeyedHash(hash(!user))
}

/// An entry that follows the one with the number before. Each fifth is the work of the operator with the number 0.
pub(crate) fn entry(seq: u64, at: Timestamp, user: u64) -> HistoryEntry {
    let (event, text) = match seq % 4 {
        0 => ("password.reset", "Password reset: Done"),
        1 => ("attempt.check", "Attempt succeeded"),
        2 => ("account.unlock", "Account unlock: Done"),
        _ => ("session.sign-in", "Signed in to Self-Service"),
    };
    HistoryEntry {
        seq,
        at,
        event: event.to_owned(),
        outcome: if seq.is_multiple_of(7) { EventOutcome::Failure } else { EventOutcome::Success },
        actor: if seq.is_multiple_of(5) { Actor::Helpdesk(subject(0)) } else { Actor::User(subject(user)) },
        subject: Some(subject(user)),
        text: text.to_owned(),
        note: Some(format!("CORP\\person{user} from 192.0.2.{}", seq % 250)),
        previous: hash(seq - 1),
        hash: hash(seq),
    }
}

pub(crate) fn user(number: u64, seen: Timestamp) -> CensusUser {
    CensusUser {
        subject: subject(number),
        connection: "00000000-0000-4000-8000-000000000001".parse().unwrap(),
        name: format!("CORP\\person{number}"),
        unit: DistinguishedName::parse("OU=People,DC=corp,DC=example").ok(),
        policy: "00000000-0000-4000-8000-000000000002".parse().ok(),
        registration: if number.is_multiple_of(3) {
            CensusRegistration::Missing
        } else {
            CensusRegistration::Current
        },
        password_expires: number.is_multiple_of(2).then_some(seen),
        seen,
    }
}
