//! The state that all handlers of a node's sites share. It is cheap to clone.

pub mod discovery_cache;
pub(crate) mod follow_ups;
pub mod registered_count;
pub mod rights_audit;
pub mod script_runs;
pub mod search_index;
pub mod server_health;
pub mod source_limits;
mod visitor_addresses;

use crate::hashing::HashingPool;
use crate::locale::Locales;
use crate::locale::Texts;
use crate::ports::{Ports, SiteSettings};
use crate::users::domain_lockouts::DomainLockouts;
use discovery_cache::DiscoveryCache;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::Consensus;
use passquorum_domain::types::language::Language;
use passquorum_factors::oauth::AccessTokenCache;
use passquorum_reports::DayCounter;
use script_runs::ScriptRuns;
use search_index::SearchIndexCache;
use server_health::ServerHealth;
use source_limits::SourceLimits;
use std::ops::Deref;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;
use tokio::time::Instant;
use visitor_addresses::VisitorAddresses;

/// The router clones this a dozen times for each request, so it has a single reference count.
#[derive(Clone)]
pub struct App(Arc<AppInner>);

#[derive(Clone)]
pub struct AppInner {
    pub ports: Ports,
    pub settings: Arc<SiteSettings>,
    pub sources: SourceLimits,
    pub hasher: HashingPool,
    pub discoveries: DiscoveryCache,
    pub provider_tokens: AccessTokenCache,
    pub script_runs: ScriptRuns,
    pub radius_health: ServerHealth,
    pub search_indexes: SearchIndexCache,
    pub domain_lockouts: DomainLockouts,
    pub rights_audits: rights_audit::RightsAudits,
    pub(crate) follow_ups: follow_ups::FollowUps,
    pub(crate) visitor_addresses: VisitorAddresses,
    /// The languages under the configuration that was last asked for.
    locales: Arc<Mutex<(Weak<RealmConfig>, Locales)>>,
    /// Held while this node takes a census for a page.
    pub census: Arc<tokio::sync::Mutex<()>>,
    pub day_counter: Arc<tokio::sync::Mutex<DayCounter>>,
    pub(crate) registered_count: Arc<tokio::sync::Mutex<Option<registered_count::RegisteredCount>>>,
}

impl Deref for App {
    type Target = AppInner;

    fn deref(&self) -> &AppInner {
        &self.0
    }
}

impl App {
    pub fn new(ports: Ports, sources: SourceLimits) -> Self {
        let settings = Arc::clone(sources.settings());
        let hasher = HashingPool::new(settings.hashing);
        let (discoveries, script_runs, radius_health, search_indexes, domain_lockouts, census) =
            Default::default();
        Self(Arc::new(AppInner {
            locales: Arc::new(Mutex::new((Weak::new(), settings.locales.clone()))),
            ports,
            settings,
            sources,
            hasher,
            discoveries,
            provider_tokens: AccessTokenCache::default(),
            day_counter: Arc::default(),
            registered_count: Arc::default(),
            rights_audits: Default::default(),
            follow_ups: Default::default(),
            visitor_addresses: VisitorAddresses::default(),
            script_runs,
            radius_health,
            search_indexes,
            domain_lockouts,
            census,
        }))
    }

    /// The same, but with an empty list of script runs.
    pub fn with_empty_script_runs(&self) -> Self {
        Self(Arc::new(AppInner { script_runs: ScriptRuns::default(), ..AppInner::clone(self) }))
    }

    /// The same, for a request that reaches the cluster through this port.
    pub(crate) fn with_consensus(&self, consensus: Arc<dyn Consensus>) -> Self {
        let mut inner = AppInner::clone(self);
        inner.ports.consensus = consensus;
        Self(Arc::new(inner))
    }

    /// The languages and texts that the realm has now.
    pub fn locales(&self) -> Locales {
        let config = self.ports.local_config();
        let mut cached = self.0.locales.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(config) = config.filter(|config| !Arc::downgrade(config).ptr_eq(&cached.0)) {
            *cached = (Arc::downgrade(&config), self.settings.locales.for_realm(&config.general));
        }
        cached.1.clone()
    }

    /// The texts for a user who talks to a program: in this language, or else in the realm's own.
    pub fn texts_in(&self, language: Option<&Language>) -> Texts {
        let config = self.ports.local_config();
        let email = config.as_ref().and_then(|config| config.general.email.as_ref());
        self.locales().first_available(language.into_iter().chain(email.map(|email| &email.language)))
    }
}

impl App {
    /// Runs a step and returns at the next multiple of the time grid, so that its real duration stays hidden.
    pub async fn with_fixed_timing<T>(&self, step: impl Future<Output = T>) -> T {
        let grid = self.settings.response_time_step;
        let started_at = Instant::now();
        let result = step.await;
        if let Some(end) = round_up_to_grid(started_at.elapsed(), grid) {
            tokio::time::sleep_until(started_at + end).await;
        }
        result
    }
}

/// The first multiple of `grid` that is not before `elapsed`.
pub fn round_up_to_grid(elapsed: Duration, grid: Duration) -> Option<Duration> {
    let steps = elapsed.as_millis().checked_div(grid.as_millis())?.saturating_add(1);
    u32::try_from(steps).ok().and_then(|steps| grid.checked_mul(steps))
}
