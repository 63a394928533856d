//! The API: JSON over HTTPS under `/api/v1`, for the command line, scripts and monitoring.
//!
//! Invariants: [`ROUTES`] lists every route with the access that it needs, and the router is built only from this table, so that no
//! route is unguarded; every refusal is an `application/problem+json` (RFC 9457) with a stable code; no answer contains a secret,
//! except the text of a new token and what helpdesk operators see once, such as a passcode; a backup contains only sealed secrets. The API must not know
//! pages, sessions or cookies: `self_service::program` runs workflows, and `helpdesk::program` does the helpdesk's work.

mod audit;
pub mod auth;
mod backup;
mod clear_password;
mod config;
mod connected_systems;
mod connection;
mod directory;
mod drills;
mod factors;
mod first_password;
pub(crate) mod fuzzing;
mod helpdesk;
mod history;
mod history_store;
mod join;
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
mod problem;
mod profiles;
mod reports;
pub mod request;
mod rights;
mod runs;
mod scripts;
pub mod selftest;
mod setup;
mod sign_out;
mod status;
mod tasks;
mod tokens;
mod upgrade;
mod users;
mod webhooks;
mod workflows;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{self, MethodRouter};
use http::Method;
use passquorum_domain::state::token::ApiScope;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::app::source_limits::SourceLimits;
use passquorum_sites_engine::ports::Ports;
use std::sync::Arc;

pub use problem::ApiError;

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

const KIB: usize = 1024;
const DEFAULT_BODY_LIMIT: usize = 64 * KIB;
const CONFIG_BODY_LIMIT: usize = 1024 * KIB;

const READ_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Read);
const LABELS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Labels);
const CONFIG_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Config);
const NODES_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Nodes);
const PROFILES_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Profiles);
const BACKUP_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Backup);
const WORKFLOWS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Workflows);
const FIRST_PASSWORD_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::FirstPassword);
const REPORTS_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Reports);
const HELPDESK_SCOPE: ApiAccess = ApiAccess::Scope(ApiScope::Helpdesk);

/// The routes that show the state of the cluster. A node serves them although it may have missed the revocation of a token.
const QUORUM_EXEMPT_PATHS: [&str; 2] = ["/api/v1/status", "/api/v1/nodes"];

/// Every route, as `api/openapi.yaml` describes it.
pub const ROUTES: &[ApiRoute] = &[
    route(Method::GET, "/api/v1/openapi.yaml", ApiAccess::Public, DEFAULT_BODY_LIMIT, || {
        routing::get(openapi::show)
    }),
    route(Method::GET, "/api/v1/status", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(status::show)),
    route(Method::GET, "/api/v1/notices", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(status::list_notices)
    }),
    route(Method::GET, "/api/v1/labels/{key}", LABELS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(labels::get)
    }),
    route(Method::PUT, "/api/v1/labels/{key}", LABELS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(labels::put)
    }),
    route(Method::DELETE, "/api/v1/labels/{key}", LABELS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(labels::remove)
    }),
    route(Method::GET, "/api/v1/config", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(config::show)),
    route(Method::PUT, "/api/v1/config", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || routing::put(config::replace)),
    route(Method::POST, "/api/v1/config/portable", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(backup::configuration)
    }),
    route(Method::PUT, "/api/v1/config/portable", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(connection::put_portable)
    }),
    route(Method::POST, "/api/v1/config/changes", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(config::change)
    }),
    route(Method::GET, "/api/v1/config/revisions", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(history::list)
    }),
    route(Method::GET, "/api/v1/config/revisions/{id}", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(history::show)
    }),
    route(Method::POST, "/api/v1/config/rollback", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(history::roll_back)
    }),
    route(Method::PUT, "/api/v1/connections/{id}", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(connection::put)
    }),
    route(Method::PUT, "/api/v1/connections/{id}/account", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(connection::put_account)
    }),
    route(Method::POST, "/api/v1/connections/{id}/rights", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(rights::check)
    }),
    route(Method::POST, "/api/v1/connections/{id}/selftest", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(selftest::run)
    }),
    route(Method::GET, "/api/v1/nodes", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(nodes::list)),
    route(Method::POST, "/api/v1/nodes/{id}/promote", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(nodes::promote)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/address", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::move_to)
    }),
    route(Method::PUT, "/api/v1/nodes/{id}/site-url", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::put(nodes::set_site_url)
    }),
    route(Method::DELETE, "/api/v1/nodes/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(nodes::remove)
    }),
    route(Method::POST, "/api/v1/leader/transfer", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(nodes::transfer_leader)
    }),
    route(Method::GET, "/api/v1/join-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(tokens::list_join_tokens)
    }),
    route(Method::POST, "/api/v1/join-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tokens::create_join_token)
    }),
    route(Method::DELETE, "/api/v1/join-tokens/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(tokens::revoke_join_token)
    }),
    route(Method::GET, "/api/v1/api-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(tokens::list_api_tokens)
    }),
    route(Method::POST, "/api/v1/api-tokens", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(tokens::create_api_token)
    }),
    route(Method::DELETE, "/api/v1/api-tokens/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(tokens::revoke_api_token)
    }),
    route(Method::POST, "/api/v1/join", ApiAccess::Public, DEFAULT_BODY_LIMIT, || routing::post(join::join)),
    route(Method::POST, "/api/v1/backups", BACKUP_SCOPE, DEFAULT_BODY_LIMIT, || routing::post(backup::make)),
    route(Method::GET, "/api/v1/keys", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(keys::show)),
    route(Method::POST, "/api/v1/keys/rotate", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(keys::rotate)
    }),
    route(Method::DELETE, "/api/v1/keys/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(keys::retire)
    }),
    route(Method::POST, "/api/v1/certificate/renew", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(keys::renew_certificate)
    }),
    route(Method::GET, "/api/v1/upgrade", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(upgrade::show)),
    route(Method::POST, "/api/v1/upgrade/finalise", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(upgrade::finalise)
    }),
    route(Method::GET, "/api/v1/directory/points", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(directory::points)
    }),
    route(Method::POST, "/api/v1/directory/points/remove", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(directory::remove_point)
    }),
    route(Method::GET, "/api/v1/directory/mirror", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(directory::mirror)
    }),
    route(Method::POST, "/api/v1/directory/mirror/rebuild", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(directory::rebuild)
    }),
    route(Method::PUT, "/api/v1/mail", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || routing::put(mail::put)),
    route(Method::POST, "/api/v1/mail/test", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || routing::post(mail::test)),
    route(Method::GET, "/api/v1/mail/queue", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(mail::queue)),
    route(Method::POST, "/api/v1/mail/queue/{id}/retry", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(mail::retry)
    }),
    route(Method::GET, "/api/v1/webhooks", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(webhooks::list)),
    route(Method::PUT, "/api/v1/webhooks/{id}", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(webhooks::put)
    }),
    route(Method::DELETE, "/api/v1/webhooks/{id}", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(webhooks::remove)
    }),
    route(Method::GET, "/api/v1/factors", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(factors::show)),
    route(Method::PUT, "/api/v1/factors", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || routing::put(factors::put)),
    route(Method::GET, "/api/v1/passwords/controllers", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(passwords::controllers)
    }),
    route(Method::POST, "/api/v1/passwords/explain", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(passwords::explain)
    }),
    route(Method::POST, "/api/v1/passwords/what-if", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(passwords::what_if)
    }),
    route(Method::PUT, "/api/v1/connected-systems/{name}", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::put(connected_systems::put)
    }),
    route(Method::DELETE, "/api/v1/connected-systems/{name}", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(connected_systems::remove)
    }),
    route(Method::POST, "/api/v1/connected-systems/{name}/check", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(connected_systems::check)
    }),
    route(Method::GET, "/api/v1/offline", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(offline::show)),
    route(Method::POST, "/api/v1/offline/keys", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(offline::rotate)
    }),
    route(Method::DELETE, "/api/v1/offline/keys/{id}", NODES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::delete(offline::retire)
    }),
    route(Method::GET, "/api/v1/computers", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(offline::computers)
    }),
    route(Method::POST, "/api/v1/computers/revocation", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(offline::set_revoked)
    }),
    route(Method::GET, "/api/v1/tasks", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(tasks::show)),
    route(Method::POST, "/api/v1/tasks/run", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || routing::post(tasks::run)),
    route(Method::GET, "/api/v1/scripts/runs", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(scripts::runs)
    }),
    route(Method::POST, "/api/v1/setup-link", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(setup::link)
    }),
    route(Method::POST, "/api/v1/drills", NODES_SCOPE, DEFAULT_BODY_LIMIT, || routing::post(drills::record)),
    route(Method::POST, "/api/v1/users/explain", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(users::why)
    }),
    route(Method::POST, "/api/v1/users/forget-claim", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(users::forget_claim)
    }),
    route(Method::GET, "/api/v1/users/count", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(profiles::count_users)
    }),
    route(Method::POST, "/api/v1/methods/list", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::list)
    }),
    route(Method::POST, "/api/v1/methods/remove", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::remove)
    }),
    // A passcode gets past the second factor of staff, so it needs the scope that can give roles.
    route(Method::POST, "/api/v1/methods/passcode", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::passcode)
    }),
    route(Method::POST, "/api/v1/methods/withdraw-passcode", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(methods::withdraw_passcode)
    }),
    route(Method::POST, "/api/v1/first-password", FIRST_PASSWORD_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(first_password::send)
    }),
    route(Method::GET, "/api/v1/methods/report", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(methods::report)
    }),
    route(Method::POST, "/api/v1/profiles/migrate", PROFILES_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(profiles::migrate)
    }),
    route(Method::POST, "/api/v1/profiles/unregister", PROFILES_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(profiles::unregister)
    }),
    route(Method::POST, "/api/v1/profiles/import", PROFILES_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(profiles::import)
    }),
    route(Method::POST, "/api/v1/workflows/export", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(workflows::export)
    }),
    route(Method::POST, "/api/v1/workflows/plan", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(workflows::plan)
    }),
    route(Method::POST, "/api/v1/workflows/run", WORKFLOWS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(runs::begin)
    }),
    route(Method::POST, "/api/v1/workflows/step", WORKFLOWS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(runs::step)
    }),
    route(Method::POST, "/api/v1/helpdesk/sign-in", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::sign_in)
    }),
    route(Method::POST, "/api/v1/helpdesk/sign-in/factor", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::pass_factor)
    }),
    route(Method::POST, "/api/v1/helpdesk/sign-out", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(sign_out::sign_out)
    }),
    route(Method::POST, "/api/v1/helpdesk/person", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::find)
    }),
    route(Method::POST, "/api/v1/helpdesk/answers", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::show_answers)
    }),
    route(Method::POST, "/api/v1/helpdesk/verify", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::verify)
    }),
    route(Method::POST, "/api/v1/helpdesk/withdraw-passcode", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::withdraw_passcode)
    }),
    route(Method::POST, "/api/v1/helpdesk/task", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::act)
    }),
    route(Method::POST, "/api/v1/helpdesk/workflow", HELPDESK_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(helpdesk::run)
    }),
    route(Method::GET, "/api/v1/history", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::get(history_store::status)
    }),
    route(Method::POST, "/api/v1/history/verify", READ_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(history_store::verify)
    }),
    route(Method::POST, "/api/v1/history/erase", CONFIG_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(history_store::erase)
    }),
    route(Method::POST, "/api/v1/history/move", CONFIG_SCOPE, CONFIG_BODY_LIMIT, || {
        routing::post(history_store::move_to)
    }),
    route(Method::GET, "/api/v1/audit", READ_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(audit::list)),
    route(Method::GET, "/api/v1/reports", REPORTS_SCOPE, DEFAULT_BODY_LIMIT, || routing::get(reports::list)),
    route(Method::POST, "/api/v1/reports/run", REPORTS_SCOPE, DEFAULT_BODY_LIMIT, || {
        routing::post(reports::run)
    }),
];

/// Guards each route of a router with [`ApiAccess::Monitor`].
pub(crate) fn for_monitors(monitoring: Router, ports: Ports, sources: SourceLimits) -> Router {
    let uses = auth::TokenUseCache::default();
    let guard =
        auth::ApiGuard { ports: Arc::new(ports), sources, uses, access: ApiAccess::Monitor, lease: None };
    let pass =
        async |State(guard): State<Arc<auth::ApiGuard>>, request, next| guard.pass(request, next).await;
    monitoring.route_layer(from_fn_with_state(Arc::new(guard), pass))
}

const fn route(
    method: Method,
    path: &'static str,
    access: ApiAccess,
    body_limit: usize,
    handler: fn() -> MethodRouter<ApiState>,
) -> ApiRoute {
    ApiRoute { method, path, access, body_limit, handler }
}

/// What stands before the handler of one route. It is one layer, since each layer clones all inner ones for every request.
struct RouteMiddleware {
    guard: auth::ApiGuard,
    app: App,
    limits: profiles::TaskLimits,
    body: DefaultBodyLimit,
}

async fn enter(State(parts): State<Arc<RouteMiddleware>>, mut request: Request, next: Next) -> Response {
    parts.body.apply(&mut request);
    request.extensions_mut().insert(parts.limits.clone());
    request.extensions_mut().insert(parts.app.clone());
    parts.guard.pass(request, next).await
}

pub(crate) fn router(app: &App) -> Router {
    let shared: ApiState = Arc::new(app.ports.clone());
    let sources = &app.sources;
    let limits = profiles::TaskLimits::new(sources);
    let uses = auth::TokenUseCache::default();
    let lease = lease::StateLease::default();
    ROUTES
        .iter()
        .fold(Router::new(), |router, route| {
            let ports = Arc::clone(&shared);
            let sources = sources.clone();
            let uses = uses.clone();
            let lease = (!QUORUM_EXEMPT_PATHS.contains(&route.path)).then(|| lease.clone());
            let guard = auth::ApiGuard { ports, sources, uses, access: route.access, lease };
            let app = app.clone();
            let limits = limits.clone();
            let body = DefaultBodyLimit::max(route.body_limit);
            let layer = from_fn_with_state(Arc::new(RouteMiddleware { guard, app, limits, body }), enter);
            router.route(route.path, (route.handler)().route_layer(layer))
        })
        .route("/api", routing::any(problem::no_such_route))
        .route("/api/", routing::any(problem::no_such_route))
        .route("/api/{*rest}", routing::any(problem::no_such_route))
        .method_not_allowed_fallback(problem::no_such_method)
        .with_state(shared)
}
