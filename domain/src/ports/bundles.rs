//! Workflows that go from one realm to another. The CA of the first realm signs the text, so that the second
//! knows its origin.

use crate::config::BundledWorkflows;
use data_encoding::{HEXLOWER, HEXLOWER_PERMISSIVE};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// SHA-256 of a realm CA's certificate, by which administrators identify realms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct CaFingerprint(pub [u8; 32]);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use the 64 hexadecimal digits that `passquorum status` shows as the realm's CA")]
pub struct ParseFingerprintError;

impl fmt::Display for CaFingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        HEXLOWER.encode_write(&self.0, f)
    }
}

impl FromStr for CaFingerprint {
    type Err = ParseFingerprintError;

    /// Also accepts colons and upper case, as other programs print them.
    fn from_str(text: &str) -> Result<Self, ParseFingerprintError> {
        let digits = text.trim().replace(':', "");
        let bytes = HEXLOWER_PERMISSIVE.decode(digits.as_bytes()).map_err(|_| ParseFingerprintError)?;
        bytes.try_into().map(Self).map_err(|_| ParseFingerprintError)
    }
}

impl TryFrom<String> for CaFingerprint {
    type Error = ParseFingerprintError;
    fn try_from(text: String) -> Result<Self, ParseFingerprintError> {
        text.parse()
    }
}

impl From<CaFingerprint> for String {
    fn from(fingerprint: CaFingerprint) -> Self {
        fingerprint.to_string()
    }
}

/// The realm whose CA signed a bundle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BundleSigner {
    /// The name in the certificate. It proves nothing, since the signer chooses it.
    pub name: String,
    /// The fingerprint of its certificate.
    pub fingerprint: CaFingerprint,
}

impl fmt::Display for BundleSigner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "“{}” with the fingerprint {}", self.name, self.fingerprint)
    }
}

/// Workflows as they were signed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignedBundle {
    pub signer: BundleSigner,
    pub contents: BundledWorkflows,
}

/// A bundle was not accepted, or not created.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BundleError {
    /// The file is truncated, or is not a bundle.
    #[error(
        "it ends without the signature of a realm: it is truncated, or is not a file of `passquorum policy workflow export`"
    )]
    Unsigned,
    /// The signature does not match the content, or was made for another purpose.
    #[error(
        "its signature does not match: the file was changed after it was signed, even if only in its line endings"
    )]
    BadSignature,
    /// It was signed neither by this realm nor by a trusted one.
    #[error(
        "it was signed by {0}, which is neither this realm's CA nor the one that you trust. If `passquorum status` shows that fingerprint in the realm that the file is to come from, name it as the one to trust"
    )]
    UntrustedSigner(BundleSigner),
    /// The thief of the CA may have written it.
    #[error(
        "it was signed by {0}, a former CA of this realm that was reported as stolen; export the workflows again"
    )]
    StolenSigner(BundleSigner),
    /// What was signed cannot be read here.
    #[error("{0}")]
    Unreadable(String),
    /// The realm's CA cannot sign here.
    #[error("the workflows were not signed: {0}")]
    SigningFailed(String),
}

/// Signs bundles with the realm's CA, and reads those of others.
pub trait BundleService: Send + Sync {
    /// Writes workflows as a text with a signature.
    fn sign(&self, contents: &BundledWorkflows) -> Result<String, BundleError>;

    /// Reads a text that was signed by this realm, or by the one whose CA is trusted. The signature is
    /// checked first.
    fn verify(&self, text: &str, trusted: Option<CaFingerprint>) -> Result<SignedBundle, BundleError>;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fingerprint_is_read_as_people_copy_it() {
        let fingerprint = CaFingerprint(std::array::from_fn(|index| u8::try_from(index * 8).unwrap()));
        let text = fingerprint.to_string();
        assert!(text.starts_with("00081018") && text.len() == 64, "{text}");
        let pairs: Vec<_> = text.as_bytes().chunks(2).map(|pair| String::from_utf8_lossy(pair)).collect();
        for same in [text.clone(), format!(" {text}\n"), pairs.join(":").to_uppercase()] {
            assert_eq!(same.parse(), Ok(fingerprint));
        }
        for wrong in
            ["", "00", &text[1..], &format!("{text}00"), &text.replace('8', "g"), &text.replace('0', "é")]
        {
            assert_eq!(wrong.parse::<CaFingerprint>(), Err(ParseFingerprintError), "{wrong}");
        }
    }
}
