//! What a node remembers of the issuers' discovery documents. Pages need them before anything is counted, so this memory is what
//! keeps visitors from making a node flood an issuer.

use crate::ports::Ports;
use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared};
use passquorum_domain::config::factors::Issuer;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::openid::{Metadata, OpenIdClient};
use std::sync::{Arc, Mutex, PoisonError};

const KEPT: Span = Span::minutes(1);
const FAILURE_KEPT: Span = Span::seconds(10);

/// The document, or the cause for the log.
type Answer = Shared<BoxFuture<'static, Result<Arc<Metadata>, String>>>;

#[derive(Clone, Default)]
pub struct Discoveries(Arc<Mutex<Vec<Discovery>>>);

struct Discovery {
    issuer: Issuer,
    begun: Timestamp,
    answer: Answer,
}

impl Discoveries {
    /// The issuer's document. Requests at the same time share one request to the issuer.
    pub async fn of(&self, ports: &Ports, issuer: &Issuer) -> Result<Arc<Metadata>, String> {
        self.answer(ports, issuer).await
    }

    fn answer(&self, ports: &Ports, issuer: &Issuer) -> Answer {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let now = ports.now();
        known.retain(|one| {
            let kept = if matches!(one.answer.peek(), Some(Ok(_))) { KEPT } else { FAILURE_KEPT };
            now.since(one.begun).max(one.begun.since(now)) < kept
        });
        if let Some(one) = known.iter().find(|one| one.issuer == *issuer) {
            return one.answer.clone();
        }
        // It goes on if the visitor leaves.
        let task = tokio::spawn(discover(ports.clone(), issuer.clone()));
        let answer = task.map(|ended| ended.unwrap_or_else(|error| Err(error.to_string()))).boxed().shared();
        known.push(Discovery { issuer: issuer.clone(), begun: now, answer: answer.clone() });
        answer
    }
}

async fn discover(ports: Ports, issuer: Issuer) -> Result<Arc<Metadata>, String> {
    let found = OpenIdClient { services: &*ports.services, issuer: &issuer }.discover().await;
    found.map(Arc::new).map_err(|cause| {
        tracing::warn!(issuer = issuer.name.as_str(), %cause, "cannot use an identity provider");
        cause.to_string()
    })
}
