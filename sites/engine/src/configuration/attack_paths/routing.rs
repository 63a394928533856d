//! Decides whether some user can end up in a given policy, or in one policy before a change and in another after it.
//!
//! It begins with a user who is in nothing, and adds groups and OUs until the order of the policies puts them there. Any groups may
//! share members; two OUs do only if one contains the other. It mirrors `users/standing.rs`.

use super::user_class::{ClassTraits, UserClass};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::ids::ConnectionId;

/// Denials can make the search exponential.
const MAX_CANDIDATES: usize = 5_000;

/// The policy that has to serve the user under a configuration, or that none does.
#[derive(Clone, Copy)]
pub(super) struct PolicyAssignment<'c> {
    pub(super) config: &'c RealmConfig,
    pub(super) policy: Option<&'c ManagementPolicy>,
    pub(super) traits: ClassTraits,
}

#[derive(Clone, Copy)]
struct ScopeMembership<'c> {
    connection: ConnectionId,
    name: &'c DistinguishedName,
    is_ou: bool,
}

#[derive(Default)]
pub(super) struct AssignmentSearch {
    candidates: usize,
}

impl AssignmentSearch {
    /// Whether a user of this class can have all these placements. Returns none once the searches have taken too long together.
    pub(super) fn is_satisfiable(
        &mut self,
        class: &UserClass,
        assignments: &[PolicyAssignment<'_>],
    ) -> Option<bool> {
        if assignments.iter().any(|assignment| assignment.excludes_class(class)) {
            return Some(false);
        }
        let groups = class.group.iter().filter(|_| !class.is_claimed);
        let initial_memberships = groups.map(|role_scope| ScopeMembership {
            connection: role_scope.connection,
            name: &role_scope.group,
            is_ou: false,
        });
        let mut pending = vec![initial_memberships.collect::<Vec<_>>()];
        while let Some(user) = pending.pop() {
            self.candidates += 1;
            if self.candidates > MAX_CANDIDATES {
                return None;
            }
            let Some(options) =
                assignments.iter().find_map(|assignment| assignment.missing_memberships(class, &user))
            else {
                return Some(true);
            };
            for option in options {
                if user.iter().all(|membership| are_compatible(assignments, *membership, option)) {
                    pending.push(user.iter().copied().chain([option]).collect());
                }
            }
        }
        Some(false)
    }
}

impl<'c> PolicyAssignment<'c> {
    pub(super) fn excludes_class(&self, class: &UserClass) -> bool {
        self.policy.is_some_and(|policy| self.skips(policy) || excludes(policy, class))
    }

    fn skips(&self, policy: &ManagementPolicy) -> bool {
        self.traits.is_privileged && self.config.is_delegated(policy.id)
    }

    /// The memberships of which the user needs one more. Returns none if the user has this placement.
    fn missing_memberships(
        &self,
        class: &UserClass,
        user: &[ScopeMembership<'_>],
    ) -> Option<Vec<ScopeMembership<'c>>> {
        if let Some(target) = self.policy.filter(|target| self.admitting_scope(target, user).is_none()) {
            return Some(self.admitting_memberships(target, user));
        }
        let mut delegated_scope = None;
        for (index, policy) in self.config.policies.iter().enumerate() {
            let Some(scope) = self.admitting_scope(policy, user) else { continue };
            let is_target = self.policy.is_some_and(|target| target.id == policy.id);
            if excludes(policy, class) {
                return self.policy.map(|_| denied_memberships(scope));
            } else if self.skips(policy) {
                delegated_scope = Some(scope);
            } else if delegated_scope.is_some() && !policy.requires_factor_of_staff() {
                if is_target {
                    return delegated_scope.map(denied_memberships);
                }
            } else if is_target {
                return None;
            } else {
                // An earlier policy can keep a privileged user from this one without serving them.
                let blocking_policies = self.config.policies.iter().take(index).filter(|earlier| {
                    (self.skips(earlier) && !policy.requires_factor_of_staff())
                        || (self.policy.is_none() && excludes(earlier, class))
                });
                return Some(
                    blocking_policies
                        .flat_map(|earlier| self.admitting_memberships(earlier, user))
                        .chain(denied_memberships(scope))
                        .collect(),
                );
            }
        }
        None
    }

    fn admitting_scope(
        &self,
        policy: &'c ManagementPolicy,
        user: &[ScopeMembership<'_>],
    ) -> Option<&'c UserScope> {
        policy.scope.iter().find(|scope| {
            user.iter().any(|membership| membership.connection == scope.connection)
                && self.has_any(user, &allowed_memberships(scope))
                && !self.has_any(user, &denied_memberships(scope))
        })
    }

    fn admitting_memberships(
        &self,
        policy: &'c ManagementPolicy,
        user: &[ScopeMembership<'_>],
    ) -> Vec<ScopeMembership<'c>> {
        policy
            .scope
            .iter()
            .filter(|scope| !self.has_any(user, &denied_memberships(scope)))
            .flat_map(allowed_memberships)
            .collect()
    }

    fn has_any(&self, user: &[ScopeMembership<'_>], parts: &[ScopeMembership<'_>]) -> bool {
        parts.iter().any(|part| {
            let mut names = user
                .iter()
                .filter(|membership| membership.is_ou == part.is_ou)
                .map(|membership| membership.name);
            if part.is_ou {
                names.chain(search_base(self.config, part.connection)).any(|ou| ou.is_within(part.name))
            } else {
                names.any(|group| group.is_same(part.name))
            }
        })
    }
}

fn excludes(policy: &ManagementPolicy, class: &UserClass) -> bool {
    class.is_protected
        && policy.safeguards.excludes_protected()
        && !policy.safeguards.protected_groups.iter().any(|group| class.is_in_group(group))
}

fn allowed_memberships(scope: &UserScope) -> Vec<ScopeMembership<'_>> {
    memberships(scope.connection, &scope.allowed_groups, &scope.allowed_ous)
}

fn denied_memberships(scope: &UserScope) -> Vec<ScopeMembership<'_>> {
    memberships(scope.connection, &scope.denied_groups, &scope.denied_ous)
}

fn memberships<'c>(
    connection: ConnectionId,
    groups: &'c [DistinguishedName],
    ous: &'c [DistinguishedName],
) -> Vec<ScopeMembership<'c>> {
    let groups = groups.iter().map(|name| ScopeMembership { connection, name, is_ou: false });
    groups.chain(ous.iter().map(|name| ScopeMembership { connection, name, is_ou: true })).collect()
}

fn are_compatible(
    assignments: &[PolicyAssignment<'_>],
    first: ScopeMembership<'_>,
    second: ScopeMembership<'_>,
) -> bool {
    let are_ous = first.is_ou && second.is_ou;
    assignments
        .iter()
        .any(|assignment| is_same_directory(assignment.config, first.connection, second.connection))
        && (!are_ous || are_nested(first.name, second.name))
}

pub(super) fn is_same_directory(config: &RealmConfig, first: ConnectionId, second: ConnectionId) -> bool {
    let Some((first, second)) = config.connection(first).zip(config.connection(second)) else { return false };
    // A connection for passwords only may lie above the directory that users come from.
    let roots = first.naming_root().zip(second.naming_root());
    config.directory_of(first) == config.directory_of(second)
        || roots.is_some_and(|(one, other)| one.overlaps(&other))
}

fn search_base(config: &RealmConfig, connection: ConnectionId) -> Option<&DistinguishedName> {
    Some(&config.connection(connection)?.ldaps()?.base)
}

fn are_nested(first: &DistinguishedName, second: &DistinguishedName) -> bool {
    first.is_within(second) || second.is_within(first)
}
