//! Whom a password policy is for, and which policy wins when several are for one user.

use serde::{Deserialize, Serialize};

/// The users of a policy in one domain. `N` is the name of a group or an OU. Groups count nested members, and the
/// users whose primary group they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PolicyScope<N = String> {
    /// The users who are below one of the OUs and in one of the groups. An empty list excludes no user.
    Both { ous: Vec<N>, groups: Vec<N> },
    /// The users who are below one of the OUs or in one of the groups, and in nothing that is denied. This is the scope
    /// of a management policy.
    Either { ous: Vec<N>, groups: Vec<N>, denied_ous: Vec<N>, denied_groups: Vec<N> },
}

impl<N> PolicyScope<N> {
    /// Whether it includes a user who belongs to exactly the groups and OUs for which `is_member` is true.
    pub fn includes(&self, is_member: impl Fn(&N) -> bool) -> bool {
        let any = |names: &[N]| names.iter().any(&is_member);
        match self {
            Self::Both { ous, groups } => (ous.is_empty() || any(ous)) && (groups.is_empty() || any(groups)),
            Self::Either { ous, groups, denied_ous, denied_groups } => {
                (any(ous) || any(groups)) && !any(denied_ous) && !any(denied_groups)
            }
        }
    }

    /// Every OU that it names.
    pub fn ous(&self) -> impl Iterator<Item = &N> {
        match self {
            Self::Both { ous, .. } => ous.iter().chain(&[]),
            Self::Either { ous, denied_ous, .. } => ous.iter().chain(denied_ous.as_slice()),
        }
    }

    /// Every group that it names.
    pub fn groups(&self) -> impl Iterator<Item = &N> {
        match self {
            Self::Both { groups, .. } => groups.iter().chain(&[]),
            Self::Either { groups, denied_groups, .. } => groups.iter().chain(denied_groups.as_slice()),
        }
    }
}

/// The policies of one user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SelectedPolicies<P> {
    /// The policy whose rules refuse passwords.
    pub enforced: Option<P>,
    /// The policy that would take its place if it were not in shadow mode. What it would refuse is only recorded.
    pub shadow: Option<P>,
}

impl<P> SelectedPolicies<P> {
    /// Chooses among the policies whose scope includes the user, given in their order. The first one wins, and rules of
    /// several policies are never merged.
    pub fn select(policies: impl IntoIterator<Item = P>, is_shadow: impl Fn(&P) -> bool) -> Self {
        let mut shadow = None;
        for policy in policies {
            if !is_shadow(&policy) {
                return Self { enforced: Some(policy), shadow };
            }
            shadow.get_or_insert(policy);
        }
        Self { enforced: None, shadow }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_policy_needs_both_an_ou_and_a_group_unless_it_names_only_one_kind() {
        let included = |ous: &[&'static str], groups: &[&'static str]| {
            let scope = PolicyScope::Both { ous: ous.to_vec(), groups: groups.to_vec() };
            [&[][..], &["ou"], &["group"], &["ou", "group"]]
                .map(|user| scope.includes(|name| user.contains(name)))
        };
        assert_eq!(included(&["ou", "other"], &["group"]), [false, false, false, true]);
        assert_eq!(included(&["ou"], &[]), [false, true, false, true]);
        assert_eq!(included(&[], &["group"]), [false, false, true, true]);
        assert_eq!(included(&[], &[]), [true; 4]);
    }

    #[test]
    fn a_management_policy_needs_either_and_denial_wins() {
        let scope = PolicyScope::Either {
            ous: vec!["ou"],
            groups: vec!["group"],
            denied_ous: vec![],
            denied_groups: vec!["no"],
        };
        let included = [&[][..], &["ou"], &["group"], &["ou", "no"]]
            .map(|user| scope.includes(|name| user.contains(name)));
        assert_eq!(included, [false, true, true, false]);
    }

    #[test]
    fn a_shadow_policy_displaces_no_other_and_counts_only_where_it_would_win() {
        let choice = |policies: &[&'static str]| {
            let SelectedPolicies { enforced, shadow } =
                SelectedPolicies::select(policies.iter().copied(), |name| name.starts_with('s'));
            (enforced, shadow)
        };
        assert_eq!(choice(&["s1", "s2", "a", "b"]), (Some("a"), Some("s1")));
        assert_eq!(choice(&["a", "s1"]), (Some("a"), None));
        assert_eq!(choice(&["s1"]), (None, Some("s1")));
    }
}
