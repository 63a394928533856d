//! What a node remembers of the issuers' discovery documents. Pages need them before anything is counted, so this memory is what
//! keeps visitors from making a node flood an issuer.

use crate::ports::Ports;
use crate::request_log;
use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared};
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::openid::{IssuerMetadata, OpenIdClient};
use std::sync::{Arc, Mutex, PoisonError};
use tracing::Instrument as _;

const CACHE_TTL: Span = Span::minutes(1);
const FAILURE_CACHE_TTL: Span = Span::seconds(10);

/// The document, or the cause for the log.
type DiscoveryFuture = Shared<BoxFuture<'static, Result<Arc<IssuerMetadata>, String>>>;

#[derive(Clone, Default)]
pub struct DiscoveryCache(Arc<Mutex<Vec<DiscoveryEntry>>>);

struct DiscoveryEntry {
    issuer: OidcIssuer,
    started_at: Timestamp,
    response: DiscoveryFuture,
}

impl DiscoveryCache {
    /// The issuer's document. Requests at the same time share one request to the issuer.
    pub async fn get(&self, ports: &Ports, issuer: &OidcIssuer) -> Result<Arc<IssuerMetadata>, String> {
        self.shared_request(ports, issuer).await
    }

    fn shared_request(&self, ports: &Ports, issuer: &OidcIssuer) -> DiscoveryFuture {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let now = ports.now();
        entries.retain(|entry| {
            let ttl =
                if matches!(entry.response.peek(), Some(Ok(_))) { CACHE_TTL } else { FAILURE_CACHE_TTL };
            now.since(entry.started_at).max(entry.started_at.since(now)) < ttl
        });
        if let Some(entry) = entries.iter().find(|entry| entry.issuer == *issuer) {
            return entry.response.clone();
        }
        // It goes on if the visitor leaves.
        let task = passquorum_spawn::spawn(
            discover(ports.clone(), issuer.clone()).instrument(request_log::current_span()),
        );
        let response =
            task.map(|result| result.unwrap_or_else(|error| Err(error.to_string()))).boxed().shared();
        entries.push(DiscoveryEntry { issuer: issuer.clone(), started_at: now, response: response.clone() });
        response
    }
}

async fn discover(ports: Ports, issuer: OidcIssuer) -> Result<Arc<IssuerMetadata>, String> {
    let found = OpenIdClient { services: &*ports.services, issuer: &issuer }.discover().await;
    found.map(Arc::new).map_err(|cause| {
        tracing::warn!(issuer = issuer.name.as_str(), %cause, "cannot use an identity provider");
        cause.to_string()
    })
}
