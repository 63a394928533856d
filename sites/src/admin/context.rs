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
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::staff::permission::AdminRights;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::StaffSession;
use std::sync::Arc;

/// The administrator and their request. Every handler behind the guard takes one.
pub(super) struct AdminContext {
    pub(super) app: App,
    pub(super) visit: RequestContext,
    pub(super) staff: StaffSession,
    /// What they may do.
    pub(super) rights: AdminRights,
    /// The new revision, if this page follows a successful save.
    pub(super) saved: Option<Revision>,
    /// The id of the box that the link to this page ticks.
    pub(super) ticked: Option<&'static str>,
}

impl FromRequestParts<App> for AdminContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, PageError> {
        let visit = RequestContext::from_request_parts(parts, app).await?;
        let staff = staff::signed_in(parts)?;
        let rights = staff::rights(parts)?;
        let query = parts.uri.query().unwrap_or("");
        let saved = query.strip_prefix("saved=").and_then(|number| number.parse().ok()).map(Revision);
        let ticked = [HELPDESK_RESET_CHECKBOX, TEST_EMAIL_CHECKBOX]
            .into_iter()
            .find(|id| query.strip_prefix("tick=") == Some(id));
        Ok(Self { app: app.clone(), visit, staff, rights, saved, ticked })
    }
}

impl AdminContext {
    /// The shell of a page.
    pub(super) fn page(&self, title: impl Into<String>) -> Result<PageLayout, AppError> {
        let title: String = title.into();
        let shortcuts = self.app.ports.local_config().map(|config| shortcuts::of(&config, &self.rights));
        let page = PageLayout::new(&self.app, &self.visit, Site::Admin, title)?;
        Ok(page
            .for_rights(self.rights.clone(), &super::SITE_MAP)
            .with_shortcuts(shortcuts.unwrap_or_default()))
    }

    /// Reads the configuration linearizably.
    pub(super) async fn config(&self) -> Result<Arc<RealmConfig>, AppError> {
        self.app.ports.current_config().await
    }

    /// The configuration that a form was built from, or the present one if that is no longer kept. Inputs are named by
    /// their places in its lists.
    pub(super) async fn seen(&self, form: &FormData) -> Result<Arc<RealmConfig>, AppError> {
        let state = self.app.ports.current().await?;
        let base = form.text("revision").and_then(|number| number.parse().ok()).map(Revision);
        let kept = base.filter(|base| state.config().is_some_and(|present| present.revision != *base));
        let kept = kept.and_then(|base| state.revision(base)).map(|kept| &kept.config);
        Ok(Arc::clone(kept.or(state.config()).ok_or(Rejection::NoRealm)?))
    }
}
