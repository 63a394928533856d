//! Fakes of a node's local resources: a vault with a fixed key, a manual clock, and randomness.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a fake that is wrong must stop the test")]

use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::*;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::{Span, Timestamp};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use ring::hmac;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use uuid::Uuid;
use zeroize::Zeroizing;

/// A fixed key, the first generation; nonces count up. It uses ring, which is fast in an unoptimised build too.
pub(crate) struct FakeVault(pub(super) AtomicU64);

impl FakeVault {
    fn key() -> LessSafeKey {
        LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &[7; 32]).unwrap())
    }

    fn bound(purpose: KeyPurpose, context: &[u8]) -> Vec<u8> {
        [format!("{purpose:?}|").as_bytes(), context].concat()
    }
}

impl Vault for FakeVault {
    fn seal(&self, purpose: KeyPurpose, context: &[u8], plaintext: &[u8]) -> Result<Sealed, VaultError> {
        let mut nonce = [0; 12];
        nonce[..8].copy_from_slice(&self.0.fetch_add(1, Ordering::Relaxed).to_be_bytes());
        let (aad, mut text) = (Aad::from(Self::bound(purpose, context)), plaintext.to_vec());
        Self::key().seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), aad, &mut text).unwrap();
        Ok(Sealed(Blob::from([&Sealed::header(1), nonce.as_slice(), &text].concat())))
    }

    fn open(
        &self,
        purpose: KeyPurpose,
        context: &[u8],
        sealed: &Sealed,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        let body = sealed.0.as_bytes().strip_prefix(&Sealed::header(1)).ok_or(VaultError::DoesNotOpen)?;
        let (nonce, text) = body.split_first_chunk::<12>().ok_or(VaultError::DoesNotOpen)?;
        let (aad, mut text) = (Aad::from(Self::bound(purpose, context)), text.to_vec());
        let clear = Self::key().open_in_place(Nonce::assume_unique_for_key(*nonce), aad, &mut text);
        clear.map(|clear| Zeroizing::new(clear.to_vec())).map_err(|_| VaultError::DoesNotOpen)
    }

    fn keyed_hash(&self, purpose: KeyPurpose, data: &[u8]) -> Result<KeyedHash, VaultError> {
        let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &[9; 32]), &Self::bound(purpose, data));
        Ok(KeyedHash(tag.as_ref().try_into().unwrap()))
    }
}

/// The vault of a node that holds no key.
pub(super) struct NoVault;

impl Vault for NoVault {
    fn seal(&self, _: KeyPurpose, _: &[u8], _: &[u8]) -> Result<Sealed, VaultError> {
        Err(VaultError::NoKey)
    }

    fn open(&self, _: KeyPurpose, _: &[u8], _: &Sealed) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        Err(VaultError::NoKey)
    }

    fn keyed_hash(&self, _: KeyPurpose, _: &[u8]) -> Result<KeyedHash, VaultError> {
        Err(VaultError::NoKey)
    }
}

/// A clock that moves only when a test moves it.
pub(crate) struct FakeClock(pub(super) AtomicU64);

impl FakeClock {
    pub(crate) fn forward(&self, span: Span) {
        self.0.fetch_add(span.0, Ordering::Relaxed);
    }

    pub(crate) fn back(&self, span: Span) {
        self.0.fetch_sub(span.0, Ordering::Relaxed);
    }
}

impl Clock for FakeClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::Relaxed))
    }
}

pub(super) struct RealEntropy;

impl Entropy for RealEntropy {
    fn fill(&self, buffer: &mut [u8]) {
        for chunk in buffer.chunks_mut(16) {
            chunk.copy_from_slice(&Uuid::new_v4().as_bytes()[..chunk.len()]);
        }
    }
}

/// The list of breached passwords. At first the node has no list.
#[derive(Default)]
pub(crate) struct FakeBreaches(pub(crate) Mutex<Option<Vec<&'static str>>>);

impl BreachList for FakeBreaches {
    fn contains(&self, password: &Password) -> Result<bool, BreachListError> {
        let list = self.0.lock().unwrap();
        let list = list.as_ref().ok_or_else(|| BreachListError("there is none".into()))?;
        Ok(list.contains(&password.expose()))
    }

    fn count_entries(&self) -> Result<u64, BreachListError> {
        let list = self.0.lock().unwrap();
        list.as_ref().map(|list| list.len() as u64).ok_or_else(|| BreachListError("there is none".into()))
    }
}
