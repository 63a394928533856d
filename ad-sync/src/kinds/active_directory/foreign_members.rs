//! Finds the members that groups have from other domains. Those of another forest are foreign security principals, and those of the same
//! forest have no object here. The extended form of `member` gives the SID of both.

use super::groups::{PROTECTED_BUILTIN_RIDS, PROTECTED_DOMAIN_RIDS, read_token};
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::scope::read_object;
use futures::future::{try_join, try_join_all};
use ldap3::Scope;
use ldap3::controls::RawControl;
use passquorum_domain::directory::{DistinguishedName, ForeignMembers, ObjectGuid, SecurityId};
use passquorum_domain::ports::DirectoryErrorKind;
use std::collections::BTreeSet;

/// LDAP_SERVER_EXTENDED_DN_OID, and its value for hexadecimal ids (MS-ADTS 3.1.1.3.4.1.5).
const EXTENDED_DN_OID: &str = "1.2.840.113556.1.4.529";
const HEX_FORMAT: [u8; 5] = [0x30, 3, 2, 1, 0];
/// How the SIDs of built-in groups begin: S-1-5-32.
const BUILTIN_PREFIX: &[u8] = &[1, 2, 0, 0, 0, 0, 0, 5, 32, 0, 0, 0];
const CONCURRENT_READS: usize = 16;
const MAX_NESTED_GROUPS: usize = 1_000;
const MAX_MEMBERS: usize = 100_000;

pub(crate) async fn read_security_ids(
    connection: &LdapConnection,
    user: ObjectGuid,
) -> Result<BTreeSet<SecurityId>, LdapRequestError> {
    Ok(read_token(connection, user).await?.into_iter().map(SecurityId).collect())
}

pub(crate) async fn read(
    connection: &LdapConnection,
    groups: &[DistinguishedName],
) -> Result<ForeignMembers, LdapRequestError> {
    let head = connection.read(connection.domain(), filter::ANY_OBJECT, &["objectSid"]).await?;
    let domain = head.and_then(|head| account_prefix(&head.values("objectSid").concat()));
    let domain = domain.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?;
    let requested = try_join_all(groups.iter().map(|group| read_group(connection, &domain, group)));
    let (protected, requested) = try_join(read_protected(connection, &domain), requested).await?;
    let by_group = groups.iter().cloned().zip(requested).filter(|(_, members)| !members.is_empty()).collect();
    Ok(ForeignMembers { protected, by_group })
}

/// How the SIDs of a domain's accounts begin. They have one part more than the domain's own.
fn account_prefix(domain_sid: &[u8]) -> Option<Vec<u8>> {
    let [revision, count, rest @ ..] = domain_sid else { return None };
    Some([[*revision, count.checked_add(1)?].as_slice(), rest].concat())
}

async fn read_protected(
    connection: &LdapConnection,
    domain: &[u8],
) -> Result<BTreeSet<SecurityId>, LdapRequestError> {
    let mut terms = Vec::new();
    for (prefix, rids) in [(BUILTIN_PREFIX, PROTECTED_BUILTIN_RIDS), (domain, PROTECTED_DOMAIN_RIDS)] {
        terms.extend(
            rids.iter().map(|rid| filter::with_sid(&[prefix, rid.to_le_bytes().as_slice()].concat())),
        );
    }
    let groups = search_groups(connection, terms).await?;
    collect_nested(connection, domain, groups).await
}

async fn read_group(
    connection: &LdapConnection,
    domain: &[u8],
    name: &DistinguishedName,
) -> Result<BTreeSet<SecurityId>, LdapRequestError> {
    let group = read_object(connection, name, filter::NON_GLOBAL_GROUP, &["objectGUID"]).await?;
    collect_nested(connection, domain, Vec::from_iter(group)).await
}

async fn search_groups(
    connection: &LdapConnection,
    terms: Vec<String>,
) -> Result<Vec<LdapEntry>, LdapRequestError> {
    let filter = filter::non_global_groups_where(&filter::any_of(terms.into_iter()));
    connection.search_all(connection.domain(), &filter, &["objectGUID"]).await
}

async fn collect_nested(
    connection: &LdapConnection,
    domain: &[u8],
    mut pending: Vec<LdapEntry>,
) -> Result<BTreeSet<SecurityId>, LdapRequestError> {
    let mut visited: BTreeSet<_> = pending.iter().map(|group| group.dn().to_owned()).collect();
    let mut foreign = BTreeSet::new();
    while !pending.is_empty() {
        if visited.len() > MAX_NESTED_GROUPS {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::SizeLimit));
        }
        let batch = pending.split_off(pending.len().saturating_sub(CONCURRENT_READS));
        let terms = batch.iter().map(|group| filter::equal("memberOf", group.dn())).collect();
        let members = try_join_all(batch.iter().map(|group| read_members(connection, group.dn())));
        let (members, nested) = try_join(members, search_groups(connection, terms)).await?;
        foreign.extend(members.into_iter().flatten().filter(|sid| is_foreign(sid, domain)));
        pending.extend(nested.into_iter().filter(|group| visited.insert(group.dn().to_owned())));
    }
    Ok(foreign)
}

fn is_foreign(sid: &SecurityId, domain: &[u8]) -> bool {
    !sid.0.starts_with(domain) && !sid.0.starts_with(BUILTIN_PREFIX)
}

async fn read_members(connection: &LdapConnection, group: &str) -> Result<Vec<SecurityId>, LdapRequestError> {
    let mut sids = Vec::new();
    let mut count = 0;
    while count < MAX_MEMBERS {
        let attribute = if count == 0 { "member".to_owned() } else { format!("member;range={count}-*") };
        let control =
            RawControl { ctype: EXTENDED_DN_OID.to_owned(), crit: true, val: Some(HEX_FORMAT.to_vec()) };
        let found = connection
            .search_with_controls(
                group,
                Scope::Base,
                filter::ANY_OBJECT,
                &[attribute.as_str()],
                1,
                vec![control],
            )
            .await?;
        let (members, has_more) = found.first().map(|entry| entry.ranged_texts("member")).unwrap_or_default();
        sids.extend(members.iter().map(String::as_str).filter_map(parse_sid));
        if !has_more {
            return Ok(sids);
        }
        count += members.len();
    }
    Err(LdapRequestError::Reason(DirectoryErrorKind::SizeLimit))
}

/// Reads `<GUID=hex>;<SID=hex>;CN=name`. A contact has no SID.
pub(crate) fn parse_sid(extended_dn: &str) -> Option<SecurityId> {
    let mut ids = extended_dn.split(';').take_while(|part| part.starts_with('<'));
    let hex = ids.find_map(|part| part.strip_circumfix("<SID=", '>'))?;
    data_encoding::HEXLOWER_PERMISSIVE.decode(hex.as_bytes()).ok().map(SecurityId)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_is_foreign_by_the_sid_in_its_extended_name() {
        let sid = |hex: &str| parse_sid(&format!("<GUID=00ff>;<SID={hex}>;CN=a,DC=b")).unwrap();
        let domain = account_prefix(&sid("0104000000000005150000000A0000000B0000000C000000").0).unwrap();
        assert!(!is_foreign(&sid("0105000000000005150000000a0000000b0000000c000000f4010000"), &domain));
        assert!(is_foreign(&sid("0105000000000005150000000a0000000b0000000d000000f4010000"), &domain));
        assert!(!is_foreign(&sid("01020000000000052000000021020000"), &domain));
        assert_eq!(parse_sid("<GUID=00ff>;CN=a\\;<SID=01>;,DC=b"), None);
        assert_eq!(parse_sid("<SID=010>;CN=a"), None);
    }
}
