//! Reaches a user by `objectGUID`, or by what the server has instead.

use crate::connection::{Connection, Entry, REFERRAL, dn_of, filter};
use crate::error::Fault;
use ldap3::Scope;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::DirectoryReason;

pub(crate) async fn read(
    connection: &Connection,
    guid: ObjectGuid,
    attributes: &[&str],
) -> Result<Entry, Fault> {
    let schema = connection.schema();
    let found = if schema.is_of_microsoft() {
        match connection.read(&dn_of(guid), schema.users, attributes).await {
            // The object belongs to another domain of the forest.
            Err(Fault::Refused(result)) if result.rc == REFERRAL => None,
            other => other?,
        }
    } else {
        let filter = filter::user_with(schema, guid);
        let mut found =
            connection.search(connection.domain(), Scope::Subtree, &filter, attributes, 2).await?;
        if found.len() > 1 {
            return Err(Fault::Because(DirectoryReason::Ambiguous));
        }
        found.pop()
    };
    found.ok_or(Fault::Because(DirectoryReason::NotFound))
}

/// The DN by which to change a user who was just read.
pub(crate) fn target(connection: &Connection, guid: ObjectGuid, user: &Entry) -> String {
    if connection.schema().is_of_microsoft() { dn_of(guid) } else { user.dn().to_owned() }
}
