//! Shows the pages of the manual, which are built into the program. Each part of the site links to its own.

mod links;
pub mod markdown;
pub(super) mod search;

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
use passquorum_sites_engine::visitor::FormData;
use search::ManualResult;

const MAX_RESULTS: usize = 20;
const DEFAULT_PAGE: &str = "admin-site";

/// The pages that *Help* opens, each with the parts of the site that it explains.
const HELP_PAGES: &[(&str, &[&str])] = &[
    ("active-directory", &["/admin/connections"]),
    ("after-a-breach", &["/admin/breach"]),
    ("personal-data", &["/admin/personal-data"]),
    ("approvals", &["/admin/approvals"]),
    ("clients", &["/admin/directory"]),
    ("configuration", &["/admin/policies", "/admin/users", "/admin/general", "/admin/history"]),
    ("connected-systems", &["/admin/passwords/systems"]),
    ("contacts", &["/admin/contacts"]),
    ("daily-tasks", &["/admin/tasks"]),
    ("directory-rights", &["/admin/directory-rights"]),
    ("factors", &["/admin/factors"]),
    ("languages", &["/admin/languages", "/admin/looks"]),
    ("mail", &["/admin/mail"]),
    ("monitoring", &["/admin/audit"]),
    ("nodes", &["/admin/nodes"]),
    ("passwords", &["/admin/passwords"]),
    ("reports", &["/admin/", "/admin/reports"]),
    ("roles", &["/admin/roles", "/admin/administrators", "/admin/tokens"]),
    ("safeguards", &["/admin/safeguards"]),
    ("siem", &["/admin/webhooks"]),
    ("staff-sign-in", &["/admin/factors/staff", "/admin/factors/passcode"]),
    ("workflows", &["/admin/scripts"]),
];

#[derive(Template)]
#[template(path = "admin/manual.html")]
struct ManualView {
    page: PageLayout,
    menu_path: &'static str,
    query: String,
    manual_results: Vec<ManualResult>,
    html: String,
    outline_html: String,
}

/// Shows the page that `on` names, or the page about that part of the site. With `q` it shows search results: unlike the search for
/// settings this needs no quorum, so runbooks can be found during an outage.
pub(super) async fn show_page(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let params = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let query = params.text("q").unwrap_or("").trim().to_owned();
    let manual = context.app.settings.manual;
    let mut title = "Search the manual";
    let mut html = String::new();
    let mut manual_results = Vec::new();
    if query.is_empty() {
        let name = params.text("on").unwrap_or("");
        let name = HELP_PAGES.iter().find(|(_, paths)| paths.contains(&name)).map_or(name, |(page, _)| *page);
        let topic = links::find_page(manual, name).or_else(|| links::find_page(manual, DEFAULT_PAGE));
        let topic = topic.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
        title = markdown::title(topic.text);
        html = markdown::to_html(topic.text, &|link| links::resolve(manual, topic, link));
    } else {
        manual_results = search::find_sections(manual, &query, MAX_RESULTS);
    }
    let outline_html = links::find_page(manual, "contents").map_or_else(String::new, |contents| {
        markdown::to_html(&markdown::outline(contents.text), &|link| links::resolve(manual, contents, link))
    });
    let page = context.page_layout(title)?;
    render(&ManualView { page, menu_path: "/admin/manual", query, manual_results, html, outline_html })
}

pub(super) async fn serve_file(
    context: AdminContext,
    Path(name): Path<String>,
) -> Result<Response, PageError> {
    let bytes = links::find_file(context.app.settings.manual, &name)
        .ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let media_type = match name.rsplit_once('.') {
        Some((_, "svg")) => "image/svg+xml",
        Some((_, "png")) => "image/png",
        _ => "text/plain; charset=utf-8",
    };
    Ok(([(CONTENT_TYPE, media_type), (CACHE_CONTROL, "private, max-age=3600")], bytes).into_response())
}
