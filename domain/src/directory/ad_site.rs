//! Names of AD sites.

use super::NameError;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The name of an AD site: one DNS label (MS-ADTS 6.1.1.2.2.1), which may have blanks and letters of any script.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct AdSite(String);

impl AdSite {
    /// Accepts a name of 1 to 63 bytes: letters, digits, blanks between them, and `-`, `_`, `&`, `'`, `(` and
    /// `)`.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let is_allowed = |c: char| c.is_alphanumeric() || " -_&'()".contains(c);
        match text.len() {
            0 => Err(NameError::Empty),
            64.. => Err(NameError::TooLong { max: 63 }),
            _ if text.chars().all(is_allowed) && text.trim() == text => Ok(Self(text.to_owned())),
            _ => Err(NameError::BadCharacter),
        }
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for AdSite {
    type Error = NameError;
    fn try_from(text: String) -> Result<Self, NameError> {
        Self::parse(&text)
    }
}

impl From<AdSite> for String {
    fn from(site: AdSite) -> Self {
        site.0
    }
}

impl fmt::Display for AdSite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_is_named_as_administrators_name_sites() {
        for name in ["Berlin-1", "Default-First-Site-Name", "Zürich", "New York", "東京", "R&D (Bonn)"] {
            assert_eq!(AdSite::parse(name).unwrap().as_str(), name);
        }
        for bad in ["", " Bonn", "Bonn ", "a.b", "a/b", "a,CN=b", "a\\b", "a=b", "a\nb", &"ü".repeat(32)] {
            assert!(AdSite::parse(bad).is_err(), "{bad}");
        }
    }
}
