//! The page *Connected systems*: their list, and the check of one system.

use super::{SYSTEMS_PATH, systems};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_sites_engine::configuration::connected_systems::{
    check_connected_system, policies_using, target_name,
};

#[derive(Template)]
#[template(path = "admin/connected_systems.html")]
struct SystemListPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    systems: Vec<SystemRow>,
    system_lookup: Option<SystemLookup>,
}

struct SystemRow {
    name: String,
    label: String,
    target: String,
    policies: String,
    is_checked: bool,
}

/// The system and the user that were checked, with the result.
struct SystemLookup {
    system: Identifier,
    user: String,
    result: Result<String, String>,
}

async fn render_page(
    context: &AdminContext,
    status: StatusCode,
    system_lookup: Option<SystemLookup>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let systems = config.general.passwords.connected_systems.iter().map(|system| SystemRow {
        name: system.name.to_string(),
        label: system.label.clone(),
        target: target_name(&config, system).to_owned(),
        policies: policies_using(&config, &system.name).join(", "),
        is_checked: system_lookup.as_ref().is_some_and(|system_lookup| system_lookup.system == system.name),
    });
    let list = SystemListPage {
        page: context.page_layout("Connected systems")?,
        menu_path: SYSTEMS_PATH,
        notice: PageNotice::after_save(context.saved_revision),
        systems: systems.collect(),
        system_lookup,
    };
    render_with_status(status, &list)
}

pub(in crate::admin) async fn list_systems(context: AdminContext) -> Result<Response, PageError> {
    render_page(&context, StatusCode::OK, None).await
}

/// Checks a connected system, and the account of one user in it.
pub(in crate::admin) async fn check_system(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let system = systems::find_system(&config, form.text("system").unwrap_or(""))?;
    let user = form.text("user").unwrap_or("").trim();
    let (status, result) = match (!user.is_empty()).then(|| LoginName::parse(user)).transpose() {
        Ok(name) => {
            (StatusCode::OK, check_connected_system(&context.app, &config, system, name.as_ref()).await?)
        }
        Err(error) => (StatusCode::UNPROCESSABLE_ENTITY, Err(format!("User name: {error}."))),
    };
    let user = user.chars().take(LoginName::MAX_LEN).collect();
    render_page(&context, status, Some(SystemLookup { system: system.name.clone(), user, result })).await
}
