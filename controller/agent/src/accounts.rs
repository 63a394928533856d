//! Works out which user has which policy.
//!
//! It lists the groups and the users once each, and follows nested groups itself. A search for nested members would
//! miss primary groups, and takes minutes on a large Samba domain.

use crate::directory::{
    AgentDirectory, AgentDirectoryError, AgentEntry, AgentSearch, AgentSearchScope, ObjectFilter,
};
use crate::error::AgentError;
use passquorum_local::file::AccountRecord;
use passquorum_rules::context::AttributeName;
use passquorum_rules::controller::published::PublishedPolicy;
use passquorum_rules::rule::required_attributes;
use std::collections::{BTreeSet, HashMap, HashSet};

pub(crate) struct AccountListing {
    pub(crate) accounts: Vec<(String, AccountRecord)>,
    pub(crate) problems: Vec<AgentError>,
}

/// A group or an OU that a scope names. All distinguished names are in lower case.
enum ScopeTarget {
    Ou(String),
    /// The group and all groups in it: their names, and their relative ids.
    Group {
        names: HashSet<String>,
        ids: HashSet<String>,
    },
}

impl ScopeTarget {
    fn includes(&self, user: &AgentEntry) -> bool {
        match self {
            Self::Ou(ou) => is_below(&user.dn.to_lowercase(), ou),
            Self::Group { names, ids } => {
                user.text("primaryGroupID").is_some_and(|id| ids.contains(id))
                    || user.texts("memberOf").any(|group| names.contains(&group.to_lowercase()))
            }
        }
    }
}

fn is_below(dn: &str, ou: &str) -> bool {
    // A comma behind an odd number of backslashes is part of a name.
    let relative_dn = dn.strip_suffix(ou).and_then(|rest| rest.strip_suffix(','));
    relative_dn.is_some_and(|relative_dn| {
        relative_dn.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 0
    })
}

/// The groups of the domain.
#[derive(Default)]
struct GroupGraph {
    /// The groups that are direct members of each group.
    subgroups: HashMap<String, Vec<String>>,
    rids: HashMap<String, u32>,
}

impl GroupGraph {
    fn read(directory: &mut dyn AgentDirectory, base: &str) -> Result<Self, AgentDirectoryError> {
        let mut groups = Self::default();
        let search = AgentSearch {
            base,
            depth: AgentSearchScope::Subtree,
            kind: ObjectFilter::Group,
            attributes: &["memberOf", "objectSid"],
        };
        directory.search(search, &mut |group| {
            let name = group.dn.to_lowercase();
            for parent in group.texts("memberOf") {
                groups.subgroups.entry(parent.to_lowercase()).or_default().push(name.clone());
            }
            if let Some(id) = group.values("objectSid").find_map(<[u8]>::last_chunk) {
                groups.rids.insert(name, u32::from_le_bytes(*id));
            }
        })?;
        Ok(groups)
    }

    fn expand_nested(&self, group: String) -> ScopeTarget {
        let mut names = HashSet::new();
        let mut pending = vec![group];
        while let Some(group) = pending.pop() {
            let subgroups = self.subgroups.get(&group).into_iter().flatten();
            if names.insert(group) {
                pending.extend(subgroups.cloned());
            }
        }
        let ids = names.iter().filter_map(|name| self.rids.get(name)).map(u32::to_string).collect();
        ScopeTarget::Group { names, ids }
    }
}

pub(crate) fn list_accounts(
    directory: &mut dyn AgentDirectory,
    domain: &str,
    policies: &[PublishedPolicy],
) -> Result<AccountListing, AgentDirectoryError> {
    let uses_groups = policies.iter().any(|policy| policy.scope.groups().next().is_some());
    let groups = if uses_groups { GroupGraph::read(directory, domain)? } else { GroupGraph::default() };
    let mut targets = HashMap::new();
    let mut problems = Vec::new();
    for PublishedPolicy { name: policy, scope, .. } in policies {
        let ous = scope.ous().map(|name| (name, ObjectFilter::Any));
        for (name, kind) in ous.chain(scope.groups().map(|name| (name, ObjectFilter::Group))) {
            // The controller returns the name in its own spelling, which the names of its users share.
            match directory.read(name, kind, &["objectClass"])?.map(|entry| entry.dn.to_lowercase()) {
                Some(dn) if kind == ObjectFilter::Group => {
                    drop(targets.insert(name, groups.expand_nested(dn)))
                }
                Some(dn) => drop(targets.insert(name, ScopeTarget::Ou(dn))),
                None => {
                    problems.push(AgentError::UnknownInScope { policy: policy.clone(), name: name.clone() })
                }
            }
        }
    }

    let policy_attributes: Vec<_> =
        policies.iter().map(|policy| required_attributes(&policy.rules)).collect();
    let mut search_attributes = BTreeSet::from(["sAMAccountName"]);
    search_attributes.extend(["memberOf", "primaryGroupID"].into_iter().filter(|_| uses_groups));
    search_attributes.extend(policy_attributes.iter().flatten().map(AttributeName::as_str));
    let search_attributes: Vec<_> = search_attributes.into_iter().collect();
    let mut accounts = Vec::new();
    let search = AgentSearch {
        base: domain,
        depth: AgentSearchScope::Subtree,
        kind: ObjectFilter::User,
        attributes: &search_attributes,
    };
    directory.search(search, &mut |user| {
        let Some(name) = user.text("sAMAccountName") else { return };
        let mut account = AccountRecord::from_membership(policies, |name| {
            targets.get(name).is_some_and(|target| target.includes(&user))
        });
        let selected = [account.choice.enforced, account.choice.shadow].into_iter().flatten();
        for attribute in selected.filter_map(|index| policy_attributes.get(index)).flatten() {
            let values: Vec<_> = user.texts(attribute.as_str()).map(str::to_owned).collect();
            if !values.is_empty() {
                account.attributes.insert(attribute.clone(), values);
            }
        }
        accounts.push((name.to_owned(), account));
    })?;
    Ok(AccountListing { accounts, problems })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_only_looks_like_a_path_is_not_below_the_ou() {
        let names = [r"cn=a,ou=x", r"cn=a,ou=y,ou=x", r"cn=a\\,ou=x", r"cn=a\,ou=x", "cn=a,cn=ou=x", "ou=x"];
        assert_eq!(names.map(|dn| is_below(dn, "ou=x")), [true, true, true, false, false, false]);
    }
}
