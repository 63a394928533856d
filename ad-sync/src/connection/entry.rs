//! An entry that a search returned: its attributes as texts, numbers and bytes.

use super::schema::LdapSchema;
use ldap3::SearchEntry;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::email::EmailAddress;
use std::sync::Arc;

/// Attribute names compare without case.
pub(crate) struct LdapEntry(pub(super) SearchEntry, pub(super) Arc<LdapSchema>);

impl LdapEntry {
    pub(crate) fn dn(&self) -> &str {
        &self.0.dn
    }

    /// Roughly the bytes of memory that it takes, with the overhead of each value.
    pub(super) fn estimated_bytes(&self) -> usize {
        let texts = self.0.attrs.values().flatten().map(String::len);
        let binaries = self.0.bin_attrs.values().flatten().map(Vec::len);
        texts.chain(binaries).map(|length| length + size_of::<String>()).sum()
    }

    /// The first value, if it is text.
    pub(crate) fn text(&self, attribute: &str) -> Option<&str> {
        self.texts(attribute).first().map(String::as_str)
    }

    /// The values, if they are text.
    pub(crate) fn texts(&self, attribute: &str) -> &[String] {
        let attribute = self.1.attribute_name(attribute);
        let found = self.0.attrs.iter().find(|(name, _)| name.eq_ignore_ascii_case(attribute));
        found.map_or(&[], |(_, values)| values)
    }

    /// The values of a list that Windows may send in ranges (MS-ADTS 3.1.1.3.1.3.3), and whether more follow.
    pub(crate) fn ranged_texts(&self, attribute: &str) -> (&[String], bool) {
        let prefix = format!("{attribute};range=").to_ascii_lowercase();
        let range = self
            .0
            .attrs
            .iter()
            .find(|(name, values)| !values.is_empty() && name.to_ascii_lowercase().starts_with(&prefix));
        range.map_or((self.texts(attribute), false), |(name, values)| {
            (values.as_slice(), !name.ends_with('*'))
        })
    }

    /// The first valid address in sorted order, or else the first value: servers return values in any order.
    pub(crate) fn email(&self) -> Option<String> {
        let values =
            self.texts("mail").iter().map(|text| passquorum_text::strip_invisible(text).trim().to_owned());
        values
            .filter(|text| !text.is_empty())
            .min_by_key(|text| (text.parse::<EmailAddress>().is_err(), text.to_lowercase()))
    }

    /// The first value, if it is a decimal number.
    pub(crate) fn number(&self, attribute: &str) -> Option<i64> {
        self.text(attribute)?.parse().ok()
    }

    /// All values as bytes.
    pub(crate) fn values(&self, attribute: &str) -> Vec<&[u8]> {
        let binary = self
            .0
            .bin_attrs
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(self.1.attribute_name(attribute)));
        match binary {
            Some((_, values)) => values.iter().map(Vec::as_slice).collect(),
            None => self.texts(attribute).iter().map(String::as_bytes).collect(),
        }
    }

    pub(crate) fn guid(&self) -> Option<ObjectGuid> {
        self.1.guid_format.decode(self.values("objectGUID").first()?)
    }

    /// Whether the first value is `TRUE` or `on`.
    pub(crate) fn is_true(&self, attribute: &str) -> bool {
        self.text(attribute)
            .is_some_and(|value| ["true", "on"].iter().any(|word| value.eq_ignore_ascii_case(word)))
    }
}
