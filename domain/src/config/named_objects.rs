//! The one list of the groups and OUs that the configuration names. Checks, findings and the record of ids all come from it.

use super::RealmConfig;
use super::connected_systems::SystemTarget;
use crate::directory::DistinguishedName;
use crate::policy::ManagementPolicy;
use crate::policy::scope::{RoleScope, UserScope};
use crate::policy::workflow::Activity;
use crate::types::ids::{ConnectionId, PolicyId};

/// A group or a container that the configuration names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NamedObject<'a> {
    /// A path such as `policies[0].scope[0].denied_ous[0]`.
    pub field: String,
    /// The part of the configuration that names it, in words.
    pub owner: String,
    /// The connection in whose domain it is looked for.
    pub connection: ConnectionId,
    pub name: &'a DistinguishedName,
    /// Whether its members count, and not the objects below it.
    pub is_group: bool,
    pub purpose: ObjectPurpose,
}

/// What a setting does with the members of an object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ObjectPurpose {
    Allowed(PolicyId),
    Denied(PolicyId),
    PasswordPolicy,
    Administrators,
    Operators,
    DeniedOperators,
    EmergencySignIn,
    /// An issuer's claim stands for the group, which need not exist.
    Claim,
    Privileged,
    Protected,
    ProtectionException,
    ReminderException,
    Deputies,
    Leavers,
    LeaverException,
    OfflineComputers,
    ExcludedAccounts,
}

impl ObjectPurpose {
    /// Whether the setting still applies to the last known members of a deleted group.
    #[must_use]
    pub fn outlasts_deletion(self) -> bool {
        !matches!(
            self,
            Self::EmergencySignIn
                | Self::Deputies
                | Self::Claim
                | Self::ReminderException
                | Self::Leavers
                | Self::OfflineComputers
        )
    }
}

impl RealmConfig {
    /// Every group and OU that selects users or computers.
    #[must_use]
    pub fn named_objects(&self) -> Vec<NamedObject<'_>> {
        let mut list = ObjectList::default();
        let general = &self.general;
        for (index, policy) in self.policies.iter().enumerate() {
            list.add_policy(&format!("policies[{index}]"), policy);
        }
        list.owner = "the Admin site".to_owned();
        for (index, role) in self.administrators.iter().enumerate() {
            let field = format!("administrators[{index}].group");
            list.add(field, role.connection, &role.group, true, ObjectPurpose::Administrators);
        }
        list.owner = "the Helpdesk site".to_owned();
        list.add_roles("helpdesk", &self.helpdesk, ObjectPurpose::Operators);
        list.owner = "the sign-in of staff".to_owned();
        list.add_roles(
            "general.factors.staff.emergency",
            &general.factors.staff.emergency,
            ObjectPurpose::EmergencySignIn,
        );
        for (index, issuer) in general.factors.issuers.iter().enumerate() {
            list.owner = format!("the identity provider {}", issuer.name);
            for (position, claimed) in issuer.groups.iter().enumerate() {
                let field = format!("general.factors.issuers[{index}].groups[{position}].group");
                list.add(field, claimed.connection, &claimed.group, true, ObjectPurpose::Claim);
            }
        }
        list.owner = "people who have left".to_owned();
        for (index, scope) in general.leavers.iter().enumerate() {
            let path = format!("general.leavers[{index}]");
            list.add_scope(&path, scope, ObjectPurpose::Leavers, ObjectPurpose::LeaverException);
        }
        list.owner = "the list of protected groups".to_owned();
        for (index, connection) in self.connections.iter().enumerate() {
            let Some(ldaps) = connection.ldaps() else { continue };
            let path = format!("connections[{index}].protected_groups");
            list.add_all(&path, connection.id, &ldaps.protected_groups, true, ObjectPurpose::Protected);
        }
        if let Some(connection) = general.offline_domain() {
            list.owner = "offline reset".to_owned();
            let path = "general.offline.computers";
            list.add_all(path, connection, &general.offline.computers, true, ObjectPurpose::OfflineComputers);
        }
        for (index, system) in general.passwords.connected_systems.iter().enumerate() {
            let SystemTarget::Ldap(ldap) = &system.target else { continue };
            list.owner = format!("the connected system {}", system.name);
            let path = format!("general.passwords.connected_systems[{index}].target.ldap.excluded_groups");
            list.add_all(
                &path,
                ldap.connection,
                &ldap.excluded_groups,
                true,
                ObjectPurpose::ExcludedAccounts,
            );
        }
        for (index, policy) in general.passwords.policies.iter().enumerate() {
            list.owner = format!("the password policy {}", policy.name);
            for (position, scope) in policy.scope.iter().enumerate() {
                for (part, names, is_group) in [("ous", &scope.ous, false), ("groups", &scope.groups, true)] {
                    let path = format!("general.passwords.policies[{index}].scope[{position}].{part}");
                    list.add_all(&path, scope.connection, names, is_group, ObjectPurpose::PasswordPolicy);
                }
            }
        }
        list.objects
    }
}

#[derive(Default)]
struct ObjectList<'a> {
    objects: Vec<NamedObject<'a>>,
    /// The owner of the objects that are added next.
    owner: String,
}

impl<'a> ObjectList<'a> {
    fn add(
        &mut self,
        field: String,
        connection: ConnectionId,
        name: &'a DistinguishedName,
        is_group: bool,
        purpose: ObjectPurpose,
    ) {
        let owner = self.owner.clone();
        self.objects.push(NamedObject { field, owner, connection, name, is_group, purpose });
    }

    fn add_all(
        &mut self,
        path: &str,
        connection: ConnectionId,
        names: &'a [DistinguishedName],
        is_group: bool,
        purpose: ObjectPurpose,
    ) {
        for (index, name) in names.iter().enumerate() {
            self.add(format!("{path}[{index}]"), connection, name, is_group, purpose);
        }
    }

    fn add_roles(&mut self, path: &str, roles: &'a [RoleScope], purpose: ObjectPurpose) {
        for (index, role) in roles.iter().enumerate() {
            self.add(format!("{path}[{index}].group"), role.connection, &role.group, true, purpose);
        }
    }

    fn add_scope(&mut self, path: &str, scope: &'a UserScope, allowed: ObjectPurpose, denied: ObjectPurpose) {
        for (part, names, is_group, purpose) in [
            ("allowed_groups", &scope.allowed_groups, true, allowed),
            ("allowed_ous", &scope.allowed_ous, false, allowed),
            ("denied_groups", &scope.denied_groups, true, denied),
            ("denied_ous", &scope.denied_ous, false, denied),
        ] {
            self.add_all(&format!("{path}.{part}"), scope.connection, names, is_group, purpose);
        }
    }

    fn add_policy(&mut self, path: &str, policy: &'a ManagementPolicy) {
        self.owner = format!("the policy {}", policy.name);
        for (index, scope) in policy.scope.iter().enumerate() {
            let path = format!("{path}.scope[{index}]");
            self.add_scope(&path, scope, ObjectPurpose::Allowed(policy.id), ObjectPurpose::Denied(policy.id));
        }
        let registration = policy.enforcement.registration.as_ref().map(|rule| &rule.except);
        let expiry = policy.enforcement.password_expiry.as_ref().map(|rule| &rule.except);
        let privileged = policy.methods.as_ref().and_then(|list| list.privileged.as_ref());
        for (part, roles, purpose) in [
            ("methods.privileged.groups", privileged.map(|rule| &rule.groups), ObjectPurpose::Privileged),
            (
                "safeguards.protected_groups",
                Some(&policy.safeguards.protected_groups),
                ObjectPurpose::ProtectionException,
            ),
            ("safeguards.deputies", Some(&policy.safeguards.deputies), ObjectPurpose::Deputies),
            ("helpdesk.groups", Some(&policy.helpdesk.groups), ObjectPurpose::Operators),
            ("helpdesk.denied", Some(&policy.helpdesk.denied), ObjectPurpose::DeniedOperators),
            ("enforcement.registration.except", registration, ObjectPurpose::ReminderException),
            ("enforcement.password_expiry.except", expiry, ObjectPurpose::ReminderException),
        ] {
            let Some(roles) = roles else { continue };
            self.add_roles(&format!("{path}.{part}"), roles, purpose);
        }
        for (index, workflow) in policy.workflows.iter().enumerate() {
            for (position, activity) in workflow.activities.iter().enumerate() {
                let Activity::AuthenticationMethods(methods) = activity else { continue };
                let Some(privileged) = &methods.privileged else { continue };
                let path = format!("{path}.workflows[{index}].activities[{position}].privileged.groups");
                self.add_roles(&path, &privileged.groups, ObjectPurpose::Privileged);
            }
        }
    }
}
