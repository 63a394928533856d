//! What a change of the configuration would mean for the next password of a group's members. Nothing is changed.

use super::rule_texts;
use crate::app::App;
use crate::error::AppError;
use crate::users::listing::{self, Freshness};
use crate::users::objects::ListedMemberships;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::policy::scope::{ScopeMemberships, UserScope};
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_rules::rule::Rule;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The members who have one policy now and one afterwards.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyChangeEffect {
    pub users: u64,
    /// The names of the policies; `None` where only the domain's rules hold.
    pub before: Option<String>,
    pub after: Option<String>,
    /// The rules that they would have to meet for the first time, and those that they would lose.
    pub added: Vec<String>,
    pub dropped: Vec<String>,
    /// Whether the settings of a rule change although its words stay, such as the words of a dictionary.
    pub differs_in_detail: bool,
}

impl PolicyChangeEffect {
    fn is_unchanged(&self) -> bool {
        self.before == self.after
            && self.added.is_empty()
            && self.dropped.is_empty()
            && !self.differs_in_detail
    }
}

impl fmt::Display for PolicyChangeEffect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let describe = |policy: &Option<String>| {
            policy
                .as_ref()
                .map_or("the domain's rules alone".to_owned(), |name| format!("the rules of {name}"))
        };
        write!(f, "{} {} ", self.users, if self.users == 1 { "user" } else { "users" })?;
        if self.before == self.after {
            write!(f, "would keep {}.", describe(&self.after))?;
        } else {
            write!(f, "would get {} instead of {}.", describe(&self.after), describe(&self.before))?;
        }
        for (label, rules) in [("New", &self.added), ("Dropped", &self.dropped)] {
            if !rules.is_empty() {
                write!(
                    f,
                    " {label}: {}.",
                    rules.iter().map(|rule| rule.trim_end_matches('.')).collect::<Vec<_>>().join("; ")
                )?;
            }
        }
        if self.differs_in_detail {
            f.write_str(" The settings or word lists of a rule change.")
        } else {
            Ok(())
        }
    }
}

/// The effects on the members of a group: changes first, and then by size. `None` if no domain has the group.
pub async fn preview_change(
    app: &App,
    current: &RealmConfig,
    next: &RealmConfig,
    group: &DistinguishedName,
) -> Result<Option<Vec<PolicyChangeEffect>>, AppError> {
    let _permit = app.sources.reserve_user_count()?;
    let mut counts = BTreeMap::<_, u64>::new();
    let mut seen = BTreeSet::new();
    let mut is_found = false;
    for connection in current.user_connections() {
        let directory = app.ports.directories.open(connection.id).await?;
        if !directory.find_missing(std::slice::from_ref(group)).await?.is_empty() {
            continue;
        }
        is_found = true;
        let mut content = listing::configured_content(next, connection.id);
        content.add(listing::configured_content(current, connection.id));
        content.groups.insert(group.clone());
        let listing = listing::get(&app.ports, connection, content, Freshness::Fresh).await?;
        let versions = [current, next].map(|config| (config, ListedMemberships::new(&listing, config)));
        for account in listing.members(group).into_iter().flatten() {
            if seen.insert(current.user_id(&listing.user(account))) {
                let policies = versions
                    .each_ref()
                    .map(|(config, view)| effective_policy(config, connection.id, &view.of(account)));
                *counts.entry(policies).or_default() += 1;
            }
        }
    }
    let mut effects: Vec<_> = counts
        .into_iter()
        .map(|([before, after], users)| compare_policies(users, (current, before), (next, after)))
        .collect();
    effects.sort_by_key(|effect| (effect.is_unchanged(), std::cmp::Reverse(effect.users)));
    Ok(is_found.then_some(effects))
}

fn scopes_in<'p>(
    config: &RealmConfig,
    policy: &'p ManagementPolicy,
    connection: ConnectionId,
) -> impl Iterator<Item = &'p UserScope> {
    policy.scope.iter().filter(move |scope| config.is_same_domain(scope.connection, connection))
}

fn effective_policy(
    config: &RealmConfig,
    connection: ConnectionId,
    user: &ScopeMemberships,
) -> Option<PolicyId> {
    let decides = |policy: &&ManagementPolicy| {
        scopes_in(config, policy, connection).any(|scope| scope.decide(user).may_admit())
    };
    let password_policy =
        config.password_policies_of(connection, &user.restricting()).enforced.map(|policy| policy.id);
    password_policy.or_else(|| config.policies.iter().find(decides).map(|policy| policy.id))
}

type PolicyInConfig<'c> = (&'c RealmConfig, Option<PolicyId>);

fn compare_policies(users: u64, before: PolicyInConfig<'_>, after: PolicyInConfig<'_>) -> PolicyChangeEffect {
    let policy = |(config, id): PolicyInConfig<'_>| {
        let password_policy =
            config.general.passwords.policies.iter().find(|policy| Some(policy.id) == id).cloned();
        password_policy.or_else(|| Some(config.policy(id?)?.password_policy()))
    };
    let lists_differ = before.0.general.passwords.word_lists != after.0.general.passwords.word_lists;
    let before = policy(before);
    let after = policy(after);
    let [old, new] =
        [&before, &after].map(|policy| policy.as_ref().map(rule_texts::describe_policy).unwrap_or_default());
    let only_in = |lines: &[String], other: &[String]| {
        lines.iter().filter(|line| !other.contains(line)).cloned().collect()
    };
    let rules = |policy: &Option<PasswordPolicy>| {
        policy.iter().flat_map(PasswordPolicy::iter_rules).cloned().collect::<Vec<_>>()
    };
    let has_dictionary = rules(&after).iter().any(|rule| matches!(rule, Rule::Dictionary(_)));
    PolicyChangeEffect {
        users,
        added: only_in(&new, &old),
        dropped: only_in(&old, &new),
        differs_in_detail: old == new && rules(&before) != rules(&after) || lists_differ && has_dictionary,
        before: before.map(|policy| policy.name),
        after: after.map(|policy| policy.name),
    }
}
