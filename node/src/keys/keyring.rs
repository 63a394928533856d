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
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use chacha20poly1305::{XChaCha20Poly1305, XNonce};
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
    hash: SymmetricKey,
    data: BTreeMap<u32, SymmetricKey>,
    sealing: u32,
    /// The keys that were derived from `hash`. Deriving one takes longer than a keyed hash.
    hash_keys: Arc<ArcSwap<BTreeMap<KeyPurpose, SymmetricKey>>>,
}

/// The realm's keys, or nothing until this node has received them.
pub struct Keyring {
    entropy: Arc<dyn Entropy>,
    ring: ArcSwapOption<KeyMaterial>,
    /// Notified when keys from a wrap were accepted.
    arrivals: Notify,
}

impl std::fmt::Debug for Keyring {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Keyring(holds a key: {})", self.holds_key())
    }
}

impl Keyring {
    /// A key ring without keys: for a joining node, and permanently for a learner in the DMZ.
    #[must_use]
    pub fn empty(entropy: Arc<dyn Entropy>) -> Self {
        Self { entropy, ring: ArcSwapOption::empty(), arrivals: Notify::new() }
    }

    /// A key ring with new keys, whose data key has the first generation. Only for `init`.
    #[must_use]
    pub fn create(entropy: Arc<dyn Entropy>, realm: RealmId) -> Self {
        let data = BTreeMap::from([(1, draw(entropy.as_ref()))]);
        let ring =
            KeyMaterial { realm, hash: draw(entropy.as_ref()), data, sealing: 1, hash_keys: Arc::default() };
        Self { entropy, ring: ArcSwapOption::from_pointee(ring), arrivals: Notify::new() }
    }

    /// Whether this node has the realm's keys.
    #[must_use]
    pub fn holds_key(&self) -> bool {
        self.ring.load().is_some()
    }

    /// Takes the keys from a wrap for this node, and encrypts with the given one from now on.
    pub fn unwrap_from(
        &self,
        own: &WrapKey,
        realm: RealmId,
        wrap: &KeyWrap,
        sealing: u32,
    ) -> Result<(), VaultError> {
        let ring =
            KeyMaterial::parse(realm, &own.open(realm, wrap)?, sealing).ok_or(VaultError::DoesNotOpen)?;
        self.ring.store(Some(Arc::new(ring)));
        self.arrivals.notify_waiters();
        Ok(())
    }

    pub fn wrap_for(&self, public: &WrapPublicKey) -> Result<KeyWrap, VaultError> {
        self.ring()?.wrap_for(public, self.entropy.as_ref())
    }

    /// Wraps the keys and a new data key for these nodes. The new key is only in the wraps, not in this ring.
    pub fn wraps_with_new_key(
        &self,
        holders: &[(NodeId, WrapPublicKey)],
    ) -> Result<Vec<(NodeId, KeyWrap)>, VaultError> {
        let mut ring = KeyMaterial::clone(self.ring()?.as_ref());
        let generation = ring.newest().checked_add(1).ok_or(VaultError::NoKey)?;
        ring.data.insert(generation, draw(self.entropy.as_ref()));
        ring.wraps_for(holders, self.entropy.as_ref())
    }

    /// Wraps all keys except one for these nodes.
    pub fn wraps_without(
        &self,
        generation: u32,
        holders: &[(NodeId, WrapPublicKey)],
    ) -> Result<Vec<(NodeId, KeyWrap)>, VaultError> {
        let mut ring = KeyMaterial::clone(self.ring()?.as_ref());
        ring.data.remove(&generation);
        ring.wraps_for(holders, self.entropy.as_ref())
    }

    /// The newest generation in this ring.
    #[must_use]
    pub fn newest(&self) -> Option<u32> {
        self.ring.load().as_ref().map(|ring| ring.newest())
    }

    /// Waits until the newest generation in this ring is a different one.
    pub async fn moved_on_from(&self, generation: u32) {
        loop {
            let arrival = self.arrivals.notified();
            if self.newest() != Some(generation) {
                return;
            }
            arrival.await;
        }
    }

    fn ring(&self) -> Result<Arc<KeyMaterial>, VaultError> {
        self.ring.load_full().ok_or(VaultError::NoKey)
    }
}

fn draw(entropy: &dyn Entropy) -> SymmetricKey {
    let mut key = Zeroizing::new([0; 32]);
    entropy.fill(key.as_mut_slice());
    key
}

impl KeyMaterial {
    fn newest(&self) -> u32 {
        self.data.last_key_value().map_or(self.sealing, |(generation, _)| *generation)
    }

    /// The bytes to wrap: the hash key, then each data key after its generation (4 bytes, big-endian), in ascending
    /// order.
    fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        // The capacity is sufficient from the start, because growing would leave a copy in memory.
        let mut bytes = Zeroizing::new(Vec::with_capacity(32 + 36 * self.data.len()));
        bytes.extend_from_slice(self.hash.as_slice());
        for (generation, key) in &self.data {
            bytes.extend_from_slice(&generation.to_be_bytes());
            bytes.extend_from_slice(key.as_slice());
        }
        bytes
    }

    fn parse(realm: RealmId, bytes: &[u8], sealing: u32) -> Option<Self> {
        let (hash, mut rest) = bytes.split_first_chunk::<32>()?;
        let mut data = BTreeMap::new();
        while let Some((generation, after)) = rest.split_first_chunk::<4>() {
            let (key, after) = after.split_first_chunk::<32>()?;
            data.insert(u32::from_be_bytes(*generation), Zeroizing::new(*key));
            rest = after;
        }
        let whole = rest.is_empty() && data.contains_key(&sealing);
        whole.then_some(Self { realm, hash: Zeroizing::new(*hash), data, sealing, hash_keys: Arc::default() })
    }

    fn wrap_for(&self, public: &WrapPublicKey, entropy: &dyn Entropy) -> Result<KeyWrap, VaultError> {
        public.seal(self.realm, self.newest(), &self.to_bytes(), entropy)
    }

    fn wraps_for(
        &self,
        holders: &[(NodeId, WrapPublicKey)],
        entropy: &dyn Entropy,
    ) -> Result<Vec<(NodeId, KeyWrap)>, VaultError> {
        holders.iter().map(|(node, public)| Ok((*node, self.wrap_for(public, entropy)?))).collect()
    }

    /// Derives the key of one purpose.
    fn subkey(&self, key: &SymmetricKey, purpose: KeyPurpose) -> SymmetricKey {
        let mut out = Zeroizing::new([0; 32]);
        let hkdf = Hkdf::<Sha256>::new(Some(self.realm.0.as_bytes()), key.as_slice());
        // HKDF-SHA-256 gives up to 8,160 bytes, so 32 bytes cannot fail.
        let expanded = hkdf.expand(label(purpose), out.as_mut_slice());
        debug_assert!(expanded.is_ok());
        out
    }

    fn hash_key(&self, purpose: KeyPurpose) -> SymmetricKey {
        if let Some(known) = self.hash_keys.load().get(&purpose) {
            return known.clone();
        }
        let key = self.subkey(&self.hash, purpose);
        self.hash_keys.rcu(|known| {
            let mut known = BTreeMap::clone(known);
            known.insert(purpose, key.clone());
            known
        });
        key
    }

    fn cipher(&self, generation: u32, purpose: KeyPurpose) -> Option<XChaCha20Poly1305> {
        let key = self.data.get(&generation)?;
        Some(XChaCha20Poly1305::new(self.subkey(key, purpose).as_slice().into()))
    }
}

/// The label in the key derivation. Changing one would make all existing values unreadable.
fn label(purpose: KeyPurpose) -> &'static [u8] {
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
fn associated(header: &[u8], purpose: KeyPurpose, context: &[u8]) -> Vec<u8> {
    [header, label(purpose), b"\0", context].concat()
}

impl Vault for Keyring {
    fn seal(&self, purpose: KeyPurpose, context: &[u8], clear: &[u8]) -> Result<Sealed, VaultError> {
        let ring = self.ring()?;
        let mut nonce = [0; NONCE_LEN];
        self.entropy.fill(&mut nonce);
        let header = Sealed::header(ring.sealing);
        let aad = associated(&header, purpose, context);
        let payload = Payload { msg: clear, aad: &aad };
        let cipher = ring.cipher(ring.sealing, purpose).ok_or(VaultError::NoKey)?;
        // XChaCha20-Poly1305 refuses only messages beyond 256 GiB.
        let sealed = cipher.encrypt(XNonce::from_slice(&nonce), payload);
        let sealed = sealed.map_err(|_| VaultError::DoesNotOpen)?;
        Ok(Sealed(Blob::from([header.as_slice(), &nonce, &sealed].concat())))
    }

    fn open(
        &self,
        purpose: KeyPurpose,
        context: &[u8],
        sealed: &Sealed,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        let ring = self.ring()?;
        let bytes = sealed.0.as_bytes();
        let generation = sealed.generation().ok_or(VaultError::DoesNotOpen)?;
        let cipher = ring.cipher(generation, purpose).ok_or(VaultError::DoesNotOpen)?;
        let (header, rest) = bytes.split_at_checked(HEADER_LEN - NONCE_LEN).ok_or(VaultError::DoesNotOpen)?;
        let (nonce, ciphertext) = rest.split_at_checked(NONCE_LEN).ok_or(VaultError::DoesNotOpen)?;
        let aad = associated(header, purpose, context);
        let payload = Payload { msg: ciphertext, aad: &aad };
        let clear = cipher.decrypt(XNonce::from_slice(nonce), payload);
        clear.map(Zeroizing::new).map_err(|_| VaultError::DoesNotOpen)
    }

    fn keyed_hash(&self, purpose: KeyPurpose, data: &[u8]) -> Result<KeyedHash, VaultError> {
        let ring = self.ring()?;
        let subkey = ring.hash_key(purpose);
        // HMAC takes a key of any length.
        let mut mac =
            <Hmac<Sha256> as Mac>::new_from_slice(subkey.as_slice()).map_err(|_| VaultError::NoKey)?;
        mac.update(data);
        Ok(KeyedHash(mac.finalize().into_bytes().into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::SystemEntropy;

    fn ring() -> Keyring {
        Keyring::create(Arc::new(SystemEntropy), RealmId(uuid::Uuid::from_u128(7)))
    }

    #[test]
    fn what_is_sealed_opens_only_for_its_purpose_and_context() {
        let ring = ring();
        let sealed = ring.seal(KeyPurpose::Profile, b"alice", b"clear text").unwrap();
        assert_eq!(ring.open(KeyPurpose::Profile, b"alice", &sealed).unwrap().as_slice(), b"clear text");
        assert_eq!(ring.open(KeyPurpose::Profile, b"bob", &sealed), Err(VaultError::DoesNotOpen));
        assert_eq!(ring.open(KeyPurpose::Session, b"alice", &sealed), Err(VaultError::DoesNotOpen));
        let another_realm_key = Keyring::create(Arc::new(SystemEntropy), RealmId(uuid::Uuid::from_u128(7)));
        assert_eq!(
            another_realm_key.open(KeyPurpose::Profile, b"alice", &sealed),
            Err(VaultError::DoesNotOpen)
        );
    }

    #[test]
    fn every_changed_or_missing_byte_is_noticed() {
        let ring = ring();
        let sealed = ring.seal(KeyPurpose::Session, b"", b"clear").unwrap();
        let bytes = sealed.0.as_bytes();
        assert!(!bytes.windows(5).any(|window| window == b"clear"));
        for at in 0..bytes.len() {
            let mut changed = bytes.to_vec();
            changed[at] ^= 1;
            for bad in [changed, bytes[..at].to_vec()] {
                let opened = ring.open(KeyPurpose::Session, b"", &Sealed(Blob::from(bad)));
                assert_eq!(opened, Err(VaultError::DoesNotOpen), "byte {at}");
            }
        }
    }

    #[test]
    fn equal_clear_texts_never_look_equal_and_keyed_hashes_differ_by_purpose() {
        let ring = ring();
        assert_ne!(
            ring.seal(KeyPurpose::Session, b"", b"x").unwrap(),
            ring.seal(KeyPurpose::Session, b"", b"x").unwrap()
        );
        let hash = |purpose| ring.keyed_hash(purpose, b"x").unwrap();
        assert_eq!(hash(KeyPurpose::Token), hash(KeyPurpose::Token));
        assert_ne!(hash(KeyPurpose::Token), hash(KeyPurpose::Subject));
    }

    #[test]
    fn a_wrap_opens_with_the_key_it_was_made_for_and_in_its_realm_only() {
        let ring = ring();
        let own = WrapKey::generate(&SystemEntropy);
        let other = WrapKey::generate(&SystemEntropy);
        let wrap = ring.wrap_for(&own.public()).unwrap();
        let sealed = ring.seal(KeyPurpose::Profile, b"", b"clear").unwrap();
        let joined = Keyring::empty(Arc::new(SystemEntropy));
        assert_eq!(joined.open(KeyPurpose::Profile, b"", &sealed), Err(VaultError::NoKey));
        let realm = RealmId(uuid::Uuid::from_u128(7));
        assert_eq!(joined.unwrap_from(&other, realm, &wrap, 1), Err(VaultError::DoesNotOpen));
        let elsewhere = RealmId(uuid::Uuid::from_u128(8));
        assert_eq!(joined.unwrap_from(&own, elsewhere, &wrap, 1), Err(VaultError::DoesNotOpen));
        joined.unwrap_from(&own, realm, &wrap, 1).unwrap();
        assert_eq!(joined.open(KeyPurpose::Profile, b"", &sealed).unwrap().as_slice(), b"clear");
        assert!(!format!("{joined:?} {own:?}").contains("bytes"));
    }

    #[test]
    fn a_new_key_seals_once_it_is_told_to_and_the_old_one_opens_until_it_is_gone() {
        let ring = ring();
        let realm = RealmId(uuid::Uuid::from_u128(7));
        let own = WrapKey::generate(&SystemEntropy);
        let holders = [(NodeId(1), own.public())];
        let old = ring.seal(KeyPurpose::Profile, b"", b"old").unwrap();
        let hash = ring.keyed_hash(KeyPurpose::Subject, b"alice").unwrap();

        let (_, wrap) = ring.wraps_with_new_key(&holders).unwrap().pop().unwrap();
        assert_eq!(wrap.generation, 2);
        ring.unwrap_from(&own, realm, &wrap, 1).unwrap();
        assert_eq!(ring.seal(KeyPurpose::Profile, b"", b"x").unwrap().generation(), Some(1));
        ring.unwrap_from(&own, realm, &wrap, 2).unwrap();
        let new = ring.seal(KeyPurpose::Profile, b"", b"new").unwrap();
        assert_eq!(new.generation(), Some(2));
        assert_eq!(ring.open(KeyPurpose::Profile, b"", &old).unwrap().as_slice(), b"old");
        assert_eq!(ring.keyed_hash(KeyPurpose::Subject, b"alice").unwrap(), hash);

        let (_, wrap) = ring.wraps_without(1, &holders).unwrap().pop().unwrap();
        assert_eq!(wrap.generation, 2);
        assert_eq!(ring.unwrap_from(&own, realm, &wrap, 1), Err(VaultError::DoesNotOpen));
        ring.unwrap_from(&own, realm, &wrap, 2).unwrap();
        assert_eq!(ring.open(KeyPurpose::Profile, b"", &old), Err(VaultError::DoesNotOpen));
        assert_eq!(ring.open(KeyPurpose::Profile, b"", &new).unwrap().as_slice(), b"new");
    }
}
