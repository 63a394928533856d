//! The local file of rules. It is text:
//!
//! ```text
//! pq-local-1 CHECKSUM        CRC-32C of all that follows this line
//! {"version":…}              the [`RulesHeader`]
//! {"common":"…"}             the word lists
//! "alice" TAB {"choice":…}   one line for each [`AccountRecord`], sorted
//! ```
//!
//! On Samba a new process reads it for each password. So a reader parses the head, finds one account by bisection, and
//! parses the word lists only if a rule needs them.

#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;

use crate::folder::{LocalFile, LocalFolder};
use passquorum_rules::context::AttributeName;
use passquorum_rules::controller::published::{PublishedPolicy, PublishedRules, RulesVersion};
use passquorum_rules::scope::SelectedPolicies;
use passquorum_rules::words::WordLists;
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::io::{self, BufRead as _};
use std::ops::Range;
use std::sync::OnceLock;

const FORMAT_TAG: &str = "pq-local-1";

/// Why the controller cannot use its rules.
#[derive(Debug, thiserror::Error)]
pub enum RulesFileError {
    #[error("the file of rules cannot be read ({0})")]
    Unreadable(#[from] io::Error),
    #[error("the file of rules is damaged, or of another release")]
    Damaged,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RulesHeader {
    pub version: RulesVersion,
    /// Milliseconds since 1970.
    pub issued: u64,
    pub policies: Vec<PublishedPolicy>,
}

/// What the rules need to know about one user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AccountRecord {
    /// Positions in [`RulesHeader::policies`].
    pub choice: SelectedPolicies<usize>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub attributes: BTreeMap<AttributeName, Vec<String>>,
}

impl AccountRecord {
    /// A user who belongs to exactly the groups and OUs for which `is_member` is true.
    pub fn from_membership(policies: &[PublishedPolicy], is_member: impl Fn(&String) -> bool) -> Self {
        let matching = policies.iter().enumerate().filter(|(_, policy)| policy.scope.includes(&is_member));
        let is_shadow = |index: &usize| policies.get(*index).is_some_and(|policy| policy.shadow);
        Self {
            choice: SelectedPolicies::select(matching.map(|(index, _)| index), is_shadow),
            attributes: BTreeMap::new(),
        }
    }

    /// A user whom the file does not list.
    #[must_use]
    pub fn unlisted(policies: &[PublishedPolicy]) -> Self {
        Self::from_membership(policies, |_| false)
    }
}

/// The bytes of the file for these users, given by their account names.
pub fn encode(published: &PublishedRules, accounts: &[(String, AccountRecord)]) -> io::Result<Vec<u8>> {
    let PublishedRules { issued, version, rules } = published;
    let head = RulesHeader { version: version.clone(), issued: *issued, policies: rules.policies.clone() };
    let mut body = format!("{}\n{}\n", serde_json::to_string(&head)?, serde_json::to_string(&rules.lists)?);
    // Most users need no line. One whose name ends in `$` does: without it the user counts as a computer.
    let unlisted = AccountRecord::unlisted(&rules.policies);
    let listed = accounts.iter().filter(|(name, account)| *account != unlisted || name.ends_with('$'));
    let lines: BTreeMap<_, _> = listed.map(|(name, account)| (account_key(name), account)).collect();
    for (key, account) in lines {
        body.extend([&key, "\t", &serde_json::to_string(account)?, "\n"]);
    }
    Ok(with_checksum(body.as_bytes()))
}

/// As JSON, so that it contains no tab and no line break.
fn account_key(account: &str) -> String {
    serde_json::Value::from(account.to_lowercase()).to_string()
}

fn checksum_line(body: &[u8]) -> String {
    format!("{FORMAT_TAG} {:08x}\n", crc32c::crc32c(body))
}

fn with_checksum(body: &[u8]) -> Vec<u8> {
    [checksum_line(body).as_bytes(), body].concat()
}

/// The line that begins at `start`, with its line break.
fn line_at(bytes: &[u8], start: usize) -> Range<usize> {
    // This search is many times faster than a loop over the bytes, and the line of lists may have megabytes.
    start..start + bytes.get(start..).unwrap_or_default().skip_until(b'\n').unwrap_or_default()
}

fn parse<'a, T: Deserialize<'a>>(json: Option<&'a [u8]>) -> Result<T, RulesFileError> {
    json.and_then(|json| serde_json::from_slice(json).ok()).ok_or(RulesFileError::Damaged)
}

/// A file whose checksum is right.
pub struct LocalRules {
    pub head: RulesHeader,
    bytes: Vec<u8>,
    lists_line: Range<usize>,
    lists: OnceLock<Option<WordLists>>,
}

impl LocalRules {
    pub fn load(folder: &LocalFolder) -> Result<Self, RulesFileError> {
        Self::decode(std::fs::read(folder.path(LocalFile::Rules))?)
    }

    fn decode(bytes: Vec<u8>) -> Result<Self, RulesFileError> {
        let (first, body) = bytes.split_at(line_at(&bytes, 0).end);
        if first != checksum_line(body).as_bytes() {
            return Err(RulesFileError::Damaged);
        }
        let head_line = line_at(&bytes, first.len());
        let lists_line = line_at(&bytes, head_line.end);
        Ok(Self { head: parse(bytes.get(head_line))?, bytes, lists_line, lists: OnceLock::new() })
    }

    pub fn lists(&self) -> Result<&WordLists, RulesFileError> {
        let lists = self.lists.get_or_init(|| parse(self.bytes.get(self.lists_line.clone())).ok());
        lists.as_ref().ok_or(RulesFileError::Damaged)
    }

    /// The account with this name, in any case, if the file lists it.
    pub fn account(&self, name: &str) -> Result<Option<AccountRecord>, RulesFileError> {
        let search_key = account_key(name);
        let mut rest = self.bytes.get(self.lists_line.end..).unwrap_or_default();
        while !rest.is_empty() {
            let (half, _) = rest.split_at(rest.len() / 2);
            let start = half.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
            let (before, tail) = rest.split_at(start);
            let (line, after) = tail.split_at(line_at(tail, 0).end);
            let mut fields = line.splitn(2, |byte| *byte == b'\t');
            rest = match fields.next().cmp(&Some(search_key.as_bytes())) {
                Ordering::Less => after,
                Ordering::Greater => before,
                Ordering::Equal => return parse(fields.next()).map(Some),
            };
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures;
    use proptest::prelude::*;

    fn corpus_file() -> Vec<u8> {
        let (published, accounts) = fixtures::corpus_rules().unwrap();
        encode(&published, &accounts).unwrap()
    }

    proptest! {
        #[test]
        fn each_listed_account_is_found_and_no_other(
            listed in prop::collection::btree_map("[ab \t\n\"ä$]{1,4}", 0_usize..9, 0..40),
            other in "[ab \t\n\"ä$]{0,4}",
        ) {
            let account = |index: &usize| {
                AccountRecord { choice: SelectedPolicies { enforced: Some(*index), shadow: None }, attributes: BTreeMap::new() }
            };
            let accounts: Vec<_> = listed.iter().map(|(name, index)| (name.clone(), account(index))).collect();
            let rules = LocalRules::decode(encode(&fixtures::published_rules(Vec::new()), &accounts)?)?;
            for name in listed.keys().chain([&other]) {
                prop_assert_eq!(rules.account(&name.to_uppercase())?, listed.get(name).map(account));
            }
        }

        #[test]
        fn a_file_that_is_changed_or_cut_anywhere_is_damaged(index in any::<prop::sample::Index>(), flip in 1_u8..) {
            let mut bytes = corpus_file();
            prop_assert!(LocalRules::decode(bytes[..index.index(bytes.len())].to_vec()).is_err());
            *index.get_mut(&mut bytes) ^= flip;
            prop_assert!(LocalRules::decode(bytes).is_err());
        }

        #[test]
        fn any_bytes_behind_a_right_checksum_are_read_without_a_panic(
            changes in prop::collection::vec((any::<prop::sample::Index>(), prop_oneof![Just(b'\n'), Just(b'\t'), any::<u8>()]), 0..4),
            tail in any::<Vec<u8>>(),
        ) {
            let file = corpus_file();
            let mut body = [&file[line_at(&file, 0).end..], &tail].concat();
            for (index, byte) in changes {
                *index.get_mut(&mut body) = byte;
            }
            if let Ok(rules) = LocalRules::decode(with_checksum(&body)) {
                let _ = (rules.lists(), ["a", "c-details", "z"].map(|name| rules.account(name)));
            }
        }
    }
}
