//! The key that signs a webhook's messages, as administrators enter it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use zeroize::Zeroizing;

/// `whsec_` and the bytes in base64, as libraries for Standard Webhooks expect it. Never printed.
pub struct SigningKey(Zeroizing<Vec<u8>>);

/// The text is not a valid signing key. The message does not quote it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "use whsec_ and 24 to 64 random bytes in base64, as `echo whsec_$(openssl rand -base64 32)` makes one"
)]
pub struct ParseSigningKeyError;

impl SigningKey {
    /// Reads what was typed.
    ///
    /// # Errors
    /// It has another form or length.
    pub fn parse(text: &str) -> Result<Self, ParseSigningKeyError> {
        let encoded = text.trim().strip_prefix("whsec_").ok_or(ParseSigningKeyError)?;
        let bytes = Zeroizing::new(STANDARD.decode(encoded).map_err(|_| ParseSigningKeyError)?);
        if (24..=64).contains(&bytes.len()) { Ok(Self(bytes)) } else { Err(ParseSigningKeyError) }
    }

    /// The text of the key with these random bytes.
    #[must_use]
    pub fn encode(random: &[u8; 32]) -> Zeroizing<String> {
        Zeroizing::new(format!("whsec_{}", STANDARD.encode(random)))
    }

    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_taken_in_the_form_of_the_standard_only() {
        let read = |text: &str| SigningKey::parse(text).ok().map(|key| key.as_bytes().len());
        assert_eq!(read(" whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n"), Some(24));
        let short = format!("whsec_{}", STANDARD.encode([1; 23]));
        let long = format!("whsec_{}", STANDARD.encode([1; 65]));
        for bad in ["", "whsec_", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "whsec_a password", &short, &long] {
            assert_eq!(read(bad), None, "{bad}");
        }
    }
}
