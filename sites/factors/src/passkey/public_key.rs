//! The public key of a passkey, read from its COSE form (RFC 9053).

use super::{Base64UrlBytes, map_entry};
use ciborium::Value;
use ring::signature::{
    ECDSA_P256_SHA256_ASN1, ED25519, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey,
};
use serde::{Deserialize, Serialize};

const ES256: i64 = -7;
const EDDSA: i64 = -8;
const RS256: i64 = -257;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum PublicKey {
    /// An uncompressed point of P-256.
    Es256(Base64UrlBytes),
    Ed25519(Base64UrlBytes),
    Rs256 {
        modulus: Base64UrlBytes,
        exponent: Base64UrlBytes,
    },
}

impl PublicKey {
    /// In order of preference. Windows Hello on older computers has only RSA.
    pub(super) const ALGORITHMS: [i64; 3] = [ES256, EDDSA, RS256];

    pub(super) fn from_cose(key: &Value) -> Option<Self> {
        let number = |label: i64| i64::try_from(map_entry(key, &label.into())?.as_integer()?).ok();
        let bytes = |label: i64, lengths: std::ops::RangeInclusive<usize>| {
            map_entry(key, &label.into())?.as_bytes().filter(|bytes| lengths.contains(&bytes.len())).cloned()
        };
        // Key type, algorithm and curve.
        match (number(1)?, number(3)?, number(-1)) {
            (2, ES256, Some(1)) => Some(Self::Es256(Base64UrlBytes(
                [vec![4], bytes(-2, 32..=32)?, bytes(-3, 32..=32)?].concat(),
            ))),
            (1, EDDSA, Some(6)) => Some(Self::Ed25519(Base64UrlBytes(bytes(-2, 32..=32)?))),
            (3, RS256, _) => Some(Self::Rs256 {
                modulus: Base64UrlBytes(bytes(-1, 256..=512)?),
                exponent: Base64UrlBytes(bytes(-2, 1..=4)?),
            }),
            _ => None,
        }
    }

    pub(super) fn is_valid_signature(&self, message: &[u8], signature: &[u8]) -> bool {
        let verified = match self {
            Self::Es256(Base64UrlBytes(key)) => {
                UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, key).verify(message, signature)
            }
            Self::Ed25519(Base64UrlBytes(key)) => {
                UnparsedPublicKey::new(&ED25519, key).verify(message, signature)
            }
            Self::Rs256 { modulus: Base64UrlBytes(n), exponent: Base64UrlBytes(e) } => {
                RsaPublicKeyComponents { n, e }.verify(&RSA_PKCS1_2048_8192_SHA256, message, signature)
            }
        };
        verified.is_ok()
    }
}
