//! Judges each user of the listings under one configuration, by the same functions as a lookup of one user.

pub mod live_count;
pub(crate) mod losses;
pub mod markers;

use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::{ListedAccount, Listing};
use crate::reset_ability::ResetAbility;
use crate::reset_ability::facts::ResetFacts;
use crate::reset_ability::rules::ResetRules;
use crate::users;
use crate::users::directory_number::NumberTrust;
use crate::users::listing::{self, Freshness};
use crate::users::objects::ListedMemberships;
use crate::users::standing::{PolicyDecision, StandingFacts, UserStanding};
use futures::future::join_all;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{RoleScope, ScopeDecision, ScopeMemberships, UserScope};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use std::sync::Arc;

/// Other work gets its turn after this many users.
const USERS_PER_TURN: usize = 500;

pub(crate) struct UserSurvey<'c> {
    pub(crate) config: &'c RealmConfig,
    pub(crate) listings: Vec<Arc<Listing>>,
    /// The connections that could not be listed.
    pub(crate) left_out: Vec<(&'c DomainConnection, DirectoryError)>,
    /// It passes only these users.
    only: Option<Vec<ObjectGuid>>,
}

/// A user as the connection of their policy shows them, or else the first.
pub(crate) struct SurveyedUser<'s> {
    pub(crate) listing: &'s Listing,
    pub(crate) account: &'s ListedAccount,
    pub(crate) subject: KeyedHash,
    pub(crate) memberships: &'s ScopeMemberships,
    pub(crate) standing: UserStanding,
    /// None if no policy serves the user.
    pub(crate) reset: Option<SurveyedReset<'s>>,
    /// Whether that is because the policy excludes protected accounts.
    pub(crate) is_excluded: bool,
    /// The memberships through any connection that shows the user.
    memberships_in: &'s dyn Fn(ConnectionId) -> Option<&'s ScopeMemberships>,
}

pub(crate) struct SurveyedReset<'s> {
    pub(crate) rules: &'s ResetRules<'s>,
    pub(crate) facts: ResetFacts<'s>,
    pub(crate) ability: ResetAbility,
}

impl<'s> SurveyedUser<'s> {
    pub(crate) fn logon_name(&self) -> String {
        format!("{}\\{}", self.listing.connection.alias, self.account.name())
    }

    pub(crate) fn policy(&self) -> Option<&'s ManagementPolicy> {
        self.reset.as_ref().map(|reset| reset.rules.policy)
    }

    pub(crate) fn is_member(&self, role: &RoleScope) -> bool {
        (self.memberships_in)(role.connection).is_some_and(|found| found.member_of.contains(&role.group))
    }

    pub(crate) fn is_in_scope_of(&self, policy: &ManagementPolicy) -> bool {
        let includes = |scope: &UserScope| {
            (self.memberships_in)(scope.connection).is_some_and(|found| scope.includes(found))
        };
        policy.scope.iter().any(includes)
    }
}

fn served_connections(config: &RealmConfig) -> impl Iterator<Item = &DomainConnection> {
    let scopes = || config.policies.iter().flat_map(|policy| &policy.scope);
    config
        .connections
        .iter()
        .filter(move |connection| scopes().any(|scope| scope.connection == connection.id))
}

impl<'c> UserSurvey<'c> {
    pub(crate) fn new(config: &'c RealmConfig, listings: Vec<Arc<Listing>>) -> Self {
        Self { config, listings, left_out: Vec::new(), only: None }
    }

    /// Of some users, without a wait. None unless each connection of a policy has a recent listing.
    pub(crate) fn at_hand(ports: &Ports, config: &'c RealmConfig, users: Vec<ObjectGuid>) -> Option<Self> {
        let listings: Vec<_> = served_connections(config)
            .map(|connection| listing::at_hand(ports, config, connection))
            .collect();
        Some(Self { only: Some(users), ..Self::new(config, listings.into_iter().collect::<Option<_>>()?) })
    }

    /// Lists the selected connections of the policies, and those through which an earlier policy may serve the same users.
    pub(crate) async fn read(
        ports: &Ports,
        config: &'c RealmConfig,
        is_selected: impl Fn(ConnectionId) -> bool,
        freshness: Freshness,
    ) -> Self {
        let mut connections: Vec<_> = served_connections(config).collect();
        let selected: Vec<_> =
            connections.iter().copied().filter(|connection| is_selected(connection.id)).collect();
        connections.retain(|connection| {
            selected.iter().any(|one| one.id == connection.id || one.may_share_users(connection))
        });
        let mut requests = Vec::new();
        for connection in &connections {
            requests.push(listing::get(
                ports,
                connection,
                listing::configured_content(config, connection.id),
                freshness,
            ));
        }
        let mut survey = Self::new(config, Vec::new());
        for (connection, result) in connections.into_iter().zip(join_all(requests).await) {
            match result {
                Ok(listing) => survey.listings.push(listing),
                Err(error) => survey.left_out.push((connection, error)),
            }
        }
        survey
    }

    /// Fails unless every connection was listed.
    pub(crate) fn require_all(mut self) -> Result<Self, DirectoryError> {
        self.left_out.pop().map_or(Ok(self), |(_, error)| Err(error))
    }

    /// Passes each user once, also if several connections show them, and also closed accounts.
    pub(crate) async fn for_each(
        &self,
        ports: &Ports,
        mut on_user: impl FnMut(SurveyedUser<'_>),
    ) -> Result<(), AppError> {
        let config = self.config;
        let (state, now) = (ports.consensus.local_state(), ports.now());
        let all_rules: Vec<_> =
            config.policies.iter().map(|policy| ResetRules::new(config, policy)).collect();
        let views: Vec<_> = self
            .listings
            .iter()
            .map(|listing| (&**listing, ListedMemberships::new(listing, config)))
            .collect();
        for listing in &self.listings {
            let own = &listing.connection;
            let subjects = users::Subjects::new(ports, own.id);
            let chosen: Option<Vec<_>> = self
                .only
                .as_ref()
                .map(|only| only.iter().filter_map(|guid| listing.find(*guid).cloned()).collect());
            let mut same_directory: Vec<_> = views.iter().collect();
            same_directory.retain(|(other, _)| {
                let other = &other.connection;
                other.id == own.id
                    || (own.may_share_users(other) && config.directory_of(own) == config.directory_of(other))
            });
            for accounts in chosen.as_ref().unwrap_or(&listing.accounts).chunks(USERS_PER_TURN) {
                for account in accounts {
                    let found = same_directory
                        .iter()
                        .filter_map(|(other, view)| Some((*other, &**other.find(account.guid)?, view)));
                    let found: Vec<_> = found.collect();
                    let Some(first) = found.first().filter(|(first, ..)| first.connection.id == own.id)
                    else {
                        continue;
                    };
                    let subject = subjects.of(account.guid)?;
                    let mut facts = StandingFacts::new(
                        first,
                        state.claimed_groups(subject, now),
                        account.is_access_account,
                    );
                    facts.excepting_policies = state.excepting_policies(subject);
                    for matched @ (listing, account, view) in &found {
                        facts.add(config, listing.connection.id, matched, view.of(account));
                    }
                    let standing = facts.standing(config);
                    let decision = facts
                        .decide_policies(config, standing)
                        .into_iter()
                        .zip(&all_rules)
                        .find(|(decision, _)| decision.is_final());
                    let is_excluded = matches!(
                        decision,
                        Some((PolicyDecision { scope: ScopeDecision::Protected(_), .. }, _))
                    );
                    let serving =
                        decision.filter(|(decision, _)| matches!(decision.scope, ScopeDecision::Allowed(_)));
                    let &(listing, account, _) =
                        serving.as_ref().map_or(first, |(decision, _)| decision.matched);
                    let reset = serving.map(|(_, rules)| {
                        let needs_more = |step: &_| facts.needs_more(config, standing, step);
                        let numbers =
                            NumberTrust { ports, state: &state, subject, writable: &listing.writable };
                        let facts = ResetFacts::from_listing(&state, rules, account, &numbers, needs_more);
                        SurveyedReset { rules, ability: rules.judge(&state, &facts), facts }
                    });
                    if let Some(memberships) = facts.memberships_in(listing.connection.id) {
                        let memberships_in = &|connection| facts.memberships_in(connection);
                        on_user(SurveyedUser {
                            listing,
                            account,
                            subject,
                            memberships,
                            standing,
                            reset,
                            is_excluded,
                            memberships_in,
                        });
                    }
                }
                tokio::task::yield_now().await;
            }
        }
        Ok(())
    }
}
