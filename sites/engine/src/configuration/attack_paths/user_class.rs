//! The classes of users that a configuration treats differently within one policy. It mirrors `users/standing.rs`.

use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{OidcIssuer, StaffRole};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Activity;

/// By default, ordinary users.
#[derive(Default, PartialEq, Eq)]
pub(super) struct UserClass {
    pub(super) group: Option<RoleScope>,
    /// Only an issuer puts them into the group, so a scope that denies it does not keep them out.
    pub(super) is_claimed: bool,
    pub(super) is_protected: bool,
}

/// What follows from a class under one configuration.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ClassTraits {
    /// Staff or protected.
    pub(super) is_privileged: bool,
    pub(super) needs_second_factor: bool,
    /// The policy names their group for its stricter requirement.
    pub(super) is_in_privileged_group: bool,
}

impl UserClass {
    fn for_group(group: RoleScope) -> Self {
        Self { group: Some(group), ..Self::default() }
    }

    pub(super) fn staff(config: &RealmConfig) -> Vec<Self> {
        let claimed = claiming_issuers(config).flat_map(|issuer| &issuer.groups).map(|claimed| Self {
            group: Some(RoleScope { connection: claimed.connection, group: claimed.group.clone() }),
            is_claimed: true,
            is_protected: false,
        });
        let members = role_groups(config).into_iter().map(|(group, _)| Self::for_group(group));
        members.chain(claimed.filter(|class| class.traits(config).is_privileged)).collect()
    }

    /// Ordinary users come first. A class may come several times.
    pub(super) fn all(config: &RealmConfig) -> Vec<Self> {
        let protected = |group| Self { group, is_claimed: false, is_protected: true };
        let mut classes = vec![Self::default(), protected(None)];
        classes.extend(Self::staff(config));
        for policy in &config.policies {
            classes.extend(policy.safeguards.protected_groups.iter().cloned().map(Some).map(protected));
            classes.extend(privileged_groups(policy).into_iter().flatten().map(Self::for_group));
        }
        classes
    }

    pub(super) fn is_in_group(&self, group: &RoleScope) -> bool {
        self.group.as_ref().is_some_and(|class_group| {
            class_group.connection == group.connection && class_group.group.is_same(&group.group)
        })
    }

    /// The traits that hold in every policy.
    pub(super) fn traits(&self, config: &RealmConfig) -> ClassTraits {
        let mut roles = role_groups(config);
        roles.retain(|(group, _)| self.is_in_group(group));
        let with_second_factor = &config.general.factors.staff.second_factor_roles;
        ClassTraits {
            is_privileged: self.is_protected || !roles.is_empty(),
            needs_second_factor: roles.iter().any(|(_, role)| with_second_factor.contains(role)),
            is_in_privileged_group: false,
        }
    }

    pub(super) fn is_in_privileged_group(&self, policy: &ManagementPolicy) -> bool {
        let mut lists = privileged_groups(policy);
        lists.retain(|groups| !groups.is_empty());
        !lists.is_empty() && lists.iter().all(|groups| groups.iter().any(|group| self.is_in_group(group)))
    }
}

/// The issuers whose claim gives roles.
pub(super) fn claiming_issuers(config: &RealmConfig) -> impl Iterator<Item = &OidcIssuer> {
    let factors = &config.general.factors;
    factors
        .issuers
        .iter()
        .filter(move |issuer| issuer.groups_claim.is_some() && factors.staff.issuers.contains(&issuer.name))
}

fn role_groups(config: &RealmConfig) -> Vec<(RoleScope, StaffRole)> {
    let administrators =
        config.administrators.iter().map(|group| (group.members(), StaffRole::from(&group.role)));
    let operators =
        config.helpdesk.iter().chain(config.policies.iter().flat_map(|policy| &policy.helpdesk.groups));
    administrators.chain(operators.map(|group| (group.clone(), StaffRole::Helpdesk))).collect()
}

/// One list for each choice of methods that has a stricter requirement.
fn privileged_groups(policy: &ManagementPolicy) -> Vec<Vec<RoleScope>> {
    let steps = policy.activities_and_list();
    let requirements = steps.iter().filter_map(|step| match &**step {
        Activity::AuthenticationMethods(choice) => choice.privileged.clone(),
        _ => None,
    });
    requirements.map(|privileged| privileged.groups).collect()
}
