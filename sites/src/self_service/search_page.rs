//! The pages on which a visitor searches for their own account: the name, the check, and the results.

use super::SiteContext;
use super::identify::task;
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
use passquorum_sites_engine::activity;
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
        view::render_as(view::status_with(&self.problems), self)
    }
}

async fn page(
    front: &SiteContext,
    visit: &RequestContext,
    slug: String,
    name: &str,
    computer: ComputerParams,
    problems: FieldErrors,
    stage: SearchStage,
) -> Result<Response, PageError> {
    let csrf = front.enter(visit).await?;
    let page = PageLayout::with_token(&front.app, visit, Site::SelfService, MessageKey("search-title"), csrf);
    let page = page.reloaded_from(format!("{}search/{slug}{}", front.door.home(), computer.query()));
    AccountSearchPage { page, slug, name: name.to_owned(), computer, problems, stage }.render()
}

/// Fails if an administrator has not turned the search on.
fn must_be_on(front: &SiteContext) -> Result<(), AppError> {
    let config = front.app.ports.local_config();
    let is_on = config.is_some_and(|config| config.general.logon.search.is_some());
    if is_on { Ok(()) } else { Err(AppError::new(ErrorCode::NotFound)) }
}

pub(super) async fn show(
    State(front): State<SiteContext>,
    visit: RequestContext,
    Path(slug): Path<String>,
    computer: ComputerParams,
) -> Result<Response, PageError> {
    task(&front, &slug)?;
    must_be_on(&front)?;
    page(&front, &visit, slug, "", computer, FieldErrors::default(), SearchStage::NameInput).await
}

pub(super) async fn submit(
    State(front): State<SiteContext>,
    visit: RequestContext,
    Path(slug): Path<String>,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    task(&front, &slug)?;
    must_be_on(&front)?;
    let typed: String = form.text("name").unwrap_or("").chars().take(PersonQuery::MAX_LEN).collect();
    let computer = ComputerParams::in_form(&form);
    let mut problems = FieldErrors::default();
    if PersonQuery::parse(form.text("name").unwrap_or("")).is_err() {
        problems.add("name", text::SEARCH_INVALID);
        return page(&front, &visit, slug, &typed, computer, problems, SearchStage::NameInput).await;
    }
    let searched = front.search(&visit, form).await.map_err(|failure| failure.again(front.door.home()))?;
    let stage = match searched {
        SearchOutcome::Check { view, problems: found } => {
            problems = found;
            SearchStage::Check(activity::form(view, &visit.spoken.texts))
        }
        SearchOutcome::People(people) => SearchStage::Results(people),
        SearchOutcome::TooMany => {
            problems.add("name", text::SEARCH_TOO_MANY);
            SearchStage::NameInput
        }
    };
    page(&front, &visit, slug, &typed, computer, problems, stage).await
}
