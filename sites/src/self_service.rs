//! The Self-Service site: a visitor chooses a task, enters their user name, and takes the steps.
//!
//! `GET /self-service/` lists the tasks; `/self-service/start/{task}` asks for the user name; `/self-service/step` shows and takes
//! every step, according to the progress cookie. Two more [`EntryPoint`]s offer the same pages for the small
//! window of a logon screen.
//!
//! The pages are the same on every node. The port [`SelfService`] carries out their requests: by the engine on a node with the realm
//! key, or else by a voter.

mod call;
mod first_password;
mod home;
mod identify;
mod leave;
mod manager_task;
mod objection;
mod openid_callback;
pub(crate) mod preview;
pub(crate) mod probe;
mod search_page;
mod step;

use crate::extract::RequestContext;
use crate::extract::entry_point::EntryPoint;
use crate::extract::tab::BrowserTab;
use crate::page_error::PageError;
use crate::routing::{get, post};
use axum::extract::State;
use axum::middleware::from_fn_with_state;
use axum::response::Redirect;
use axum::response::Response;
use axum::{Extension, Router};
use http::header;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_offline::record;
use passquorum_sites_engine::app::App;

use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::first_password::LINK_PATH;
use passquorum_sites_engine::locale::Locale;
use passquorum_sites_engine::methods::openid::RETURN_PATH;
use passquorum_sites_engine::notify::objection_link::OBJECTION_PATH;
use passquorum_sites_engine::self_service::tasks::{
    LANGUAGE_FIELD, ManagerTask, PAGE_LANGUAGE_FIELD, RequestedTask, TASK_SLUGS,
};
use passquorum_sites_engine::self_service::{CurrentStep, SearchOutcome, SelfService, SubmitResponse};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::SealedRun;
use std::sync::Arc;

fn with_language(form: FormData, request_context: &RequestContext) -> FormData {
    let Locale { texts, preferred } = &request_context.locale;
    form.with_field(LANGUAGE_FIELD, preferred.clone().map(String::from))
        .with_field(PAGE_LANGUAGE_FIELD, Some(texts.language().to_string()))
}

/// Everything that the handlers of one door need.
#[derive(Clone)]
struct SiteContext {
    app: App,
    port: Arc<dyn SelfService>,
    entry_point: EntryPoint,
}

pub(crate) fn routes(app: &App, port: Arc<dyn SelfService>) -> Router<App> {
    let context_for = |entry_point| SiteContext { app: app.clone(), port: Arc::clone(&port), entry_point };
    let manager_tasks = ManagerTask::ALL.into_iter().fold(Router::new(), |router, task| {
        router.route(
            &task.path(),
            get(manager_task::show_form).merge(post(manager_task::submit_form)).layer(Extension(task)),
        )
    });
    let links = manager_tasks
        .route(probe::PROBE_PATH, get(probe::show_page).merge(post(probe::submit_form)))
        .route(LINK_PATH, get(first_password::show_page).merge(post(first_password::submit_code)))
        .route(OBJECTION_PATH, get(objection::show_page).merge(post(objection::submit_form)))
        .route(&format!("{OBJECTION_PATH}%{{code}}"), get(objection::redirect_encoded_link))
        .route(record::PAGE_PATH, get(identify::redirect_to_offline_reset))
        .with_state(context_for(EntryPoint::Browser));
    EntryPoint::ALL.into_iter().fold(links, |router, entry_point| {
        let context = context_for(entry_point);
        let start = format!("{}start/{{task}}", entry_point.home_path());
        let search = format!("{}search/{{task}}", entry_point.home_path());
        let pages = Router::new()
            .route(entry_point.home_path(), get(home::show_home))
            .route(&start, get(identify::show_form).merge(post(identify::submit_form)))
            .route(
                &format!("{}call", entry_point.home_path()),
                get(call::show_form).merge(post(call::submit_form)),
            )
            .route(&search, get(search_page::show_search).merge(post(search_page::submit_search)))
            .route_layer(from_fn_with_state(context.clone(), leave::end_run_middleware))
            .route(entry_point.step_path(), get(step::show_step).merge(post(step::submit_step)));
        router.merge(pages.with_state(context))
    })
}

/// The page to which identity providers return. The staff sites need it too.
pub(crate) fn openid_callback_routes(app: &App, port: Arc<dyn SelfService>) -> Router<App> {
    let context = SiteContext { app: app.clone(), port, entry_point: EntryPoint::Browser };
    Router::new().route(RETURN_PATH, get(openid_callback::show_callback)).with_state(context)
}

/// Redirects a password manager or its user to the task that changes a password, or to the list of tasks if no policy offers it.
pub(crate) async fn redirect_to_change_password(State(app): State<App>) -> Redirect {
    let kind = WorkflowKind::ManagePasswords;
    let config = app.ports.local_config();
    let is_offered =
        config.iter().flat_map(|config| &config.policies).any(|policy| policy.workflow(kind).is_some());
    let name = TASK_SLUGS.iter().find(|(task, _)| *task == kind && is_offered).map(|(_, name)| *name);
    let home = EntryPoint::Browser.home_path();
    Redirect::to(&name.map_or_else(|| home.to_owned(), |name| format!("{home}start/{name}")))
}

impl SiteContext {
    async fn fetch_csrf_token(&self, request_context: &RequestContext) -> Result<String, AppError> {
        self.port.csrf_token(&request_context.visitor()).await
    }

    async fn start_run(
        &self,
        request_context: &RequestContext,
        task: RequestedTask,
        form: FormData,
    ) -> Result<SealedRun, AppError> {
        self.port.start_run(&request_context.visitor(), task, with_language(form, request_context)).await
    }

    fn redirect_to_first_step(
        &self,
        request_context: &RequestContext,
        run: SealedRun,
    ) -> Result<Response, PageError> {
        self.respond_in_new_tab(request_context, SubmitResponse::Continue(run))
    }

    /// Answers the form that began a run, and makes that run the task of the browser's window.
    fn respond_in_new_tab(
        &self,
        request_context: &RequestContext,
        response: SubmitResponse,
    ) -> Result<Response, PageError> {
        let request =
            RequestContext { tab: BrowserTab::new(request_context.request_id), ..request_context.clone() };
        let mut response = step::respond(self, &request, response)?;
        response.headers_mut().append(header::SET_COOKIE, request.tab.cookie());
        Ok(response)
    }

    async fn search_users(
        &self,
        request_context: &RequestContext,
        form: FormData,
    ) -> Result<SearchOutcome, AppError> {
        self.port.search(&request_context.visitor(), with_language(form, request_context)).await
    }

    async fn fetch_step(
        &self,
        request_context: &RequestContext,
        run: SealedRun,
    ) -> Result<Box<CurrentStep>, AppError> {
        let language = request_context.locale.texts.language().clone();
        self.port.show_step(&request_context.visitor(), language, run).await
    }

    async fn submit_step(
        &self,
        request_context: &RequestContext,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError> {
        self.port.submit_step(&request_context.visitor(), run, with_language(form, request_context)).await
    }
}
