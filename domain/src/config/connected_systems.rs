//! Other systems that get a user's new password: a directory behind a connection, or a SCIM 2.0 service.
//!
//! Invariant: a token is sealed for the URL that it was entered for, and opens for no other.

use super::{ConfigValidator, LimitUnit, RealmConfig, ValidationError};

use crate::directory::DistinguishedName;
use crate::policy::ManagementPolicy;
use crate::policy::workflow::Identifier;
use crate::types::ids::ConnectionId;
use crate::types::sealed::Sealed;
use crate::webhook::WebhookUrl;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConnectedSystem {
    /// By which policies name it.
    pub name: Identifier,
    /// What users call it.
    pub label: String,
    /// The attribute in the user's own directory whose value finds the account.
    #[serde(default)]
    pub user_attribute: IdentifyingAttribute,
    pub target: SystemTarget,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SystemTarget {
    Ldap(LdapTarget),
    Scim(ScimTarget),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LdapTarget {
    pub connection: ConnectionId,
    /// The attribute there that must have the user's value.
    #[serde(default)]
    pub attribute: IdentifyingAttribute,
    /// Their members never get a password, nor do those of nested groups.
    pub excluded_groups: Vec<DistinguishedName>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScimTarget {
    /// What stands before `/Users`.
    pub url: WebhookUrl,
    /// The bearer token, sealed with [`ScimTarget::context`].
    pub token: Sealed,
    /// PEM certificates of the CAs that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
    #[serde(default)]
    pub attribute: ScimAttribute,
    /// As [`LdapTarget::excluded_groups`], by `displayName`.
    pub excluded_groups: Vec<String>,
}

/// The attributes that identify a user, and that users cannot write by default.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum IdentifyingAttribute {
    #[default]
    AccountName,
    PrincipalName,
    Mail,
    EmployeeId,
    EmployeeNumber,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ScimAttribute {
    #[default]
    UserName,
    ExternalId,
}

impl IdentifyingAttribute {
    /// Its name at the directory port.
    #[must_use]
    pub fn ldap_name(self) -> &'static str {
        match self {
            Self::AccountName => "sAMAccountName",
            Self::PrincipalName => "userPrincipalName",
            Self::Mail => "mail",
            Self::EmployeeId => "employeeID",
            Self::EmployeeNumber => "employeeNumber",
        }
    }
}

impl ScimAttribute {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::UserName => "userName",
            Self::ExternalId => "externalId",
        }
    }
}

impl ScimTarget {
    /// What the token is bound to.
    #[must_use]
    pub fn context(&self) -> Vec<u8> {
        format!("scim {}", self.url.as_str().trim_end_matches('/')).into_bytes()
    }

    /// The stored token that was entered for the same URL.
    #[must_use]
    pub fn stored_token(&self, stored: &[ConnectedSystem]) -> Option<Sealed> {
        let mut services = stored.iter().filter_map(ConnectedSystem::scim);
        Some(services.find(|service| service.context() == self.context())?.token.clone())
    }
}

impl ConnectedSystem {
    /// The most systems of a realm. A reset asks all those of its policy at the same time.
    pub const MAX_PER_REALM: usize = 16;

    #[must_use]
    pub fn scim(&self) -> Option<&ScimTarget> {
        match &self.target {
            SystemTarget::Scim(scim) => Some(scim),
            SystemTarget::Ldap(_) => None,
        }
    }

    pub fn scim_mut(&mut self) -> Option<&mut ScimTarget> {
        match &mut self.target {
            SystemTarget::Scim(scim) => Some(scim),
            SystemTarget::Ldap(_) => None,
        }
    }

    #[must_use]
    pub fn connection(&self) -> Option<ConnectionId> {
        match &self.target {
            SystemTarget::Ldap(ldap) => Some(ldap.connection),
            SystemTarget::Scim(_) => None,
        }
    }
}

impl RealmConfig {
    #[must_use]
    pub fn connected_system(&self, name: &Identifier) -> Option<&ConnectedSystem> {
        self.general.passwords.connected_systems.iter().find(|system| system.name == *name)
    }

    /// The systems that get the new password of a user who comes from this connection.
    pub fn connected_systems_of<'c>(
        &'c self,
        policy: &'c ManagementPolicy,
        user_connection: ConnectionId,
    ) -> impl Iterator<Item = &'c ConnectedSystem> {
        let systems = policy.connected_systems.iter().filter_map(|name| self.connected_system(name));
        systems.filter(move |system| system.connection() != Some(user_connection))
    }
}

pub(super) const FIELD_PATH: &str = "general.passwords.connected_systems";

impl ConfigValidator {
    pub(super) fn check_connected_systems(&mut self, config: &RealmConfig) {
        let systems = &config.general.passwords.connected_systems;
        let mut names = BTreeSet::new();
        if systems.len() > ConnectedSystem::MAX_PER_REALM {
            self.add_error(
                FIELD_PATH.to_owned(),
                ValidationError::OverLimit { max: ConnectedSystem::MAX_PER_REALM, unit: LimitUnit::Entries },
            );
        }
        for (index, system) in systems.iter().enumerate() {
            let path = format!("{FIELD_PATH}[{index}]");
            if !names.insert(&system.name) {
                self.add_error(format!("{path}.name"), ValidationError::RepeatedSystem);
            }
            self.check_text(&format!("{path}.label"), &system.label, 1..=100);
            self.check_system_target(&path, &system.target);
        }
        for (index, policy) in config.policies.iter().enumerate() {
            let mut seen = BTreeSet::new();
            for name in &policy.connected_systems {
                let path = format!("policies[{index}].connected_systems");
                if !names.contains(name) {
                    self.add_error(path, ValidationError::UnknownSystem(name.to_string()));
                } else if !seen.insert(name) {
                    self.add_error(path, ValidationError::RepeatedSystem);
                }
            }
        }
    }

    fn check_system_target(&mut self, path: &str, target: &SystemTarget) {
        match target {
            SystemTarget::Ldap(LdapTarget { connection, excluded_groups, .. }) => {
                if !self.connections.contains_key(connection) {
                    self.add_error(
                        format!("{path}.target.ldap.connection"),
                        ValidationError::UnknownConnection,
                    );
                }
                let path = format!("{path}.target.ldap.excluded_groups");
                self.check_list_len(&path, excluded_groups.len());
                self.check_dn_quotes(&path, excluded_groups);
            }
            SystemTarget::Scim(ScimTarget { url, excluded_groups, .. }) => {
                if url.as_str().contains('?') {
                    self.add_error(format!("{path}.target.scim.url"), ValidationError::ScimAddress);
                }
                let path = format!("{path}.target.scim.excluded_groups");
                self.check_list_len(&path, excluded_groups.len());
                excluded_groups.iter().for_each(|group| self.check_text(&path, group, 1..=255));
            }
        }
    }
}
