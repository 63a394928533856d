//! What Unix hosts and tools keep in an entry, and the server does not enforce: the dates of `shadowAccount` (RFC 2307), marks of
//! disabled accounts, and copies of the password.

use super::server::parse_positive;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use ldap3::Scope;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeSet;

/// From here on `shadowMax` means "never", as it does for `chage`.
const UNLIMITED_DAYS: u32 = 10_000;
const BATCH_SIZE: u8 = 100;

/// Each with its object class, which shows it to an account that may not read it, and the overlay that renews it.
const PASSWORD_COPIES: [(&str, &str, &str); 4] = [
    ("shadowLastChange", "shadowAccount", "smbk5pwd"),
    ("sambaNTPassword", "sambaSamAccount", "smbk5pwd"),
    ("krb5Key", "krb5KDCEntry", "smbk5pwd"),
    ("krbPrincipalKey", "krbPrincipalAux", "smbkrb5pwd"),
];

pub(super) fn apply_shadow_dates(
    connection: &LdapConnection,
    user: &LdapEntry,
    state: &mut AccountState,
    now: Timestamp,
) {
    let date = |attribute| parse_positive(user, attribute).map(|days| Timestamp(Span::days(days).0));
    if date("shadowExpire").is_some_and(|end| end <= now) {
        (state.status.expired, state.status.not_yet_valid) = (true, false);
    }
    let max_days = parse_positive(user, "shadowMax").filter(|days| *days < UNLIMITED_DAYS);
    let Some((changed, max_days)) = date("shadowLastChange").zip(max_days) else { return };
    state.obstacles.is_shadow_password_expired = changed.plus(Span::days(max_days)) <= now;
    // A new password may leave `shadowLastChange` as it was.
    let end = state.password_set.map_or(changed, |set| set.max(changed)).plus(Span::days(max_days));
    state.password_expires = Some(state.password_expires.map_or(end, |other| other.min(end)));
    // Without ppolicy the server has no date of its own, so a new password might never clear must-change.
    state.status.must_change_password |= end <= now && connection.offers_password_policy();
}

/// Several users must have been read with their `objectGUID`.
pub(super) async fn apply_disabled_filter(
    connection: &LdapConnection,
    users: &[LdapEntry],
    states: &mut [AccountState],
) -> Result<(), LdapRequestError> {
    let Some(is_enabled) = &connection.schema().custom_filters.enabled else { return Ok(()) };
    let mut enabled = Vec::new();
    for batch in users.chunks(BATCH_SIZE.into()) {
        if let [user] = batch {
            enabled.extend(connection.read(user.dn(), is_enabled, &["1.1"]).await?);
        } else {
            let filter =
                filter::among(connection.schema(), batch.iter().filter_map(LdapEntry::guid), is_enabled);
            enabled.extend(
                connection
                    .search(connection.domain(), Scope::Subtree, &filter, &["1.1"], BATCH_SIZE.into())
                    .await?,
            );
        }
    }
    let enabled: BTreeSet<_> = enabled.iter().map(LdapEntry::dn).collect();
    for (user, state) in users.iter().zip(states) {
        state.obstacles.is_disabled_by_filter = !enabled.contains(user.dn());
        state.status.disabled |= state.obstacles.is_disabled_by_filter;
        // The mark that the filter finds may be part of the old hash.
        state.obstacles.refuses_reset |= state.status.disabled;
    }
    Ok(())
}

/// What `directory check` says about the users below `base`.
pub(super) async fn warnings(
    connection: &LdapConnection,
    base: &str,
) -> Result<Vec<String>, LdapRequestError> {
    let schema = connection.schema();
    let is_openldap = schema.kind == DirectoryKind::Openldap;
    let mut warnings = Vec::new();
    for (attribute, class, overlay) in PASSWORD_COPIES {
        if has_user(connection, base, filter::equal("objectClass", class)).await? {
            let remedy = if is_openldap { format!("the overlay {overlay}") } else { "the server".to_owned() };
            warnings.push(format!(
                "some users are a {class}, and passquorum does not write their {attribute}; make sure that {remedy} renews it with each new password"
            ));
        }
    }
    if let Some(is_enabled) = &schema.custom_filters.enabled {
        if !has_user(connection, base, is_enabled.clone()).await?
            && has_user(connection, base, String::new()).await?
        {
            warnings.push("every user counts as disabled; correct --disabled-filter, or let the service account search its attributes".to_owned());
        }
    } else if has_user(connection, base, filter::equal("objectClass", "posixAccount")).await? {
        warnings.push("a reset reopens a Unix account that is locked by ! in its hash, and replaces a {SASL} value; if you have such accounts, name them with connection set --disabled-filter".to_owned());
    }
    Ok(warnings)
}

async fn has_user(
    connection: &LdapConnection,
    base: &str,
    condition: String,
) -> Result<bool, LdapRequestError> {
    let filter = filter::users_where(connection.schema(), &[condition]);
    match connection.search(base, Scope::Subtree, &filter, &["1.1"], 1).await {
        // The check of the rights reports an account that may not search.
        Err(LdapRequestError::Refused(_)) => Ok(false),
        found => Ok(!found?.is_empty()),
    }
}
