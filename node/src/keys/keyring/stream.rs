//! Encrypts a sequence of messages for one wrap key: an HPKE context (RFC 9180, section 5.2). A message opens only in
//! its position, and only after all earlier ones were opened.

use super::wrap::{EntropyRng, KemEncappedKey, WrapKey, WrapPublicKey};
use hpke::aead::{AeadCtxR, AeadCtxS, ChaCha20Poly1305};
use hpke::kdf::HkdfSha256;
use hpke::kem::X25519HkdfSha256;
use hpke::{Deserializable, OpModeR, OpModeS, Serializable, setup_receiver, setup_sender};
use passquorum_domain::ports::{Entropy, VaultError};
use zeroize::Zeroizing;

pub(crate) struct SealStream(AeadCtxS<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>);

pub(crate) struct OpenStream(AeadCtxR<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>);

impl WrapPublicKey {
    /// Starts a stream. Both ends must use the same `info`. The caller sends the returned key to the other end in
    /// clear.
    pub(crate) fn begin_stream(
        &self,
        info: &[u8],
        entropy: &dyn Entropy,
    ) -> Result<([u8; 32], SealStream), VaultError> {
        let result = setup_sender::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256, _>(
            &OpModeS::Base,
            &self.0,
            info,
            &mut EntropyRng(entropy),
        );
        // This fails only for a public key of small order, which gives an all-zero shared secret.
        let (encapped, context) = result.map_err(|_| VaultError::DoesNotOpen)?;
        Ok((encapped.to_bytes().into(), SealStream(context)))
    }
}

impl WrapKey {
    /// The other end of [`WrapPublicKey::begin_stream`].
    pub(crate) fn open_stream(&self, info: &[u8], encapped: &[u8; 32]) -> Result<OpenStream, VaultError> {
        let encapped = KemEncappedKey::from_bytes(encapped).map_err(|_| VaultError::DoesNotOpen)?;
        let context = setup_receiver(&OpModeR::Base, &self.0, &encapped, info);
        context.map(OpenStream).map_err(|_| VaultError::DoesNotOpen)
    }
}

impl SealStream {
    pub(crate) fn seal(&mut self, plaintext: &[u8], aad: &[u8]) -> Result<Vec<u8>, VaultError> {
        self.0.seal(plaintext, aad).map_err(|_| VaultError::DoesNotOpen)
    }
}

impl OpenStream {
    pub(crate) fn open(&mut self, sealed: &[u8], aad: &[u8]) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        self.0.open(sealed, aad).map(Zeroizing::new).map_err(|_| VaultError::DoesNotOpen)
    }
}
