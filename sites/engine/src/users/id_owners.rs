//! The leader's one-time duty in a realm that had several directories before feature level 9: to record which one owns each id.

use super::identity::{bare_key, is_in_use, qualified_key};
use super::listing;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DirectoryId, ObjectGuid, UserId};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::id_owner::{IdOwner, OwnerRecord, SharedId};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
struct DirectoryListing {
    ids: BTreeSet<ObjectGuid>,
    is_in_use: bool,
}

type DirectoryListings = BTreeMap<DirectoryId, DirectoryListing>;

/// Lists all directories and records the owners. The largest becomes the default owner, whose ids need no records.
pub(crate) async fn record_owners(ports: &Ports) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let listings = list_directories(ports, &state, config).await?;
    let largest = listings.iter().max_by_key(|(_, listing)| (listing.is_in_use, listing.ids.len()));
    let Some((&default, _)) = largest else { return Ok(()) };
    for record in plan_exceptions(ports, &state, &listings, default)? {
        ports.commit(Actor::Realm, Action::RecordIdOwners(record)).await?;
    }
    let shared = ports.current_state().await?.shared_ids().count();
    let detail = ports.seal_detail(&format!("ids that several directories hold: {shared}"))?;
    let record = OwnerRecord::Default { directory: default, revision: config.revision };
    ports.commit_with_detail(Actor::Realm, Action::RecordIdOwners(record), Some(detail)).await.map(drop)
}

async fn list_directories(
    ports: &Ports,
    state: &RealmState,
    config: &RealmConfig,
) -> Result<DirectoryListings, AppError> {
    let mut listings = DirectoryListings::new();
    for source in listing::get_all(ports, config, listing::Freshness::Fresh).await? {
        let listing = listings.entry(state.directory_of(config, &source.connection)).or_default();
        listing.is_in_use |= is_in_use(config, &source.connection);
        listing.ids.extend(source.accounts.iter().map(|account| account.guid));
    }
    Ok(listings)
}

/// The missing records of the ids that the default owner does not get.
fn plan_exceptions(
    ports: &Ports,
    state: &RealmState,
    listings: &DirectoryListings,
    default: DirectoryId,
) -> Result<Vec<OwnerRecord>, AppError> {
    let others = listings.iter().filter(|(directory, _)| **directory != default);
    let ids: BTreeSet<ObjectGuid> = others.flat_map(|(_, listing)| &listing.ids).copied().collect();
    let mut owned = BTreeMap::<DirectoryId, Vec<KeyedHash>>::new();
    let mut shared = Vec::new();
    for guid in ids {
        let key = bare_key(ports, guid)?;
        if state.id_owner(key) != IdOwner::NotRecorded {
            continue;
        }
        match possible_owners(listings, guid).as_slice() {
            [owner] if *owner == default => {}
            [owner] => owned.entry(*owner).or_default().push(key),
            owners => {
                let subjects =
                    owners.iter().map(|&directory| qualified_key(ports, UserId { directory, guid }));
                shared.push(SharedId { guid, bare_key: key, subjects: subjects.collect::<Result<_, _>>()? });
            }
        }
    }
    let mut records: Vec<_> =
        shared.chunks(OwnerRecord::MAX_IDS).map(|ids| OwnerRecord::Shared(ids.to_vec())).collect();
    for (directory, keys) in owned {
        let batches = keys.chunks(OwnerRecord::MAX_IDS);
        records.extend(batches.map(|keys| OwnerRecord::Owned { directory, keys: keys.to_vec() }));
    }
    Ok(records)
}

/// A directory that serves nobody, such as a clone for tests, costs the users of another one nothing.
fn possible_owners(listings: &DirectoryListings, guid: ObjectGuid) -> Vec<DirectoryId> {
    let holders = listings.iter().filter(|(_, listing)| listing.ids.contains(&guid));
    let any_in_use = holders.clone().any(|(_, listing)| listing.is_in_use);
    holders.filter(|(_, listing)| listing.is_in_use == any_in_use).map(|(directory, _)| *directory).collect()
}
