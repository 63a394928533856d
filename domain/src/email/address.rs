//! An email address in the form that servers accept: without a display name, and without anything that needs quoting.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// An email address, such as `alice@corp.example`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct EmailAddress(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ParseEmailAddressError {
    #[error("this is not an email address; use one such as alice@corp.example, without a name around it")]
    Malformed,
    #[error(
        "an international email domain is not supported; use its ASCII form, with xn--, or another address"
    )]
    InternationalDomain,
}

impl EmailAddress {
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The part after the `@`.
    #[must_use]
    pub fn domain(&self) -> &str {
        self.0.split_once('@').map_or("", |(_, domain)| domain)
    }

    /// Masks the address so that its owner recognises it and others learn little: `a***@c***.example`.
    #[must_use]
    pub fn masked(&self) -> String {
        Self::mask(self.0.chars().next().unwrap_or('*'), self.domain())
    }

    /// Builds a masked address from its first character and its domain.
    #[must_use]
    pub fn mask(first: char, domain: &str) -> String {
        let tld = domain.rsplit_once('.').map(|(_, tld)| format!(".{tld}")).unwrap_or_default();
        let domain = domain.chars().next().unwrap_or('*');
        format!("{first}***@{domain}***{tld}").to_lowercase()
    }

    /// Whether the domains are equal, or one is a subdomain of the other.
    #[must_use]
    pub fn shares_domain(&self, other: &Self) -> bool {
        let one = self.domain().to_lowercase();
        let other = other.domain().to_lowercase();
        let is_within = |domain: &str, parent: &str| {
            domain.strip_suffix(parent).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        };
        is_within(&one, &other) || is_within(&other, &one)
    }
}

impl EmailAddress {
    /// False for `erin@gmail`, which only a mail server of the same network could know.
    #[must_use]
    pub fn has_full_domain(&self) -> bool {
        self.0.split_once('@').is_some_and(|(_, domain)| domain.contains('.'))
    }
}

impl FromStr for EmailAddress {
    type Err = ParseEmailAddressError;
    /// Accepts the forms that need no quoting (RFC 5321 4.1.2, `Dot-string "@" Domain`).
    fn from_str(text: &str) -> Result<Self, ParseEmailAddressError> {
        let text = text.trim();
        let (local, domain) = text.split_once('@').ok_or(ParseEmailAddressError::Malformed)?;
        let is_atom_char = |c: char| c.is_ascii_alphanumeric() || "!#$%&'*+-/=?^_`{|}~".contains(c);
        let is_valid_local = local.len() <= 64
            && local.split('.').all(|part| !part.is_empty() && part.chars().all(is_atom_char));
        let is_label = |part: &str| {
            (1..=63).contains(&part.len())
                && !part.starts_with('-')
                && !part.ends_with('-')
                && part.chars().all(|c| c.is_alphanumeric() || c == '-')
        };
        let is_valid =
            is_valid_local && domain.len() <= 253 && text.len() <= 254 && domain.split('.').all(is_label);
        if !is_valid {
            return Err(ParseEmailAddressError::Malformed);
        }
        if domain.is_ascii() {
            Ok(Self(text.to_owned()))
        } else {
            Err(ParseEmailAddressError::InternationalDomain)
        }
    }
}

impl TryFrom<String> for EmailAddress {
    type Error = ParseEmailAddressError;
    fn try_from(text: String) -> Result<Self, ParseEmailAddressError> {
        text.parse()
    }
}

impl From<EmailAddress> for String {
    fn from(address: EmailAddress) -> Self {
        address.0
    }
}

impl fmt::Display for EmailAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn only_plain_addresses_are_taken() {
        for good in ["alice@corp.example", " o'neil+x@mail-1.corp.example ", "root@localhost"] {
            assert!(good.parse::<EmailAddress>().is_ok(), "{good}");
        }
        for bad in [
            "",
            "alice",
            "@corp",
            "a@",
            "a@b@c",
            "Alice <a@b.c>",
            "a b@c.d",
            "a@b c",
            "a@-b.c",
            "a@b..c",
            ".a@b.c",
            "\"a\"@b.c",
            "a@[10.0.0.1]",
            "a@b.c\r\nBcc: x@y.z",
            "ä@b.c",
            "a@b.c,d@e.f",
        ] {
            assert!(bad.parse::<EmailAddress>().is_err(), "{bad:?}");
        }
    }

    #[test]
    fn an_international_domain_is_named_as_the_cause() {
        for text in ["a@müller.example", "a@пример.example"] {
            assert_eq!(text.parse::<EmailAddress>(), Err(ParseEmailAddressError::InternationalDomain));
        }
        assert!("a@xn--mller-kva.example".parse::<EmailAddress>().is_ok());
    }

    proptest! {
        #[test]
        fn no_address_has_a_second_line_or_a_second_recipient(text in any::<String>()) {
            if let Ok(address) = text.parse::<EmailAddress>() {
                prop_assert!(address.as_str().chars().all(|c| c.is_ascii_graphic() && !"<>,;:\"()[]\\".contains(c)));
                prop_assert_eq!(address.as_str().matches('@').count(), 1);
            }
        }
    }

    #[test]
    fn a_mask_leaves_two_letters_and_the_ending() {
        let masked = |text: &str| text.parse::<EmailAddress>().unwrap().masked();
        assert_eq!(masked("Alice.Ames@corp.example.com"), "a***@c***.com");
        assert_eq!(masked("x@localhost"), "x***@l***");
    }

    #[test]
    fn addresses_share_a_domain_with_those_above_and_below_it() {
        let shares = |one: &str, other: &str| {
            let [one, other] =
                [one, other].map(|domain| format!("a@{domain}").parse::<EmailAddress>().unwrap());
            assert_eq!(one.shares_domain(&other), other.shares_domain(&one));
            one.shares_domain(&other)
        };
        assert!(shares("corp.example", "Corp.Example") && shares("mail.corp.example", "corp.example"));
        assert!(!shares("corp.example", "mycorp.example") && !shares("home.example", "corp.example"));
    }
}
