//! The page that asks for the user name, and for the password if the task begins with it. Unknown names continue like any other, so that a visitor cannot tell them apart.

use super::SiteContext;
use crate::extract::computer::ComputerParams;
use crate::extract::{CsrfUnchecked, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::flash;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::{Path, State};
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, Workflow};
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::{FieldErrors, RejectedForm};
use passquorum_sites_engine::locale::{MessageKey, text};
use passquorum_sites_engine::offline::{CHALLENGE_FIELD, OfflineChallenge};
use passquorum_sites_engine::run::{first_step_from, plan_steps};
use passquorum_sites_engine::self_service::SubmitResponse;
use passquorum_sites_engine::self_service::run_page::{PageContent, ProgressSegment, progress_bar};
use passquorum_sites_engine::self_service::tasks::{
    DOMAIN_FIELD, PERSON_FIELD, RequestedTask, find_offering_policy,
};
use passquorum_sites_engine::visitor::{FormData, csrf};

const PASSWORD_FIELD: &str = "password";

#[derive(Template)]
#[template(path = "self_service/identify.html")]
pub(super) struct IdentifyPage {
    pub(super) page: PageLayout,
    pub(super) progress: Vec<ProgressSegment>,
    pub(super) description: String,
    pub(super) slug: String,
    pub(super) problems: FieldErrors,
    pub(super) name: String,
    pub(super) fields: IdentifyFields,
    pub(super) asks_for_password: bool,
    pub(super) computer: ComputerParams,
    /// Where the task continues that this form would end.
    pub(super) open_task_path: Option<&'static str>,
}

/// The fields that identify the user.
#[derive(Default)]
pub(super) struct IdentifyFields {
    /// The label of the name's field, if users identify themselves by another attribute.
    pub(super) label: Option<String>,
    /// The domains to choose from, each with whether it is selected. Empty if there is no choice.
    pub(super) domains: Vec<(String, bool)>,
    /// Whether visitors may search for their own account.
    pub(super) can_search: bool,
}

impl IdentifyFields {
    pub(super) fn from_config(config: &RealmConfig, selected_domain: &str) -> Self {
        let logon = &config.general.logon;
        let aliases = config.user_connections().map(|connection| connection.alias.clone());
        let is_listed = logon.list_domains && config.user_connections().count() > 1;
        Self {
            label: logon.identifier.as_ref().map(|identifier| identifier.label.clone()),
            domains: aliases
                .filter(|_| is_listed)
                .map(|alias| (alias.clone(), alias == selected_domain))
                .collect(),
            can_search: logon.search.is_some(),
        }
    }
}

/// The task that a URL names.
pub(super) fn resolve_task(slug: &str) -> Result<RequestedTask, AppError> {
    RequestedTask::from_slug(slug).ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

pub(super) fn begins_with_password(workflow: &Workflow) -> bool {
    let steps = plan_steps(&workflow.activities);
    matches!(
        steps.get(first_step_from(&steps, 0)),
        Some(Activity::AuthenticateWithPassword(_) | Activity::ChangePassword(_))
    )
}

/// What the visitor has entered.
struct NameInput<'a> {
    name: &'a str,
    domain: &'a str,
}

async fn build_page(
    context: &SiteContext,
    request: &RequestContext,
    task: RequestedTask,
    slug: String,
    input: NameInput<'_>,
    problems: FieldErrors,
    computer: ComputerParams,
) -> Result<IdentifyPage, AppError> {
    let config = context.app.ports.local_config().ok_or(Rejection::NoRealm)?;
    let (policy, workflow) = find_offering_policy(&config, task)?;
    let fields = IdentifyFields::from_config(&config, input.domain);
    // The page is the same for every name, so the policies have to agree.
    let serving = config.policies.iter().filter(|policy| policy.has_allowed_scope());
    let mut workflows = serving.filter_map(|policy| task.find_workflow(policy)).chain([workflow]);
    let asks_for_password = workflows.all(begins_with_password);
    let csrf = context.fetch_csrf_token(request).await?;
    let title = request.task_title(request.localize(&workflow.name, &workflow.names));
    Ok(IdentifyPage {
        page: PageLayout::with_token(&context.app, request, Site::SelfService, title, csrf),
        progress: progress_bar(
            &plan_steps(&config.expand_activities(
                policy,
                workflow,
                Location::Inside,
                context.app.ports.now(),
            )),
            0,
            &request.locale.texts,
        ),
        description: request.localize(&workflow.description, &workflow.descriptions),
        slug,
        problems,
        name: input.name.to_owned(),
        fields,
        asks_for_password,
        computer,
        open_task_path: Box::pin(find_open_task(context, request)).await,
    })
}

async fn find_open_task(context: &SiteContext, request: &RequestContext) -> Option<&'static str> {
    let run = cookies::sealed_run(&request.cookies).filter(|_| !context.entry_point.is_logon_screen())?;
    let page = context.fetch_step(request, run).await.ok()?.into_page().ok()?;
    matches!(page.content, PageContent::Step { .. }).then(|| context.entry_point.step_path())
}

pub(super) async fn show_form(
    State(context): State<SiteContext>,
    request: RequestContext,
    Path(slug): Path<String>,
    computer: ComputerParams,
) -> Result<Response, PageError> {
    let task = resolve_task(&slug)?;
    let RejectedForm { problems, entered: values } = request.rejected_form.clone().unwrap_or_default();
    let values = FormData::from(values);
    let [name, domain] = ["name", DOMAIN_FIELD].map(|field| values.text(field).unwrap_or(""));
    let status = view::form_status(&problems);
    let page =
        build_page(&context, &request, task, slug, NameInput { name, domain }, problems, computer).await;
    view::render_with_status(
        status,
        &page.map_err(|error| error.with_retry_path(context.entry_point.home_path()))?,
    )
}

/// Where a computer's QR code leads, and the address that the computer shows.
pub(super) async fn redirect_to_offline_reset(
    State(context): State<SiteContext>,
    computer: ComputerParams,
) -> Response {
    view::see_other(
        &format!(
            "{}start/forgot-password{}",
            context.entry_point.home_path(),
            computer.with_offline().query_string()
        ),
        None,
    )
}

pub(super) async fn submit_form(
    State(context): State<SiteContext>,
    request: RequestContext,
    Path(slug): Path<String>,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    let task = resolve_task(&slug)?;
    let input = form.text("name").unwrap_or("");
    let mut problems = FieldErrors::default();
    if OfflineChallenge::from_form(&form, &mut problems).is_none()
        && problems.is_empty()
        && form.text(CHALLENGE_FIELD).is_some()
    {
        problems.add(CHALLENGE_FIELD, MessageKey("offline-challenge-length"));
    }
    if form.text(PERSON_FIELD).is_none() && LoginName::parse(input).is_err() {
        problems.add("name", text::NAME_INVALID);
    }
    if !problems.is_empty() {
        let name: String = input.chars().take(LoginName::MAX_LEN).collect();
        let domain = form.text(DOMAIN_FIELD).unwrap_or("");
        let computer = ComputerParams::from_form(&form);
        let values = vec![("name".to_owned(), name.clone()), (DOMAIN_FIELD.to_owned(), domain.to_owned())];
        let request = RequestContext { computer: computer.clone(), ..request };
        if let Some(redirect) = flash::redirect_with_problems(
            &request,
            &RejectedForm { problems: problems.clone(), entered: values },
        ) {
            return Ok(redirect);
        }
        let page =
            build_page(&context, &request, task, slug, NameInput { name: &name, domain }, problems, computer)
                .await?;
        return view::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    let response = Box::pin(start_run(&context, &request, task, form)).await;
    context.respond_in_new_tab(
        &request,
        response.map_err(|error| error.with_retry_path(context.entry_point.home_path()))?,
    )
}

/// Starts the run, and hands a password that came with the name to its first step.
async fn start_run(
    context: &SiteContext,
    request: &RequestContext,
    task: RequestedTask,
    form: FormData,
) -> Result<SubmitResponse, AppError> {
    let copy = |name| form.text(name).filter(|value| !value.is_empty()).map(str::to_owned);
    let step_form = FormData::default()
        .with_field(PASSWORD_FIELD, copy(PASSWORD_FIELD))
        .with_field(csrf::TOKEN_FIELD, copy(csrf::TOKEN_FIELD));
    let run = context.start_run(request, task, form.with_field(PASSWORD_FIELD, None)).await?;
    if step_form.text(PASSWORD_FIELD).is_none() {
        return Ok(SubmitResponse::Continue(run));
    }
    let step = context.fetch_step(request, run.clone()).await?;
    let marker = step.run.marker.clone();
    match step.into_page()?.content {
        PageContent::Step { form, .. } if form.kind == "AuthenticateWithPassword" => {
            context.submit_step(request, run, step_form.with_field("step", Some(marker))).await
        }
        _ => Ok(SubmitResponse::Continue(run)),
    }
}
