//! Reaches a user by `objectGUID`, or by what the server has instead.

use crate::connection::{LdapConnection, LdapEntry, REFERRAL, filter, guid_dn};
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::DirectoryErrorKind;

pub(crate) async fn read_entry(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attributes: &[&str],
) -> Result<LdapEntry, LdapRequestError> {
    let schema = connection.schema();
    let found = if schema.is_microsoft() {
        match connection.read(&guid_dn(guid), schema.user_filter, attributes).await {
            // The object belongs to another domain of the forest.
            Err(LdapRequestError::Refused(result)) if result.rc == REFERRAL => None,
            other => other?,
        }
    } else {
        let filter = filter::user_by_guid(schema, guid);
        let mut found =
            connection.search(connection.domain(), Scope::Subtree, &filter, attributes, 2).await?;
        if found.len() > 1 {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::Ambiguous));
        }
        found.pop()
    };
    found.ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))
}

/// The DN by which to change a user who was just read.
pub(crate) fn target_dn(connection: &LdapConnection, guid: ObjectGuid, user: &LdapEntry) -> String {
    if connection.schema().is_microsoft() { guid_dn(guid) } else { user.dn().to_owned() }
}
