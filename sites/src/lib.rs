//! The web interface of a node: the server-rendered Self-Service, Helpdesk and Admin sites, and the operators' API.
//!
//! `passquorum-sites-engine` does the work, and this crate turns it into pages and responses. Reading order: `headers`
//! wraps every request (request id, visit, error page, security headers); `extract` has the handlers' extractors and
//! the cookies; `page_error` is the one place where failures become responses.
//!
//! Invariants: any node can serve any step. Between requests a node keeps only three things about visitors in memory:
//! how many wrong tokens an address sent within a minute, how many tasks it began within five, and the output of
//! administrators' scripts. No page, log line or cookie holds a password or an answer in clear. This crate must not
//! know openraft, LDAP or TLS.
//!
//! `extract`, `view` and the modules below `admin` and `api` are public only for the tests in `tests/sites/unit`,
//! except `api::types` and `api::auth`, which the command line uses.

pub mod admin;
pub mod api;
pub mod drill_report;
pub mod helpdesk;

pub mod extract;
mod floor;
#[doc(hidden)]
pub mod fuzzing;
mod headers;
mod legacy_paths;
mod page_error;
mod routing;
mod self_service;
mod staff;
mod static_files;
pub mod view;
pub mod way_in;

pub use crate::extract::path_prefix::mount_under_prefix;
pub use crate::extract::source::{LocalOperator, PeerAddress};
pub use crate::floor::FloorGate;
pub use crate::headers::{add_security_headers as guard_headers, page_response};
pub use crate::staff::{RouteAccess, StaffRoute};
pub use crate::static_files::static_routes as built_in_files;
pub use passquorum_sites_engine::app::source_limits::SourceLimits;
pub use passquorum_sites_engine::daily_tasks::DailyTasks;
pub use passquorum_sites_engine::error::AppError;
pub use passquorum_sites_engine::hashing::HashingMode;
pub use passquorum_sites_engine::locale::{LocaleError, Locales};
pub use passquorum_sites_engine::ports::{ManualPage, Ports, ServedSite, SiteSettings};
pub use passquorum_sites_engine::profiles::profile_store::{RegisteredProfile, seal as seal_profile};
pub use passquorum_sites_engine::staff::permission::Permission;

use crate::api::ApiError;
use crate::extract::computer::ComputerParams;
use crate::routing::get;
use axum::response::Redirect;
use axum::routing::MethodRouter;
use axum::{Extension, Router};
use extract::entry_point::EntryPoint;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::ports::{LeaderReads, Leadership, ProposeError};
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::self_service::SelfService;
use passquorum_sites_engine::self_service::engine::Engine;
use passquorum_sites_engine::self_service::rehearsal::Rehearser;
use std::sync::Arc;
use tokio::sync::watch;

/// The sites of a node that holds the realm key.
pub struct Sites {
    ports: Ports,
    app: App,
    self_service: Arc<dyn SelfService>,
}

impl Sites {
    #[must_use]
    pub fn new(ports: Ports, settings: SiteSettings) -> Self {
        let app = App::new(ports.clone(), SourceLimits::new(Arc::new(settings)));
        Self { ports, self_service: Arc::new(Engine(app.clone())), app }
    }

    /// Sends the steps of users, from pages and API, to this service in place of the node's own engine.
    #[must_use]
    pub fn with_self_service(self, self_service: Arc<dyn SelfService>) -> Self {
        Self { self_service, ..self }
    }

    /// Every site on one router. The caller's listener puts [`PeerAddress`] or [`LocalOperator`] into the extensions of
    /// each request. If a [`LimitKind`](passquorum_domain::rate_limit::Limit) refused the request, it is in the extensions
    /// of the response.
    pub fn router(&self) -> Router {
        self.router_for(&ServedSite::ALL)
    }

    fn router_for(&self, served_sites: &[ServedSite]) -> Router {
        let app = &self.app;
        let mut sites =
            common_routes(app, self.self_service(), served_sites).fallback(legacy_paths::redirect_all_sites);
        for (served_site, site, routes) in [
            (ServedSite::Helpdesk, Site::Helpdesk, helpdesk::ROUTES),
            (ServedSite::Admin, Site::Admin, admin::ROUTES),
        ] {
            if served_sites.contains(&served_site) {
                let without_slash = format!("/{served_site}");
                let home = Redirect::permanent(&format!("/{served_site}/"));
                sites = sites.merge(staff::router(app, site, routes)).route(&without_slash, get(home));
            }
        }
        let sites = headers::with_middleware(sites, app.clone());
        if served_sites.contains(&ServedSite::Api) { sites.merge(self.api_router()) } else { sites }
    }

    /// The operators' API alone.
    pub fn api_router(&self) -> Router {
        api::router(&self.app).layer(Extension(self.self_service()))
    }

    /// Like [`Self::router`] for some of the sites, with monitoring routes. These are open to the node's host, the realm's nodes, the
    /// configured monitors, and tokens with the scope to read.
    pub fn router_with_monitoring(&self, served_sites: &[ServedSite], monitoring: Router) -> Router {
        self.router_for(served_sites).merge(api::guard_monitoring(
            monitoring,
            self.ports.clone(),
            self.app.sources.clone(),
        ))
    }

    /// The realm's daily tasks, for a node that may become leader.
    #[must_use]
    pub fn daily_tasks(
        &self,
        leadership: watch::Receiver<Leadership>,
        reads: Arc<dyn LeaderReads>,
    ) -> DailyTasks {
        DailyTasks::new(self.ports.clone(), leadership, reads)
    }

    /// Rehearses resets with this node's engine.
    #[must_use]
    pub fn rehearser(&self) -> Rehearser {
        Rehearser::new(self.app.clone())
    }

    /// The engine that carries out the requests of Self-Service pages on this node, also for DMZ nodes.
    #[must_use]
    pub fn self_service(&self) -> Arc<dyn SelfService> {
        Arc::clone(&self.self_service)
    }
}

/// The operators' API of a DMZ node. It refuses every request and names the voters to use instead.
pub fn dmz_api_router(ports: &Ports) -> Router {
    let consensus = Arc::clone(&ports.consensus);
    Router::new().fallback(move || async move {
        ApiError::from(ProposeError::Forbidden { voters: consensus.local_state().voter_sites() })
    })
}

/// The router of a node that holds no key: only the Self-Service site, without the other sites or the operators' API.
/// `port` carries out the requests of its pages.
pub fn dmz_router(ports: Ports, settings: SiteSettings, port: Arc<dyn SelfService>) -> Router {
    let app = App::new(ports, SourceLimits::new(Arc::new(settings)));
    let sites = common_routes(&app, port, &[ServedSite::SelfService])
        .fallback(legacy_paths::redirect_self_service)
        .layer(Extension(Location::Outside));
    headers::with_middleware(sites, app)
}

/// The routes that need no key. `/` leads to the first site that the node serves.
fn common_routes(app: &App, port: Arc<dyn SelfService>, served_sites: &[ServedSite]) -> Router<App> {
    let first_site = served_sites.iter().min().filter(|site| **site != ServedSite::Api);
    let files = static_files::static_routes().merge(view::branding::routes());
    let mut routes = files.merge(self_service::openid_callback_routes(app, Arc::clone(&port)));
    if let Some(site) = first_site {
        routes = routes.route("/", get(Redirect::temporary(&format!("/{site}/"))));
    }
    match served_sites.contains(&ServedSite::SelfService) {
        true => routes.merge(entry_redirects()).merge(self_service::routes(app, port)),
        false => routes,
    }
}

/// Redirects for paths without their trailing slash, and for the URL at which password managers look for the
/// page that changes a password (<https://w3c.github.io/webappsec-change-password-url/>).
fn entry_redirects() -> Router<App> {
    let router =
        Router::new().route("/.well-known/change-password", get(self_service::redirect_to_change_password));
    EntryPoint::ALL.into_iter().fold(router, |router, entry_point| {
        router.route(entry_point.base_path(), redirect_to_home(entry_point))
    })
}

/// Redirects to the front page of a door, and keeps `?dc=NAME`.
fn redirect_to_home(entry_point: EntryPoint) -> MethodRouter<App> {
    get(move |computer: ComputerParams| async move {
        Redirect::permanent(&format!("{}{}", entry_point.home_path(), computer.query_string()))
    })
}
