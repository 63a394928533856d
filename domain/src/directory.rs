//! The terms of directories, in the words of Active Directory: object ids, logon names, and what a user record says.

mod ad_site;
mod attributes;
mod computer;
mod dn_syntax;
mod foreign_members;
mod identity;
mod kind;
mod login_name;
mod password_rules;
mod person_query;
mod search_filter;
mod server;

pub use ad_site::AdSite;
pub use attributes::DirectoryAttributes;
pub use computer::{ComputerAccount, ComputerName};
pub use dn_syntax::DnSyntaxError;
pub use foreign_members::{ForeignMembers, SecurityId};
pub use identity::{DirectoryId, NamingRoot, UserId};
pub use kind::{DirectoryKind, ParseDirectoryKindError};
pub use login_name::{LoginName, implicit_upn};
pub use password_rules::{
    DomainLockout, DomainPasswordAges, DomainPasswordRules, LockoutPolicy, RulesSource,
};
pub use person_query::{PersonQuery, extract_digits};
pub use search_filter::{ParseSearchFilterError, SearchFilter};
pub use server::{
    AddressError, CLIENT_CONTROLLER, ControllerAddress, DEFAULT_CONTROLLER, START_TLS_SCHEME, ServerEntry,
};

use crate::types::ids::ConnectionId;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;

/// `objectGUID`: what a profile, a counter and a ticket are bound to, never a name or DN (MS-ADTS 3.1.1.1.4).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ObjectGuid(pub [u8; 16]);

impl fmt::Display for ObjectGuid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        uuid::Uuid::from_bytes_le(self.0).fmt(f)
    }
}

/// Why a name was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NameError {
    /// Nothing was typed.
    #[error("it is empty")]
    Empty,
    /// Longer than any name of its kind.
    #[error("it is longer than {max} characters")]
    TooLong { max: usize },
    /// A character that such a name cannot have.
    #[error("it holds a character that such a name cannot have")]
    BadCharacter,
    /// A short name in place of a distinguished one.
    #[error("write the whole distinguished name, such as CN=Staff,OU=Groups,DC=corp,DC=example")]
    NotDistinguished,
}

/// A distinguished name, kept as the directory gave it or as an administrator typed it (RFC 4514).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct DistinguishedName(String);

impl DistinguishedName {
    /// Accepts a DN: not empty, at most 2,048 characters, `attribute=value` parts, no control characters.
    /// [`Self::syntax_error`] says whether the directory could have such an object.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let text = text.trim();
        if text.is_empty() {
            return Err(NameError::Empty);
        }
        if text.chars().nth(2048).is_some() {
            return Err(NameError::TooLong { max: 2048 });
        }
        if text.chars().any(char::is_control) {
            return Err(NameError::BadCharacter);
        }
        if !text.contains('=') {
            return Err(NameError::NotDistinguished);
        }
        Ok(Self(text.to_owned()))
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether this DN is `ancestor` or below it. The parts are compared as [`Self::is_same`] does.
    #[must_use]
    pub fn is_within(&self, ancestor: &Self) -> bool {
        self.normalized().is_within(&ancestor.normalized())
    }

    /// The value of its first part, unescaped.
    #[must_use]
    pub fn first_value(&self) -> Option<String> {
        Some(unescape_value(
            split_unescaped(&self.0, &[',', ';', '+']).first()?.split_once('=')?.1.trim_start(),
        ))
    }

    /// Its values below the domain, from the top, such as `Sales › North`. A domain has its DNS name.
    #[must_use]
    pub fn display_path(&self) -> String {
        let parts = split_unescaped(&self.0, &[',', ';']).into_iter().rev();
        let values =
            parts.skip_while(|part| domain_label(part).is_some()).filter_map(|part| part.split_once('='));
        let values: Vec<_> = values.map(|(_, value)| unescape_value(value.trim_start())).collect();
        if values.is_empty() { self.dns_domain().unwrap_or_default() } else { values.join(" › ") }
    }

    /// The object that holds this one.
    #[must_use]
    pub fn parent(&self) -> Option<Self> {
        let mut escaped = false;
        let (_, parent) = self.0.split_once(|c| {
            let ends_part = c == ',' && !escaped;
            escaped = c == '\\' && !escaped;
            ends_part
        })?;
        Self::parse(parent).ok()
    }

    /// The DNS name of the domain that its last `DC=` parts name (RFC 2247); `None` when it has none.
    #[must_use]
    pub fn dns_domain(&self) -> Option<String> {
        let mut labels: Vec<_> = self.0.rsplit(',').map_while(domain_label).collect();
        labels.reverse();
        (!labels.is_empty()).then(|| labels.join(".").to_lowercase())
    }

    /// Whether both name the same object. Case, blanks around the parts and within values, and escapes make
    /// no difference (RFC 4514, RFC 4518), nor do the old semicolons and quotes (RFC 2253, 4).
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self == other || self.normalized() == other.normalized()
    }

    /// A value that is equal for two names exactly if [`Self::is_same`].
    #[must_use]
    pub fn normalized(&self) -> NormalizedDn {
        let escape = |text: &str| text.replace('\\', "\\5c").replace(',', "\\2c").replace('+', "\\2b");
        let mut text = String::with_capacity(self.0.len() + 1);
        for part in split_parts(&self.0) {
            text.push(',');
            if is_plain(part) {
                text.push_str(part);
            } else {
                let pairs =
                    normalize_part(part).into_iter().map(|(kind, value)| escape(&format!("{kind}={value}")));
                text.push_str(&pairs.collect::<Vec<_>>().join("+"));
            }
        }
        text.make_ascii_lowercase();
        NormalizedDn(text)
    }

    /// Whether a quote is opened and not closed. It swallows all following parts, so no object is at or below
    /// such a name.
    #[must_use]
    pub fn has_open_quote(&self) -> bool {
        let mut escaped = false;
        let mut quoted = false;
        for c in self.0.chars() {
            quoted ^= c == '"' && !escaped;
            escaped = c == '\\' && !escaped;
        }
        quoted
    }
}

/// A distinguished name as the key of a set. It has a comma before each part, and nowhere else.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NormalizedDn(String);

impl NormalizedDn {
    #[must_use]
    pub fn is_within(&self, ancestor: &Self) -> bool {
        self.0.ends_with(&ancestor.0)
    }
}

fn domain_label(part: &str) -> Option<&str> {
    let (kind, label) = part.trim().split_once('=')?;
    let is_label =
        !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    (kind.eq_ignore_ascii_case("dc") && is_label).then_some(label)
}

/// The domain controller that a visitor's computer claims to use. A visitor can send anything here. So it is
/// only compared with controllers that are known from elsewhere, and never connected to or looked up.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientController(String);

impl ClientController {
    /// Accepts a host's name as Windows writes it, `dc1.corp.example` or `\\\\DC1`; `None` for anything else.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let name = text.trim().trim_start_matches('\\').trim_end_matches('.');
        let is_name = (1..=253).contains(&name.len())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b'_'));
        is_name.then(|| Self(name.to_lowercase()))
    }

    /// The name, in lower case.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether this name equals the host's full name or its first label.
    #[must_use]
    pub fn matches_host(&self, host: &str) -> bool {
        let first_label = || host.split('.').next() == Some(self.0.as_str());
        // The first octet of an IP address is not a host name.
        host == self.0 || (host.parse::<std::net::IpAddr>().is_err() && first_label())
    }
}

/// The parts of a DN, each a sorted list of types and values. It has one at least, since a DN has an equals sign.
fn normalize_dn(dn: &str) -> Vec<Vec<(String, String)>> {
    split_parts(dn).map(normalize_part).collect()
}

fn split_parts(dn: &str) -> impl Iterator<Item = &str> {
    split_unescaped(dn, &[',', ';']).into_iter().filter(|part| !part.trim().is_empty())
}

fn normalize_part(part: &str) -> Vec<(String, String)> {
    let pair = |pair: &str| {
        let (kind, value) = pair.split_once('=').unwrap_or((pair, ""));
        (kind.trim().to_lowercase(), normalize_value(value))
    };
    let mut pairs: Vec<_> = split_unescaped(part, &['+']).into_iter().map(pair).collect();
    pairs.sort();
    pairs
}

/// Whether only its case differs from the normal form, as in nearly every name that a controller sends.
fn is_plain(part: &str) -> bool {
    let is_word = |word: &str| {
        !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
    };
    part.split_once('=').is_some_and(|(kind, value)| is_word(kind) && value.split(' ').all(is_word))
}

/// Splits at each separator that is neither escaped by a backslash nor inside quotes.
fn split_unescaped<'a>(text: &'a str, separators: &[char]) -> Vec<&'a str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut escaped = false;
    let mut quoted = false;
    for (index, c) in text.char_indices() {
        quoted ^= c == '"' && !escaped;
        if separators.contains(&c) && !escaped && !quoted {
            parts.extend(text.get(start..index));
            start = index + c.len_utf8();
        }
        escaped = c == '\\' && !escaped;
    }
    parts.extend(text.get(start..));
    parts
}

/// Normalises a value: removes escapes and quotes, folds case, and leaves one space between words.
fn normalize_value(value: &str) -> String {
    unescape_value(value).to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ")
}

fn unescape_value(value: &str) -> String {
    let mut bytes = Vec::with_capacity(value.len());
    let mut rest = value.as_bytes();
    while let Some((&byte, after)) = rest.split_first() {
        let pair = after.first_chunk::<2>().and_then(|pair| std::str::from_utf8(pair).ok());
        let hex = pair.filter(|pair| pair.bytes().all(|digit| digit.is_ascii_hexdigit()));
        let code = hex.and_then(|hex| u8::from_str_radix(hex, 16).ok());
        match (byte, code, after.split_first()) {
            (b'\\', Some(code), _) => {
                bytes.push(code);
                rest = after.get(2..).unwrap_or_default();
            }
            (b'\\', None, Some((&next, after))) => {
                bytes.push(next);
                rest = after;
            }
            (b'"', ..) => rest = after,
            _ => {
                bytes.push(byte);
                rest = after;
            }
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

impl TryFrom<String> for DistinguishedName {
    type Error = NameError;
    fn try_from(text: String) -> Result<Self, NameError> {
        Self::parse(&text)
    }
}

impl From<DistinguishedName> for String {
    fn from(dn: DistinguishedName) -> Self {
        dn.0
    }
}

impl fmt::Display for DistinguishedName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A user object that was found: enough to act on it again, bound to its `objectGUID`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserRef {
    /// The connection it was found through.
    pub connection: ConnectionId,
    pub guid: ObjectGuid,
    /// The domain controller that answered, so that later steps stay on it when they can.
    pub dc: String,
}

/// What is known of a user's account when it was read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserRecord {
    /// Its identity and where it was read.
    pub user: UserRef,
    /// Its DN at the time; it may move.
    pub dn: DistinguishedName,
    /// sAMAccountName.
    pub account: String,
    /// userPrincipalName, when set.
    pub upn: Option<String>,
    /// displayName, or the account name.
    pub display_name: String,
    /// email, when set.
    #[serde(rename = "mail")]
    pub email: Option<String>,
    /// What prevents a logon.
    pub status: AccountStatus,
    /// When the password was last set, if the directory says so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password_set: Option<Timestamp>,
}

impl UserRecord {
    /// The user's values of an attribute, by its name in the directory.
    #[must_use]
    pub fn attribute(&self, name: &str) -> Option<&str> {
        match name {
            "sAMAccountName" => Some(&self.account),
            "userPrincipalName" => self.upn.as_deref(),
            "displayName" => Some(&self.display_name),
            "mail" => self.email.as_deref(),
            _ => None,
        }
    }
}

/// The conditions of an account that matter to self-service. Several may hold at once, as in `userAccountControl`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct AccountStatus {
    /// Locked out by the domain's lockout policy.
    pub locked: bool,
    /// Disabled by an administrator.
    pub disabled: bool,
    /// The account itself has expired, or is not valid yet.
    pub expired: bool,
    /// It is `expired` only because its first day has not come.
    #[serde(skip)]
    pub not_yet_valid: bool,
    /// The password must be changed at next logon, or has expired.
    pub must_change_password: bool,
    /// *Smart card is required*: the domain has replaced the password by a random one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub smart_card_required: bool,
    /// The service account may not read what restricts the account, so the fields above may miss something.
    #[serde(skip)]
    pub is_hidden: bool,
}

impl AccountStatus {
    /// Unlike an account that is not valid yet, it may belong to a leaver.
    #[must_use]
    pub fn has_ended(self) -> bool {
        self.expired && !self.not_yet_valid
    }

    /// Whether its owner is no longer served.
    #[must_use]
    pub fn is_closed(self) -> bool {
        self.disabled || self.has_ended()
    }
}

/// How new an account is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct AccountUse {
    /// `None` if the directory does not say.
    pub created: Option<Timestamp>,
    /// Also true if the directory hides it.
    pub has_logged_on: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_domain_of_a_dn_is_what_its_last_parts_name() {
        let domain = |text| DistinguishedName::parse(text).unwrap().dns_domain();
        assert_eq!(domain("OU=People,DC=Corp, dc=example").as_deref(), Some("corp.example"));
        assert_eq!(domain("DC=x,OU=People,DC=corp").as_deref(), Some("corp"));
        assert_eq!(domain("DC=a/b,DC=corp").as_deref(), Some("corp"));
        assert_eq!(domain("OU=People,O=corp"), None);
    }

    #[test]
    fn a_controller_is_named_as_windows_does_and_by_nothing_else() {
        let named = |text: &str| ClientController::parse(text).map(|named| named.as_str().to_owned());
        assert_eq!(named("\\\\DC1").as_deref(), Some("dc1"));
        assert_eq!(named("DC1.corp.example.").as_deref(), Some("dc1.corp.example"));
        for bad in ["", ".", "a b", "a/b", "ldaps://a", "a:636", "a\r\nb", "[::1]", &"x".repeat(254)] {
            assert_eq!(named(bad), None, "{bad}");
        }
        let is = |text: &str, host| ClientController::parse(text).unwrap().matches_host(host);
        assert!(is("DC1", "dc1.corp.example") && is("dc1.corp.example", "dc1.corp.example"));
        assert!(!is("dc1.evil.example", "dc1.corp.example") && !is("dc", "dc1") && !is("127", "127.0.0.1"));
    }

    #[test]
    fn containment_ends_at_a_whole_part_of_the_dn() {
        let dn = |text| DistinguishedName::parse(text).unwrap();
        assert!(dn("CN=a,OU=People,DC=x").is_within(&dn("ou=people,dc=x")));
        assert!(!dn("CN=a,OU=NotPeople,DC=x").is_within(&dn("People,DC=x=")));
        assert!(!dn("CN=a\\,OU=People,DC=x").is_within(&dn("OU=People,DC=x")));
        for typed in [
            "OU=People, DC=x",
            "ou = people ,dc=x,",
            "OU=People;DC=x",
            "OU=\"People\",DC=x",
            "OU=P\\65ople,DC=x",
        ] {
            assert!(dn("CN=a,OU=People,DC=x").is_within(&dn(typed)), "{typed}");
        }
        assert!(dn("CN=a,OU=\"b,c\",DC=x").is_within(&dn("OU=b\\,c,DC=x")));
        assert!(!dn("CN=a,OU=\"b,OU=c\",DC=x").is_within(&dn("OU=c,DC=x")));
    }

    #[test]
    fn unclosed_quote_is_distinguished_from_literal_quote() {
        let dn = |text| DistinguishedName::parse(text).unwrap();
        for open in ["OU=\"Admins,DC=x", "OU=Admins\",DC=x", "OU=\"a\\\",DC=x", "OU=\\\\\"a,DC=x"] {
            assert!(dn(open).has_open_quote(), "{open}");
        }
        assert!(!dn("CN=a,OU=Admins,DC=x").is_within(&dn("OU=\"Admins,DC=x")), "it denies nobody");
        for whole in ["OU=Admins,DC=x", "OU=\"Admins, all\",DC=x", "OU=5\\\" tools,DC=x", "OU=5\\22,DC=x"] {
            assert!(!dn(whole).has_open_quote(), "{whole}");
        }
    }

    #[test]
    fn a_name_is_the_same_however_it_is_written() {
        let dn = |text| DistinguishedName::parse(text).unwrap();
        let one = dn("CN=Großer  Tag\\, 1+SN=b,OU=A\\+B,DC=x");
        for same in [
            "cn=großer tag\\2C 1+sn=B,ou=a\\2bb,dc=X",
            " CN = Gro\\C3\\9fer Tag\\,\\ 1 + SN=b , OU=A\\+B , DC=x",
            "SN=b+CN=Großer Tag\\, 1,OU=A\\+B,DC=x",
        ] {
            assert!(one.is_same(&dn(same)), "{same}");
        }
        for other in [
            "CN=Großer Tag,1+SN=b,OU=A\\+B,DC=x",
            "CN=GroßerTag\\, 1+SN=b,OU=A\\+B,DC=x",
            "CN=Großer Tag\\, 1+SN=b,OU=A+B,DC=x",
            "CN=Großer Tag\\, 1+SN=b,DC=x",
        ] {
            assert!(!one.is_same(&dn(other)), "{other}");
        }
        assert!(dn("CN=a\\").is_same(&dn("cn=A\\")), "a backslash at the end stays one");
    }
}
