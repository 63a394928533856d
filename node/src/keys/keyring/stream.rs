//! Encrypts a sequence of messages for one wrap key: an HPKE context (RFC 9180, section 5.2). A message opens only in
//! its position, and only after all earlier ones were opened.
//!
//! A node verifies its new backup by reading its own messages, so the file needs no second recipient. That does not show
//! that anybody has the private key.

use super::wrap::{EntropyRng, KemEncappedKey, WrapKey, WrapPublicKey};
use hpke::aead::{AeadCtxR, AeadCtxS, ChaCha20Poly1305};
use hpke::kdf::HkdfSha256;
use hpke::kem::X25519HkdfSha256;
use hpke::{Deserializable, OpModeR, OpModeS, Serializable, setup_receiver, setup_sender_with_rng};
use passquorum_domain::ports::{Entropy, VaultError};
use zeroize::Zeroizing;

const TAG_LEN: usize = 16;

pub(crate) struct SealStream(AeadCtxS<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>);

pub(crate) struct OpenStream(OpenContext);

enum OpenContext {
    Recipient(AeadCtxR<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>),
    /// The library lets a sender only seal. But ChaCha20 is a stream cipher: one copy of the sender's context turns the
    /// ciphertext into clear text, and another must turn that into the same message. Their tags never leave this type.
    Sender {
        decrypt: Box<SealStream>,
        check: SealStream,
    },
}

/// Gives the same bytes at each call, and so the same ephemeral key.
struct EphemeralSeed(Zeroizing<[u8; 32]>);

impl Entropy for EphemeralSeed {
    fn fill(&self, buffer: &mut [u8]) {
        buffer.iter_mut().zip(self.0.iter().cycle()).for_each(|(byte, seed)| *byte = *seed);
    }
}

impl WrapPublicKey {
    /// Starts a stream. Both ends must use the same `info`. The caller sends the returned key to the other end in
    /// clear. With the [`OpenStream`] the sender can read its own messages.
    pub(crate) fn begin_stream(
        &self,
        info: &[u8],
        entropy: &dyn Entropy,
    ) -> Result<([u8; 32], SealStream, OpenStream), VaultError> {
        let mut seed = EphemeralSeed(Zeroizing::default());
        entropy.fill(seed.0.as_mut_slice());
        let (encapped, stream) = self.create_sender(info, &seed)?;
        let (_, decrypt) = self.create_sender(info, &seed)?;
        let (_, check) = self.create_sender(info, &seed)?;
        Ok((encapped, stream, OpenStream(OpenContext::Sender { decrypt: Box::new(decrypt), check })))
    }

    fn create_sender(
        &self,
        info: &[u8],
        entropy: &dyn Entropy,
    ) -> Result<([u8; 32], SealStream), VaultError> {
        let result = setup_sender_with_rng::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>(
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
        context.map(OpenContext::Recipient).map(OpenStream).map_err(|_| VaultError::DoesNotOpen)
    }
}

impl SealStream {
    pub(crate) fn seal(&mut self, plaintext: &[u8], aad: &[u8]) -> Result<Vec<u8>, VaultError> {
        self.0.seal(plaintext, aad).map_err(|_| VaultError::DoesNotOpen)
    }
}

impl OpenStream {
    pub(crate) fn open(&mut self, sealed: &[u8], aad: &[u8]) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        match &mut self.0 {
            OpenContext::Recipient(context) => {
                context.open(sealed, aad).map(Zeroizing::new).map_err(|_| VaultError::DoesNotOpen)
            }
            OpenContext::Sender { decrypt, check } => {
                let mut plaintext = Zeroizing::new(decrypt.seal(sealed, aad)?);
                plaintext.truncate(sealed.len().saturating_sub(TAG_LEN));
                let is_authentic = check.seal(&plaintext, aad)? == sealed;
                is_authentic.then_some(plaintext).ok_or(VaultError::DoesNotOpen)
            }
        }
    }
}
