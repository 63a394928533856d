//! The page that a link for a first password opens. It only shows a button, since programs that scan emails open links too.

use super::Front;
use crate::extract::{Unchecked, Visit};
use crate::page_error::PageError;
use crate::view::{self, Page};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use http::Uri;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::first_password::{CODE, PATH};
use passquorum_sites_engine::locale::Key;
use passquorum_sites_engine::self_service::tasks::RequestedTask;
use passquorum_sites_engine::visitor::Form;

#[derive(Template)]
#[template(path = "self_service/first_password.html")]
struct LinkPage {
    page: Page,
    action: &'static str,
    code: String,
}

pub(super) async fn show(State(front): State<Front>, visit: Visit, uri: Uri) -> Result<Response, PageError> {
    let query = Form::parse(uri.query().unwrap_or_default().as_bytes())?;
    let code = query.text(CODE).ok_or_else(|| Failure::bad_input(Key("link-not-whole")))?.to_owned();
    let title = visit.spoken.texts.text("link-title");
    let csrf = front.enter(&visit).await?;
    let page = Page::with_token(&front.app, &visit, Site::SelfService, title, csrf);
    view::render(&LinkPage { page, action: PATH, code })
}

pub(super) async fn submit(
    State(front): State<Front>,
    visit: Visit,
    Unchecked(form): Unchecked<Form>,
) -> Result<Response, PageError> {
    let code = form.text(CODE).unwrap_or_default().to_owned();
    let run = front
        .begin(&visit, RequestedTask::Kind(WorkflowKind::UsePasscode), form.with(CODE, Some(code)))
        .await?;
    front.to_first_step(&visit, run)
}
