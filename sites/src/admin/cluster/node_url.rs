//! Changes the URL at which users and legacy clients reach a node. It is refused if another administrator changed it meanwhile.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::error::AppError;

#[derive(Template)]
#[template(path = "admin/node_url.html")]
struct NodeUrlPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    id: NodeId,
    name: String,
    present: String,
    typed: String,
    problem: Option<String>,
}

impl NodeUrlPage {
    async fn of(context: &AdminContext, id: &str) -> Result<Self, AppError> {
        let state = context.app.ports.current().await?;
        let node = id.parse().ok().and_then(|id| state.instance(NodeId(id))).filter(|node| node.is_active());
        let node = node.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
        Ok(Self {
            page: context.page("Change the URL of a node")?,
            part: PAGE_PATH,
            notice: PageNotice::None,
            id: node.id,
            name: node.name.clone(),
            present: node.site_url.clone(),
            typed: node.site_url.clone(),
            problem: None,
        })
    }

    fn stale(self) -> Result<Response, PageError> {
        let why = "Another administrator changed this URL in the meantime, so nothing was saved. Check the URL and change it again.";
        render_as(StatusCode::CONFLICT, &Self { notice: PageNotice::Error(why.to_owned()), ..self })
    }
}

pub(crate) async fn show(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    render(&NodeUrlPage::of(&context, &id).await?)
}

pub(crate) async fn change(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let typed = form.text("url").unwrap_or("").trim().to_owned();
    let page = NodeUrlPage { typed: typed.clone(), ..NodeUrlPage::of(&context, &id).await? };
    let url = match typed.parse::<SiteUrl>() {
        Ok(url) => url,
        Err(error) => {
            let page = NodeUrlPage { problem: Some(error.to_string()), ..page };
            return render_as(StatusCode::UNPROCESSABLE_ENTITY, &page);
        }
    };
    if form.text("seen") != Some(&page.present) {
        return page.stale();
    }
    if form.text("confirmed") != Some("yes") {
        return render(&page);
    }
    let node = page.id;
    let seen = page.present.clone();
    let note = format!("{} (node {node}): {seen} -> {url}, by {}", page.name, context.staff.display_name);
    let detail = Some(context.app.ports.seal_detail(&note)?);
    let action = Action::SetSiteUrl { node, seen, url };
    match context.app.ports.commit_with(context.staff.actor(), action, detail).await {
        Ok(_) => Ok(Redirect::to(&format!("{PAGE_PATH}?changed={node}")).into_response()),
        Err(failure) if failure.code == ErrorCode::ConditionFailed => {
            NodeUrlPage { typed, ..NodeUrlPage::of(&context, &id).await? }.stale()
        }
        Err(failure) => Err(failure.into()),
    }
}
