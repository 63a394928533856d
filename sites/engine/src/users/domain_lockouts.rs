//! How many wrong passwords the domains tolerate.
//!
//! Invariant: the limit is the same for every name, since it shows in the number of attempts left. So it is that of the strictest domain
//! or PSO. A PSO counts only if it reaches a user whose password the sites may try.

use crate::ports::Ports;
use crate::users;
use futures::FutureExt as _;
use futures::future::join_all;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DomainLockout, LockoutPolicy, UserRef};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::types::finding::{Finding, FindingCode};
use passquorum_domain::types::ids::{ConnectionId, Revision};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// How long a node keeps an answer, and how long it does not ask a domain again that gave none.
const CACHE_TTL: Span = Span::minutes(5);
const RETRY_DELAY: Span = Span::seconds(30);
/// The domain gets a password a little later than the realm counts it, and has its own clock.
const CLOCK_MARGIN: Span = Span::minutes(1);
const CONCURRENT_READS: usize = 8;

/// Each lockout with the time until which it is kept, and the revision whose scopes it reflects.
type CachedLockouts = BTreeMap<ConnectionId, (Option<DomainLockout>, Timestamp, Option<Revision>)>;

#[derive(Clone, Default)]
pub struct DomainLockouts(Arc<Mutex<CachedLockouts>>);

impl DomainLockouts {
    /// One less than the domains allow. None if no domain locks.
    pub(crate) async fn password_limit(
        &self,
        ports: &Ports,
        config: &RealmConfig,
    ) -> Option<LockoutSettings> {
        let mut lockouts = Vec::new();
        for connection in config.user_connections() {
            lockouts.extend(self.load_lockout(ports, config, connection.id).await);
        }
        let DomainLockout { threshold, window, .. } = lockouts.into_iter().reduce(DomainLockout::stricter)?;
        // No wait outlasts an unlimited window, so the realm's usual lock applies.
        let span = Span(window.unwrap_or(LockoutSettings::DEFAULT.duration).0 + CLOCK_MARGIN.0);
        Some(LockoutSettings {
            threshold: threshold.saturating_sub(1).max(1),
            duration: span,
            reset_after: span,
        })
    }

    /// A domain that does not answer keeps its last lockout, so that it does not stop the users of other domains.
    async fn load_lockout(
        &self,
        ports: &Ports,
        config: &RealmConfig,
        connection: ConnectionId,
    ) -> Option<DomainLockout> {
        let (last, until, revision) = self.lock_cache().get(&connection).copied().unwrap_or_default();
        if ports.now() < until && revision == Some(config.revision) {
            return last;
        }
        let read = read_strictest(ports, config, connection).boxed();
        let (lockout, ttl) = read.await.map_or((last, RETRY_DELAY), |lockout| (lockout, CACHE_TTL));
        self.lock_cache().insert(connection, (lockout, ports.now().plus(ttl), Some(config.revision)));
        lockout
    }

    fn lock_cache(&self) -> MutexGuard<'_, CachedLockouts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn read_strictest(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
) -> Result<Option<DomainLockout>, DirectoryError> {
    let mut lockouts = Vec::new();
    for policy in ports.directories.open(connection).await?.lockouts().await? {
        if is_relevant(ports, config, &policy).await {
            lockouts.push(policy.lockout);
        }
    }
    Ok(lockouts.into_iter().reduce(DomainLockout::stricter))
}

/// A notice for each PSO that lowers everybody's limit.
pub async fn list_notices(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Vec<Finding> {
    let mut notices = Vec::new();
    if !config.general.attempts.limits_passwords() || !connection.has_users() {
        return notices;
    }
    let Ok(directory) = ports.directories.open(connection.id).await else { return notices };
    for policy in directory.lockouts().await.unwrap_or_default() {
        if let Some(pso) = &policy.pso
            && is_relevant(ports, config, &policy).boxed().await
        {
            let message = format!(
                "The PSO {pso} locks after {} wrong passwords and may apply to served users, administrators or operators, so the sites keep everybody within its limit.",
                policy.lockout.threshold
            );
            let remedy = "If that is too strict, relax the PSO, or apply it only to accounts that have no policy and no role here.";
            notices.push(Finding::new(FindingCode::StrictLockout, message, remedy).about(pso.as_str()));
        }
    }
    notices
}

async fn is_relevant(ports: &Ports, config: &RealmConfig, policy: &LockoutPolicy) -> bool {
    let Some(assigned) = &policy.users else { return true };
    for batch in assigned.chunks(CONCURRENT_READS) {
        let results = join_all(batch.iter().map(|user| may_try_password(ports, config, user))).await;
        if results.into_iter().any(|result| result.unwrap_or(true)) {
            return true;
        }
    }
    false
}

async fn may_try_password(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
) -> Result<bool, DirectoryError> {
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(false) };
    users::is_served_or_staff(config, &matches).await
}
