//! Pushes changes of users to the controllers of the AD sites that a connection names, so that users there need not
//! wait for replication. Each controller is asked to fetch the one object from the controller that made the change
//! (`replicateSingleObject`, MS-ADTS 3.1.1.3.3.18).
//!
//! Invariants: no user's task waits for a push or fails because of it; the number of pushes at a time and the duration
//! of each are limited; passwords have slots of their own, however much else changes. Replication delivers every change
//! that is not pushed.

use crate::connection::{AttributeChange, LdapConnection, dn_of, filter};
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
    for_passwords: Arc<Semaphore>,
    seen: Mutex<PusherState>,
}

#[derive(Default)]
struct PusherState {
    targets: BTreeMap<String, PushTargetState>,
    left_out: u64,
    overload: WarningThrottle,
}

/// The state of a controller that gets pushes.
struct PushTargetState {
    last: Result<(), DirectoryError>,
    /// When it last gave no answer, unless a push has succeeded since.
    silent: Option<Instant>,
    failing: WarningThrottle,
}

impl PushTargetState {
    /// Whether it gets no pushes at present, since it gave no answer.
    fn is_paused(&self) -> bool {
        self.silent.is_some_and(|silent| silent.elapsed() < UNRESPONSIVE_BACKOFF)
    }
}

/// Decides when to log a warning: once for each lasting problem, and not too often for one that comes and goes.
#[derive(Default)]
struct WarningThrottle {
    logged: Option<Instant>,
    is_active: bool,
}

impl WarningThrottle {
    /// Whether to log the warning now.
    fn should_log(&mut self) -> bool {
        let is_due = !self.is_active && self.logged.is_none_or(|logged| logged.elapsed() >= WARNING_INTERVAL);
        if is_due {
            *self = Self { logged: Some(Instant::now()), is_active: true };
        }
        is_due
    }

    /// Ends the problem. Returns whether its warning was logged.
    fn end(&mut self) -> bool {
        std::mem::take(&mut self.is_active)
    }
}

/// A change to push.
#[derive(Clone)]
struct PushJob {
    user: ObjectGuid,
    changed: PushKind,
    /// The *NTDS Settings* of the controller that made the change.
    from: String,
}

impl ChangePusher {
    /// Pushes from the controllers in `source` to those in `targets`.
    pub(crate) fn new(source: Arc<LdapPool>, targets: Arc<LdapPool>) -> Arc<Self> {
        let [slots, for_passwords] = [(); 2].map(|()| Arc::new(Semaphore::new(MAX_CONCURRENT_PUSHES)));
        Arc::new(Self { source, targets, slots, for_passwords, seen: Mutex::default() })
    }

    /// Starts to push a change that the controller `taken_by` made, if a slot is free.
    pub(crate) fn begin(self: &Arc<Self>, user: ObjectGuid, changed: PushKind, taken_by: String) {
        let slot = self.free_slot(changed);
        let mut seen = self.seen();
        let Some(slot) = slot else {
            seen.left_out += 1;
            if seen.overload.should_log() {
                tracing::warn!(
                    "too many changes to push at once; Active Directory's replication will deliver the rest"
                );
            }
            return;
        };
        seen.overload.end();
        tokio::spawn(Arc::clone(self).push(slot, user, changed, taken_by));
    }

    /// The result of the last push to each controller.
    pub(crate) fn report(&self) -> PushReport {
        let seen = self.seen();
        let last = seen.targets.iter().map(|(name, target)| (name.clone(), target.last.clone()));
        PushReport { last: last.collect(), left_out: seen.left_out }
    }

    fn free_slot(&self, changed: PushKind) -> Option<OwnedSemaphorePermit> {
        let take = |slots: &Arc<Semaphore>| Arc::clone(slots).try_acquire_owned().ok();
        let for_passwords = if changed == PushKind::Password { take(&self.for_passwords) } else { None };
        for_passwords.or_else(|| take(&self.slots))
    }

    async fn push(
        self: Arc<Self>,
        _slot: OwnedSemaphorePermit,
        user: ObjectGuid,
        changed: PushKind,
        taken_by: String,
    ) {
        let end = Instant::now() + PUSH_TIMEOUT;
        let begin = async { (self.targets.controllers().await, self.settings_of(&taken_by).await) };
        let Ok((mut targets, from)) = timeout_at(end, begin).await else {
            tracing::warn!(
                dc = taken_by,
                "a change was not pushed: the domain controller that has it did not answer in time"
            );
            return;
        };
        {
            let mut seen = self.seen();
            seen.targets.retain(|name, _| targets.iter().any(|target| target.name == *name));
            let is_paused = |name: &str| seen.targets.get(name).is_some_and(PushTargetState::is_paused);
            targets.retain(|target| !is_paused(&target.name));
        }
        let from = match from {
            Ok(from) => from,
            Err(error) => {
                targets.iter().for_each(|target| self.note(target, Err(error.clone())));
                return;
            }
        };
        let push = PushJob { user, changed, from };
        let mut pushing = JoinSet::new();
        for target in targets {
            let pushes = Arc::clone(&self);
            let push = push.clone();
            pushing.spawn(async move {
                let outcome = timeout_at(end, pushes.push_to(&target, &push)).await;
                let late =
                    |_| Err(error::because(&target.name, OPERATION_NAME, DirectoryErrorKind::NoResponse));
                match outcome.unwrap_or_else(late) {
                    Ok(false) => {}
                    outcome => pushes.note(&target, outcome.map(|_| ())),
                }
            });
        }
        pushing.join_all().await;
    }

    /// The DN of this controller's *NTDS Settings*.
    async fn settings_of(&self, taken_by: &str) -> Result<String, DirectoryError> {
        // Another controller may not have the change yet, so there is no second choice.
        let gone = || error::because(taken_by, OPERATION_NAME, DirectoryErrorKind::Unreachable);
        let controller = self.source.controller(taken_by).await.ok_or_else(gone)?;
        let read = |connection: LdapConnection| async move { own_settings(&connection).await };
        self.source.run_only_on(&controller, OPERATION_NAME, |lease| read(lease.connection)).await
    }

    /// Asks a controller to fetch the change. Returns `false` when it is the one that made it.
    async fn push_to(&self, target: &Arc<PooledController>, push: &PushJob) -> Result<bool, DirectoryError> {
        let fetch = |connection: LdapConnection| async move {
            if own_settings(&connection).await?.eq_ignore_ascii_case(&push.from) {
                return Ok(false);
            }
            for value in push.values(connection.is_read_only()) {
                connection
                    .modify("", vec![AttributeChange::Set("replicateSingleObject", value)], Vec::new())
                    .await?;
            }
            Ok(true)
        };
        self.targets.run_only_on(target, OPERATION_NAME, |lease| fetch(lease.connection)).await
    }

    fn note(&self, target: &PooledController, outcome: Result<(), DirectoryError>) {
        let mut seen = self.seen();
        let before = seen.targets.remove(&target.name).map(|before| (before.silent, before.failing));
        let (silent, mut failing) = before.unwrap_or_default();
        match &outcome {
            Err(error) if failing.should_log() => {
                tracing::warn!(dc = %target.name, %error, "cannot push changes to a domain controller; it gets them by replication");
            }
            Ok(()) if failing.end() => {
                tracing::info!(dc = %target.name, "pushing changes to a domain controller works again")
            }
            _ => {}
        }
        let silent = match &outcome {
            Ok(()) => None,
            Err(error) if error.reason == DirectoryErrorKind::NoResponse => Some(Instant::now()),
            Err(_) => silent,
        };
        seen.targets.insert(target.name.clone(), PushTargetState { last: outcome, silent, failing });
    }

    /// Ignores a poisoned lock: a panic cannot leave this data inconsistent.
    fn seen(&self) -> MutexGuard<'_, PusherState> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl PushJob {
    /// The values to write to `replicateSingleObject`. With `SECRETS_ONLY` a read-only controller fetches only the
    /// password.
    fn values(&self, read_only: bool) -> Vec<Vec<u8>> {
        let object = format!("{}:{}", self.from, dn_of(self.user));
        let secrets =
            (read_only && self.changed == PushKind::Password).then(|| format!("{object}:SECRETS_ONLY"));
        std::iter::once(object).chain(secrets).map(String::into_bytes).collect()
    }
}

/// The DN of *NTDS Settings* as the controller itself reports it.
async fn own_settings(connection: &LdapConnection) -> Result<String, LdapRequestError> {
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
        assert!(!warning.end(), "there was no problem");
        assert!(warning.should_log() && !warning.should_log(), "the problem lasts");
        assert!(warning.end());
        advance(Duration::from_secs(59)).await;
        assert!(!warning.should_log() && !warning.end(), "the last warning was a moment ago");
        advance(Duration::from_secs(1)).await;
        assert!(warning.should_log(), "a problem that lasts is logged in the end");
        advance(Duration::from_secs(3600)).await;
        assert!(!warning.should_log() && warning.end());
    }
}
