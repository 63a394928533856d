//! All parts of the configuration that need a domain share one connection. This module finds where each is used,
//! and whether a change would make a second one for the same users.

use super::{ConfigChange, ConfigProblem, DirectoryEndpoint, DomainConnection, RealmConfig};
use crate::config::factors::FactorSettings;
use crate::directory::{DirectoryId, NamingRoot, UserId, UserRef};
use crate::policy::scope::RoleScope;
use crate::policy::workflow::Activity;
use crate::types::ids::{ConnectionId, PolicyId};

/// One use of a connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConnectionUse<'a> {
    /// A policy serves users of the domain, or its helpdesk or a privileged group comes from there.
    Policy(PolicyId, &'a str),
    /// A group of it may use the Admin site.
    Administrators,
    /// A group of it may use the Helpdesk site.
    Helpdesk,
    /// The realm is mirrored there.
    Mirror,
    /// A scope of leavers names the domain.
    Leavers,
    /// Staff sign-in names the domain or one of its groups.
    StaffSignIn,
    /// A password policy names the domain, or its controllers get the rules.
    Passwords,
    /// A connected system gets passwords through it.
    ConnectedSystem,
}

impl RealmConfig {
    /// Who an account is. An unknown connection counts as a directory of its own.
    #[must_use]
    pub fn user_id(&self, user: &UserRef) -> UserId {
        let unknown = DirectoryId(user.connection.0.into_bytes());
        let directory =
            self.connection(user.connection).map_or(unknown, |connection| self.directory_of(connection));
        UserId { directory, guid: user.guid }
    }

    /// Equal for the connections to one directory. It may change with the configuration, so stored keys take theirs from the state.
    #[must_use]
    pub fn directory_of(&self, connection: &DomainConnection) -> DirectoryId {
        self.outermost_root(connection).map_or(DirectoryId::EMBEDDED, |root| root.id())
    }

    pub(crate) fn outermost_root(&self, connection: &DomainConnection) -> Option<NamingRoot> {
        let roots = self.user_connections().filter_map(DomainConnection::naming_root);
        Some(
            roots.fold(
                connection.naming_root()?,
                |inner, root| if root.contains(&inner) { root } else { inner },
            ),
        )
    }

    /// Whether users come from more than one directory.
    #[must_use]
    pub fn has_several_directories(&self) -> bool {
        let next = self.user_connections().skip(1);
        self.user_connections()
            .zip(next)
            .any(|(one, other)| self.directory_of(one) != self.directory_of(other))
    }

    /// Where a connection is used.
    #[must_use]
    pub fn connection_uses(&self, id: ConnectionId) -> Vec<ConnectionUse<'_>> {
        let uses_connection = |scopes: &[RoleScope]| scopes.iter().any(|scope| scope.connection == id);
        let uses = self.policies.iter().filter(|policy| {
            policy.scope.iter().any(|entry| entry.connection == id)
                || uses_connection(&policy.helpdesk.groups)
                || uses_connection(&policy.helpdesk.denied)
                || uses_connection(&policy.safeguards.protected_groups)
            || uses_connection(&policy.safeguards.deputies)
                || policy.methods.iter().flat_map(|list| &list.privileged).any(|entry| uses_connection(&entry.groups))
                || policy.workflows.iter().flat_map(|workflow| &workflow.activities).any(|activity| {
                    matches!(activity, Activity::AuthenticationMethods(methods)
                        if methods.privileged.as_ref().is_some_and(|privileged| uses_connection(&privileged.groups)))
                })
        });
        let mirrored = self.general.mirror.as_ref().is_some_and(|mirror| mirror.connection == id);
        let administers = self.administrators.iter().any(|group| group.connection == id);
        let has_leavers = self.general.leaver_scope(id).is_some();
        let FactorSettings { issuers, staff, .. } = &*self.general.factors;
        let signs_in = uses_connection(&staff.emergency)
            || staff.kerberos.iter().any(|domain| domain.connection == id)
            || issuers.iter().flat_map(|issuer| &issuer.groups).any(|group| group.connection == id);
        let passwords = &self.general.passwords;
        let has_rules = passwords.controllers.iter().any(|domain| domain.connection == id)
            || passwords.policies.iter().flat_map(|policy| &policy.scope).any(|scope| scope.connection == id);
        let others = [
            (administers, ConnectionUse::Administrators),
            (uses_connection(&self.helpdesk), ConnectionUse::Helpdesk),
            (mirrored, ConnectionUse::Mirror),
            (has_leavers, ConnectionUse::Leavers),
            (signs_in, ConnectionUse::StaffSignIn),
            (has_rules, ConnectionUse::Passwords),
            (
                passwords.connected_systems.iter().any(|system| system.connection() == Some(id)),
                ConnectionUse::ConnectedSystem,
            ),
        ];
        let others = others.into_iter().filter(|(is_used, _)| *is_used).map(|(_, entry)| entry);
        uses.map(|policy| ConnectionUse::Policy(policy.id, &policy.name)).chain(others).collect()
    }

    /// Returns a problem for each duplicate connection that a change would add. Existing duplicates pass. The check
    /// runs before the change is proposed, since a realm configured before this rule must stay editable.
    #[must_use]
    pub fn duplicate_connection_problems(&self, change: &ConfigChange) -> Vec<ConfigProblem> {
        let Ok(next) = self.with_change(change.clone()) else { return Vec::new() };
        let were_duplicates = |one: &DomainConnection, other: &DomainConnection| {
            let one = self.connection(one.id);
            let other = self.connection(other.id);
            one.zip(other).is_some_and(|(one, other)| is_duplicate(one, other))
        };
        let mut problems = Vec::new();
        for (index, connection) in next.connections.iter().enumerate() {
            let before = next.connections.iter().take(index);
            let mut duplicates = before.filter(|other| is_duplicate(other, connection));
            if let Some(other) = duplicates.find(|other| !were_duplicates(other, connection)) {
                let message = format!(
                    "the connection {} reaches the same users; share that one, or search below an OU of its own",
                    other.alias
                );
                problems.push(ConfigProblem { field: format!("connections[{index}].base"), message });
            }
        }
        problems
    }
}

impl DomainConnection {
    #[must_use]
    pub fn naming_root(&self) -> Option<NamingRoot> {
        self.ldaps().map(|ldaps| NamingRoot::new(ldaps.kind, &ldaps.base))
    }

    /// Whether both connections can find the same user object.
    #[must_use]
    pub fn may_share_users(&self, other: &Self) -> bool {
        match (&self.endpoint, &other.endpoint) {
            (DirectoryEndpoint::Ldaps(one), DirectoryEndpoint::Ldaps(other)) => {
                NamingRoot::new(one.kind, &one.base).overlaps(&NamingRoot::new(other.kind, &other.base))
                    && !one.passwords_only
                    && !other.passwords_only
                    && (one.base.is_within(&other.base) || other.base.is_within(&one.base))
            }
            (DirectoryEndpoint::Embedded, DirectoryEndpoint::Embedded) => true,
            _ => false,
        }
    }
}

/// Whether two connections are duplicates. They are not if they use different controllers or access accounts.
fn is_duplicate(one: &DomainConnection, other: &DomainConnection) -> bool {
    match (&one.endpoint, &other.endpoint) {
        (DirectoryEndpoint::Ldaps(one), DirectoryEndpoint::Ldaps(other)) => {
            let has_same_access = one.servers == other.servers && one.bind_name == other.bind_name;
            has_same_access && one.base.is_same(&other.base)
        }
        _ => false,
    }
}
