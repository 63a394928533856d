//! Wraps the realm's keys for one node: HPKE in base mode (RFC 9180). The info string binds a wrap to its realm, and
//! the associated data binds it to its generation. A wrap consists of the encapsulated key (32 bytes) and the
//! ciphertext.

use hpke::aead::ChaCha20Poly1305;
use hpke::kdf::HkdfSha256;
use hpke::kem::X25519HkdfSha256;
use hpke::rand_core::{Infallible, TryCryptoRng, TryRng, utils};
use hpke::{
    Deserializable, Kem, OpModeR, OpModeS, Serializable, single_shot_open, single_shot_seal_with_rng,
};
use passquorum_domain::ports::{Entropy, VaultError};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::RealmId;
use zeroize::Zeroizing;

type KemPrivateKey = <X25519HkdfSha256 as Kem>::PrivateKey;
type KemPublicKey = <X25519HkdfSha256 as Kem>::PublicKey;
pub(super) type KemEncappedKey = <X25519HkdfSha256 as Kem>::EncappedKey;

/// A node's X25519 private key. Its file is `keys/wrap.key`.
pub struct WrapKey(pub(super) KemPrivateKey);

impl std::fmt::Debug for WrapKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("WrapKey(..)")
    }
}

/// A node's X25519 public key, as in the registry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrapPublicKey(pub(super) KemPublicKey);

impl WrapKey {
    #[must_use]
    pub fn generate(entropy: &dyn Entropy) -> Self {
        let mut material = Zeroizing::new([0; 32]);
        entropy.fill(material.as_mut_slice());
        Self::derive(&material)
    }

    /// Derives the key from this secret material.
    #[must_use]
    pub(crate) fn derive(material: &Zeroizing<[u8; 32]>) -> Self {
        Self(X25519HkdfSha256::derive_keypair(material.as_slice()).0)
    }

    /// Reads the 32 bytes of [`WrapKey::to_bytes`].
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        KemPrivateKey::from_bytes(bytes).ok().map(Self)
    }

    /// The key, only to be written into its file.
    #[must_use]
    pub fn to_bytes(&self) -> Zeroizing<[u8; 32]> {
        Zeroizing::new(self.0.to_bytes().into())
    }

    #[must_use]
    pub fn public_key(&self) -> WrapPublicKey {
        WrapPublicKey(X25519HkdfSha256::sk_to_pk(&self.0))
    }

    pub(super) fn open(&self, realm: RealmId, wrap: &KeyWrap) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        let bytes = wrap.wrapped.as_bytes();
        let (encapped, ciphertext) = bytes.split_at_checked(32).ok_or(VaultError::DoesNotOpen)?;
        let encapped = KemEncappedKey::from_bytes(encapped).map_err(|_| VaultError::DoesNotOpen)?;
        let plaintext = single_shot_open::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>(
            &OpModeR::Base,
            &self.0,
            &encapped,
            &hpke_info(realm),
            ciphertext,
            &wrap.generation.to_be_bytes(),
        );
        plaintext.map(Zeroizing::new).map_err(|_| VaultError::DoesNotOpen)
    }
}

impl WrapPublicKey {
    /// Reads a public key from the registry or from a joining node. `None` if it is not a usable point.
    #[must_use]
    pub fn from_bytes(bytes: &[u8; 32]) -> Option<Self> {
        KemPublicKey::from_bytes(bytes).ok().map(Self)
    }

    #[must_use]
    pub fn to_bytes(&self) -> [u8; 32] {
        self.0.to_bytes().into()
    }

    pub(super) fn seal(
        &self,
        realm: RealmId,
        generation: u32,
        keys: &[u8],
        entropy: &dyn Entropy,
    ) -> Result<KeyWrap, VaultError> {
        let sealed = single_shot_seal_with_rng::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>(
            &OpModeS::Base,
            &self.0,
            &hpke_info(realm),
            keys,
            &generation.to_be_bytes(),
            &mut EntropyRng(entropy),
        );
        // This fails only for a public key of small order, which gives an all-zero shared secret.
        let (encapped, ciphertext) = sealed.map_err(|_| VaultError::DoesNotOpen)?;
        let mut wrapped = encapped.to_bytes().to_vec();
        wrapped.extend_from_slice(&ciphertext);
        Ok(KeyWrap { generation, wrapped: Blob::from(wrapped) })
    }
}

fn hpke_info(realm: RealmId) -> Vec<u8> {
    [b"passquorum/1/realm-key/".as_slice(), realm.0.as_bytes()].concat()
}

/// Adapts the injected randomness to the HPKE library.
pub(super) struct EntropyRng<'a>(pub(super) &'a dyn Entropy);

impl TryRng for EntropyRng<'_> {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_fill_bytes(&mut self, buffer: &mut [u8]) -> Result<(), Infallible> {
        self.0.fill(buffer);
        Ok(())
    }
}

impl TryCryptoRng for EntropyRng<'_> {}
