//! Reaches a user by `objectGUID`, or by what the server has instead.

use crate::connection::descriptor::{DESCRIPTOR_ATTR, dacl_and_owner_control};
use crate::connection::{LdapConnection, LdapEntry, NO_SUCH_OBJECT, REFERRAL, filter, guid_dn};
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::DirectoryErrorKind;

/// Where reads are shared, the first one takes all that the request may need.
pub(crate) async fn read_entry(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attributes: &[&str],
) -> Result<LdapEntry, LdapRequestError> {
    let all = connection
        .shared_reads()
        .map(|reads| Vec::from_iter(reads.user_attributes.iter().map(String::as_str)));
    if let Some(all) =
        all.filter(|all| attributes.iter().all(|name| all.iter().any(|one| one.eq_ignore_ascii_case(name))))
    {
        match read_exactly(connection, guid, &all).await {
            // One attribute can fail the whole search, such as `tokenGroups` without a global catalog.
            Err(LdapRequestError::Refused(_)) => {}
            entry => return Ok(entry?.select(attributes)),
        }
    }
    read_exactly(connection, guid, attributes).await
}

async fn read_exactly(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attributes: &[&str],
) -> Result<LdapEntry, LdapRequestError> {
    let schema = connection.schema();
    let mut found = if schema.is_microsoft() {
        let controls = Vec::from_iter(attributes.contains(&DESCRIPTOR_ATTR).then(dacl_and_owner_control));
        match connection
            .search_with_controls(&guid_dn(guid), Scope::Base, schema.user_filter, attributes, 1, controls)
            .await
        {
            // A referral means that the object belongs to another domain of the forest.
            Err(LdapRequestError::Refused(result)) if [NO_SUCH_OBJECT, REFERRAL].contains(&result.rc) => {
                Vec::new()
            }
            other => other?,
        }
    } else {
        let filter = filter::user_by_guid(schema, guid);
        connection.search(connection.domain(), Scope::Subtree, &filter, attributes, 2).await?
    };
    if found.len() > 1 {
        return Err(LdapRequestError::Reason(DirectoryErrorKind::Ambiguous));
    }
    found.pop().ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))
}

/// The DN by which to change a user who was just read.
pub(crate) fn target_dn(connection: &LdapConnection, guid: ObjectGuid, user: &LdapEntry) -> String {
    if connection.schema().is_microsoft() { guid_dn(guid) } else { user.dn().to_owned() }
}
