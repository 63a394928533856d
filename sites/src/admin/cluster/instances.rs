//! Realm Instances, as the replaced product called them. The page lists each node with the URL of its Self-Service
//! site, which administrators can edit. It also marks the Primary, which they cannot choose: the nodes elect their
//! leader.
//!
//! A change is shown before it is made. It is refused if another administrator made one meanwhile.

use crate::admin::context::AdminContext;
use crate::admin::form::edit::Notice;
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render, render_as};
use askama::Template;
use axum::extract::{Path, Query};
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::failure::Failure;
use serde::Deserialize;

const PART: &str = "/admin/instances";

#[derive(Template)]
#[template(path = "admin/instances.html")]
struct ListPage {
    page: Page,
    part: &'static str,
    notice: Notice,
    rows: Vec<Row>,
}

struct Row {
    id: NodeId,
    name: String,
    role: &'static str,
    primary: bool,
    site_url: String,
    /// What was typed, and what is wrong with it.
    wrong: Option<(String, String)>,
}

/// The query parameter that names the changed node after a redirect.
#[derive(Deserialize)]
pub(crate) struct Changed {
    changed: Option<NodeId>,
}

#[derive(Template)]
#[template(path = "admin/instance_confirm.html")]
struct ConfirmPage {
    page: Page,
    part: &'static str,
    id: NodeId,
    name: String,
    seen: String,
    url: SiteUrl,
}

pub(crate) async fn list(context: AdminContext, Query(query): Query<Changed>) -> Result<Response, PageError> {
    let notice = query.changed.map_or(Notice::None, |node| {
        Notice::Good(format!("The Self-Service URL of node {node} was changed."))
    });
    show(&context, StatusCode::OK, notice, None)
}

fn show(
    context: &AdminContext,
    status: StatusCode,
    notice: Notice,
    wrong: Option<(NodeId, String, String)>,
) -> Result<Response, PageError> {
    let consensus = &context.app.ports.consensus;
    let (state, leader) = (consensus.local(), consensus.status().leader);
    let row = |instance: &Instance| Row {
        id: instance.id,
        name: instance.name.clone(),
        role: instance.role.as_str(),
        primary: leader == Some(instance.id),
        site_url: instance.site_url.clone(),
        wrong: wrong
            .as_ref()
            .filter(|wrong| wrong.0 == instance.id)
            .map(|(_, typed, why)| (typed.clone(), why.clone())),
    };
    let rows = state.instances().filter(|instance| instance.is_active()).map(row).collect();
    render_as(status, &ListPage { page: context.page("Realm Instances")?, part: PART, notice, rows })
}

/// Shows a change of the URL, or saves it once the administrator confirms it.
pub(crate) async fn change(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let none = || Failure::new(ErrorCode::NotFound);
    let id = id.parse().map(NodeId).map_err(|_| none())?;
    let state = context.app.ports.current().await?;
    let instance = state.instance(id).filter(|instance| instance.is_active()).ok_or_else(none)?;
    let typed = form.text("url").unwrap_or("").trim();
    let url: SiteUrl = match typed.parse() {
        Ok(url) => url,
        Err(error) => {
            let wrong = Some((id, typed.to_owned(), format!("{error}")));
            return show(&context, StatusCode::UNPROCESSABLE_ENTITY, Notice::None, wrong);
        }
    };
    let seen = form.text("seen").unwrap_or("").to_owned();
    if seen != instance.site_url {
        return stale(&context);
    }
    if form.text("confirmed") != Some("yes") {
        let page = context.page("Change the Self-Service URL")?;
        return render(&ConfirmPage { page, part: PART, id, name: instance.name.clone(), seen, url });
    }
    let note = format!("{} (node {id}): {seen} -> {url}, by {}", instance.name, context.staff.display_name);
    let detail = Some(context.app.ports.seal_detail(&note)?);
    let action = Action::SetSiteUrl { node: id, seen, url };
    match context.app.ports.commit_with(context.staff.actor(), action, detail).await {
        Ok(_) => Ok(Redirect::to(&format!("{PART}?changed={id}")).into_response()),
        Err(failure) if failure.code == ErrorCode::ConditionFailed => stale(&context),
        Err(failure) => Err(failure.into()),
    }
}

fn stale(context: &AdminContext) -> Result<Response, PageError> {
    let why = "Another administrator changed this URL in the meantime, so nothing was saved. Check the URL and change it again.";
    show(context, StatusCode::CONFLICT, Notice::Bad(why.to_owned()), None)
}
