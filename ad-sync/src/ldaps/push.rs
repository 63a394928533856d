//! Pushes changes of users to the controllers of the AD sites that a connection names, so that users there need not
//! wait for replication. Each controller is asked to fetch the one object from the controller that made the change
//! (`replicateSingleObject`, MS-ADTS 3.1.1.3.3.18).
//!
//! Invariants: no user's task waits for a push or fails because of it; the number of pushes at a time and the duration
//! of each are limited; passwords have slots of their own, however much else changes. Replication delivers every change
//! that is not pushed.

use crate::connection::{AttributeChange, LdapConnection, filter, guid_dn};
use crate::error::{self, LdapRequestError};
use crate::pool::{LdapPool, PooledController};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, PushReport};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout_at};

/// The most changes that are pushed at a time. As many slots again are reserved for passwords.
const MAX_CONCURRENT_PUSHES: usize = 8;
/// The time limit for pushing one change to all controllers.
const PUSH_TIMEOUT: Duration = Duration::from_secs(20);
/// How long to push nothing to a controller that gave no answer. Otherwise a hanging controller would keep every slot
/// occupied.
const UNRESPONSIVE_BACKOFF: Duration = Duration::from_secs(30);
/// The shortest time between two equal warnings.
const WARNING_INTERVAL: Duration = Duration::from_secs(60);
const OPERATION_NAME: &str = "push a change";

/// The kind of change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PushKind {
    /// The password, perhaps with other attributes.
    Password,
    Other,
}

pub(crate) struct ChangePusher {
    source: Arc<LdapPool>,
    targets: Arc<LdapPool>,
    slots: Arc<Semaphore>,
    /// The slots for passwords alone.
    password_slots: Arc<Semaphore>,
    state: Mutex<PusherState>,
}

#[derive(Default)]
struct PusherState {
    targets: BTreeMap<String, PushTargetState>,
    skipped: u64,
    overload_warning: WarningThrottle,
}

/// The state of a controller that gets pushes.
struct PushTargetState {
    last_result: Result<(), DirectoryError>,
    /// When it last gave no answer, unless a push has succeeded since.
    unresponsive_at: Option<Instant>,
    failure_warning: WarningThrottle,
}

impl PushTargetState {
    /// Whether it gets no pushes at present, since it gave no answer.
    fn is_paused(&self) -> bool {
        self.unresponsive_at.is_some_and(|unresponsive_at| unresponsive_at.elapsed() < UNRESPONSIVE_BACKOFF)
    }
}

/// Decides when to log a warning: once for each lasting problem, and not too often for one that comes and goes.
#[derive(Default)]
struct WarningThrottle {
    logged_at: Option<Instant>,
    is_active: bool,
}

impl WarningThrottle {
    /// Whether to log the warning now.
    fn should_log(&mut self) -> bool {
        let is_due =
            !self.is_active && self.logged_at.is_none_or(|logged| logged.elapsed() >= WARNING_INTERVAL);
        if is_due {
            *self = Self { logged_at: Some(Instant::now()), is_active: true };
        }
        is_due
    }

    /// Ends the problem. Returns whether its warning was logged.
    fn clear(&mut self) -> bool {
        std::mem::take(&mut self.is_active)
    }
}

/// A change to push.
#[derive(Clone)]
struct PushJob {
    user: ObjectGuid,
    kind: PushKind,
    /// The *NTDS Settings* of the controller that made the change.
    source_dn: String,
}

impl ChangePusher {
    /// Pushes from the controllers in `source` to those in `targets`.
    pub(crate) fn new(source: Arc<LdapPool>, targets: Arc<LdapPool>) -> Arc<Self> {
        let [slots, password_slots] = [(); 2].map(|()| Arc::new(Semaphore::new(MAX_CONCURRENT_PUSHES)));
        Arc::new(Self { source, targets, slots, password_slots, state: Mutex::default() })
    }

    /// Starts to push a change that the controller `source_dc` made, if a slot is free.
    pub(crate) fn start_push(self: &Arc<Self>, user: ObjectGuid, kind: PushKind, source_dc: String) {
        let slot = self.try_acquire_slot(kind);
        let mut state = self.lock_state();
        let Some(slot) = slot else {
            state.skipped += 1;
            if state.overload_warning.should_log() {
                tracing::warn!(
                    "too many changes to push at once; Active Directory's replication will deliver the rest"
                );
            }
            return;
        };
        state.overload_warning.clear();
        passquorum_spawn::spawn(Arc::clone(self).push(slot, user, kind, source_dc));
    }

    /// The result of the last push to each controller.
    pub(crate) fn report(&self) -> PushReport {
        let state = self.lock_state();
        let last = state.targets.iter().map(|(name, target)| (name.clone(), target.last_result.clone()));
        PushReport { last_results: last.collect(), skipped: state.skipped }
    }

    fn try_acquire_slot(&self, kind: PushKind) -> Option<OwnedSemaphorePermit> {
        let take = |slots: &Arc<Semaphore>| Arc::clone(slots).try_acquire_owned().ok();
        let password_slot = if kind == PushKind::Password { take(&self.password_slots) } else { None };
        password_slot.or_else(|| take(&self.slots))
    }

    async fn push(
        self: Arc<Self>,
        _slot: OwnedSemaphorePermit,
        user: ObjectGuid,
        kind: PushKind,
        source_dc: String,
    ) {
        let deadline = Instant::now() + PUSH_TIMEOUT;
        let prepare = async { (self.targets.controllers().await, self.source_settings_dn(&source_dc).await) };
        let Ok((mut targets, source_dn)) = timeout_at(deadline, prepare).await else {
            tracing::warn!(
                dc = source_dc,
                "a change was not pushed: the domain controller that has it did not answer in time"
            );
            return;
        };
        {
            let mut state = self.lock_state();
            state.targets.retain(|name, _| targets.iter().any(|target| target.name == *name));
            let is_paused = |name: &str| state.targets.get(name).is_some_and(PushTargetState::is_paused);
            targets.retain(|target| !is_paused(&target.name));
        }
        let source_dn = match source_dn {
            Ok(source_dn) => source_dn,
            Err(error) => {
                targets.iter().for_each(|target| self.record_result(target, Err(error.clone())));
                return;
            }
        };
        let job = PushJob { user, kind, source_dn };
        let mut tasks = JoinSet::new();
        for target in targets {
            let pusher = Arc::clone(&self);
            let job = job.clone();
            tasks.spawn(async move {
                let outcome = timeout_at(deadline, pusher.push_to(&target, &job)).await;
                let timed_out =
                    |_| Err(error::from_kind(&target.name, OPERATION_NAME, DirectoryErrorKind::NoResponse));
                match outcome.unwrap_or_else(timed_out) {
                    Ok(false) => {}
                    outcome => pusher.record_result(&target, outcome.map(|_| ())),
                }
            });
        }
        tasks.join_all().await;
    }

    /// The DN of this controller's *NTDS Settings*.
    async fn source_settings_dn(&self, source_dc: &str) -> Result<String, DirectoryError> {
        // Another controller may not have the change yet, so there is no second choice.
        let unreachable = || error::from_kind(source_dc, OPERATION_NAME, DirectoryErrorKind::Unreachable);
        let controller = self.source.find_controller(source_dc).await.ok_or_else(unreachable)?;
        let read = |connection: LdapConnection| async move { read_settings_dn(&connection).await };
        self.source.run_only_on(&controller, OPERATION_NAME, |lease| read(lease.connection)).await
    }

    /// Asks a controller to fetch the change. Returns `false` when it is the one that made it.
    async fn push_to(&self, target: &Arc<PooledController>, job: &PushJob) -> Result<bool, DirectoryError> {
        let fetch = |connection: LdapConnection| async move {
            if read_settings_dn(&connection).await?.eq_ignore_ascii_case(&job.source_dn) {
                return Ok(false);
            }
            for value in job.replication_values(connection.is_read_only()) {
                connection
                    .modify("", vec![AttributeChange::Set("replicateSingleObject", value)], Vec::new())
                    .await?;
            }
            Ok(true)
        };
        self.targets.run_only_on(target, OPERATION_NAME, |lease| fetch(lease.connection)).await
    }

    fn record_result(&self, target: &PooledController, outcome: Result<(), DirectoryError>) {
        let mut state = self.lock_state();
        let before =
            state.targets.remove(&target.name).map(|before| (before.unresponsive_at, before.failure_warning));
        let (unresponsive_at, mut failure_warning) = before.unwrap_or_default();
        match &outcome {
            Err(error) if failure_warning.should_log() => {
                tracing::warn!(dc = %target.name, %error, "cannot push changes to a domain controller; it gets them by replication");
            }
            Ok(()) if failure_warning.clear() => {
                tracing::info!(dc = %target.name, "pushing changes to a domain controller works again")
            }
            _ => {}
        }
        let unresponsive_at = match &outcome {
            Ok(()) => None,
            Err(error) if error.reason == DirectoryErrorKind::NoResponse => Some(Instant::now()),
            Err(_) => unresponsive_at,
        };
        state.targets.insert(
            target.name.clone(),
            PushTargetState { last_result: outcome, unresponsive_at, failure_warning },
        );
    }

    /// Ignores a poisoned lock: a panic cannot leave this data inconsistent.
    fn lock_state(&self) -> MutexGuard<'_, PusherState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl PushJob {
    /// The values to write to `replicateSingleObject`. With `SECRETS_ONLY` a read-only controller fetches only the
    /// password.
    fn replication_values(&self, read_only: bool) -> Vec<Vec<u8>> {
        let object = format!("{}:{}", self.source_dn, guid_dn(self.user));
        let secrets =
            (read_only && self.kind == PushKind::Password).then(|| format!("{object}:SECRETS_ONLY"));
        std::iter::once(object).chain(secrets).map(String::into_bytes).collect()
    }
}

/// The DN of *NTDS Settings* as the controller itself reports it.
async fn read_settings_dn(connection: &LdapConnection) -> Result<String, LdapRequestError> {
    let root = connection.read("", filter::ANY_OBJECT, &["dsServiceName"]).await?;
    let settings = root.as_ref().and_then(|root| root.text("dsServiceName"));
    settings.map(str::to_owned).ok_or(LdapRequestError::Reason(DirectoryErrorKind::Refused))
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::time::advance;

    #[tokio::test(start_paused = true)]
    async fn a_problem_that_comes_and_goes_is_logged_once_a_minute_and_a_lasting_one_is_not_lost() {
        let mut warning = WarningThrottle::default();
        assert!(!warning.clear(), "there was no problem");
        assert!(warning.should_log() && !warning.should_log(), "the problem lasts");
        assert!(warning.clear());
        advance(Duration::from_secs(59)).await;
        assert!(!warning.should_log() && !warning.clear(), "the last warning was a moment ago");
        advance(Duration::from_secs(1)).await;
        assert!(warning.should_log(), "a problem that lasts is logged in the end");
        advance(Duration::from_secs(3600)).await;
        assert!(!warning.should_log() && warning.clear());
    }
}
