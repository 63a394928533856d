//! Compares the ways into each user's account before and after a change, whichever policies serve them.

use super::routing::{AssignmentSearch, PolicyAssignment};
use super::user_class::{ClassTraits, UserClass};
use super::{AttackPath, AttackPathAnalysis};
use crate::configuration::merged_warnings::MergedWarnings;
use crate::configuration::role::Role;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

const TOO_COMPLEX_WARNING: &str = "The scopes have too many combinations, so it is unknown whether users move to a weaker policy. Check some users with passquorum user policy";

/// Warns of each new way in that no old one covers, with the policies and kinds of account that get it.
pub fn add_new_paths(
    warnings: &mut MergedWarnings,
    current: &RealmConfig,
    next: &RealmConfig,
    now: Timestamp,
) {
    let mut current = without_removed_roles(current, next);
    // What waited for a mail server was chosen before.
    current.general.email = current.general.email.or_else(|| next.general.email.clone());
    let current = &current;
    let mut old_analysis = AttackPathAnalysis::new(current, now);
    let mut new_analysis = AttackPathAnalysis::new(next, now);
    let mut search = AssignmentSearch::default();
    let (mut warned, mut sentences) = (BTreeSet::new(), BTreeMap::new());
    for class in &distinct_classes(current, next) {
        for transition in PolicyTransition::candidates(current, next, class) {
            // Each with whether it leads to users without a strong method, and with one.
            let mut new_paths = BTreeMap::new();
            for has_factor in [false, true] {
                let old_paths = assignment_paths(&mut old_analysis, transition.before, class, has_factor);
                for path in assignment_paths(&mut new_analysis, transition.after, class, has_factor) {
                    let key = (transition.policy.id, transition.is_staff(), path.describe_needs());
                    if !warned.contains(&key) && transition.is_new(&path, &old_paths) {
                        new_paths.entry(key).or_insert((path, Vec::new())).1.push(has_factor);
                    }
                }
            }
            if new_paths.is_empty() {
                continue;
            }
            let is_possible = search.is_satisfiable(class, &[transition.after, transition.before]);
            if is_possible.is_none() {
                warnings.add(TOO_COMPLEX_WARNING, "");
            }
            if !is_possible.unwrap_or_else(|| transition.keeps_policy()) {
                continue;
            }
            for (key, (path, has_factor)) in new_paths {
                let sentence = sentences.entry(path.describe_needs()).or_insert_with(|| {
                    format!("There is a new way in, for which an attacker needs only {}", path.describe())
                });
                warnings.add(sentence, &transition.describe(&has_factor));
                warned.insert(key);
            }
        }
    }
}

/// Whoever loses a role has an account that is worth less, and may be protected like any other.
fn without_removed_roles(current: &RealmConfig, next: &RealmConfig) -> RealmConfig {
    let old_roles = Role::of_groups(current);
    let new_roles = Role::of_groups(next);
    let mut reduced = current.clone();
    let is_held =
        |(group, role): &(_, Role)| old_roles.iter().any(|old| old.0 == *group && old.1.includes(*role));
    if new_roles.iter().all(is_held) {
        reduced.administrators.clone_from(&next.administrators);
        reduced.helpdesk.clone_from(&next.helpdesk);
        for policy in &mut reduced.policies {
            let groups = next.policy(policy.id).map(|policy| policy.helpdesk.groups.clone());
            policy.helpdesk.groups = groups.unwrap_or_default();
        }
    }
    reduced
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

    /// The comparison of people names the users who had no policy, so only their weak ways count here.
    fn is_new(&self, path: &AttackPath, old_paths: &[AttackPath]) -> bool {
        // Not every user has a namesake, so a way through one and a way of their own do not cover each other.
        let covers = |old: &AttackPath| {
            old.through.is_some() == path.through.is_some() && old.needs.is_subset(&path.needs)
        };
        if self.before.policy.is_none() { path.weak } else { !old_paths.iter().any(covers) }
    }

    fn describe(&self, has_factor: &[bool]) -> String {
        let name = &self.policy.name;
        let place = match self.before.policy {
            Some(_) if self.keeps_policy() => format!("in the policy {name}"),
            Some(origin) => format!("who move from the policy {} to {name}", origin.name),
            None => format!("whom the policy {name} begins to serve"),
        };
        let users = match &self.class.group {
            _ if self.is_staff() => "staff".to_owned(),
            _ if self.class.is_protected => "protected accounts".to_owned(),
            Some(group) => format!("members of {}", group.group),
            None => "users".to_owned(),
        };
        let factor = match has_factor {
            [true] => " with a strong method",
            [false] => " without a strong method",
            _ => "",
        };
        format!("{users}{factor} {place}")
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

/// For each policy that stays, the ways into ordinary users' accounts for which the same things are no longer enough.
pub fn describe_closed_paths(current: &RealmConfig, next: &RealmConfig, now: Timestamp) -> Vec<String> {
    let [mut before, mut after] = [current, next].map(|config| AttackPathAnalysis::new(config, now));
    let mut closed = MergedWarnings::default();
    for (old, new) in
        current.policies.iter().filter_map(|old| Some((old, next.policy(old.id).filter(|new| *new != old)?)))
    {
        for account in [false, true].map(|has_factor| super::AccountKind { staff: false, has_factor }) {
            let remaining = after.paths(new, account);
            for path in before.paths(old, account) {
                // A way that only moves into the company network is not closed.
                let is_covered = |need: &super::AttackAsset| {
                    *need == super::AttackAsset::InsideAccess || path.needs.contains(need)
                };
                if !remaining
                    .iter()
                    .any(|other| other.through == path.through && other.needs.iter().all(is_covered))
                {
                    let sentence = format!(
                        "This closes the way in for which an attacker needs only {}",
                        path.describe_needs()
                    );
                    closed.add(
                        &sentence,
                        &format!("{} in the policy {}", account.label().to_lowercase(), new.name),
                    );
                }
            }
        }
    }
    closed.into_sentences()
}
