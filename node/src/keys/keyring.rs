//! The realm's keys on this node, and the cryptography that uses them: implements [`Vault`].
//!
//! A ring contains the hash key and the data keys of all generations that are still in use. One of the data keys
//! encrypts new values. The ring is never written to a disk in clear. `init` generates it. It is wrapped for each
//! node that holds keys by HPKE (RFC 9180: X25519, HKDF-SHA-256, ChaCha20-Poly1305), and unwrapped here when the
//! replicated state delivers the wrap. HKDF-SHA-256 (RFC 5869) derives a separate key for each purpose, so that a
//! value for one purpose does not open for another. This module does not know where wraps come from or what is
//! encrypted.
//!
//! The hash key is never rotated. Lock counters, tickets and tokens are found by their keyed hashes, so a new hash
//! key would forget all locks and allow new guesses. An attacker who once had the hash key can recognise users and
//! addresses in a state that is stolen later, but cannot decrypt anything.

mod stream;
mod wrap;

pub(crate) use stream::{OpenStream, SealStream};
pub use wrap::{WrapKey, WrapPublicKey};

use arc_swap::{ArcSwap, ArcSwapOption};
use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use hkdf::Hkdf;
use hmac::{Hmac, Mac};
use passquorum_domain::ports::{Entropy, Vault, VaultError};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{KeyedHash, NodeId, RealmId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use sha2::Sha256;
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::sync::Notify;
use zeroize::Zeroizing;

/// The size of the nonce. A sealed value consists of [`Sealed::header`], the nonce and the ciphertext.
const NONCE_LEN: usize = 24;
const HEADER_LEN: usize = 5 + NONCE_LEN;

type SymmetricKey = Zeroizing<[u8; 32]>;

/// The keys of a realm. They are wiped from memory when they are dropped.
#[derive(Clone)]
struct KeyMaterial {
    realm: RealmId,
    root_hash_key: SymmetricKey,
    data_keys: BTreeMap<u32, SymmetricKey>,
    active_generation: u32,
    /// The keys that were derived from `hash`. Deriving one takes longer than a keyed hash.
    hash_keys: Arc<ArcSwap<BTreeMap<KeyPurpose, SymmetricKey>>>,
}

/// The realm's keys, or nothing until this node has received them.
pub struct Keyring {
    entropy: Arc<dyn Entropy>,
    material: ArcSwapOption<KeyMaterial>,
    /// Notified when keys from a wrap were accepted.
    keys_changed: Notify,
}

impl std::fmt::Debug for Keyring {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Keyring(holds a key: {})", self.has_keys())
    }
}

impl Keyring {
    /// A key ring without keys: for a joining node, and permanently for a learner in the DMZ.
    #[must_use]
    pub fn empty(entropy: Arc<dyn Entropy>) -> Self {
        Self { entropy, material: ArcSwapOption::empty(), keys_changed: Notify::new() }
    }

    /// A key ring with new keys, whose data key has the first generation. Only for `init`.
    #[must_use]
    pub fn create(entropy: Arc<dyn Entropy>, realm: RealmId) -> Self {
        let data_keys = BTreeMap::from([(1, generate_key(entropy.as_ref()))]);
        let material = KeyMaterial {
            realm,
            root_hash_key: generate_key(entropy.as_ref()),
            data_keys,
            active_generation: 1,
            hash_keys: Arc::default(),
        };
        Self { entropy, material: ArcSwapOption::from_pointee(material), keys_changed: Notify::new() }
    }

    /// Whether this node has the realm's keys.
    #[must_use]
    pub fn has_keys(&self) -> bool {
        self.material.load().is_some()
    }

    /// Takes the keys from a wrap for this node, and encrypts with the given one from now on.
    pub fn load_wrap(
        &self,
        wrap_key: &WrapKey,
        realm: RealmId,
        wrap: &KeyWrap,
        active_generation: u32,
    ) -> Result<(), VaultError> {
        let material = KeyMaterial::parse(realm, &wrap_key.open(realm, wrap)?, active_generation)
            .ok_or(VaultError::DoesNotOpen)?;
        self.material.store(Some(Arc::new(material)));
        self.keys_changed.notify_waiters();
        Ok(())
    }

    pub fn wrap_for(&self, public_key: &WrapPublicKey) -> Result<KeyWrap, VaultError> {
        self.material()?.wrap_for(public_key, self.entropy.as_ref())
    }

    /// Wraps the keys and a new data key for these nodes. The new key is only in the wraps, not in this ring.
    pub fn wraps_with_new_key(
        &self,
        holders: &[(NodeId, WrapPublicKey)],
    ) -> Result<Vec<(NodeId, KeyWrap)>, VaultError> {
        let mut material = KeyMaterial::clone(self.material()?.as_ref());
        let generation = material.newest_generation().checked_add(1).ok_or(VaultError::NoKey)?;
        material.data_keys.insert(generation, generate_key(self.entropy.as_ref()));
        material.wraps_for(holders, self.entropy.as_ref())
    }

    /// Wraps all keys except one for these nodes.
    pub fn wraps_without(
        &self,
        generation: u32,
        holders: &[(NodeId, WrapPublicKey)],
    ) -> Result<Vec<(NodeId, KeyWrap)>, VaultError> {
        let mut material = KeyMaterial::clone(self.material()?.as_ref());
        material.data_keys.remove(&generation);
        material.wraps_for(holders, self.entropy.as_ref())
    }

    /// The newest generation in this ring.
    #[must_use]
    pub fn newest_generation(&self) -> Option<u32> {
        self.material.load().as_ref().map(|material| material.newest_generation())
    }

    /// Waits until the newest generation in this ring is a different one.
    pub async fn wait_for_generation_change(&self, generation: u32) {
        loop {
            let notified = self.keys_changed.notified();
            if self.newest_generation() != Some(generation) {
                return;
            }
            notified.await;
        }
    }

    fn material(&self) -> Result<Arc<KeyMaterial>, VaultError> {
        self.material.load_full().ok_or(VaultError::NoKey)
    }
}

fn generate_key(entropy: &dyn Entropy) -> SymmetricKey {
    let mut key = Zeroizing::new([0; 32]);
    entropy.fill(key.as_mut_slice());
    key
}

impl KeyMaterial {
    fn newest_generation(&self) -> u32 {
        self.data_keys.last_key_value().map_or(self.active_generation, |(generation, _)| *generation)
    }

    /// The bytes to wrap: the hash key, then each data key after its generation (4 bytes, big-endian), in ascending
    /// order.
    fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        // The capacity is sufficient from the start, because growing would leave a copy in memory.
        let mut bytes = Zeroizing::new(Vec::with_capacity(32 + 36 * self.data_keys.len()));
        bytes.extend_from_slice(self.root_hash_key.as_slice());
        for (generation, key) in &self.data_keys {
            bytes.extend_from_slice(&generation.to_be_bytes());
            bytes.extend_from_slice(key.as_slice());
        }
        bytes
    }

    fn parse(realm: RealmId, bytes: &[u8], active_generation: u32) -> Option<Self> {
        let (hash, mut rest) = bytes.split_first_chunk::<32>()?;
        let mut data_keys = BTreeMap::new();
        while let Some((generation, after)) = rest.split_first_chunk::<4>() {
            let (key, after) = after.split_first_chunk::<32>()?;
            data_keys.insert(u32::from_be_bytes(*generation), Zeroizing::new(*key));
            rest = after;
        }
        let is_valid = rest.is_empty() && data_keys.contains_key(&active_generation);
        is_valid.then_some(Self {
            realm,
            root_hash_key: Zeroizing::new(*hash),
            data_keys,
            active_generation,
            hash_keys: Arc::default(),
        })
    }

    fn wrap_for(&self, public_key: &WrapPublicKey, entropy: &dyn Entropy) -> Result<KeyWrap, VaultError> {
        public_key.seal(self.realm, self.newest_generation(), &self.to_bytes(), entropy)
    }

    fn wraps_for(
        &self,
        holders: &[(NodeId, WrapPublicKey)],
        entropy: &dyn Entropy,
    ) -> Result<Vec<(NodeId, KeyWrap)>, VaultError> {
        holders.iter().map(|(node, public_key)| Ok((*node, self.wrap_for(public_key, entropy)?))).collect()
    }

    /// Derives the key of one purpose.
    fn derive_subkey(&self, key: &SymmetricKey, purpose: KeyPurpose) -> SymmetricKey {
        let mut out = Zeroizing::new([0; 32]);
        let hkdf = Hkdf::<Sha256>::new(Some(self.realm.0.as_bytes()), key.as_slice());
        // HKDF-SHA-256 gives up to 8,160 bytes, so 32 bytes cannot fail.
        let expanded = hkdf.expand(kdf_label(purpose), out.as_mut_slice());
        debug_assert!(expanded.is_ok());
        out
    }

    fn hash_key(&self, purpose: KeyPurpose) -> SymmetricKey {
        if let Some(cached) = self.hash_keys.load().get(&purpose) {
            return cached.clone();
        }
        let key = self.derive_subkey(&self.root_hash_key, purpose);
        self.hash_keys.rcu(|cached| {
            let mut cached = BTreeMap::clone(cached);
            cached.insert(purpose, key.clone());
            cached
        });
        key
    }

    fn cipher(&self, generation: u32, purpose: KeyPurpose) -> Option<XChaCha20Poly1305> {
        let key = self.data_keys.get(&generation)?;
        Some(XChaCha20Poly1305::new((&*self.derive_subkey(key, purpose)).into()))
    }
}

/// The label in the key derivation. Changing one would make all existing values unreadable.
fn kdf_label(purpose: KeyPurpose) -> &'static [u8] {
    match purpose {
        KeyPurpose::Profile => b"passquorum/1/profile",
        KeyPurpose::ServiceAccount => b"passquorum/1/service-account",
        KeyPurpose::AuthorityKey => b"passquorum/1/authority-key",
        KeyPurpose::Session => b"passquorum/1/session",
        KeyPurpose::AuditDetail => b"passquorum/1/audit-detail",
        KeyPurpose::Subject => b"passquorum/1/subject",
        KeyPurpose::Source => b"passquorum/1/source",
        KeyPurpose::Token => b"passquorum/1/token",
        KeyPurpose::Idempotency => b"passquorum/1/idempotency",
        KeyPurpose::Passcode => b"passquorum/1/passcode",
        KeyPurpose::Mail => b"passquorum/1/mail",
        KeyPurpose::MailAccount => b"passquorum/1/mail-account",
        KeyPurpose::KeptAnswer => b"passquorum/1/kept-answer",
        KeyPurpose::MailCode => b"passquorum/1/mail-code",
        KeyPurpose::Webhook => b"passquorum/1/webhook",
        KeyPurpose::Credential => b"passquorum/1/credential",
        KeyPurpose::Exchange => b"passquorum/1/exchange",
        KeyPurpose::ServiceSecret => b"passquorum/1/service-secret",
        KeyPurpose::EarlierPassword => b"passquorum/1/earlier-password",
        KeyPurpose::OfflineKey => b"passquorum/1/offline-key",
        KeyPurpose::OfflineResponse => b"passquorum/1/offline-response",
        KeyPurpose::History => b"passquorum/1/history",
        KeyPurpose::BulkUsers => b"passquorum/1/bulk-users",
    }
}

/// Binds a sealed value to its header, purpose and context.
fn associated_data(header: &[u8], purpose: KeyPurpose, context: &[u8]) -> Vec<u8> {
    [header, kdf_label(purpose), b"\0", context].concat()
}

impl Vault for Keyring {
    fn seal(&self, purpose: KeyPurpose, context: &[u8], plaintext: &[u8]) -> Result<Sealed, VaultError> {
        let material = self.material()?;
        let mut nonce = [0; NONCE_LEN];
        self.entropy.fill(&mut nonce);
        let header = Sealed::header(material.active_generation);
        let aad = associated_data(&header, purpose, context);
        let payload = Payload { msg: plaintext, aad: &aad };
        let cipher = material.cipher(material.active_generation, purpose).ok_or(VaultError::NoKey)?;
        // XChaCha20-Poly1305 refuses only messages beyond 256 GiB.
        let sealed = cipher.encrypt(&nonce.into(), payload);
        let sealed = sealed.map_err(|_| VaultError::DoesNotOpen)?;
        Ok(Sealed(Blob::from([header.as_slice(), &nonce, &sealed].concat())))
    }

    fn open(
        &self,
        purpose: KeyPurpose,
        context: &[u8],
        sealed: &Sealed,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        let material = self.material()?;
        let bytes = sealed.0.as_bytes();
        let generation = sealed.generation().ok_or(VaultError::DoesNotOpen)?;
        let cipher = material.cipher(generation, purpose).ok_or(VaultError::DoesNotOpen)?;
        let (header, rest) = bytes.split_at_checked(HEADER_LEN - NONCE_LEN).ok_or(VaultError::DoesNotOpen)?;
        let (nonce, ciphertext) = rest.split_first_chunk::<NONCE_LEN>().ok_or(VaultError::DoesNotOpen)?;
        let aad = associated_data(header, purpose, context);
        let payload = Payload { msg: ciphertext, aad: &aad };
        let plaintext = cipher.decrypt(nonce.into(), payload);
        plaintext.map(Zeroizing::new).map_err(|_| VaultError::DoesNotOpen)
    }

    fn keyed_hash(&self, purpose: KeyPurpose, data: &[u8]) -> Result<KeyedHash, VaultError> {
        let material = self.material()?;
        let subkey = material.hash_key(purpose);
        // HMAC takes a key of any length.
        let mut mac = Hmac::<Sha256>::new_from_slice(subkey.as_slice()).map_err(|_| VaultError::NoKey)?;
        mac.update(data);
        Ok(KeyedHash(mac.finalize().into_bytes().into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::SystemEntropy;

    fn material() -> Keyring {
        Keyring::create(Arc::new(SystemEntropy), RealmId(uuid::Uuid::from_u128(7)))
    }

    #[test]
    fn sealed_value_is_bound_to_purpose_and_context() {
        let material = material();
        let sealed = material.seal(KeyPurpose::Profile, b"alice", b"clear text").unwrap();
        assert_eq!(material.open(KeyPurpose::Profile, b"alice", &sealed).unwrap().as_slice(), b"clear text");
        assert_eq!(material.open(KeyPurpose::Profile, b"bob", &sealed), Err(VaultError::DoesNotOpen));
        assert_eq!(material.open(KeyPurpose::Session, b"alice", &sealed), Err(VaultError::DoesNotOpen));
        let another_realm_key = Keyring::create(Arc::new(SystemEntropy), RealmId(uuid::Uuid::from_u128(7)));
        assert_eq!(
            another_realm_key.open(KeyPurpose::Profile, b"alice", &sealed),
            Err(VaultError::DoesNotOpen)
        );
    }

    #[test]
    fn every_changed_or_missing_byte_is_noticed() {
        let material = material();
        let sealed = material.seal(KeyPurpose::Session, b"", b"clear").unwrap();
        let bytes = sealed.0.as_bytes();
        assert!(!bytes.windows(5).any(|window| window == b"clear"));
        for at in 0..bytes.len() {
            let mut changed = bytes.to_vec();
            changed[at] ^= 1;
            for bad in [changed, bytes[..at].to_vec()] {
                let opened = material.open(KeyPurpose::Session, b"", &Sealed(Blob::from(bad)));
                assert_eq!(opened, Err(VaultError::DoesNotOpen), "byte {at}");
            }
        }
    }

    #[test]
    fn equal_clear_texts_never_look_equal_and_keyed_hashes_differ_by_purpose() {
        let material = material();
        assert_ne!(
            material.seal(KeyPurpose::Session, b"", b"x").unwrap(),
            material.seal(KeyPurpose::Session, b"", b"x").unwrap()
        );
        let hash = |purpose| material.keyed_hash(purpose, b"x").unwrap();
        assert_eq!(hash(KeyPurpose::Token), hash(KeyPurpose::Token));
        assert_ne!(hash(KeyPurpose::Token), hash(KeyPurpose::Subject));
    }

    #[test]
    fn a_wrap_opens_with_the_key_it_was_made_for_and_in_its_realm_only() {
        let material = material();
        let wrap_key = WrapKey::generate(&SystemEntropy);
        let other = WrapKey::generate(&SystemEntropy);
        let wrap = material.wrap_for(&wrap_key.public_key()).unwrap();
        let sealed = material.seal(KeyPurpose::Profile, b"", b"clear").unwrap();
        let joined = Keyring::empty(Arc::new(SystemEntropy));
        assert_eq!(joined.open(KeyPurpose::Profile, b"", &sealed), Err(VaultError::NoKey));
        let realm = RealmId(uuid::Uuid::from_u128(7));
        assert_eq!(joined.load_wrap(&other, realm, &wrap, 1), Err(VaultError::DoesNotOpen));
        let elsewhere = RealmId(uuid::Uuid::from_u128(8));
        assert_eq!(joined.load_wrap(&wrap_key, elsewhere, &wrap, 1), Err(VaultError::DoesNotOpen));
        joined.load_wrap(&wrap_key, realm, &wrap, 1).unwrap();
        assert_eq!(joined.open(KeyPurpose::Profile, b"", &sealed).unwrap().as_slice(), b"clear");
        assert!(!format!("{joined:?} {wrap_key:?}").contains("bytes"));
    }

    #[test]
    fn key_rotation_keeps_the_old_key_until_removal() {
        let material = material();
        let realm = RealmId(uuid::Uuid::from_u128(7));
        let wrap_key = WrapKey::generate(&SystemEntropy);
        let holders = [(NodeId(1), wrap_key.public_key())];
        let old = material.seal(KeyPurpose::Profile, b"", b"old").unwrap();
        let hash = material.keyed_hash(KeyPurpose::Subject, b"alice").unwrap();

        let (_, wrap) = material.wraps_with_new_key(&holders).unwrap().pop().unwrap();
        assert_eq!(wrap.generation, 2);
        material.load_wrap(&wrap_key, realm, &wrap, 1).unwrap();
        assert_eq!(material.seal(KeyPurpose::Profile, b"", b"x").unwrap().generation(), Some(1));
        material.load_wrap(&wrap_key, realm, &wrap, 2).unwrap();
        let new = material.seal(KeyPurpose::Profile, b"", b"new").unwrap();
        assert_eq!(new.generation(), Some(2));
        assert_eq!(material.open(KeyPurpose::Profile, b"", &old).unwrap().as_slice(), b"old");
        assert_eq!(material.keyed_hash(KeyPurpose::Subject, b"alice").unwrap(), hash);

        let (_, wrap) = material.wraps_without(1, &holders).unwrap().pop().unwrap();
        assert_eq!(wrap.generation, 2);
        assert_eq!(material.load_wrap(&wrap_key, realm, &wrap, 1), Err(VaultError::DoesNotOpen));
        material.load_wrap(&wrap_key, realm, &wrap, 2).unwrap();
        assert_eq!(material.open(KeyPurpose::Profile, b"", &old), Err(VaultError::DoesNotOpen));
        assert_eq!(material.open(KeyPurpose::Profile, b"", &new).unwrap().as_slice(), b"new");
    }
}
