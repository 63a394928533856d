//! Signs and encrypts messages with extended session security and key exchange (MS-NLMP 3.4).

use crate::RpcError;
use hmac::digest::Key as HmacKey;
use hmac::{Hmac, Mac};
use md5::{Digest as _, Md5};
use rc4::{KeyInit as _, Rc4, StreamCipher as _};
use subtle::ConstantTimeEq as _;
use zeroize::{Zeroize as _, Zeroizing};

pub(crate) const SIGNATURE_LENGTH: usize = 16;

pub(super) type NtlmKey = Zeroizing<[u8; 16]>;

pub(super) fn hmac_md5(key: &NtlmKey, parts: &[&[u8]]) -> NtlmKey {
    // HMAC pads a short key with zeros. With the padded key, its constructor cannot fail.
    let mut block = HmacKey::<Hmac<Md5>>::default();
    block.iter_mut().zip(key.iter()).for_each(|(to, from)| *to = *from);
    let mut mac = Hmac::<Md5>::new(&block);
    block.as_mut_slice().zeroize();
    parts.iter().for_each(|part| mac.update(part));
    NtlmKey::new(mac.finalize().into_bytes().into())
}

fn rc4(key: &NtlmKey) -> Rc4 {
    // RC4 repeats its key. Doubled, the key has the length for which the constructor cannot fail.
    let mut doubled = Zeroizing::new([0; 32]);
    doubled.iter_mut().zip(key.iter().cycle()).for_each(|(to, from)| *to = *from);
    Rc4::new((&*doubled).into())
}

pub(super) fn encrypt_key(wrapping_key: &NtlmKey, key: &NtlmKey) -> [u8; 16] {
    let mut encrypted = **key;
    rc4(wrapping_key).apply_keystream(&mut encrypted);
    encrypted
}

/// The keys and the message counter of one direction.
struct CipherState {
    signing_key: NtlmKey,
    cipher: Rc4,
    sequence: u32,
}

impl CipherState {
    fn new(session_key: &NtlmKey, direction: &str) -> Self {
        let derive = |purpose| {
            let constant = format!("session key to {direction} {purpose} key magic constant\0");
            NtlmKey::new(Md5::new().chain_update(session_key).chain_update(constant).finalize().into())
        };
        Self { signing_key: derive("signing"), cipher: rc4(&derive("sealing")), sequence: 0 }
    }

    fn checksum(&self, [before, plain, after]: [&[u8]; 3]) -> NtlmKey {
        hmac_md5(&self.signing_key, &[&self.sequence.to_le_bytes(), before, plain, after])
    }

    /// The checksum takes the key stream that follows the message's.
    fn signature(&mut self, checksum: &NtlmKey) -> Vec<u8> {
        let mut checksum: Vec<u8> = checksum.iter().copied().take(8).collect();
        self.cipher.apply_keystream(&mut checksum);
        let signature = [[1, 0, 0, 0].as_slice(), &checksum, &self.sequence.to_le_bytes()].concat();
        self.sequence = self.sequence.wrapping_add(1);
        signature
    }
}

pub(crate) struct NtlmSession {
    sending: CipherState,
    receiving: CipherState,
}

impl NtlmSession {
    pub(super) fn new(key: &NtlmKey) -> Self {
        Self {
            sending: CipherState::new(key, "client-to-server"),
            receiving: CipherState::new(key, "server-to-client"),
        }
    }

    /// Encrypts `body` and returns a signature, which also covers what stands before and after it.
    pub(crate) fn seal(&mut self, before: &[u8], body: &mut [u8], after: &[u8]) -> Vec<u8> {
        let checksum = self.sending.checksum([before, body, after]);
        self.sending.cipher.apply_keystream(body);
        self.sending.signature(&checksum)
    }

    /// Decrypts `body` and checks the server's signature.
    pub(crate) fn unseal(
        &mut self,
        before: &[u8],
        body: &mut [u8],
        after: &[u8],
        signature: &[u8],
    ) -> Result<(), RpcError> {
        self.receiving.cipher.apply_keystream(body);
        let checksum = self.receiving.checksum([before, body, after]);
        let is_valid = self.receiving.signature(&checksum).ct_eq(signature);
        if is_valid.into() { Ok(()) } else { Err(RpcError::BadSignature) }
    }
}
