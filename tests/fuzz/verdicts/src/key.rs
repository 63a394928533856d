//! The private keys with which the targets sign. They were made for these tests, and protect nothing.

use ring::rand::SystemRandom;
use ring::signature::{
    ECDSA_P256_SHA256_ASN1_SIGNING, ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, EcdsaSigningAlgorithm,
    Ed25519KeyPair, KeyPair as _, RSA_PKCS1_SHA256, RSA_PSS_SHA256, RsaEncoding, RsaKeyPair,
    RsaPublicKeyComponents,
};
use std::sync::LazyLock;

static RSA: LazyLock<RsaKeyPair> =
    LazyLock::new(|| RsaKeyPair::from_pkcs8(include_bytes!("../keys/rsa.der")).unwrap());

#[derive(Debug, Clone, Copy)]
pub(crate) enum Key {
    Es256,
    Ed25519,
    Rs256,
    /// The key of `Rs256` with another padding.
    Ps256,
}

pub(crate) enum PublicKey {
    P256 { x: Vec<u8>, y: Vec<u8> },
    Ed25519 { x: Vec<u8> },
    Rsa { n: Vec<u8>, e: Vec<u8> },
}

impl Key {
    pub(crate) const ALL: [Self; 4] = [Self::Es256, Self::Ed25519, Self::Rs256, Self::Ps256];

    pub(crate) fn public(self) -> PublicKey {
        match self {
            Self::Es256 => {
                let pair = p256(&ECDSA_P256_SHA256_FIXED_SIGNING);
                let (x, y) = pair.public_key().as_ref()[1..].split_at(32);
                PublicKey::P256 { x: x.into(), y: y.into() }
            }
            Self::Ed25519 => PublicKey::Ed25519 { x: ed25519().public_key().as_ref().into() },
            Self::Rs256 | Self::Ps256 => {
                let RsaPublicKeyComponents { n, e } = RsaPublicKeyComponents::<Vec<u8>>::from(RSA.public());
                PublicKey::Rsa { n, e }
            }
        }
    }

    pub(crate) fn sign_assertion(self, message: &[u8]) -> Vec<u8> {
        self.sign(&ECDSA_P256_SHA256_ASN1_SIGNING, message)
    }

    pub(crate) fn sign_token(self, message: &[u8]) -> Vec<u8> {
        self.sign(&ECDSA_P256_SHA256_FIXED_SIGNING, message)
    }

    fn sign(self, form: &'static EcdsaSigningAlgorithm, message: &[u8]) -> Vec<u8> {
        match self {
            Self::Es256 => p256(form).sign(&SystemRandom::new(), message).unwrap().as_ref().into(),
            Self::Ed25519 => ed25519().sign(message).as_ref().into(),
            Self::Rs256 => sign_with_rsa(&RSA_PKCS1_SHA256, message),
            Self::Ps256 => sign_with_rsa(&RSA_PSS_SHA256, message),
        }
    }
}

fn p256(form: &'static EcdsaSigningAlgorithm) -> EcdsaKeyPair {
    EcdsaKeyPair::from_pkcs8(form, include_bytes!("../keys/p256.der"), &SystemRandom::new()).unwrap()
}

fn ed25519() -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[7; 32]).unwrap()
}

fn sign_with_rsa(padding: &'static dyn RsaEncoding, message: &[u8]) -> Vec<u8> {
    let mut signature = vec![0; RSA.public().modulus_len()];
    RSA.sign(padding, &SystemRandom::new(), message, &mut signature).unwrap();
    signature
}
