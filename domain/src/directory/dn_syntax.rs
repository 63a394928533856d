//! Distinguished names that no object can have. [`DistinguishedName::parse`] accepts them, since realms have some
//! stored; saving a new one is refused.

use super::{DistinguishedName, split_unescaped};

/// Why no object can have a distinguished name that an administrator entered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DnSyntaxError {
    /// A part of it is not an attribute with a value.
    #[error("use a distinguished name such as {example}", example = Self::EXAMPLE_DN)]
    Malformed,
    /// It continues after its domain.
    #[error("this looks like several names: write one distinguished name per line, such as {example}", example = Self::EXAMPLE_DN)]
    MultipleNames,
}

impl DnSyntaxError {
    /// A correct name.
    pub const EXAMPLE_DN: &str = "OU=People,DC=corp,DC=example";
}

impl DistinguishedName {
    /// Why no object can have this name, if so.
    #[must_use]
    pub fn syntax_error(&self) -> Option<DnSyntaxError> {
        let mut is_in_domain = false;
        for part in
            split_unescaped(self.as_str(), &[',', ';']).into_iter().filter(|part| !part.trim().is_empty())
        {
            for pair in split_unescaped(part, &['+']) {
                let Some((kind, value)) = pair.split_once('=') else { return Some(DnSyntaxError::Malformed) };
                let kind = kind.trim();
                let value = value.trim();
                if !is_attribute_type(kind) || value.is_empty() {
                    return Some(DnSyntaxError::Malformed);
                }
                let is_domain = kind.eq_ignore_ascii_case("dc");
                let has_trailing_text = is_domain && value.contains(|c: char| c.is_whitespace() || c == '=');
                if has_trailing_text || (is_in_domain && !is_domain) {
                    return Some(DnSyntaxError::MultipleNames);
                }
                is_in_domain = is_domain;
            }
        }
        None
    }
}

impl DistinguishedName {
    /// The same name in the form that Windows tools accept: commas between the parts, and no blanks around
    /// them.
    #[must_use]
    pub fn to_windows_format(&self) -> String {
        self.trimmed_parts().join(",")
    }

    /// The trailing `DC=` parts, formatted as by [`Self::to_windows_format`]; `None` if there are none.
    #[must_use]
    pub fn domain_part(&self) -> Option<String> {
        let parts = self.trimmed_parts();
        let is_domain = |part: &String| part.to_lowercase().starts_with("dc=");
        let begin = parts.len() - parts.iter().rev().take_while(|part| is_domain(part)).count();
        parts.get(begin..).filter(|domain| !domain.is_empty()).map(|domain| domain.join(","))
    }

    fn trimmed_parts(&self) -> Vec<String> {
        let part = |part: &str| match part.split_once('=') {
            Some((kind, value)) => format!("{}={}", kind.trim(), trim_value(value)),
            None => part.trim().to_owned(),
        };
        let parts = split_unescaped(self.as_str(), &[',', ';']);
        parts.into_iter().filter(|part| !part.trim().is_empty()).map(part).collect()
    }
}

/// Without surrounding blanks, except an escaped one.
fn trim_value(value: &str) -> String {
    let short = value.trim();
    let escapes = short.chars().rev().take_while(|c| *c == '\\').count();
    if escapes % 2 == 1 && value.trim_start().len() > short.len() {
        format!("{short} ")
    } else {
        short.to_owned()
    }
}

/// A name such as `OU`, or a dotted number (RFC 4512, 1.4).
fn is_attribute_type(kind: &str) -> bool {
    let is_word = kind.starts_with(|c: char| c.is_ascii_alphabetic())
        && kind.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let number = kind.strip_prefix("OID.").unwrap_or(kind);
    let is_number = number.contains('.')
        && number.split('.').all(|arc| !arc.is_empty() && arc.bytes().all(|byte| byte.is_ascii_digit()));
    is_word || is_number
}

#[cfg(test)]
mod tests {
    use super::*;

    fn syntax_error(text: &str) -> Option<DnSyntaxError> {
        DistinguishedName::parse(text).unwrap().syntax_error()
    }

    #[test]
    fn a_name_is_written_as_windows_writes_it() {
        let dn = |text: &str| DistinguishedName::parse(text).unwrap();
        for (typed, tidy, domain) in [
            (
                "OU=People, DC=corp , dc = example,",
                "OU=People,DC=corp,dc=example",
                Some("DC=corp,dc=example"),
            ),
            ("OU=A\\, b\\ ; DC=x", "OU=A\\, b\\ ,DC=x", Some("DC=x")),
            ("OU=x\\,dc=y,DC=Corp,dc=example", "OU=x\\,dc=y,DC=Corp,dc=example", Some("DC=Corp,dc=example")),
            ("OU=Größe,O=x", "OU=Größe,O=x", None),
        ] {
            assert_eq!(
                (dn(typed).to_windows_format().as_str(), dn(typed).domain_part().as_deref()),
                (tidy, domain),
                "{typed}"
            );
        }
    }

    #[test]
    fn misspelled_distinguished_names_are_detected() {
        for good in [
            "OU=People,DC=corp,DC=example",
            "ou = people , dc=corp, dc=example,",
            "OU=People;DC=corp",
            "CN=Müller\\, Eva+SN=b,OU=\"a, b=c\",DC=x",
            "2.5.4.11=People,DC=x",
            "OU=a=b,O=corp",
            "CN=Großer Tag",
        ] {
            assert_eq!(syntax_error(good), None, "{good}");
        }
        for bad in [
            "LDAP://OU=Admins,DC=corp,DC=example",
            "LDAP://dc1/OU=Admins,DC=corp",
            "OU=,DC=corp",
            "=People,DC=corp",
            "OU=People,corp.example",
            "Domain Users=,DC=x",
            "corp.example/People=x",
        ] {
            assert_eq!(syntax_error(bad), Some(DnSyntaxError::Malformed), "{bad}");
        }
        for two in [
            "OU=A,DC=corp OU=B,DC=corp",
            "OU=A,DC=corp;OU=B,DC=corp",
            "OU=A,DC=corp, CN=B,OU=A,DC=corp",
            "OU=A,DC=corp and more",
        ] {
            assert_eq!(syntax_error(two), Some(DnSyntaxError::MultipleNames), "{two}");
        }
    }
}
