//! A profile as the directory stores it: the sealed value, the digest beside it, and its place.
//!
//! Invariants: the digest beside a value is a hint; the one inside the seal decides. A value is bound to the
//! attribute that it was written to, and to that attribute's version. Every write raises the version by one, or by
//! two where a replacement counts as two changes. Restoring an earlier value takes at least one more write, so the
//! version is then beyond what the seal allows. This module must not know how a value is sealed or encoded.

use super::ManagementPolicy;
use super::qa::QaProfile;
use crate::policy::qa::{QaPolicy, QuestionKind};
use crate::types::blob::Blob;
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::fmt;
use std::str::FromStr;

/// Which requirements a profile was made under: the first bytes of SHA-256 over what a policy asks of a profile.
///
/// It is not secret: every user who registers sees the requirements.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct RequirementsDigest([u8; Self::LEN]);

impl RequirementsDigest {
    const LEN: usize = 8;
    /// For a profile that does not satisfy its policy, or may not. No policy has this digest.
    pub const NONE: Self = Self([0; Self::LEN]);
    /// For a profile that the helpdesk wants replaced. No policy has this digest either.
    pub const OUTDATED: Self = Self([0xff; Self::LEN]);

    /// Hashes the ids of the mandatory questions, the numbers of optional and user-defined ones, and the minimum
    /// lengths. The questions' order and texts are ignored. If answers are kept for the helpdesk, it also hashes the
    /// helpdesk questions and `keep_mandatory_answers`.
    #[must_use]
    pub fn from_policy(policy: &QaPolicy) -> Self {
        let mut mandatory: Vec<_> = policy
            .questions_of_kind(QuestionKind::Mandatory)
            .map(|question| *question.id.0.as_bytes())
            .collect();
        mandatory.sort_unstable();
        let mut hasher = Sha256::new();
        hasher.update(b"passquorum requirements 1");
        for number in [
            policy.optional_to_register,
            policy.user_defined_to_register,
            policy.min_question_length,
            policy.min_answer_length,
        ] {
            hasher.update(number.to_be_bytes());
        }
        // The ids have a fixed length, so they need no separator.
        mandatory.iter().for_each(|id| hasher.update(id));
        if policy.stores_any_answers() {
            hasher.update(b"passquorum helpdesk");
            hasher.update([u8::from(policy.keep_mandatory_answers)]);
            let mut helpdesk: Vec<_> = policy
                .questions_of_kind(QuestionKind::Helpdesk)
                .map(|question| *question.id.0.as_bytes())
                .collect();
            helpdesk.sort_unstable();
            helpdesk.iter().for_each(|id| hasher.update(id));
        }
        Self::finish(hasher)
    }

    /// Changes when a policy's users have to act again. With a list of methods that is when the list changes.
    #[must_use]
    pub fn for_invitations(policy: &ManagementPolicy) -> Self {
        let qa_digest = Self::from_policy(&policy.qa);
        let list = policy.method_list();
        if policy.has_derived_list() || list.factors().next().is_none() {
            return qa_digest;
        }
        let mut hasher = Sha256::new();
        list.offered.iter().for_each(|method| hasher.update(format!("{method} ")));
        hasher.update([list.needs.methods, list.needs.strong, list.needs.phishing_resistant.into()]);
        if list.offers_questions() {
            hasher.update(qa_digest.0);
        }
        Self::finish(hasher)
    }

    fn finish(hasher: Sha256) -> Self {
        let mut digest = [0; Self::LEN];
        digest.iter_mut().zip(hasher.finalize()).for_each(|(to, from)| *to = from);
        Self(digest)
    }
}

impl fmt::Display for RequirementsDigest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        HEXLOWER.encode_write(&self.0, f)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a requirements digest is 16 lowercase hex digits")]
pub struct ParseDigestError;

impl FromStr for RequirementsDigest {
    type Err = ParseDigestError;

    fn from_str(text: &str) -> Result<Self, ParseDigestError> {
        let bytes = HEXLOWER.decode(text.as_bytes()).map_err(|_| ParseDigestError)?;
        bytes.try_into().map(Self).map_err(|_| ParseDigestError)
    }
}

impl From<RequirementsDigest> for String {
    fn from(digest: RequirementsDigest) -> Self {
        digest.to_string()
    }
}

impl TryFrom<String> for RequirementsDigest {
    type Error = ParseDigestError;

    fn try_from(text: String) -> Result<Self, ParseDigestError> {
        text.parse()
    }
}

/// The value of a profile attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProfileValue {
    /// The sealed profile.
    pub sealed: Blob,
    /// The digest beside the sealed value.
    pub digest: Option<RequirementsDigest>,
}

impl From<Blob> for ProfileValue {
    fn from(sealed: Blob) -> Self {
        Self { sealed, digest: None }
    }
}

/// An attribute of one user, and how many times it was written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AttributeVersion {
    pub attribute: String,
    /// Its version; `None` if the directory does not report it.
    pub version: Option<u32>,
}

/// What the directory holds of one user's profile.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DirectoryProfile {
    /// The value, if there is one.
    pub value: Option<ProfileValue>,
    /// The attribute that the value was read from.
    pub read_from: AttributeVersion,
    /// The attribute that the next value is written to.
    pub write_to: AttributeVersion,
}

impl DirectoryProfile {
    /// A profile that is read from and written to the same attribute.
    #[must_use]
    pub fn in_single_attribute(value: Option<ProfileValue>, attribute: AttributeVersion) -> Self {
        Self { value, read_from: attribute.clone(), write_to: attribute }
    }

    /// The stamp for the next value to be written.
    #[must_use]
    pub fn next_stamp(&self) -> ProfileStamp {
        let replaces = self.value.is_some() && self.read_from == self.write_to;
        ProfileStamp {
            attribute: self.write_to.attribute.to_lowercase(),
            before: self.write_to.version,
            steps: if replaces { 2 } else { 1 },
        }
    }
}

/// The place of a value, and the version that it replaced. Both go into the seal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProfileStamp {
    /// The attribute's name, in lower case.
    attribute: String,
    /// The version before; `None` if the directory did not report it.
    before: Option<u32>,
    /// The maximum by which the write raised the version.
    steps: u32,
}

impl ProfileStamp {
    /// Whether the attribute still has the value that was written under this stamp, as far as that can be
    /// known.
    #[must_use]
    pub fn matches(&self, current: &AttributeVersion) -> bool {
        let (Some(before), Some(version)) = (self.before, current.version) else { return true };
        let raised =
            version.checked_sub(before).is_some_and(|increment| (1..=self.steps).contains(&increment));
        raised && self.attribute == current.attribute.to_lowercase()
    }
}

impl QaPolicy {
    /// Whether a registered profile still satisfies this policy: its questions, and the requirements that it
    /// was made under.
    #[must_use]
    pub fn is_satisfied_by(&self, profile: &QaProfile, digest: RequirementsDigest) -> bool {
        digest == RequirementsDigest::from_policy(self) && self.is_met_by(profile)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::qa::SecurityQuestion;
    use crate::types::ids::QuestionId;
    use proptest::prelude::*;
    use uuid::Uuid;

    fn policy() -> QaPolicy {
        let question = |n, kind| SecurityQuestion::new(QuestionId(Uuid::from_u128(n)), kind, format!("{n}?"));
        QaPolicy {
            questions: vec![
                question(1, QuestionKind::Mandatory),
                question(2, QuestionKind::Optional),
                question(3, QuestionKind::Mandatory),
            ],
            optional_to_register: 1,
            user_defined_to_register: 2,
            min_question_length: 10,
            min_answer_length: 3,
            reject_same_answer: true,
            reject_answer_in_question: true,
            keep_mandatory_answers: false,
        }
    }

    #[test]
    fn the_digest_of_a_policy_is_fixed_and_changes_with_each_requirement_only() {
        let digest = RequirementsDigest::from_policy(&policy());
        assert_eq!(digest.to_string(), "36bc0b6d2ae42581");
        let with = |change: fn(&mut QaPolicy)| {
            let mut changed = policy();
            change(&mut changed);
            RequirementsDigest::from_policy(&changed)
        };
        assert_eq!(with(|policy| policy.questions.reverse()), digest);
        assert_eq!(with(|policy| policy.questions[0].text.push('!')), digest);
        assert_eq!(with(|policy| drop(policy.questions.remove(1))), digest);
        for other in [
            with(|policy| drop(policy.questions.remove(0))),
            with(|policy| policy.questions[1].kind = QuestionKind::Mandatory),
            with(|policy| policy.optional_to_register = 2),
            with(|policy| policy.user_defined_to_register = 1),
            with(|policy| policy.min_question_length = 11),
            with(|policy| policy.min_answer_length = 4),
            with(|policy| policy.questions[1].kind = QuestionKind::Helpdesk),
            with(|policy| policy.keep_mandatory_answers = true),
        ] {
            assert_ne!(other, digest);
        }
    }

    #[test]
    fn a_digest_is_read_from_its_one_form() {
        let digest = RequirementsDigest::from_policy(&policy());
        assert_eq!(digest.to_string().parse(), Ok(digest));
        for text in
            ["", "00", "000000000000000G", "00000000000000AB", "+000000000000000", "00000000000000000"]
        {
            assert_eq!(text.parse::<RequirementsDigest>(), Err(ParseDigestError), "{text}");
        }
    }

    #[test]
    fn missing_attribute_version_passes_the_check() {
        let attribute_version = |version| AttributeVersion { attribute: "comment".to_owned(), version };
        let stamp =
            |version| DirectoryProfile::in_single_attribute(None, attribute_version(version)).next_stamp();
        assert!(
            stamp(None).matches(&attribute_version(Some(7)))
                && stamp(Some(1)).matches(&attribute_version(None))
        );
        assert!(
            !stamp(Some(1)).matches(&AttributeVersion { attribute: "info".to_owned(), version: Some(2) })
        );
    }

    proptest! {
        /// Writes one attribute repeatedly. A replacement raises its version by one or by two, depending on the
        /// directory.
        #[test]
        fn an_earlier_value_never_fits_again_and_the_present_one_does(
            replacing in 1..=2_u32,
            writes in proptest::collection::vec(any::<bool>(), 2..8),
            back in any::<prop::sample::Index>(),
        ) {
            let mut held = DirectoryProfile::in_single_attribute(None, AttributeVersion { attribute: "Comment".to_owned(), version: Some(0) });
            let mut stamps = Vec::new();
            let write = |held: &mut DirectoryProfile, value: Option<ProfileValue>| {
                let by = if held.value.is_some() && value.is_some() { replacing } else { 1 };
                let version = held.read_from.version.map(|version| version + by);
                *held = DirectoryProfile::in_single_attribute(value, AttributeVersion { attribute: "comment".to_owned(), version });
            };
            for clears in writes {
                let stamp = held.next_stamp();
                write(&mut held, Some(Blob::from(&b"x"[..]).into()));
                prop_assert!(stamp.matches(&held.read_from));
                stamps.push(stamp);
                if clears {
                    write(&mut held, None);
                }
            }
            // Another program restores an earlier value.
            let last = stamps.pop();
            let earlier = &stamps[back.index(stamps.len())];
            write(&mut held, Some(Blob::from(&b"x"[..]).into()));
            prop_assert!(!earlier.matches(&held.read_from));
            prop_assert!(last.is_some());
        }
    }
}
