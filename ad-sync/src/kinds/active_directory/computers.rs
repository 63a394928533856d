//! The computers of a domain, with what each has published below its account for offline reset.

use super::groups::members_filter;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::connection_points::KEYWORDS_ATTR;
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::directory::{ComputerAccount, ComputerName, DistinguishedName};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_offline::record::{self, ComputerEnrolment};
use std::collections::{BTreeMap, BTreeSet};

const COMPUTER_ATTRS: &[&str] = &["objectGUID", "sAMAccountName", "userAccountControl"];
const ACCOUNT_DISABLED: i64 = 2;

pub(crate) async fn find(
    connection: &LdapConnection,
    name: &ComputerName,
    groups: &[DistinguishedName],
) -> Result<Option<ComputerAccount>, LdapRequestError> {
    let name_filter = filter::computer_by_name(name);
    let found =
        connection.search(connection.domain(), Scope::Subtree, &name_filter, COMPUTER_ATTRS, 2).await?;
    let [account] = &found[..] else { return Ok(None) };
    let is_member = match membership_filter(connection, groups).await? {
        Some(filter) => connection.read(account.dn(), &filter, &["objectGUID"]).await?.is_some(),
        None => false,
    };
    let point = connection
        .read(&point_dn(account), &filter::point_by_name(record::POINT_NAME), &[KEYWORDS_ATTR])
        .await?;
    Ok(parse_computer(account, is_member, point.as_ref()))
}

pub(crate) async fn list_enrolled(
    connection: &LdapConnection,
    groups: &[DistinguishedName],
) -> Result<Vec<ComputerAccount>, LdapRequestError> {
    let domain = connection.domain();
    let points =
        connection.search_all(domain, &filter::point_by_name(record::POINT_NAME), &[KEYWORDS_ATTR]).await?;
    let points: BTreeMap<_, _> = points.iter().map(|point| (point.dn().to_lowercase(), point)).collect();
    let allowed = match membership_filter(connection, groups).await? {
        Some(filter) => connection.search_all(domain, &filter, &["objectGUID"]).await?,
        None => Vec::new(),
    };
    let allowed: BTreeSet<_> = allowed.iter().filter_map(LdapEntry::guid).collect();
    let accounts = connection.search_all(domain, filter::COMPUTER, COMPUTER_ATTRS).await?;
    let with_point = |account: &LdapEntry| {
        let point = points.get(&point_dn(account).to_lowercase())?;
        parse_computer(account, allowed.contains(&account.guid()?), Some(point))
    };
    Ok(accounts.iter().filter_map(with_point).collect())
}

fn point_dn(account: &LdapEntry) -> String {
    format!("CN={},{}", record::POINT_NAME, account.dn())
}

/// A filter for the computers in any of these groups. A group that is gone has no members.
async fn membership_filter(
    connection: &LdapConnection,
    groups: &[DistinguishedName],
) -> Result<Option<String>, LdapRequestError> {
    let mut conditions = Vec::new();
    for group in groups {
        match members_filter(connection, group).await {
            Err(LdapRequestError::Reason(DirectoryErrorKind::NotFound)) => {}
            condition => conditions.push(condition?),
        }
    }
    Ok((!conditions.is_empty()).then(|| filter::computers_where(&filter::any_of(conditions.into_iter()))))
}

fn parse_computer(
    account: &LdapEntry,
    is_member: bool,
    point: Option<&LdapEntry>,
) -> Option<ComputerAccount> {
    Some(ComputerAccount {
        guid: account.guid()?,
        name: ComputerName::parse(account.text("sAMAccountName")?).ok()?,
        is_disabled: account.number("userAccountControl").is_none_or(|bits| bits & ACCOUNT_DISABLED != 0),
        is_member,
        enrolment: point.and_then(|point| ComputerEnrolment::from_keywords(point.texts(KEYWORDS_ATTR))),
    })
}
