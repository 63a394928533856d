//! What operators do about offline reset: they list and revoke computers, and replace the realm's key.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::objects;
use passquorum_domain::directory::{ComputerAccount, ComputerName};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::offline::{OfflineChange, OfflineKey};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_offline::keys::SecretKey;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

#[derive(Debug, Serialize, Deserialize)]
pub struct OfflineStatus {
    pub is_on: bool,
    /// The oldest first. The realm offers the last one.
    pub keys: Vec<ListedKey>,
    /// Until when a restored realm answers no challenge.
    pub closed_until: Option<Timestamp>,
    /// How many challenges were answered with these keys.
    pub answered: usize,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ListedKey {
    pub fingerprint: String,
    pub made: Timestamp,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ListedComputer {
    pub name: ComputerName,
    pub guid: String,
    pub readiness: ComputerReadiness,
    /// These are the computer's own words.
    pub client: String,
    pub seen: Timestamp,
    pub key_made: Timestamp,
    /// The fingerprint of the realm's key that it uses.
    pub realm_key: String,
}

/// Whether a computer would get a response.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ComputerReadiness {
    Ready,
    /// It is ready, and takes the realm's newest key when it next reaches the domain.
    OlderKey,
    UnknownKey,
    NotInGroups,
    Disabled,
    Revoked,
}

fn is_enabled(state: &RealmState) -> bool {
    state.config().is_some_and(|config| config.general.offline_domain().is_some())
}

pub async fn read_status(ports: &Ports) -> Result<OfflineStatus, AppError> {
    let state = ports.current_state().await?;
    let offline = state.offline();
    let describe_key =
        |key: &OfflineKey| ListedKey { fingerprint: key.public.fingerprint(), made: key.created_at };
    Ok(OfflineStatus {
        is_on: is_enabled(&state),
        keys: offline.keys().iter().map(describe_key).collect(),
        closed_until: offline.closed_until(ports.now()),
        answered: offline.answered_count(),
    })
}

fn mirror_connection(state: &RealmState) -> Result<ConnectionId, AppError> {
    let mirror = state.config().ok_or(Rejection::NoRealm)?.general.mirror.as_ref();
    mirror.map(|mirror| mirror.connection).ok_or_else(|| {
        AppError::new(ErrorCode::NotFound).with_message(
            "The realm publishes nothing for computers. Name a container under Clients on the General page.",
        )
    })
}

/// The enrolled computers, by name.
pub async fn list_computers(ports: &Ports) -> Result<Vec<ListedComputer>, AppError> {
    let state = ports.current_state().await?;
    let groups = &state.config().ok_or(Rejection::NoRealm)?.general.offline.computers;
    let domain = mirror_connection(&state)?;
    let directory = ports.directories.open(domain).await?;
    let groups = objects::present_names(&state.known_objects(domain), &*directory, groups).await?;
    let found = directory.enrolled_computers(&groups).await?;
    let mut computers: Vec<_> =
        found.into_iter().filter_map(|computer| describe_computer(&state, computer)).collect();
    computers.sort_by(|left, right| left.name.cmp(&right.name));
    Ok(computers)
}

fn describe_computer(state: &RealmState, computer: ComputerAccount) -> Option<ListedComputer> {
    let offline = state.offline();
    let enrolment = computer.enrolment?;
    let keys = enrolment.keys.first()?;
    let readiness = if offline.revoked_at(computer.guid).is_some() {
        ComputerReadiness::Revoked
    } else if computer.is_disabled {
        ComputerReadiness::Disabled
    } else if !computer.is_member {
        ComputerReadiness::NotInGroups
    } else if offline.key(keys.realm).is_none() {
        ComputerReadiness::UnknownKey
    } else if offline.offered_key() == Some(keys.realm) {
        ComputerReadiness::Ready
    } else {
        ComputerReadiness::OlderKey
    };
    // JSON numbers are exact only so far, and a computer may write any.
    let [seen, key_made] =
        [enrolment.last_seen, keys.created_at].map(|seconds| Timestamp(seconds.min(1 << 37) * 1000));
    let guid = computer.guid.to_string();
    let realm_key = keys.realm.fingerprint();
    Some(ListedComputer {
        name: computer.name,
        guid,
        readiness,
        client: enrolment.client,
        seen,
        key_made,
        realm_key,
    })
}

/// Refuses responses for a computer from now on, whatever keys it publishes. With `is_revoked` false, allows them again.
pub async fn set_revoked(
    ports: &Ports,
    actor: Actor,
    name: &ComputerName,
    is_revoked: bool,
) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let computer = ports.directories.open(mirror_connection(&state)?).await?.find_computer(name, &[]).await?;
    let missing =
        || AppError::new(ErrorCode::NotFound).with_message(format!("The domain has no computer {name}."));
    let guid = computer.ok_or_else(missing)?.guid;
    if state.offline().revoked_at(guid).is_some() == is_revoked {
        return Ok(());
    }
    let change = if is_revoked { OfflineChange::Revoke(guid) } else { OfflineChange::Reinstate(guid) };
    let detail = Some(ports.seal_detail(&format!("{name} ({guid})"))?);
    ports.commit_with_detail(actor, Action::Offline(change), detail).await.map(drop)
}

/// Makes the key that the realm offers from now on, and returns its fingerprint.
pub async fn rotate_key(ports: &Ports, actor: Actor) -> Result<String, AppError> {
    add_key(ports, actor, &*ports.current_state().await?).await
}

/// Makes a key once offline reset is turned on, and after a restore. The leader calls this at intervals.
pub(crate) async fn create_missing_key(ports: &Ports) {
    let state = ports.consensus.local_state();
    if is_enabled(&state)
        && state.offline().needs_key()
        && let Err(error) = add_key(ports, Actor::Realm, &state).await
    {
        tracing::warn!(failure = %error, "could not make the key for offline reset; trying again");
    }
}

async fn add_key(ports: &Ports, actor: Actor, state: &RealmState) -> Result<String, AppError> {
    if !state.offline().has_room() {
        let text = "The realm has as many keys for offline reset as it may. Remove one with passquorum key offline retire.";
        return Err(AppError::new(ErrorCode::OfflineKeys).with_message(text));
    }
    let mut random = Zeroizing::new([0; 32]);
    ports.entropy.fill(&mut *random);
    let public = SecretKey::from_bytes(*random).public_key();
    let secret = ports.vault.seal(KeyPurpose::OfflineKey, &OfflineKey::context(public), &*random)?;
    let change = OfflineChange::AddKey { after: state.offline().offered_key(), public, secret };
    ports.commit(actor, Action::Offline(change)).await?;
    Ok(public.fingerprint())
}

/// Removes an older key. Computers that still use it get no response until they have reached the domain.
pub async fn retire_key(ports: &Ports, actor: Actor, fingerprint: &str) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let mut keys = state.offline().keys().iter().map(|key| key.public);
    let key = keys.find(|key| key.fingerprint().eq_ignore_ascii_case(fingerprint)).ok_or_else(|| {
        AppError::new(ErrorCode::NotFound)
            .with_message("The realm has no such key. passquorum key offline status lists them.")
    })?;
    if state.offline().offered_key() == Some(key) {
        let text = "The realm still offers this key. Create a new one first: passquorum key offline rotate.";
        return Err(AppError::new(ErrorCode::OfflineKeys).with_message(text));
    }
    ports.commit(actor, Action::Offline(OfflineChange::RetireKey(key))).await.map(drop)
}
