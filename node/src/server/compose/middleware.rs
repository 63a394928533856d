//! What stands before every route of a port. It is one layer, since each layer clones all inner ones for every request.

use crate::http::balancers::{self, BalancerWatch};
use crate::telemetry::metrics::Metrics;
use crate::telemetry::request_count;
use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use passquorum_domain::rate_limit::RefusalCounters;
use passquorum_sites::FloorGate;
use std::ops::ControlFlow;
use std::sync::Arc;

pub(super) struct PortMiddleware {
    pub(super) metrics: Arc<Metrics>,
    pub(super) refusals: Arc<RefusalCounters>,
    pub(super) balancers: Arc<BalancerWatch>,
    pub(super) gate: Option<FloorGate>,
}

impl PortMiddleware {
    pub(super) fn wrap(self, router: Router) -> Router {
        router.layer(from_fn_with_state(Arc::new(self), run))
    }
}

async fn run(State(port): State<Arc<PortMiddleware>>, request: Request, next: Next) -> Response {
    let answer = |request| async {
        let checked = match &port.gate {
            Some(gate) => gate.check(request).await,
            None => ControlFlow::Continue(request),
        };
        match checked {
            ControlFlow::Continue(request) => next.run(request).await,
            ControlFlow::Break(refusal) => refusal,
        }
    };
    let observed = |request| balancers::observe(&port.balancers, request, answer);
    request_count::count(&port.metrics, &port.refusals, request, observed).await
}
