//! A computer of the domain, as offline reset needs to know it.

use super::{NameError, ObjectGuid};
use passquorum_offline::record::ComputerEnrolment;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The name of a computer's account without its `$`, with ASCII letters in upper case.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct ComputerName(String);

impl ComputerName {
    /// The most characters of an account's name.
    pub const MAX_LEN: usize = 20;

    /// Takes the name also as `DOMAIN\name$` and as a DNS name.
    pub fn parse(input: &str) -> Result<Self, NameError> {
        let name = input.trim().rsplit('\\').next().and_then(|name| name.split('.').next());
        let name = name
            .unwrap_or_default()
            .trim_matches(|character: char| character == '$' || character.is_whitespace());
        if name.is_empty() {
            Err(NameError::Empty)
        } else if name.chars().count() > Self::MAX_LEN {
            Err(NameError::TooLong { max: Self::MAX_LEN })
        } else if name.contains(|character: char| character.is_control() || "/:*?\"<>|".contains(character)) {
            Err(NameError::BadCharacter)
        } else {
            Ok(Self(name.to_ascii_uppercase()))
        }
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for ComputerName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<ComputerName> for String {
    fn from(name: ComputerName) -> Self {
        name.0
    }
}

impl TryFrom<String> for ComputerName {
    type Error = NameError;

    fn try_from(text: String) -> Result<Self, NameError> {
        Self::parse(&text)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ComputerAccount {
    pub guid: ObjectGuid,
    pub name: ComputerName,
    pub is_disabled: bool,
    /// Whether it belongs to one of the groups that were asked about.
    pub is_member: bool,
    /// What it has published below its account.
    pub enrolment: Option<ComputerEnrolment>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_computers_name_is_the_same_in_each_of_its_forms() {
        for input in ["lap-1", " LAP-1$ ", "CORP\\Lap-1$", "lap-1.corp.example"] {
            assert_eq!(ComputerName::parse(input).unwrap().as_str(), "LAP-1");
        }
        for input in ["", "$", "lap*", "a\0", "abcdefghijklmnopqrstu"] {
            assert!(ComputerName::parse(input).is_err(), "{input}");
        }
    }
}
