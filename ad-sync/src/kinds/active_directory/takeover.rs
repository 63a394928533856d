//! Finds who can take users' accounts over, from the access lists of the users and of the OUs above them. It writes nothing.
//!
//! Invariant: where only the controller could decide, as for a conditional entry, the right counts as held.

mod access_list;
mod principals;

use self::access_list::{AccessList, Right};
use self::principals::Principals;
use super::security::{self, DESCRIPTOR_ATTR, Sid};
use super::self_rights::read_schema_ids;
use super::test_objects::is_samba;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use futures::future::try_join_all;
use ldap3::Scope;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::ports::takeover::{TakeoverGrant, TakeoverQuery, Takeovers};
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// A descriptor has some kilobytes.
const USERS_PER_PAGE: i32 = 500;
const CONCURRENT_READS: usize = 8;
const OWN_RIGHTS: &str = "users on their own accounts";

/// The users who have one descriptor, by their OU and their own SID if the descriptor names it.
type Sharers = BTreeMap<(Option<DistinguishedName>, Option<Sid>), Vec<ObjectGuid>>;

pub(crate) async fn read(
    connection: &LdapConnection,
    base: &DistinguishedName,
    query: &TakeoverQuery,
) -> Result<Takeovers, LdapRequestError> {
    let is_samba =
        connection.read("", filter::ANY_OBJECT, &["vendorName"]).await?.as_ref().is_some_and(is_samba);
    let mut rights = Right::on_users();
    for attribute in &query.attributes {
        rights.push(Right::to_write(attribute, read_schema_ids(connection, attribute).await?));
    }
    let users = read_users(connection, base, &query.users).await?;
    let users: Vec<_> = users
        .into_iter()
        .filter_map(|(bytes, sharers)| Some((AccessList::parse(&bytes, is_samba)?, sharers)))
        .collect();
    let parents =
        users.iter().flat_map(|(_, sharers)| sharers.keys()).filter_map(|(parent, _)| parent.clone());
    let containers = read_containers(
        connection,
        is_samba,
        parents.flat_map(|parent| ancestors(connection, Some(parent))).collect(),
    )
    .await?;
    let lists = users.iter().map(|(list, _)| list).chain(containers.values());
    let sids = lists.flat_map(|list| list.trustees(&rights)).cloned().collect();
    let principals = Principals::read(connection, sids, &query.operators).await?;

    let container_rights = Right::on_containers();
    let on_containers: BTreeMap<_, _> =
        containers.iter().map(|(name, list)| (name, list.holdings(&container_rights, &principals))).collect();
    let mut found = Takeovers { classes: principals.classes(), ..Takeovers::default() };
    for (list, sharers) in users {
        let holdings = list.holdings(&rights, &principals);
        for ((parent, own_sid), guids) in sharers {
            let above: Vec<_> =
                ancestors(connection, parent).filter_map(|name| containers.get_key_value(&name)).collect();
            let source = |holding: &access_list::Holding| {
                let mut granting =
                    above.iter().filter(|(_, container)| container.hands_down(holding, &rights));
                granting
                    .next()
                    .or(above.first())
                    .filter(|_| holding.is_inherited)
                    .map(|(name, _)| (*name).clone())
            };
            let mut all: Vec<_> = holdings.iter().map(|holding| (holding.clone(), source(holding))).collect();
            // Whoever writes the list of an OU can hand any right down from it.
            let mut inherits = list.inherits;
            let mut between = Vec::new();
            for (index, (name, container)) in above.iter().enumerate() {
                for holding in on_containers.get(name).into_iter().flatten().filter(|_| inherits) {
                    let mut holding = holding.clone();
                    holding.classes.retain(|class| {
                        list.yields_to_inheritance(principals.token(*class), &rights, &between)
                    });
                    let higher = above
                        .iter()
                        .skip(index + 1)
                        .find(|(_, other)| holding.is_inherited && other.hands_down(&holding, &rights));
                    all.push((holding, Some(higher.map_or(*name, |(name, _)| name).clone())));
                }
                inherits &= container.inherits;
                between.push(*container);
            }
            let mut grants = Vec::new();
            for (mut holding, granted_on) in all {
                let Some(holder) = principals.holder(&holding.sid) else { continue };
                if own_sid.as_ref() == Some(&holding.sid) {
                    found.usual_holders.insert(OWN_RIGHTS.to_owned());
                    continue;
                }
                if holder.is_usual {
                    found.usual_holders.insert(holder.short_name());
                    holding
                        .classes
                        .retain(|class| found.classes.get(*class).is_some_and(|class| class.are_operators));
                }
                let grant = TakeoverGrant {
                    holder: holder.name.clone(),
                    is_everybody: holder.is_everybody,
                    right: holding.right,
                    granted_on,
                    classes: holding.classes,
                };
                grants.extend((!grant.classes.is_empty()).then_some(grant));
            }
            found.grants.push((guids, grants));
        }
    }
    Ok(found)
}

/// A container and those above it in the domain, the nearest first.
fn ancestors(
    connection: &LdapConnection,
    first: Option<DistinguishedName>,
) -> impl Iterator<Item = DistinguishedName> {
    let domain = DistinguishedName::parse(connection.domain()).ok();
    std::iter::successors(first, DistinguishedName::parent)
        .take_while(move |name| domain.as_ref().is_some_and(|domain| name.is_within(domain)))
}

async fn read_users(
    connection: &LdapConnection,
    base: &DistinguishedName,
    wanted: &BTreeSet<ObjectGuid>,
) -> Result<HashMap<Vec<u8>, Sharers>, LdapRequestError> {
    let mut users = HashMap::<Vec<u8>, Sharers>::new();
    let mut add = |entry: &LdapEntry| {
        let guid = entry.guid().filter(|guid| wanted.contains(guid))?;
        let descriptor = entry.values(DESCRIPTOR_ATTR).pop()?;
        let own_sid =
            entry.values("objectSid").pop().filter(|sid| security::owner_sid(descriptor) == Some(*sid));
        let key = (DistinguishedName::parse(entry.dn()).ok()?.parent(), own_sid.map(<[u8]>::to_vec));
        users.entry(descriptor.to_vec()).or_default().entry(key).or_default().push(guid);
        Some(())
    };
    let attributes = ["objectGUID", "objectSid", DESCRIPTOR_ATTR];
    let control = Some(security::dacl_and_owner_control());
    connection
        .for_each_page(
            base.as_str(),
            connection.schema().users(),
            &attributes,
            USERS_PER_PAGE,
            control,
            |entry| {
                add(&entry);
            },
        )
        .await?;
    Ok(users)
}

/// Fails if one is hidden, since its rights would be missing from the result.
async fn read_containers(
    connection: &LdapConnection,
    is_samba: bool,
    names: BTreeSet<DistinguishedName>,
) -> Result<BTreeMap<DistinguishedName, AccessList>, LdapRequestError> {
    let read = |name: DistinguishedName| async move {
        let controls = vec![security::dacl_and_owner_control()];
        let found = connection
            .search_with_controls(
                name.as_str(),
                Scope::Base,
                filter::ANY_OBJECT,
                &[DESCRIPTOR_ATTR],
                1,
                controls,
            )
            .await?;
        let list =
            found.first().and_then(|entry| AccessList::parse(entry.values(DESCRIPTOR_ATTR).pop()?, is_samba));
        Ok::<_, LdapRequestError>((
            name,
            list.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?,
        ))
    };
    let mut lists = BTreeMap::new();
    for batch in Vec::from_iter(names).chunks(CONCURRENT_READS) {
        lists.extend(try_join_all(batch.iter().cloned().map(read)).await?);
    }
    Ok(lists)
}
