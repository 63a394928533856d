//! Which directory owns an id. The owner's user has the *bare key*, the keyed hash of the id alone, which all users have below feature
//! level 9. The key of any other user includes their directory.
//!
//! Invariant: neither an owner nor a naming root's directory changes once it is recorded.

use super::RealmState;
use crate::config::{DomainConnection, RealmConfig};
use crate::directory::{DirectoryId, ObjectGuid};
use crate::types::ids::{KeyedHash, Revision};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdOwner {
    NotRecorded,
    Directory(DirectoryId),
    /// Several directories held the id, so its bare key is nobody's.
    Unknown,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OwnerRecord {
    /// This directory owns the ids with these bare keys.
    Owned {
        directory: DirectoryId,
        keys: Vec<KeyedHash>,
    },
    Shared(Vec<SharedId>),
    /// This directory owns all other ids, also future ones. `revision` is the configuration whose directories were listed.
    Default {
        directory: DirectoryId,
        revision: Revision,
    },
}

impl OwnerRecord {
    pub const MAX_IDS: usize = 1_000;
}

/// An id that several directories hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedId {
    pub guid: ObjectGuid,
    pub bare_key: KeyedHash,
    /// The new keys of its users.
    pub subjects: Vec<KeyedHash>,
}

impl RealmState {
    /// The directory in the stored keys of a connection's users. A new naming root joins the directory of one that it is nested with, so
    /// that no key changes when a connection comes or goes.
    #[must_use]
    pub fn directory_of(&self, config: &RealmConfig, connection: &DomainConnection) -> DirectoryId {
        let Some(outermost) = config.outermost_root(connection) else { return DirectoryId::EMBEDDED };
        let nested = config
            .user_connections()
            .filter(|other| other.naming_root().is_some_and(|root| outermost.contains(&root)));
        let current = std::iter::once(connection)
            .chain(nested)
            .find_map(|candidate| self.recorded_directory(candidate));
        let former = self.naming_roots.iter().rfind(|(root, _)| root.overlaps(&outermost));
        current.or(former.map(|(_, directory)| *directory)).unwrap_or_else(|| outermost.id())
    }

    pub(super) fn recorded_directory(&self, connection: &DomainConnection) -> Option<DirectoryId> {
        let naming_root = connection.naming_root()?;
        self.naming_roots.iter().find(|(root, _)| *root == naming_root).map(|(_, directory)| *directory)
    }

    /// The index of a connection whose base spans two recorded directories. Some of its users would have two keys.
    pub(super) fn find_spanning_connection(&self, config: &RealmConfig) -> Option<usize> {
        let spans = |outer: &DomainConnection, inner: &DomainConnection| {
            config.outermost_root(inner) == outer.naming_root()
                && self.directory_of(config, outer) != self.directory_of(config, inner)
        };
        let found = config
            .user_connections()
            .find(|outer| config.user_connections().any(|inner| spans(outer, inner)))?;
        config.connections.iter().position(|connection| connection.id == found.id)
    }

    #[must_use]
    pub fn id_owner(&self, bare_key: KeyedHash) -> IdOwner {
        if self.shared_ids.contains_key(&bare_key) {
            return IdOwner::Unknown;
        }
        let owner = self.id_owners.get(&bare_key).copied().or(self.default_owner);
        owner.map_or(IdOwner::NotRecorded, IdOwner::Directory)
    }

    #[must_use]
    pub fn default_owner(&self) -> Option<DirectoryId> {
        self.default_owner
    }

    /// Whether users of two directories can still have one key.
    #[must_use]
    pub fn lacks_id_owners(&self) -> bool {
        self.default_owner.is_none() && self.config().is_some_and(|config| config.has_several_directories())
    }

    /// The ids whose owner is unknown.
    pub fn shared_ids(&self) -> impl Iterator<Item = ObjectGuid> {
        self.shared_ids.values().copied()
    }
}
