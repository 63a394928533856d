//! Shows the pages of the manual, which are built into the program. Each part of the site links to its own.

pub(super) mod markdown;

use super::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{Page, render};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::Response;
use markdown::{Block, Piece};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::ports::ManualPage;
use passquorum_sites_engine::visitor::Form;

#[derive(Template)]
#[template(path = "admin/manual.html")]
struct ManualView {
    page: Page,
    part: &'static str,
    blocks: Vec<Block>,
    /// The name and title of each page.
    topics: Vec<(&'static str, &'static str)>,
}

fn title(page: &ManualPage) -> &'static str {
    page.text.lines().next().unwrap_or_default().trim_start_matches("# ")
}

/// The URL for a link in the manual, if its target is built in.
fn address(manual: &[ManualPage], link: &str) -> Option<String> {
    let (file, heading) = link.split_once('#').unwrap_or((link, ""));
    if file.is_empty() {
        return Some(format!("#{heading}"));
    }
    let topic = manual.iter().find(|topic| file.strip_suffix(".md") == Some(topic.name))?;
    Some(format!("/admin/manual?on={}#{heading}", topic.name))
}

/// Shows the page with the name in `on`, or the page about that part of the site.
pub(super) async fn page(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let asked = Form::parse(uri.query().unwrap_or("").as_bytes())?;
    let on = asked.text("on").unwrap_or("");
    let manual = context.app.settings.manual;
    let topic = manual.iter().find(|topic| topic.name == on || topic.parts.contains(&on)).or(manual.first());
    let topic = topic.ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
    let blocks = markdown::blocks(topic.text, &|link| address(manual, link));
    let topics = manual.iter().map(|topic| (topic.name, title(topic))).collect();
    render(&ManualView { page: context.page(title(topic))?, part: "/admin/manual", blocks, topics })
}
