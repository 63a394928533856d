//! Asks a controller whether a password is an account's current one, by the first exchange of a logon (RFC 4120, 3.1). Unlike a bind,
//! that takes no earlier password.
//!
//! The ticket is for the service that changes passwords, which is also issued for an expired one. It is never used.

use super::der::{
    self, APPLICATION_CLASS, BIT_STRING, DerFields, INTEGER, OCTET_STRING, SEQUENCE, encode_fields,
    encode_text, encode_time, encode_value,
};
use super::{EncryptedData, cipher_suite};
use passquorum_domain::types::utc;
use picky_krb::crypto::CipherSuite;
use zeroize::Zeroizing;

const AS_REQUEST_TAG: u8 = 10;
const AS_REPLY_TAG: u8 = 11;
const ERROR_TAG: u8 = 30;
const PREAUTH_FAILED: &[u8] = &[24];
const ENC_TIMESTAMP: &[u8] = &[2];
const ETYPE_INFO2: &[u8] = &[19];
const PAC_REQUEST: &[u8] = &[0, 128];
const KEY_USAGE_TIMESTAMP: i32 = 1;
const KEY_USAGE_REPLY: i32 = 3;
const BOOLEAN: u8 = 0x01;
const NO_END: &str = "20370913024805Z";

pub struct PasswordTest<'a> {
    /// The domain's DNS name in capitals.
    pub realm: &'a str,
    pub account: &'a str,
    pub nonce: [u8; 3],
}

/// The request that proves a password, and the key that opens the answer to it.
pub struct PasswordProof {
    pub request: Vec<u8>,
    suite: CipherSuite,
    key: Zeroizing<Vec<u8>>,
}

impl PasswordTest<'_> {
    /// The request to which the controller answers with the account's salt and its own time.
    #[must_use]
    pub fn first_request(&self) -> Vec<u8> {
        self.encode_request(&[])
    }

    /// None if the answer to the first request names no AES key.
    #[must_use]
    pub fn prove(&self, answer: &[u8], password: &[u8]) -> Option<PasswordProof> {
        let error = DerFields::from_message(answer, ERROR_TAG)?;
        let hints = items(error.content(12, OCTET_STRING)?)
            .find(|hint| hint.content(1, INTEGER) == Some(ETYPE_INFO2))?;
        let (etype, suite, salt) = items(hints.content(2, OCTET_STRING)?).find_map(|key| {
            let etype = key.content(0, INTEGER)?;
            Some((etype, cipher_suite(etype).ok()?, key.text(1)?))
        })?;
        let key = Zeroizing::new(suite.cipher().generate_key_from_password(password, salt.as_bytes()).ok()?);
        let timestamp = encode_fields([(0, encode_time(&utc::strftime(error.time(4)?, "%Y%m%d%H%M%SZ")?))]);
        let sealed = suite.cipher().encrypt(&key, KEY_USAGE_TIMESTAMP, &timestamp).ok()?;
        let sealed =
            encode_fields([(0, encode_value(INTEGER, etype)), (2, encode_value(OCTET_STRING, &sealed))]);
        Some(PasswordProof { request: self.encode_request(&encode_hint(ENC_TIMESTAMP, &sealed)), suite, key })
    }

    fn encode_request(&self, proof: &[u8]) -> Vec<u8> {
        let integer = |bytes: &[u8]| encode_value(INTEGER, bytes);
        let name = |kind: u8, parts: &[&str]| {
            let parts: Vec<_> = parts.iter().copied().flat_map(encode_text).collect();
            encode_fields([(0, integer(&[kind])), (1, encode_value(SEQUENCE, &parts))])
        };
        let body = encode_fields([
            (0, encode_value(BIT_STRING, &[0; 5])),
            (1, name(1, &[self.account])),
            (2, encode_text(self.realm)),
            (3, name(2, &["kadmin", "changepw"])),
            (5, encode_time(NO_END)),
            (7, integer(&[[1].as_slice(), &self.nonce].concat())),
            (8, encode_value(SEQUENCE, &[integer(&[18]), integer(&[17])].concat())),
        ]);
        // Without the user's groups, the answer fits into a datagram.
        let without_pac = encode_hint(PAC_REQUEST, &encode_fields([(0, encode_value(BOOLEAN, &[0]))]));
        let hints = encode_value(SEQUENCE, &[proof, &without_pac].concat());
        let request =
            encode_fields([(1, integer(&[5])), (2, integer(&[AS_REQUEST_TAG])), (3, hints), (4, body)]);
        encode_value(APPLICATION_CLASS | AS_REQUEST_TAG, &request)
    }
}

impl PasswordProof {
    /// Whether the password is the current one. None if the answer does not say.
    #[must_use]
    pub fn judge(&self, answer: &[u8]) -> Option<bool> {
        if let Some(error) = DerFields::from_message(answer, ERROR_TAG) {
            return (error.content(6, INTEGER)? == PREAUTH_FAILED).then_some(false);
        }
        let sealed = EncryptedData::parse(DerFields::from_message(answer, AS_REPLY_TAG)?.fields(6)?)?;
        sealed.open(&self.suite, &self.key, KEY_USAGE_REPLY).map(|_| true)
    }
}

fn encode_hint(kind: &[u8], value: &[u8]) -> Vec<u8> {
    encode_fields([(1, encode_value(INTEGER, kind)), (2, encode_value(OCTET_STRING, value))])
}

/// The sequences in a sequence.
fn items(bytes: &[u8]) -> impl Iterator<Item = DerFields<'_>> {
    let mut rest = der::content(bytes, SEQUENCE).unwrap_or_default();
    std::iter::from_fn(move || {
        let item = DerFields::from_sequence(rest)?;
        rest = der::split_value(rest)?.2;
        Some(item)
    })
}

/// Reads the bytes as both answers of a controller.
#[cfg(any(test, fuzzing))]
pub(crate) fn fuzz(answer: &[u8]) {
    drop(PasswordTest { realm: "CORP.EXAMPLE", account: "alice", nonce: [0; 3] }.prove(answer, b"password"));
    let key = Zeroizing::new(vec![9; 32]);
    assert_ne!(
        PasswordProof { request: Vec::new(), suite: CipherSuite::Aes256CtsHmacSha196, key }.judge(answer),
        Some(true)
    );
}
