//! Sign-in and sign-out on the Admin and Helpdesk sites, and the guard in front of all their other pages.
//!
//! Invariant: a site's router is built only from its route table, and every route that is not open has the guard. A
//! guarded handler finds the [`StaffSession`] in the request's extensions, and on the Admin site also their rights. A session
//! ends when its account becomes unusable or loses its role: see `watch`.

pub(crate) mod factor;
pub(crate) mod kerberos;
pub(crate) mod openid;
pub(crate) mod reauthentication;
mod session_cache;
mod session_start;
mod sign_in_page;

pub(crate) use sign_in_page::{admitted, show_sign_in, sign_in};

use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::go;
use axum::Router;
use axum::extract::path::RawPathParams;
use axum::extract::rejection::RawPathParamsRejection;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::MethodRouter;
use http::request::Parts;
use http::{HeaderValue, Method, header};
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::staff::permission::{AdminRights, Permission};
use passquorum_sites_engine::staff::sign_in;
use passquorum_sites_engine::staff::sign_in::SessionCheck;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::StaffSession;
use session_cache::SessionCheckCache;

const CLUSTER_PAGE_PATH: &str = "/admin/nodes";

/// The routes that a node serves although it may have missed the end of a session: those that help to repair the cluster, and the
/// sign-out, which must still clear the cookie.
const QUORUM_EXEMPT_PATHS: [&str; 7] = [
    CLUSTER_PAGE_PATH,
    "/admin/cluster",
    "/admin/instances",
    "/admin/manual",
    "/admin/manual/{picture}",
    "/admin/sign-out",
    "/helpdesk/sign-out",
];

/// Who may call a route.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RouteAccess {
    /// Anyone: the sign-in itself, and the set-up, which has a guard of its own.
    Public,
    /// Users who are signed in on the site.
    SignedIn,
}

/// One route of a site where people sign in.
pub struct StaffRoute {
    pub method: Method,
    /// The path, with `{…}` for its parameters.
    pub path: &'static str,
    /// Who may call it.
    pub access: RouteAccess,
    /// The permission that the route needs on the Admin site.
    pub permission: Option<Permission>,
    /// Whether an administrator must have proved who they are a short time ago.
    pub needs_fresh_proof: bool,
    handler: fn() -> MethodRouter<App>,
}

impl StaffRoute {
    /// A GET route for signed-in users.
    pub(crate) const fn get(path: &'static str, handler: fn() -> MethodRouter<App>) -> Self {
        Self {
            method: Method::GET,
            path,
            access: RouteAccess::SignedIn,
            permission: None,
            needs_fresh_proof: false,
            handler,
        }
    }

    /// A POST route for signed-in users.
    pub(crate) const fn post(path: &'static str, handler: fn() -> MethodRouter<App>) -> Self {
        Self {
            method: Method::POST,
            path,
            access: RouteAccess::SignedIn,
            permission: None,
            needs_fresh_proof: false,
            handler,
        }
    }

    /// A route for anyone.
    pub(crate) const fn open(method: Method, path: &'static str, handler: fn() -> MethodRouter<App>) -> Self {
        Self {
            method,
            path,
            access: RouteAccess::Public,
            permission: None,
            needs_fresh_proof: false,
            handler,
        }
    }

    /// Restricts the route to users with this permission.
    pub(crate) const fn takes(mut self, permission: Permission) -> Self {
        self.permission = Some(permission);
        self
    }

    /// Demands a fresh proof. On a GET route this asks for it before the user fills in the page's form.
    pub(crate) const fn fresh(mut self) -> Self {
        self.needs_fresh_proof = true;
        self
    }

    /// Whether these rights allow the route, for the policy that its URL names. An Admin route that names no permission
    /// needs the full role.
    fn is_open_to(&self, rights: &AdminRights, policy: Option<PolicyId>) -> bool {
        self.access == RouteAccess::Public
            || rights.permit(self.permission.unwrap_or(Permission::Administer), policy)
    }

    /// The names and values of the path parameters in `address`. `None` if it does not match this route.
    fn parts<'a>(&self, address: &'a str) -> Option<Vec<(&'static str, &'a str)>> {
        let own = self.path.split('/');
        let given = address.split('/');
        if own.clone().count() != given.clone().count() {
            return None;
        }
        let mut parts = Vec::new();
        for (own, given) in own.zip(given) {
            match own.strip_prefix('{').and_then(|own| own.strip_suffix('}')) {
                Some(name) => parts.push((name, given)),
                None if own == given => {}
                None => return None,
            }
        }
        Some(parts)
    }
}

/// Whether these rights allow a request to a URL. Pages use it to hide links and buttons that would be refused.
pub(crate) fn is_open(routes: &[StaffRoute], method: &Method, address: &str, rights: &AdminRights) -> bool {
    let address = address.split(['?', '#']).next().unwrap_or(address);
    let fitting = routes.iter().filter(|route| route.method == *method);
    let fitting = fitting.filter_map(|route| Some((route, route.parts(address)?)));
    // Like the router, prefer a literal segment to a parameter.
    let meant = fitting.min_by_key(|(_, parts)| parts.len());
    meant.is_some_and(|(route, parts)| route.is_open_to(rights, policy_in(parts)))
}

/// The policy that the path parameters name, if any.
fn policy_in<'a>(parts: impl IntoIterator<Item = (&'a str, &'a str)>) -> Option<PolicyId> {
    parts.into_iter().find(|(name, _)| *name == "id").and_then(|(_, id)| id.parse().ok())
}

/// The guard of one route.
#[derive(Clone)]
struct StaffGuard {
    app: App,
    site: Site,
    route: &'static StaffRoute,
    watch: SessionCheckCache,
}

/// Builds a site's router from its route table.
pub(crate) fn router(app: &App, site: Site, routes: &'static [StaffRoute]) -> Router<App> {
    let watch = SessionCheckCache::default();
    routes.iter().fold(Router::new(), |router, route| {
        let handler = (route.handler)();
        let handler = match route.access {
            RouteAccess::Public => handler,
            RouteAccess::SignedIn => {
                let guard = StaffGuard { app: app.clone(), site, route, watch: watch.clone() };
                handler.route_layer(from_fn_with_state(guard, let_in))
            }
        };
        router.route(route.path, handler)
    })
}

async fn let_in(
    State(guard): State<StaffGuard>,
    parts: Result<RawPathParams, RawPathParamsRejection>,
    visit: RequestContext,
    mut request: Request,
    next: Next,
) -> Response {
    let StaffGuard { app, site, route, .. } = &guard;
    let reads = request.method() == Method::GET;
    let Some(staff) = visit.staff(app, *site) else {
        let refused = || {
            PageError(AppError::new(ErrorCode::Unauthenticated).again(sign_in_path(*site))).into_response()
        };
        return if reads { go(sign_in_path(*site), None) } else { refused() };
    };
    let check = match guard.check_session(&visit, &staff, reads).await {
        Ok(SessionCheck::Ended) => return signed_out(app, &visit, &staff, reads).await,
        Ok(check) => check,
        Err(_) if route.path == home(Site::Admin) => return go(CLUSTER_PAGE_PATH, None),
        Err(failure) => return PageError(failure.again(home(*site))).into_response(),
    };
    // The Helpdesk site checks the roles itself, since they depend on the user who is being helped.
    if *site == Site::Admin {
        let policy = parts.ok().and_then(|parts| policy_in(&parts));
        match guard.rights(&staff, check) {
            Ok(rights) if rights.is_none() => return signed_out(app, &visit, &staff, reads).await,
            Ok(rights) if !route.is_open_to(&rights, policy) => {
                let what = format!("{} {}", route.method, route.path);
                return PageError(not_permitted(app, &staff, &what).await).into_response();
            }
            Ok(rights) => {
                // The page that reports a saved change must not turn into the sign-in page.
                let is_report =
                    reads && request.uri().query().is_some_and(|query| query.starts_with("saved="));
                if route.needs_fresh_proof
                    && !is_report
                    && let Some(response) =
                        reauthentication::demand(app, &visit, &staff, &rights, route).await
                {
                    return response;
                }
                request.extensions_mut().insert(rights);
            }
            Err(failure) => return PageError(failure.again(home(*site))).into_response(),
        }
    }
    request.extensions_mut().insert(staff);
    next.run(request).await
}

impl RequestContext {
    /// Who is signed in on a site.
    fn staff(&self, app: &App, site: Site) -> Option<StaffSession> {
        cookies::staff(&app.ports, self.browser, &self.cookies, site)
    }
}

impl StaffGuard {
    /// Checks whether a session still holds. That needs the cluster's present state, since this node may not know yet of a
    /// sign-out. On the Admin site a change also needs a fresh answer of the directory, which the Helpdesk site asks for in each task.
    /// A read may use an answer that is a few seconds old.
    async fn check_session(
        &self,
        visit: &RequestContext,
        staff: &StaffSession,
        reads: bool,
    ) -> Result<SessionCheck, AppError> {
        let ports = &self.app.ports;
        let changes = !reads && !self.route.path.ends_with("/sign-out");
        let needs_quorum = changes || !QUORUM_EXEMPT_PATHS.contains(&self.route.path);
        let state = if needs_quorum { ports.current().await? } else { ports.consensus.local() };
        let config = state.config().filter(|_| !cookies::has_ended(ports, &state, &visit.cookies, staff));
        Ok(match config {
            None => SessionCheck::Ended,
            Some(config) if changes && self.site == Site::Admin => {
                sign_in::check_session(ports, config, staff).await
            }
            Some(config) => self.watch.check_session(ports, config, staff).await,
        })
    }

    /// The session's rights on the Admin site under the present configuration.
    fn rights(&self, staff: &StaffSession, check: SessionCheck) -> Result<AdminRights, AppError> {
        match self.app.ports.local_config() {
            Some(config) => sign_in::rights_on(&self.app.ports, &config, staff, check),
            None => Ok(AdminRights::default()),
        }
    }
}

/// Records in the audit that a user's roles do not permit an action, and returns the failure to show.
pub(crate) async fn not_permitted(app: &App, staff: &StaffSession, what: &str) -> AppError {
    let note = format!("{what}, by {}", staff.display_name);
    let event = AuditEvent::AccessRefused(staff.site);
    match app.ports.record(staff.actor(), event, Some(staff.subject), &note).await {
        Ok(()) => AppError::new(ErrorCode::Forbidden).saying("Your role on this site does not allow this."),
        Err(failure) => failure,
    }
}

/// Responds to a user whose account no longer supports their session, and ends the session on every node.
async fn signed_out(app: &App, visit: &RequestContext, staff: &StaffSession, reads: bool) -> Response {
    const DENIAL_REASON: &str = "signed in, but no longer in the role, or without its second factor";
    let ended = cookies::end_session(&app.ports, &visit.cookies, staff, DENIAL_REASON).await;
    let cookie = cookies::sign_out(staff.site);
    if reads {
        if let Err(failure) = ended {
            // Logging is enough: the guard checks the account again on each request.
            failure.log(visit.request);
        }
        return go(sign_in_path(staff.site), Some(cookie));
    }
    let event = AuditEvent::SignInRefused(staff.site);
    let noted = app.ports.record(staff.actor(), event, Some(staff.subject), DENIAL_REASON).await;
    let failure = noted.err().unwrap_or_else(|| AppError::new(ErrorCode::Unauthenticated));
    with_cookie(PageError(failure.again(sign_in_path(staff.site))), cookie)
}

fn with_cookie(answer: impl IntoResponse, cookie: HeaderValue) -> Response {
    let mut answer = answer.into_response();
    answer.headers_mut().append(header::SET_COOKIE, cookie);
    answer
}

/// The signed-in user, from the guard before the route.
pub(crate) fn signed_in(parts: &Parts) -> Result<StaffSession, AppError> {
    let staff = parts.extensions.get::<StaffSession>().cloned();
    staff.ok_or_else(|| AppError::internal("no staff: the route has no guard"))
}

/// The signed-in user's rights on the Admin site.
pub(crate) fn rights(parts: &Parts) -> Result<AdminRights, AppError> {
    let rights = parts.extensions.get::<AdminRights>().cloned();
    rights.ok_or_else(|| AppError::internal("no rights: the route has no guard"))
}

/// The site that a request is for.
pub(crate) fn site_of(visit: &RequestContext) -> Site {
    if visit.path.starts_with("/helpdesk/") { Site::Helpdesk } else { Site::Admin }
}

pub(crate) fn sign_in_path(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/sign-in",
        Site::Admin | Site::SelfService => "/admin/sign-in",
    }
}

fn home(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/",
        Site::Admin | Site::SelfService => "/admin/",
    }
}

/// Signs out on every node. If that cannot be committed, it still clears the cookie and shows the failure.
pub(crate) async fn sign_out(app: App, visit: RequestContext, _: FormData, site: Site) -> Response {
    let page = match visit.staff(&app, site) {
        Some(staff) => match cookies::end_session(&app.ports, &visit.cookies, &staff, "signed out").await {
            Ok(()) => openid::signed_out(&app, &visit, &staff).await,
            Err(failure) => Some(PageError(failure.again(sign_in_path(site))).into_response()),
        },
        None => None,
    };
    with_cookie(page.unwrap_or_else(|| go(sign_in_path(site), None)), cookies::sign_out(site))
}
