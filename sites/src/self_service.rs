//! The Self-Service site: a visitor chooses a task, enters their user name, and takes the steps.
//!
//! `GET /self-service/` lists the tasks; `/self-service/start/{task}` asks for the user name; `/self-service/step` shows and takes
//! every step, according to the progress cookie; any other page ends the run. Two more [`EntryPoint`]s offer the same pages for the small
//! window of a logon screen.
//!
//! The pages are the same on every node. The port [`SelfService`] carries out their requests: by the engine on a node with the realm
//! key, or else by a voter.

mod first_password;
mod home;
mod identify;
mod leave;
mod openid_callback;
pub(crate) mod preview;
mod search_page;
mod step;

use crate::extract::RequestContext;
use crate::extract::cookies;
use crate::extract::entry_point::EntryPoint;
use crate::extract::tab::BrowserTab;
use crate::page_error::PageError;
use crate::view;
use axum::Router;
use axum::extract::State;
use axum::middleware::from_fn_with_state;
use axum::response::Redirect;
use axum::response::Response;
use axum::routing::get;
use http::header;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_offline::record;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::first_password::LINK_PATH;
use passquorum_sites_engine::locale::Locale;
use passquorum_sites_engine::methods::openid::RETURN_PATH;
use passquorum_sites_engine::self_service::tasks::{
    LANGUAGE_FIELD, PAGE_LANGUAGE_FIELD, RequestedTask, TASK_SLUGS,
};
use passquorum_sites_engine::self_service::{CurrentStep, SearchOutcome, SelfService, SubmitResponse};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::SealedRun;
use std::sync::Arc;

fn with_language(form: FormData, visit: &RequestContext) -> FormData {
    let Locale { texts, wanted } = &visit.spoken;
    form.with(LANGUAGE_FIELD, wanted.clone().map(String::from))
        .with(PAGE_LANGUAGE_FIELD, Some(texts.language().to_string()))
}

/// Everything that the handlers of one door need.
#[derive(Clone)]
struct SiteContext {
    app: App,
    port: Arc<dyn SelfService>,
    door: EntryPoint,
}

pub(crate) fn routes(app: &App, port: Arc<dyn SelfService>) -> Router<App> {
    let front_of = |door| SiteContext { app: app.clone(), port: Arc::clone(&port), door };
    let links = Router::new()
        .route(LINK_PATH, get(first_password::show).post(first_password::submit))
        .route(record::PAGE_PATH, get(identify::offline))
        .with_state(front_of(EntryPoint::Browser));
    EntryPoint::ALL.into_iter().fold(links, |doors, door| {
        let front = front_of(door);
        let start = format!("{}start/{{task}}", door.home());
        let search = format!("{}search/{{task}}", door.home());
        let behind = Router::new()
            .route(door.home(), get(home::show))
            .route(&start, get(identify::show).post(identify::submit))
            .route(&search, get(search_page::show).post(search_page::submit))
            .route_layer(from_fn_with_state(front.clone(), leave::leave))
            .route(door.step(), get(step::show).post(step::submit));
        doors.merge(behind.with_state(front))
    })
}

/// The page to which identity providers return. The staff sites need it too.
pub(crate) fn issuer_return(app: &App, port: Arc<dyn SelfService>) -> Router<App> {
    let front = SiteContext { app: app.clone(), port, door: EntryPoint::Browser };
    Router::new().route(RETURN_PATH, get(openid_callback::show)).with_state(front)
}

/// Redirects a password manager or its user to the task that changes a password, or to the list of tasks if no policy offers it.
pub(crate) async fn to_change_password(State(app): State<App>) -> Redirect {
    let kind = WorkflowKind::ManagePasswords;
    let config = app.ports.local_config();
    let is_offered =
        config.iter().flat_map(|config| &config.policies).any(|policy| policy.workflow(kind).is_some());
    let name = TASK_SLUGS.iter().find(|(task, _)| *task == kind && is_offered).map(|(_, name)| *name);
    let home = EntryPoint::Browser.home();
    Redirect::to(&name.map_or_else(|| home.to_owned(), |name| format!("{home}start/{name}")))
}

impl SiteContext {
    async fn enter(&self, visit: &RequestContext) -> Result<String, AppError> {
        self.port.csrf_token(&visit.visitor()).await
    }

    async fn begin(
        &self,
        visit: &RequestContext,
        task: RequestedTask,
        form: FormData,
    ) -> Result<SealedRun, AppError> {
        self.port.start_run(&visit.visitor(), task, with_language(form, visit)).await
    }

    fn to_first_step(&self, visit: &RequestContext, run: SealedRun) -> Result<Response, PageError> {
        let tab = BrowserTab::new(visit.request);
        let mut response = view::go_to(&tab.onto(self.door.step().to_owned()), Some(cookies::set_run(run)?));
        response.headers_mut().append(header::SET_COOKIE, tab.cookie());
        Ok(response)
    }

    async fn search(&self, visit: &RequestContext, form: FormData) -> Result<SearchOutcome, AppError> {
        self.port.search(&visit.visitor(), with_language(form, visit)).await
    }

    async fn show(&self, visit: &RequestContext, run: SealedRun) -> Result<Box<CurrentStep>, AppError> {
        let language = visit.spoken.texts.language().clone();
        self.port.show_step(&visit.visitor(), language, run).await
    }

    async fn submit(
        &self,
        visit: &RequestContext,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError> {
        self.port.submit_step(&visit.visitor(), self.door.only(), run, with_language(form, visit)).await
    }

    /// Whether this door offers workflows that administrators defined.
    fn offers_own(&self) -> bool {
        self.door.offers(WorkflowKind::Custom)
    }
}
