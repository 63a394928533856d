//! What the members of a group may do on the Admin site. A member of several groups may do what any of them allows.

use crate::directory::DistinguishedName;
use crate::policy::scope::RoleScope;
use crate::types::document;
use crate::types::ids::{ConnectionId, PolicyId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A group whose members, nested ones too, may use the Admin site.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AdministratorGroup {
    pub connection: ConnectionId,
    pub group: DistinguishedName,
    #[serde(default, with = "document::only", skip_serializing_if = "AdminRole::is_full")]
    pub role: AdminRole,
}

/// What a group may do.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AdminRole {
    /// Everything.
    #[default]
    Full,
    /// See the configuration and the cluster.
    ReadOnly,
    /// See the audit, the history of the configuration and the cluster.
    Auditor,
    /// Edit these policies, except their scopes and helpdesk groups.
    PolicyAdministrator(BTreeSet<PolicyId>),
    /// Request bulk tasks. Each waits until an administrator with the full role approves it.
    Responder,
}

impl AdminRole {
    /// Whether it may do everything.
    #[must_use]
    pub fn is_full(&self) -> bool {
        *self == Self::Full
    }
}

impl From<RoleScope> for AdministratorGroup {
    fn from(RoleScope { connection, group }: RoleScope) -> Self {
        Self { connection, group, role: AdminRole::Full }
    }
}

impl AdministratorGroup {
    /// The group's members.
    #[must_use]
    pub fn members(&self) -> RoleScope {
        RoleScope { connection: self.connection, group: self.group.clone() }
    }
}
