//! Decides from a user's security descriptor whether they may write an attribute of their own account.
//!
//! Reading `allowedAttributesEffective` would take a bind as the user. That can count towards a lockout, counts as a logon, and fails for
//! a user who must change the password or may not log on from here.

use super::groups;
use super::password::ANY_USER;
use super::rights::class_of;
use super::security::{self, Descriptor, Grant, LIST, WRITE_DAC, WRITE_OWNER, WRITE_PROPERTY};
use crate::connection::{Connection, dn_of, filter};
use crate::error::Fault;
use crate::users::versions::SCHEMA;
use futures::future::join3;
use ldap3::Scope;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::DirectoryReason;
use uuid::Uuid;

/// Network and This Organization (MS-DTYP 2.4.2.4), which a bind adds to the token.
const LOGON_SIDS: [[u8; 12]; 2] =
    [[1, 1, 0, 0, 0, 0, 0, 5, 2, 0, 0, 0], [1, 1, 0, 0, 0, 0, 0, 5, 15, 0, 0, 0]];

/// Also true if the user may grant themselves the right, or has it under a condition.
pub(crate) async fn may_write(
    connection: &Connection,
    guid: ObjectGuid,
    attribute: &str,
) -> Result<bool, Fault> {
    let dn = dn_of(guid);
    let controls = vec![security::list_and_owner()];
    let search = connection.search_with(&dn, Scope::Base, filter::ANY, &["objectClass", LIST], 1, controls);
    let (entries, token, ids) =
        join3(search, groups::read_token(connection, guid), read_schema_ids(connection, attribute)).await;
    let user = entries?.pop().ok_or(Fault::Because(DirectoryReason::NotFound))?;
    let ids = ids?;
    let mut token = token?;
    token.extend(ANY_USER.into_iter().chain(LOGON_SIDS).map(Vec::from));
    let bytes = user.values(LIST).pop().unwrap_or_default();
    let descriptor = Descriptor::parse(bytes).ok_or(Fault::Because(DirectoryReason::AccessDenied))?;
    let has_right = |mask: u32, objects: &[Uuid]| {
        descriptor.grants(&token, mask, objects, class_of(&user)) != Grant::Withheld
    };
    Ok(has_right(WRITE_PROPERTY, &ids)
        || has_right(WRITE_DAC, &[])
        || has_right(WRITE_OWNER, &[])
        || security::owner(bytes).is_some_and(|owner| token.contains(owner)))
}

/// The ids of the attribute and of its property set, which a forest can change.
async fn read_schema_ids(connection: &Connection, attribute: &str) -> Result<Vec<Uuid>, Fault> {
    const IDS: &[&str] = &["schemaIDGUID", "attributeSecurityGUID"];
    let root = connection.read("", filter::ANY, &[SCHEMA]).await?;
    let schema = root.as_ref().and_then(|root| root.text(SCHEMA)).unwrap_or_default();
    let filter = filter::attribute_named(connection.schema().name(attribute));
    let entries = connection.search(schema, Scope::OneLevel, &filter, IDS, 1).await?;
    let values = entries.iter().flat_map(|entry| IDS.iter().flat_map(move |name| entry.values(name)));
    let ids: Vec<_> = values.filter_map(|id| Uuid::from_slice_le(id).ok()).collect();
    if ids.is_empty() { Err(Fault::Because(DirectoryReason::AccessDenied)) } else { Ok(ids) }
}
