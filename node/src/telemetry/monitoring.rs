//! The routes for monitoring systems and operators: `/status` and `/metrics`.

use crate::telemetry::health::HealthChecker;
use crate::telemetry::metrics::Metrics;
use crate::telemetry::metrics::gauges::{self, ScrapeContext};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use http::header;
use std::sync::Arc;

/// The routes for monitoring. The caller adds access control before merging them.
pub(crate) fn router(state: MonitoringState) -> Router {
    let health = Arc::clone(&state.health);
    metrics_router(state).route("/status", get(move || async move { Json(health.status()) }))
}

/// Only `/metrics`. The caller adds access control.
pub(crate) fn metrics_router(state: MonitoringState) -> Router {
    Router::new().route("/metrics", get(show_metrics)).with_state(Arc::new(state))
}

pub(crate) struct MonitoringState {
    pub(crate) health: Arc<HealthChecker>,
    pub(crate) metrics: Arc<Metrics>,
    pub(crate) context: ScrapeContext,
}

async fn show_metrics(State(state): State<Arc<MonitoringState>>) -> Response {
    let text = gauges::render(&state.metrics, &state.health, &state.context);
    ([(header::CONTENT_TYPE, "text/plain; version=0.0.4")], text).into_response()
}
