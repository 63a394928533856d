//! Finds users by the name that the user typed, and reads them again by `objectGUID`.

use super::dialect::{AccountState, LdapDialect, ResponseOrigin, StatePart};
use super::identity;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::directory::{
    DistinguishedName, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef, implicit_upn,
};
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::{DirectoryErrorKind, UserCandidate, UserLookup};
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::context::AttributeName;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const NAME_ATTRS: &[&str] = &["objectGUID", "sAMAccountName", "userPrincipalName", "displayName", "mail"];
/// The most users with the same name to read, when looking for the one who owns it.
const MAX_NAME_MATCHES: i32 = 16;

/// What [`record`] needs.
pub(crate) fn record_attributes(dialect: &dyn LdapDialect) -> Vec<&'static str> {
    [NAME_ATTRS, dialect.state_attributes(StatePart::Status)].concat()
}

/// Finds the user with this name below `base`.
pub(crate) async fn find(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    base: &DistinguishedName,
    name: &LoginName,
) -> Result<UserLookup, LdapRequestError> {
    let domain = dn(connection.domain()).and_then(|domain| domain.dns_domain());
    let filter = filter::user_named(connection.schema(), name, domain.as_deref());
    let entries = connection
        .search(base.as_str(), Scope::Subtree, &filter, &record_attributes(dialect), MAX_NAME_MATCHES)
        .await?;
    let implicit = |entry: &LdapEntry| implicit_upn(entry.text("sAMAccountName")?, &dn(entry.dn())?);
    match name.owners(entries, |entry| entry.text("userPrincipalName"), implicit).as_slice() {
        [] => Ok(UserLookup::NotFound),
        [entry] => Ok(UserLookup::One(Box::new(record(dialect, connection, origin, entry).await?))),
        _ => Ok(UserLookup::Ambiguous),
    }
}

fn dn(text: &str) -> Option<DistinguishedName> {
    DistinguishedName::parse(text).ok()
}

/// Finds the users below `base` that match a search.
pub(crate) async fn search(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    base: &DistinguishedName,
    query: &PersonQuery,
    shown: &[&'static str],
    most: u32,
) -> Result<Vec<UserCandidate>, LdapRequestError> {
    let mut attributes: BTreeSet<&str> = record_attributes(dialect).iter().chain(shown).copied().collect();
    let most = i32::try_from(most).unwrap_or(i32::MAX);
    let filter = filter::users_like(connection.schema(), query);
    let entries = if let PersonQuery::Substrings { digits, .. } = query {
        attributes.extend(PersonQuery::SCANNED_ATTRIBUTES.into_iter().chain(PersonQuery::PHONE_ATTRIBUTES));
        // No filter can say that only spaces and signs may stand between the digits of a number.
        let is_meant =
            |entry: &LdapEntry| digits.is_none() || query.matches(|attribute| entry.text(attribute));
        let attributes = Vec::from_iter(attributes);
        let limit = Duration::from_millis(PersonQuery::SCAN_TIMEOUT.0);
        connection.scan(base.as_str(), &filter, &attributes, most, limit, is_meant).await?
    } else {
        // Reads one page, since Samba ignores the size limit of a search.
        connection.page(base.as_str(), &filter, &Vec::from_iter(attributes), most, Vec::new()).await?.entries
    };
    let mut found = Vec::new();
    for (entry, state) in entries.iter().zip(dialect.states(connection, &entries).await?) {
        let record = record_with(origin, entry, state)?;
        let values = shown.iter().filter_map(|name| entry.text(name)).filter(|value| !value.is_empty());
        found.push(UserCandidate { record, shown: values.map(str::to_owned).collect() });
    }
    Ok(found)
}

/// Reads the first value of each of these attributes.
pub(crate) async fn attributes(
    connection: &LdapConnection,
    guid: ObjectGuid,
    wanted: &BTreeSet<UserAttribute>,
) -> Result<BTreeMap<UserAttribute, String>, LdapRequestError> {
    let names: Vec<_> = wanted.iter().map(|attribute| attribute.name()).collect();
    let entry = identity::read(connection, guid, &names).await?;
    let value = |attribute: &UserAttribute| Some((*attribute, entry.text(attribute.name())?.to_owned()));
    Ok(wanted.iter().filter_map(value).collect())
}

/// Reads all values of these attributes that are text.
pub(crate) async fn values(
    connection: &LdapConnection,
    guid: ObjectGuid,
    wanted: &BTreeSet<AttributeName>,
) -> Result<BTreeMap<AttributeName, Vec<String>>, LdapRequestError> {
    let names: Vec<_> = wanted.iter().map(AttributeName::as_str).collect();
    let entry = identity::read(connection, guid, &names).await?;
    let all = wanted.iter().map(|attribute| (attribute.clone(), entry.texts(attribute.as_str()).to_vec()));
    Ok(all.filter(|(_, values)| !values.is_empty()).collect())
}

pub(crate) async fn read(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    guid: ObjectGuid,
) -> Result<UserRecord, LdapRequestError> {
    record(dialect, connection, origin, &identity::read(connection, guid, &record_attributes(dialect)).await?)
        .await
}

pub(crate) async fn password_expiry(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<Option<Timestamp>, LdapRequestError> {
    let user = identity::read(connection, guid, dialect.state_attributes(StatePart::Expiry)).await?;
    Ok(dialect.states(connection, &[user]).await?.pop().and_then(|state| state.password_expires))
}

pub(crate) async fn record(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    entry: &LdapEntry,
) -> Result<UserRecord, LdapRequestError> {
    record_with(
        origin,
        entry,
        dialect.states(connection, std::slice::from_ref(entry)).await?.pop().unwrap_or_default(),
    )
}

pub(crate) fn record_with(
    origin: ResponseOrigin<'_>,
    entry: &LdapEntry,
    state: AccountState,
) -> Result<UserRecord, LdapRequestError> {
    let unreadable = || LdapRequestError::Reason(DirectoryErrorKind::AccessDenied);
    let text = |attribute| entry.text(attribute).filter(|text| !text.is_empty()).map(str::to_owned);
    let account = text("sAMAccountName").ok_or_else(unreadable)?;
    let guid = entry.guid().ok_or_else(unreadable)?;
    Ok(UserRecord {
        user: UserRef { connection: origin.connection, guid, dc: origin.dc.to_owned() },
        dn: DistinguishedName::parse(entry.dn())
            .map_err(|_| LdapRequestError::Reason(DirectoryErrorKind::Refused))?,
        display_name: text("displayName").or_else(|| text("cn")).unwrap_or_else(|| account.clone()),
        account,
        upn: text("userPrincipalName"),
        mail: text("mail"),
        status: state.status,
        password_set: state.password_set,
    })
}
