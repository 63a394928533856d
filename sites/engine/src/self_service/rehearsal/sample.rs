//! The users with whom a node tests resets. It prefers those who can reset, so accounts that never register are left alone.

use crate::error::AppError;
use crate::ports::Ports;
use crate::survey::{SurveyedUser, UserSurvey};
use passquorum_domain::directory::{DistinguishedName, UserRef};
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::scope::{ScopeDecision, UserScope};
use passquorum_domain::projections::findings::reset_policies;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, PolicyId};
use std::collections::{BTreeMap, BTreeSet};

/// Of each policy, and of each OU.
const MAX_USERS: usize = 20;

/// How much a user's reset says about those of the others, the most first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fitness {
    CanReset,
    NeedsWorkMailbox,
    Unregistered,
    /// The account itself is in the way, for example without an address for a required notification.
    Obstructed,
    Privileged,
    /// The policy allows and denies the user.
    Denied,
}

pub(super) struct SampledUser {
    pub(super) user: UserRef,
    pub(super) name: String,
}

/// The fittest users of a group. The order of the hashes mixes accounts that the directory lists together.
#[derive(Default)]
pub(super) struct SampledUsers {
    pub(super) users: BTreeMap<(Fitness, KeyedHash), SampledUser>,
    /// Of the whole group.
    pub(super) size: usize,
}

impl SampledUsers {
    fn add(&mut self, fitness: Fitness, user: &SurveyedUser<'_>) {
        self.size += 1;
        let sampled =
            SampledUser { user: user.listing.user(user.account), name: user.account.name().to_owned() };
        self.users.insert((fitness, user.subject), sampled);
        if self.users.len() > MAX_USERS {
            self.users.pop_last();
        }
    }

    pub(super) fn best(&self) -> Option<Fitness> {
        self.users.keys().next().map(|(fitness, _)| *fitness)
    }
}

/// The users of one OU and policy.
pub(super) type Units = BTreeMap<(DistinguishedName, PolicyId), SampledUsers>;

#[derive(Default)]
pub(super) struct UserSample {
    pub(super) by_policy: BTreeMap<PolicyId, SampledUsers>,
    pub(super) by_unit: BTreeMap<(ConnectionId, Fitness), Units>,
    /// How many users of each policy have a method, but not enough.
    pub(super) with_too_few: BTreeMap<PolicyId, usize>,
}

impl UserSample {
    pub(super) async fn take(ports: &Ports, survey: &UserSurvey<'_>) -> Result<Self, AppError> {
        let scopes = reset_policies(survey.config).flat_map(|policy| {
            policy
                .scope
                .iter()
                .map(|scope| (policy.id, UserScope { denied_groups: Vec::new(), ..scope.clone() }))
        });
        let scopes: Vec<_> = scopes.collect();
        let mut sample = Self::default();
        // A policy that denies everybody must show as a failure, unless another policy serves some of them.
        let mut has_served_users = BTreeSet::new();
        let add = |user: SurveyedUser<'_>| {
            if user.account.status.is_closed() {
                return;
            }
            for (policy, scope) in
                scopes.iter().filter(|(_, scope)| scope.connection == user.listing.connection.id)
            {
                if has_served_users.contains(policy)
                    || matches!(
                        scope.decide(user.memberships),
                        ScopeDecision::Denied(_) | ScopeDecision::NotNamed
                    )
                {
                    continue;
                }
                if user.reset.is_some() {
                    has_served_users.insert(*policy);
                } else if !user.standing.is_privileged() {
                    sample.by_policy.entry(*policy).or_default().add(Fitness::Denied, &user);
                }
            }
            sample.add_served(&user);
        };
        survey.for_each(ports, add).await?;
        for (_, sampled) in
            sample.by_policy.iter_mut().filter(|(policy, _)| has_served_users.contains(*policy))
        {
            sampled.users.retain(|(fitness, _), _| *fitness != Fitness::Denied);
        }
        Ok(sample)
    }

    fn add_served(&mut self, user: &SurveyedUser<'_>) {
        let Some(reset) = &user.reset else { return };
        let (policy, ability) = (reset.rules.policy.id, &reset.ability);
        let fitness = match ability {
            _ if user.standing.is_privileged() => Fitness::Privileged,
            _ if ability.obstacle.is_some() => Fitness::Obstructed,
            _ if ability.can_reset(Location::Inside) => Fitness::CanReset,
            _ if ability.needs_work_mailbox => Fitness::NeedsWorkMailbox,
            _ => Fitness::Unregistered,
        };
        self.by_policy.entry(policy).or_default().add(fitness, user);
        if fitness == Fitness::Unregistered && reset.facts.has_factor() {
            *self.with_too_few.entry(policy).or_default() += 1;
        }
        if let Some(unit) = user.account.dn.parent().filter(|_| fitness <= Fitness::Unregistered) {
            let units = self.by_unit.entry((user.listing.connection.id, fitness)).or_default();
            units.entry((unit, policy)).or_default().add(fitness, user);
        }
    }
}
