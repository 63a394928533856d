//! Finds the groups and containers to which a user belongs.
//!
//! Two DNs that are equal as text name the same object. In all other cases the domain controller is asked: it accepts
//! more spellings than this program knows, and reports missing objects.

use super::dialect::Dialect;
use crate::connection::{Connection, Entry, REFERRAL, filter};
use crate::error::Fault;
use futures::future::{join, try_join_all};

use passquorum_domain::directory::{DistinguishedName, UserRecord};
use passquorum_domain::policy::scope::Belonging;

/// Invalid DN syntax (RFC 4511, 4.1.9): no object can have such a name.
const INVALID_DN_SYNTAX: u32 = 34;
/// The attribute of a group whose members are the result of a search.
pub(crate) const DYNAMIC: &str = "memberURL";

pub(crate) async fn belonging(
    dialect: &dyn Dialect,
    connection: &Connection,
    user: &UserRecord,
    groups: &[DistinguishedName],
    containers: &[DistinguishedName],
    protected_groups: &[DistinguishedName],
) -> Result<Belonging, Fault> {
    let mut all_groups = groups.to_vec();
    all_groups.extend(protected_groups.iter().filter(|group| !groups.contains(group)).cloned());
    let placed = containers.iter().map(|container| async move {
        if user.dn.is_within(container) {
            return Ok(Some(true));
        }
        let object = object(connection, container, filter::ANY, &["objectGUID"]).await?;
        let written = object.map(|object| DistinguishedName::parse(object.dn()));
        Ok::<_, Fault>(written.map(|written| written.is_ok_and(|written| user.dn.is_within(&written))))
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
    connection: &Connection,
    names: &[DistinguishedName],
) -> Result<Vec<DistinguishedName>, Fault> {
    let looked = names.iter().map(|name| async move {
        let object = object(connection, name, filter::ANY, &["objectGUID", DYNAMIC]).await?;
        let is_there = object.is_some_and(|object| object.text(DYNAMIC).is_none());
        Ok::<_, Fault>((!is_there).then(|| name.clone()))
    });
    Ok(try_join_all(looked).await?.into_iter().flatten().collect())
}

pub(crate) async fn object(
    connection: &Connection,
    name: &DistinguishedName,
    filter: &str,
    attributes: &[&str],
) -> Result<Option<Entry>, Fault> {
    match connection.read(name.as_str(), filter, attributes).await {
        // A referral means that the object belongs to another domain.
        Err(Fault::Refused(result)) if [INVALID_DN_SYNTAX, REFERRAL].contains(&result.rc) => Ok(None),
        read => read,
    }
}
