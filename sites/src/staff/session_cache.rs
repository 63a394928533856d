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
    at: Timestamp,
    /// The revision of the configuration at the time of the query.
    revision: Revision,
    check: SessionCheck,
}

impl CachedSessionCheck {
    fn holds(&self, revision: Revision, now: Timestamp) -> bool {
        let long = if self.check == SessionCheck::Unknown { RETRY_DELAY } else { CACHE_TTL };
        self.revision == revision && now.since(self.at) < long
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
        let person = self.person(staff);
        let mut heard = person.lock().await;
        let now = ports.now();
        if let Some(heard) = heard.as_ref().filter(|heard| heard.holds(config.revision, now)) {
            return heard.check.clone();
        }
        let check = timeout(DIRECTORY_TIMEOUT, check_session(ports, config, staff))
            .await
            .unwrap_or(SessionCheck::Unknown);
        *heard = Some(CachedSessionCheck { at: now, revision: config.revision, check: check.clone() });
        check
    }

    fn person(&self, staff: &StaffSession) -> SessionCacheSlot {
        let mut people = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if people.len() >= MAX_USERS {
            // Keep the entries that a request is using right now.
            people.retain(|_, person| Arc::strong_count(person) > 1);
        }
        Arc::clone(people.entry((staff.site, staff.subject, staff.proof.clone())).or_default())
    }
}
