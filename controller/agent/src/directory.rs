//! All that the agent needs from its controller's directory.

use std::collections::BTreeMap;
use std::time::Duration;

/// The longest wait for one answer of the controller.
pub(crate) const LDAP_TIMEOUT: Duration = Duration::from_mins(2);
/// The entries on one page of a search. Active Directory returns no more.
pub(crate) const PAGE_SIZE: u16 = 1000;
/// The attribute of a `serviceConnectionPoint` that holds a document.
const DOCUMENT_ATTRIBUTE: &str = "serviceBindingInformation";

/// The result codes of LDAP for a name that leads to no object here: referral, no such object, invalid syntax.
pub(crate) const NOT_FOUND_CODES: [u32; 3] = [10, 32, 34];

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub(crate) struct AgentDirectoryError(pub(crate) String);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AgentSearchScope {
    Object,
    Subtree,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ObjectFilter {
    Any,
    /// No computer, trust or managed service account.
    User,
    Group,
    PasswordSettings,
}

impl ObjectFilter {
    pub(crate) fn filter(self) -> &'static str {
        match self {
            Self::Any => "(objectClass=*)",
            Self::User => "(sAMAccountType=805306368)",
            Self::Group => "(objectClass=group)",
            Self::PasswordSettings => "(objectClass=msDS-PasswordSettings)",
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct AgentSearch<'a> {
    pub(crate) base: &'a str,
    pub(crate) depth: AgentSearchScope,
    pub(crate) kind: ObjectFilter,
    pub(crate) attributes: &'a [&'a str],
}

/// An implementation connects when it is first used, and again after an error.
pub(crate) trait AgentDirectory {
    /// Passes on each entry, page by page. A base that does not exist has no entries.
    fn search(
        &mut self,
        search: AgentSearch<'_>,
        on_entry: &mut dyn FnMut(AgentEntry),
    ) -> Result<(), AgentDirectoryError>;

    /// Sets an attribute of a `serviceConnectionPoint`, which is created if it is missing.
    fn write(&mut self, dn: &str, attribute: &str, value: &str) -> Result<(), AgentDirectoryError>;
}

impl dyn AgentDirectory + '_ {
    pub(crate) fn read(
        &mut self,
        dn: &str,
        kind: ObjectFilter,
        attributes: &[&str],
    ) -> Result<Option<AgentEntry>, AgentDirectoryError> {
        let mut found = None;
        self.search(
            AgentSearch { base: dn, depth: AgentSearchScope::Object, kind, attributes },
            &mut |entry| found = Some(entry),
        )?;
        Ok(found)
    }

    /// One value that every controller has.
    pub(crate) fn read_required(&mut self, dn: &str, attribute: &str) -> Result<String, AgentDirectoryError> {
        let value = self
            .read(dn, ObjectFilter::Any, &[attribute])?
            .and_then(|entry| entry.text(attribute).map(str::to_owned));
        value.ok_or_else(|| AgentDirectoryError(format!("the agent may not read {attribute} of {dn:?}")))
    }

    /// A value that changes whenever the object does. `None` if there is no such object.
    pub(crate) fn read_revision(&mut self, dn: &str) -> Result<Option<String>, AgentDirectoryError> {
        let entry = self.read(dn, ObjectFilter::Any, &["uSNChanged"])?;
        Ok(entry.and_then(|entry| entry.text("uSNChanged").map(str::to_owned)))
    }

    /// The text that the leader spread over the values of an object, if it is complete.
    pub(crate) fn read_chunked(&mut self, dn: &str) -> Result<Option<Vec<u8>>, AgentDirectoryError> {
        let entry = self.read(dn, ObjectFilter::Any, &[DOCUMENT_ATTRIBUTE])?;
        Ok(entry.and_then(|entry| {
            passquorum_text::chunks::join(&entry.values(DOCUMENT_ATTRIBUTE).collect::<Vec<_>>())
        }))
    }
}

#[derive(Debug, Clone)]
pub(crate) struct AgentEntry {
    pub(crate) dn: String,
    attributes: BTreeMap<String, Vec<Vec<u8>>>,
}

impl AgentEntry {
    pub(crate) fn new(dn: String, attributes: impl IntoIterator<Item = (String, Vec<Vec<u8>>)>) -> Self {
        let attributes = attributes.into_iter().map(|(name, values)| (name.to_ascii_lowercase(), values));
        Self { dn, attributes: attributes.collect() }
    }

    pub(crate) fn values(&self, attribute: &str) -> impl Iterator<Item = &[u8]> + use<'_> {
        self.attributes.get(&attribute.to_ascii_lowercase()).into_iter().flatten().map(Vec::as_slice)
    }

    pub(crate) fn texts(&self, attribute: &str) -> impl Iterator<Item = &str> + use<'_> {
        self.values(attribute).filter_map(|value| std::str::from_utf8(value).ok())
    }

    pub(crate) fn text(&self, attribute: &str) -> Option<&str> {
        self.texts(attribute).next()
    }
}
