//! The page that lists who else can take served accounts over in their directories.

use super::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_sites_engine::app::rights_audit::RightsAudit;
use passquorum_sites_engine::directory_check::{self, COLUMNS, cells, notes};
use std::sync::Arc;

pub(super) use passquorum_sites_engine::configuration::attack_paths::table::RIGHTS_PAGE as PAGE_PATH;

#[derive(Template)]
#[template(path = "admin/directory_rights.html")]
struct RightsPage {
    page: PageLayout,
    menu_path: &'static str,
    audit: Arc<RightsAudit>,
}

pub(super) async fn show_rights(context: AdminContext) -> Result<Response, PageError> {
    let audit = directory_check::audit_rights(&context.app).await?;
    render(&RightsPage { page: context.page_layout("Who else can reset")?, menu_path: PAGE_PATH, audit })
}
