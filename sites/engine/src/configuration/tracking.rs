//! Keeps the record of the configured groups and OUs: their ids, present names and members.
//!
//! The record is outside the configuration, so that a rename creates no revision and outdates no exported files.

use crate::error::AppError;
use crate::notify::{alerts, promise};
use crate::ports::Ports;

use crate::users::listing::{self, Freshness};
use crate::users::{group_members, objects, other_domains};
use futures::future::{join_all, join3};
use passquorum_domain::config::{DomainConnection, NamedObject, ObjectPurpose, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::known_objects::{KnownObject, TrackingChange};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};

const NAME_INTERVAL: Duration = Duration::from_secs(20);
const MEMBER_INTERVAL: Duration = Duration::from_secs(600);
/// The leader replaces its listing at this age, so that reports and daily tasks find a recent one.
const LISTING_AGE: Span = Span::minutes(48);
/// The timers rest this many times as long as their last reading took.
const REST_FACTOR: u32 = 40;
/// How long an administrator waits for the record.
const SAVE_TIMEOUT: Duration = Duration::from_secs(3);

/// Of several uses of one name, the greatest counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TrackedKind {
    SearchBase,
    Ou,
    Group,
    GroupWithMembers,
}

type TrackedNames = BTreeMap<DistinguishedName, TrackedKind>;

/// The groups whose members a round reads.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MemberRefresh {
    NewGroups,
    AllGroups,
}

/// Runs until it is dropped, and works while this node leads.
pub async fn keep_updated(ports: Ports) {
    let names = async {
        loop {
            wait_for_turn(&ports).await;
            track_all(&ports, MemberRefresh::NewGroups).await;
        }
    };
    let members = async {
        loop {
            wait_for_turn(&ports).await;
            let started_at = Instant::now();
            refresh(&ports).await;
            sleep(MEMBER_INTERVAL.max(started_at.elapsed().saturating_mul(REST_FACTOR))).await;
        }
    };
    let listings = async {
        loop {
            wait_for_turn(&ports).await;
            renew_listings(&ports).await;
            sleep(MEMBER_INTERVAL).await;
        }
    };
    let ((), (), ()) = join3(names, members, listings).await;
}

async fn renew_listings(ports: &Ports) {
    let Some(config) = ports.local_config() else { return };
    for connection in config.user_connections().filter(|connection| config.may_serve_users_of(connection)) {
        let is_due = listing::last(ports, connection)
            .is_none_or(|last| ports.now().since(last.listed_at) >= LISTING_AGE);
        if is_due
            && !is_bind_refused(ports, connection)
            && let Err(error) =
                listing::get_configured(ports, &config, connection.id, Freshness::Resting(REST_FACTOR)).await
        {
            tracing::warn!(%error, domain = connection.alias, "cannot list the users");
        }
    }
}

async fn wait_for_turn(ports: &Ports) {
    loop {
        let before = ports.local_config();
        sleep(NAME_INTERVAL).await;
        let status = ports.consensus.status();
        // A lookup may bind, so it must not use a password that no probe has tried yet.
        let is_settled = before
            .zip(ports.local_config())
            .is_some_and(|(before, now)| before.connections == now.connections);
        if is_settled && status.leader == Some(status.node) {
            return;
        }
    }
}

/// Brings the whole record up to date. A directory that fails keeps its part.
pub async fn refresh(ports: &Ports) {
    track_all(ports, MemberRefresh::AllGroups).await;
    let unused = unused_records(&ports.consensus.local_state());
    for (connection, name) in unused {
        if let Err(error) =
            ports.commit(Actor::Realm, action(connection, &name, TrackingChange::Forget)).await
        {
            tracing::debug!(%error, %name, "cannot forget an unused group or OU now");
        }
    }
}

/// Records what a saved change names for the first time.
pub(super) async fn learn_added(ports: &Ports, before: &RealmConfig, after: &RealmConfig) {
    let state = ports.consensus.local_state();
    let mut rounds = Vec::new();
    for connection in &after.connections {
        let old = tracked_names(&state, before, connection.id);
        let mut added = tracked_names(&state, after, connection.id);
        added.retain(|name, kind| *kind == TrackedKind::SearchBase || old.get(name).copied() != Some(*kind));
        // A search base alone is not worth a bind with an untried password.
        if added.values().any(|kind| *kind != TrackedKind::SearchBase) {
            rounds.push(track_in_background(ports, connection, added));
        }
    }
    timeout(SAVE_TIMEOUT, join_all(rounds)).await.ok();
}

#[derive(Debug)]
pub struct Adoption {
    /// The configured name.
    pub name: DistinguishedName,
    /// What changed for which settings, in whole sentences.
    pub effect: String,
}

/// Lets a configured name stand for the object that has it now. Without a name, does so for every deleted object.
/// Only `force` replaces an object that still exists.
pub async fn adopt(
    ports: &Ports,
    actor: Actor,
    connection: ConnectionId,
    only: Option<&DistinguishedName>,
    force: bool,
) -> Result<Vec<Adoption>, AppError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let domain = config.connection(connection).ok_or(Rejection::NotFound)?;
    let mut tracked = tracked_names(&state, config, connection);
    let known = state.known_objects(connection);
    tracked.retain(|name, _| {
        only.is_none_or(|only| {
            only.is_same(name) || known.get(name).is_some_and(|old| only.is_same(&old.name))
        })
    });
    let mut names: Vec<_> = tracked.keys().cloned().collect();
    // The name of an earlier revision cannot be entered again before it is adopted.
    names.extend(only.filter(|only| tracked.is_empty() && known.get(only).is_some()).cloned());
    let is_unknown = names.is_empty();
    let directory = ports.directories.open(connection).await?;
    let present = objects::locate(&known, &*directory, &names).await?;
    let mut adopted = Vec::new();
    for name in names {
        if (only.is_some() || !present.contains_key(&name))
            && let Some(old) = known.get(&name)
            && let Some(new) = objects::find_namesake(&*directory, only.unwrap_or(&name), old).await?
        {
            let original = present.get(&name);
            if let Some(original) = original.filter(|_| !force && tracked.contains_key(&name)) {
                let message = format!(
                    "The original {name} still exists as {original}, and the settings apply to it. Write that name in the settings that should keep it. To move the remaining settings to the new object, adopt with --force."
                );
                return Err(AppError::new(ErrorCode::BadInput).with_message(message));
            }
            let mut uses = config.named_objects();
            uses.retain(|object| {
                object.name.is_same(&name) && state.shares_objects(object.connection, connection)
            });
            let effect = if tracked.contains_key(&name) {
                describe_adoption(&uses, &new.name, original)
            } else {
                format!("No setting names {name} now. If you enter it or roll back, it means the new object.")
            };
            let note =
                format!("domain {}: {name} is {} instead of {}. {effect}", domain.alias, new.id, old.id);
            let detail = Some(ports.seal_detail(&note)?);
            let adoption = action(connection, &name, TrackingChange::Adopt(new));
            let emails = alerts::prepare(ports, alerts::Author::Other(&actor), &effect, "").await;
            promise::commit(ports, &actor, adoption, detail, emails).await?;
            adopted.push(Adoption { name, effect });
        }
    }
    if let Some(name) = only.filter(|_| adopted.is_empty()) {
        let message = if is_unknown {
            format!(
                "No setting names {name} in {}. Write the name as the configuration has it.",
                domain.alias
            )
        } else {
            format!("No other object in {} has the name {name}, so there is nothing to adopt.", domain.alias)
        };
        return Err(AppError::new(ErrorCode::NotFound).with_message(message));
    }
    tracked.retain(|name, _| adopted.iter().any(|adoption| adoption.name == *name));
    timeout(SAVE_TIMEOUT, track_in_background(ports, domain, tracked)).await.ok();
    Ok(adopted)
}

fn describe_adoption(
    uses: &[NamedObject<'_>],
    new: &DistinguishedName,
    original: Option<&DistinguishedName>,
) -> String {
    if uses.is_empty() {
        return format!("The new {new} is now the search base.");
    }
    let settings: Vec<_> = uses.iter().map(|object| format!("{} ({})", object.owner, object.field)).collect();
    let former = original.map_or("the deleted one", DistinguishedName::as_str);
    let is_denial = uses
        .iter()
        .any(|object| matches!(object.purpose, ObjectPurpose::Denied(_) | ObjectPurpose::DeniedOperators));
    let loss = if is_denial { "are no longer denied" } else { "no longer count" };
    format!(
        "The new {new} now counts for {}. Members of {former} {loss}, unless they are in the new one.",
        settings.join(", ")
    )
}

pub(super) fn is_bind_refused(ports: &Ports, connection: &DomainConnection) -> bool {
    let findings = ports.consensus.board().list();
    findings
        .iter()
        .any(|finding| finding.code == FindingCode::BindRefused && finding.subject == connection.alias)
}

fn tracked_names(state: &RealmState, config: &RealmConfig, connection: ConnectionId) -> TrackedNames {
    let ldaps = config.connection(connection).and_then(DomainConnection::ldaps);
    let mut names = TrackedNames::from_iter(ldaps.map(|ldaps| (ldaps.base.clone(), TrackedKind::SearchBase)));
    for object in config.named_objects() {
        // A password policy holds for the whole domain, and each connection lists only its own users.
        let is_shared = object.purpose == ObjectPurpose::PasswordPolicy
            && state.shares_objects(object.connection, connection);
        if object.connection == connection || is_shared {
            let kind = match (object.is_group, object.purpose.outlasts_deletion()) {
                (false, _) => TrackedKind::Ou,
                (true, false) => TrackedKind::Group,
                (true, true) => TrackedKind::GroupWithMembers,
            };
            let entry = names.entry(object.name.clone()).or_insert(kind);
            *entry = kind.max(*entry);
        }
    }
    names
}

/// A record lasts while a kept revision names it, so that a rollback gives a namesake nothing. One in another spelling replaces it.
fn unused_records(state: &RealmState) -> BTreeSet<(ConnectionId, DistinguishedName)> {
    let mut unused: BTreeSet<_> = state.object_keys().cloned().collect();
    let mut kept = BTreeSet::new();
    for config in state.config().into_iter().chain(state.revisions().rev().map(|stored| &stored.config)) {
        for connection in &config.connections {
            let mut names = tracked_names(state, config, connection.id);
            names.retain(|name, _| !kept.contains(&(connection.id, name.normalized())));
            for name in names.into_keys() {
                if unused.remove(&(connection.id, name.clone())) {
                    kept.insert((connection.id, name.normalized()));
                }
            }
        }
    }
    unused
}

async fn track_all(ports: &Ports, members: MemberRefresh) {
    let state = ports.consensus.local_state();
    let Some(config) = state.config() else { return };
    let mut rounds = Vec::new();
    for connection in &config.connections {
        rounds.push(track(ports, connection, tracked_names(&state, config, connection.id), members));
    }
    join_all(rounds).await;
}

/// Goes on when the administrator stops waiting, since a group may be large.
fn track_in_background(ports: &Ports, connection: &DomainConnection, names: TrackedNames) -> JoinHandle<()> {
    let (ports, connection) = (ports.clone(), connection.clone());
    passquorum_spawn::spawn(async move { track(&ports, &connection, names, MemberRefresh::AllGroups).await })
}

/// Failures are only logged: the probes report a directory that is down.
async fn track(ports: &Ports, connection: &DomainConnection, names: TrackedNames, members: MemberRefresh) {
    if names.is_empty() || is_bind_refused(ports, connection) {
        return;
    }
    if let Err(error) = Box::pin(try_track(ports, connection, &names, members)).await {
        tracing::debug!(%error, domain = connection.alias, "cannot look up the groups and OUs now");
    }
}

async fn try_track(
    ports: &Ports,
    domain: &DomainConnection,
    names: &TrackedNames,
    members: MemberRefresh,
) -> Result<(), AppError> {
    let connection = domain.id;
    let state = ports.current_state().await?;
    let known = state.known_objects(connection);
    let directory = ports.directories.open(connection).await?;
    let unknown: Vec<_> = names.keys().filter(|name| known.get(name).is_none()).cloned().collect();
    let new_ids =
        if unknown.is_empty() { BTreeMap::new() } else { directory.read_object_ids(&unknown).await? };
    let mut ids: Vec<_> = new_ids.values().copied().collect();
    ids.extend(names.keys().filter_map(|name| known.get(name)).map(|object| object.id));
    let found = directory.locate_objects(&ids, None).await?;
    let mut groups = Vec::new();
    for (name, kind) in names {
        let stored = state.object_record(connection, name);
        let mut object = match (stored.or(known.get(name)), new_ids.get(name)) {
            (Some(object), _) => object.clone(),
            // Where the access account cannot search by id, the object would look deleted.
            (None, Some(id)) if found.contains_key(id) => KnownObject::new(*id, name.clone()),
            _ => continue,
        };
        object.is_deleted = !found.contains_key(&object.id);
        if let Some(present) = found.get(&object.id) {
            object.name = if present.is_same(name) { name.clone() } else { present.clone() };
        }
        object.has_namesake = (object.is_deleted || object.name != *name)
            && objects::find_namesake(&*directory, name, &object)
                .await?
                .is_some_and(|other| other.name == *name);
        if *kind <= TrackedKind::Ou {
            object.members = Some(BTreeSet::new());
        }
        if stored != Some(&object) {
            ports
                .commit(Actor::Realm, action(connection, name, TrackingChange::Observe(object.clone())))
                .await?;
        }
        let is_due = stored.is_none() || members != MemberRefresh::NewGroups;
        if *kind == TrackedKind::GroupWithMembers && is_due && !object.is_deleted {
            groups.push((name, object.id));
        }
    }
    for (name, id) in groups {
        if let Err(error) = record_members(ports, connection, name, id).await {
            tracing::warn!(%error, domain = domain.alias, group = %name, "cannot record the members of a group");
        }
    }
    record_foreign_members(ports, connection).await
}

async fn record_foreign_members(ports: &Ports, connection: ConnectionId) -> Result<(), AppError> {
    let Some(config) = ports.local_config() else { return Ok(()) };
    let Some(domain) = config.connection(connection) else { return Ok(()) };
    if !domain.has_users() || other_domains::list(&config, connection).is_empty() {
        return Ok(());
    }
    let members = other_domains::read_members(ports, &config, domain).await?;
    let state = ports.current_state().await?;
    for (name, members) in members {
        let foreign_members: BTreeSet<_> = members.into_iter().take(KnownObject::MAX_MEMBERS).collect();
        if let Some(object) = state.object_record(connection, &name)
            && object.foreign_members != foreign_members
        {
            let change = TrackingChange::Observe(KnownObject { foreign_members, ..object.clone() });
            ports.commit(Actor::Realm, action(connection, &name, change)).await?;
        }
    }
    Ok(())
}

/// A group that cannot be read keeps its last known members.
async fn record_members(
    ports: &Ports,
    connection: ConnectionId,
    name: &DistinguishedName,
    id: ObjectGuid,
) -> Result<(), AppError> {
    let Some(found) = group_members::read(ports, connection, name, KnownObject::MAX_MEMBERS + 1).await?
    else {
        return Ok(());
    };
    let members = (found.len() <= KnownObject::MAX_MEMBERS)
        .then(|| found.iter().map(|member| member.user.guid).collect());
    let state = ports.current_state().await?;
    if let Some(object) =
        state.object_record(connection, name).filter(|object| object.id == id && object.members != members)
    {
        let change = TrackingChange::Observe(KnownObject { members, ..object.clone() });
        ports.commit(Actor::Realm, action(connection, name, change)).await?;
    }
    Ok(())
}

fn action(connection: ConnectionId, name: &DistinguishedName, change: TrackingChange) -> Action {
    Action::TrackObject(connection, name.clone(), Box::new(JsonDocument(change)))
}
