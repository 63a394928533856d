//! The settings that name a group or an OU, and a realm for each in which it makes a difference.

use super::{PARENT, USERS, dn, laptop_number};
use crate::browser::register;
use crate::daily_tasks::{hire, leader};
use crate::fakes::{CONNECTION, FakeDirectory, FakeUser, SECOND, World};
use crate::notify::enable_email;
use crate::offline::enrol;
use crate::roles::OTHER;
use passquorum_domain::config::connected_systems::{
    ConnectedSystem, IdentifyingAttribute, LdapTarget, SystemTarget,
};
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig,
};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::policy::password_policy::{PasswordPolicy, PasswordScope};
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Span;
use passquorum_rules::rule::{LengthRule, Rule};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reference {
    Administrators,
    Operators,
    PolicyOperators,
    EmergencyGroup,
    ServedProtectedGroup,
    InvitationException,
    ExpiryException,
    OfflineComputers,
    LeaversGroup,
    LeaversOu,
    AllowedGroup,
    AllowedOu,
    DeniedGroup,
    DeniedOu,
    DeniedOperators,
    PrivilegedGroup,
    ProtectedGroup,
    PasswordGroup,
    PasswordOu,
    ExcludedGroup,
    SparedGroup,
    SparedOu,
}

#[derive(PartialEq, Eq)]
pub(super) enum Effect {
    /// It ends with the object.
    Grants,
    /// The last members keep their policy, and a namesake's members get none, since the next one may be weaker.
    ChoosesPolicy,
    /// It holds for the last members, and for those of a namesake.
    Restricts,
}

impl Reference {
    pub(super) const ALL: [Self; 22] = [
        Self::Administrators,
        Self::Operators,
        Self::PolicyOperators,
        Self::EmergencyGroup,
        Self::ServedProtectedGroup,
        Self::InvitationException,
        Self::ExpiryException,
        Self::OfflineComputers,
        Self::LeaversGroup,
        Self::LeaversOu,
        Self::AllowedGroup,
        Self::AllowedOu,
        Self::DeniedGroup,
        Self::DeniedOu,
        Self::DeniedOperators,
        Self::PrivilegedGroup,
        Self::ProtectedGroup,
        Self::PasswordGroup,
        Self::PasswordOu,
        Self::ExcludedGroup,
        Self::SparedGroup,
        Self::SparedOu,
    ];

    pub(super) fn effect(self) -> Effect {
        match self {
            Self::Administrators
            | Self::Operators
            | Self::PolicyOperators
            | Self::EmergencyGroup
            | Self::ServedProtectedGroup
            | Self::InvitationException
            | Self::ExpiryException
            | Self::OfflineComputers
            | Self::LeaversGroup
            | Self::LeaversOu => Effect::Grants,
            Self::AllowedGroup | Self::AllowedOu => Effect::ChoosesPolicy,
            Self::DeniedGroup
            | Self::DeniedOu
            | Self::DeniedOperators
            | Self::PrivilegedGroup
            | Self::ProtectedGroup
            | Self::PasswordGroup
            | Self::PasswordOu
            | Self::ExcludedGroup
            | Self::SparedGroup
            | Self::SparedOu => Effect::Restricts,
        }
    }

    pub(super) fn is_ou(self) -> bool {
        matches!(self, Self::LeaversOu | Self::AllowedOu | Self::DeniedOu | Self::PasswordOu | Self::SparedOu)
    }

    pub(super) fn is_for_leavers(self) -> bool {
        matches!(self, Self::LeaversGroup | Self::LeaversOu | Self::SparedGroup | Self::SparedOu)
    }

    pub(super) fn is_for_reminders(self) -> bool {
        matches!(self, Self::InvitationException | Self::ExpiryException)
    }

    pub(super) fn name(self) -> String {
        format!("{}=Night Shift,{PARENT}", if self.is_ou() { "OU" } else { "CN" })
    }

    pub(super) fn directory(self, world: &World) -> &FakeDirectory {
        if self == Self::ExcludedGroup { &world.second } else { &world.directory }
    }

    pub(super) async fn configure(self, world: &World) {
        for account in USERS {
            if self.is_for_leavers() || self == Self::ExcludedGroup {
                register(&world.node("n1"), account, &world.directory.user(account).password).await;
            }
            world.directory.edit(account, |user| self.prepare_user(world, user));
        }
        if self.is_for_reminders() {
            enable_email(world, NoticeRecipients::default());
        }
        if self == Self::OfflineComputers {
            world.consensus.mirror(true);
        }
        let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
        self.add_to(&mut config);
        world.consensus.configure(ConfigChange::Replace(Box::new(config)));
        if self == Self::OfflineComputers {
            self.directory(world).create_group(&self.name());
            leader(world, 1).0.tick().await;
            for number in USERS.map(laptop_number) {
                hire(world, [format!("LAP{number}$")]);
                enrol(world, number, |computer| computer.is_member = false);
            }
        }
    }

    fn prepare_user(self, world: &World, user: &mut FakeUser) {
        match self {
            Self::EmergencyGroup | Self::DeniedOperators => {
                user.groups.push(dn("CN=PQ Helpdesk,DC=example,DC=com"))
            }
            Self::ServedProtectedGroup => user.is_protected = true,
            Self::ExpiryException => user.password_expires = Some(world.clock.now().plus(Span::days(9))),
            _ => user.record.status.disabled = self.is_for_leavers(),
        }
    }

    fn add_to(self, config: &mut RealmConfig) {
        let name = dn(&self.name());
        let role = RoleScope { connection: CONNECTION, group: name.clone() };
        let (groups, ous) = if self.is_ou() { (Vec::new(), vec![name]) } else { (vec![name], Vec::new()) };
        let general = &mut config.general;
        general.factors.sites = vec!["https://pw.example.com".parse().unwrap()];
        let policy = &mut config.policies[0];
        let allowing = UserScope {
            allowed_groups: groups.clone(),
            allowed_ous: ous.clone(),
            ..UserScope::empty(CONNECTION)
        };
        let denying =
            UserScope { denied_groups: groups.clone(), denied_ous: ous.clone(), ..policy.scope[0].clone() };
        let reminder = ReminderRule { except: vec![role.clone()], ..ReminderRule::for_days([7]) };
        match self {
            Self::Administrators => config.administrators.push(role.into()),
            Self::Operators => config.helpdesk.push(role),
            Self::PolicyOperators => policy.helpdesk.groups.push(role),
            Self::DeniedOperators => policy.helpdesk.denied.push(role),
            Self::EmergencyGroup => {
                let staff = &mut general.factors.staff;
                staff.passkeys = true;
                staff.single_sign_on_only = true;
                staff.emergency.push(role);
            }
            Self::ServedProtectedGroup => {
                PolicyPreset::Standard.apply(policy, true);
                policy.safeguards.protected_groups.push(role);
            }
            Self::PrivilegedGroup => {
                PolicyPreset::Standard.apply(policy, true);
                policy.methods.as_mut().unwrap().privileged.as_mut().unwrap().groups.push(role);
            }
            Self::InvitationException => policy.enforcement.registration = Some(reminder),
            Self::ExpiryException => policy.enforcement.password_expiry = Some(reminder),
            Self::OfflineComputers => general.offline.computers = groups,
            Self::LeaversGroup | Self::LeaversOu => general.leavers = vec![allowing],
            Self::SparedGroup | Self::SparedOu => general.leavers = vec![denying],
            Self::AllowedGroup | Self::AllowedOu => {
                let strict = ManagementPolicy {
                    id: OTHER,
                    name: "Strict".into(),
                    scope: vec![allowing],
                    ..policy.clone()
                };
                config.policies.insert(0, strict);
            }
            Self::DeniedGroup | Self::DeniedOu => policy.scope = vec![denying],
            Self::ProtectedGroup => {
                config.connections[0].endpoint =
                    DirectoryEndpoint::Ldaps(LdapsSettings { protected_groups: groups, ..ldaps() });
            }
            Self::PasswordGroup | Self::PasswordOu => general.passwords.policies.push(PasswordPolicy {
                scope: vec![PasswordScope { connection: CONNECTION, ous, groups }],
                ..PasswordPolicy::from_rules(OTHER, "Long", [Rule::Length(LengthRule { min: 20, max: 64 })])
            }),
            Self::ExcludedGroup => {
                policy.connected_systems.push("other".parse().unwrap());
                let attribute = IdentifyingAttribute::AccountName;
                general.passwords.connected_systems.push(ConnectedSystem {
                    name: "other".parse().unwrap(),
                    label: "Other".into(),
                    user_attribute: attribute,
                    target: SystemTarget::Ldap(LdapTarget {
                        connection: SECOND,
                        attribute,
                        excluded_groups: groups,
                    }),
                });
                let endpoint = DirectoryEndpoint::Ldaps(LdapsSettings { passwords_only: true, ..ldaps() });
                let first = config.connections[0].clone();
                config.connections.push(DomainConnection {
                    id: SECOND,
                    alias: "OTHER".into(),
                    endpoint,
                    ..first
                });
            }
        }
    }
}

fn ldaps() -> LdapsSettings {
    LdapsSettings {
        servers: vec!["ldaps://dc1.example.com".into()],
        base: dn("DC=example,DC=com"),
        authorities: include_str!("../authorities/other.pem").into(),
        bind_name: "svc@example.com".into(),
        bind_password: Sealed(Vec::<u8>::new().into()),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    }
}
