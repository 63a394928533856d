//! What a node remembers of the issuers' discovery documents. Pages need them before anything is counted, so this memory is what
//! keeps visitors from making a node flood an issuer.

use crate::ports::Ports;
use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared};
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::openid::{IssuerMetadata, OpenIdClient};
use std::sync::{Arc, Mutex, PoisonError};

const CACHE_TTL: Span = Span::minutes(1);
const FAILURE_CACHE_TTL: Span = Span::seconds(10);

/// The document, or the cause for the log.
type DiscoveryFuture = Shared<BoxFuture<'static, Result<Arc<IssuerMetadata>, String>>>;

#[derive(Clone, Default)]
pub struct DiscoveryCache(Arc<Mutex<Vec<DiscoveryEntry>>>);

struct DiscoveryEntry {
    issuer: OidcIssuer,
    begun: Timestamp,
    answer: DiscoveryFuture,
}

impl DiscoveryCache {
    /// The issuer's document. Requests at the same time share one request to the issuer.
    pub async fn of(&self, ports: &Ports, issuer: &OidcIssuer) -> Result<Arc<IssuerMetadata>, String> {
        self.answer(ports, issuer).await
    }

    fn answer(&self, ports: &Ports, issuer: &OidcIssuer) -> DiscoveryFuture {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let now = ports.now();
        known.retain(|one| {
            let kept = if matches!(one.answer.peek(), Some(Ok(_))) { CACHE_TTL } else { FAILURE_CACHE_TTL };
            now.since(one.begun).max(one.begun.since(now)) < kept
        });
        if let Some(one) = known.iter().find(|one| one.issuer == *issuer) {
            return one.answer.clone();
        }
        // It goes on if the visitor leaves.
        let task = tokio::spawn(discover(ports.clone(), issuer.clone()));
        let answer = task.map(|ended| ended.unwrap_or_else(|error| Err(error.to_string()))).boxed().shared();
        known.push(DiscoveryEntry { issuer: issuer.clone(), begun: now, answer: answer.clone() });
        answer
    }
}

async fn discover(ports: Ports, issuer: OidcIssuer) -> Result<Arc<IssuerMetadata>, String> {
    let found = OpenIdClient { services: &*ports.services, issuer: &issuer }.discover().await;
    found.map(Arc::new).map_err(|cause| {
        tracing::warn!(issuer = issuer.name.as_str(), %cause, "cannot use an identity provider");
        cause.to_string()
    })
}
