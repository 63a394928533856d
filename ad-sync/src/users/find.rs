//! Finds users by the name that the user typed, and reads them again by `objectGUID`.

use super::dialect::{AccountState, LdapDialect, ResponseOrigin, StatePart};
use super::identity;
use crate::connection::{LdapConnection, LdapEntry, REFERRAL, filter};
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

/// What [`load_record`] needs.
pub(crate) fn record_attributes(dialect: &dyn LdapDialect) -> Vec<&'static str> {
    [NAME_ATTRS, dialect.state_attributes(StatePart::Status)].concat()
}

/// Finds the user with this name below `base`.
pub(crate) async fn find_user(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    base: &DistinguishedName,
    name: &LoginName,
) -> Result<UserLookup, LdapRequestError> {
    let domain = parse_dn(connection.domain()).and_then(|domain| domain.dns_domain());
    let filter = filter::user_by_name(connection.schema(), name, domain.as_deref());
    let entries = search_by_name(dialect, connection, base, &filter).await?;
    let principal = if connection.schema().is_microsoft() { "userPrincipalName" } else { "uid" };
    let implicit = |entry: &LdapEntry| implicit_upn(entry.text("sAMAccountName")?, &parse_dn(entry.dn())?);
    match name.best_matches(entries, |entry| entry.text(principal), implicit).as_slice() {
        [] => Ok(UserLookup::NotFound),
        [entry] => Ok(UserLookup::One(Box::new(load_record(dialect, connection, origin, entry).await?))),
        _ => Ok(UserLookup::Ambiguous),
    }
}

/// Finds all accounts with this name or email alias below `base`.
pub(crate) async fn find_accounts(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    base: &DistinguishedName,
    name: &LoginName,
) -> Result<Vec<UserRecord>, LdapRequestError> {
    let domain = parse_dn(connection.domain()).and_then(|domain| domain.dns_domain());
    let filter = filter::user_by_name_or_alias(connection.schema(), name, domain.as_deref());
    let entries = search_by_name(dialect, connection, base, &filter).await?;
    if entries.is_empty() {
        return Ok(Vec::new());
    }
    let states = dialect.account_states(connection, &entries).await?;
    let mut records: Vec<_> =
        entries.iter().zip(states).map(|(entry, state)| build_record(origin, entry, state)).collect();
    // An unreadable entry cannot be served, and must not hide one that can.
    if records.iter().any(Result::is_ok) {
        records.retain(Result::is_ok);
    }
    records.into_iter().collect()
}

async fn search_by_name(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    base: &DistinguishedName,
    filter: &str,
) -> Result<Vec<LdapEntry>, LdapRequestError> {
    let limit = i32::try_from(LoginName::MAX_MATCHES).unwrap_or(i32::MAX);
    connection.search(base.as_str(), Scope::Subtree, filter, &record_attributes(dialect), limit).await
}

fn parse_dn(text: &str) -> Option<DistinguishedName> {
    DistinguishedName::parse(text).ok()
}

/// Finds the users below `base` that match a search.
pub(crate) async fn search_users(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    base: &DistinguishedName,
    query: &PersonQuery,
    extra_attributes: &[&'static str],
    max_entries: u32,
) -> Result<Vec<UserCandidate>, LdapRequestError> {
    let mut attributes: BTreeSet<&str> =
        record_attributes(dialect).iter().chain(extra_attributes).copied().collect();
    let max_entries = i32::try_from(max_entries).unwrap_or(i32::MAX);
    let filter = filter::user_search(connection.schema(), query);
    let entries = if let PersonQuery::Substrings { digits, .. } = query {
        attributes.extend(PersonQuery::SCANNED_ATTRIBUTES.into_iter().chain(PersonQuery::PHONE_ATTRIBUTES));
        // No filter can say that only spaces and signs may stand between the digits of a number.
        let matches =
            |entry: &LdapEntry| digits.is_none() || query.matches(|attribute| entry.text(attribute));
        let attributes = Vec::from_iter(attributes);
        let time_limit = Duration::from_millis(PersonQuery::SCAN_TIMEOUT.0);
        connection.scan(base.as_str(), &filter, &attributes, max_entries, time_limit, matches).await?
    } else {
        // Reads one page, since Samba ignores the size limit of a search.
        connection
            .search_page(base.as_str(), &filter, &Vec::from_iter(attributes), max_entries, Vec::new())
            .await?
            .entries
    };
    let mut found = Vec::new();
    for (entry, state) in entries.iter().zip(dialect.account_states(connection, &entries).await?) {
        let record = build_record(origin, entry, state)?;
        let values =
            extra_attributes.iter().filter_map(|name| entry.text(name)).filter(|value| !value.is_empty());
        found.push(UserCandidate { record, attribute_values: values.map(str::to_owned).collect() });
    }
    Ok(found)
}

/// Reads the first value of each of these attributes.
pub(crate) async fn read_attributes(
    connection: &LdapConnection,
    guid: ObjectGuid,
    requested: &BTreeSet<UserAttribute>,
) -> Result<BTreeMap<UserAttribute, String>, LdapRequestError> {
    let names: Vec<_> = requested.iter().map(|attribute| attribute.name()).collect();
    let entry = identity::read_entry(connection, guid, &names).await?;
    let value = |attribute: &UserAttribute| Some((*attribute, entry.text(attribute.name())?.to_owned()));
    Ok(requested.iter().filter_map(value).collect())
}

/// Reads all values of these attributes that are text.
pub(crate) async fn read_attribute_values(
    connection: &LdapConnection,
    guid: ObjectGuid,
    requested: &BTreeSet<AttributeName>,
) -> Result<BTreeMap<AttributeName, Vec<String>>, LdapRequestError> {
    let names: Vec<_> = requested.iter().map(AttributeName::as_str).collect();
    let entry = identity::read_entry(connection, guid, &names).await?;
    let all = requested.iter().map(|attribute| (attribute.clone(), entry.texts(attribute.as_str()).to_vec()));
    Ok(all.filter(|(_, values)| !values.is_empty()).collect())
}

pub(crate) async fn read_user(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    guid: ObjectGuid,
) -> Result<UserRecord, LdapRequestError> {
    load_record(
        dialect,
        connection,
        origin,
        &identity::read_entry(connection, guid, &record_attributes(dialect)).await?,
    )
    .await
}

pub(crate) async fn read_manager(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    guid: ObjectGuid,
) -> Result<Option<UserRecord>, LdapRequestError> {
    let user = identity::read_entry(connection, guid, &["manager"]).await?;
    let [dn] = user.texts("manager") else { return Ok(None) };
    let found = match connection.read(dn, connection.schema().user_filter, &record_attributes(dialect)).await
    {
        // The manager belongs to another domain.
        Err(LdapRequestError::Refused(result)) if result.rc == REFERRAL => None,
        other => other?,
    };
    let Some(manager) = found else { return Ok(None) };
    load_record(dialect, connection, origin, &manager).await.map(Some)
}

pub(crate) async fn password_expiry(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<Option<Timestamp>, LdapRequestError> {
    let user = identity::read_entry(connection, guid, dialect.state_attributes(StatePart::Expiry)).await?;
    Ok(dialect.account_states(connection, &[user]).await?.pop().and_then(|state| state.password_expires))
}

pub(crate) async fn load_record(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    entry: &LdapEntry,
) -> Result<UserRecord, LdapRequestError> {
    build_record(
        origin,
        entry,
        dialect.account_states(connection, std::slice::from_ref(entry)).await?.pop().unwrap_or_default(),
    )
}

pub(crate) fn build_record(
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
        email: entry.email(),
        status: state.status,
        password_set: state.password_set,
    })
}
