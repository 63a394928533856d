//! Changes the URL at which users and legacy clients reach a node. It is refused if another administrator changed it meanwhile.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::nodes;

#[derive(Template)]
#[template(path = "admin/node_url.html")]
struct NodeUrlPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    id: NodeId,
    name: String,
    current_url: String,
    input: String,
    problem: Option<String>,
}

impl NodeUrlPage {
    async fn load(context: &AdminContext, id: &str) -> Result<Self, AppError> {
        let state = context.app.ports.current_state().await?;
        let node = id.parse().ok().and_then(|id| state.instance(NodeId(id))).filter(|node| node.is_active());
        let node = node.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
        Ok(Self {
            page: context.page_layout("Change the URL of a node")?,
            menu_path: PAGE_PATH,
            notice: PageNotice::None,
            id: node.id,
            name: node.name.clone(),
            current_url: node.site_url.clone(),
            input: node.site_url.clone(),
            problem: None,
        })
    }

    fn render_conflict(self) -> Result<Response, PageError> {
        let message = "Another administrator changed this URL in the meantime, so nothing was saved. Check the URL and change it again.";
        render_with_status(
            StatusCode::CONFLICT,
            &Self { notice: PageNotice::Error(message.to_owned()), ..self },
        )
    }
}

pub(crate) async fn show_form(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    render(&NodeUrlPage::load(&context, &id).await?)
}

pub(crate) async fn submit_form(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let input = form.text("url").unwrap_or("").trim().to_owned();
    let page = NodeUrlPage { input: input.clone(), ..NodeUrlPage::load(&context, &id).await? };
    let url = match input.parse::<SiteUrl>() {
        Ok(url) => url,
        Err(error) => {
            let page = NodeUrlPage { problem: Some(error.to_string()), ..page };
            return render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
        }
    };
    if form.text("seen") != Some(&page.current_url) {
        return page.render_conflict();
    }
    if form.text("confirmed") != Some("yes") {
        return render(&page);
    }
    let node = page.id;
    let seen = Some(page.current_url.as_str());
    let name = Some(context.staff.display_name.as_str());
    match nodes::set_site_url(&context.app.ports, context.staff.actor(), name, node, seen, url).await {
        Ok(()) => Ok(Redirect::to(&format!("{PAGE_PATH}?changed={node}")).into_response()),
        Err(error) if error.code == ErrorCode::ConditionFailed => {
            NodeUrlPage { input, ..NodeUrlPage::load(&context, &id).await? }.render_conflict()
        }
        Err(error) => Err(error.into()),
    }
}
