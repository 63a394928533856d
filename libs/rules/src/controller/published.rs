//! The rules of one domain as the leader writes them to the directory, signed by the realm's CA.
//!
//! The document is text: `pq-rules-1 ISSUED SIGNATURE`, a line break, and a [`RuleSet`] as JSON. The signature covers
//! the time and the JSON. An agent takes no document that was issued before the one that it has, so an old document
//! cannot be brought back.

use crate::rule::Rule;
use crate::scope::PolicyScope;
use crate::words::WordLists;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::io::BufRead as _;
use std::{fmt, io};

const FORMAT_TAG: &str = "pq-rules-1";

/// The purpose under which the realm's CA signs these documents.
pub const SIGNATURE_PURPOSE: &str = "password rules";

/// Everything that a controller needs to judge the passwords of its domain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RuleSet {
    /// The id of the realm.
    pub realm: String,
    /// The object that holds the document, so that it is of no use in another place.
    pub container: String,
    pub on_failure: FailureMode,
    /// In order: [`crate::scope::SelectedPolicies`] picks among them.
    pub policies: Vec<PublishedPolicy>,
    /// The lists that the rules name.
    pub lists: WordLists,
    /// The list of breached passwords, if a rule needs it.
    pub breaches: Option<BreachListId>,
}

/// A password policy with those of its rules that hold everywhere.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PublishedPolicy {
    pub name: String,
    /// Whether it only records what it would refuse.
    pub shadow: bool,
    pub scope: PolicyScope,
    pub rules: Vec<Rule>,
}

/// What a controller does while it cannot use its rules.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FailureMode {
    /// It accepts what the domain's own rules accept.
    #[default]
    Open,
    /// It refuses every password of a user.
    Closed,
}

/// Identifies a file of breached passwords.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BreachListId {
    /// In hexadecimal.
    pub sha256: String,
    pub bytes: u64,
}

impl BreachListId {
    /// The largest list that travels through the directory: about 1.3 million passwords.
    pub const MAX_DIRECTORY_BYTES: u64 = 4 << 20;

    /// Reads a list to its end.
    pub fn from_reader(list: impl io::Read) -> io::Result<Self> {
        let mut hash = Sha256::new();
        let mut list = io::BufReader::new(list);
        let mut bytes = 0;
        while let length @ 1.. = list.fill_buf()?.len() {
            hash.update(list.buffer());
            list.consume(length);
            bytes += length as u64;
        }
        Ok(Self { sha256: HEXLOWER.encode(&hash.finalize()), bytes })
    }

    /// Whether the list is in the directory, in base64, in the object [`breaches_container`].
    #[must_use]
    pub fn is_in_directory(&self) -> bool {
        self.bytes <= Self::MAX_DIRECTORY_BYTES
    }
}

/// The name of the object with the list of breached passwords. It lies beside the object with the rules.
#[must_use]
pub fn breaches_container(container: &str) -> String {
    container.replacen('=', "=breaches-of-", 1)
}

/// Names the content of a rule set. Controllers with the same version have the same rules.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RulesVersion(String);

impl RulesVersion {
    fn from_json(json: &str) -> Self {
        Self(format!("{:.12}", HEXLOWER.encode(&Sha256::digest(json))))
    }
}

impl fmt::Display for RulesVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A document whose signature was made or verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublishedRules {
    /// Milliseconds since 1970, by the leader's clock.
    pub issued: u64,
    pub version: RulesVersion,
    pub rules: RuleSet,
}

/// Why a document is not taken.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum VerifyRulesError {
    #[error(
        "the rules in the directory are damaged, or of a newer release; the leader writes damaged rules again"
    )]
    Damaged,
    #[error(
        "the rules in the directory are not signed by this agent's realm: they were changed, or are of another realm"
    )]
    Signature,
    #[error("the rules in the directory are of a newer release ({0}); upgrade the agent")]
    Newer(String),
}

impl RuleSet {
    fn to_json(&self) -> String {
        // Serialisation cannot fail: all keys of maps are strings.
        serde_json::to_string(self).unwrap_or_default()
    }

    #[must_use]
    pub fn version(&self) -> RulesVersion {
        RulesVersion::from_json(&self.to_json())
    }

    /// Writes the document. `sign` signs a text for [`SIGNATURE_PURPOSE`].
    pub fn to_signed_document<E>(
        &self,
        issued: u64,
        sign: impl FnOnce(&str) -> Result<Vec<u8>, E>,
    ) -> Result<String, E> {
        let json = self.to_json();
        let signature = STANDARD.encode(sign(&signed_text(issued, &json))?);
        Ok(format!("{FORMAT_TAG} {issued} {signature}\n{json}"))
    }
}

fn signed_text(issued: u64, json: &str) -> String {
    format!("{issued}\n{json}")
}

impl PublishedRules {
    /// Reads a document. `verify_signature` gets the signed text and its signature for [`SIGNATURE_PURPOSE`]. The JSON is parsed only
    /// after that.
    pub fn verify_and_parse(
        document: &[u8],
        verify_signature: impl FnOnce(&str, &[u8]) -> bool,
    ) -> Result<Self, VerifyRulesError> {
        let parts = || {
            let (header, json) = std::str::from_utf8(document).ok()?.split_once('\n')?;
            let (issued, signature) = header.strip_prefix(FORMAT_TAG)?.strip_prefix(' ')?.split_once(' ')?;
            Some((issued.parse().ok()?, STANDARD.decode(signature).ok()?, json))
        };
        let (issued, signature, json) = parts().ok_or(VerifyRulesError::Damaged)?;
        if !verify_signature(&signed_text(issued, json), &signature) {
            return Err(VerifyRulesError::Signature);
        }
        let rules = serde_json::from_slice(json.as_bytes())
            .map_err(|error| VerifyRulesError::Newer(error.to_string()))?;
        Ok(Self { issued, version: RulesVersion::from_json(json), rules })
    }
}

/// The bytes that the realm's CA signs for a text: ECDSA on P-256 with SHA-256, in DER.
#[must_use]
pub fn signed_bytes(purpose: &str, text: &str) -> Vec<u8> {
    // The purpose ends with a NUL byte, which no purpose contains. No certificate begins like this.
    ["passquorum: ", purpose, "\0", text].concat().into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rule::LengthRule;
    use proptest::prelude::*;

    fn rule_set() -> RuleSet {
        let policy = PublishedPolicy {
            name: "Staff".into(),
            shadow: false,
            scope: PolicyScope::Both { ous: vec!["OU=People,DC=x".into()], groups: Vec::new() },
            rules: vec![Rule::Length(LengthRule { min: 12, max: 64 })],
        };
        let realm = "r".into();
        let container = "CN=rules,DC=x".into();
        let lists = WordLists::new();
        let on_failure = FailureMode::Open;
        RuleSet { realm, container, on_failure, policies: vec![policy], lists, breaches: None }
    }

    fn to_signed_document() -> String {
        rule_set().to_signed_document(7, |text| Ok::<_, ()>(Sha256::digest(text).to_vec())).unwrap()
    }

    fn verify_and_parse(document: &[u8]) -> Result<PublishedRules, VerifyRulesError> {
        PublishedRules::verify_and_parse(document, |text, signature| {
            Sha256::digest(text).to_vec() == signature
        })
    }

    #[test]
    fn the_written_form_is_fixed() {
        let document = rule_set().to_signed_document(7, |_| Ok::<_, ()>(b"sig".to_vec())).unwrap();
        let expected = r#"pq-rules-1 7 c2ln
{"realm":"r","container":"CN=rules,DC=x","on_failure":"open","policies":[{"name":"Staff","shadow":false,"scope":{"both":{"ous":["OU=People,DC=x"],"groups":[]}},"rules":[{"Length":{"min":12,"max":64}}]}],"lists":{},"breaches":null}"#;
        assert_eq!(document, expected);
        assert_eq!(breaches_container("CN=rules,DC=x"), "CN=breaches-of-rules,DC=x");
    }

    #[test]
    fn the_signature_covers_the_rules_and_their_time() {
        let published = PublishedRules { issued: 7, version: rule_set().version(), rules: rule_set() };
        assert_eq!(published.version.to_string().len(), 12);
        assert_eq!(verify_and_parse(to_signed_document().as_bytes()), Ok(published));
        for (old, new) in [(" 7 ", " 8 "), ("\"min\":12", "\"min\":1")] {
            assert_eq!(
                verify_and_parse(to_signed_document().replace(old, new).as_bytes()),
                Err(VerifyRulesError::Signature)
            );
        }
    }

    proptest! {
        #[test]
        fn a_document_with_any_byte_changed_is_not_taken(place in any::<prop::sample::Index>(), flip in 1_u8..) {
            let mut bytes = to_signed_document().into_bytes();
            *place.get_mut(&mut bytes) ^= flip;
            prop_assert!(verify_and_parse(&bytes).is_err());
        }
    }
}
