//! What tells users of several directories apart. Each directory chooses its own ids, so an id alone names nobody.

use super::{DirectoryKind, DistinguishedName, ObjectGuid, normalize_dn};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// A directory, whichever connection, servers and OU lead to it. Stored keys depend on how it is computed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct DirectoryId(pub [u8; 16]);

impl DirectoryId {
    /// The demonstration directory.
    pub const EMBEDDED: Self = Self([0; 16]);
}

/// The trailing `dc` parts of a name, or else the name from its last `o` part on, or else the name without leading `ou` and `cn` parts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamingRoot {
    kind: DirectoryKind,
    parts: Vec<Vec<(String, String)>>,
}

impl NamingRoot {
    #[must_use]
    pub fn new(kind: DirectoryKind, name: &DistinguishedName) -> Self {
        let parts = normalize_dn(name.as_str());
        let has_type = |part: &[(String, String)], attribute: &str| {
            part.iter().all(|(part_type, _)| part_type == attribute)
        };
        let labels = parts.iter().rev().take_while(|part| has_type(part, "dc")).count();
        let root = (labels > 0)
            .then_some(parts.len() - labels)
            .or_else(|| parts.iter().rposition(|part| has_type(part, "o")))
            .or_else(|| parts.iter().position(|part| !has_type(part, "ou") && !has_type(part, "cn")))
            .unwrap_or(parts.len().saturating_sub(1));
        Self { kind, parts: parts.into_iter().skip(root).collect() }
    }

    /// Whether a search from this root reaches the other one. A Windows domain does not hold the users of its child domains.
    #[must_use]
    pub fn contains(&self, other: &Self) -> bool {
        self == other
            || (self.kind == other.kind
                && !self.kind.is_windows_domain()
                && other.parts.ends_with(&self.parts))
    }

    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.contains(other) || other.contains(self)
    }

    #[must_use]
    pub fn id(&self) -> DirectoryId {
        let mut hasher = Sha256::new();
        hasher.update(self.kind.name());
        for (attribute, value) in self.parts.iter().flatten() {
            hasher.update(format!(",{attribute}={}:{value}", value.len()));
        }
        let digest: [u8; 32] = hasher.finalize().into();
        DirectoryId(digest.first_chunk().copied().unwrap_or_default())
    }
}

/// Equal for two accounts exactly if they are one user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct UserId {
    pub directory: DirectoryId,
    pub guid: ObjectGuid,
}

impl UserId {
    #[must_use]
    pub fn to_bytes(self) -> Vec<u8> {
        [b"passquorum user: ".as_slice(), &self.guid.0, &self.directory.0].concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(name: &str) -> DirectoryId {
        NamingRoot::new(DirectoryKind::Openldap, &DistinguishedName::parse(name).unwrap()).id()
    }

    #[test]
    fn only_the_naming_root_identifies_a_directory() {
        assert_eq!(id("OU=People, DC=Corp,DC=example"), id("dc=corp,dc=example"));
        assert_eq!(id("l=Bern,ou=People,o=Corp,c=CH"), id("o=corp,c=ch"));
        assert_eq!(id("ou=People,cn=App"), id("cn=App"));
        assert_ne!(id("dc=child,dc=corp,dc=example"), id("dc=corp,dc=example"));
        assert_ne!(id("o=One,c=CH"), id("o=Other,c=CH"));
    }

    #[test]
    fn a_directory_id_keeps_its_stored_value() {
        assert_eq!(u128::from_be_bytes(id("dc=corp").0), 0x4a9eaf6eb6853a53447df7d0cca106dd);
    }
}
