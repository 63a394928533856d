//! The self-test of a domain connection: the conformance suite on throw-away users in the customer's own domain.

use super::Entropy;
use crate::directory::DistinguishedName;
use passquorum_async_methods::async_methods;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};

pub struct SelfTestRequest<'a> {
    /// Where the users and groups are created.
    pub ou: DistinguishedName,
    /// The account that creates and deletes them. The checks themselves run as the access account.
    pub creator: String,
    pub password: SecretString,
    /// Which of the connection's controllers to test; all if empty.
    pub controllers: Vec<String>,
    /// How many characters a profile of the realm takes.
    pub profile_size: u32,
    pub entropy: &'a dyn Entropy,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SelfTestOutcome {
    Passed,
    Failed,
    Skipped,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SelfTestResult {
    pub controller: String,
    pub check: String,
    pub outcome: SelfTestOutcome,
    /// It contains no name.
    pub expected: String,
    /// Each name in it stands in quotation marks, with backslashes as in Rust.
    pub observed: String,
}

impl SelfTestResult {
    /// What was observed, with `…` for each name.
    #[must_use]
    pub fn observed_without_names(&self) -> String {
        let mut redacted = String::new();
        let mut is_name = false;
        let mut characters = self.observed.chars();
        while let Some(character) = characters.next() {
            match character {
                '"' => {
                    is_name = !is_name;
                    redacted.extend(is_name.then_some('…'));
                }
                '\\' if is_name => drop(characters.next()),
                _ if is_name => {}
                other => redacted.push(other),
            }
        }
        redacted
    }
}

#[async_methods]
pub trait SelfTestListener: Send {
    /// Returns whether the test should go on. It removes its objects either way.
    async fn on_result(&mut self, result: SelfTestResult) -> bool;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_name_is_left_whatever_it_contains_and_wherever_the_text_is_cut() {
        let whole = format!("{:?} instead of {:?}", Some(r#"CN=a\", secret\"#), ["secret \"secret\""]);
        let without = |observed: &str| {
            let text = String::new;
            let outcome = SelfTestOutcome::Failed;
            SelfTestResult {
                controller: text(),
                check: text(),
                outcome,
                expected: text(),
                observed: observed.into(),
            }
            .observed_without_names()
        };
        assert_eq!(without(&whole), "Some(…) instead of […]");
        assert!((0..whole.len()).all(|end| !without(&whole[..end]).contains("sec")));
    }
}
