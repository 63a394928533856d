//! Decides from a user's security descriptor whether they may write an attribute of their own account.
//!
//! Reading `allowedAttributesEffective` would take a bind as the user. That can count towards a lockout, counts as a logon, and fails for
//! a user who must change the password or may not log on from here.

use super::groups;
use super::password::ANY_USER_SIDS;
use super::schema_ids;
use super::security::{
    self, AccessDecision, DESCRIPTOR_ATTR, SecurityDescriptor, WRITE_DAC, WRITE_OWNER, WRITE_PROPERTY,
};
use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::users::identity;
use crate::users::versions::SCHEMA_CONTEXT_ATTR;
use futures::future::join3;

use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::DirectoryErrorKind;
use uuid::Uuid;

/// Network and This Organization (MS-DTYP 2.4.2.4), which a bind adds to the token.
const LOGON_SIDS: [[u8; 12]; 2] =
    [[1, 1, 0, 0, 0, 0, 0, 5, 2, 0, 0, 0], [1, 1, 0, 0, 0, 0, 0, 5, 15, 0, 0, 0]];

/// Also true if the user may grant themselves the right, or has it under a condition.
pub(crate) async fn may_write(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attribute: &str,
) -> Result<bool, LdapRequestError> {
    let user = identity::read_entry(connection, guid, &[DESCRIPTOR_ATTR]);
    let (user, token, ids) =
        join3(user, groups::read_token(connection, guid), read_schema_ids(connection, attribute)).await;
    let user = user?;
    let ids = ids?;
    let mut token = token?;
    token.extend(ANY_USER_SIDS.into_iter().chain(LOGON_SIDS).map(Vec::from));
    let bytes = user.values(DESCRIPTOR_ATTR).pop().unwrap_or_default();
    let descriptor =
        SecurityDescriptor::parse(bytes).ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?;
    let has_right = |mask: u32, objects: &[Uuid]| {
        descriptor.check_access(&token, mask, objects) != AccessDecision::Denied
    };
    Ok(has_right(WRITE_PROPERTY, &ids)
        || has_right(WRITE_DAC, &[])
        || has_right(WRITE_OWNER, &[])
        || security::owner_sid(bytes).is_some_and(|owner| token.contains(owner)))
}

pub(super) async fn read_schema_ids(
    connection: &LdapConnection,
    attribute: &str,
) -> Result<Vec<Uuid>, LdapRequestError> {
    let root = connection.read("", filter::ANY_OBJECT, &[SCHEMA_CONTEXT_ATTR]).await?;
    let schema = root.as_ref().and_then(|root| root.text(SCHEMA_CONTEXT_ATTR)).unwrap_or_default();
    let ids = schema_ids::read(connection, schema, attribute).await?;
    if ids.is_empty() { Err(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied)) } else { Ok(ids) }
}
