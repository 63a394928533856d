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
    current: &RealmConfig,
    next: &RealmConfig,
    level: FeatureLevel,
    now: Timestamp,
) -> Vec<String> {
    let mut old_analysis = AttackPathAnalysis::new(current, level, now);
    let mut new_analysis = AttackPathAnalysis::new(next, level, now);
    let mut search = AssignmentSearch::default();
    let mut warned = BTreeSet::new();
    let mut warnings = removed_protected_groups(current, next);
    let mut is_complete = true;
    for class in &distinct_classes(current, next) {
        for transition in PolicyTransition::candidates(current, next, class) {
            for has_factor in [false, true] {
                let key = (transition.policy.id, transition.is_staff(), has_factor);
                if warned.contains(&key) {
                    continue;
                }
                let old_paths = assignment_paths(&mut old_analysis, transition.before, class, has_factor);
                let new_paths = assignment_paths(&mut new_analysis, transition.after, class, has_factor);
                let Some(path) = new_paths.iter().find(|path| transition.is_weaker(path, &old_paths)) else {
                    continue;
                };
                let is_possible = search.is_satisfiable(class, &[transition.after, transition.before]);
                is_complete &= is_possible.is_some();
                if is_possible.unwrap_or_else(|| transition.keeps_policy()) {
                    warned.insert(key);
                    warnings.push(transition.describe(path, has_factor));
                }
            }
        }
    }
    warnings.extend((!is_complete).then(|| TOO_COMPLEX_WARNING.to_owned()));
    warnings
}

/// The analysis cannot see these: the members leave the class of protected accounts.
fn removed_protected_groups(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut warnings = Vec::new();
    for connection in &next.connections {
        let Some(before) = current.connection(connection.id).and_then(DomainConnection::ldaps) else {
            continue;
        };
        let Some(after) = connection.ldaps() else { continue };
        let removed = before
            .protected_groups
            .iter()
            .filter(|group| !after.protected_groups.iter().any(|other| other.is_same(group)));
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
    current: &RealmConfig,
    from: &ManagementPolicy,
    next: &RealmConfig,
    to: &ManagementPolicy,
) -> bool {
    let traits = ClassTraits::default();
    let before = PolicyAssignment { config: current, policy: Some(from), traits };
    let after = PolicyAssignment { config: next, policy: Some(to), traits };
    !keeps_scopes(before, after)
        && AssignmentSearch::default().is_satisfiable(&UserClass::default(), &[after, before]).unwrap_or(true)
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
    fn candidates(current: &'c RealmConfig, next: &'c RealmConfig, class: &'c UserClass) -> Vec<Self> {
        let old_traits = class.traits(current);
        let new_traits = class.traits(next);
        let may_fall_through = old_traits.is_privileged != new_traits.is_privileged
            || (new_traits.is_privileged && !keeps_exclusions(current, next, class));
        let mut origins: Vec<_> = current.policies.iter().map(Some).collect();
        origins.extend((!current.policies.is_empty()).then_some(None));
        let mut candidates = Vec::new();
        for origin in origins {
            let before = PolicyAssignment { config: current, policy: origin, traits: old_traits };
            if before.excludes_class(class) {
                continue;
            }
            for policy in &next.policies {
                let after = PolicyAssignment { config: next, policy: Some(policy), traits: new_traits };
                let transition = Self { class, before, after, policy };
                if !after.excludes_class(class)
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

    fn is_staff(&self) -> bool {
        self.after.traits.is_privileged && !self.class.is_protected
    }

    fn is_weaker(&self, path: &AttackPath, old_paths: &[AttackPath]) -> bool {
        if self.before.policy.is_none() {
            return path.weak;
        }
        // A user's own method is cheaper than two people, and must not hide that the second one is gone.
        if path.needs.contains(&super::AttackAsset::ApproverPassword) {
            return !old_paths
                .iter()
                .any(|old| old.through == path.through && old.needs.is_subset(&path.needs));
        }
        // Not every user has a namesake, so a way through one does not excuse a way of their own.
        old_paths.iter().filter(|old| old.through.is_none() || path.through.is_some()).all(|old| {
            let is_known =
                old.through.is_some() == path.through.is_some() && old.needs.is_subset(&path.needs);
            !is_known && path.cost() <= old.cost()
        })
    }

    fn describe(&self, path: &AttackPath, has_factor: bool) -> String {
        let name = &self.policy.name;
        let subject = match self.before.policy {
            Some(_) if self.keeps_policy() => format!("The policy {name}"),
            Some(origin) => {
                format!("The protection of users who move from the policy {} to {name}", origin.name)
            }
            None => format!("The protection of users whom the policy {name} begins to serve"),
        };
        let users = match &self.class.group {
            _ if self.is_staff() => "staff".to_owned(),
            _ if self.class.is_protected => "protected accounts".to_owned(),
            Some(group) => format!("members of {}", group.group),
            None => "users".to_owned(),
        };
        let factor = if has_factor { "with a strong method" } else { "without a strong method" };
        format!("{subject} gets weaker. For {users} {factor}, an attacker needs only {}.", path.describe())
    }
}

fn distinct_classes(current: &RealmConfig, next: &RealmConfig) -> Vec<UserClass> {
    let mut classes = Vec::new();
    for class in [current, next].into_iter().flat_map(UserClass::all) {
        if !classes.contains(&class) {
            classes.push(class);
        }
    }
    classes
}

fn assignment_paths(
    analysis: &mut AttackPathAnalysis<'_>,
    assignment: PolicyAssignment<'_>,
    class: &UserClass,
    has_factor: bool,
) -> Vec<AttackPath> {
    let Some(policy) = assignment.policy else { return Vec::new() };
    let traits =
        ClassTraits { is_in_privileged_group: class.is_in_privileged_group(policy), ..assignment.traits };
    analysis.class_paths(policy, traits, has_factor)
}

/// Whether the two policies keep their scopes and their order. No ordinary user then moves between them.
fn keeps_scopes<'c>(before: PolicyAssignment<'c>, after: PolicyAssignment<'c>) -> bool {
    let ids = [before, after].map(|assignment| assignment.policy.map(|policy| policy.id));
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
fn keeps_exclusions(current: &RealmConfig, next: &RealmConfig, class: &UserClass) -> bool {
    let delegates =
        |config: &RealmConfig| config.policies.iter().any(|policy| config.is_delegated(policy.id));
    let has_exclusions = class.is_protected || delegates(current) || delegates(next);
    let is_unchanged = current.policies.len() == next.policies.len()
        && current.policies.iter().zip(&next.policies).all(|(old, new)| {
            (old.id, &old.scope, &old.safeguards) == (new.id, &new.scope, &new.safeguards)
                && current.is_delegated(old.id) == next.is_delegated(new.id)
                && old.requires_factor_of_staff() == new.requires_factor_of_staff()
        });
    !has_exclusions || is_unchanged
}
