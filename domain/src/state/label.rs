//! Realm labels: small notes that operators and custom activities keep in the realm.

use crate::types::blob::Blob;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// The name of a label: 1 to 256 bytes of printable ASCII without spaces.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct LabelKey(Arc<str>);

/// Why a label key was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a label key has 1 to 256 printable ASCII characters without spaces")]
pub struct LabelKeyError;

impl LabelKey {
    pub fn parse(text: &str) -> Result<Self, LabelKeyError> {
        let is_valid = (1..=256).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic());
        if is_valid { Ok(Self(text.into())) } else { Err(LabelKeyError) }
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl std::str::FromStr for LabelKey {
    type Err = LabelKeyError;
    fn from_str(text: &str) -> Result<Self, LabelKeyError> {
        Self::parse(text)
    }
}

impl TryFrom<String> for LabelKey {
    type Error = LabelKeyError;
    fn try_from(text: String) -> Result<Self, LabelKeyError> {
        Self::parse(&text)
    }
}

impl fmt::Display for LabelKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A label's value and the revision that wrote it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Label {
    /// Grows with each label write of the realm, so a value never comes back under an old revision.
    pub revision: u64,
    /// At most [`Label::MAX_VALUE_BYTES`] bytes.
    pub value: Blob,
}

impl Label {
    /// The most bytes that a value may have.
    pub const MAX_VALUE_BYTES: usize = 64 * 1024;
    /// The space that the state needs for a label besides its key and value, rounded up.
    const OVERHEAD_BYTES: usize = 100;

    /// Bytes that a label takes in the state.
    #[must_use]
    pub fn size(key: &LabelKey, value: &Blob) -> usize {
        Self::OVERHEAD_BYTES + key.0.len() + value.as_bytes().len()
    }
}

/// The precondition of a label write.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LabelCondition {
    Always,
    /// Only when the label is absent (`If-None-Match: *`).
    Absent,
    /// Only when the label has this revision (`If-Match`).
    Revision(u64),
}

impl LabelCondition {
    /// Whether the condition holds for the present label.
    #[must_use]
    pub fn is_met_by(self, current: Option<&Label>) -> bool {
        match self {
            Self::Always => true,
            Self::Absent => current.is_none(),
            Self::Revision(revision) => current.is_some_and(|label| label.revision == revision),
        }
    }
}
