//! The one decision about a user's standing (ordinary, staff, protected or an access account) and about the policy that serves them.
//!
//! Invariants: only [`StandingFacts`] creates a [`UserStanding`]; no ticket opens and no run changes a method without one; it is never stored, so
//! each request that changes something asks again.

pub mod claims;

use super::other_domains::ForeignStanding;
use super::roles::{is_claimable, operators_need_factor, roles_need_factor, site_groups};
use super::{DirectoryMatch, DirectoryMatches, find_by_ref, objects};
use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::UserRef;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{RoleScope, ScopeDecision, ScopeMemberships, ScopePart};
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethods, Factor, ProofRequirement};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};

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
        self.needs_second_factor && config.general.factors.staff.limits_passcodes()
    }

    /// The factors of which this user's sign-in needs one.
    pub(crate) fn second_factors(self, config: &RealmConfig) -> &[Factor] {
        if self.needs_second_factor { &config.general.factors.staff.second_factors } else { &[] }
    }
}

/// What one policy decides about a user, and through which connection.
pub struct PolicyDecision<'c, 'm, M = DirectoryMatch> {
    pub policy: &'c ManagementPolicy,
    pub matched: &'m M,
    pub scope: ScopeDecision,
    /// Why the policy is passed over, although its scope may admit the user.
    pub skip_reason: Option<SkipReason>,
}

impl<M> PolicyDecision<'_, '_, M> {
    /// Whether no later policy may serve the user.
    pub(crate) fn is_final(&self) -> bool {
        self.skip_reason.is_none()
            && !matches!(self.scope, ScopeDecision::Denied(_) | ScopeDecision::NotNamed)
    }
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
        first_allowing_policy(self.decisions.iter().filter(|decision| decision.is_final()))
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
            ScopeDecision::Protected(_) | ScopeDecision::InNamesake(_) => return Ok(None),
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
    let facts = read_facts(config, matches).await?;
    let standing = facts.standing(config);
    Ok(UserAssessment { standing, decisions: facts.decide_policies(config, standing) })
}

/// The stricter requirement of these methods, if it applies.
pub async fn privileged_requirement(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    methods: &AuthenticationMethods,
) -> Result<Option<ProofRequirement>, DirectoryError> {
    let Some(privileged) = &methods.privileged else { return Ok(None) };
    let requirement = methods.needs.combine(privileged.needs);
    let Some(matches) = find_by_ref(ports, config, user).await? else { return Ok(Some(requirement)) };
    let facts = read_facts(config, &matches).await?;
    Ok(facts.needs_more(config, facts.standing(config), methods).then_some(requirement))
}

/// Whether the user may be privileged, or is in a group of which this policy asks more. No contact or voucher serves them.
pub(crate) async fn counts_as_privileged(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    matches: &DirectoryMatches,
) -> Result<bool, DirectoryError> {
    let facts = read_facts(config, matches).await?;
    let standing = facts.standing(config);
    let needs_more = |step: &Activity| matches!(step, Activity::AuthenticationMethods(methods) if facts.needs_more(config, standing, methods));
    Ok(standing.may_be_privileged()
        || policy.activities_and_list().iter().map(|step| &**step).any(needs_more))
}

/// The groups with a role on either site.
pub(crate) fn staff_groups(config: &RealmConfig) -> Vec<RoleScope> {
    [site_groups(config, Site::Admin), site_groups(config, Site::Helpdesk)].concat()
}

/// Whether a policy serves staff whom `admits` places in its scope. For notices, which cannot ask the directory.
pub(crate) fn serves_staff(config: &RealmConfig, admits: impl Fn(&ManagementPolicy) -> bool) -> bool {
    let mut admitting = config.policies.iter().filter(|policy| admits(policy)).enumerate();
    admitting.any(|(skipped, policy)| skip_for_privileged(config, policy, skipped > 0).is_none())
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

/// The facts on which a user's standing and policy rest, from a lookup or from a listing. `M` is the user as one connection shows them.
pub(crate) struct StandingFacts<'m, M> {
    first: &'m M,
    by_connection: Vec<(ConnectionId, &'m M, ScopeMemberships)>,
    claimed_groups: &'m [RoleScope],
    is_access_account: bool,
    /// The policies that have served this user since before the upgrade, protected or not.
    pub(crate) excepting_policies: Vec<PolicyId>,
    foreign: ForeignStanding,
}

async fn read_facts<'m>(
    config: &RealmConfig,
    matches: &'m DirectoryMatches,
) -> Result<StandingFacts<'m, DirectoryMatch>, DirectoryError> {
    let mut facts =
        StandingFacts::new(&matches.first, &matches.claimed_groups, matches.is_access_account(config));
    facts.excepting_policies.clone_from(&matches.excepting_policies);
    for matched in matches.iter() {
        let connection = matched.record.user.connection;
        let (groups, ous) = objects::configured_names(config, connection);
        let [groups, ous] = [groups, ous].map(Vec::from_iter);
        let memberships =
            objects::read_memberships(&matches.state, &*matched.directory, &matched.record, &groups, &ous)
                .await?;
        facts.add(config, connection, matched, memberships);
    }
    facts.foreign = matches.other_domains.standing(config, &matches.first).await?;
    Ok(facts)
}

impl<'m, M> StandingFacts<'m, M> {
    pub(crate) fn new(first: &'m M, claimed_groups: &'m [RoleScope], is_access_account: bool) -> Self {
        Self {
            first,
            by_connection: Vec::new(),
            claimed_groups,
            is_access_account,
            excepting_policies: Vec::new(),
            foreign: ForeignStanding::default(),
        }
    }

    pub(crate) fn add(
        &mut self,
        config: &RealmConfig,
        connection: ConnectionId,
        matched: &'m M,
        mut memberships: ScopeMemberships,
    ) {
        let ldaps = config.connection(connection).and_then(DomainConnection::ldaps);
        memberships.is_protected |= ldaps
            .into_iter()
            .flat_map(|ldaps| &ldaps.protected_groups)
            .any(|group| memberships.restricting().contains(group) || memberships.not_found.contains(group));
        self.by_connection.push((connection, matched, memberships));
    }

    /// Whether the stricter requirement of these methods applies. It does unless the directory shows that the user is not privileged.
    pub(crate) fn needs_more(
        &self,
        config: &RealmConfig,
        standing: UserStanding,
        methods: &AuthenticationMethods,
    ) -> bool {
        methods.privileged.as_ref().is_some_and(|privileged| {
            // A later policy may have been chosen only because this requirement demands a factor.
            standing.is_privileged()
                || (standing.is_unknown() && self.skips_first_policy(config, standing))
                || privileged.groups.iter().any(|group| self.contains(group) || self.is_missing(group))
        })
    }

    pub(crate) fn memberships_in(&self, connection: ConnectionId) -> Option<&ScopeMemberships> {
        self.by_connection.iter().find(|(id, ..)| *id == connection).map(|(.., memberships)| memberships)
    }

    /// A membership that is too weak to give a role still protects.
    fn contains(&self, group: &RoleScope) -> bool {
        // By name alone, so that a claim outlives a connection that is created again.
        let is_claimed = self.claimed_groups.iter().any(|claimed| claimed.group.is_same(&group.group));
        self.memberships_in(group.connection)
            .is_some_and(|memberships| memberships.restricting().contains(&group.group))
            || (is_claimed && !planted::is_active(PlantedBug::IgnoreClaimedRoles))
    }

    /// Only such a membership lifts a protection.
    fn is_proven_member(&self, group: &RoleScope) -> bool {
        self.memberships_in(group.connection).is_some_and(|memberships| {
            memberships.member_of.contains(&group.group) && !memberships.unproven.contains(&group.group)
        })
    }

    fn is_missing(&self, group: &RoleScope) -> bool {
        self.memberships_in(group.connection)
            .is_some_and(|memberships| memberships.not_found.contains(&group.group))
    }

    pub(crate) fn standing(&self, config: &RealmConfig) -> UserStanding {
        let admin_groups: Vec<_> =
            config.administrators.iter().filter(|group| self.contains(&group.members())).collect();
        let is_operator = site_groups(config, Site::Helpdesk).iter().any(|group| self.contains(group));
        UserStanding {
            is_staff: is_operator || !admin_groups.is_empty() || self.foreign.is_staff,
            is_protected: self.foreign.is_protected
                || self.by_connection.iter().any(|(.., memberships)| memberships.is_protected),
            is_access_account: self.is_access_account,
            is_admin_group_missing: site_groups(config, Site::Admin)
                .iter()
                .any(|group| self.is_missing(group) && !is_claimable(config, group)),
            needs_second_factor: roles_need_factor(config, &admin_groups)
                || (is_operator && operators_need_factor(config)),
        }
    }

    pub(crate) fn decide_policies<'c>(
        &self,
        config: &'c RealmConfig,
        standing: UserStanding,
    ) -> Vec<PolicyDecision<'c, 'm, M>> {
        let mut decisions = Vec::new();
        let mut follows_delegated = false;
        for policy in &config.policies {
            let mut decision = self.decide_scope(policy);
            let safeguards = &policy.safeguards;
            if let ScopeDecision::Allowed(part) = &decision.scope
                && standing.is_protected
                && safeguards.excludes_protected()
                && !self.excepting_policies.contains(&policy.id)
                && !safeguards.protected_groups.iter().any(|group| self.is_proven_member(group))
            {
                decision.scope = ScopeDecision::Protected(part.clone());
            }
            decision.skip_reason = if !decision.scope.may_admit() {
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
            .find(|decision| decision.scope.may_admit())
            .is_some_and(|decision| decision.skip_reason.is_some())
    }

    /// One scope that allows is enough. Otherwise the strongest decision counts.
    fn decide_scope<'c>(&self, policy: &'c ManagementPolicy) -> PolicyDecision<'c, 'm, M> {
        let mut best =
            PolicyDecision { policy, matched: self.first, scope: ScopeDecision::NotNamed, skip_reason: None };
        for (connection, matched, memberships) in &self.by_connection {
            for scope in policy.scope.iter().filter(|scope| scope.connection == *connection) {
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
        ScopeDecision::Undecided(_) | ScopeDecision::InNamesake(_) => 2,
        ScopeDecision::Allowed(_) | ScopeDecision::Protected(_) => 3,
    }
}
