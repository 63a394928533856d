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
use passquorum_domain::config::PersonalData;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::run;
use passquorum_sites_engine::self_service::outcome::EndPage;
use passquorum_sites_engine::self_service::run_page::{
    PageContent, ProgressSegment, ProofKind, RunPage, TimeLeft,
};
use passquorum_sites_engine::self_service::{CurrentStep, SubmitResponse};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::SealedRun;
use passquorum_sites_engine::visitor::step_form::{InputKind, StepButton, StepChoice, StepField, StepForm};

#[derive(Template)]
#[template(path = "self_service/step.html")]
pub(super) struct StepPage {
    pub(super) page: PageLayout,
    pub(super) progress: Vec<ProgressSegment>,
    /// The URL to which the form is sent.
    pub(super) action: String,
    pub(super) time_left: Option<TimeLeft>,
    /// The name of the user on the page.
    pub(super) user_name: String,
    /// Whether the form tells password managers that name. A masked one would be saved as the account.
    pub(super) names_account: bool,
    /// The id of the step in its form.
    pub(super) marker: String,
    pub(super) form: StepForm,
    /// The methods that the user can register instead of the recommended one.
    pub(super) alternatives: Option<StepForm>,

    /// What the last form has achieved.
    pub(super) success: Option<String>,
    pub(super) problems: FieldErrors,
    pub(super) fallbacks: Option<FallbackOptions>,
}

/// What a proof page offers to a user who cannot pass it. It is the same for every name.
pub(super) struct FallbackOptions {
    /// The tasks to try instead, each with its name in URLs and its title.
    tasks: Vec<(&'static str, String)>,
    advice: Option<String>,
}

impl FallbackOptions {
    pub(super) fn new(
        app: &App,
        request: &RequestContext,
        current_kind: WorkflowKind,
        proof: ProofKind,
        form: &StepForm,
    ) -> Self {
        let is_fallback = |kind: WorkflowKind| match kind {
            WorkflowKind::ForgotPassword => ![kind, WorkflowKind::UnlockAccount].contains(&current_kind),
            // A locked account's right password is refused like a wrong one.
            WorkflowKind::UnlockAccount => form.has_password() && kind != current_kind,
            WorkflowKind::UsePasscode => proof != ProofKind::Passcode,
            _ => false,
        };
        Self { tasks: list_tasks(app, request, is_fallback), advice: None }
    }
}

/// The visible tasks of some kinds, each with its name in URLs and its title.
fn list_tasks(
    app: &App,
    request: &RequestContext,
    filter: impl Fn(WorkflowKind) -> bool,
) -> Vec<(&'static str, String)> {
    let config = app.ports.local_config();
    let tasks = TASK_SLUGS.iter().filter(|(kind, _)| filter(*kind)).filter_map(|(kind, slug)| {
        let workflow = config.as_ref()?.policies.iter().find_map(|policy| policy.workflow(*kind))?;
        (!workflow.hidden).then(|| (*slug, request.localize(&workflow.name, &workflow.names)))
    });
    tasks.collect()
}

fn add_passcode_link(context: &SiteContext, request: &RequestContext, form: &mut StepForm) {
    let is_note = |field: &StepField| field.name == StepForm::NEEDS_PASSCODE;
    let Some(group) = form.groups.iter_mut().find(|group| group.fields.iter().any(is_note)) else { return };
    for (slug, title) in list_tasks(&context.app, request, |kind| kind == WorkflowKind::UsePasscode) {
        let value = format!("{}start/{slug}", context.entry_point.home_path());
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
    pub(super) progress: Vec<ProgressSegment>,
    pub(super) end: EndPage,
    pub(super) request_id: String,
    /// The URL and the id of the form that tries connected systems again.
    pub(super) action: String,
    pub(super) marker: String,
    pub(super) problems: FieldErrors,
}

fn current_run(request: &RequestContext) -> Result<SealedRun, AppError> {
    if request.tab.is_replaced(&request.cookies) {
        return Err(run::replaced_error());
    }
    cookies::sealed_run(&request.cookies).ok_or_else(|| {
        let was_ended = cookies::has_ended_run(&request.cookies);
        if was_ended { run::ended_error() } else { AppError::new(ErrorCode::SessionExpired) }
    })
}

pub(super) async fn show_step(
    State(context): State<SiteContext>,
    request: RequestContext,
) -> Result<Response, PageError> {
    let step = context
        .fetch_step(&request, current_run(&request)?)
        .await
        .map_err(|error| with_retry_link(context.entry_point, error))?;
    render_step(&context, &request, *step, FieldErrors::default())
}

/// Redirects to the present step in the same window.
fn redirect_to_step(
    context: &SiteContext,
    request: &RequestContext,
    run: Option<SealedRun>,
) -> Result<Response, PageError> {
    let cookie = run.map(cookies::set_run).transpose()?;
    Ok(view::see_other(&request.tab.append_to(context.entry_point.step_path().to_owned()), cookie))
}

pub(super) async fn submit_step(
    State(context): State<SiteContext>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    let response = context.submit_step(&request, current_run(&request)?, form).await;
    respond(&context, &request, response.map_err(|error| with_retry_link(context.entry_point, error))?)
}

pub(super) fn respond(
    context: &SiteContext,
    request: &RequestContext,
    response: SubmitResponse,
) -> Result<Response, PageError> {
    match response {
        SubmitResponse::Stale => redirect_to_step(context, request, None),
        SubmitResponse::Continue(run) => redirect_to_step(context, request, Some(run)),
        SubmitResponse::Retry { run, problems, step } => {
            let step = match step {
                Ok(step) => step,
                Err(error) => {
                    return Ok(with_cookie(
                        PageError(with_retry_link(context.entry_point, error)).into_response(),
                        cookies::set_run(run)?,
                    ));
                }
            };
            Ok(with_cookie(render_step(context, request, *step, problems)?, cookies::set_run(run)?))
        }
        SubmitResponse::Failed { run, error } => {
            // The same step would meet the same refusal.
            let error = if error.code == ErrorCode::Forbidden {
                error
            } else {
                error.with_retry_path(context.entry_point.step_path())
            };
            Ok(with_cookie(PageError(error).into_response(), cookies::set_run(run)?))
        }
    }
}

/// Adds a *try again* link to this step if waiting can help.
fn with_retry_link(entry_point: EntryPoint, error: AppError) -> AppError {
    let is_transient = matches!(
        error.code,
        ErrorCode::NoQuorum
            | ErrorCode::NoVoter
            | ErrorCode::Busy
            | ErrorCode::UnknownOutcome
            | ErrorCode::DirectoryUnreachable
            | ErrorCode::NoBreachList
            | ErrorCode::TooManyRequests
            | ErrorCode::Internal
    );
    if is_transient { error.with_retry_path(entry_point.step_path()) } else { error }
}

fn with_cookie(mut response: Response, cookie: HeaderValue) -> Response {
    response.headers_mut().append(header::SET_COOKIE, cookie);
    response
}

fn render_step(
    context: &SiteContext,
    request: &RequestContext,
    step: CurrentStep,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let name = request.task_title(request.translate(&step.run.name));
    let user_name = step.run.user_name.clone();
    let marker = step.run.marker.clone();
    let kind = step.run.kind;
    let RunPage { bar: progress, content, time_left } = step.into_page()?;
    match content {
        PageContent::Step { mut form, problems: stored_problems, csrf, proof } => {
            add_passcode_link(context, request, &mut form);
            let advice = form.take_field(|field| field.name == StepForm::HELP_NOTE).map(|note| note.label);
            let fallbacks = proof.map(|proof| FallbackOptions {
                advice,
                ..FallbackOptions::new(&context.app, request, kind, proof, &form)
            });
            let problems = if problems.is_empty() { stored_problems } else { problems };
            let mut page = PageLayout::with_token(&context.app, request, Site::SelfService, name, csrf);
            if form.title != page.title {
                page.title = format!("{} – {}", form.title, page.title);
            }
            let callback = CallbackTarget {
                action: request.tab.append_to(context.entry_point.step_path().to_owned()),
                marker,
            };
            callback.rewrite_issuer_link(&context.app, request, &mut form);
            let CallbackTarget { action, marker } = callback;
            let names_account = form.has_password()
                && context
                    .app
                    .ports
                    .local_config()
                    .is_some_and(|config| config.general.personal_data == PersonalData::Shown);
            if page.is_logon_screen() {
                form.avoid_passkeys();
            }
            let success =
                form.take_field(|field| field.name == StepForm::SUCCESS_NOTE).map(|note| note.label);
            let links = form.take_field(|field| field.name == StepForm::METHOD_FIELD && !field.is_required);
            if let Some(InputKind::Choice { options, .. }) = links.map(|field| field.input) {
                let to_button = |StepChoice { value, label }| StepButton {
                    value: Some(value),
                    ..StepButton::new(StepForm::METHOD_FIELD, label)
                };
                form.buttons.extend(options.into_iter().map(to_button));
            }
            let alternatives = form.split_off_alternatives();
            let status = view::form_status(&problems);
            view::render_with_status(
                status,
                &StepPage {
                    page,
                    progress,
                    action,
                    time_left,
                    user_name,
                    names_account,
                    marker,
                    form,
                    alternatives,

                    success,
                    problems,
                    fallbacks,
                },
            )
        }
        PageContent::End(end) => {
            let app = &context.app;
            let title = end.title.clone();
            let (page, problems) = match &end.retry {
                Some(retry) => {
                    let problems = if problems.is_empty() { retry.problems.clone() } else { problems };
                    (
                        PageLayout::with_token(app, request, Site::SelfService, title, retry.csrf.clone()),
                        problems,
                    )
                }
                None => (
                    PageLayout::without_forms(app, request, Site::SelfService, title),
                    FieldErrors::default(),
                ),
            };
            let request_id = request.request_id.to_string();
            let action = request.tab.append_to(context.entry_point.step_path().to_owned());
            view::render_with_status(
                view::form_status(&problems),
                &FinishedPage { page, progress, end, request_id, action, marker, problems },
            )
        }
    }
}
