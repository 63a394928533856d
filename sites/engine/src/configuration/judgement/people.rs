//! Compares each user before and after a change: their reset, their policy and their roles.

mod listings;

use crate::configuration::directory_trial::{FILTER_REMEDY, has_filter};
use crate::configuration::merged_warnings::list_first;
use crate::configuration::role::Role;
use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::ListedAccount;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::reset_ability::rules::has_outside_visitors;
use crate::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use crate::users::roles::is_claimable;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::types::ids::PolicyId;
use std::collections::{BTreeMap, BTreeSet};

const MAX_EXAMPLES: usize = 3;
const NO_ADMINISTRATOR_WARNING: &str = "No administrator with the full role could sign in: the directory shows no enabled member of their groups.";

/// Why a user loses their reset.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LossCause {
    Unserved,
    TooFewMethods,
    InsideOnly,
    NoAddress,
    Protected,
    OtherObstacle,
}

type Names = BTreeSet<String>;

#[derive(Default)]
pub(crate) struct PeopleComparison {
    pub(crate) lost_resets: BTreeMap<LossCause, Names>,
    /// By the policies before and after. Those who lose their reset with their policy are not named again.
    moves: BTreeMap<[Option<PolicyId>; 2], Names>,
    gained_roles: BTreeMap<Role, Names>,
    /// Those who can reset at a location at which they could not.
    gained_resets: Names,
    /// Whether anything at all differs for some user.
    has_effect: bool,
    /// Whole sentences about policies, connections and the full role that are left without users.
    emptied: Vec<String>,
    /// The policies and the full role, if they lose all their users although they name the same ones.
    pub(crate) stranded: Vec<String>,
    /// Why the users are unknown. There is no other result then.
    pub(crate) failures: Vec<String>,
}

/// What a change can alter for an enabled user.
#[derive(Default, PartialEq)]
struct UserOutcome {
    policy: Option<PolicyId>,
    /// Inside and outside, by the rules for outside even if nobody is outside yet: with the user's own methods, and with the work
    /// mailbox too. Either can be lost.
    access: [[bool; 2]; 2],
    obstacle: Option<ResetObstacle>,
    is_excluded: bool,
    roles: BTreeSet<Role>,
}

fn is_usable(account: &ListedAccount) -> bool {
    !account.status.is_closed() && !account.is_access_account
}

impl UserOutcome {
    fn of(user: &SurveyedUser<'_>, roles: BTreeSet<Role>) -> Self {
        let mut outcome = Self { is_excluded: user.is_excluded, roles, ..Self::default() };
        if let Some(SurveyedReset { rules, facts, ability }) = &user.reset {
            outcome.policy = Some(rules.policy.id);
            outcome.obstacle = ability.obstacle;
            outcome.access = [facts, &facts.with_work_mailbox()].map(|facts| {
                [Location::Inside, Location::Outside].map(|location| rules.access(location, facts).is_ready())
            });
        }
        outcome
    }

    fn usable_access(&self) -> [bool; 2] {
        let [_, with_mailbox] = self.access;
        with_mailbox.map(|is_ready| is_ready && self.obstacle.is_none())
    }

    /// `outside` says before and after the change whether anybody is outside.
    fn losses(&self, after: &Self, outside: [bool; 2]) -> Vec<LossCause> {
        let mut changes = self.access.into_iter().zip(after.access).filter(|([inside, _], _)| *inside);
        if self.obstacle.is_some() || changes.clone().next().is_none() {
            return Vec::new();
        }
        let by_methods = if after.is_excluded {
            Some(LossCause::Protected)
        } else if after.policy.is_none() {
            Some(LossCause::Unserved)
        } else if changes.clone().any(|(_, [inside, _])| !inside) {
            Some(LossCause::TooFewMethods)
        } else {
            let starts_outside_rules = outside == [false, true];
            let is_lost = changes.any(|([_, had], [_, has])| !has && (had || starts_outside_rules));
            is_lost.then_some(LossCause::InsideOnly)
        };
        let by_obstacle = after.obstacle.map(|obstacle| match obstacle {
            ResetObstacle::NoNotification => LossCause::NoAddress,
            _ => LossCause::OtherObstacle,
        });
        by_methods.into_iter().chain(by_obstacle).collect()
    }
}

impl PeopleComparison {
    /// Compares user by user, so that those who gain a reset hide none who lose it.
    pub(crate) async fn between(
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
        freshness: Freshness,
    ) -> Self {
        let failures = match listings::read(ports, current, next, freshness).await {
            Ok([before, after]) => match Self::compare(ports, &before, &after).await {
                Ok(comparison) => return comparison,
                Err(error) => vec![error.to_string()],
            },
            Err(failures) => failures,
        };
        Self { failures, ..Self::default() }
    }

    async fn compare(
        ports: &Ports,
        before: &UserSurvey<'_>,
        after: &UserSurvey<'_>,
    ) -> Result<Self, AppError> {
        let (current, next) = (before.config, after.config);
        let state = ports.consensus.local_state();
        let outside = [current, next].map(|config| has_outside_visitors(&state, config));
        let [old_roles, new_roles] = [current, next].map(Role::of_groups);
        let mut users = BTreeMap::new();
        let record = |user: SurveyedUser<'_>| {
            if is_usable(user.account) {
                let outcome = UserOutcome::of(&user, Role::held(current, &old_roles, &user));
                users.insert(user.subject, (user.logon_name(), outcome));
            }
        };
        before.for_each(ports, record).await?;
        let served_before: BTreeSet<_> = users.values().filter_map(|(_, user)| user.policy).collect();
        let had_administrator = users.values().any(|(_, user)| user.roles.contains(&Role::Full));
        let mut comparison = Self::default();
        let (mut served, mut preceded_by) = (BTreeSet::new(), BTreeMap::new());
        let mut has_administrator = false;
        let compare = |user: SurveyedUser<'_>| {
            if !is_usable(user.account) {
                return;
            }
            let outcome = UserOutcome::of(&user, Role::held(next, &new_roles, &user));
            has_administrator |= outcome.roles.contains(&Role::Full);
            if let Some(serving) = user.policy() {
                served.insert(serving.id);
                for policy in next.policies.iter().filter(|policy| !served.contains(&policy.id)) {
                    if !preceded_by.contains_key(&policy.id) && user.is_in_scope_of(policy) {
                        preceded_by.insert(policy.id, serving.name.clone());
                    }
                }
            }
            let (_, old) = users.remove(&user.subject).unwrap_or_default();
            comparison.add_user(current, &user.logon_name(), &old, &outcome, outside);
        };
        after.for_each(ports, compare).await?;
        for (name, old) in users.into_values() {
            comparison.add_user(current, &name, &old, &UserOutcome::default(), outside);
        }
        for policy in next.policies.iter().filter(|policy| !served.contains(&policy.id)) {
            let has_new_scope = current.policy(policy.id).is_none_or(|old| old.scope != policy.scope);
            if served_before.contains(&policy.id) || has_new_scope {
                let predecessor = preceded_by.get(&policy.id);
                comparison.emptied.push(describe_unused(policy, predecessor));
                if !has_new_scope && predecessor.is_none() {
                    comparison.stranded.push(format!("user of the policy {}", policy.name));
                }
            }
        }
        comparison.add_emptied(current, after, had_administrator, has_administrator);
        Ok(comparison)
    }

    fn add_user(
        &mut self,
        current: &RealmConfig,
        name: &str,
        old: &UserOutcome,
        new: &UserOutcome,
        outside: [bool; 2],
    ) {
        let losses = old.losses(new, outside);
        self.has_effect |= old != new;
        if old.usable_access().into_iter().zip(new.usable_access()).any(|(had, has)| has && !had) {
            self.gained_resets.insert(name.to_owned());
        }
        // Former staff may get a policy that passed them over. A realm's first policy replaces nothing.
        let only_loses_role = !old.roles.is_empty() && new.roles.is_empty() && new.policy.is_some();
        let is_named = new.policy.is_none() && !losses.is_empty();
        if old.policy != new.policy && !only_loses_role && !is_named && !current.policies.is_empty() {
            self.moves.entry([old.policy, new.policy]).or_default().insert(name.to_owned());
        }
        for cause in losses {
            self.lost_resets.entry(cause).or_default().insert(name.to_owned());
        }
        for role in Role::gained(current, &old.roles, &new.roles) {
            self.gained_roles.entry(role).or_default().insert(name.to_owned());
        }
    }

    fn add_emptied(
        &mut self,
        current: &RealmConfig,
        after: &UserSurvey<'_>,
        had_administrator: bool,
        has_administrator: bool,
    ) {
        let next = after.config;
        for connection in next.connections.iter().filter(|connection| has_filter(connection)) {
            let listing = after.listings.iter().find(|listing| listing.connection.id == connection.id);
            if listing.is_some_and(|listing| !listing.accounts.iter().any(|account| is_usable(account))) {
                let alias = &connection.alias;
                self.emptied.push(format!("The filters of {alias} leave no enabled user. {FILTER_REMEDY}"));
            }
        }
        let [old_groups, groups] = [current, next]
            .map(|config| Vec::from_iter(config.administrators.iter().filter(|group| group.role.is_full())));
        // The directory does not know to whom an identity provider gives the role.
        let is_unknown = groups.iter().any(|group| is_claimable(next, &group.members()));
        let is_changed = old_groups != groups
            || groups
                .iter()
                .any(|group| current.connection(group.connection) != next.connection(group.connection));
        if is_changed && !has_administrator && !is_unknown {
            self.emptied.push(NO_ADMINISTRATOR_WARNING.to_owned());
            if had_administrator && old_groups == groups {
                self.stranded.push("administrator with the full role".to_owned());
            }
        }
    }

    /// The policies between which users move.
    pub(super) fn moves<'c>(
        &self,
        current: &'c RealmConfig,
        next: &'c RealmConfig,
    ) -> impl Iterator<Item = (&'c ManagementPolicy, &'c ManagementPolicy)> {
        self.moves.keys().filter_map(|[from, to]| Some((current.policy((*from)?)?, next.policy((*to)?)?)))
    }

    pub(super) fn affects_nobody(&self) -> bool {
        !self.has_effect && self.failures.is_empty()
    }

    pub(super) fn describe_gains(&self) -> Option<String> {
        let examples = list_first(&self.gained_resets, MAX_EXAMPLES, ", ");
        match self.gained_resets.len() {
            0 => None,
            1 => Some(format!("1 user can reset where they could not: {examples}.")),
            count => Some(format!("{count} users can reset where they could not: {examples}.")),
        }
    }

    /// The numbers with a few examples, in whole sentences.
    pub(super) fn describe(&self, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
        let mut sentences = Vec::new();
        if !self.failures.is_empty() {
            sentences.push(format!(
                "It is unknown who would lose their reset, change their policy or gain a role. {}.",
                self.failures.join(". ")
            ));
        }
        let mut add = |names: &Names, before: &str, after: &str| {
            let users = if names.len() == 1 { "user" } else { "users" };
            let examples = list_first(names, MAX_EXAMPLES, ", ");
            sentences.push(format!("{}{before} {users} {after}: {examples}.", names.len()));
        };
        for (role, names) in &self.gained_roles {
            add(names, "", &format!("would gain {}", role.describe(next)));
        }
        let is_migrating = next.policies.iter().any(|policy| policy.method_list().questions_until.is_some());
        for (cause, names) in &self.lost_resets {
            let reason = match cause {
                LossCause::Unserved => "because no policy serves them any more",
                LossCause::TooFewMethods if is_migrating => {
                    "their password with what they have registered, once questions have stopped working"
                }
                LossCause::TooFewMethods => "their password with what they have registered",
                LossCause::InsideOnly => "from outside the company network",
                LossCause::NoAddress => "because the required email cannot be sent",
                LossCause::Protected => "because protected accounts are excluded",
                LossCause::OtherObstacle => "because the policy refuses their kind of account",
            };
            add(names, " fewer", &format!("can reset {reason}"));
        }
        for ([from, to], names) in &self.moves {
            let [from, to] = [(current, from), (next, to)].map(|(config, id)| {
                let policy = id.and_then(|id| config.policy(id));
                policy.map_or("no policy".to_owned(), |policy| format!("the policy {}", policy.name))
            });
            add(names, "", &format!("would move from {from} to {to}"));
        }
        sentences.extend_from_slice(&self.emptied);
        sentences
    }
}

fn describe_unused(policy: &ManagementPolicy, preceded_by: Option<&String>) -> String {
    let name = &policy.name;
    match preceded_by {
        Some(other) => format!(
            "The policy {name} would serve nobody, because the policy {other} serves its users. Move it up on the page Policies, or in the list of policies in this realm's tree.toml."
        ),
        None => format!("The policy {name} would serve nobody: its groups and OUs admit no enabled user."),
    }
}
