//! The content of the simulated domain: users by `objectGUID`, groups, and the domain's rules.

use super::account::{SimulatedAccount, SimulatedDomainPolicy};
use passquorum_domain::directory::{
    ComputerAccount, ComputerName, DistinguishedName, LoginName, ObjectGuid, implicit_upn,
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone)]
pub struct SimulatedDomain {
    pub rules: SimulatedDomainPolicy,
    pub users: BTreeMap<ObjectGuid, SimulatedAccount>,
    /// Groups, with the DNs of their direct members.
    pub groups: BTreeMap<DistinguishedName, Vec<DistinguishedName>>,
    /// The name by which each object was last found.
    pub found_by: BTreeMap<ObjectGuid, String>,
    pub computers: BTreeMap<ComputerName, ComputerAccount>,
}

/// Compares names without regard to case, as a directory does.
pub(super) fn same(left: &str, right: &str) -> bool {
    left.to_lowercase() == right.to_lowercase()
}

impl SimulatedDomain {
    /// All users with this name.
    pub fn called(&self, name: &LoginName) -> Vec<(ObjectGuid, &SimulatedAccount)> {
        let is = |user: &SimulatedAccount| match name {
            LoginName::Account { account, .. } => same(&user.account, account),
            LoginName::Address(address) => {
                let implicit = implicit_upn(&user.account, &user.dn);
                same(&user.upn(), address)
                    || same(&user.email, address)
                    || implicit.is_some_and(|own| same(&own, address))
            }
            LoginName::Value { attribute, value, .. } => match attribute.to_lowercase().as_str() {
                "samaccountname" => same(&user.account, value),
                "userprincipalname" => same(&user.upn(), value),
                "mail" => same(&user.email, value),
                _ => false,
            },
        };
        self.users.iter().filter(|(_, user)| is(user)).map(|(guid, user)| (*guid, user)).collect()
    }

    /// The group with this name, in the domain's spelling.
    pub(super) fn group(&self, dn: &DistinguishedName) -> Option<&DistinguishedName> {
        self.groups.keys().find(|group| same(group.as_str(), dn.as_str()))
    }

    /// Whether the container has any object.
    pub(super) fn holds(&self, container: &DistinguishedName) -> bool {
        let users = self.users.values().map(|user| &user.dn);
        users.chain(self.groups.keys()).any(|dn| dn.is_within(container))
    }

    /// The groups of a user: primary, direct and nested.
    pub(super) fn groups_of(&self, user: &SimulatedAccount) -> BTreeSet<DistinguishedName> {
        let mut found = BTreeSet::from([user.primary_group.clone()]);
        let mut open = vec![user.dn.clone(), user.primary_group.clone()];
        while let Some(member) = open.pop() {
            for (group, members) in &self.groups {
                let holds = members.iter().any(|dn| same(dn.as_str(), member.as_str()));
                if holds && found.insert(group.clone()) {
                    open.push(group.clone());
                }
            }
        }
        found
    }
}
