//! An issuer's public keys (RFC 7517), and the signature of a token (RFC 7515). Keys in the token's own header are ignored.

use super::OpenIdError;
use super::error::quote_for_log;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED, ED25519, RSA_PKCS1_2048_8192_SHA256, RSA_PSS_2048_8192_SHA256,
    RsaPublicKeyComponents, UnparsedPublicKey,
};
use serde::Deserialize;
use serde_json::{Map, Value};

/// The most keys that are tried for one token.
const MAX_KEYS: usize = 16;

/// The keys stay JSON, since a set may hold kinds that this client does not know.
#[derive(Deserialize)]
pub(crate) struct JwkSet {
    keys: Vec<Value>,
}

#[derive(Deserialize)]
struct JwsHeader {
    alg: String,
    kid: Option<String>,
    crit: Option<Value>,
    /// Without it serde would take a list for this object, and skip other members unchecked.
    #[serde(flatten)]
    _others: Map<String, Value>,
}

#[derive(Clone, Copy)]
enum JwsAlgorithm {
    Rs256,
    Ps256,
    Es256,
    EdDsa,
}

impl JwkSet {
    /// The payload of a token that one of these keys has signed.
    pub(crate) fn verify_token(&self, token: &str) -> Result<Vec<u8>, OpenIdError> {
        let (signed, signature) = token.rsplit_once('.').ok_or(OpenIdError::Malformed)?;
        let (header, payload) = signed.split_once('.').ok_or(OpenIdError::Malformed)?;
        let part = |text: &str| URL_SAFE_NO_PAD.decode(text).map_err(|_| OpenIdError::Malformed);
        let header = part(header)?;
        let payload = part(payload)?;
        let signature = part(signature)?;
        let Ok(JwsHeader { alg, kid, crit: None, .. }) = serde_json::from_slice(&header) else {
            return Err(OpenIdError::Malformed);
        };
        let algorithm = match alg.as_str() {
            "RS256" => JwsAlgorithm::Rs256,
            "PS256" => JwsAlgorithm::Ps256,
            "ES256" => JwsAlgorithm::Es256,
            // RFC 9864 gives it the second name.
            "EdDSA" | "Ed25519" => JwsAlgorithm::EdDsa,
            other => return Err(OpenIdError::Algorithm(quote_for_log(other))),
        };
        let is_candidate = |key: &&Value| {
            let allows =
                |name, expected: &str| string_field(key, name).is_none_or(|actual| actual == expected);
            let is_renamed = matches!(
                (algorithm, string_field(key, "alg")),
                (JwsAlgorithm::EdDsa, Some("EdDSA" | "Ed25519"))
            );
            allows("use", "sig")
                && (allows("alg", &alg) || is_renamed)
                && kid.as_ref().is_none_or(|kid| allows("kid", kid))
        };
        let mut keys = self.keys.iter().filter(is_candidate).take(MAX_KEYS);
        let is_signed = keys.any(|key| algorithm.verify(key, signed.as_bytes(), &signature).is_some());
        if is_signed { Ok(payload) } else { Err(OpenIdError::Signature) }
    }
}

impl JwsAlgorithm {
    fn verify(self, key: &Value, message: &[u8], signature: &[u8]) -> Option<()> {
        let bytes = |name| URL_SAFE_NO_PAD.decode(string_field(key, name)?.trim_end_matches('=')).ok();
        // Some issuers write a sign byte, which `ring` refuses.
        let number = |name| Some(bytes(name)?.into_iter().skip_while(|byte| *byte == 0).collect::<Vec<_>>());
        let rsa = |padding| {
            RsaPublicKeyComponents { n: number("n")?, e: number("e")? }
                .verify(padding, message, signature)
                .ok()
        };
        match (self, string_field(key, "kty")?, string_field(key, "crv")) {
            (Self::Rs256, "RSA", _) => rsa(&RSA_PKCS1_2048_8192_SHA256),
            (Self::Ps256, "RSA", _) => rsa(&RSA_PSS_2048_8192_SHA256),
            (Self::Es256, "EC", Some("P-256")) => {
                let point = [vec![4], bytes("x")?, bytes("y")?].concat();
                UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point).verify(message, signature).ok()
            }
            (Self::EdDsa, "OKP", Some("Ed25519")) => {
                UnparsedPublicKey::new(&ED25519, bytes("x")?).verify(message, signature).ok()
            }
            _ => None,
        }
    }
}

fn string_field<'k>(key: &'k Value, name: &str) -> Option<&'k str> {
    key.get(name)?.as_str()
}
