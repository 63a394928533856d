//! The one decision about a user's standing (ordinary, staff, protected or an access account) and about the policy that serves them.
//!
//! Invariants: only [`assess`] creates a [`UserStanding`]; no ticket opens and no run changes a method without one; it is never stored, so
//! each request that changes something asks again.

pub mod claims;

use super::other_domains::ForeignStanding;
use super::roles::{is_claimable, operators_need_factor, roles_need_factor, site_groups};
use super::{DirectoryMatch, DirectoryMatches, find_by_ref, objects, unique_names};
use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::UserRef;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{RoleScope, ScopeDecision, ScopeMemberships, ScopePart};
use passquorum_domain::policy::workflow::{AuthenticationMethods, Factor, ProofRequirement};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::audit::Site;

/// What sets a user apart from ordinary users. Several of these may hold.
#[derive(Debug, Clone, Copy)]
pub struct UserStanding {
    is_staff: bool,
    is_protected: bool,
    is_access_account: bool,
    is_admin_group_missing: bool,
    needs_second_factor: bool,
}

impl UserStanding {
    /// Whether the directory or an issuer's claim puts the user into a group with a role.
    #[must_use]
    pub fn is_staff(self) -> bool {
        self.is_staff
    }

    #[must_use]
    pub fn is_protected(self) -> bool {
        self.is_protected
    }

    #[must_use]
    pub fn is_access_account(self) -> bool {
        self.is_access_account
    }

    /// Whether the account is beyond the reach of operators, policy administrators, links and connected systems.
    #[must_use]
    pub fn is_privileged(self) -> bool {
        self.is_staff || self.is_protected || self.is_access_account
    }

    /// Whether the user looks ordinary, but may be in a group of administrators that the directory cannot find.
    #[must_use]
    pub fn is_unknown(self) -> bool {
        self.is_admin_group_missing && !self.is_privileged()
    }

    /// What operators, their passcodes, links and delegated policies go by.
    #[must_use]
    pub fn may_be_privileged(self) -> bool {
        self.is_privileged() || self.is_admin_group_missing
    }

    /// Whether an administrator's passcode works only at this user's sign-in as staff.
    pub(crate) fn passcode_needs_password(self, config: &RealmConfig) -> bool {
        self.needs_second_factor && config.general.factors.staff.passcode_needs_password
    }

    /// The factors of which this user's sign-in needs one.
    pub(crate) fn second_factors(self, config: &RealmConfig) -> &[Factor] {
        if self.needs_second_factor { &config.general.factors.staff.second_factors } else { &[] }
    }
}

/// What one policy decides about a user, and through which connection.
pub struct PolicyDecision<'c, 'm> {
    pub policy: &'c ManagementPolicy,
    pub matched: &'m DirectoryMatch,
    pub scope: ScopeDecision,
    /// Why the policy is passed over, although its scope may admit the user.
    pub skip_reason: Option<SkipReason>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SkipReason {
    /// Its own administrators could write a workflow that they pass in place of a privileged user.
    Delegated,
    /// It follows such a policy, and resets passwords without a factor.
    RequiresNoFactor,
    /// Wrong passwords would lock the account, and the realm would lose its directory.
    AccessAccount,
}

/// The policy that serves a user.
pub struct ServingPolicy<'c, 'm> {
    pub policy: &'c ManagementPolicy,
    pub matched: &'m DirectoryMatch,
    pub admitted_by: ScopePart,
}

pub struct UserAssessment<'c, 'm> {
    pub standing: UserStanding,
    /// In the order of the policies.
    pub decisions: Vec<PolicyDecision<'c, 'm>>,
}

impl<'c, 'm> UserAssessment<'c, 'm> {
    pub fn serving_policy(&self) -> Result<Option<ServingPolicy<'c, 'm>>, DirectoryError> {
        first_allowing_policy(self.decisions.iter().filter(|decision| decision.skip_reason.is_none()))
    }

    /// The serving policy, or else one that only the user's standing rules out. It may warn the user, and changes nothing for them.
    pub(crate) fn covering_policy(&self) -> Result<Option<ServingPolicy<'c, 'm>>, DirectoryError> {
        self.serving_policy()?
            .map_or_else(|| first_allowing_policy(self.decisions.iter()), |serving| Ok(Some(serving)))
    }

    /// Why no policy serves a user whom a scope admits.
    #[must_use]
    pub fn skip_reason(&self) -> Option<SkipReason> {
        self.decisions.iter().find_map(|decision| decision.skip_reason)
    }
}

fn first_allowing_policy<'a, 'c: 'a, 'm: 'a>(
    decisions: impl Iterator<Item = &'a PolicyDecision<'c, 'm>>,
) -> Result<Option<ServingPolicy<'c, 'm>>, DirectoryError> {
    for &PolicyDecision { policy, matched, ref scope, .. } in decisions {
        match scope {
            ScopeDecision::Allowed(part) => {
                return Ok(Some(ServingPolicy { policy, matched, admitted_by: part.clone() }));
            }
            ScopeDecision::Protected(_) => return Ok(None),
            // Do not go on to a later policy: it may demand weaker proofs than this one.
            ScopeDecision::Undecided(part) => {
                tracing::error!(
                    policy = policy.name, %part,
                    "the scope of a policy names a group or OU that does not exist; correct the scope"
                );
                return Err(DirectoryError {
                    dc: matched.record.user.dc.clone(),
                    operation: "read scope",
                    reason: DirectoryErrorKind::NotFound,
                    ad_code: None,
                    retry: RetrySafety::Pointless,
                });
            }
            ScopeDecision::Denied(_) | ScopeDecision::NotNamed => {}
        }
    }
    Ok(None)
}

/// Decides a user's standing and policy. It asks each connection that shows them, and the other domains.
pub async fn assess<'c, 'm>(
    config: &'c RealmConfig,
    matches: &'m DirectoryMatches,
) -> Result<UserAssessment<'c, 'm>, DirectoryError> {
    let memberships = MembershipsByConnection::read(config, matches, &[]).await?;
    let standing = memberships.standing(config);
    Ok(UserAssessment { standing, decisions: memberships.decide_policies(config, standing) })
}

/// The stricter requirement of these methods. It applies unless the directory shows that the user is not privileged.
pub async fn privileged_requirement(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    methods: &AuthenticationMethods,
) -> Result<Option<ProofRequirement>, DirectoryError> {
    let Some(privileged) = &methods.privileged else { return Ok(None) };
    let requirement = methods.needs.combine(privileged.needs);
    let Some(matches) = find_by_ref(ports, config, user).await? else { return Ok(Some(requirement)) };
    let memberships = MembershipsByConnection::read(config, &matches, &privileged.groups).await?;
    let standing = memberships.standing(config);
    // A later policy may have been chosen only because this requirement demands a factor.
    let applies = standing.is_privileged()
        || (standing.is_unknown() && memberships.skips_first_policy(config, standing))
        || privileged.groups.iter().any(|group| memberships.contains(group) || memberships.is_missing(group));
    Ok(applies.then_some(requirement))
}

/// The groups with a role on either site.
pub(crate) fn staff_groups(config: &RealmConfig) -> Vec<RoleScope> {
    [site_groups(config, Site::Admin), site_groups(config, Site::Helpdesk)].concat()
}

pub(crate) fn is_among(group: &RoleScope, groups: &[RoleScope]) -> bool {
    groups.iter().any(|other| other.connection == group.connection && other.group.is_same(&group.group))
}

/// The index of the serving policy, for counts and notices, which cannot ask the directory about each user.
pub(crate) fn find_policy_index(
    config: &RealmConfig,
    is_staff: bool,
    admits: impl Fn(&ManagementPolicy) -> bool,
) -> Option<usize> {
    let mut follows_delegated = false;
    for (index, policy) in config.policies.iter().enumerate().filter(|(_, policy)| admits(policy)) {
        if !is_staff || skip_for_privileged(config, policy, follows_delegated).is_none() {
            return Some(index);
        }
        follows_delegated = true;
    }
    None
}

fn skip_for_privileged(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    follows_delegated: bool,
) -> Option<SkipReason> {
    if config.is_delegated(policy.id) {
        return Some(SkipReason::Delegated);
    }
    (follows_delegated && !policy.requires_factor_of_staff()).then_some(SkipReason::RequiresNoFactor)
}

/// A user's groups and OUs among those that the configuration names.
struct MembershipsByConnection<'m> {
    matches: &'m DirectoryMatches,
    by_connection: Vec<(&'m DirectoryMatch, ScopeMemberships)>,
    foreign: ForeignStanding,
}

impl<'m> MembershipsByConnection<'m> {
    async fn read(
        config: &RealmConfig,
        matches: &'m DirectoryMatches,
        extra_groups: &[RoleScope],
    ) -> Result<Self, DirectoryError> {
        let mut role_groups = staff_groups(config);
        role_groups.extend_from_slice(extra_groups);
        role_groups
            .extend(config.policies.iter().flat_map(|policy| policy.safeguards.protected_groups.clone()));
        let mut by_connection = Vec::new();
        for matched in matches.iter() {
            let connection = matched.record.user.connection;
            let scopes = config.policies.iter().flat_map(|policy| &policy.scope);
            let scopes: Vec<_> = scopes.filter(|scope| scope.connection == connection).collect();
            let connection_groups =
                role_groups.iter().filter(|scope| scope.connection == connection).map(|scope| &scope.group);
            let ldaps = config.connection(connection).and_then(DomainConnection::ldaps);
            let protected = ldaps.map(|ldaps| ldaps.protected_groups.as_slice()).unwrap_or_default();
            let groups = unique_names(
                scopes.iter().flat_map(|scope| scope.groups()).chain(connection_groups).chain(protected),
            );
            let ous = unique_names(scopes.iter().flat_map(|scope| scope.ous()));
            let known = matches.state.known_objects(connection);
            let mut memberships =
                objects::read_memberships(&known, &*matched.directory, &matched.record, &groups, &ous)
                    .await?;
            let restricting = memberships.restricting();
            memberships.is_protected |= protected
                .iter()
                .any(|group| restricting.contains(group) || memberships.not_found.contains(group));
            by_connection.push((matched, memberships));
        }
        let foreign = matches.other_domains.standing(config, &matches.first).await?;
        Ok(Self { matches, by_connection, foreign })
    }

    fn memberships_for(&self, group: &RoleScope) -> Option<&ScopeMemberships> {
        let found =
            self.by_connection.iter().find(|(matched, _)| matched.record.user.connection == group.connection);
        found.map(|(_, memberships)| memberships)
    }

    /// A membership that is too weak to give a role still protects.
    fn contains(&self, group: &RoleScope) -> bool {
        // By name alone, so that a claim outlives a connection that is created again.
        let is_claimed =
            self.matches.claimed_groups.iter().any(|claimed| claimed.group.is_same(&group.group));
        self.memberships_for(group)
            .is_some_and(|memberships| memberships.restricting().contains(&group.group))
            || (is_claimed && !planted::is_active(PlantedBug::IgnoreClaimedRoles))
    }

    /// Only such a membership lifts a protection.
    fn is_proven_member(&self, group: &RoleScope) -> bool {
        self.memberships_for(group).is_some_and(|memberships| {
            memberships.member_of.contains(&group.group) && !memberships.unproven.contains(&group.group)
        })
    }

    fn is_missing(&self, group: &RoleScope) -> bool {
        self.memberships_for(group).is_some_and(|memberships| memberships.not_found.contains(&group.group))
    }

    fn standing(&self, config: &RealmConfig) -> UserStanding {
        let admin_groups: Vec<_> =
            config.administrators.iter().filter(|group| self.contains(&group.members())).collect();
        let is_operator = site_groups(config, Site::Helpdesk).iter().any(|group| self.contains(group));
        UserStanding {
            is_staff: is_operator || !admin_groups.is_empty() || self.foreign.is_staff,
            is_protected: self.foreign.is_protected
                || self.by_connection.iter().any(|(_, memberships)| memberships.is_protected),
            is_access_account: self.matches.is_access_account(config),
            is_admin_group_missing: site_groups(config, Site::Admin)
                .iter()
                .any(|group| self.is_missing(group) && !is_claimable(config, group)),
            needs_second_factor: roles_need_factor(config, &admin_groups)
                || (is_operator && operators_need_factor(config)),
        }
    }

    fn decide_policies<'c>(
        &self,
        config: &'c RealmConfig,
        standing: UserStanding,
    ) -> Vec<PolicyDecision<'c, 'm>> {
        let mut decisions = Vec::new();
        let mut follows_delegated = false;
        for policy in &config.policies {
            let mut decision = self.decide_scope(policy);
            let safeguards = &policy.safeguards;
            if let ScopeDecision::Allowed(part) = &decision.scope
                && standing.is_protected
                && safeguards.exclude_protected
                && !safeguards.protected_groups.iter().any(|group| self.is_proven_member(group))
            {
                decision.scope = ScopeDecision::Protected(part.clone());
            }
            let may_serve = matches!(decision.scope, ScopeDecision::Allowed(_) | ScopeDecision::Undecided(_));
            decision.skip_reason = if !may_serve {
                None
            } else if standing.is_access_account {
                Some(SkipReason::AccessAccount)
            } else if standing.may_be_privileged() {
                skip_for_privileged(config, policy, follows_delegated)
            } else {
                None
            };
            follows_delegated |= decision.skip_reason == Some(SkipReason::Delegated);
            decisions.push(decision);
        }
        decisions
    }

    fn skips_first_policy(&self, config: &RealmConfig, standing: UserStanding) -> bool {
        self.decide_policies(config, standing)
            .into_iter()
            .find(|decision| {
                matches!(decision.scope, ScopeDecision::Allowed(_) | ScopeDecision::Undecided(_))
            })
            .is_some_and(|decision| decision.skip_reason.is_some())
    }

    /// One scope that allows is enough. Otherwise the strongest decision counts.
    fn decide_scope<'c>(&self, policy: &'c ManagementPolicy) -> PolicyDecision<'c, 'm> {
        let mut best = PolicyDecision {
            policy,
            matched: &self.matches.first,
            scope: ScopeDecision::NotNamed,
            skip_reason: None,
        };
        for (matched, memberships) in &self.by_connection {
            for scope in
                policy.scope.iter().filter(|scope| scope.connection == matched.record.user.connection)
            {
                let decision = scope.decide(memberships);
                if precedence(&decision) > precedence(&best.scope) {
                    best.matched = matched;
                    best.scope = decision;
                }
            }
        }
        best
    }
}

fn precedence(decision: &ScopeDecision) -> u8 {
    match decision {
        ScopeDecision::NotNamed => 0,
        ScopeDecision::Denied(_) => 1,
        ScopeDecision::Undecided(_) => 2,
        ScopeDecision::Allowed(_) | ScopeDecision::Protected(_) => 3,
    }
}
