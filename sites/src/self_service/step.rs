//! Shows and submits the steps of a run, according to the progress cookie.

use super::{SiteContext, TASK_SLUGS};
use crate::extract::entry_point::EntryPoint;
use crate::extract::{CsrfUnchecked, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::issuer_link::CallbackTarget;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, header};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::run;
use passquorum_sites_engine::self_service::outcome::EndPage;
use passquorum_sites_engine::self_service::run_page::{PageContent, ProgressSegment, ProofKind, RunPage};
use passquorum_sites_engine::self_service::{CurrentStep, SubmitResponse};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::SealedRun;
use passquorum_sites_engine::visitor::step_form::{InputKind, StepField, StepForm};

#[derive(Template)]
#[template(path = "self_service/step.html")]
pub(super) struct StepPage {
    pub(super) page: PageLayout,
    pub(super) parts: Vec<ProgressSegment>,
    /// The URL to which the form is sent.
    pub(super) action: String,
    /// The name of the user on the page.
    pub(super) typed: String,
    /// The id of the step in its form.
    pub(super) marker: String,
    pub(super) form: StepForm,
    pub(super) problems: FieldErrors,
    pub(super) ways_out: Option<FallbackOptions>,
}

/// What a proof page offers to a user who cannot pass it. It is the same for every name.
pub(super) struct FallbackOptions {
    /// The tasks to try instead, each with its name in URLs and its title.
    tasks: Vec<(&'static str, String)>,
}

impl FallbackOptions {
    pub(super) fn of(
        app: &App,
        visit: &RequestContext,
        door: EntryPoint,
        present: WorkflowKind,
        proof: ProofKind,
    ) -> Self {
        let is_way_out = |kind: WorkflowKind| match kind {
            WorkflowKind::ForgotPassword => ![kind, WorkflowKind::UnlockAccount].contains(&present),
            WorkflowKind::UsePasscode => proof != ProofKind::Passcode,
            _ => false,
        };
        Self { tasks: list_tasks(app, visit, door, is_way_out) }
    }
}

/// The visible tasks of some kinds, each with its name in URLs and its title.
fn list_tasks(
    app: &App,
    visit: &RequestContext,
    entry_point: EntryPoint,
    filter: impl Fn(WorkflowKind) -> bool,
) -> Vec<(&'static str, String)> {
    let config = app.ports.local_config();
    let tasks = TASK_SLUGS.iter().filter(|(kind, _)| filter(*kind) && entry_point.offers(*kind)).filter_map(
        |(kind, slug)| {
            let workflow = config.as_ref()?.policies.iter().find_map(|policy| policy.workflow(*kind))?;
            (!workflow.hidden).then(|| (*slug, visit.said(&workflow.name, &workflow.names)))
        },
    );
    tasks.collect()
}

fn add_passcode_link(front: &SiteContext, visit: &RequestContext, form: &mut StepForm) {
    let is_note = |field: &StepField| field.name == StepForm::NEEDS_PASSCODE;
    let Some(group) = form.groups.iter_mut().find(|group| group.fields.iter().any(is_note)) else { return };
    for (slug, title) in list_tasks(&front.app, visit, front.door, |kind| kind == WorkflowKind::UsePasscode) {
        let value = format!("{}start/{slug}", front.door.home());
        group.fields.push(StepField {
            value,
            is_required: false,
            ..StepField::new(slug, title, InputKind::Link)
        });
    }
}

#[derive(Template)]
#[template(path = "self_service/finished.html")]
pub(super) struct FinishedPage {
    pub(super) page: PageLayout,
    pub(super) parts: Vec<ProgressSegment>,
    pub(super) end: EndPage,
    pub(super) request: String,
    /// The URL and the id of the form that tries connected systems again.
    pub(super) action: String,
    pub(super) marker: String,
    pub(super) problems: FieldErrors,
}

fn run_of(visit: &RequestContext) -> Result<SealedRun, AppError> {
    if visit.tab.is_replaced(&visit.cookies) {
        return Err(run::replaced());
    }
    cookies::run(&visit.cookies).ok_or_else(|| {
        let was_ended = cookies::has_ended_run(&visit.cookies);
        if was_ended { run::ended() } else { AppError::new(ErrorCode::SessionExpired) }
    })
}

pub(super) async fn show(
    State(front): State<SiteContext>,
    visit: RequestContext,
) -> Result<Response, PageError> {
    let shown =
        front.show(&visit, run_of(&visit)?).await.map_err(|failure| may_try_again(front.door, failure))?;
    page(&front, &visit, *shown, FieldErrors::default())
}

/// Redirects to the present step in the same window.
fn go_on(front: &SiteContext, visit: &RequestContext, run: Option<SealedRun>) -> Result<Response, PageError> {
    let cookie = run.map(cookies::set_run).transpose()?;
    Ok(view::go_to(&visit.tab.onto(front.door.step().to_owned()), cookie))
}

pub(super) async fn submit(
    State(front): State<SiteContext>,
    visit: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    match front
        .submit(&visit, run_of(&visit)?, form)
        .await
        .map_err(|failure| may_try_again(front.door, failure))?
    {
        SubmitResponse::Stale => go_on(&front, &visit, None),
        SubmitResponse::Continue(run) => go_on(&front, &visit, Some(run)),
        SubmitResponse::Retry { run, problems, shown } => {
            let shown = match shown {
                Ok(shown) => shown,
                Err(failure) => {
                    return Ok(with_cookie(
                        PageError(may_try_again(front.door, failure)).into_response(),
                        cookies::set_run(run)?,
                    ));
                }
            };
            Ok(with_cookie(page(&front, &visit, *shown, problems)?, cookies::set_run(run)?))
        }
        SubmitResponse::Failed { run, failure } => Ok(with_cookie(
            PageError(failure.again(front.door.step())).into_response(),
            cookies::set_run(run)?,
        )),
    }
}

/// Adds a *try again* link to this step if waiting can help.
fn may_try_again(door: EntryPoint, failure: AppError) -> AppError {
    let waiting_helps = matches!(
        failure.code,
        ErrorCode::NoQuorum
            | ErrorCode::NoVoter
            | ErrorCode::Busy
            | ErrorCode::UnknownOutcome
            | ErrorCode::DirectoryUnreachable
            | ErrorCode::NoBreachList
            | ErrorCode::TooManyRequests
            | ErrorCode::Internal
    );
    if waiting_helps { failure.again(door.step()) } else { failure }
}

fn with_cookie(mut response: Response, cookie: HeaderValue) -> Response {
    response.headers_mut().append(header::SET_COOKIE, cookie);
    response
}

fn page(
    front: &SiteContext,
    visit: &RequestContext,
    shown: CurrentStep,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    // A task that the visitor started through another door continues there.
    if !front.door.offers(shown.run.kind) {
        return Err(AppError::new(ErrorCode::SessionExpired).into());
    }
    let name = visit.written(&shown.run.name);
    let typed = shown.run.typed.clone();
    let marker = shown.run.marker.clone();
    let kind = shown.run.kind;
    let RunPage { bar: parts, at } = shown.in_words(&visit.spoken.texts)?;
    match at {
        PageContent::Step { mut form, problems: earlier, csrf, proof } => {
            add_passcode_link(front, visit, &mut form);
            let ways_out = proof.map(|proof| FallbackOptions::of(&front.app, visit, front.door, kind, proof));
            let problems = if problems.is_empty() { earlier } else { problems };
            let page = PageLayout::with_token(&front.app, visit, Site::SelfService, name, csrf);
            let waiting = CallbackTarget { action: visit.tab.onto(front.door.step().to_owned()), marker };
            waiting.lead_back(&front.app, visit, &mut form);
            let CallbackTarget { action, marker } = waiting;
            let status = view::status_with(&problems);
            view::render_as(
                status,
                &StepPage { page, parts, action, typed, marker, form, problems, ways_out },
            )
        }
        PageContent::End(end) => {
            let app = &front.app;
            let title = end.title.clone();
            let (page, problems) = match &end.retry {
                Some(retry) => {
                    let problems = if problems.is_empty() { retry.problems.clone() } else { problems };
                    (
                        PageLayout::with_token(app, visit, Site::SelfService, title, retry.csrf.clone()),
                        problems,
                    )
                }
                None => {
                    (PageLayout::without_forms(app, visit, Site::SelfService, title), FieldErrors::default())
                }
            };
            let request = visit.request.to_string();
            let action = visit.tab.onto(front.door.step().to_owned());
            view::render_as(
                view::status_with(&problems),
                &FinishedPage { page, parts, end, request, action, marker, problems },
            )
        }
    }
}
