//! Asks a directory about configured groups and OUs by their ids. A name without a recorded id means whatever has that name.

use crate::ports::listings::{ListedAccount, Listing};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRecord, UserRef};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{Directory, DirectoryError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::known_objects::{KnownObject, KnownObjects};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// How often one request follows a rename.
const MAX_RENAMES: usize = 2;

/// The present name for each configured one. Deleted objects are left out.
pub type PresentNames = BTreeMap<DistinguishedName, DistinguishedName>;

pub async fn locate(
    known: &KnownObjects,
    directory: &dyn Directory,
    names: &[DistinguishedName],
) -> Result<PresentNames, DirectoryError> {
    locate_at(known, directory, names, None).await
}

async fn locate_at(
    known: &KnownObjects,
    directory: &dyn Directory,
    names: &[DistinguishedName],
    dc: Option<&str>,
) -> Result<PresentNames, DirectoryError> {
    let ids: Vec<_> = names.iter().filter_map(|name| known.get(name)).map(|object| object.id).collect();
    let found = if ids.is_empty() { BTreeMap::new() } else { directory.locate_objects(&ids, dc).await? };
    let mut present = PresentNames::new();
    for name in names {
        if let Some(now) = known.get(name).map_or(Some(name), |object| found.get(&object.id)) {
            present.insert(name.clone(), if now.is_same(name) { name.clone() } else { now.clone() });
        }
    }
    Ok(present)
}

/// The present names of the objects that were not deleted, for settings that never apply to a namesake.
pub(crate) async fn present_names(
    known: &KnownObjects,
    directory: &dyn Directory,
    names: &[DistinguishedName],
) -> Result<Vec<DistinguishedName>, DirectoryError> {
    let present = locate(known, directory, names).await?;
    Ok(names.iter().filter_map(|name| present.get(name).cloned()).collect())
}

/// The configured names whose objects are missing, even if others have these names.
pub(crate) async fn find_missing(
    known: &KnownObjects,
    directory: &dyn Directory,
    names: &[DistinguishedName],
) -> Result<Vec<DistinguishedName>, DirectoryError> {
    let present = locate(known, directory, names).await?;
    let existing: Vec<_> = present.values().cloned().collect();
    let missing = directory.find_missing(&existing).await?;
    Ok(names
        .iter()
        .filter(|name| present.get(*name).is_none_or(|now| missing.contains(now)))
        .cloned()
        .collect())
}

/// Another object that has the configured name, or else the last known one.
pub(crate) async fn find_namesake(
    directory: &dyn Directory,
    name: &DistinguishedName,
    object: &KnownObject,
) -> Result<Option<KnownObject>, DirectoryError> {
    let names = [name.clone(), object.name.clone()];
    let mut ids = directory.read_object_ids(&names).await?;
    ids.retain(|_, id| *id != object.id);
    Ok(names.into_iter().find_map(|name| ids.get(&name).copied().map(|id| KnownObject::new(id, name))))
}

/// The groups and the OUs that a configuration names in the domain of this connection.
pub(crate) fn configured_names(
    config: &RealmConfig,
    connection: ConnectionId,
) -> (BTreeSet<DistinguishedName>, BTreeSet<DistinguishedName>) {
    let (mut groups, mut ous) = (BTreeSet::new(), BTreeSet::new());
    for object in config.named_objects() {
        if object.connection == connection || config.is_same_domain(object.connection, connection) {
            if object.is_group { &mut groups } else { &mut ous }.insert(object.name.clone());
        }
    }
    (groups, ous)
}

/// What the directory has said about one user and some configured names.
struct MembershipAnswer {
    names: Vec<DistinguishedName>,
    present: PresentNames,
    memberships: ScopeMemberships,
}

/// Looks for the ids only if a name does not lead to its recorded object, and asks again only after a rename that is not recorded yet.
async fn ask_directory(
    known: &KnownObjects,
    directory: &dyn Directory,
    user: &UserRecord,
    groups: &[DistinguishedName],
    ous: &[DistinguishedName],
) -> Result<Arc<MembershipAnswer>, DirectoryError> {
    let names = [groups, ous].concat();
    let mut present: PresentNames =
        names.iter().map(|name| (name.clone(), known.present_name(name).clone())).collect();
    let mut query = MembershipQuery::new(known, &present, groups, ous);
    let mut memberships = directory.read_memberships(user, &query.groups, &query.ous).await?;
    for _ in 0..MAX_RENAMES {
        let has_id =
            |(name, now)| known.get(name).is_none_or(|object| memberships.ids.get(now) == Some(&object.id));
        if present.iter().all(has_id) {
            break;
        }
        present = locate_at(known, directory, &names, Some(user.user.dc.as_str())).await?;
        let asked = std::mem::replace(&mut query, MembershipQuery::new(known, &present, groups, ous));
        if query.groups == asked.groups && query.ous == asked.ous {
            break;
        }
        memberships = directory.read_memberships(user, &query.groups, &query.ous).await?;
    }
    Ok(Arc::new(MembershipAnswer { names, present, memberships }))
}

/// Like [`Directory::read_memberships`], for configured names.
pub async fn read_memberships(
    state: &RealmState,
    directory: &dyn Directory,
    user: &UserRecord,
    groups: &[DistinguishedName],
    ous: &[DistinguishedName],
) -> Result<ScopeMemberships, DirectoryError> {
    let UserRef { connection, guid, .. } = user.user;
    let known = &state.known_objects(connection);
    let mut answer = None;
    if let Some(config) = state.config().filter(|_| passquorum_request_cache::is_active()) {
        let (all_groups, all_ous) = configured_names(config, connection);
        let [all_groups, all_ous] = [all_groups, all_ous].map(Vec::from_iter);
        let read = Box::pin(ask_directory(known, directory, user, &all_groups, &all_ous));
        let read =
            passquorum_request_cache::get_or_read(format!("memberships {connection} {guid}"), read).await?;
        answer = groups.iter().chain(ous).all(|name| read.names.contains(name)).then_some(read);
    }
    let answer = match answer {
        Some(answer) => answer,
        None => Box::pin(ask_directory(known, directory, user, groups, ous)).await?,
    };
    let mut memberships =
        MembershipQuery::new(known, &answer.present, groups, ous).interpret(guid, &answer.memberships);
    for ou in ous {
        // The user's DN shows an OU that is hidden, or was renamed a moment ago. It may be the configured one.
        if let Some(record) = known.get(ou)
            && !memberships.member_of.contains(ou)
            && user.dn.is_within(&record.name)
            && find_namesake(directory, &record.name, record).await?.is_none()
        {
            memberships.not_found.push(ou.clone());
            memberships.lost.push(ou.clone());
        }
    }
    Ok(memberships)
}

/// The names to ask a directory about, and the way back to the configured ones.
pub(crate) struct MembershipQuery<'k> {
    pub(crate) groups: Vec<DistinguishedName>,
    pub(crate) ous: Vec<DistinguishedName>,
    objects: Vec<QueriedObject<'k>>,
}

struct QueriedObject<'k> {
    configured: DistinguishedName,
    present: Option<DistinguishedName>,
    record: Option<&'k KnownObject>,
}

impl<'k> MembershipQuery<'k> {
    pub(crate) fn new(
        known: &'k KnownObjects,
        present: &PresentNames,
        groups: &[DistinguishedName],
        ous: &[DistinguishedName],
    ) -> Self {
        let mut objects = Vec::new();
        let [groups, ous] = [groups, ous].map(|names| {
            let mut asked = BTreeSet::new();
            for name in names {
                let record = known.get(name);
                let present = present.get(name).cloned();
                asked.insert(name.clone());
                asked.extend(record.map(|record| record.name.clone()));
                asked.extend(present.clone());
                objects.push(QueriedObject { configured: name.clone(), present, record });
            }
            Vec::from_iter(asked)
        });
        Self { groups, ous, objects }
    }

    fn interpret(&self, user: ObjectGuid, answer: &ScopeMemberships) -> ScopeMemberships {
        let mut result =
            ScopeMemberships { is_protected: answer.is_protected, ..ScopeMemberships::default() };
        for QueriedObject { configured, present, record } in &self.objects {
            match (present, record.and_then(|record| record.members.as_ref())) {
                (Some(name), _) if answer.member_of.contains(name) => {
                    result.member_of.push(configured.clone());
                    result.unproven.extend(answer.unproven.contains(name).then(|| configured.clone()));
                    continue;
                }
                (Some(name), _) if !answer.not_found.contains(name) => {}
                (None, Some(members)) => {
                    result.former_member_of.extend(members.contains(&user).then(|| configured.clone()))
                }
                // The group lost its name between the two lookups, or its members have become unreadable.
                (Some(_), Some(members)) if members.contains(&user) => {
                    result.former_member_of.push(configured.clone())
                }
                _ => {
                    result.not_found.push(configured.clone());
                    result.lost.extend(present.is_none().then(|| configured.clone()));
                }
            }
            if record.is_some_and(|record| {
                answer.member_of.contains(configured) || answer.member_of.contains(&record.name)
            }) {
                result.in_namesake_of.push(configured.clone());
            }
        }
        result
    }
}

/// Answers from a listing what [`read_memberships`] asks the directory.
pub(crate) struct ListedMemberships<'l> {
    listing: &'l Listing,
    query: MembershipQuery<'l>,
    unknown: Vec<DistinguishedName>,
}

impl<'l> ListedMemberships<'l> {
    pub(crate) fn new(listing: &'l Listing, config: &RealmConfig) -> Self {
        let (groups, ous) = configured_names(config, listing.connection.id);
        let [groups, ous] = [groups, ous].map(Vec::from_iter);
        let query = MembershipQuery::new(&listing.known, &listing.present, &groups, &ous);
        let unknown = query
            .groups
            .iter()
            .chain(&query.ous)
            .filter(|name| !listing.objects.contains(name))
            .cloned()
            .collect();
        Self { listing, query, unknown }
    }

    pub(crate) fn of(&self, account: &ListedAccount) -> ScopeMemberships {
        let answer = ScopeMemberships {
            member_of: account
                .member_of
                .iter()
                .filter_map(|index| self.listing.objects.get(*index))
                .cloned()
                .collect(),
            not_found: self.unknown.clone(),
            is_protected: account.is_protected,
            ..ScopeMemberships::default()
        };
        self.query.interpret(account.guid, &answer)
    }
}
