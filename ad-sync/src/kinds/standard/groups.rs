//! Follows nested groups by their own lists of members. `memberOf` is not used: whether a server has it, and whether it counts nested
//! groups, depends on its configuration, and a filter on it would match nothing without an error.

use super::server::GROUP_SCHEMA;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::DirectMembers;
use crate::users::identity;
use crate::users::scope::{self, MEMBER_URL_ATTR, NamedEntries};
use ldap3::Scope;
use passquorum_domain::directory::{DistinguishedName, NormalizedDn, UserRecord};
use passquorum_domain::policy::scope::ScopeMemberships;
use std::collections::BTreeSet;

const MEMBER_DN_ATTRS: [&str; 2] = ["member", "uniqueMember"];
const MEMBER_UID_ATTR: &str = "memberUid";
const GID_NUMBER_ATTR: &str = "gidNumber";
/// The most groups that one filter names.
const MAX_FILTER_TERMS: usize = 50;

fn normalize_dn(dn: &str) -> Option<NormalizedDn> {
    DistinguishedName::parse(dn).ok().map(|dn| dn.normalized())
}

/// The groups whose members the access account can find. Any other counts as missing, so that a denial by it admits nobody.
fn searchable_groups() -> String {
    let classes = [
        ("groupOfNames", "member"),
        ("groupOfMembers", "member"),
        ("groupOfUniqueNames", "uniqueMember"),
        ("posixGroup", MEMBER_UID_ATTR),
    ];
    let visible = classes
        .map(|(class, attribute)| format!("(&(objectClass={class}){})", filter::visibility_probe(attribute)));
    filter::any_of(visible.into_iter())
}

fn is_static(group: &LdapEntry) -> bool {
    group.text(MEMBER_URL_ATTR).is_none()
}

fn member_terms(dn: &str) -> String {
    MEMBER_DN_ATTRS.map(|attribute| filter::equal(attribute, dn)).concat()
}

pub(super) async fn read_memberships(
    connection: &LdapConnection,
    record: &UserRecord,
    groups: &[DistinguishedName],
    containers: &[DistinguishedName],
) -> Result<ScopeMemberships, LdapRequestError> {
    let mut memberships = ScopeMemberships::default();
    let found = NamedEntries::read(connection, containers, filter::ANY_OBJECT, &["objectGUID"]).await?;
    found.record_containers(&mut memberships, record, containers);
    if groups.is_empty() {
        return Ok(memberships);
    }
    let user = identity::read_entry(connection, record.user.guid, &["uid", GID_NUMBER_ATTR]).await?;
    let mut proven_terms = vec![member_terms(user.dn())];
    let mut unproven_terms: Vec<_> =
        user.texts(GID_NUMBER_ATTR).iter().map(|number| filter::equal(GID_NUMBER_ATTR, number)).collect();
    for uid in user.texts("uid") {
        let terms =
            if owns_uid(connection, &user, uid).await? { &mut proven_terms } else { &mut unproven_terms };
        terms.push(filter::equal(MEMBER_UID_ATTR, uid));
    }
    let proven = search_groups(connection, proven_terms, BTreeSet::new()).await?;
    let all = search_groups(connection, unproven_terms, proven.clone()).await?;
    let found =
        NamedEntries::read(connection, groups, &searchable_groups(), &["objectGUID", MEMBER_URL_ATTR])
            .await?;
    for group in groups {
        let name =
            found.get(group).filter(|entry| is_static(entry)).and_then(|entry| normalize_dn(entry.dn()));
        found.record(&mut memberships, group, name.as_ref().map(|name| all.contains(name)));
        if name.is_some_and(|name| all.contains(&name) && !proven.contains(&name)) {
            memberships.unproven.push(group.clone());
        }
    }
    Ok(memberships)
}

/// Whether the `uid` names the entry, and no other user has it. A user who may write their entry can give it any other `uid`, such as that
/// of a deleted member. These servers do not show the access account whether a user may.
async fn owns_uid(
    connection: &LdapConnection,
    user: &LdapEntry,
    uid: &str,
) -> Result<bool, LdapRequestError> {
    if !user.dn().to_lowercase().starts_with(&format!("uid={},", uid.to_lowercase())) {
        return Ok(false);
    }
    let filter = filter::uid_holders(connection.schema(), uid);
    Ok(connection.search(connection.domain(), Scope::Subtree, &filter, &["1.1"], 2).await?.len() == 1)
}

/// Adds the groups that match one of these filter terms to `groups`, and the groups that hold them.
async fn search_groups(
    connection: &LdapConnection,
    mut terms: Vec<String>,
    mut groups: BTreeSet<NormalizedDn>,
) -> Result<BTreeSet<NormalizedDn>, LdapRequestError> {
    while !terms.is_empty() {
        let batch = terms.split_off(terms.len().saturating_sub(MAX_FILTER_TERMS));
        let filter = format!("(&{}{})", filter::any_of(batch.into_iter()), GROUP_SCHEMA.0);
        for group in connection.search_all(connection.domain(), &filter, &["1.1"]).await? {
            if normalize_dn(group.dn()).is_some_and(|key| groups.insert(key)) {
                terms.push(member_terms(group.dn()));
            }
        }
    }
    Ok(groups)
}

pub(super) async fn read_members(
    connection: &LdapConnection,
    group: &DistinguishedName,
) -> Result<Option<DirectMembers>, LdapRequestError> {
    let attributes =
        [MEMBER_DN_ATTRS.as_slice(), &[MEMBER_UID_ATTR, GID_NUMBER_ATTR, MEMBER_URL_ATTR]].concat();
    let found = scope::read_object(connection, group, &searchable_groups(), &attributes).await?;
    Ok(found.filter(is_static).map(|group| DirectMembers {
        names: MEMBER_DN_ATTRS.iter().flat_map(|attribute| group.texts(attribute)).cloned().collect(),
        accounts: group.texts(MEMBER_UID_ATTR).to_vec(),
        number: group.number(GID_NUMBER_ATTR),
    }))
}
