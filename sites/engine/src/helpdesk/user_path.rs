//! The part of an address that identifies a user's page: the connection and the `objectGUID`. It holds no name, because browsers and
//! proxies keep addresses. It gives no rights: each use is judged like a search.

use super::lookup::{LookupOutcome, UserQuery, find_user};
use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::error::AppError;
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::types::ids::ConnectionId;
use uuid::Uuid;

pub fn encode(user: &UserRef) -> String {
    format!("{}_{}", user.connection.0, user.guid)
}

fn parse(text: &str) -> Option<UserRef> {
    let (connection, guid) = text.split_once('_')?;
    let connection = Uuid::try_parse(connection).ok()?;
    let guid = Uuid::try_parse(guid).ok()?;
    Some(UserRef {
        connection: ConnectionId(connection),
        guid: ObjectGuid(guid.to_bytes_le()),
        dc: String::new(),
    })
}

/// Finds the user again. Returns none if there is no such user, or if the operator may not help the user now.
pub async fn resolve(context: &OperatorContext, text: &str) -> Result<Option<PersonStatus>, AppError> {
    let Some(user) = parse(text) else { return Ok(None) };
    Ok(match find_user(context, UserQuery::ByRef(&user)).await? {
        LookupOutcome::Served(user) => Some(*user),
        LookupOutcome::NotServed | LookupOutcome::Ambiguous => None,
    })
}
