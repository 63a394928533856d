//! The Account Policy plug-in of 389 bars users who have not bound for a time. It leaves no mark, and a new password does not help.

use super::server::parse_duration;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use crate::users::{scope, time};
use ldap3::Scope;
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeMap;

const PLUGIN_DN: &str = "cn=Account Policy Plugin,cn=plugins,cn=config";
const LIMIT_ATTR: &str = "accountInactivityLimit";
const LAST_LOGIN_ATTR: &str = "lastLoginTime";

/// Marks such users as expired.
pub(super) async fn apply(
    connection: &LdapConnection,
    users: &[LdapEntry],
    states: &mut [AccountState],
    now: Timestamp,
) -> Result<(), LdapRequestError> {
    let Some(config) = read_config(connection).await? else { return Ok(()) };
    let fallback = config.text("altstateattrname").unwrap_or("createTimestamp");
    let mut limits = BTreeMap::from([(None, parse_duration(&config, LIMIT_ATTR))]);
    for (user, state) in users.iter().zip(states) {
        let policy = user.text("acctPolicySubentry").and_then(|dn| DistinguishedName::parse(dn).ok());
        if let Some(dn) = policy.as_ref().filter(|_| !limits.contains_key(&policy)) {
            let entry = scope::read_object(connection, dn, filter::ANY_OBJECT, &[LIMIT_ATTR]).await?;
            limits.insert(policy.clone(), entry.and_then(|entry| parse_duration(&entry, LIMIT_ATTR)));
        }
        let last =
            user.text(LAST_LOGIN_ATTR).or_else(|| user.text(fallback)).and_then(time::parse_generalized);
        let limit = limits.get(&policy).copied().flatten();
        state.status.expired |= last.zip(limit).is_some_and(|(last, limit)| last.plus(limit) < now);
    }
    Ok(())
}

/// `None` if the plug-in is off, cannot be read, or counts from another attribute.
async fn read_config(connection: &LdapConnection) -> Result<Option<LdapEntry>, LdapRequestError> {
    if connection.schema().kind != DirectoryKind::Ds389 {
        return Ok(None);
    }
    let attributes = ["nsslapd-pluginEnabled", "stateattrname", "altstateattrname", LIMIT_ATTR];
    let entries =
        match connection.search(PLUGIN_DN, Scope::Subtree, filter::ANY_OBJECT, &attributes, 10).await {
            Err(LdapRequestError::Refused(_)) => return Ok(None),
            found => found?,
        };
    let is_on = entries.iter().any(|entry| entry.is_true("nsslapd-pluginEnabled"));
    Ok(entries.into_iter().find(|entry| {
        is_on
            && entry.dn().starts_with("cn=config,")
            && entry.text("stateattrname").is_none_or(|name| name.eq_ignore_ascii_case(LAST_LOGIN_ATTR))
    }))
}
