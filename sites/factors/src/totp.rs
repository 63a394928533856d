//! Codes of authenticator apps (RFC 6238), with the parameters that every app supports: HMAC-SHA-1, 6 digits, 30 seconds.

use data_encoding::BASE32_NOPAD;
use passquorum_domain::types::time::Timestamp;
use ring::hmac;
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq as _;
use zeroize::{ZeroizeOnDrop, Zeroizing};

pub const CODE_DIGITS: u8 = 6;
/// How many time steps an app's clock may be off: five minutes.
pub const MAX_DRIFT_STEPS: i8 = 10;
const STEP_MILLISECONDS: u64 = 30_000;

/// The key that an app shares with the realm.
#[derive(Serialize, Deserialize, ZeroizeOnDrop)]
pub struct TotpKey([u8; 20]);

/// The time step that a code belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TotpMatch {
    pub step: u64,
    /// By how many steps that is ahead of the present one.
    pub drift: i8,
}

#[must_use]
pub fn step_at(now: Timestamp) -> u64 {
    now.0 / STEP_MILLISECONDS
}

impl TotpKey {
    /// A key from the first of these random bytes.
    #[must_use]
    pub fn new(random: &[u8; 32]) -> Self {
        let mut key = Self([0; 20]);
        key.0.iter_mut().zip(random).for_each(|(byte, random_byte)| *byte = *random_byte);
        key
    }

    /// Reads [`Self::to_base32`].
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        BASE32_NOPAD.decode(text.replace(' ', "").as_bytes()).ok()?.try_into().ok().map(Self)
    }

    /// The key as a user types it into an app, in groups of four.
    #[must_use]
    pub fn to_base32(&self) -> Zeroizing<String> {
        let encoded = Zeroizing::new(BASE32_NOPAD.encode(&self.0));
        let groups: Vec<_> = encoded.as_bytes().chunks(4).map(String::from_utf8_lossy).collect();
        Zeroizing::new(groups.join(" "))
    }

    /// The `otpauth` address for a QR code.
    #[must_use]
    pub fn otpauth_url(&self, issuer: &str, account: &str) -> Zeroizing<String> {
        // Apps split the label at a colon, even at an escaped one, and do not read `+` as a space.
        let escape = |text: &str| -> String {
            let text = text.replace(':', " ");
            form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20")
        };
        let issuer = escape(issuer);
        let account = escape(account);
        let secret = Zeroizing::new(BASE32_NOPAD.encode(&self.0));
        Zeroizing::new(format!("otpauth://totp/{issuer}:{account}?secret={}&issuer={issuer}", *secret))
    }

    #[must_use]
    pub fn code(&self, step: u64) -> Zeroizing<String> {
        let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &self.0);
        let tag = hmac::sign(&key, &step.to_be_bytes());
        let offset = tag.as_ref().last().map_or(0, |last| usize::from(last & 0xf));
        let number =
            tag.as_ref().iter().skip(offset).take(4).fold(0, |sum, byte| sum << 8 | u32::from(*byte));
        Zeroizing::new(format!("{:06}", (number & 0x7fff_ffff) % 1_000_000))
    }

    /// Finds the code of an app that is being registered, whose clock may be off by [`MAX_DRIFT_STEPS`].
    #[must_use]
    pub fn verify_first_code(&self, input: &str, now: Timestamp) -> Option<TotpMatch> {
        self.verify_with_drifts(input, now, -MAX_DRIFT_STEPS..=MAX_DRIFT_STEPS)
    }

    /// Finds a code within one step of the app's last drift, or of the right time: its user may have set the clock.
    #[must_use]
    pub fn verify_code(&self, input: &str, now: Timestamp, drift: i8) -> Option<TotpMatch> {
        let is_near = |candidate: &i8| candidate.abs_diff(drift) <= 1 || candidate.abs() <= 1;
        self.verify_with_drifts(input, now, (-MAX_DRIFT_STEPS..=MAX_DRIFT_STEPS).filter(is_near))
    }

    /// Finds two consecutive codes within [`MAX_DRIFT_STEPS`], and returns the later one (RFC 6238, section 6).
    #[must_use]
    pub fn verify_code_pair(&self, input: &str, now: Timestamp) -> Option<TotpMatch> {
        let (earlier, later) = input.split_at_checked(CODE_DIGITS.into())?;
        let found = self.verify_first_code(later, now)?;
        let expected = self.code(found.step.checked_sub(1)?);
        bool::from(expected.as_bytes().ct_eq(earlier.as_bytes())).then_some(found)
    }

    fn verify_with_drifts(
        &self,
        input: &str,
        now: Timestamp,
        drifts: impl Iterator<Item = i8>,
    ) -> Option<TotpMatch> {
        let matched = |drift: i8| {
            let step = step_at(now).checked_add_signed(drift.into())?;
            bool::from(self.code(step).as_bytes().ct_eq(input.as_bytes()))
                .then_some(TotpMatch { step, drift })
        };
        drifts.filter_map(matched).last()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key() -> TotpKey {
        TotpKey(*b"12345678901234567890")
    }

    #[test]
    fn codes_are_those_of_the_rfc() {
        let vectors = [
            (59, "287082"),
            (1_111_111_109, "081804"),
            (1_111_111_111, "050471"),
            (1_234_567_890, "005924"),
            (2_000_000_000, "279037"),
            (20_000_000_000, "353130"),
        ];
        for (seconds, code) in vectors {
            assert_eq!(*key().code(step_at(Timestamp(seconds * 1000))), code);
        }
    }

    #[test]
    fn a_code_is_found_near_the_right_time_and_near_the_last_drift_only() {
        let now = Timestamp(1_234_567_890_000);
        let code = |drift: i8| key().code(step_at(now).checked_add_signed(drift.into()).unwrap());
        let found = |last| -> Vec<i8> {
            (-12..=12)
                .filter_map(|drift| key().verify_code(&code(drift), now, last))
                .map(|one| one.drift)
                .collect()
        };
        assert_eq!(found(0), [-1, 0, 1]);
        assert_eq!(found(-6), [-7, -6, -5, -1, 0, 1]);
        assert_eq!(found(10), [-1, 0, 1, 9, 10]);
        assert_eq!(key().verify_first_code(&code(-10), now).map(|one| one.drift), Some(-10));
        assert_eq!(key().verify_first_code(&code(11), now), None);
    }

    #[test]
    fn names_stay_names_in_the_address_and_the_typed_key_is_the_same() {
        assert_eq!(
            *key().otpauth_url("A&B: Süd", "j doe?x=1"),
            "otpauth://totp/A%26B%20%20S%C3%BCd:j%20doe%3Fx%3D1?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=A%26B%20%20S%C3%BCd"
        );
        assert_eq!(*key().to_base32(), "GEZD GNBV GY3T QOJQ GEZD GNBV GY3T QOJQ");
        assert_eq!(TotpKey::parse(&key().to_base32()).unwrap().0, key().0);
    }
}
