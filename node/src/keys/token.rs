//! The text form of tokens, which operators copy and paste.
//!
//! A join token is `pq1.<id>.<secret>.<pin>`, an API token is `pqa1.<id>.<secret>`. The id is a UUID without hyphens.
//! The secret has 32 random bytes, and the pin is the SHA-256 hash of the realm CA's SubjectPublicKeyInfo;
//! both are in unpadded base64url. The cluster stores only a keyed hash of the secret's text.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::ports::Entropy;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId};
use std::fmt;
use zeroize::Zeroizing;

#[derive(Clone, PartialEq, Eq)]
pub struct TokenSecret(Zeroizing<String>);

impl TokenSecret {
    /// Generates a secret.
    #[must_use]
    pub fn generate(entropy: &dyn Entropy) -> Self {
        let mut bytes = Zeroizing::new([0; 32]);
        entropy.fill(bytes.as_mut_slice());
        Self(Zeroizing::new(URL_SAFE_NO_PAD.encode(bytes.as_slice())))
    }

    fn parse(text: &str) -> Result<Self, ParseTokenError> {
        decode_32_bytes(text)?;
        Ok(Self(Zeroizing::new(text.to_owned())))
    }

    /// The text of the secret, for the keyed hash.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

impl fmt::Debug for TokenSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenSecret(..)")
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "this is not a join token, which looks like pq1.ID.SECRET.PIN and comes from `passquorum token create`"
)]
pub struct ParseTokenError;

/// The parts of a join token.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JoinTokenText {
    pub id: JoinTokenId,
    pub secret: TokenSecret,
    /// The SHA-256 hash of the SubjectPublicKeyInfo of the realm's CA.
    pub pin: [u8; 32],
}

impl JoinTokenText {
    pub fn parse(text: &str) -> Result<Self, ParseTokenError> {
        let parts: Vec<&str> = text.trim().split('.').collect();
        let ["pq1", id, secret, pin] = parts.as_slice() else { return Err(ParseTokenError) };
        let id = JoinTokenId(uuid::Uuid::try_parse(id).map_err(|_| ParseTokenError)?);
        Ok(Self { id, secret: TokenSecret::parse(secret)?, pin: decode_32_bytes(pin)? })
    }

    /// The text of the token, which contains the secret.
    #[must_use]
    pub fn reveal(&self) -> String {
        let pin = URL_SAFE_NO_PAD.encode(self.pin);
        format!("pq1.{}.{}.{pin}", self.id.0.simple(), self.secret.0.as_str())
    }
}

/// The text of an API token, which contains the secret.
#[must_use]
pub fn reveal_api_token(id: ApiTokenId, secret: &TokenSecret) -> String {
    format!("pqa1.{}.{}", id.0.simple(), secret.0.as_str())
}

fn decode_32_bytes(text: &str) -> Result<[u8; 32], ParseTokenError> {
    let bytes = Zeroizing::new(URL_SAFE_NO_PAD.decode(text).map_err(|_| ParseTokenError)?);
    bytes.as_slice().try_into().map_err(|_| ParseTokenError)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::SystemEntropy;

    #[test]
    fn a_token_reads_back_and_prints_nothing_of_its_secret() {
        let id = JoinTokenId(uuid::Uuid::from_u128(9));
        let token = JoinTokenText { id, secret: TokenSecret::generate(&SystemEntropy), pin: [3; 32] };
        let text = token.reveal();
        assert_eq!(JoinTokenText::parse(&format!(" {text}\n")), Ok(token.clone()));
        assert!(format!("{token:?}").contains("TokenSecret(..)"));
        for bad in ["", "pq1", "pq1.a.b.c", &text[..text.len() - 1], &text.replace("pq1", "pq2")] {
            assert_eq!(JoinTokenText::parse(bad), Err(ParseTokenError), "{bad}");
        }
    }
}
