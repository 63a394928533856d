//! Which users a management policy serves, and which groups may administer it or help its users.

use crate::directory::{DistinguishedName, ObjectGuid};
use crate::types::ids::ConnectionId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;

/// The users of one domain connection that a policy serves. Denial wins over allowance; groups count nested members.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UserScope {
    pub connection: ConnectionId,
    /// Members of any of these groups are served.
    #[serde(default)]
    pub allowed_groups: Vec<DistinguishedName>,
    /// Users below any of these OUs are served.
    #[serde(default)]
    pub allowed_ous: Vec<DistinguishedName>,
    /// Members of any of these groups are not served.
    #[serde(default)]
    pub denied_groups: Vec<DistinguishedName>,
    /// Users below any of these OUs are not served.
    #[serde(default)]
    pub denied_ous: Vec<DistinguishedName>,
}

/// The groups and containers that a user belongs to, of those that were queried. The names are written as in
/// the query.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ScopeMemberships {
    /// The groups that the user is a member of, and the containers that the user is in.
    pub member_of: Vec<DistinguishedName>,
    /// Objects that were not found: renamed, moved, removed or hidden, so their members are unknown.
    pub not_found: Vec<DistinguishedName>,
    /// The groups of `to` whose membership rests on a value that the user may be able to write, or that two entries have. They
    /// count for scopes and take rights away, but give no role.
    pub unproven: Vec<DistinguishedName>,
    /// The deleted groups whose last known members include the user.
    pub former_member_of: Vec<DistinguishedName>,
    /// The objects whose former name belongs to another object, in which the user is.
    pub in_namesake_of: Vec<DistinguishedName>,
    /// Those of `not_found` that once existed, so that anybody may have been a member.
    pub lost: Vec<DistinguishedName>,
    /// Whether Active Directory protects the account.
    pub is_protected: bool,
    /// The ids of the objects that have the queried names, as far as the directory has read them.
    pub ids: BTreeMap<DistinguishedName, ObjectGuid>,
}

impl ScopeMemberships {
    /// The objects whose restrictions apply to the user. Only `member_of` gives rights.
    #[must_use]
    pub fn restricting(&self) -> Vec<DistinguishedName> {
        [self.member_of.as_slice(), &self.former_member_of, &self.in_namesake_of].concat()
    }

    /// Adds the result for one name: whether the user belongs to it, or `None` if it was not found.
    pub fn add(&mut self, name: &DistinguishedName, is_member: Option<bool>) {
        match is_member {
            Some(true) => self.member_of.push(name.clone()),
            Some(false) => {}
            None => self.not_found.push(name.clone()),
        }
    }
}

impl UserScope {
    /// An empty scope.
    #[must_use]
    pub fn empty(connection: ConnectionId) -> Self {
        let [allowed_groups, allowed_ous, denied_groups, denied_ous] = Default::default();
        Self { connection, allowed_groups, allowed_ous, denied_groups, denied_ous }
    }

    /// Whether it names nothing at all.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.groups().chain(self.ous()).next().is_none()
    }

    /// Whether it allows any group or OU.
    #[must_use]
    pub fn allows_any(&self) -> bool {
        !self.allowed_groups.is_empty() || !self.allowed_ous.is_empty()
    }

    /// Whether the user is in scope.
    #[must_use]
    pub fn includes(&self, user: &ScopeMemberships) -> bool {
        matches!(self.decide(user), ScopeDecision::Allowed(_))
    }

    /// The decision and its reason, given which of this scope's groups and containers the user belongs to.
    #[must_use]
    pub fn decide(&self, user: &ScopeMemberships) -> ScopeDecision {
        let first_match = |(groups, ous): (&[DistinguishedName], &[DistinguishedName]),
                           candidates: &[DistinguishedName]| {
            let find_in =
                |names: &[DistinguishedName]| names.iter().find(|name| candidates.contains(name)).cloned();
            find_in(groups).map(ScopePart::Group).or_else(|| find_in(ous).map(ScopePart::Ou))
        };
        let open_question = |part, unknown| {
            let namesake = first_match(part, &user.in_namesake_of).map(ScopeDecision::InNamesake);
            namesake.or_else(|| first_match(part, unknown).map(ScopeDecision::Undecided))
        };
        let allowed = (self.allowed_groups.as_slice(), self.allowed_ous.as_slice());
        let denied = (self.denied_groups.as_slice(), self.denied_ous.as_slice());
        // The members of a deleted group keep their policy, since a later one may be weaker.
        let memberships = [user.member_of.as_slice(), &user.former_member_of].concat();
        match (first_match(denied, &memberships), first_match(allowed, &memberships)) {
            (Some(part), _) => ScopeDecision::Denied(part),
            (None, Some(part)) => {
                open_question(denied, &user.not_found).unwrap_or(ScopeDecision::Allowed(part))
            }
            (None, None) => open_question(allowed, &user.lost).unwrap_or(ScopeDecision::NotNamed),
        }
    }

    /// Every group that it names.
    pub fn groups(&self) -> impl Iterator<Item = &DistinguishedName> {
        self.allowed_groups.iter().chain(&self.denied_groups)
    }

    /// Every container that it names.
    pub fn ous(&self) -> impl Iterator<Item = &DistinguishedName> {
        self.allowed_ous.iter().chain(&self.denied_ous)
    }
}

/// Whether a user is in scope, and why.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ScopeDecision {
    /// This part admits the user.
    Allowed(ScopePart),
    /// This part keeps the user out, whatever else allows them.
    Denied(ScopePart),
    /// No part of it applies to the user.
    NotNamed,
    /// The decision depends on this group or OU, which is missing and whose members are unknown.
    Undecided(ScopePart),
    /// This part would admit the user, but their account is protected and the policy excludes it. No later policy
    /// serves them.
    Protected(ScopePart),
    /// The user is in a namesake of this group or OU. No later policy serves them, since it may be weaker.
    #[serde(rename = "undecided")]
    InNamesake(ScopePart),
}

impl ScopeDecision {
    /// Whether the policy may be meant for the user.
    #[must_use]
    pub fn may_admit(&self) -> bool {
        matches!(self, Self::Allowed(_) | Self::Undecided(_) | Self::InNamesake(_))
    }
}

/// The part of a scope that a user falls under.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ScopePart {
    /// A member of this group.
    Group(DistinguishedName),
    /// Below this OU.
    Ou(DistinguishedName),
}

impl fmt::Display for ScopePart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Group(group) => write!(f, "member of {group}"),
            Self::Ou(ou) => write!(f, "below {ou}"),
        }
    }
}

/// The members of one group of a connection, nested ones too, who have a role on a site.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoleScope {
    pub connection: ConnectionId,
    pub group: DistinguishedName,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn denial_wins_over_allowance_and_what_denies_and_is_gone_leaves_open_whom_it_allows() {
        let dn = |text| DistinguishedName::parse(text).unwrap();
        let [users, people, protected, admins] =
            ["CN=Users,DC=x", "OU=People,DC=x", "CN=Protected,DC=x", "OU=Admins,OU=People,DC=x"].map(dn);
        let scope = UserScope {
            connection: ConnectionId(uuid::Uuid::nil()),
            allowed_groups: vec![users.clone()],
            allowed_ous: vec![people.clone()],
            denied_groups: vec![protected.clone()],
            denied_ous: vec![admins.clone()],
        };
        let decide = |to: &[&DistinguishedName], missing: &[&DistinguishedName]| {
            let [member_of, missing] =
                [to, missing].map(|names| names.iter().map(|name| (*name).clone()).collect());
            scope.decide(&ScopeMemberships { member_of, not_found: missing, ..ScopeMemberships::default() })
        };
        let group = |of: &DistinguishedName| ScopePart::Group(of.clone());
        let ou = |of: &DistinguishedName| ScopePart::Ou(of.clone());
        assert_eq!(decide(&[&people], &[]), ScopeDecision::Allowed(ou(&people)));
        assert_eq!(decide(&[&people, &users], &[]), ScopeDecision::Allowed(group(&users)));
        assert_eq!(decide(&[&people, &protected], &[]), ScopeDecision::Denied(group(&protected)));
        assert_eq!(decide(&[&users, &people, &admins], &[]), ScopeDecision::Denied(ou(&admins)));
        assert_eq!(decide(&[], &[]), ScopeDecision::NotNamed);

        assert_eq!(decide(&[&people], &[&admins]), ScopeDecision::Undecided(ou(&admins)));
        assert_eq!(decide(&[&people], &[&protected]), ScopeDecision::Undecided(group(&protected)));
        assert_eq!(decide(&[&people, &protected], &[&admins]), ScopeDecision::Denied(group(&protected)));
        assert_eq!(decide(&[], &[&admins]), ScopeDecision::NotNamed, "nobody else waits for it");
        assert_eq!(decide(&[&people], &[&users]), ScopeDecision::Allowed(ou(&people)));
    }
}
