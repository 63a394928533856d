//! All that a client needs from Active Directory.

use std::collections::BTreeMap;
use uuid::Uuid;

/// The result codes of LDAP for a name that leads to no object here: referral, no such object, invalid syntax.
pub const NOT_FOUND_CODES: [u32; 3] = [10, 32, 34];
/// The most entries that a search needs to return. More are dropped, which is no error.
pub const MAX_ENTRIES: usize = 500;
pub(crate) const MATCH_ALL_FILTER: &str = "(objectClass=*)";

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ClientDirectoryError(pub String);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientSearchScope {
    Object,
    /// One level below the base.
    Children,
    Subtree,
}

#[derive(Debug, Clone, Copy)]
pub struct ClientSearch<'a> {
    /// Empty for the root DSE.
    pub base: &'a str,
    pub scope: ClientSearchScope,
    pub filter: &'a str,
    pub attributes: &'a [&'a str],
}

/// A connection to a controller of the computer's domain. It must be signed and sealed: the realm's key comes over it.
pub trait ClientDirectory {
    /// A base that does not exist ([`NOT_FOUND_CODES`]) has no entries. Referrals are not followed.
    ///
    /// # Errors
    /// When the controller does not answer or refuses.
    fn search(&mut self, search: ClientSearch<'_>) -> Result<Vec<ClientEntry>, ClientDirectoryError>;

    /// Replaces all `keywords` of a `serviceConnectionPoint` with at least one. If it is missing, it is created with
    /// `class` as its `serviceClassName`.
    ///
    /// # Errors
    /// When the controller does not answer or refuses.
    fn write_keywords(
        &mut self,
        dn: &str,
        class: &str,
        keywords: &[String],
    ) -> Result<(), ClientDirectoryError>;
}

impl dyn ClientDirectory + '_ {
    pub(crate) fn read(
        &mut self,
        dn: &str,
        filter: &str,
        attributes: &[&str],
    ) -> Result<Option<ClientEntry>, ClientDirectoryError> {
        Ok(self
            .search(ClientSearch { base: dn, scope: ClientSearchScope::Object, filter, attributes })?
            .into_iter()
            .next())
    }

    /// The DN of the controller's domain.
    pub(crate) fn read_domain_dn(&mut self) -> Result<String, ClientDirectoryError> {
        let root = self.read("", MATCH_ALL_FILTER, &["defaultNamingContext"])?;
        let domain = root.and_then(|root| root.text("defaultNamingContext").map(str::to_owned));
        domain.ok_or_else(|| {
            ClientDirectoryError("the server names no domain; is it a domain controller?".to_owned())
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientEntry {
    pub dn: String,
    attributes: BTreeMap<String, Vec<Vec<u8>>>,
}

impl ClientEntry {
    pub fn new(dn: String, attributes: impl IntoIterator<Item = (String, Vec<Vec<u8>>)>) -> Self {
        let attributes = attributes.into_iter().map(|(name, values)| (name.to_ascii_lowercase(), values));
        Self { dn, attributes: attributes.collect() }
    }

    pub fn values(&self, attribute: &str) -> impl Iterator<Item = &[u8]> + use<'_> {
        self.attributes.get(&attribute.to_ascii_lowercase()).into_iter().flatten().map(Vec::as_slice)
    }

    pub fn texts(&self, attribute: &str) -> impl Iterator<Item = &str> + use<'_> {
        self.values(attribute).filter_map(|value| std::str::from_utf8(value).ok())
    }

    #[must_use]
    pub fn text(&self, attribute: &str) -> Option<&str> {
        self.texts(attribute).next()
    }

    /// Its `objectGUID`. Active Directory stores the first three fields with the low byte first.
    #[must_use]
    pub fn guid(&self) -> Option<Uuid> {
        Uuid::from_slice_le(self.values("objectGUID").next()?).ok()
    }
}

/// A value as part of a filter (RFC 4515).
pub fn escape_filter_value(value: impl AsRef<[u8]>) -> String {
    let escape = |byte: &u8| match byte {
        b'-' | b'_' | b'.' | b'@' | b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' => char::from(*byte).to_string(),
        _ => format!("\\{byte:02x}"),
    };
    value.as_ref().iter().map(escape).collect()
}
