//! The roles of a user, by their groups in the directory or by the groups that an issuer has claimed.

use super::{DirectoryMatch, DirectoryMatches};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdministratorGroup;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::scope::{RoleScope, ScopeMemberships};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::audit::Site;

/// A user as a member of groups.
pub struct GroupMember {
    pub matches: DirectoryMatches,
    /// The groups that an issuer has claimed. They give roles instead of the directory's groups.
    pub(crate) claimed: Option<Vec<RoleScope>>,
}

impl GroupMember {
    pub async fn is_in(&self, scopes: &[RoleScope]) -> Result<bool, DirectoryError> {
        Ok(self.match_in(scopes).await?.is_some())
    }

    /// Whether the user is in a denied group. The directory counts here too, so that a missing claim opens nothing.
    pub async fn is_kept_out(&self, denied: &[RoleScope]) -> Result<bool, DirectoryError> {
        Ok(self.is_claimed_in(denied) || is_kept_out(denied, &self.matches).await?)
    }

    /// The connection through which the user may use a site, if any.
    pub(crate) async fn with_role(
        &self,
        config: &RealmConfig,
        site: Site,
    ) -> Result<Option<&DirectoryMatch>, DirectoryError> {
        self.match_in(&groups_of(config, site)).await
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
                if group.role.is_full() && (need_factor(config, &groups) || !need_factor(config, &limited)) {
                    break;
                }
            }
        }
        Ok(groups)
    }

    async fn match_in(&self, scopes: &[RoleScope]) -> Result<Option<&DirectoryMatch>, DirectoryError> {
        match self.claimed {
            Some(_) => Ok(self.is_claimed_in(scopes).then_some(&self.matches.first)),
            None => match_in(scopes, &self.matches).await,
        }
    }

    fn is_claimed_in(&self, scopes: &[RoleScope]) -> bool {
        self.claimed.iter().flatten().any(|own| {
            scopes.iter().any(|scope| scope.connection == own.connection && scope.group.is_same(&own.group))
        })
    }
}

/// Whether the role of any of these groups needs a second factor.
pub(crate) fn need_factor(config: &RealmConfig, groups: &[&AdministratorGroup]) -> bool {
    groups
        .iter()
        .map(|group| StaffRole::from(&group.role))
        .any(|role| config.general.factors.staff.second_factor_roles.contains(&role))
}

pub(crate) fn operators_need_factor(config: &RealmConfig) -> bool {
    config.general.factors.staff.second_factor_roles.contains(&StaffRole::Helpdesk)
}

/// The groups whose members may use a site. Operators of any single policy may use the Helpdesk site.
pub(super) fn groups_of(config: &RealmConfig, site: Site) -> Vec<RoleScope> {
    match site {
        Site::Admin => config.administrators.iter().map(AdministratorGroup::members).collect(),
        Site::Helpdesk => {
            let of_policies = config.policies.iter().flat_map(|policy| &policy.helpdesk.groups);
            config.helpdesk.iter().chain(of_policies).cloned().collect()
        }
        Site::SelfService => Vec::new(),
    }
}

/// Whether an issuer's claim stands for this group, which then need not exist in the directory.
pub(super) fn is_claimable(config: &RealmConfig, role: &RoleScope) -> bool {
    let issuers = config.general.factors.issuers.iter().filter(|issuer| issuer.groups_claim.is_some());
    issuers
        .flat_map(|issuer| &issuer.groups)
        .any(|claimed| claimed.connection == role.connection && claimed.group.is_same(&role.group))
}

/// The connection through which a user is in one of these groups. A group that no longer exists gives no role, and is no error.
async fn match_in<'w>(
    scopes: &[RoleScope],
    matches: &'w DirectoryMatches,
) -> Result<Option<&'w DirectoryMatch>, DirectoryError> {
    for matched in matches.iter() {
        let ScopeMemberships { to, unproven, .. } = membership(scopes, matched).await?;
        if to.iter().any(|group| !unproven.contains(group)) {
            return Ok(Some(matched));
        }
    }
    Ok(None)
}

/// Whether a user is in one of the denied groups. A denied group that no longer exists keeps everybody out, since its members are unknown.
async fn is_kept_out(denied: &[RoleScope], matches: &DirectoryMatches) -> Result<bool, DirectoryError> {
    for matched in matches.iter() {
        let ScopeMemberships { to, gone, .. } = membership(denied, matched).await?;
        if !to.is_empty() || !gone.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The groups that a user is in, among those of this connection's domain.
async fn membership(
    scopes: &[RoleScope],
    matched: &DirectoryMatch,
) -> Result<ScopeMemberships, DirectoryError> {
    let own = |scope: &&RoleScope| scope.connection == matched.record.user.connection;
    let mut groups: Vec<_> = scopes.iter().filter(own).map(|scope| scope.group.clone()).collect();
    groups.sort();
    groups.dedup();
    if groups.is_empty() {
        return Ok(ScopeMemberships::default());
    }
    let belonging = matched.directory.belonging(&matched.record, &groups, &[]).await?;
    for group in &belonging.gone {
        tracing::warn!(%group, "a group that a role names does not exist");
    }
    Ok(belonging)
}
