//! What the rules know beside the new password. The caller looks it all up, so that a check waits for nothing.

use crate::words::WordLists;
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::time::Duration;

/// The facts for one check. It has no `Debug`, since it may hold a password.
#[derive(Clone, Copy)]
pub struct RuleContext<'a> {
    pub owner: &'a AccountDetails,
    pub lists: &'a WordLists,
    /// Whether the new password is on the list of breached passwords.
    pub is_breached: bool,
    /// Whether it is a common password.
    pub is_common: bool,
    /// The present password, if the user has given it.
    pub current_password: Option<&'a str>,
    /// The age of the present password, if the user changes it by choice.
    pub age: Option<Duration>,
    /// How many passwords ago the user had the new one: 1 is the latest.
    pub used_before: Option<u32>,
}

impl<'a> RuleContext<'a> {
    /// The facts about a user of whose earlier passwords nothing is known.
    #[must_use]
    pub fn new(owner: &'a AccountDetails, lists: &'a WordLists) -> Self {
        Self {
            owner,
            lists,
            is_breached: false,
            is_common: false,
            current_password: None,
            age: None,
            used_before: None,
        }
    }
}

/// The user whose password it is.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AccountDetails {
    /// sAMAccountName.
    pub account: String,
    /// displayName; the account name if there is none.
    pub display_name: String,
    /// The values of other attributes.
    pub attributes: BTreeMap<AttributeName, Vec<String>>,
}

/// The delimiters at which Active Directory splits a display name (MS-SAMR 3.1.1.7.2).
const NAME_DELIMITERS: [char; 7] = [',', '.', '-', '_', ' ', '#', '\t'];

impl AccountDetails {
    /// The whole account name and the parts of the display name, if they have three characters or more.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        // A missing display name falls back to the account name, which must not be split into parts.
        let has_display_name = self.display_name != self.account;
        let parts = has_display_name.then(|| self.display_name.split(NAME_DELIMITERS)).into_iter().flatten();
        std::iter::once(self.account.as_str()).chain(parts).filter(|name| name.chars().nth(2).is_some())
    }

    /// The values of an attribute. Of an address only the part before `@` counts, since all users share the rest.
    pub(crate) fn attribute_values(&self, attribute: &AttributeName) -> Vec<&str> {
        if attribute.matches(AttributeName::ACCOUNT) {
            return vec![&self.account];
        }
        if attribute.matches(AttributeName::DISPLAY_NAME) {
            return vec![&self.display_name];
        }
        let values = self.attributes.get(attribute).into_iter().flatten().map(String::as_str);
        if attribute.matches(AttributeName::PRINCIPAL_NAME) || attribute.matches(AttributeName::MAIL) {
            return values.filter_map(|address| address.split('@').next()).collect();
        }
        values.collect()
    }
}

/// The LDAP name of an attribute (RFC 4512, 1.4). Names are equal whatever their case.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct AttributeName(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use the LDAP name of an attribute, such as department or telephoneNumber")]
pub struct ParseAttributeError;

impl AttributeName {
    const ACCOUNT: &str = "sAMAccountName";
    const DISPLAY_NAME: &str = "displayName";
    const PRINCIPAL_NAME: &str = "userPrincipalName";
    const MAIL: &str = "mail";

    /// Account name, display name, principal name and email address: what users know as their names.
    #[must_use]
    pub fn name_attributes() -> [Self; 4] {
        [Self::ACCOUNT, Self::DISPLAY_NAME, Self::PRINCIPAL_NAME, Self::MAIL]
            .map(|name| Self(name.to_owned()))
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    fn matches(&self, name: &str) -> bool {
        self.0.eq_ignore_ascii_case(name)
    }

    fn lowercase_bytes(&self) -> impl Iterator<Item = u8> {
        self.0.bytes().map(|byte| byte.to_ascii_lowercase())
    }
}

impl TryFrom<String> for AttributeName {
    type Error = ParseAttributeError;

    fn try_from(text: String) -> Result<Self, ParseAttributeError> {
        let name = text.trim();
        let is_name = name.len() <= 100
            && name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        if is_name { Ok(Self(name.to_owned())) } else { Err(ParseAttributeError) }
    }
}

impl From<AttributeName> for String {
    fn from(attribute: AttributeName) -> Self {
        attribute.0
    }
}

impl PartialEq for AttributeName {
    fn eq(&self, other: &Self) -> bool {
        self.matches(&other.0)
    }
}

impl Eq for AttributeName {}

impl PartialOrd for AttributeName {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for AttributeName {
    fn cmp(&self, other: &Self) -> Ordering {
        self.lowercase_bytes().cmp(other.lowercase_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_split_as_the_domain_splits_them() {
        let names = |account: &str, display_name: &str| {
            let owner = AccountDetails {
                account: account.into(),
                display_name: display_name.into(),
                ..AccountDetails::default()
            };
            owner.names().collect::<Vec<_>>().join("|")
        };
        assert_eq!(names("al", "A Li"), "");
        assert_eq!(names("sob", "Sean O'Brien"), "sob|Sean|O'Brien");
        assert_eq!(names("ext7", "Eva\tOtt (extern)"), "ext7|Eva|Ott|(extern)");
        assert_eq!(names("svc7", "Nightly#Backup"), "svc7|Nightly|Backup");
        assert_eq!(names("svc-backup", "svc-backup"), "svc-backup");
    }

    #[test]
    fn an_attribute_has_one_name_in_any_case_and_none_that_could_change_a_query() {
        let parse = |text: &str| AttributeName::try_from(text.to_owned());
        assert_eq!(parse(" telephoneNumber"), parse("TELEPHONENUMBER"));
        for bad in ["", "*", "1.1", "a b", "a)(b", "member;range=0-1", "ä"] {
            assert_eq!(parse(bad), Err(ParseAttributeError), "{bad}");
        }
    }
}
