//! This node's part in the rotation of the realm's data key. It takes the keys from its wrap and confirms them. While
//! it leads, it starts rotations that are due, and re-encrypts values that still use older keys, with one small
//! command at a time.
//!
//! This module stores no progress. The replicated state shows what remains to be done, so the next leader continues
//! where this one stops. Every command is a compare-and-set, so two nodes that both believe to lead do no harm. The
//! steps are described in `passquorum_domain::state::realm_keys`.

mod ca_requests;

use crate::host::shutdown::ShutdownSignal;
use crate::keys::keyring::{Keyring, WrapKey, WrapPublicKey};
use passquorum_domain::authentication::credential::{Credential, ResealedCredential};
use passquorum_domain::ports::{
    Clock, Consensus, Consistency, Entropy, KeyAdminError, Leadership, ProposeError, ReadError, Vault as _,
    VaultError, random_uuid,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, NewWraps};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::realm_keys::SealedValue;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::CredentialId;
use passquorum_domain::types::ids::{KeyedHash, NodeId, RealmId, RequestId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::sleep;

/// The pause between two checks, and before a failed command is tried again.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Takes the realm's keys from this node's wrap whenever the state delivers one.
pub struct KeyReceiver {
    pub realm: RealmId,
    /// The key that opens the wraps.
    pub wrap_key: WrapKey,
    /// Receives the keys.
    pub keyring: Arc<Keyring>,
}

impl KeyReceiver {
    /// Follows the state until the signal to stop.
    pub async fn run(
        self,
        keys: Arc<KeyRotation>,
        mut states: watch::Receiver<Arc<RealmState>>,
        mut stop: ShutdownSignal,
    ) {
        let mut seen = None;
        loop {
            let state = Arc::clone(&states.borrow_and_update());
            let current = self.current_wrap(&state, keys.node());
            if current != seen {
                self.load_keys(current.as_ref());
                seen = current;
            }
            let unconfirmed = self.unconfirmed_generation(&state, keys.node());
            let confirmed = async {
                let Some(generation) = unconfirmed else { return std::future::pending().await };
                let action = Action::ConfirmKey { node: keys.node(), generation };
                if let Err(error) = keys.commit(Actor::Realm, action).await {
                    tracing::warn!(%error, generation, "received a new data key, but could not confirm it to the realm yet");
                }
                sleep(POLL_INTERVAL).await;
            };
            tokio::select! {
                biased;
                () = stop.stopped() => return,
                () = confirmed => {}
                changed = states.changed(), if unconfirmed.is_none() => if changed.is_err() { break },
            }
        }
        stop.stopped().await;
    }

    /// This node's wrap, and the generation that encrypts new values.
    fn current_wrap(&self, state: &RealmState, node: NodeId) -> Option<(KeyWrap, u32)> {
        Some((state.key_wrap(node)?.clone(), state.keys()?.sealing))
    }

    fn load_keys(&self, current: Option<&(KeyWrap, u32)>) {
        let Some((wrap, sealing)) = current else { return };
        match self.keyring.load_wrap(&self.wrap_key, self.realm, wrap, *sealing) {
            Ok(()) => tracing::info!(sealing, newest = wrap.generation, "received the realm's keys"),
            Err(error) => {
                tracing::error!(%error, "cannot decrypt the realm's keys with this node's key")
            }
        }
    }

    /// The newest key that this node has but has not confirmed.
    fn unconfirmed_generation(&self, state: &RealmState, node: NodeId) -> Option<u32> {
        let next = state.keys()?.next.as_ref()?;
        let has_key = state.key_wrap(node)?.generation == next.generation
            && self.keyring.newest_generation() == Some(next.generation);
        (has_key && !next.held_by.contains(&node)).then_some(next.generation)
    }
}

/// The operations on the realm's keys.
pub struct KeyRotation {
    /// Commits the commands.
    pub consensus: Arc<dyn Consensus>,
    pub keyring: Arc<Keyring>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
}

/// Why a step of a rotation failed.
#[derive(Debug, thiserror::Error)]
pub enum RotationStepError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Propose(#[from] ProposeError),
    #[error(transparent)]
    Rejected(#[from] Rejection),
    #[error(transparent)]
    Vault(#[from] VaultError),
    #[error("{}", ErrorCode::TooManyKeys.meaning())]
    TooManyKeys,
}

impl From<RotationStepError> for KeyAdminError {
    fn from(error: RotationStepError) -> Self {
        match error {
            RotationStepError::Read(error) => ProposeError::from(error).into(),
            RotationStepError::Propose(error) => error.into(),
            RotationStepError::Rejected(error) => error.into(),
            RotationStepError::Vault(error) => error.into(),
            RotationStepError::TooManyKeys => Self::TooManyKeys,
        }
    }
}

impl KeyRotation {
    fn node(&self) -> NodeId {
        self.consensus.node_id()
    }

    async fn commit(&self, actor: Actor, action: Action) -> Result<(), RotationStepError> {
        let at = self.clock.now();
        let request = RequestId::internal(at, random_uuid(self.entropy.as_ref()));
        let outcome = self.consensus.propose(Command { request, at, actor, detail: None, action }).await?;
        Ok(outcome.map(drop)?)
    }

    /// Generates a new data key and sends it to every remaining node that holds keys. Returns its generation.
    pub async fn rotate(&self, actor: Actor) -> Result<u32, RotationStepError> {
        let state = self.consensus.read(Consistency::Linearizable).await?;
        if state.keys().is_some_and(|keys| !keys.has_room()) {
            return Err(RotationStepError::TooManyKeys);
        }
        let wraps = self.keyring.wraps_with_new_key(&holder_public_keys(&state)?)?;
        let generation = wraps.first().map(|(_, wrap)| wrap.generation).ok_or(VaultError::NoKey)?;
        self.commit(actor, Action::BeginRotation(new_wraps(&state, wraps)?)).await?;
        Ok(generation)
    }

    /// Removes an older data key from the wraps.
    pub async fn retire(&self, generation: u32, actor: Actor) -> Result<(), RotationStepError> {
        let state = self.consensus.read(Consistency::Linearizable).await?;
        let wraps = self.keyring.wraps_without(generation, &holder_public_keys(&state)?)?;
        let wraps = new_wraps(&state, wraps)?;
        self.commit(actor, Action::RetireKey { generation, wraps }).await
    }

    /// Maintains the keys while this node leads, until the signal to stop.
    pub async fn run(self: Arc<Self>, leadership: watch::Receiver<Leadership>) {
        let mut has_warned = false;
        loop {
            sleep(POLL_INTERVAL).await;
            let is_leader = || leadership.borrow().leader == Some(self.node());
            let blocked = is_leader() && is_blocked(&self.consensus.local_state());
            if blocked && !has_warned {
                let code = ErrorCode::TooManyKeys;
                let remedy = ErrorCode::TooManyKeys.remedy();
                tracing::warn!(
                    %code,
                    "a node that held the realm's keys has left, but the data key cannot be replaced: there are too many \
                     keys. {remedy}"
                );
            }
            has_warned = blocked;
            let mut cursor = KeyedHash([0; 32]);
            while is_leader() {
                match self.run_next_step(&mut cursor).await {
                    Ok(true) => {}
                    Ok(false) => break,
                    Err(error) => {
                        tracing::warn!(%error, "could not continue the rotation of the realm's keys yet; trying again");
                        break;
                    }
                }
            }
        }
    }

    /// Does the next step, if there is one. Returns whether there was. `from` is the user whose credentials come next.
    async fn run_next_step(&self, cursor: &mut KeyedHash) -> Result<bool, RotationStepError> {
        if !self.keyring.has_keys()
            || next_step(&self.consensus.local_state(), *cursor) == RotationStep::Nothing
        {
            return Ok(false);
        }
        // The last committed command may not be applied on this node yet.
        let state = self.consensus.read(Consistency::Linearizable).await?;
        match next_step(&state, *cursor) {
            RotationStep::Nothing => Ok(false),
            RotationStep::Rotate => {
                let generation = self.rotate(Actor::Realm).await?;
                tracing::info!(
                    generation,
                    "a node that held the realm's keys has left, or the CA was stolen; replaced the data key"
                );
                Ok(true)
            }
            RotationStep::Reseal(value, sealing) => self.reseal(&value, sealing).await,
            RotationStep::ResealCredentials(stale, sealing) => {
                *cursor = stale.last().map_or(*cursor, |(subject, ..)| *subject);
                self.reseal_credentials(&stale, sealing).await
            }
        }
    }

    async fn reseal(&self, value: &SealedValue<'_>, sealing: u32) -> Result<bool, RotationStepError> {
        let new = self.reencrypt(value)?;
        if new.generation() != Some(sealing) {
            // This node is still receiving the key that encrypts new values.
            return Ok(false);
        }
        match self.commit(Actor::Realm, Action::Reseal { old: value.sealed.clone(), new }).await {
            // Another command changed the value in the meantime.
            Ok(()) | Err(RotationStepError::Rejected(Rejection::NotFound)) => Ok(true),
            Err(error) => Err(error),
        }
    }

    async fn reseal_credentials(
        &self,
        stale: &[(KeyedHash, CredentialId, &Sealed)],
        sealing: u32,
    ) -> Result<bool, RotationStepError> {
        let mut resealed = Vec::new();
        for &(subject, id, content) in stale {
            let context = Credential::context(subject, id);
            let content =
                self.reencrypt(&SealedValue { purpose: KeyPurpose::Credential, context, sealed: content })?;
            if content.generation() != Some(sealing) {
                return Ok(false);
            }
            resealed.push(ResealedCredential { subject, id, content });
        }
        self.commit(Actor::Realm, Action::ResealCredentials(resealed)).await.map(|()| true)
    }

    fn reencrypt(&self, value: &SealedValue<'_>) -> Result<Sealed, VaultError> {
        let plaintext = self.keyring.open(value.purpose, &value.context, value.sealed)?;
        self.keyring.seal(value.purpose, &value.context, &plaintext)
    }
}

/// The next step for the keys.
#[derive(Debug, PartialEq, Eq)]
enum RotationStep<'a> {
    Nothing,
    Rotate,
    /// A value is encrypted with an older key than the current one.
    Reseal(SealedValue<'a>, u32),
    /// So are these credentials and contacts.
    ResealCredentials(Vec<(KeyedHash, CredentialId, &'a Sealed)>, u32),
}

fn next_step(state: &RealmState, cursor: KeyedHash) -> RotationStep<'_> {
    let Some(keys) = state.keys().filter(|keys| keys.next.is_none()) else { return RotationStep::Nothing };
    if keys.due && keys.has_room() {
        return RotationStep::Rotate;
    }
    let is_stale = |sealed: &Sealed| sealed.generation().is_some_and(|generation| generation < keys.sealing);
    if let Some(value) = state.sealed_values().find(|value| is_stale(value.sealed)) {
        return RotationStep::Reseal(value, keys.sealing);
    }
    let stale: Vec<_> =
        state.stale_credentials(keys.sealing, cursor).take(ResealedCredential::BATCH_SIZE).collect();
    if stale.is_empty() {
        RotationStep::Nothing
    } else {
        RotationStep::ResealCredentials(stale, keys.sealing)
    }
}

/// Whether a new key is due but cannot be created before an older one is deleted.
fn is_blocked(state: &RealmState) -> bool {
    state.keys().is_some_and(|keys| keys.due && !keys.has_room())
}

fn holder_public_keys(state: &RealmState) -> Result<Vec<(NodeId, WrapPublicKey)>, VaultError> {
    let holders = state.active_key_holders().into_iter();
    let public = |node| {
        let bytes = state.instance(node).map(|instance| &instance.wrap_key);
        // The key was valid when the node was admitted.
        let public = bytes.and_then(WrapPublicKey::from_bytes).ok_or(VaultError::DoesNotOpen)?;
        Ok((node, public))
    };
    holders.map(public).collect()
}

fn new_wraps(state: &RealmState, wraps: Vec<(NodeId, KeyWrap)>) -> Result<NewWraps, VaultError> {
    Ok(NewWraps { seen: state.keys().ok_or(VaultError::NoKey)?.newest(), wraps })
}

#[cfg(test)]
mod tests;
