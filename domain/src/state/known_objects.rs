//! The ids of the groups and OUs that the configuration names. A configured name stands for the object that first had it.

use super::RealmState;
use crate::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
use crate::directory::{DistinguishedName, NormalizedDn, ObjectGuid, SecurityId};
use crate::policy::scope::UserScope;
use crate::types::ids::ConnectionId;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// An object as it was last seen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownObject {
    pub id: ObjectGuid,
    pub name: DistinguishedName,
    pub is_deleted: bool,
    /// Whether another object has the configured name.
    pub has_namesake: bool,
    /// `None` if they were not read, or are too many. An OU has none, since its users leave before it is deleted.
    pub members: Option<BTreeSet<ObjectGuid>>,
    /// The members from other domains, if they count for standing. A search base has those of its domain's protected groups.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub foreign_members: BTreeSet<SecurityId>,
}

impl KnownObject {
    pub const MAX_MEMBERS: usize = 5_000;

    #[must_use]
    pub fn new(id: ObjectGuid, name: DistinguishedName) -> Self {
        Self {
            id,
            name,
            is_deleted: false,
            has_namesake: false,
            members: None,
            foreign_members: BTreeSet::new(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TrackingChange {
    /// Refused if the name stands for another id.
    Observe(KnownObject),
    /// An administrator gives the name to another object.
    Adopt(KnownObject),
    Forget,
}

/// The objects of one connection, by their configured names.
#[derive(Debug, Clone, Default)]
pub struct KnownObjects(BTreeMap<NormalizedDn, Arc<KnownObject>>);

impl KnownObjects {
    #[must_use]
    pub fn get(&self, name: &DistinguishedName) -> Option<&KnownObject> {
        self.0.get(&name.normalized()).map(Arc::as_ref)
    }

    /// The configured name, unless the object was last seen under another.
    #[must_use]
    pub fn present_name<'a>(&'a self, name: &'a DistinguishedName) -> &'a DistinguishedName {
        let renamed = self.get(name).filter(|object| !object.is_deleted && !object.name.is_same(name));
        renamed.map_or(name, |object| &object.name)
    }

    /// The scope for those who go by names alone.
    #[must_use]
    pub fn present_scope(&self, scope: &UserScope) -> UserScope {
        UserScope {
            connection: scope.connection,
            allowed_groups: self.allowed_names(&scope.allowed_groups),
            allowed_ous: self.allowed_names(&scope.allowed_ous),
            denied_groups: self.denied_names(&scope.denied_groups),
            denied_ous: self.denied_names(&scope.denied_ous),
        }
    }

    fn allowed_names(&self, names: &[DistinguishedName]) -> Vec<DistinguishedName> {
        let existing = names.iter().filter(|name| self.get(name).is_none_or(|object| !object.is_deleted));
        existing.map(|name| self.present_name(name).clone()).collect()
    }

    fn denied_names(&self, names: &[DistinguishedName]) -> Vec<DistinguishedName> {
        let mut names = names.to_vec();
        names.retain(|name| {
            self.get(name)
                .is_none_or(|object| !object.is_deleted || object.has_namesake || object.members.is_none())
        });
        self.with_namesakes(&names)
    }

    fn with_namesakes(&self, names: &[DistinguishedName]) -> Vec<DistinguishedName> {
        let mut all = Vec::new();
        for name in names {
            let present = self.present_name(name);
            all.push(present.clone());
            if present != name && self.get(name).is_some_and(|object| object.has_namesake) {
                all.push(name.clone());
            }
        }
        all
    }
}

impl RealmState {
    /// Includes what other connections to the same domain know.
    #[must_use]
    pub fn known_objects(&self, connection: ConnectionId) -> KnownObjects {
        let mut objects = BTreeMap::new();
        for ((owner, name), object) in &self.objects {
            if *owner == connection {
                objects.insert(name.normalized(), Arc::clone(object));
            } else if self.shares_objects(*owner, connection) {
                objects.entry(name.normalized()).or_insert_with(|| Arc::clone(object));
            }
        }
        KnownObjects(objects)
    }

    /// The record of exactly this connection and spelling.
    #[must_use]
    pub fn object_record(&self, connection: ConnectionId, name: &DistinguishedName) -> Option<&KnownObject> {
        self.objects.get(&(connection, name.clone())).map(Arc::as_ref)
    }

    pub fn object_keys(&self) -> impl Iterator<Item = &(ConnectionId, DistinguishedName)> {
        self.objects.keys()
    }

    /// A directory for passwords only may have the names of another, with ids of its own.
    #[must_use]
    pub fn shares_objects(&self, one: ConnectionId, other: ConnectionId) -> bool {
        one == other
            || self.config().is_some_and(|config| {
                config.is_same_domain(one, other)
                    && [one, other]
                        .iter()
                        .all(|id| config.connection(*id).is_some_and(DomainConnection::has_users))
            })
    }

    #[must_use]
    pub fn present_base(&self, connection: &DomainConnection) -> Option<DistinguishedName> {
        let base = &connection.ldaps()?.base;
        Some(self.known_objects(connection.id).present_name(base).clone())
    }

    /// A copy for comparing the policies' scopes. Deleted groups stay, since their last known members still count.
    #[must_use]
    pub fn with_renamed_scopes(&self, config: &RealmConfig) -> RealmConfig {
        let mut config = config.clone();
        for scope in config.policies.iter_mut().flat_map(|policy| &mut policy.scope) {
            let known = self.known_objects(scope.connection);
            for name in scope.allowed_groups.iter_mut().chain(&mut scope.allowed_ous) {
                let present = known.present_name(name).clone();
                *name = present;
            }
            scope.denied_groups = known.with_namesakes(&scope.denied_groups);
            scope.denied_ous = known.with_namesakes(&scope.denied_ous);
        }
        config
    }

    /// A copy with the present names of search bases, scopes and roles, for controllers and previews. It must not be saved.
    #[must_use]
    pub fn with_present_names(&self, config: &RealmConfig) -> RealmConfig {
        let mut config = config.clone();
        let rename = |connection: ConnectionId, name: &mut DistinguishedName| {
            let present = self.known_objects(connection).present_name(name).clone();
            *name = present;
        };
        for connection in &mut config.connections {
            if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint {
                rename(connection.id, &mut ldaps.base);
            }
        }
        for role in &mut config.administrators {
            rename(role.connection, &mut role.group);
        }
        let operators = config.policies.iter_mut().flat_map(|policy| &mut policy.helpdesk.groups);
        for role in operators.chain(&mut config.helpdesk) {
            rename(role.connection, &mut role.group);
        }
        for claimed in config.general.factors.issuers.iter_mut().flat_map(|issuer| &mut issuer.groups) {
            rename(claimed.connection, &mut claimed.group);
        }
        for scope in config.policies.iter_mut().flat_map(|policy| &mut policy.scope) {
            *scope = self.known_objects(scope.connection).present_scope(scope);
        }
        // Deleted objects stay here, since an empty list would include everybody.
        for scope in config.general.passwords.policies.iter_mut().flat_map(|policy| &mut policy.scope) {
            let known = self.known_objects(scope.connection);
            scope.groups = known.with_namesakes(&scope.groups);
            scope.ous = known.with_namesakes(&scope.ous);
        }
        config
    }
}
