//! The API: JSON over HTTPS under `/api/v1`, for the command line, scripts and monitoring.
//!
//! Invariants: [`ROUTES`] lists every route with the access that it needs, and the router is built only from this table, so that no
//! route is unguarded; every refusal is an `application/problem+json` (RFC 9457) with a stable code; no answer contains a secret,
//! except the text of a new token and what helpdesk operators see once, such as a passcode; a backup contains only sealed secrets. The API must not know
//! pages, sessions or cookies: `self_service::program` runs workflows, and `helpdesk::program` does the helpdesk's work.

mod audit;
pub mod auth;
mod backup;
mod backup_schedule;
mod clear_password;
mod config;
mod connected_systems;
mod connection;
mod contacts;
mod directory;
pub mod dmz;
mod drills;
mod factors;
mod first_password;
pub(crate) mod fuzzing;
mod helpdesk;
mod history;
mod history_store;
mod join;
mod json_error;
mod keys;
mod labels;
mod lease;
mod mail;
mod methods;
mod monitors;
mod ndjson;
mod nodes;
mod offline;
mod openapi;
mod passwords;
mod personal_data;
mod problem;
mod profiles;
pub mod progress;
mod reports;
pub mod request;
mod rights;
mod routes;
mod runs;
mod safeguards;
mod scripts;
pub mod selftest;
mod setup;
mod sign_out;
mod single_object;
mod status;
mod tasks;
mod tokens;
pub mod types;
mod upgrade;
mod users;
mod warnings;
mod webhooks;
mod workflows;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{MethodRouter, any};
use http::Method;
use passquorum_domain::state::token::ApiScope;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::app::source_limits::SourceLimits;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::request_log;
use passquorum_sites_engine::users::share_reads;
use std::sync::Arc;
use tracing::Instrument as _;

pub use problem::ApiError;
pub use routes::ROUTES;

type ApiState = Arc<Ports>;

/// The access that a route needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ApiAccess {
    /// None: the body carries its own credential, or the answer is public.
    Public,
    /// A token with this scope, or the local socket.
    Scope(ApiScope),
    /// An address that may monitor the node, or else a token with the scope to read.
    Monitor,
}

pub struct ApiRoute {
    pub method: Method,
    /// The path, with `{…}` for its parameters.
    pub path: &'static str,
    pub access: ApiAccess,
    /// The maximum size of a body, in bytes.
    pub body_limit: usize,
    handler: fn() -> MethodRouter<ApiState>,
}

/// The routes that show the state of the cluster. A node serves them although it may have missed the revocation of a token.
const QUORUM_EXEMPT_PATHS: [&str; 2] = ["/api/v1/status", "/api/v1/nodes"];

/// Guards each route of a router with [`ApiAccess::Monitor`].
pub(crate) fn guard_monitoring(monitoring: Router, ports: Ports, sources: SourceLimits) -> Router {
    let token_uses = auth::TokenUseCache::default();
    let guard = auth::ApiGuard {
        ports: Arc::new(ports),
        sources,
        token_uses,
        access: ApiAccess::Monitor,
        lease: None,
    };
    let middleware =
        async |State(guard): State<Arc<auth::ApiGuard>>, request, next| guard.handle(request, next).await;
    monitoring.route_layer(from_fn_with_state(Arc::new(guard), middleware))
}

/// What stands before the handler of one route. It is one layer, since each layer clones all inner ones for every request.
struct RouteMiddleware {
    path: &'static str,
    guard: auth::ApiGuard,
    app: App,
    limits: profiles::TaskLimits,
    body_limit: DefaultBodyLimit,
}

async fn run_middleware(
    State(middleware): State<Arc<RouteMiddleware>>,
    mut request: Request,
    next: Next,
) -> Response {
    middleware.body_limit.apply(&mut request);
    request.extensions_mut().insert(middleware.limits.clone());
    request.extensions_mut().insert(middleware.app.clone());
    let span = request_log::api_span(middleware.path);
    if single_object::is_preferred(request.headers(), progress::PREFERENCE) {
        let ports = middleware.app.ports.clone();
        let work = Box::pin(async move { middleware.guard.handle(request, next).await });
        return Box::pin(progress::show(ports, work).instrument(span)).await;
    }
    let wants_object = single_object::is_preferred(request.headers(), "single-object");
    let response = share_reads(middleware.guard.handle(request, next)).instrument(span).await;
    if wants_object { single_object::collect(response).await } else { response }
}

pub(crate) fn router(app: &App) -> Router {
    let state: ApiState = Arc::new(app.ports.clone());
    let sources = &app.sources;
    let limits = profiles::TaskLimits::new(sources);
    let token_uses = auth::TokenUseCache::default();
    let lease = lease::StateLease::default();
    ROUTES
        .iter()
        .fold(Router::new(), |router, route| {
            let ports = Arc::clone(&state);
            let sources = sources.clone();
            let token_uses = token_uses.clone();
            let lease = (!QUORUM_EXEMPT_PATHS.contains(&route.path)).then(|| lease.clone());
            let guard = auth::ApiGuard { ports, sources, token_uses, access: route.access, lease };
            let app = app.clone();
            let limits = limits.clone();
            let body_limit = DefaultBodyLimit::max(route.body_limit);
            let layer = from_fn_with_state(
                Arc::new(RouteMiddleware { path: route.path, guard, app, limits, body_limit }),
                run_middleware,
            );
            router.route(route.path, (route.handler)().route_layer(layer))
        })
        .route("/api", any(problem::no_such_route))
        .route("/api/", any(problem::no_such_route))
        .route("/api/{*rest}", any(problem::no_such_route))
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(state)
}
