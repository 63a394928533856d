//! Shows the pages of the manual, which are built into the program. Each part of the site links to its own.

pub mod markdown;

use super::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::OriginalUri;
use axum::extract::Path;
use axum::response::IntoResponse as _;
use axum::response::Response;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::ManualPage;
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "admin/manual.html")]
struct ManualView {
    page: PageLayout,
    part: &'static str,
    html: String,
    /// The name and title of each page.
    topics: Vec<(&'static str, &'static str)>,
}

fn title(page: &ManualPage) -> &'static str {
    page.text.lines().next().unwrap_or_default().trim_start_matches("# ")
}

fn picture_of(manual: &[ManualPage], file: &str) -> Option<&'static [u8]> {
    manual.iter().flat_map(|page| page.pictures).find(|(name, _)| *name == file).map(|(_, bytes)| *bytes)
}

/// The URL for a link in the manual, if its target is built in.
fn address(manual: &[ManualPage], link: &str) -> Option<String> {
    if picture_of(manual, link).is_some() {
        return Some(format!("/admin/manual/{link}"));
    }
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
    let asked = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let on = asked.text("on").unwrap_or("");
    let manual = context.app.settings.manual;
    let topic = manual.iter().find(|topic| topic.name == on || topic.parts.contains(&on)).or(manual.first());
    let topic = topic.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let html = markdown::to_html(topic.text, &|link| address(manual, link));
    let topics = manual.iter().map(|topic| (topic.name, title(topic))).collect();
    render(&ManualView { page: context.page(title(topic))?, part: "/admin/manual", html, topics })
}

pub(super) async fn picture(context: AdminContext, Path(name): Path<String>) -> Result<Response, PageError> {
    let bytes =
        picture_of(context.app.settings.manual, &name).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let kind = if name.ends_with(".svg") { "image/svg+xml" } else { "image/png" };
    Ok(([(CONTENT_TYPE, kind), (CACHE_CONTROL, "private, max-age=3600")], bytes).into_response())
}
