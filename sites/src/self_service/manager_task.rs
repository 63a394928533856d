//! The page on which a manager enters their user name, to decide a request for approval or to vouch.

use super::SiteContext;
use super::identify::{IdentifyFields, IdentifyPage};
use crate::extract::computer::ComputerParams;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;

use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;

use passquorum_sites_engine::self_service::tasks::{ManagerTask, RequestedTask};
use passquorum_sites_engine::visitor::FormData;

pub(super) async fn show_form(
    State(context): State<SiteContext>,
    Extension(task): Extension<ManagerTask>,
    request: RequestContext,
) -> Result<Response, PageError> {
    view::render(&build_page(&context, &request, task).await?)
}

pub(super) async fn submit_form(
    State(context): State<SiteContext>,
    Extension(task): Extension<ManagerTask>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    let name = form.text("name").unwrap_or("").to_owned();
    let reset = RequestedTask::Kind(WorkflowKind::ForgotPassword);
    match context.start_run(&request, reset, form.with_field(task.slug(), Some(String::new()))).await {
        Ok(run) => context.redirect_to_first_step(&request, run),
        Err(error) if error.code == ErrorCode::BadInput => {
            let mut page = build_page(&context, &request, task).await?;
            page.name = name;
            page.problems.add("name", error.user_message());
            view::render_with_status(view::form_status(&page.problems), &page)
        }
        Err(error) => Err(error.into()),
    }
}

async fn build_page(
    context: &SiteContext,
    request: &RequestContext,
    task: ManagerTask,
) -> Result<IdentifyPage, AppError> {
    let config = context.app.ports.local_config().ok_or(Rejection::NoRealm)?;
    task.require_offer(&config)?;
    let csrf = context.fetch_csrf_token(request).await?;
    let mut fields = IdentifyFields::from_config(&config, "");
    fields.can_search = false;
    Ok(IdentifyPage {
        open_task_path: None,
        asks_for_password: false,
        page: PageLayout::with_token(&context.app, request, Site::SelfService, task.title(), csrf),
        progress: Vec::new(),
        description: if task == ManagerTask::Vouch {
            request.locale.texts.text("vouch-own-name")
        } else {
            String::new()
        },
        slug: task.slug().to_owned(),
        problems: FieldErrors::default(),
        name: String::new(),
        fields,
        computer: ComputerParams::default(),
    })
}
