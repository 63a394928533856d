//! Logon names, told apart by their form.

use super::{DistinguishedName, NameError};
use passquorum_text::read_pasted_name;
use std::fmt;

/// What a user typed to identify themselves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LoginName {
    /// `alice` or `CORP\alice`: a sAMAccountName, with the domain's alias if it was given.
    Account {
        /// NetBIOS name or alias of the domain, when typed.
        domain: Option<String>,
        /// sAMAccountName.
        account: String,
    },
    /// `alice@example.com`: a userPrincipalName or an email address.
    Address(String),
    /// The user who has this value in an attribute, if the realm identifies users by one.
    Value {
        /// NetBIOS name or alias of the domain, when typed or chosen.
        domain: Option<String>,
        /// The LDAP name of the attribute.
        attribute: String,
        /// Its whole value.
        value: String,
    },
}

impl LoginName {
    /// The most characters that are accepted (a UPN may have 1,024; none in use is near that).
    pub const MAX_LEN: usize = 320;
    /// The most accounts with one name that are read from a directory.
    pub const MAX_MATCHES: usize = 16;

    /// Derives the kind of name from its form. Only the directory decides which visible differences count.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let text = passquorum_text::strip_invisible(text);
        let text = text.trim();
        if text.is_empty() {
            return Err(NameError::Empty);
        }
        if text.chars().nth(Self::MAX_LEN).is_some() {
            return Err(NameError::TooLong { max: Self::MAX_LEN });
        }
        if text.chars().any(char::is_control) {
            return Err(NameError::BadCharacter);
        }
        if let Some((domain, account)) = text.split_once('\\') {
            return if domain.is_empty() || account.is_empty() || account.contains('\\') {
                Err(NameError::BadCharacter)
            } else {
                Ok(Self::Account { domain: Some(domain.to_owned()), account: account.to_owned() })
            };
        }
        if text.contains('@') {
            return Ok(Self::Address(text.to_owned()));
        }
        Ok(Self::Account { domain: None, account: text.to_owned() })
    }

    /// What a pasted name means if no account has exactly this one.
    #[must_use]
    pub fn without_decoration(&self) -> Self {
        let mut name = match self {
            Self::Value { .. } => self.clone(),
            _ => Self::parse(&read_pasted_name(&self.to_string())).unwrap_or_else(|_| self.clone()),
        };
        // A domain that was chosen from a list stands outside the quotation marks.
        if let Self::Account { domain: Some(_), account: text } | Self::Value { value: text, .. } = &mut name
        {
            *text = read_pasted_name(text);
        }
        name
    }

    /// Drops the decoration, and the extra blanks that LDAP ignores. An alias keeps its blanks, since no directory compares it.
    #[must_use]
    pub fn normalize(&self) -> Self {
        let collapse = |part: &str| part.split_whitespace().collect::<Vec<_>>().join(" ");
        let mut name = self.without_decoration();
        let (Self::Account { account: text, .. } | Self::Value { value: text, .. } | Self::Address(text)) =
            &mut name;
        *text = text.split('@').map(collapse).collect::<Vec<_>>().join("@");
        name
    }

    /// The domain that it names.
    #[must_use]
    pub fn domain(&self) -> Option<&str> {
        match self {
            Self::Account { domain, .. } | Self::Value { domain, .. } => domain.as_deref(),
            Self::Address(_) => None,
        }
    }

    /// Narrows the accounts found for an address. A match by UPN wins over a match by [`implicit_upn`], which wins over
    /// a match by email address.
    #[must_use]
    pub fn best_matches<T>(
        &self,
        mut candidates: Vec<T>,
        upn: impl Fn(&T) -> Option<&str>,
        implicit: impl Fn(&T) -> Option<String>,
    ) -> Vec<T> {
        let Self::Address(address) = self else { return candidates };
        let address = address.to_lowercase();
        let matches_upn = |candidate: &T| upn(candidate).is_some_and(|upn| upn.to_lowercase() == address);
        let matches_implicit_upn = |candidate: &T| implicit(candidate).is_some_and(|name| name == address);
        if candidates.iter().any(matches_upn) {
            candidates.retain(matches_upn);
        } else if candidates.iter().any(matches_implicit_upn) {
            candidates.retain(matches_implicit_upn);
        }
        candidates
    }

    /// Adds the chosen domain, unless the name has one.
    #[must_use]
    pub fn with_default_domain(mut self, default_domain: &str) -> Self {
        if let Self::Account { domain, .. } | Self::Value { domain, .. } = &mut self {
            domain.get_or_insert_with(|| default_domain.to_owned());
        }
        self
    }
}

impl fmt::Display for LoginName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Account { domain: Some(domain), account: name }
            | Self::Value { domain: Some(domain), value: name, .. } => write!(f, "{domain}\\{name}"),
            Self::Account { domain: None, account: name } | Self::Value { domain: None, value: name, .. } => {
                f.write_str(name)
            }
            Self::Address(address) => f.write_str(address),
        }
    }
}

/// The UPN that every account has besides its explicit one: `account@dns-domain`, in lower case.
#[must_use]
pub fn implicit_upn(account: &str, dn: &DistinguishedName) -> Option<String> {
    Some(format!("{}@{}", account.to_lowercase(), dn.dns_domain()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_was_copied_with_invisible_marks_is_the_same_name() {
        for (copied, typed) in
            [("\u{feff} CORP\\bob\u{200b}", "CORP\\bob"), ("\u{202a}jmu\u{308}ller@x\u{202c}", "jmüller@x")]
        {
            assert_eq!(LoginName::parse(copied).unwrap(), LoginName::parse(typed).unwrap());
        }
        assert_eq!(LoginName::parse("\u{200b}"), Err(NameError::Empty));
    }

    #[test]
    fn login_names_are_classified_by_format() {
        let account = |domain: Option<&str>, name: &str| LoginName::Account {
            domain: domain.map(str::to_owned),
            account: name.to_owned(),
        };
        assert_eq!(LoginName::parse(" alice ").unwrap(), account(None, "alice"));
        assert_eq!(LoginName::parse("CORP\\alice").unwrap(), account(Some("CORP"), "alice"));
        assert_eq!(LoginName::parse("a@b.c").unwrap(), LoginName::Address("a@b.c".into()));
        assert_eq!(LoginName::parse("\\alice").unwrap_err(), NameError::BadCharacter);
        assert_eq!(LoginName::parse(&"x".repeat(400)).unwrap_err(), NameError::TooLong { max: 320 });
    }

    #[test]
    fn an_address_is_that_of_whose_upn_it_is() {
        let owners = |typed: &str, upns: &[&'static str]| {
            LoginName::parse(typed).unwrap().best_matches(upns.to_vec(), |upn| Some(*upn), |_| None)
        };
        assert_eq!(owners("A@b.c", &["x@b.c", "a@B.c", "y@b.c"]), ["a@B.c"]);
        assert_eq!(owners("a@b.c", &["x@b.c", "y@b.c"]), ["x@b.c", "y@b.c"], "who has it as mail only");
        assert_eq!(owners("a@b.c", &["a@b.c", "A@b.c"]), ["a@b.c", "A@b.c"]);
        assert_eq!(owners("a", &["x@b.c", "a"]), ["x@b.c", "a"], "another kind of name");
    }

    #[test]
    fn account_name_ranks_between_upn_and_email() {
        let dn = DistinguishedName::parse("CN=x,OU=People,DC=Corp,DC=example").unwrap();
        let owners = |people: &[(&'static str, Option<&'static str>)]| {
            let name = LoginName::parse("Alice@corp.example").unwrap();
            let implicit = |candidate: &(&str, _)| implicit_upn(candidate.0, &dn);
            let candidates = name.best_matches(people.to_vec(), |candidate| candidate.1, implicit);
            candidates.into_iter().map(|(account, _)| account).collect::<Vec<_>>()
        };
        let own = ("ALICE", None);
        let by_mail = ("bob", Some("bob@mail.example"));
        assert_eq!(owners(&[own, by_mail]), ["ALICE"]);
        assert_eq!(owners(&[own, by_mail, ("carol", Some("alice@corp.example"))]), ["carol"]);
        assert_eq!(owners(&[by_mail]), ["bob"]);
    }

    #[test]
    fn a_pasted_name_keeps_its_domain() {
        for text in ["\"CORP\\bob\"", "CORP\\bob;", "\"bob\""] {
            let name = LoginName::parse(text).unwrap().with_default_domain("CORP");
            assert_eq!(name.normalize(), LoginName::parse("CORP\\bob").unwrap(), "{text}");
        }
    }
}
