//! What realm and computer publish for each other in the `keywords` of service connection points. None of it is secret.

use crate::code::Challenge;
use crate::keys::PublicKey;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// The name of a computer's point, directly below its account.
pub const POINT_NAME: &str = "passquorum-offline";
/// The `serviceClassName` of that point.
pub const SERVICE_CLASS: &str = "passquorum offline reset";
/// The path on the site to which a computer's QR code leads.
pub const PAGE_PATH: &str = "/self-service/offline";

const REALM_KEY_KEYWORD: &str = "passquorum.offline-key";
const URL_KEYWORD: &str = "passquorum.offline-url";
const KEYS_KEYWORD: &str = "passquorum.keys";
const CLIENT_KEYWORD: &str = "passquorum.client";
const LAST_SEEN_KEYWORD: &str = "passquorum.seen";
/// While a computer changes keys, it publishes the old ones beside the new.
const MAX_KEYS: usize = 2;
const MAX_CLIENT_LEN: usize = 60;

fn keyword_values<'k>(keywords: &'k [String], name: &'static str) -> impl Iterator<Item = &'k str> {
    keywords.iter().filter_map(move |keyword| keyword.strip_prefix(name)?.strip_prefix('='))
}

/// What a realm adds to the points of its nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OfflineOffer {
    pub key: PublicKey,
    /// The origin at which phones reach the site, such as `https://pw.example.com`, if the realm knows it.
    pub origin: Option<String>,
}

impl OfflineOffer {
    #[must_use]
    pub fn to_keywords(&self) -> Vec<String> {
        let address = self.origin.iter().map(|origin| format!("{URL_KEYWORD}={origin}"));
        [format!("{REALM_KEY_KEYWORD}={}", self.key)].into_iter().chain(address).collect()
    }

    #[must_use]
    pub fn from_keywords(keywords: &[String]) -> Option<Self> {
        let key = keyword_values(keywords, REALM_KEY_KEYWORD).next()?.parse().ok()?;
        Some(Self { key, origin: keyword_values(keywords, URL_KEYWORD).next().map(str::to_owned) })
    }
}

/// A computer's key, and the realm's key with which it uses it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EnrolledKeys {
    pub computer: PublicKey,
    pub realm: PublicKey,
    /// When the computer made its key, in seconds since 1970.
    pub created_at: u64,
}

impl EnrolledKeys {
    fn parse(text: &str) -> Option<Self> {
        let ["1", computer, realm, created_at] = text.split(';').collect::<Vec<_>>()[..] else { return None };
        Some(Self {
            computer: computer.parse().ok()?,
            realm: realm.parse().ok()?,
            created_at: created_at.parse().ok()?,
        })
    }
}

/// What a computer publishes below its account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ComputerEnrolment {
    /// The newest first.
    pub keys: Vec<EnrolledKeys>,
    /// Its client, such as `linux 0.1.0`.
    pub client: String,
    /// When it last wrote this, in seconds since 1970.
    pub last_seen: u64,
}

impl ComputerEnrolment {
    #[must_use]
    pub fn to_keywords(&self) -> Vec<String> {
        let keys = self.keys.iter().map(|EnrolledKeys { computer, realm, created_at }| {
            format!("{KEYS_KEYWORD}=1;{computer};{realm};{created_at}")
        });
        keys.chain([
            format!("{CLIENT_KEYWORD}={}", self.client),
            format!("{LAST_SEEN_KEYWORD}={}", self.last_seen),
        ])
        .collect()
    }

    /// `None` without a key of a known form. Any computer can write its own, so the client's name is cut to plain letters.
    #[must_use]
    pub fn from_keywords(keywords: &[String]) -> Option<Self> {
        let mut keys: Vec<_> =
            keyword_values(keywords, KEYS_KEYWORD).filter_map(EnrolledKeys::parse).collect();
        keys.sort_by_key(|keys| std::cmp::Reverse((keys.created_at, keys.computer)));
        keys.truncate(MAX_KEYS);
        let is_plain = |character: &char| character.is_ascii_alphanumeric() || " .-".contains(*character);
        let client = keyword_values(keywords, CLIENT_KEYWORD).next().unwrap_or_default();
        let client = client.chars().filter(is_plain).take(MAX_CLIENT_LEN).collect();
        let last_seen = keyword_values(keywords, LAST_SEEN_KEYWORD)
            .next()
            .and_then(|last_seen| last_seen.parse().ok())
            .unwrap_or_default();
        (!keys.is_empty()).then_some(Self { keys, client, last_seen })
    }
}

/// The link in a computer's QR code. `computer` is the name of its account, without the `$`.
#[must_use]
pub fn challenge_url(origin: &str, computer: &str, challenge: Challenge) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
    let computer = utf8_percent_encode(computer, ESCAPED);
    format!(
        "{}{PAGE_PATH}?computer={computer}&challenge={}",
        origin.trim_end_matches('/'),
        challenge.to_compact_string()
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::SecretKey;
    use proptest::prelude::*;

    fn key(byte: u8) -> PublicKey {
        SecretKey::from_bytes([byte; 32]).public_key()
    }

    #[test]
    fn records_are_read_back_in_any_order_and_beside_keywords_of_later_releases() {
        let keys = [2, 1].map(|created_at| EnrolledKeys {
            computer: key(created_at),
            realm: key(9),
            created_at: created_at.into(),
        });
        let enrolment = ComputerEnrolment { keys: keys.to_vec(), client: "linux 0.1.0".into(), last_seen: 7 };
        let offer = OfflineOffer { key: key(9), origin: Some("https://pw.example".into()) };
        let mut keywords =
            [enrolment.to_keywords(), offer.to_keywords(), vec![format!("{KEYS_KEYWORD}=2;new")]].concat();
        keywords.reverse();
        assert_eq!(ComputerEnrolment::from_keywords(&keywords), Some(enrolment));
        assert_eq!(OfflineOffer::from_keywords(&keywords), Some(offer));
        keywords.insert(0, format!("{CLIENT_KEYWORD}=\u{1b}[2J<b>x"));
        assert_eq!(ComputerEnrolment::from_keywords(&keywords).unwrap().client, "2Jbx");
    }

    #[test]
    fn a_computers_name_stays_one_parameter_of_the_link() {
        let link = challenge_url("https://pw.example/", "Ä&B-1", Challenge::from_bits(0));
        assert_eq!(
            link,
            "https://pw.example/self-service/offline?computer=%C3%84%26B-1&challenge=0000000000"
        );
    }

    proptest! {
        #[test]
        fn any_keywords_are_read_without_a_panic(keywords in prop::collection::vec("passquorum\\.(keys=1;|seen=|offline-key=).*", 0..4)) {
            let _ = (ComputerEnrolment::from_keywords(&keywords), OfflineOffer::from_keywords(&keywords));
        }
    }
}
