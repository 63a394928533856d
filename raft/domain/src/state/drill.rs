//! The name of a drill in the audit.

use serde::{Deserialize, Serialize};
use std::fmt;

/// The name of a drill: 1 to [`DrillName::MAX_LEN`] of `a` to `z`, `0` to `9` and `-`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct DrillName(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use 1 to {} lowercase letters, digits and hyphens for the name of a drill", DrillName::MAX_LEN)]
pub struct ParseDrillNameError;

impl DrillName {
    /// The longest name.
    pub const MAX_LEN: usize = 40;

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for DrillName {
    type Error = ParseDrillNameError;

    fn try_from(text: String) -> Result<Self, ParseDrillNameError> {
        let is_valid = (1..=Self::MAX_LEN).contains(&text.len())
            && text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        if is_valid { Ok(Self(text)) } else { Err(ParseDrillNameError) }
    }
}

impl From<DrillName> for String {
    fn from(name: DrillName) -> Self {
        name.0
    }
}

impl fmt::Display for DrillName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_short_and_plain() {
        for good in ["kill-leader", "a", &"x".repeat(DrillName::MAX_LEN)] {
            assert_eq!(DrillName::try_from(good.to_owned()).unwrap().as_str(), good);
        }
        for bad in ["", "Kill", "a b", "a\n", "<b>", "é", &"x".repeat(DrillName::MAX_LEN + 1)] {
            assert_eq!(DrillName::try_from(bad.to_owned()), Err(ParseDrillNameError), "{bad}");
        }
    }
}
