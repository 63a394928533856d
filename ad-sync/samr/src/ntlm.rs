//! The client's side of NTLMv2 (MS-NLMP), in its strongest form only.

mod session;
#[cfg(test)]
mod tests;

pub(crate) use session::{NtlmSession, SIGNATURE_LENGTH};

use crate::RpcError;
use crate::wire::{WireReader, length_u16, utf16};
use md4::{Digest as _, Md4};
use session::{NtlmKey, encrypt_key, hmac_md5};

const NTLM_MAGIC: &[u8; 8] = b"NTLMSSP\0";
const NEGOTIATE_MESSAGE: u32 = 1;
const CHALLENGE_MESSAGE: u32 = 2;
const AUTHENTICATE_MESSAGE: u32 = 3;

/// The flags that a server must agree to (2.2.2.5).
const REQUIRED_FLAGS: [(u32, &str); 7] = [
    (0x0000_0001, "Unicode"),
    (0x0000_0010, "signing"),
    (0x0000_0020, "encryption"),
    (0x0008_0000, "extended session security"),
    (0x0080_0000, "NTLMv2"),
    (0x2000_0000, "128-bit keys"),
    (0x4000_0000, "key exchange"),
];
/// The required flags, with `REQUEST_TARGET`, `NTLM`, `ALWAYS_SIGN` and `VERSION`.
const NEGOTIATE_FLAGS: u32 = 0x6288_8235;
/// No product version, and revision 15 of NTLM.
const NTLM_VERSION: [u8; 8] = [0, 0, 0, 0, 0, 0, 0, 15];

/// The ids of attributes in the target information (2.2.2.1).
const AV_EOL: u16 = 0;
const AV_FLAGS: u16 = 6;
const AV_TIMESTAMP: u16 = 7;
const AV_TARGET_NAME: u16 = 9;
const AV_CHANNEL_BINDINGS: u16 = 10;
/// In `AV_FLAGS`: the message has a MIC.
const HAS_MIC: u32 = 2;

/// The length of an `AUTHENTICATE_MESSAGE` up to its payload.
const AUTHENTICATE_HEADER_LEN: usize = 88;

/// The domain account that makes the call. It needs no special rights.
#[derive(Clone, Copy)]
pub struct NtlmCredentials<'a> {
    /// The DNS or NetBIOS name of the domain. It may be empty when `user` is a user principal name.
    pub domain: &'a str,
    pub user: &'a str,
    pub password: &'a str,
}

impl NtlmCredentials<'_> {
    /// `NTOWFv2` (3.3.2).
    fn response_key(&self) -> NtlmKey {
        let hash = NtlmKey::new(Md4::digest(&*utf16(self.password)).into());
        // Windows maps one letter to one letter, so it keeps `ß`.
        let upper = |character: char| match character.to_uppercase() {
            upper if upper.len() == 1 => upper.last().unwrap_or(character),
            _ => character,
        };
        let user: String = self.user.chars().map(upper).collect();
        hmac_md5(&hash, &[&utf16(&user), &utf16(self.domain)])
    }
}

/// The first message, which names neither a domain nor a workstation.
pub(crate) fn negotiate() -> Vec<u8> {
    [
        NTLM_MAGIC.as_slice(),
        &NEGOTIATE_MESSAGE.to_le_bytes(),
        &NEGOTIATE_FLAGS.to_le_bytes(),
        &[0; 16],
        &NTLM_VERSION,
    ]
    .concat()
}

/// Answers the server's challenge. `service` is the service principal name of the server.
pub(crate) fn authenticate(
    challenge_message: &[u8],
    service: &str,
    account: NtlmCredentials<'_>,
    random: [u8; 24],
) -> Result<(Vec<u8>, NtlmSession), RpcError> {
    let challenge = NtlmChallenge::parse(challenge_message)?;
    let mut random = WireReader::new("random value", &random);
    let client_nonce = random.array()?;
    let session_key = NtlmKey::new(random.array()?);
    let (time, attributes) = client_attributes(challenge.target_info, service)?;
    let (response, base_key) =
        compute_response(&account.response_key(), challenge.nonce, client_nonce, time, &attributes);

    let domain = utf16(account.domain);
    let user = utf16(account.user);
    let encrypted_key = encrypt_key(&base_key, &session_key);
    let no_lm_response = [0; 24];
    let no_workstation = [];
    let fields: [&[u8]; 6] = [&no_lm_response, &response, &domain, &user, &no_workstation, &encrypted_key];
    let mut header = [NTLM_MAGIC.as_slice(), &AUTHENTICATE_MESSAGE.to_le_bytes()].concat();
    let mut payload = Vec::new();
    for field in fields {
        let size = length_u16(field.len())?.to_le_bytes();
        let offset = u32::from(length_u16(AUTHENTICATE_HEADER_LEN + payload.len())?);
        header.extend([size.as_slice(), &size, &offset.to_le_bytes()].concat());
        payload.extend(field);
    }
    header.extend((NEGOTIATE_FLAGS & challenge.flags).to_le_bytes());
    header.extend(NTLM_VERSION);
    let mic = hmac_md5(&session_key, &[&negotiate(), challenge_message, &header, &[0; 16], &payload]);
    Ok(([header.as_slice(), mic.as_slice(), &payload].concat(), NtlmSession::new(&session_key)))
}

struct NtlmChallenge<'a> {
    flags: u32,
    nonce: [u8; 8],
    target_info: &'a [u8],
}

impl<'a> NtlmChallenge<'a> {
    fn parse(message: &'a [u8]) -> Result<Self, RpcError> {
        let from_start = || WireReader::new("NTLM challenge", message);
        let mut reader = from_start();
        let kind = (reader.array()?, reader.u32()?);
        reader.require(kind == (*NTLM_MAGIC, CHALLENGE_MESSAGE))?;
        let _target_name = reader.take(8)?;
        let flags = reader.u32()?;
        let nonce = reader.array()?;
        if let Some((_, missing)) = REQUIRED_FLAGS.iter().find(|(flag, _)| flags & flag == 0) {
            return Err(RpcError::Downgrade(missing));
        }
        let _reserved = reader.take(8)?;
        let size = reader.u16()?;
        let _capacity = reader.u16()?;
        let offset = reader.u32()?;
        let mut payload = from_start();
        payload.take(usize::try_from(offset).unwrap_or(usize::MAX))?;
        Ok(Self { flags, nonce, target_info: payload.take(size.into())? })
    }
}

/// Returns the server's time, and the server's attributes followed by the client's own.
fn client_attributes(target_info: &[u8], service: &str) -> Result<([u8; 8], Vec<u8>), RpcError> {
    let mut reader = WireReader::new("NTLM challenge", target_info);
    let mut time = None;
    let mut attributes = Vec::new();
    let mut add = |id: u16, value: &[u8]| {
        length_u16(value.len())
            .map(|size| attributes.extend([&id.to_le_bytes(), &size.to_le_bytes(), value].concat()))
    };
    loop {
        match (reader.u16()?, reader.take_length_prefixed()?) {
            (AV_EOL, _) => break,
            // A server that could set these could have the response made out for another service.
            (AV_FLAGS | AV_TARGET_NAME | AV_CHANNEL_BINDINGS, _) => {}
            (id, value) => {
                if id == AV_TIMESTAMP {
                    time = Some(value.try_into().map_err(|_| reader.malformed())?);
                }
                add(id, value)?;
            }
        }
    }
    add(AV_FLAGS, &HAS_MIC.to_le_bytes())?;
    add(AV_CHANNEL_BINDINGS, &[0; 16])?;
    add(AV_TARGET_NAME, &utf16(service))?;
    add(AV_EOL, &[])?;
    // A server that sends no time does not check the MIC.
    Ok((time.ok_or(RpcError::Downgrade("a message integrity check"))?, attributes))
}

/// Returns the `NtChallengeResponse` and the `SessionBaseKey` (3.3.2).
fn compute_response(
    key: &NtlmKey,
    server_nonce: [u8; 8],
    client_nonce: [u8; 8],
    time: [u8; 8],
    attributes: &[u8],
) -> (Vec<u8>, NtlmKey) {
    let versions = [1, 1, 0, 0, 0, 0, 0, 0];
    let blob = [versions.as_slice(), &time, &client_nonce, &[0; 4], attributes, &[0; 4]].concat();
    let proof = hmac_md5(key, &[&server_nonce, &blob]);
    ([proof.as_slice(), &blob].concat(), hmac_md5(key, &[proof.as_slice()]))
}
