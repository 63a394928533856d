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

pub(crate) async fn read_memberships(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    user: &UserRecord,
    groups: &[DistinguishedName],
    containers: &[DistinguishedName],
) -> Result<ScopeMemberships, LdapRequestError> {
    let containment = containers.iter().map(|container| async move {
        if user.dn.is_within(container) {
            return Ok(Some(true));
        }
        let object = read_object(connection, container, filter::ANY_OBJECT, &["objectGUID"]).await?;
        let canonical = object.map(|object| DistinguishedName::parse(object.dn()));
        Ok::<_, LdapRequestError>(
            canonical.map(|canonical| canonical.is_ok_and(|canonical| user.dn.is_within(&canonical))),
        )
    });
    let (memberships, containment) =
        join(dialect.read_memberships(connection, user.user.guid, groups), try_join_all(containment)).await;
    let mut memberships = memberships?;
    for (container, is_inside) in containers.iter().zip(containment?) {
        memberships.add(container, is_inside);
    }
    Ok(memberships)
}

/// The names without an object. A dynamic group counts as missing, since its members are unknown.
pub(crate) async fn find_missing(
    connection: &LdapConnection,
    names: &[DistinguishedName],
) -> Result<Vec<DistinguishedName>, LdapRequestError> {
    let lookups = names.iter().map(|name| async move {
        let object =
            read_object(connection, name, filter::ANY_OBJECT, &["objectGUID", MEMBER_URL_ATTR]).await?;
        let exists = object.is_some_and(|object| object.text(MEMBER_URL_ATTR).is_none());
        Ok::<_, LdapRequestError>((!exists).then(|| name.clone()))
    });
    Ok(try_join_all(lookups).await?.into_iter().flatten().collect())
}

pub(crate) async fn read_object(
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
