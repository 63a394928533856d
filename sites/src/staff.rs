//! Sign-in and sign-out on the Admin and Helpdesk sites, and the guard in front of all their other pages.
//!
//! Invariant: a site's router is built only from its route table, and every route that is not open has the guard. A
//! guarded handler finds the [`StaffSession`] in the request's extensions, and on the Admin site also their rights. A session
//! ends when its account becomes unusable or loses its role: see `session_cache`.

pub(crate) mod factor;
mod kept_form;
pub(crate) mod kerberos;
pub(crate) mod openid;
pub(crate) mod reauthentication;
mod session_cache;
mod session_start;
mod sign_in_page;

pub(crate) use sign_in_page::{continue_sign_in, show_sign_in, submit_sign_in};

use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::see_other_static;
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
use std::ops::ControlFlow;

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
    /// Whether an administrator must have proved who they are a short time ago. The Helpdesk site ignores it.
    pub needs_fresh_proof: bool,
    /// Recognises the forms that need no such proof, on a route that also takes others.
    is_harmless: Option<fn(&FormData) -> bool>,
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
            is_harmless: None,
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
            needs_fresh_proof: true,
            is_harmless: None,
            handler,
        }
    }

    /// A route for anyone.
    pub(crate) const fn public(
        method: Method,
        path: &'static str,
        handler: fn() -> MethodRouter<App>,
    ) -> Self {
        Self {
            method,
            path,
            access: RouteAccess::Public,
            permission: None,
            needs_fresh_proof: false,
            is_harmless: None,
            handler,
        }
    }

    /// Restricts the route to users with this permission.
    pub(crate) const fn require_permission(mut self, permission: Permission) -> Self {
        self.permission = Some(permission);
        self
    }

    /// Lets a POST route work without a fresh proof.
    pub(crate) const fn harmless(mut self) -> Self {
        self.needs_fresh_proof = false;
        self
    }

    /// The same for some of its forms.
    pub(crate) const fn harmless_if(mut self, is_harmless: fn(&FormData) -> bool) -> Self {
        self.is_harmless = Some(is_harmless);
        self
    }

    /// Makes a GET route ask for a fresh proof before the user fills in the page's form.
    pub(crate) const fn require_fresh_proof(mut self) -> Self {
        self.needs_fresh_proof = true;
        self
    }

    /// Whether these rights allow the route, for the policy that its URL names. An Admin route that names no permission
    /// needs the full role.
    fn permits(&self, rights: &AdminRights, policy: Option<PolicyId>) -> bool {
        self.access == RouteAccess::Public
            || rights.allows(self.permission.unwrap_or(Permission::Administer), policy)
    }

    /// The names and values of the path parameters in `url`. `None` if it does not match this route.
    fn match_path<'a>(&self, url: &'a str) -> Option<Vec<(&'static str, &'a str)>> {
        let pattern = self.path.split('/');
        let actual = url.split('/');
        if pattern.clone().count() != actual.clone().count() {
            return None;
        }
        let mut params = Vec::new();
        for (pattern, actual) in pattern.zip(actual) {
            match pattern.strip_circumfix('{', '}') {
                Some(name) => params.push((name, actual)),
                None if pattern == actual => {}
                None => return None,
            }
        }
        Some(params)
    }
}

/// Whether these rights allow a request to a URL. Pages use it to hide links and buttons that would be refused.
pub(crate) fn is_permitted(routes: &[StaffRoute], method: &Method, url: &str, rights: &AdminRights) -> bool {
    let url = url.split(['?', '#']).next().unwrap_or(url);
    let matching = routes.iter().filter(|route| route.method == *method);
    let matching = matching.filter_map(|route| Some((route, route.match_path(url)?)));
    // Like the router, prefer a literal segment to a parameter.
    let best_match = matching.min_by_key(|(_, params)| params.len());
    best_match.is_some_and(|(route, params)| route.permits(rights, policy_param(params)))
}

/// The policy that the path parameters name, if any.
fn policy_param<'a>(params: impl IntoIterator<Item = (&'a str, &'a str)>) -> Option<PolicyId> {
    params.into_iter().find(|(name, _)| *name == "id").and_then(|(_, id)| id.parse().ok())
}

/// The guard of one route.
#[derive(Clone)]
struct StaffGuard {
    app: App,
    site: Site,
    route: &'static StaffRoute,
    session_cache: SessionCheckCache,
}

/// Builds a site's router from its route table.
pub(crate) fn router(app: &App, site: Site, routes: &'static [StaffRoute]) -> Router<App> {
    let session_cache = SessionCheckCache::default();
    routes.iter().fold(Router::new(), |router, route| {
        let handler = (route.handler)();
        let handler = match route.access {
            RouteAccess::Public => handler,
            RouteAccess::SignedIn => {
                let guard =
                    StaffGuard { app: app.clone(), site, route, session_cache: session_cache.clone() };
                handler.route_layer(from_fn_with_state(guard, require_session))
            }
        };
        router.route(route.path, handler)
    })
}

async fn require_session(
    State(guard): State<StaffGuard>,
    params: Result<RawPathParams, RawPathParamsRejection>,
    request_context: RequestContext,
    mut request: Request,
    next: Next,
) -> Response {
    let StaffGuard { app, site, route, .. } = &guard;
    let is_read = request.method() == Method::GET;
    let Some(staff) = request_context.staff_session(app, *site) else {
        let unauthenticated = || {
            PageError(AppError::new(ErrorCode::Unauthenticated).with_retry_path(sign_in_path(*site)))
                .into_response()
        };
        return if is_read {
            see_other_static(sign_in_path(*site), return_cookie(&request))
        } else {
            unauthenticated()
        };
    };
    let check = match guard.check_session(&request_context, &staff, is_read).await {
        Ok(SessionCheck::Ended) => {
            let back = return_cookie(&request);
            let response = force_sign_out(app, &request_context, &staff, is_read).await;
            return back.into_iter().fold(response, with_cookie);
        }
        Ok(check) => check,
        Err(_) if route.path == home_path(Site::Admin) => return see_other_static(CLUSTER_PAGE_PATH, None),
        Err(error) => return PageError(error.with_retry_path(home_path(*site))).into_response(),
    };
    // The Helpdesk site checks the roles itself, since they depend on the user who is being helped.
    if *site == Site::Admin {
        let policy = params.ok().and_then(|params| policy_param(&params));
        match guard.session_rights(&staff, check) {
            Ok(rights) if rights.is_empty() => {
                return force_sign_out(app, &request_context, &staff, is_read).await;
            }
            Ok(rights) if !route.permits(&rights, policy) => {
                let action = format!("{} {}", route.method, route.path);
                return PageError(deny_access(app, &staff, &action).await).into_response();
            }
            Ok(rights) => {
                if route.needs_fresh_proof {
                    let checked = reauthentication::require_fresh_proof(
                        app,
                        &request_context,
                        &staff,
                        &rights,
                        route,
                        request,
                    );
                    request = match checked.await {
                        Ok(ControlFlow::Continue(request)) => request,
                        Ok(ControlFlow::Break(response)) => return response,
                        Err(error) => return error.into_response(),
                    };
                }
                request.extensions_mut().insert(rights);
            }
            Err(error) => return PageError(error.with_retry_path(home_path(*site))).into_response(),
        }
    }
    request.extensions_mut().insert(staff);
    next.run(request).await
}

/// Remembers the page that a browser has asked for. What a script fetches is no page.
fn return_cookie(request: &Request) -> Option<HeaderValue> {
    let is_page = request.headers().get("sec-fetch-mode").is_none_or(|mode| mode == "navigate");
    let url = request.uri().path_and_query().filter(|_| is_page && request.method() == Method::GET)?;
    cookies::set_return_path(url.as_str())
}

impl RequestContext {
    /// Who is signed in on a site.
    fn staff_session(&self, app: &App, site: Site) -> Option<StaffSession> {
        cookies::staff_session(&app.ports, self.browser, &self.cookies, site)
    }
}

impl StaffGuard {
    /// Checks whether a session still holds. That needs the cluster's present state, since this node may not know yet of a
    /// sign-out. On the Admin site a change also needs a fresh answer of the directory, which the Helpdesk site asks for in each task.
    /// A read may use an answer that is a few seconds old.
    async fn check_session(
        &self,
        request_context: &RequestContext,
        staff: &StaffSession,
        is_read: bool,
    ) -> Result<SessionCheck, AppError> {
        let ports = &self.app.ports;
        let is_write = !is_read && !self.route.path.ends_with("/sign-out");
        let needs_quorum = is_write || !QUORUM_EXEMPT_PATHS.contains(&self.route.path);
        let state = if needs_quorum { ports.current_state().await? } else { ports.consensus.local_state() };
        let config = state
            .config()
            .filter(|_| !cookies::has_session_ended(ports, &state, &request_context.cookies, staff));
        Ok(match config {
            None => SessionCheck::Ended,
            Some(config) if is_write && self.site == Site::Admin => {
                sign_in::check_session(ports, config, staff).await
            }
            Some(config) => self.session_cache.check_session(ports, config, staff).await,
        })
    }

    /// The session's rights on the Admin site under the present configuration.
    fn session_rights(&self, staff: &StaffSession, check: SessionCheck) -> Result<AdminRights, AppError> {
        match self.app.ports.local_config() {
            Some(config) => sign_in::rights_from_check(&self.app.ports, &config, staff, check),
            None => Ok(AdminRights::default()),
        }
    }
}

/// Records in the audit that a user's roles do not permit an action, and returns the failure to show.
pub(crate) async fn deny_access(app: &App, staff: &StaffSession, action: &str) -> AppError {
    let note = format!("{action}, by {}", staff.display_name);
    let event = AuditEvent::AccessRefused(staff.site);
    match app.ports.record_audit(staff.actor(), event, Some(staff.subject), &note).await {
        Ok(()) => {
            AppError::new(ErrorCode::Forbidden).with_message("Your role on this site does not allow this.")
        }
        Err(error) => error,
    }
}

/// Responds to a user whose account no longer supports their session, and ends the session on every node.
async fn force_sign_out(
    app: &App,
    request_context: &RequestContext,
    staff: &StaffSession,
    is_read: bool,
) -> Response {
    const DENIAL_REASON: &str = "signed in, but no longer in the role, or without its second factor";
    let ended = cookies::end_session(&app.ports, &request_context.cookies, staff, DENIAL_REASON).await;
    let cookie = cookies::clear_session(staff.site);
    if is_read {
        if let Err(error) = ended {
            // Logging is enough: the guard checks the account again on each request.
            error.log(request_context.request_id);
        }
        return see_other_static(sign_in_path(staff.site), Some(cookie));
    }
    let event = AuditEvent::SignInRefused(staff.site);
    let recorded = app.ports.record_audit(staff.actor(), event, Some(staff.subject), DENIAL_REASON).await;
    let error = recorded.err().unwrap_or_else(|| AppError::new(ErrorCode::Unauthenticated));
    with_cookie(PageError(error.with_retry_path(sign_in_path(staff.site))), cookie)
}

fn with_cookie(response: impl IntoResponse, cookie: HeaderValue) -> Response {
    let mut response = response.into_response();
    response.headers_mut().append(header::SET_COOKIE, cookie);
    response
}

/// The signed-in user, from the guard before the route.
pub(crate) fn extract_session(parts: &Parts) -> Result<StaffSession, AppError> {
    let staff = parts.extensions.get::<StaffSession>().cloned();
    staff.ok_or_else(|| AppError::internal("no staff: the route has no guard"))
}

/// The signed-in user's rights on the Admin site.
pub(crate) fn extract_rights(parts: &Parts) -> Result<AdminRights, AppError> {
    let rights = parts.extensions.get::<AdminRights>().cloned();
    rights.ok_or_else(|| AppError::internal("no rights: the route has no guard"))
}

/// The site that a request is for.
pub(crate) fn request_site(request_context: &RequestContext) -> Site {
    if request_context.path.starts_with("/helpdesk/") { Site::Helpdesk } else { Site::Admin }
}

pub(crate) fn sign_in_path(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/sign-in",
        Site::Admin | Site::SelfService => "/admin/sign-in",
    }
}

fn home_path(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/",
        Site::Admin | Site::SelfService => "/admin/",
    }
}

/// Signs out on every node. If that cannot be committed, it still clears the cookie and shows the failure.
pub(crate) async fn sign_out(app: App, request_context: RequestContext, _: FormData, site: Site) -> Response {
    let page = match request_context.staff_session(&app, site) {
        Some(staff) => {
            match cookies::end_session(&app.ports, &request_context.cookies, &staff, "signed out").await {
                Ok(()) => openid::render_signed_out_page(&app, &request_context, &staff).await,
                Err(error) => Some(PageError(error.with_retry_path(sign_in_path(site))).into_response()),
            }
        }
        None => None,
    };
    with_cookie(
        page.unwrap_or_else(|| see_other_static(sign_in_path(site), None)),
        cookies::clear_session(site),
    )
}
