//! Searches the domain for the groups and OUs by which administrators select users.

use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::ObjectQuery;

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
