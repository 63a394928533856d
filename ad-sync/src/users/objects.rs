//! Searches the domain for the groups and OUs by which administrators select users.

use super::scope::read_object;
use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use futures::future::try_join_all;
use ldap3::Scope;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::ports::ObjectQuery;
use std::collections::BTreeMap;

const MAX_FILTER_TERMS: usize = 50;

/// Searches the whole domain, since groups are often outside the search base of the users.
pub(crate) async fn search(
    connection: &LdapConnection,
    query: &ObjectQuery,
    limit: u32,
) -> Result<Vec<DistinguishedName>, LdapRequestError> {
    let filter = filter::object_search(connection.schema(), query);
    let limit = i32::try_from(limit).unwrap_or(i32::MAX);
    let found =
        connection.search(connection.domain(), Scope::Subtree, &filter, &["objectGUID"], limit).await?;
    Ok(found.iter().filter_map(|entry| DistinguishedName::parse(entry.dn()).ok()).collect())
}

pub(crate) async fn read_ids(
    connection: &LdapConnection,
    names: &[DistinguishedName],
) -> Result<BTreeMap<DistinguishedName, ObjectGuid>, LdapRequestError> {
    let lookups = names.iter().map(|name| async move {
        let object = read_object(connection, name, filter::ANY_OBJECT, &["objectGUID"]).await?;
        Ok::<_, LdapRequestError>(object.and_then(|object| object.guid()).map(|id| (name.clone(), id)))
    });
    Ok(try_join_all(lookups).await?.into_iter().flatten().collect())
}

pub(crate) async fn locate(
    connection: &LdapConnection,
    ids: &[ObjectGuid],
) -> Result<BTreeMap<ObjectGuid, DistinguishedName>, LdapRequestError> {
    let searches = ids.chunks(MAX_FILTER_TERMS).map(|ids| async move {
        let filter = filter::objects_by_guid(connection.schema(), ids);
        // A page with room to spare ends the search at the server.
        let limit = i32::try_from(ids.len() + 1).unwrap_or(i32::MAX);
        connection.search(connection.domain(), Scope::Subtree, &filter, &["objectGUID"], limit).await
    });
    let found = try_join_all(searches).await?;
    Ok(found
        .iter()
        .flatten()
        .filter_map(|entry| entry.guid().zip(DistinguishedName::parse(entry.dn()).ok()))
        .collect())
}
