//! Shows the pages of the manual, which are built into the program. Each part of the site links to its own.

pub(super) mod markdown;

use super::edit::Desk;
use crate::page_error::PageError;
use crate::view::{Page, render};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::Response;
use markdown::{Block, Piece};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::visitor::Form;

/// A page of the manual.
struct Topic {
    name: &'static str,
    text: &'static str,
    /// The parts of the site that it explains.
    parts: &'static [&'static str],
}

macro_rules! topic {
    ($name:literal $(, $part:literal)*) => {
        Topic { name: $name, text: include_str!(concat!("../../../docs/", $name, ".md")), parts: &[$($part),*] }
    };
}

/// The first is for the parts that no other explains.
const TOPICS: &[Topic] = &[
    topic!("admin-site"),
    topic!("active-directory", "/admin/connections"),
    topic!("after-a-breach", "/admin/breach"),
    topic!("api"),
    topic!("backup"),
    topic!("configuration", "/admin/policies", "/admin/general", "/admin/history"),
    topic!("controllers"),
    topic!("factors", "/admin/factors"),
    topic!("helpdesk"),
    topic!("history"),
    topic!("keys"),
    topic!("languages"),
    topic!("legacy-clients", "/admin/directory"),
    topic!("mail", "/admin/mail"),
    topic!("nodes", "/admin/nodes", "/admin/instances"),
    topic!("offline-reset"),
    topic!("openid"),
    topic!("operations", "/admin/tasks", "/admin/audit"),
    topic!("passwords", "/admin/passwords"),
    topic!("profiles"),
    topic!("proofs"),
    topic!("providers"),
    topic!("radius"),
    topic!("reports", "/admin/", "/admin/reports"),
    topic!("roles", "/admin/roles", "/admin/tokens"),
    topic!("siem", "/admin/webhooks"),
    topic!("staff-sign-in"),
    topic!("workflows", "/admin/scripts"),
];

#[derive(Template)]
#[template(path = "admin/manual.html")]
struct ManualPage {
    page: Page,
    part: &'static str,
    blocks: Vec<Block>,
    /// The name and title of each page.
    topics: Vec<(&'static str, &'static str)>,
}

impl Topic {
    fn title(&self) -> &'static str {
        self.text.lines().next().unwrap_or_default().trim_start_matches("# ")
    }
}

/// The URL for a link in the manual, if its target is built in.
fn address(link: &str) -> Option<String> {
    let (file, heading) = link.split_once('#').unwrap_or((link, ""));
    if file.is_empty() {
        return Some(format!("#{heading}"));
    }
    let topic = TOPICS.iter().find(|topic| file.strip_suffix(".md") == Some(topic.name))?;
    Some(format!("/admin/manual?on={}#{heading}", topic.name))
}

/// Shows the page with the name in `on`, or the page about that part of the site.
pub(super) async fn page(desk: Desk, OriginalUri(uri): OriginalUri) -> Result<Response, PageError> {
    let asked = Form::parse(uri.query().unwrap_or("").as_bytes())?;
    let on = asked.text("on").unwrap_or("");
    let topic = TOPICS.iter().find(|topic| topic.name == on || topic.parts.contains(&on)).or(TOPICS.first());
    let topic = topic.ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
    let blocks = markdown::blocks(topic.text, address);
    let topics = TOPICS.iter().map(|topic| (topic.name, topic.title())).collect();
    render(&ManualPage { page: desk.page(topic.title())?, part: "/admin/manual", blocks, topics })
}
