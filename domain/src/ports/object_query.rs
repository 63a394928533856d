//! What the directory is asked when an administrator looks for a group or an OU.

use crate::directory::DistinguishedName;
use std::collections::BTreeSet;

/// The kinds of object that select users.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ObjectKind {
    Group,
    /// An OU, or a container such as `CN=Users`.
    Ou,
}

/// A search for groups or OUs by their own name, without case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ObjectQuery {
    pub kind: ObjectKind,
    /// Plain text: no character is a wildcard.
    pub name: String,
    /// Whether the text is the whole name. Otherwise it may be any part of it.
    pub is_exact: bool,
}

impl ObjectQuery {
    /// Returns up to `limit` matching objects, for directories that have no search of their own. Such a directory
    /// passes its groups and its users. Its OUs are the parents of these.
    #[must_use]
    pub fn find_matches<'a>(
        &self,
        groups: impl IntoIterator<Item = &'a DistinguishedName>,
        users: impl IntoIterator<Item = &'a DistinguishedName>,
        limit: u32,
    ) -> Vec<DistinguishedName> {
        let objects: BTreeSet<DistinguishedName> = match self.kind {
            ObjectKind::Group => groups.into_iter().cloned().collect(),
            ObjectKind::Ou => {
                let ancestors =
                    |dn: &DistinguishedName| std::iter::successors(dn.parent(), DistinguishedName::parent);
                groups.into_iter().chain(users).flat_map(ancestors).collect()
            }
        };
        objects.into_iter().filter(|dn| self.matches(dn)).take(limit as usize).collect()
    }

    fn matches(&self, dn: &DistinguishedName) -> bool {
        let parent = dn.parent();
        let first =
            parent.and_then(|parent| dn.as_str().strip_suffix(parent.as_str())).unwrap_or(dn.as_str());
        let first = first.trim_end_matches([',', ' ']).to_lowercase();
        let needle = self.name.to_lowercase();
        first.split_once('=').is_some_and(|(kind, value)| {
            kind != "dc" && if self.is_exact { value == needle } else { value.contains(&needle) }
        })
    }
}
