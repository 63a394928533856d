//! Finds the groups and containers to which a user belongs.
//!
//! Two DNs that are equal as text name the same object. In all other cases the domain controller is asked: it accepts
//! more spellings than this program knows, and reports missing objects.
//!
//! If DNs were only compared as text, renaming a denied OU would let its users in.

use crate::connection::{LdapConnection, LdapEntry, MAX_PAGE_SIZE, REFERRAL, filter};
use crate::error::LdapRequestError;
use futures::future::try_join_all;
use ldap3::Scope;
use passquorum_domain::directory::{DistinguishedName, NormalizedDn, UserRecord};
use passquorum_domain::policy::scope::ScopeMemberships;
use std::collections::BTreeMap;

/// Invalid DN syntax (RFC 4511, 4.1.9): no object can have such a name.
const INVALID_DN_SYNTAX: u32 = 34;
/// The attribute of a group whose members are the result of a search.
pub(crate) const MEMBER_URL_ATTR: &str = "memberURL";

/// The entries of some groups and containers.
pub(crate) struct NamedEntries(BTreeMap<NormalizedDn, LdapEntry>);

impl NamedEntries {
    /// Takes one search, and a further one only for each name that is missing or has an unusual spelling.
    pub(crate) async fn read(
        connection: &LdapConnection,
        names: &[DistinguishedName],
        condition: &str,
        attributes: &[&str],
    ) -> Result<Self, LdapRequestError> {
        let mut entries = BTreeMap::new();
        if names.len() > 1 {
            let filter = filter::objects_by_name(connection.schema(), names, condition);
            let found = match connection
                .search(connection.domain(), Scope::Subtree, &filter, attributes, MAX_PAGE_SIZE)
                .await
            {
                Err(LdapRequestError::Refused(_)) => Vec::new(),
                found => found?,
            };
            for entry in found {
                entries.extend(DistinguishedName::parse(entry.dn()).ok().map(|dn| (dn.normalized(), entry)));
            }
        }
        let others: Vec<_> = names.iter().filter(|name| !entries.contains_key(&name.normalized())).collect();
        let found =
            try_join_all(others.iter().map(|name| read_object(connection, name, condition, attributes)))
                .await?;
        entries
            .extend(others.iter().zip(found).filter_map(|(name, entry)| Some((name.normalized(), entry?))));
        Ok(Self(entries))
    }

    pub(crate) fn get(&self, name: &DistinguishedName) -> Option<&LdapEntry> {
        self.0.get(&name.normalized())
    }

    /// Adds the result for a name, with the id of its object.
    pub(crate) fn record(
        &self,
        memberships: &mut ScopeMemberships,
        name: &DistinguishedName,
        is_member: Option<bool>,
    ) {
        memberships.add(name, is_member);
        memberships.ids.extend(self.get(name).and_then(LdapEntry::guid).map(|id| (name.clone(), id)));
    }

    pub(crate) fn record_containers(
        &self,
        memberships: &mut ScopeMemberships,
        user: &UserRecord,
        containers: &[DistinguishedName],
    ) {
        let holds_user =
            |entry: &LdapEntry| DistinguishedName::parse(entry.dn()).is_ok_and(|dn| user.dn.is_within(&dn));
        for container in containers {
            let is_inside =
                user.dn.is_within(container).then_some(true).or_else(|| self.get(container).map(holds_user));
            self.record(memberships, container, is_inside);
        }
    }
}

/// The names without an object. A dynamic group counts as missing, since its members are unknown.
pub(crate) async fn find_missing(
    connection: &LdapConnection,
    names: &[DistinguishedName],
) -> Result<Vec<DistinguishedName>, LdapRequestError> {
    let found =
        NamedEntries::read(connection, names, filter::ANY_OBJECT, &["objectGUID", MEMBER_URL_ATTR]).await?;
    let is_missing = |name: &&DistinguishedName| {
        found.get(name).is_none_or(|object| object.text(MEMBER_URL_ATTR).is_some())
    };
    Ok(names.iter().filter(is_missing).cloned().collect())
}

pub(crate) async fn read_object(
    connection: &LdapConnection,
    name: &DistinguishedName,
    filter: &str,
    attributes: &[&str],
) -> Result<Option<LdapEntry>, LdapRequestError> {
    match connection.read(name.as_str(), filter, attributes).await {
        // A referral means that the object belongs to another domain.
        Err(LdapRequestError::Refused(result)) if [INVALID_DN_SYNTAX, REFERRAL].contains(&result.rc) => {
            Ok(None)
        }
        read => read,
    }
}
