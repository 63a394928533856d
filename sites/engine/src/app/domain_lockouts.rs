//! How many wrong passwords the domains tolerate.
//!
//! Invariant: the limit is the same for every name, since it shows in the number of attempts left. So it is that of the strictest domain
//! or PSO.

use crate::ports::Ports;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// How long a node keeps an answer, and how long it does not ask a domain again that gave none.
const CACHE_TTL: Span = Span::minutes(5);
const RETRY_DELAY: Span = Span::seconds(30);
/// The domain gets a password a little later than the realm counts it, and has its own clock.
const CLOCK_MARGIN: Span = Span::minutes(1);

/// Each lockout with the time until which it is kept.
type CachedLockouts = BTreeMap<ConnectionId, (Option<DomainLockout>, Timestamp)>;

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
            lockouts.extend(self.load_lockout(ports, connection.id).await);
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
    async fn load_lockout(&self, ports: &Ports, connection: ConnectionId) -> Option<DomainLockout> {
        let (last, until) = self.lock_cache().get(&connection).copied().unwrap_or_default();
        if ports.now() < until {
            return last;
        }
        let read = async { ports.directories.open(connection).await?.strictest_lockout().await };
        let (lockout, ttl) = read.await.map_or((last, RETRY_DELAY), |lockout| (lockout, CACHE_TTL));
        self.lock_cache().insert(connection, (lockout, ports.now().plus(ttl)));
        lockout
    }

    fn lock_cache(&self) -> MutexGuard<'_, CachedLockouts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
