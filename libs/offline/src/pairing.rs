//! What a realm and one computer calculate with the key that they share.

use crate::code::{BITS_PER_CHAR, Challenge, ResponseCode};
use crate::keys::{PublicKey, SecretKey};
use argon2::{Algorithm, Argon2, Params, Version};
use hkdf::Hkdf;
use hmac::{Hmac, KeyInit as _, Mac as _};
use sha2::Sha256;
use subtle::ConstantTimeEq as _;
use uuid::Uuid;
use zeroize::Zeroizing;

const KDF_SALT: &[u8] = b"passquorum offline reset 1";
/// A challenge is a random number, and then proof of the key. A restored disk would repeat a counter.
const RANDOM_BITS: usize = 6 * BITS_PER_CHAR;
const KEY_BITS: usize = 3 * BITS_PER_CHAR;
/// A response is proof of user and challenge, and then proof of the password too.
const USER_BITS: usize = 4 * BITS_PER_CHAR;
const PASSWORD_BITS: usize = 7 * BITS_PER_CHAR;
/// Fixed by the protocol, whatever the library's defaults become.
const ARGON2_PARAMS: Result<Params, argon2::Error> = Params::new(19_456, 2, 1, Some(32));

/// The key that a realm and a computer share. Neither stores it.
#[derive(Clone)]
pub struct PairingKey(Hmac<Sha256>);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the other side's public key is not usable")]
pub struct WeakKeyError;

/// The password is longer than Argon2 takes, or memory is short.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the password could not be hashed")]
pub struct PasswordHashError;

impl PairingKey {
    /// As the computer with this `objectGUID` derives it.
    ///
    /// # Errors
    /// When the realm's key is a point of low order.
    pub fn for_computer(
        computer: Uuid,
        secret_key: &SecretKey,
        realm: &PublicKey,
    ) -> Result<Self, WeakKeyError> {
        Self::derive(secret_key.shared_secret(realm), computer, &secret_key.public_key(), realm)
    }

    /// As the realm derives it.
    ///
    /// # Errors
    /// When the computer's key is a point of low order.
    pub fn for_realm(
        computer: Uuid,
        secret_key: &SecretKey,
        computer_key: &PublicKey,
    ) -> Result<Self, WeakKeyError> {
        Self::derive(secret_key.shared_secret(computer_key), computer, computer_key, &secret_key.public_key())
    }

    fn derive(
        shared_secret: Option<Zeroizing<[u8; 32]>>,
        computer: Uuid,
        computer_key: &PublicKey,
        realm_key: &PublicKey,
    ) -> Result<Self, WeakKeyError> {
        let mut key = Zeroizing::new([0; 32]);
        Hkdf::<Sha256>::new(Some(KDF_SALT), &*shared_secret.ok_or(WeakKeyError)?)
            .expand_multi_info(&[computer.as_bytes(), &computer_key.0, &realm_key.0], &mut *key)
            .map_err(|_| WeakKeyError)?;
        Hmac::new_from_slice(&*key).map(Self).map_err(|_| WeakKeyError)
    }

    /// All parts after the label have a fixed length.
    fn mac(&self, label: &str, parts: &[&[u8]]) -> [u8; 32] {
        let start = self.0.clone().chain_update(label).chain_update([0]);
        parts.iter().fold(start, |mac, part| mac.chain_update(part)).finalize().into_bytes().into()
    }

    fn truncated_mac(&self, bits: usize, label: &str, parts: &[&[u8]]) -> u64 {
        self.mac(label, parts).iter().take(8).fold(0, |value, byte| value << 8 | u64::from(*byte))
            >> (64 - bits)
    }

    /// The challenge for the low 30 bits of a random number.
    #[must_use]
    pub fn derive_challenge(&self, random: u32) -> Challenge {
        let random = random & ((1 << RANDOM_BITS) - 1);
        let proof = self.truncated_mac(KEY_BITS, "challenge", &[&random.to_be_bytes()]);
        Challenge::from_bits(u64::from(random) << KEY_BITS | proof)
    }

    /// Whether the computer made this challenge with this key.
    #[must_use]
    pub fn verify_challenge(&self, challenge: Challenge) -> bool {
        let random = u32::try_from(challenge.bits() >> KEY_BITS).unwrap_or_default();
        self.derive_challenge(random).bits().ct_eq(&challenge.bits()).into()
    }

    fn user_proof(&self, challenge: Challenge, user: Uuid) -> u64 {
        self.truncated_mac(USER_BITS, "user", &[challenge.to_compact_string().as_bytes(), user.as_bytes()])
    }

    /// Whether a response was made for this challenge and the user with this `objectGUID`, whatever the password.
    #[must_use]
    pub fn verify_user_proof(&self, response: ResponseCode, challenge: Challenge, user: Uuid) -> bool {
        self.user_proof(challenge, user).ct_eq(&(response.bits() >> PASSWORD_BITS)).into()
    }

    /// The response. It takes 19 MiB and tens of milliseconds.
    ///
    /// # Errors
    /// When the password cannot be hashed.
    pub fn derive_response(
        &self,
        challenge: Challenge,
        user: Uuid,
        password: &str,
    ) -> Result<ResponseCode, PasswordHashError> {
        let challenge_text = challenge.to_compact_string();
        let salt = self.mac("salt", &[challenge_text.as_bytes(), user.as_bytes()]);
        let mut password_hash = Zeroizing::new([0; 32]);
        Argon2::new(Algorithm::Argon2id, Version::V0x13, ARGON2_PARAMS.map_err(|_| PasswordHashError)?)
            .hash_password_into(password.as_bytes(), &salt, &mut *password_hash)
            .map_err(|_| PasswordHashError)?;
        let proof = self.truncated_mac(
            PASSWORD_BITS,
            "password",
            &[challenge_text.as_bytes(), user.as_bytes(), &*password_hash],
        );
        Ok(ResponseCode::from_bits(self.user_proof(challenge, user) << PASSWORD_BITS | proof))
    }

    /// Whether this is the response, compared in constant time.
    pub(crate) fn verify_response(
        &self,
        response: ResponseCode,
        challenge: Challenge,
        user: Uuid,
        password: &str,
    ) -> Result<bool, PasswordHashError> {
        Ok(self.derive_response(challenge, user, password)?.bits().ct_eq(&response.bits()).into())
    }
}
