//! The pages on which a visitor searches for their own account: the name, the check, and the results.

use super::SiteContext;
use super::identify::resolve_task;
use crate::extract::computer::ComputerParams;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::{Path, State};
use axum::response::Response;
use passquorum_domain::directory::PersonQuery;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::{MessageKey, text};
use passquorum_sites_engine::self_service::{FoundPerson, SearchOutcome};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::step_form::StepForm;

#[derive(Template)]
#[template(path = "self_service/search.html")]
struct AccountSearchPage {
    page: PageLayout,
    slug: String,
    name: String,
    computer: ComputerParams,
    problems: FieldErrors,
    stage: SearchStage,
}

enum SearchStage {
    /// The visitor has not searched yet.
    NameInput,
    /// The visitor has to pass a check first.
    Check(StepForm),
    /// The users who were found.
    Results(Vec<FoundPerson>),
}

impl AccountSearchPage {
    fn render(&self) -> Result<Response, PageError> {
        view::render_with_status(view::form_status(&self.problems), self)
    }
}

async fn render_page(
    context: &SiteContext,
    request: &RequestContext,
    slug: String,
    name: &str,
    computer: ComputerParams,
    problems: FieldErrors,
    stage: SearchStage,
) -> Result<Response, PageError> {
    let csrf = context.fetch_csrf_token(request).await?;
    let page =
        PageLayout::with_token(&context.app, request, Site::SelfService, MessageKey("search-title"), csrf);
    let page = page.with_reload_url(format!(
        "{}search/{slug}{}",
        context.entry_point.home_path(),
        computer.query_string()
    ));
    AccountSearchPage { page, slug, name: name.to_owned(), computer, problems, stage }.render()
}

/// Fails if an administrator has not turned the search on.
fn require_enabled(context: &SiteContext) -> Result<(), AppError> {
    let config = context.app.ports.local_config();
    let is_enabled = config.is_some_and(|config| config.general.logon.search.is_some());
    if is_enabled { Ok(()) } else { Err(AppError::new(ErrorCode::NotFound)) }
}

pub(super) async fn show_search(
    State(context): State<SiteContext>,
    request: RequestContext,
    Path(slug): Path<String>,
    computer: ComputerParams,
) -> Result<Response, PageError> {
    resolve_task(&slug)?;
    require_enabled(&context)?;
    render_page(&context, &request, slug, "", computer, FieldErrors::default(), SearchStage::NameInput).await
}

pub(super) async fn submit_search(
    State(context): State<SiteContext>,
    request: RequestContext,
    Path(slug): Path<String>,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    resolve_task(&slug)?;
    require_enabled(&context)?;
    let input: String = form.text("name").unwrap_or("").chars().take(PersonQuery::MAX_LEN).collect();
    let computer = ComputerParams::from_form(&form);
    let mut problems = FieldErrors::default();
    if PersonQuery::parse(form.text("name").unwrap_or("")).is_err() {
        problems.add("name", text::SEARCH_INVALID);
        return render_page(&context, &request, slug, &input, computer, problems, SearchStage::NameInput)
            .await;
    }
    let outcome = context
        .search_users(&request, form)
        .await
        .map_err(|error| error.with_retry_path(context.entry_point.home_path()))?;
    let stage = match outcome {
        SearchOutcome::Check { view, problems: check_problems } => {
            problems = check_problems;
            SearchStage::Check(view.into_form(&request.locale.texts))
        }
        SearchOutcome::People(people) => SearchStage::Results(people),
        SearchOutcome::TooMany => {
            problems.add("name", text::SEARCH_TOO_MANY);
            SearchStage::NameInput
        }
    };
    render_page(&context, &request, slug, &input, computer, problems, stage).await
}
