//! Passkeys: the relying party's side of Web Authentication, sections 7.1 and 7.2.
//!
//! Passkeys are discoverable, so a request names no credential and is the same for every user. User verification is
//! required. Attestation is not requested and not read. Options and responses have the JSON form of level 3.

#[cfg(feature = "authenticator")]
mod authenticator;
mod public_key;
#[cfg(test)]
mod tests;

#[cfg(feature = "authenticator")]
pub use authenticator::SoftwareAuthenticator;

use base64::Engine as _;
use base64::engine::general_purpose::{URL_SAFE_NO_PAD, URL_SAFE_NO_PAD_INDIFFERENT};
use ciborium::Value;
use public_key::PublicKey;
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::json;
use subtle::ConstantTimeEq as _;

/// The longest response, in bytes.
pub const MAX_RESPONSE_BYTES: usize = 16 * 1024;
const MAX_CREDENTIAL_ID_LEN: usize = 1023;
const TIMEOUT_MILLISECONDS: u32 = 300_000;

const USER_PRESENT: u8 = 0x01;
const USER_VERIFIED: u8 = 0x04;
const BACKUP_ELIGIBLE: u8 = 0x08;
const BACKED_UP: u8 = 0x10;
const HAS_CREDENTIAL: u8 = 0x40;
const HAS_EXTENSIONS: u8 = 0x80;

pub struct RelyingParty {
    /// The domain that passkeys belong to.
    pub id: String,
    pub name: String,
    /// The origins of the pages that may use them.
    pub origins: Vec<String>,
}

/// The account of a new passkey, as its authenticator stores and shows it.
pub struct PasskeyUser<'a> {
    pub handle: &'a [u8],
    pub name: &'a str,
    pub display_name: &'a str,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passkey {
    id: Base64UrlBytes,
    key: PublicKey,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PasskeyError {
    #[error("the response cannot be read")]
    Malformed,
    #[error("the response belongs to another request")]
    ChallengeMismatch,
    #[error("the response comes from a page that is not among the sites")]
    OriginMismatch,
    #[error("the passkey belongs to another domain")]
    RelyingPartyMismatch,
    #[error("the authenticator did not verify its user")]
    NotVerified,
    #[error("the passkey's algorithm or key size is not supported")]
    UnsupportedKey,
    #[error("the user has not registered this passkey")]
    Unknown,
    #[error("the signature is wrong")]
    WrongSignature,
}

/// Bytes that JSON has in base64url.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Base64UrlBytes(Vec<u8>);

impl Serialize for Base64UrlBytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        URL_SAFE_NO_PAD.encode(&self.0).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Base64UrlBytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        URL_SAFE_NO_PAD_INDIFFERENT.decode(text).map(Self).map_err(serde::de::Error::custom)
    }
}

#[derive(Deserialize)]
struct PublicKeyCredential<R> {
    id: Base64UrlBytes,
    response: R,
}

#[derive(Deserialize)]
struct AttestationResponse {
    #[serde(rename = "clientDataJSON")]
    client_data: Base64UrlBytes,
    #[serde(rename = "attestationObject")]
    object: Base64UrlBytes,
}

#[derive(Deserialize)]
struct AssertionResponse {
    #[serde(rename = "clientDataJSON")]
    client_data: Base64UrlBytes,
    #[serde(rename = "authenticatorData")]
    authenticator_data: Base64UrlBytes,
    signature: Base64UrlBytes,
}

#[derive(Deserialize)]
struct ClientData {
    #[serde(rename = "type")]
    ceremony: String,
    challenge: Base64UrlBytes,
    origin: String,
    #[serde(default, rename = "crossOrigin")]
    is_cross_origin: bool,
    /// Without it serde would take a list for this object, and skip other members unchecked.
    #[serde(flatten)]
    _others: serde_json::Map<String, serde_json::Value>,
}

struct AuthenticatorData<'a> {
    counter: u32,
    /// The id and the COSE key of a new passkey.
    credential: Option<(&'a [u8], Value)>,
}

/// Whether browsers refuse this domain for the passkeys of hosts below it: it is a single label, or on the Public Suffix List.
#[must_use]
pub fn is_public_suffix(domain: &str) -> bool {
    psl::suffix_str(domain) == Some(domain)
}

impl RelyingParty {
    /// The options for `navigator.credentials.create`. An authenticator that has one of `present` refuses.
    #[must_use]
    pub fn creation_options(
        &self,
        challenge: &[u8],
        account: &PasskeyUser<'_>,
        present: &[Passkey],
    ) -> String {
        let algorithms = PublicKey::ALGORITHMS.map(|number| json!({ "type": "public-key", "alg": number }));
        let present = present.iter().map(|passkey| json!({ "type": "public-key", "id": passkey.id }));
        let PasskeyUser { handle, name, display_name } = account;
        json!({
            "rp": { "id": self.id, "name": self.name },
            "user": { "id": URL_SAFE_NO_PAD.encode(handle), "name": name, "displayName": display_name },
            "challenge": URL_SAFE_NO_PAD.encode(challenge),
            "pubKeyCredParams": algorithms,
            "excludeCredentials": present.collect::<Vec<_>>(),
            "authenticatorSelection": {
                "residentKey": "required", "requireResidentKey": true, "userVerification": "required",
            },
            "attestation": "none",
            "timeout": TIMEOUT_MILLISECONDS,
        })
        .to_string()
    }

    /// The options for `navigator.credentials.get`.
    #[must_use]
    pub fn request_options(&self, challenge: &[u8]) -> String {
        json!({
            "rpId": self.id,
            "challenge": URL_SAFE_NO_PAD.encode(challenge),
            "userVerification": "required",
            "timeout": TIMEOUT_MILLISECONDS,
        })
        .to_string()
    }

    /// The options for `PublicKeyCredential.signalAllAcceptedCredentials`, by which an authenticator hides the account's other passkeys.
    #[must_use]
    pub fn signal_accepted_options(&self, handle: &[u8], accepted: &[Passkey]) -> String {
        let ids: Vec<_> = accepted.iter().map(|passkey| &passkey.id).collect();
        json!({ "rpId": self.id, "userId": URL_SAFE_NO_PAD.encode(handle), "allAcceptedCredentialIds": ids })
            .to_string()
    }

    /// Checks the response to [`Self::creation_options`]. Returns the passkey and its signature counter.
    pub fn register(&self, challenge: &[u8], response: &str) -> Result<(Passkey, u32), PasskeyError> {
        let PublicKeyCredential::<AttestationResponse> { id, response } = parse_credential(response)?;
        self.check_client_data("webauthn.create", challenge, &response.client_data)?;
        let Some((object, [])) = split_cbor_map(&response.object.0, Value::is_text) else {
            return Err(PasskeyError::Malformed);
        };
        let data = map_entry(&object, &"authData".into())
            .and_then(Value::as_bytes)
            .ok_or(PasskeyError::Malformed)?;
        let AuthenticatorData { counter, credential } = self.check_authenticator_data(data)?;
        let (attested_id, key) = credential.ok_or(PasskeyError::Malformed)?;
        if attested_id != id.0 {
            return Err(PasskeyError::Malformed);
        }
        let key = PublicKey::from_cose(&key).ok_or(PasskeyError::UnsupportedKey)?;
        Ok((Passkey { id, key }, counter))
    }

    /// Checks the response to [`Self::request_options`] against a user's passkeys. Returns which of them signed, and its
    /// signature counter. The caller compares that with the last one.
    pub fn authenticate<'p, T>(
        &self,
        challenge: &[u8],
        response: &str,
        passkeys: impl IntoIterator<Item = (T, &'p Passkey)>,
    ) -> Result<(T, u32), PasskeyError> {
        let PublicKeyCredential::<AssertionResponse> { id, response } = parse_credential(response)?;
        let AssertionResponse { client_data, authenticator_data, signature } = response;
        self.check_client_data("webauthn.get", challenge, &client_data)?;
        let counter = self.check_authenticator_data(&authenticator_data.0)?.counter;
        let found = passkeys.into_iter().find(|(_, passkey)| passkey.id == id);
        let (tag, passkey) = found.ok_or(PasskeyError::Unknown)?;
        let signed = [&authenticator_data.0, digest(&SHA256, &client_data.0).as_ref()].concat();
        if passkey.key.is_valid_signature(&signed, &signature.0) {
            Ok((tag, counter))
        } else {
            Err(PasskeyError::WrongSignature)
        }
    }

    fn check_client_data(
        &self,
        ceremony: &str,
        challenge: &[u8],
        json: &Base64UrlBytes,
    ) -> Result<(), PasskeyError> {
        let client: ClientData = serde_json::from_slice(&json.0).map_err(|_| PasskeyError::Malformed)?;
        if client.ceremony != ceremony || !bool::from(client.challenge.0.ct_eq(challenge)) {
            return Err(PasskeyError::ChallengeMismatch);
        }
        if client.is_cross_origin || !self.origins.contains(&client.origin) {
            return Err(PasskeyError::OriginMismatch);
        }
        Ok(())
    }

    fn check_authenticator_data<'a>(&self, data: &'a [u8]) -> Result<AuthenticatorData<'a>, PasskeyError> {
        let (party, rest) = data.split_first_chunk::<32>().ok_or(PasskeyError::Malformed)?;
        let (&[flags, counter @ ..], mut rest) =
            rest.split_first_chunk::<5>().ok_or(PasskeyError::Malformed)?;
        if party != digest(&SHA256, self.id.as_bytes()).as_ref() {
            return Err(PasskeyError::RelyingPartyMismatch);
        }
        if flags & USER_PRESENT == 0 || flags & USER_VERIFIED == 0 {
            return Err(PasskeyError::NotVerified);
        }
        let mut credential = None;
        if flags & HAS_CREDENTIAL != 0 {
            let (id, key, extensions) = split_attested_data(rest).ok_or(PasskeyError::Malformed)?;
            (credential, rest) = (Some((id, key)), extensions);
        }
        let lacks_extensions = flags & HAS_EXTENSIONS != 0 && split_cbor_map(rest, Value::is_text).is_none();
        if lacks_extensions || flags & (BACKUP_ELIGIBLE | BACKED_UP) == BACKED_UP {
            return Err(PasskeyError::Malformed);
        }
        Ok(AuthenticatorData { counter: u32::from_be_bytes(counter), credential })
    }
}

impl Passkey {
    /// Whether both have the same credential id.
    #[must_use]
    pub fn has_same_id(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

fn parse_credential<R: serde::de::DeserializeOwned>(
    response: &str,
) -> Result<PublicKeyCredential<R>, PasskeyError> {
    let short = Some(response).filter(|response| response.len() <= MAX_RESPONSE_BYTES);
    short.and_then(|response| serde_json::from_str(response).ok()).ok_or(PasskeyError::Malformed)
}

/// Splits attested credential data into the credential's id, its key and what follows them.
fn split_attested_data(data: &[u8]) -> Option<(&[u8], Value, &[u8])> {
    let (_model, rest) = data.split_first_chunk::<16>()?;
    let (length, rest) = rest.split_first_chunk()?;
    let (id, rest) = rest.split_at_checked(u16::from_be_bytes(*length).into())?;
    let (key, rest) = split_cbor_map(rest, Value::is_integer)?;
    (1..=MAX_CREDENTIAL_ID_LEN).contains(&id.len()).then_some((id, key, rest))
}

/// Splits off the CBOR map at the start of these bytes, if each of its keys is of this kind.
fn split_cbor_map(mut bytes: &[u8], is_key: fn(&Value) -> bool) -> Option<(Value, &[u8])> {
    let map: Value = ciborium::de::from_reader_with_recursion_limit(&mut bytes, 8).ok()?;
    let has_right_keys = map.as_map()?.iter().all(|(key, _)| is_key(key));
    has_right_keys.then_some((map, bytes))
}

/// The value of a key that the map has exactly once.
fn map_entry<'v>(map: &'v Value, key: &Value) -> Option<&'v Value> {
    let mut entries = map.as_map()?.iter().filter(|(entry_key, _)| entry_key == key);
    let (_, value) = entries.next()?;
    entries.next().is_none().then_some(value)
}
