//! How users identify themselves on the Self-Service site.

use crate::directory::{LoginName, NameError};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What users enter to identify themselves.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LogonSettings {
    /// Whether users choose their domain from a list, if there is more than one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub list_domains: bool,
    /// The attribute that users enter instead of the logon name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identifier: Option<LogonIdentifier>,
    /// Lets any visitor search for their account by name; off by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<PersonSearch>,
}

/// What a search by name shows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PersonSearch {
    /// The most users that one search shows; at most [`PersonSearch::MAX_USERS`].
    #[serde(rename = "most")]
    pub max_results: u32,
    /// What is shown of each besides the display name.
    #[serde(rename = "shown", default, skip_serializing_if = "BTreeSet::is_empty")]
    pub attributes: BTreeSet<VisibleAttribute>,
}

/// The attributes that anonymous visitors may see: just enough to distinguish two users of the same name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum VisibleAttribute {
    Department,
    Title,
    Company,
    Office,
    City,
    Mail,
}

impl PersonSearch {
    /// The most users that one search may show.
    pub const MAX_USERS: u32 = 20;
}

impl VisibleAttribute {
    pub const ALL: [Self; 6] =
        [Self::Department, Self::Title, Self::Company, Self::Office, Self::City, Self::Mail];

    /// The LDAP name.
    #[must_use]
    pub fn ldap_name(self) -> &'static str {
        match self {
            Self::Department => "department",
            Self::Title => "title",
            Self::Company => "company",
            Self::Office => "physicalDeliveryOfficeName",
            Self::City => "l",
            Self::Mail => "mail",
        }
    }
}

/// An attribute that identifies users.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LogonIdentifier {
    /// Its LDAP name, such as `employeeID`.
    pub attribute: String,
    /// The name that users see; at most 100 characters.
    pub label: String,
}

impl LogonSettings {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Builds the logon name from what the user typed and the domain chosen from the list, if any. A typed domain
    /// overrides the chosen one, and an address includes its domain.
    ///
    /// # Errors
    /// As [`LoginName::parse`].
    pub fn parse_login_name(
        &self,
        input: &str,
        selected_domain: Option<&str>,
    ) -> Result<LoginName, NameError> {
        let name = match (LoginName::parse(input)?, &self.identifier) {
            (name, None) => name,
            (LoginName::Account { domain, account: value }, Some(LogonIdentifier { attribute, .. })) => {
                LoginName::Value { domain, attribute: attribute.clone(), value }
            }
            (other, Some(LogonIdentifier { attribute, .. })) => {
                LoginName::Value { domain: None, attribute: attribute.clone(), value: other.to_string() }
            }
        };
        Ok(match selected_domain {
            Some(domain) if self.list_domains => name.with_default_domain(domain),
            _ => name,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn by(attribute: &str, list_domains: bool) -> LogonSettings {
        let identifier = LogonIdentifier { attribute: attribute.into(), label: "Number".into() };
        LogonSettings { list_domains, identifier: Some(identifier), search: None }
    }

    #[test]
    fn attribute_replaces_every_kind_of_login_name() {
        let value = |domain: Option<&str>, value: &str| LoginName::Value {
            domain: domain.map(str::to_owned),
            attribute: "employeeID".into(),
            value: value.into(),
        };
        let named = |input| by("employeeID", false).parse_login_name(input, Some("SALES")).unwrap();
        assert_eq!(named(" 1207 "), value(None, "1207"));
        assert_eq!(named("CORP\\1207"), value(Some("CORP"), "1207"));
        assert_eq!(named("a@b.c"), value(None, "a@b.c"));
        assert!(by("employeeID", false).parse_login_name("", None).is_err());
    }

    #[test]
    fn a_chosen_domain_counts_where_none_was_typed_and_a_list_is_offered() {
        let listed = LogonSettings { list_domains: true, ..LogonSettings::default() };
        let named = |settings: &LogonSettings, input| {
            settings.parse_login_name(input, Some("SALES")).unwrap().to_string()
        };
        assert_eq!(named(&listed, "alice"), "SALES\\alice");
        assert_eq!(named(&listed, "CORP\\alice"), "CORP\\alice");
        assert_eq!(named(&listed, "alice@corp.example"), "alice@corp.example");
        assert_eq!(named(&by("mail", true), "alice@corp.example"), "SALES\\alice@corp.example");
        assert_eq!(named(&LogonSettings::default(), "alice"), "alice");
        assert_eq!(listed.parse_login_name("alice", None).unwrap().to_string(), "alice");
    }
}
