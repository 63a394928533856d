//! The page on which a caller enters their user name and the operator's number.

use super::SiteContext;
use super::identify::IdentifyFields;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::{MessageKey, text};
use passquorum_sites_engine::methods::calls::NUMBER_FIELD;
use passquorum_sites_engine::self_service::tasks::{DOMAIN_FIELD, RequestedTask};
use passquorum_sites_engine::visitor::FormData;
use std::sync::Arc;

#[derive(Template)]
#[template(path = "self_service/call.html")]
struct CallPage {
    page: PageLayout,
    problems: FieldErrors,
    name: String,
    fields: IdentifyFields,
}

/// The configuration, if a policy offers the page.
pub(super) fn require_offer(context: &SiteContext) -> Result<Arc<RealmConfig>, AppError> {
    let config = context
        .app
        .ports
        .local_config()
        .filter(|config| config.policies.iter().any(ManagementPolicy::verifies_by_number));
    config.ok_or_else(|| AppError::new(ErrorCode::NotFound).with_message(text::TASK_NOT_OFFERED))
}

pub(super) async fn show_form(
    State(context): State<SiteContext>,
    request: RequestContext,
) -> Result<Response, PageError> {
    render_form(&context, &request, String::new(), "", FieldErrors::default()).await
}

pub(super) async fn submit_form(
    State(context): State<SiteContext>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    require_offer(&context)?;
    let [name, domain, number] =
        ["name", DOMAIN_FIELD, NUMBER_FIELD].map(|field| form.text(field).unwrap_or("").to_owned());
    let task = RequestedTask::Kind(WorkflowKind::ForgotPassword);
    let error = match context.start_run(&request, task, form.with_field(NUMBER_FIELD, Some(number))).await {
        Ok(run) => return context.redirect_to_first_step(&request, run),
        Err(error) => error,
    };
    let field = match error.code {
        ErrorCode::BadInput => "name",
        ErrorCode::WrongCredentials => "",
        _ => return Err(error.with_retry_path(context.entry_point.home_path()).into()),
    };
    let mut problems = FieldErrors::default();
    problems.add(field, error.user_message());
    render_form(&context, &request, name, &domain, problems).await
}

async fn render_form(
    context: &SiteContext,
    request: &RequestContext,
    name: String,
    domain: &str,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let config = require_offer(context)?;
    let fields = IdentifyFields::from_config(&config, domain);
    let csrf = context.fetch_csrf_token(request).await?;
    let page =
        PageLayout::with_token(&context.app, request, Site::SelfService, MessageKey("call-title"), csrf);
    view::render_with_status(view::form_status(&problems), &CallPage { page, problems, name, fields })
}
