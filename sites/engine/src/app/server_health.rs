//! Which outside servers failed lately when this node asked them.

use passquorum_domain::types::address::HostPort;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// How long a server that failed is tried last.
const FAILURE_TTL: Duration = Duration::from_secs(300);

#[derive(Clone, Default)]
pub struct ServerHealth(Arc<Mutex<BTreeMap<String, Instant>>>);

impl ServerHealth {
    /// When a server failed, if that was lately. Sorting by it puts healthy servers first, and then the oldest failure.
    pub fn failed_at(&self, server: &HostPort) -> Option<Instant> {
        let failures = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        failures.get(server.as_str()).copied().filter(|failed_at| failed_at.elapsed() < FAILURE_TTL)
    }

    pub fn record(&self, server: &HostPort, has_responded: bool) {
        let mut failures = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        failures.retain(|address, failed_at| address != server.as_str() && failed_at.elapsed() < FAILURE_TTL);
        if !has_responded {
            failures.insert(server.as_str().to_owned(), Instant::now());
        }
    }
}
