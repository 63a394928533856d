//! Membership in a group is direct, through other groups, or as the primary group, which is in no `member` attribute.

use super::security::Sid;
use crate::connection::{LdapConnection, LdapEntry, MAX_PAGE_SIZE, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::DirectMembers;
use crate::users::identity;
use crate::users::scope::{NamedEntries, read_object};
use futures::future::join;
use ldap3::Scope;
use ldap3::controls::RawControl;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRecord};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::DirectoryErrorKind;
use std::collections::BTreeSet;

/// The user's security groups, also nested and primary ones. It needs a right to read it, and a global catalog.
pub(super) const TOKEN_GROUPS: &str = "tokenGroups";
/// The bit of `groupType` that a distribution group lacks.
pub(super) const SECURITY_ENABLED: i64 = 0x8000_0000;
pub(super) const MAX_FILTER_TERMS: usize = 50;
/// LDAP_SERVER_RANGE_RETRIEVAL_NOERR_OID: a range behind the last value is empty, and no error (MS-ADTS 3.1.1.3.4.1.22).
const EMPTY_RANGES_OID: &str = "1.2.840.113556.1.4.1948";
const MAX_MEMBERS: usize = 5_000_000;
/// Administrator, krbtgt, Domain Admins, Domain Controllers, Schema Admins, Enterprise Admins, Read-only Domain Controllers, Key Admins
/// and Enterprise Key Admins.
pub(super) const PROTECTED_DOMAIN_RIDS: &[u32] = &[500, 502, 512, 516, 518, 519, 521, 526, 527];
/// Administrators; Account, Server, Print and Backup Operators; Replicator.
pub(super) const PROTECTED_BUILTIN_RIDS: &[u32] = &[544, 548, 549, 550, 551, 552];

/// A filter for the members of a group: direct ones, those of groups in it, and those whose primary group is one of
/// these.
pub(crate) async fn members_filter(
    connection: &LdapConnection,
    group: &DistinguishedName,
) -> Result<String, LdapRequestError> {
    let object = connection.read(group.as_str(), filter::ANY_OBJECT, &["objectSid"]).await?;
    let object = object.ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))?;
    let chain = filter::member_in_chain(group);
    let nested = filter::groups_where(&chain);
    let nested = connection.search_all(connection.domain(), &nested, &["objectSid"]).await?;
    let sids = std::iter::once(&object).chain(&nested).filter_map(|group| group.values("objectSid").pop());
    let primary = sids.filter_map(relative_id).map(filter::primary_group);
    Ok(filter::any_of(std::iter::once(chain).chain(primary)))
}

/// The same as several conditions with an index, for a list of the members. Samba has none for `memberOf`, so that is asked only where `member` may not show all.
pub(crate) async fn member_conditions(
    connection: &LdapConnection,
    group: &DistinguishedName,
) -> Result<Vec<String>, LdapRequestError> {
    let by_name = |name: &str| filter::equal("distinguishedName", name);
    let (mut terms, mut visited, mut pending) = (BTreeSet::new(), BTreeSet::new(), vec![group.clone()]);
    while let Some(group) = pending.pop() {
        if !visited.insert(group.normalized()) {
            continue;
        }
        let direct = read_members(connection, &group)
            .await?
            .ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))?;
        terms.extend(direct.number.and_then(|rid| rid.try_into().ok()).map(filter::primary_group));
        let mut unseen: BTreeSet<_> = direct.names.iter().map(String::as_str).collect();
        let mut inner = Vec::new();
        for filter in any_of_batches(direct.names.iter().map(|name| by_name(name))) {
            for member in connection.search_all(connection.domain(), &filter, &["objectClass"]).await? {
                unseen.remove(member.dn());
                if member.texts("objectClass").iter().any(|class| class == "group") {
                    inner.push(member);
                } else {
                    terms.insert(by_name(member.dn()));
                }
            }
        }
        if direct.names.is_empty() || !unseen.is_empty() {
            // A global catalog has the groups of other domains in the `memberOf` of this domain's users and groups.
            let links =
                unseen.into_iter().chain([group.as_str()]).map(|name| filter::equal("memberOf", name));
            let links: Vec<_> = links.collect();
            for filter in any_of_batches(links.iter().cloned()) {
                inner.extend(
                    connection
                        .search_all(connection.domain(), &filter::groups_where(&filter), &["1.1"])
                        .await?,
                );
            }
            terms.extend(links);
        }
        pending.extend(inner.iter().filter_map(|inner| DistinguishedName::parse(inner.dn()).ok()));
    }
    Ok(any_of_batches(terms.into_iter()))
}

fn any_of_batches(terms: impl Iterator<Item = String>) -> Vec<String> {
    let terms: Vec<_> = terms.collect();
    terms.chunks(MAX_FILTER_TERMS).map(|batch| filter::any_of(batch.iter().cloned())).collect()
}

/// What a group's own entry says of its members. They are read in ranges, since one answer may not hold them all.
pub(crate) async fn read_members(
    connection: &LdapConnection,
    group: &DistinguishedName,
) -> Result<Option<DirectMembers>, LdapRequestError> {
    let mut members = DirectMembers::default();
    while members.names.len() < MAX_MEMBERS {
        let entry = if members.names.is_empty() {
            read_object(connection, group, filter::ANY_OBJECT, &["objectSid", "member"]).await?
        } else {
            let range = format!("member;range={}-*", members.names.len());
            let controls = vec![RawControl { ctype: EMPTY_RANGES_OID.to_owned(), crit: false, val: None }];
            connection
                .search_with_controls(
                    group.as_str(),
                    Scope::Base,
                    filter::ANY_OBJECT,
                    &["objectSid", &range],
                    1,
                    controls,
                )
                .await?
                .pop()
        };
        let Some(entry) = entry else { return Ok(None) };
        let (names, has_more) = entry.ranged_texts("member");
        members.names.extend_from_slice(names);
        members.number = entry.values("objectSid").pop().and_then(relative_id).map(i64::from);
        if !has_more {
            return Ok(Some(members));
        }
    }
    Err(LdapRequestError::Reason(DirectoryErrorKind::SizeLimit))
}

/// Takes three requests, however many groups there are. Distribution groups and a hidden `tokenGroups` cost one more for each level.
pub(crate) async fn read_memberships(
    connection: &LdapConnection,
    record: &UserRecord,
    groups: &[DistinguishedName],
    containers: &[DistinguishedName],
) -> Result<ScopeMemberships, LdapRequestError> {
    let guid = record.user.guid;
    let names = [groups, containers].concat();
    let attributes = ["objectGUID", "objectSid", "groupType"];
    let (user, found) = join(
        read_user(connection, guid),
        NamedEntries::read(connection, &names, filter::ANY_OBJECT, &attributes),
    )
    .await;
    let (user, found) = (user?, found?);
    let is_distribution =
        |group: &LdapEntry| group.number("groupType").is_none_or(|bits| bits & SECURITY_ENABLED == 0);
    let mut sids = token_sids(&user);
    if user.values(TOKEN_GROUPS).is_empty()
        || groups.iter().filter_map(|name| found.get(name)).any(is_distribution)
    {
        sids.extend(search_groups(connection, &user).await?);
    }
    let is_in_token = |name| found.get(name).map(|group| sids.contains(&group.values("objectSid").concat()));
    let others: Vec<_> = groups.iter().filter(|name| is_in_token(name) == Some(false)).collect();
    let chained = find_chained(connection, &user, &others).await?;
    let is_protected = is_protected(&user) || sids.iter().any(|sid| is_protected_sid(sid));
    let mut memberships = ScopeMemberships { is_protected, ..ScopeMemberships::default() };
    for name in groups {
        found.record(&mut memberships, name, is_in_token(name).map(|is_in| is_in || chained.contains(&name)));
    }
    found.record_containers(&mut memberships, record, containers);
    Ok(memberships)
}

/// The groups to which the `memberOf` of the user or of their primary group leads. Unlike the token, it follows a distribution group into
/// a security group. That is rare, so one request asks for all, and only a match is narrowed down.
async fn find_chained<'g>(
    connection: &LdapConnection,
    user: &LdapEntry,
    groups: &[&'g DistinguishedName],
) -> Result<Vec<&'g DistinguishedName>, LdapRequestError> {
    let sids = user.values("objectSid").into_iter().map(<[u8]>::to_vec).chain(primary_sid(user));
    let starts = filter::any_of(sids.map(|sid| filter::with_sid(&sid)));
    let mut chained = Vec::new();
    let mut pending = Vec::from_iter((!groups.is_empty()).then_some(groups));
    while let Some(groups) = pending.pop() {
        let filter =
            format!("(&{starts}{})", filter::any_of(groups.iter().copied().map(filter::member_in_chain)));
        if !connection
            .search(connection.domain(), Scope::Subtree, &filter, &["objectGUID"], 2)
            .await?
            .is_empty()
        {
            match groups {
                [group] => chained.push(*group),
                _ => pending.extend(groups.chunks(groups.len().div_ceil(2))),
            }
        }
    }
    Ok(chained)
}

/// The security identifiers of the user and of their groups.
pub(super) async fn read_token(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<BTreeSet<Sid>, LdapRequestError> {
    let user = read_user(connection, guid).await?;
    let mut sids = token_sids(&user);
    if user.values(TOKEN_GROUPS).is_empty() {
        sids.extend(search_groups(connection, &user).await?);
    }
    Ok(sids)
}

async fn read_user(connection: &LdapConnection, guid: ObjectGuid) -> Result<LdapEntry, LdapRequestError> {
    const STORED_ATTRS: &[&str] = &["objectSid", "primaryGroupID", "adminCount"];
    let attributes = [STORED_ATTRS, &[TOKEN_GROUPS]].concat();
    match identity::read_entry(connection, guid, &attributes).await {
        Err(LdapRequestError::Refused(_)) => identity::read_entry(connection, guid, STORED_ATTRS).await,
        result => result,
    }
}

fn token_sids(user: &LdapEntry) -> BTreeSet<Sid> {
    let sids = user.values("objectSid").into_iter().chain(user.values(TOKEN_GROUPS));
    sids.map(<[u8]>::to_vec).chain(primary_sid(user)).collect()
}

fn primary_sid(user: &LdapEntry) -> Option<Sid> {
    Some(sid_with_rid(user.values("objectSid").pop()?, user.number("primaryGroupID")?.try_into().ok()?))
}

/// Finds the user's groups by their lists of members, level by level. `memberOf` would not do: where the access account may not read
/// it, the controller treats it as empty (MS-ADTS 3.1.1.4.3), and members of a denied group would get in.
async fn search_groups(
    connection: &LdapConnection,
    user: &LdapEntry,
) -> Result<BTreeSet<Sid>, LdapRequestError> {
    let mut terms = vec![filter::equal("member", user.dn())];
    terms.extend(primary_sid(user).as_deref().map(filter::with_sid));
    let mut visited = BTreeSet::from([user.dn().to_owned()]);
    let mut sids = BTreeSet::new();
    while !terms.is_empty() {
        let batch = terms.split_off(terms.len().saturating_sub(MAX_FILTER_TERMS));
        let filter = filter::groups_where(&filter::any_of(batch.into_iter()));
        let groups = connection
            .search(connection.domain(), Scope::Subtree, &filter, &["objectSid"], MAX_PAGE_SIZE)
            .await?;
        if i32::try_from(groups.len()) == Ok(MAX_PAGE_SIZE) {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::SizeLimit));
        }
        for group in groups {
            if visited.insert(group.dn().to_owned()) {
                terms.push(filter::equal("member", group.dn()));
                sids.extend(group.values("objectSid").pop().map(<[u8]>::to_vec));
            }
        }
    }
    Ok(sids)
}

/// By the entry alone, without the groups that hold it.
pub(crate) fn is_protected(entry: &LdapEntry) -> bool {
    entry.number("adminCount").is_some_and(|count| count != 0)
        || entry.values("objectSid").into_iter().any(is_protected_sid)
}

/// Whether AdminSDHolder protects this account or group, in any domain of the forest.
fn is_protected_sid(sid: &[u8]) -> bool {
    let rids = match sid {
        [1, 5, 0, 0, 0, 0, 0, 5, 21, 0, 0, 0, ..] => PROTECTED_DOMAIN_RIDS,
        [1, 2, 0, 0, 0, 0, 0, 5, 32, 0, 0, 0, ..] => PROTECTED_BUILTIN_RIDS,
        _ => return false,
    };
    relative_id(sid).is_some_and(|rid| rids.contains(&rid))
}

/// A security identifier in the same domain with another relative id, which is the last four bytes (MS-DTYP 2.4.2.2).
fn sid_with_rid(sid: &[u8], rid: u32) -> Vec<u8> {
    let domain = sid.get(..sid.len().saturating_sub(4)).unwrap_or_default();
    [domain, &rid.to_le_bytes()].concat()
}

/// The last part of a security identifier, which identifies the object in its domain.
pub(super) fn relative_id(sid: &[u8]) -> Option<u32> {
    sid.last_chunk().map(|rid| u32::from_le_bytes(*rid))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_primary_groups_identifier_is_the_users_with_another_end() {
        let user = [1, 5, 0, 0, 0, 0, 0, 5, 21, 0, 0, 0, 1, 2, 3, 4, 0x51, 4, 0, 0];
        let group = sid_with_rid(&user, 513);
        assert_eq!(group[..16], user[..16]);
        assert_eq!(group[16..], [1, 2, 0, 0]);
        assert_eq!(relative_id(&group), Some(513));
    }
}
