//! The administrator behind a request, and the configuration that they see.

use super::shortcuts::{self, HELPDESK_RESET_CHECKBOX, TEST_EMAIL_CHECKBOX};
use crate::extract::RequestContext;
use crate::page_error::PageError;
use crate::staff;
use crate::view::PageLayout;
use axum::extract::FromRequestParts;
use http::request::Parts;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::scripts::has_scripts_or_commands;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::approval_review;
use passquorum_sites_engine::staff::permission::AdminRights;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::StaffSession;
use std::sync::Arc;

/// The administrator and their request. Every handler behind the guard takes one.
pub(super) struct AdminContext {
    pub(super) app: App,
    pub(super) request: RequestContext,
    pub(super) staff: StaffSession,
    /// What they may do.
    pub(super) rights: AdminRights,
    /// The new revision, if this page follows a successful save.
    pub(super) saved_revision: Option<Revision>,
    /// The id of the box that the link to this page ticks.
    pub(super) preselected_checkbox: Option<&'static str>,
}

impl FromRequestParts<App> for AdminContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, PageError> {
        let request = RequestContext::from_request_parts(parts, app).await?;
        let staff = staff::extract_session(parts)?;
        let rights = staff::extract_rights(parts)?;
        let query = parts.uri.query().unwrap_or("");
        let saved_revision =
            query.strip_prefix("saved=").and_then(|number| number.parse().ok()).map(Revision);
        let preselected_checkbox = [HELPDESK_RESET_CHECKBOX, TEST_EMAIL_CHECKBOX]
            .into_iter()
            .find(|id| query.strip_prefix("tick=") == Some(id));
        Ok(Self { app: app.clone(), request, staff, rights, saved_revision, preselected_checkbox })
    }
}

fn unused_pages(config: &RealmConfig) -> Vec<&'static str> {
    let script_runs = (!has_scripts_or_commands(config)).then_some("/admin/scripts");
    let legacy_clients = config.general.mirror.is_none().then_some("/admin/directory");
    script_runs.into_iter().chain(legacy_clients).collect()
}

impl AdminContext {
    /// The shell of a page.
    pub(super) fn page_layout(&self, title: impl Into<String>) -> Result<PageLayout, AppError> {
        let title: String = title.into();
        let config = self.app.ports.local_config();
        let shortcuts = config.as_deref().map(|config| shortcuts::links(config, &self.rights));
        let page = PageLayout::new(&self.app, &self.request, Site::Admin, title)?;
        Ok(page
            .with_rights(self.rights.clone(), &super::SITE_MAP)
            .with_unused_pages(config.as_deref().map(unused_pages).unwrap_or_default())
            .with_waiting_approvals(approval_review::count_all(&self.app.ports, &self.staff))
            .with_shortcuts(shortcuts.unwrap_or_default()))
    }

    /// Reads the configuration linearizably.
    pub(super) async fn config(&self) -> Result<Arc<RealmConfig>, AppError> {
        self.app.ports.current_config().await
    }

    /// The configuration that a form was built from, or the present one if that is no longer kept. Inputs are named by
    /// their places in its lists.
    pub(super) async fn base_config(&self, form: &FormData) -> Result<Arc<RealmConfig>, AppError> {
        let state = self.app.ports.current_state().await?;
        let base = form.text("revision").and_then(|number| number.parse().ok()).map(Revision);
        let stored = base.filter(|base| state.config().is_some_and(|current| current.revision != *base));
        let stored = stored.and_then(|base| state.revision(base)).map(|stored| &stored.config);
        Ok(Arc::clone(stored.or(state.config()).ok_or(Rejection::NoRealm)?))
    }
}
