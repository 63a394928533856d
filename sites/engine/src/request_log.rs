//! Puts the id of a request on all lines that it logs, and logs its steps.

use crate::error::AppError;
use futures::future::BoxFuture;
use tokio::time::Instant;
use tracing::{Instrument as _, Span};
use uuid::Uuid;

/// The target of the span. It belongs to no component, since the lines of each need the id.
pub const SPAN_TARGET: &str = "passquorum_request";

/// The span of a request, unless the caller is in it already.
#[must_use]
pub fn span(id: Uuid) -> Span {
    if current_span().metadata().is_none_or(|metadata| metadata.name() != "request") {
        tracing::debug_span!(target: SPAN_TARGET, "request", %id)
    } else {
        Span::none()
    }
}

/// A request to the API has no id. Its route names nobody.
#[must_use]
pub fn api_span(route: &'static str) -> Span {
    tracing::debug_span!(target: SPAN_TARGET, "api", route)
}

/// The span of the present request, for a task that it starts.
pub(crate) fn current_span() -> Span {
    let span = Span::current();
    if span.metadata().is_some_and(|metadata| metadata.target() == SPAN_TARGET) { span } else { Span::none() }
}

#[must_use]
pub fn elapsed_ms(started: Instant) -> u64 {
    u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX)
}

/// Does the work of a step, and logs its result and time.
pub(crate) async fn step<T>(
    id: Uuid,
    operation: &'static str,
    work: BoxFuture<'_, Result<T, AppError>>,
) -> Result<T, AppError> {
    let span = span(id);
    let started = Instant::now();
    let response = work.instrument(span.clone()).await;
    let result = response.as_ref().map_or_else(|error| error.code.as_str(), |_| "answered");
    span.in_scope(|| tracing::debug!(operation, result, elapsed_ms = elapsed_ms(started), "step"));
    response
}
