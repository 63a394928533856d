//! The pages on which a visitor searches for their own account: the name, the check, and the results.

use super::Front;
use super::identify::task;
use crate::extract::computer::Computer;
use crate::extract::{Unchecked, Visit};
use crate::page_error::PageError;
use crate::view::{self, Page};
use askama::Template;
use axum::extract::{Path, State};
use axum::response::Response;
use passquorum_domain::directory::PersonQuery;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::activity;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::failure::problems::Problems;
use passquorum_sites_engine::locale::{Key, text};
use passquorum_sites_engine::self_service::{FoundPerson, SearchOutcome};
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::step_form::StepForm;

#[derive(Template)]
#[template(path = "self_service/search.html")]
struct SearchPage {
    page: Page,
    slug: String,
    name: String,
    computer: Computer,
    problems: Problems,
    stage: Stage,
}

enum Stage {
    /// The visitor has not searched yet.
    Asked,
    /// The visitor has to pass a check first.
    Check(StepForm),
    /// The users who were found.
    People(Vec<FoundPerson>),
}

impl SearchPage {
    fn render(&self) -> Result<Response, PageError> {
        view::render_as(view::status_with(&self.problems), self)
    }
}

async fn page(
    front: &Front,
    visit: &Visit,
    slug: String,
    name: &str,
    computer: Computer,
    problems: Problems,
    stage: Stage,
) -> Result<Response, PageError> {
    let csrf = front.enter(visit).await?;
    let page = Page::with_token(&front.app, visit, Site::SelfService, Key("search-title"), csrf);
    let page = page.reloaded_from(format!("{}search/{slug}{}", front.door.home(), computer.query()));
    SearchPage { page, slug, name: name.to_owned(), computer, problems, stage }.render()
}

/// Fails if an administrator has not turned the search on.
fn must_be_on(front: &Front) -> Result<(), Failure> {
    let config = front.app.ports.local_config();
    let is_on = config.is_some_and(|config| config.general.logon.search.is_some());
    if is_on { Ok(()) } else { Err(Failure::new(ErrorCode::NotFound)) }
}

pub(super) async fn show(
    State(front): State<Front>,
    visit: Visit,
    Path(slug): Path<String>,
    computer: Computer,
) -> Result<Response, PageError> {
    task(&front, &slug)?;
    must_be_on(&front)?;
    page(&front, &visit, slug, "", computer, Problems::default(), Stage::Asked).await
}

pub(super) async fn submit(
    State(front): State<Front>,
    visit: Visit,
    Path(slug): Path<String>,
    Unchecked(form): Unchecked<Form>,
) -> Result<Response, PageError> {
    task(&front, &slug)?;
    must_be_on(&front)?;
    let typed: String = form.text("name").unwrap_or("").chars().take(PersonQuery::MAX).collect();
    let computer = Computer::in_form(&form);
    let mut problems = Problems::default();
    if PersonQuery::parse(form.text("name").unwrap_or("")).is_err() {
        problems.add("name", text::SEARCH_INVALID);
        return page(&front, &visit, slug, &typed, computer, problems, Stage::Asked).await;
    }
    let searched = front.search(&visit, form).await.map_err(|failure| failure.again(front.door.home()))?;
    let stage = match searched {
        SearchOutcome::Check { view, problems: found } => {
            problems = found;
            Stage::Check(activity::form(view, &visit.spoken.texts))
        }
        SearchOutcome::People(people) => Stage::People(people),
        SearchOutcome::TooMany => {
            problems.add("name", text::SEARCH_TOO_MANY);
            Stage::Asked
        }
    };
    page(&front, &visit, slug, &typed, computer, problems, stage).await
}
