//! The roles in a form that shows whether somebody gains one.

use crate::survey::SurveyedUser;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::types::ids::PolicyId;
use std::collections::BTreeSet;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Full,
    ReadOnly,
    Auditor,
    Responder,
    PolicyAdministrator(PolicyId),
    Operator,
    PolicyOperator(PolicyId),
}

impl Role {
    pub(crate) fn of_groups(config: &RealmConfig) -> Vec<(RoleScope, Self)> {
        let mut groups = Vec::new();
        for group in &config.administrators {
            let roles = match &group.role {
                AdminRole::Full => vec![Self::Full],
                AdminRole::ReadOnly => vec![Self::ReadOnly],
                AdminRole::Auditor => vec![Self::Auditor],
                AdminRole::Responder => vec![Self::Responder],
                AdminRole::PolicyAdministrator(ids) => {
                    ids.iter().copied().map(Self::PolicyAdministrator).collect()
                }
            };
            groups.extend(roles.into_iter().map(|role| (group.members(), role)));
        }
        groups.extend(config.helpdesk.iter().map(|group| (group.clone(), Self::Operator)));
        for policy in &config.policies {
            groups.extend(
                policy.helpdesk.groups.iter().map(|group| (group.clone(), Self::PolicyOperator(policy.id))),
            );
        }
        groups
    }

    pub(crate) fn includes(self, other: Self) -> bool {
        match (self, other) {
            (Self::Operator, Self::PolicyOperator(_)) => true,
            (_, Self::Operator | Self::PolicyOperator(_)) => self == other,
            _ => self == other || self == Self::Full,
        }
    }

    /// An operator holds the role for each policy that does not deny them.
    pub(super) fn held(
        config: &RealmConfig,
        groups: &[(RoleScope, Self)],
        user: &SurveyedUser<'_>,
    ) -> BTreeSet<Self> {
        let mut roles: BTreeSet<_> =
            groups.iter().filter(|(group, _)| user.is_member(group)).map(|(_, role)| *role).collect();
        for policy in &config.policies {
            let role = Self::PolicyOperator(policy.id);
            if roles.contains(&Self::Operator) {
                roles.insert(role);
            }
            if roles.contains(&role) && policy.helpdesk.denied.iter().any(|group| user.is_member(group)) {
                roles.remove(&role);
            }
        }
        roles
    }

    /// Leaves out what another gained role includes, and the new policies of an operator of the realm.
    pub(super) fn gained(
        current: &RealmConfig,
        before: &BTreeSet<Self>,
        after: &BTreeSet<Self>,
    ) -> Vec<Self> {
        let is_new = |role: &&Self| match role {
            Self::PolicyOperator(id) if current.policy(*id).is_some() => !before.contains(role),
            _ => !before.iter().any(|old| old.includes(**role)),
        };
        let gained: Vec<_> = after.iter().filter(is_new).copied().collect();
        let is_included = |role: &Self| gained.iter().any(|other| other != role && other.includes(*role));
        gained.iter().copied().filter(|role| !is_included(role)).collect()
    }

    pub(crate) fn describe(self, config: &RealmConfig) -> String {
        let name = |id| config.policy(id).map_or("", |policy| &policy.name);
        match self {
            Self::Full => "the full role".to_owned(),
            Self::ReadOnly => "the read-only role".to_owned(),
            Self::Auditor => "the role of an auditor".to_owned(),
            Self::Responder => "the role of a responder".to_owned(),
            Self::PolicyAdministrator(id) => {
                format!("the role of an administrator of the policy {}", name(id))
            }
            Self::Operator => "the role of an operator".to_owned(),
            Self::PolicyOperator(id) => format!("the role of an operator for the policy {}", name(id)),
        }
    }
}
