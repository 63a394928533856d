//! Compares the ways into each user's account before and after a change, whichever policies serve them.

use super::routing::{AssignmentSearch, PolicyAssignment};
use super::user_class::{ClassTraits, UserClass};
use super::{AttackPath, AttackPathAnalysis};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;

const TOO_COMPLEX_WARNING: &str = "The scopes have too many combinations, so it is unknown whether users move to a weaker policy. Check some users with passquorum policy explain.";

/// Warns of new ways in that take no more than a user's weakest one before: once for each policy and kind of account.
#[must_use]
pub fn warnings(
    present: &RealmConfig,
    next: &RealmConfig,
    level: FeatureLevel,
    now: Timestamp,
) -> Vec<String> {
    let mut old_analysis = AttackPathAnalysis::new(present, level, now);
    let mut new_analysis = AttackPathAnalysis::new(next, level, now);
    let mut search = AssignmentSearch::default();
    let mut warned = BTreeSet::new();
    let mut warnings = removed_protected_groups(present, next);
    let mut is_complete = true;
    for class in &distinct_classes(present, next) {
        for transition in PolicyTransition::candidates(present, next, class) {
            for has_factor in [false, true] {
                let key = (transition.policy.id, transition.is_of_staff(), has_factor);
                if warned.contains(&key) {
                    continue;
                }
                let old_ways = placed_ways(&mut old_analysis, transition.before, class, has_factor);
                let new_ways = placed_ways(&mut new_analysis, transition.after, class, has_factor);
                let Some(way) = new_ways.iter().find(|way| transition.is_weaker(way, &old_ways)) else {
                    continue;
                };
                let is_possible = search.finds(class, &[transition.after, transition.before]);
                is_complete &= is_possible.is_some();
                if is_possible.unwrap_or_else(|| transition.keeps_policy()) {
                    warned.insert(key);
                    warnings.push(transition.describe(way, has_factor));
                }
            }
        }
    }
    warnings.extend((!is_complete).then(|| TOO_COMPLEX_WARNING.to_owned()));
    warnings
}

/// The analysis cannot see these: the members leave the class of protected accounts.
fn removed_protected_groups(present: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut warnings = Vec::new();
    for connection in &next.connections {
        let Some(before) = present.connection(connection.id).and_then(DomainConnection::ldaps) else {
            continue;
        };
        let Some(after) = connection.ldaps() else { continue };
        let removed = before
            .protected_groups
            .iter()
            .filter(|group| !after.protected_groups.iter().any(|kept| kept.is_same(group)));
        warnings.extend(removed.map(|group| {
            format!(
                "The connection {} no longer protects the members of {group}. Policies, operators and connected systems may treat them as ordinary users.",
                connection.alias
            )
        }));
    }
    warnings
}

/// Whether the change can move an ordinary user from one policy to another.
pub(crate) fn moves_users(
    present: &RealmConfig,
    from: &ManagementPolicy,
    next: &RealmConfig,
    to: &ManagementPolicy,
) -> bool {
    let traits = ClassTraits::default();
    let before = PolicyAssignment { config: present, policy: Some(from), traits };
    let after = PolicyAssignment { config: next, policy: Some(to), traits };
    !keeps_scopes(before, after)
        && AssignmentSearch::default().finds(&UserClass::default(), &[after, before]).unwrap_or(true)
}

/// Users of one class, with the policy that serves them before a change and the one after it.
struct PolicyTransition<'c> {
    class: &'c UserClass,
    before: PolicyAssignment<'c>,
    after: PolicyAssignment<'c>,
    /// That of `after`.
    policy: &'c ManagementPolicy,
}

impl<'c> PolicyTransition<'c> {
    /// Those that only a search can rule out. A realm's first policy has nothing to be compared with.
    fn candidates(present: &'c RealmConfig, next: &'c RealmConfig, class: &'c UserClass) -> Vec<Self> {
        let old_traits = class.traits(present);
        let new_traits = class.traits(next);
        let may_fall_through = old_traits.is_privileged != new_traits.is_privileged
            || (new_traits.is_privileged && !keeps_barriers(present, next, class));
        let mut origins: Vec<_> = present.policies.iter().map(Some).collect();
        origins.extend((!present.policies.is_empty()).then_some(None));
        let mut candidates = Vec::new();
        for origin in origins {
            let before = PolicyAssignment { config: present, policy: origin, traits: old_traits };
            if before.is_closed_to(class) {
                continue;
            }
            for policy in &next.policies {
                let after = PolicyAssignment { config: next, policy: Some(policy), traits: new_traits };
                let transition = Self { class, before, after, policy };
                if !after.is_closed_to(class)
                    && (transition.keeps_policy() || may_fall_through || !keeps_scopes(before, after))
                {
                    candidates.push(transition);
                }
            }
        }
        candidates
    }

    fn keeps_policy(&self) -> bool {
        self.before.policy.is_some_and(|origin| origin.id == self.policy.id)
    }

    fn is_of_staff(&self) -> bool {
        self.after.traits.is_privileged && !self.class.is_protected
    }

    fn is_weaker(&self, way: &AttackPath, old_ways: &[AttackPath]) -> bool {
        if self.before.policy.is_none() {
            return way.weak;
        }
        // Not every user has a namesake, so a way through one does not excuse a way of their own.
        old_ways.iter().filter(|old| old.through.is_none() || way.through.is_some()).all(|old| {
            let is_known = old.through.is_some() == way.through.is_some() && old.needs.is_subset(&way.needs);
            !is_known && way.cost() <= old.cost()
        })
    }

    fn describe(&self, way: &AttackPath, has_factor: bool) -> String {
        let name = &self.policy.name;
        let subject = match self.before.policy {
            Some(_) if self.keeps_policy() => format!("The policy {name}"),
            Some(origin) => {
                format!("The protection of users who move from the policy {} to {name}", origin.name)
            }
            None => format!("The protection of users whom the policy {name} begins to serve"),
        };
        let users = match &self.class.group {
            _ if self.is_of_staff() => "staff".to_owned(),
            _ if self.class.is_protected => "protected accounts".to_owned(),
            Some(group) => format!("members of {}", group.group),
            None => "users".to_owned(),
        };
        let factor = if has_factor { "with a factor" } else { "without a factor" };
        format!("{subject} gets weaker. For {users} {factor}, an attacker needs only {}.", way.words())
    }
}

fn distinct_classes(present: &RealmConfig, next: &RealmConfig) -> Vec<UserClass> {
    let mut classes = Vec::new();
    for class in [present, next].into_iter().flat_map(UserClass::all) {
        if !classes.contains(&class) {
            classes.push(class);
        }
    }
    classes
}

fn placed_ways(
    analysis: &mut AttackPathAnalysis<'_>,
    placement: PolicyAssignment<'_>,
    class: &UserClass,
    has_factor: bool,
) -> Vec<AttackPath> {
    let Some(policy) = placement.policy else { return Vec::new() };
    let traits =
        ClassTraits { is_in_privileged_group: class.is_in_privileged_group(policy), ..placement.traits };
    analysis.class_ways(policy, traits, has_factor)
}

/// Whether the two policies keep their scopes and their order. No ordinary user then moves between them.
fn keeps_scopes<'c>(before: PolicyAssignment<'c>, after: PolicyAssignment<'c>) -> bool {
    let ids = [before, after].map(|placement| placement.policy.map(|policy| policy.id));
    let scopes = |config: &'c RealmConfig| {
        config
            .policies
            .iter()
            .filter(move |policy| ids.contains(&Some(policy.id)))
            .map(|policy| (policy.id, &policy.scope))
    };
    scopes(before.config).eq(scopes(after.config))
}

/// Whether the same policies as before pass over or exclude the privileged users of this class.
fn keeps_barriers(present: &RealmConfig, next: &RealmConfig, class: &UserClass) -> bool {
    let delegates =
        |config: &RealmConfig| config.policies.iter().any(|policy| config.is_delegated(policy.id));
    let has_barriers = class.is_protected || delegates(present) || delegates(next);
    let is_unchanged = present.policies.len() == next.policies.len()
        && present.policies.iter().zip(&next.policies).all(|(old, new)| {
            (old.id, &old.scope, &old.safeguards) == (new.id, &new.scope, &new.safeguards)
                && present.is_delegated(old.id) == next.is_delegated(new.id)
                && old.requires_factor_of_staff() == new.requires_factor_of_staff()
        });
    !has_barriers || is_unchanged
}
