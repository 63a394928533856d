//! Finds the groups and containers to which a user belongs.
//!
//! Two DNs that are equal as text name the same object. In all other cases the domain controller is asked: it accepts
//! more spellings than this program knows, and reports missing objects.

use super::dialect::LdapDialect;
use crate::connection::{LdapConnection, LdapEntry, REFERRAL, filter};
use crate::error::LdapRequestError;
use futures::future::{join, try_join_all};

use passquorum_domain::directory::{DistinguishedName, UserRecord};
use passquorum_domain::policy::scope::ScopeMemberships;

/// Invalid DN syntax (RFC 4511, 4.1.9): no object can have such a name.
const INVALID_DN_SYNTAX: u32 = 34;
/// The attribute of a group whose members are the result of a search.
pub(crate) const MEMBER_URL_ATTR: &str = "memberURL";

pub(crate) async fn belonging(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    user: &UserRecord,
    groups: &[DistinguishedName],
    containers: &[DistinguishedName],
    protected_groups: &[DistinguishedName],
) -> Result<ScopeMemberships, LdapRequestError> {
    let mut all_groups = groups.to_vec();
    all_groups.extend(protected_groups.iter().filter(|group| !groups.contains(group)).cloned());
    let placed = containers.iter().map(|container| async move {
        if user.dn.is_within(container) {
            return Ok(Some(true));
        }
        let object = object(connection, container, filter::ANY_OBJECT, &["objectGUID"]).await?;
        let written = object.map(|object| DistinguishedName::parse(object.dn()));
        Ok::<_, LdapRequestError>(
            written.map(|written| written.is_ok_and(|written| user.dn.is_within(&written))),
        )
    });
    let (belonging, placed) =
        join(dialect.groups_of(connection, user.user.guid, &all_groups), try_join_all(placed)).await;
    let mut belonging = belonging?;
    for group in protected_groups {
        let is_gone = belonging.gone.contains(group);
        if is_gone {
            tracing::warn!(%group, "a protected group is missing, so every account counts as protected");
        }
        belonging.is_protected |= is_gone || belonging.to.contains(group);
    }
    for names in [&mut belonging.to, &mut belonging.gone, &mut belonging.unproven] {
        names.retain(|name| groups.contains(name));
    }
    for (container, lies_in) in containers.iter().zip(placed?) {
        belonging.add(container, lies_in);
    }
    Ok(belonging)
}

/// The names without an object. A dynamic group counts as missing, since its members are unknown.
pub(crate) async fn missing(
    connection: &LdapConnection,
    names: &[DistinguishedName],
) -> Result<Vec<DistinguishedName>, LdapRequestError> {
    let looked = names.iter().map(|name| async move {
        let object = object(connection, name, filter::ANY_OBJECT, &["objectGUID", MEMBER_URL_ATTR]).await?;
        let is_there = object.is_some_and(|object| object.text(MEMBER_URL_ATTR).is_none());
        Ok::<_, LdapRequestError>((!is_there).then(|| name.clone()))
    });
    Ok(try_join_all(looked).await?.into_iter().flatten().collect())
}

pub(crate) async fn object(
    connection: &LdapConnection,
    name: &DistinguishedName,
    filter: &str,
    attributes: &[&str],
) -> Result<Option<LdapEntry>, LdapRequestError> {
    match connection.read(name.as_str(), filter, attributes).await {
        // A referral means that the object belongs to another domain.
        Err(LdapRequestError::Refused(result)) if [INVALID_DN_SYNTAX, REFERRAL].contains(&result.rc) => {
            Ok(None)
        }
        read => read,
    }
}
