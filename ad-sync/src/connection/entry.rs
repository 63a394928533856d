//! An entry that a search returned: its attributes as texts, numbers and bytes.

use super::schema::LdapSchema;
use ldap3::asn1::StructureTag;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::email::EmailAddress;
use std::sync::Arc;

/// Attribute names compare without case.
#[derive(Clone)]
pub(crate) struct LdapEntry {
    dn: String,
    attributes: Vec<Attribute>,
    schema: Arc<LdapSchema>,
}

/// One value that is no text makes all of them binary.
#[derive(Clone)]
struct Attribute {
    name: String,
    texts: Vec<String>,
    binaries: Vec<Vec<u8>>,
}

fn into_text(tag: StructureTag) -> Option<String> {
    String::from_utf8(tag.expect_primitive()?).ok()
}

impl Attribute {
    fn decode(tag: StructureTag) -> Option<Self> {
        let [name, values] = tag.expect_constructed()?.try_into().ok()?;
        let mut attribute = Self { name: into_text(name)?, texts: Vec::new(), binaries: Vec::new() };
        for value in values.expect_constructed()? {
            match String::from_utf8(value.expect_primitive()?) {
                Ok(text) => attribute.texts.push(text),
                Err(binary) => attribute.binaries.push(binary.into_bytes()),
            }
        }
        if !attribute.binaries.is_empty() {
            attribute.binaries.extend(attribute.texts.drain(..).map(String::into_bytes));
        }
        Some(attribute)
    }

    fn values(&self) -> impl Iterator<Item = &[u8]> {
        self.binaries.iter().map(Vec::as_slice).chain(self.texts.iter().map(String::as_bytes))
    }
}

impl LdapEntry {
    /// From a SearchResultEntry (RFC 4511, 4.5.2).
    pub(super) fn decode(tag: StructureTag, schema: &Arc<LdapSchema>) -> Option<Self> {
        let [dn, attributes] = tag.match_id(4)?.expect_constructed()?.try_into().ok()?;
        let attributes = attributes.expect_constructed()?.into_iter().map(Attribute::decode);
        Some(Self {
            dn: into_text(dn)?,
            attributes: attributes.collect::<Option<_>>()?,
            schema: Arc::clone(schema),
        })
    }

    /// As if only these had been asked for.
    pub(crate) fn select(mut self, names: &[&str]) -> Self {
        self.attributes.retain(|attribute| {
            let own = attribute.name.split(';').next().unwrap_or_default();
            names.iter().any(|name| own.eq_ignore_ascii_case(self.schema.attribute_name(name)))
        });
        self
    }

    pub(crate) fn dn(&self) -> &str {
        &self.dn
    }

    /// Roughly the bytes of memory that it takes, with the overhead of each value.
    pub(super) fn estimated_bytes(&self) -> usize {
        self.attributes
            .iter()
            .flat_map(Attribute::values)
            .map(|value| value.len() + size_of::<String>())
            .sum()
    }

    fn find(&self, name: &str) -> Option<&Attribute> {
        let name = self.schema.attribute_name(name);
        self.attributes.iter().find(|attribute| attribute.name.eq_ignore_ascii_case(name))
    }

    /// The first value, if it is text.
    pub(crate) fn text(&self, attribute: &str) -> Option<&str> {
        self.texts(attribute).first().map(String::as_str)
    }

    /// The values, if they are text.
    pub(crate) fn texts(&self, attribute: &str) -> &[String] {
        self.find(attribute).map_or(&[], |found| &found.texts)
    }

    /// The values of a list that Windows may send in ranges (MS-ADTS 3.1.1.3.1.3.3), and whether more follow.
    pub(crate) fn ranged_texts(&self, attribute: &str) -> (&[String], bool) {
        let is_range = |found: &&Attribute| {
            found.name.split_once(';').is_some_and(|(name, option)| {
                name.eq_ignore_ascii_case(attribute) && option.to_ascii_lowercase().starts_with("range=")
            })
        };
        let range = self.attributes.iter().filter(is_range).find(|found| !found.texts.is_empty());
        range.map_or((self.texts(attribute), false), |found| (&found.texts, !found.name.ends_with('*')))
    }

    /// The first valid address in sorted order, or else the first value: servers return values in any order.
    pub(crate) fn email(&self) -> Option<String> {
        let values =
            self.texts("mail").iter().map(|text| passquorum_text::strip_invisible(text).trim().to_owned());
        let rank = |text: &String| (text.parse::<EmailAddress>().is_err(), text.to_lowercase());
        values.filter(|text| !text.is_empty()).min_by(|one, other| rank(one).cmp(&rank(other)))
    }

    /// The first value, if it is a decimal number.
    pub(crate) fn number(&self, attribute: &str) -> Option<i64> {
        self.text(attribute)?.parse().ok()
    }

    /// All values as bytes.
    pub(crate) fn values(&self, attribute: &str) -> Vec<&[u8]> {
        self.find(attribute).into_iter().flat_map(Attribute::values).collect()
    }

    pub(crate) fn guid(&self) -> Option<ObjectGuid> {
        self.schema.guid_format.decode(self.find("objectGUID")?.values().next()?)
    }

    /// Whether the first value is `TRUE` or `on`.
    pub(crate) fn is_true(&self, attribute: &str) -> bool {
        self.text(attribute)
            .is_some_and(|value| ["true", "on"].iter().any(|word| value.eq_ignore_ascii_case(word)))
    }
}
