//! The roles of a user, by their groups in the directory or by the groups that an issuer has claimed.

use super::{DirectoryMatch, DirectoryMatches, objects};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdministratorGroup;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{RoleScope, ScopeMemberships};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::audit::Site;

/// A user as a member of groups.
pub struct GroupMember {
    pub matches: DirectoryMatches,
    /// The groups that an issuer has claimed. They give roles instead of the directory's groups.
    pub(crate) claimed_groups: Option<Vec<RoleScope>>,
}

impl GroupMember {
    /// Somebody who is not signed in now. If a claim gave their role, that of their latest sign-in counts.
    pub(crate) fn absent(matches: DirectoryMatches, is_claimed: bool) -> Self {
        Self { claimed_groups: is_claimed.then(|| matches.claimed_groups.clone()), matches }
    }

    pub async fn is_in(&self, scopes: &[RoleScope]) -> Result<bool, DirectoryError> {
        Ok(self.match_in(scopes).await?.is_some())
    }

    /// Whether the user is in a denied group. The directory counts here too, so that a missing claim opens nothing.
    pub async fn is_kept_out(&self, denied: &[RoleScope]) -> Result<bool, DirectoryError> {
        Ok(self.is_claimed_in(denied) || is_denied(denied, &self.matches).await?)
    }

    /// The connection through which the user may use a site, if any.
    pub(crate) async fn find_role_match(
        &self,
        config: &RealmConfig,
        site: Site,
    ) -> Result<Option<&DirectoryMatch>, DirectoryError> {
        self.match_in(&site_groups(config, site)).await
    }

    /// The groups of administrators that the user is in. The search stops at a group with all rights, unless another role might need a
    /// second factor.
    pub(crate) async fn administrator_groups<'c>(
        &self,
        config: &'c RealmConfig,
    ) -> Result<Vec<&'c AdministratorGroup>, DirectoryError> {
        let (full, limited): (Vec<_>, Vec<_>) =
            config.administrators.iter().partition(|group| group.role.is_full());
        let mut groups = Vec::new();
        for group in full.into_iter().chain(limited.iter().copied()) {
            if self.is_in(&[group.members()]).await? {
                groups.push(group);
                if group.role.is_full()
                    && (roles_need_factor(config, &groups) || !roles_need_factor(config, &limited))
                {
                    break;
                }
            }
        }
        Ok(groups)
    }

    async fn match_in(&self, scopes: &[RoleScope]) -> Result<Option<&DirectoryMatch>, DirectoryError> {
        match self.claimed_groups {
            Some(_) => Ok(self.is_claimed_in(scopes).then_some(&self.matches.first)),
            None => find_match_in(scopes, &self.matches).await,
        }
    }

    fn is_claimed_in(&self, scopes: &[RoleScope]) -> bool {
        self.claimed_groups.iter().flatten().any(|claimed| {
            scopes
                .iter()
                .any(|scope| scope.connection == claimed.connection && scope.group.is_same(&claimed.group))
        })
    }
}

/// Whether the role of any of these groups needs a second factor.
pub(crate) fn roles_need_factor(config: &RealmConfig, groups: &[&AdministratorGroup]) -> bool {
    groups
        .iter()
        .map(|group| StaffRole::from(&group.role))
        .any(|role| config.general.factors.staff.second_factor_roles.contains(&role))
}

pub(crate) fn operators_need_factor(config: &RealmConfig) -> bool {
    config.general.factors.staff.second_factor_roles.contains(&StaffRole::Helpdesk)
}

/// The groups whose members may use a site. Operators of any single policy may use the Helpdesk site.
pub(super) fn site_groups(config: &RealmConfig, site: Site) -> Vec<RoleScope> {
    match site {
        Site::Admin => config.administrators.iter().map(AdministratorGroup::members).collect(),
        Site::Helpdesk => {
            let policy_groups = config.policies.iter().flat_map(|policy| &policy.helpdesk.groups);
            config.helpdesk.iter().chain(policy_groups).cloned().collect()
        }
        Site::SelfService => Vec::new(),
    }
}

/// Whether an issuer's claim stands for this group, which then need not exist in the directory.
pub(crate) fn is_claimable(config: &RealmConfig, role: &RoleScope) -> bool {
    let issuers = config.general.factors.issuers.iter().filter(|issuer| issuer.groups_claim.is_some());
    issuers
        .flat_map(|issuer| &issuer.groups)
        .any(|claimed| claimed.connection == role.connection && claimed.group.is_same(&role.group))
}

/// The connection through which a user is in one of these groups. A group that no longer exists gives no role, and is no error.
async fn find_match_in<'w>(
    scopes: &[RoleScope],
    matches: &'w DirectoryMatches,
) -> Result<Option<&'w DirectoryMatch>, DirectoryError> {
    for matched in matches.iter() {
        let ScopeMemberships { member_of, unproven, .. } = read_memberships(scopes, matches, matched).await?;
        if member_of.iter().any(|group| !unproven.contains(group)) {
            return Ok(Some(matched));
        }
    }
    Ok(None)
}

/// Whether a user is in one of the denied groups. A denied group that no longer exists keeps everybody out if its members are unknown.
async fn is_denied(denied: &[RoleScope], matches: &DirectoryMatches) -> Result<bool, DirectoryError> {
    for matched in matches.iter() {
        let memberships = read_memberships(denied, matches, matched).await?;
        if !memberships.restricting().is_empty() || !memberships.not_found.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The groups that a user is in, among those of this connection's domain.
async fn read_memberships(
    scopes: &[RoleScope],
    matches: &DirectoryMatches,
    matched: &DirectoryMatch,
) -> Result<ScopeMemberships, DirectoryError> {
    let is_same_connection = |scope: &&RoleScope| scope.connection == matched.record.user.connection;
    let mut groups: Vec<_> =
        scopes.iter().filter(is_same_connection).map(|scope| scope.group.clone()).collect();
    groups.sort();
    groups.dedup();
    if groups.is_empty() {
        return Ok(ScopeMemberships::default());
    }
    let memberships =
        objects::read_memberships(&matches.state, &*matched.directory, &matched.record, &groups, &[]).await?;
    for group in &memberships.not_found {
        tracing::warn!(%group, "a group that a role names does not exist");
    }
    Ok(memberships)
}

/// Whether an operator may help the users of a policy. `is_realm_operator` says that they are an operator of the realm.
pub(crate) async fn may_help(
    operator: &GroupMember,
    is_realm_operator: bool,
    policy: &ManagementPolicy,
) -> Result<bool, DirectoryError> {
    let is_allowed = is_realm_operator || operator.is_in(&policy.helpdesk.groups).await?;
    Ok(is_allowed && !operator.is_kept_out(&policy.helpdesk.denied).await?)
}
