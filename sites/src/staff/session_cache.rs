//! Caches whether the directory still supports the sessions of staff. A user who loses their role loses access within
//! seconds, yet not every request costs a directory query.
//!
//! Invariants: only one request at a time queries the directory about a user. No page waits for it longer than
//! [`DIRECTORY_TIMEOUT`]. If the directory does not answer, the query is not repeated for [`RETRY_DELAY`].

use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::ids::{KeyedHash, Revision};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::staff::sign_in::{SessionCheck, check_session};
use passquorum_sites_engine::visitor::session::{SignInProof, StaffSession};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::Mutex as Turn;
use tokio::time::timeout;
use tracing::Instrument as _;

/// How long an answer of the directory is cached.
const CACHE_TTL: Span = Span::seconds(5);

/// How long to wait before asking an unreachable directory again.
const RETRY_DELAY: Span = Span::seconds(30);

/// How long a page waits for the directory.
const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(2);

/// The maximum number of cached users. Beyond it the cache is cleared, and each user is looked up again.
const MAX_USERS: usize = 1_000;

/// The cached answer about one user.
struct CachedSessionCheck {
    checked_at: Timestamp,
    /// The revision of the configuration at the time of the query.
    revision: Revision,
    check: SessionCheck,
}

impl CachedSessionCheck {
    fn is_valid(&self, revision: Revision, now: Timestamp) -> bool {
        let ttl = if self.check == SessionCheck::Unknown { RETRY_DELAY } else { CACHE_TTL };
        self.revision == revision && now.since(self.checked_at) < ttl
    }
}

/// Two sessions of one user may differ in their factors and claimed groups.
type SessionCacheKey = (Site, KeyedHash, Option<SignInProof>);

type SessionCacheSlot = Arc<Turn<Option<CachedSessionCheck>>>;

/// This node's cache of answers about signed-in users.
#[derive(Clone, Default)]
pub(super) struct SessionCheckCache(Arc<Mutex<BTreeMap<SessionCacheKey, SessionCacheSlot>>>);

impl SessionCheckCache {
    /// Whether the directory supports a session. The answer may be a few seconds old.
    pub(super) async fn check_session(
        &self,
        ports: &Ports,
        config: &RealmConfig,
        staff: &StaffSession,
    ) -> SessionCheck {
        let slot = self.slot(staff);
        let mut cached = slot.lock().await;
        let now = ports.now();
        if let Some(cached) = cached.as_ref().filter(|cached| cached.is_valid(config.revision, now)) {
            return cached.check.clone();
        }
        let check = timeout(DIRECTORY_TIMEOUT, check_session(ports, config, staff))
            .instrument(tracing::debug_span!("session_check"))
            .await
            .unwrap_or(SessionCheck::Unknown);
        *cached =
            Some(CachedSessionCheck { checked_at: now, revision: config.revision, check: check.clone() });
        check
    }

    fn slot(&self, staff: &StaffSession) -> SessionCacheSlot {
        let mut slots = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if slots.len() >= MAX_USERS {
            // Keep the entries that a request is using right now.
            slots.retain(|_, slot| Arc::strong_count(slot) > 1);
        }
        Arc::clone(slots.entry((staff.site, staff.subject, staff.proof.clone())).or_default())
    }
}
