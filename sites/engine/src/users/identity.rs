//! A user's key, which keeps equal ids in two directories apart. Until the state says which directory owns an id, the other directories
//! are searched for a *twin*: another account with that id. [`owners`] records the owners.

use super::{is_in_search_base, staff_connections};
use crate::error::AppError;
use crate::ports::Ports;
use futures::future::{join_all, try_join_all};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DirectoryId, NamingRoot, ObjectGuid, UserId, UserRecord, UserRef};
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, VaultError};
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::id_owner::{IdOwner, OwnerRecord};
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// How long a lookup waits for a directory that is not the user's own.
const DUPLICATE_LOOKUP_TIMEOUT: Duration = Duration::from_secs(1);
const MAX_IDS_IN_NOTICE: usize = 20;

/// The key of a user's credentials, counters, tickets and audit records.
pub fn subject(ports: &Ports, user: &UserRef) -> Result<KeyedHash, VaultError> {
    Subjects::new(ports, user.connection).of(user.guid)
}

/// The same for many users of one connection.
pub(crate) struct Subjects<'p> {
    ports: &'p Ports,
    state: Arc<RealmState>,
    directory: DirectoryId,
    is_configured: bool,
}

impl<'p> Subjects<'p> {
    pub(crate) fn new(ports: &'p Ports, connection: ConnectionId) -> Self {
        let state = ports.consensus.local_state();
        let any = UserRef { connection, guid: ObjectGuid([0; 16]), dc: String::new() };
        let (directory, is_configured) =
            (user_id(&state, &any).directory, config_for_user(&state, &any).is_some());
        Self { ports, state, directory, is_configured }
    }

    pub(crate) fn of(&self, guid: ObjectGuid) -> Result<KeyedHash, VaultError> {
        let bare = bare_key(self.ports, guid)?;
        let is_owner = match self.state.id_owner(bare) {
            IdOwner::NotRecorded => self.is_configured,
            IdOwner::Directory(owner) => owner == self.directory,
            IdOwner::Unknown => false,
        };
        if is_owner || planted::is_active(PlantedBug::ShareIdsAcrossDirectories) {
            Ok(bare)
        } else {
            qualified_key(self.ports, UserId { directory: self.directory, guid })
        }
    }
}

/// Whether what is bound to the id alone belongs to this user.
pub fn owns_id(ports: &Ports, user: &UserRef) -> Result<bool, VaultError> {
    Ok(subject(ports, user)? == bare_key(ports, user.guid)?)
}

pub(super) fn bare_key(ports: &Ports, guid: ObjectGuid) -> Result<KeyedHash, VaultError> {
    ports.vault.keyed_hash(KeyPurpose::Subject, &guid.0)
}

pub(super) fn qualified_key(ports: &Ports, id: UserId) -> Result<KeyedHash, VaultError> {
    ports.vault.keyed_hash(KeyPurpose::Subject, &id.to_bytes())
}

pub(crate) fn user_id(state: &RealmState, user: &UserRef) -> UserId {
    let directory = config_for_user(state, user)
        .and_then(|config| Some(state.directory_of(config, config.connection(user.connection)?)));
    directory
        .map_or_else(|| RealmConfig::empty().user_id(user), |directory| UserId { directory, guid: user.guid })
}

/// The newest configuration with the user's connection. A bulk task may outlive its connection.
fn config_for_user<'s>(state: &'s RealmState, user: &UserRef) -> Option<&'s RealmConfig> {
    let mut configs =
        state.config().into_iter().chain(state.revisions().rev().map(|revision| &revision.config));
    configs.find(|config| config.connection(user.connection).is_some()).map(|config| &**config)
}

/// Whether an account that this connection shows can register or sign in.
pub(super) fn is_in_use(config: &RealmConfig, connection: &DomainConnection) -> bool {
    config.may_serve_users_of(connection) || staff_connections(config).any(|id| id == connection.id)
}

/// The connections in which a twin would have this user's key.
fn connections_sharing_key<'c>(
    ports: &Ports,
    config: &'c RealmConfig,
    user: &UserRef,
) -> Vec<&'c DomainConnection> {
    let state = ports.consensus.local_state();
    let lacks_owner = state.lacks_id_owners()
        && !bare_key(ports, user.guid).is_ok_and(|key| state.id_owner(key) != IdOwner::NotRecorded)
        && !planted::is_active(PlantedBug::ShareIdsAcrossDirectories);
    let directory = config.user_id(user).directory;
    let shares_key = |other: &DomainConnection| {
        if config.directory_of(other) == directory {
            config
                .connection(user.connection)
                .is_some_and(|connection| may_have_independent_ids(connection, other))
        } else {
            lacks_owner
        }
    };
    config.user_connections().filter(|other| shares_key(other) && is_in_use(config, other)).collect()
}

/// Outside Active Directory, two branches of one naming root may lie on servers that know nothing of each other.
fn may_have_independent_ids(one: &DomainConnection, other: &DomainConnection) -> bool {
    !one.kind().is_windows_domain()
        && !one.may_share_users(other)
        && one.ldaps().zip(other.ldaps()).is_some_and(|(one, other)| one.servers != other.servers)
}

/// The logon name of the account with this id.
async fn read_name(
    ports: &Ports,
    connection: &DomainConnection,
    guid: ObjectGuid,
) -> Result<Option<String>, DirectoryError> {
    let user = UserRef { connection: connection.id, guid, dc: String::new() };
    let record = match ports.directories.open(connection.id).await?.read_user(&user).await {
        Err(error) if error.reason == DirectoryErrorKind::NotFound => return Ok(None),
        other => other?,
    };
    let is_in_directory = match connection.ldaps().filter(|ldaps| ldaps.kind.is_windows_domain()) {
        // A global catalog also shows the users of other domains.
        Some(ldaps) => Some(NamingRoot::new(ldaps.kind, &record.dn)) == connection.naming_root(),
        None => is_in_search_base(ports, &record, connection),
    };
    Ok(is_in_directory.then(|| format!("{}\\{}", connection.alias, record.account)))
}

/// One name for each directory that holds the id. A directory that is down must not stop the others, so it is passed over.
async fn find_accounts_by_id(
    ports: &Ports,
    config: &RealmConfig,
    connections: &[&DomainConnection],
    guid: ObjectGuid,
) -> Vec<String> {
    let mut requests = Vec::new();
    for connection in connections {
        requests.push(timeout(DUPLICATE_LOOKUP_TIMEOUT, read_name(ports, connection, guid)));
    }
    let responses = join_all(requests).await;
    let mut names = BTreeMap::new();
    for (connection, response) in connections.iter().zip(responses) {
        if let Ok(Ok(Some(name))) = response {
            names.insert(config.directory_of(connection), name);
        }
    }
    names.into_values().collect()
}

/// Whether an account in another directory has this user's key. Neither is served then.
pub(super) async fn has_duplicate_id(ports: &Ports, config: &RealmConfig, record: &UserRecord) -> bool {
    let user = &record.user;
    let duplicates =
        find_accounts_by_id(ports, config, &connections_sharing_key(ports, config, user), user.guid).await;
    if duplicates.is_empty() {
        return false;
    }
    tracing::warn!(guid = %user.guid, "two directories hold one id, so neither account is served; the audit log names them");
    let note = format!("{} has the same id as {}, so neither is served", record.dn, duplicates.join(" and "));
    if let Err(error) = audit_duplicate_id(ports, user.guid, &note).await {
        tracing::warn!(failure = %error, "cannot record that two directories hold one id");
    }
    true
}

/// Strangers can cause any number of lookups, so an id gets one record a day.
async fn audit_duplicate_id(ports: &Ports, guid: ObjectGuid, note: &str) -> Result<(), AppError> {
    let key = bare_key(ports, guid)?;
    let event = AuditEvent::NotServed(Site::SelfService);
    let state = ports.consensus.local_state();
    if state.live_events(Some(key), EventKind::DuplicateId, ports.now()).next().is_some() {
        return Ok(());
    }
    ports.record_audit(Actor::Realm, event, Some(key), note).await
}

/// Makes an unknown name take as long as [`has_duplicate_id`] takes for a user of this connection.
pub(super) async fn simulate_duplicate_search(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) {
    let decoy = UserRef { connection: connection.id, guid: ObjectGuid([0xff; 16]), dc: String::new() };
    find_accounts_by_id(ports, config, &connections_sharing_key(ports, config, &decoy), decoy.guid).await;
}

/// Makes sure that `key` is this user's alone, before a credential is stored under it. Here every other directory has to answer.
pub(crate) async fn reserve_key(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    key: KeyedHash,
) -> Result<(), AppError> {
    let mut requests = Vec::new();
    for connection in connections_sharing_key(ports, config, user) {
        requests.push(read_name(ports, connection, user.guid));
    }
    let duplicates = try_join_all(requests).await?;
    if duplicates.iter().any(Option::is_some) {
        return Err(AppError::new(ErrorCode::SessionExpired));
    }
    if ports.consensus.local_state().lacks_id_owners() {
        // The leader may have listed this directory before the account existed.
        let directory = user_id(&ports.consensus.local_state(), user).directory;
        let record = OwnerRecord::Owned { directory, keys: vec![bare_key(ports, user.guid)?] };
        ports.commit(Actor::User(key), Action::RecordIdOwners(record)).await?;
        // Brings the local state, from which the key comes, up to date.
        ports.current_state().await?;
    }
    if subject(ports, user)? == key { Ok(()) } else { Err(AppError::new(ErrorCode::SessionExpired)) }
}

/// Tells administrators about ids whose owner is not recorded or unknown.
pub async fn notices(ports: &Ports, state: &RealmState) -> Vec<Finding> {
    let mut notices = Vec::from_iter(shared_ids_notice(ports, state).await);
    if state.lacks_id_owners() {
        let remedy = "The leader records it once it can list the users of every connection. If this lasts, read the leader's log.";
        let message = "The realm has not recorded which directory owns each user's id. Until then, accounts with equal ids are not \
                    served, and registering a method needs all directories.";
        notices.push(Finding::new(FindingCode::SharedId, message, remedy).about("owners"));
    }
    notices
}

async fn shared_ids_notice(ports: &Ports, state: &RealmState) -> Option<Finding> {
    let config = state.config().filter(|config| config.has_several_directories())?;
    let connections: Vec<_> = config.user_connections().collect();
    let mut requests = Vec::new();
    for guid in state.shared_ids().take(MAX_IDS_IN_NOTICE) {
        requests.push(find_accounts_by_id(ports, config, &connections, guid));
    }
    let accounts = join_all(requests).await;
    let mut pairs: Vec<_> =
        accounts.iter().filter(|names| names.len() > 1).map(|names| names.join(" and ")).collect();
    let more = state.shared_ids().count() - accounts.len();
    pairs.extend((more > 0 && !pairs.is_empty()).then(|| format!("the accounts of up to {more} more ids")));
    let remedy = "Find out why the ids are equal, and delete any account that is a copy. Give the others a temporary access code to register again.";
    (!pairs.is_empty()).then(|| {
        let message = format!(
            "These accounts have equal ids, so their earlier methods work for neither: {}.",
            pairs.join("; ")
        );
        Finding::new(FindingCode::SharedId, message, remedy).about("accounts")
    })
}
