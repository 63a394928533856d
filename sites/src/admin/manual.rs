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
    menu_path: &'static str,
    html: String,
    /// The name and title of each page.
    topics: Vec<(&'static str, &'static str)>,
}

fn title(page: &ManualPage) -> &'static str {
    page.text.lines().next().unwrap_or_default().trim_start_matches("# ")
}

fn find_image(manual: &[ManualPage], file: &str) -> Option<&'static [u8]> {
    manual.iter().flat_map(|page| page.images).find(|(name, _)| *name == file).map(|(_, bytes)| *bytes)
}

/// The URL for a link in the manual, if its target is built in.
fn resolve_link(manual: &[ManualPage], link: &str) -> Option<String> {
    if find_image(manual, link).is_some() {
        return Some(format!("/admin/manual/{link}"));
    }
    let (file, heading) = link.split_once('#').unwrap_or((link, ""));
    if file.is_empty() {
        return Some(format!("#{heading}"));
    }
    let topic = manual.iter().find(|topic| file.strip_suffix(".md") == Some(topic.name))?;
    Some(format!("/admin/manual?on={}#{heading}", topic.name))
}

/// Shows the page with the name in `topic_name`, or the page about that part of the site.
pub(super) async fn show_page(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let query = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let topic_name = query.text("on").unwrap_or("");
    let manual = context.app.settings.manual;
    let topic = manual
        .iter()
        .find(|topic| topic.name == topic_name || topic.site_paths.contains(&topic_name))
        .or(manual.first());
    let topic = topic.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let html = markdown::to_html(topic.text, &|link| resolve_link(manual, link));
    let topics = manual.iter().map(|topic| (topic.name, title(topic))).collect();
    render(&ManualView { page: context.page_layout(title(topic))?, menu_path: "/admin/manual", html, topics })
}

pub(super) async fn serve_image(
    context: AdminContext,
    Path(name): Path<String>,
) -> Result<Response, PageError> {
    let bytes =
        find_image(context.app.settings.manual, &name).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let media_type = if name.ends_with(".svg") { "image/svg+xml" } else { "image/png" };
    Ok(([(CONTENT_TYPE, media_type), (CACHE_CONTROL, "private, max-age=3600")], bytes).into_response())
}
