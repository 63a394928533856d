//! The administrator behind a request, and the configuration that they see.

use super::shortcuts::{self, HELPDESK_RESETS, TEST_MAIL};
use crate::extract::Visit;
use crate::page_error::PageError;
use crate::staff;
use crate::view::Page;
use axum::extract::FromRequestParts;
use http::request::Parts;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::staff::permission::Rights;
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::session::Staff;
use std::sync::Arc;

/// The administrator and their request. Every handler behind the guard takes one.
pub(super) struct AdminContext {
    pub(super) app: App,
    pub(super) visit: Visit,
    pub(super) staff: Staff,
    /// What they may do.
    pub(super) rights: Rights,
    /// The new revision, if this page follows a successful save.
    pub(super) saved: Option<Revision>,
    /// The id of the box that the link to this page ticks.
    pub(super) ticked: Option<&'static str>,
}

impl FromRequestParts<App> for AdminContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, PageError> {
        let visit = Visit::from_request_parts(parts, app).await?;
        let staff = staff::signed_in(parts)?;
        let rights = staff::rights(parts)?;
        let query = parts.uri.query().unwrap_or("");
        let saved = query.strip_prefix("saved=").and_then(|number| number.parse().ok()).map(Revision);
        let ticked =
            [HELPDESK_RESETS, TEST_MAIL].into_iter().find(|id| query.strip_prefix("tick=") == Some(id));
        Ok(Self { app: app.clone(), visit, staff, rights, saved, ticked })
    }
}

impl AdminContext {
    /// The shell of a page.
    pub(super) fn page(&self, title: impl Into<String>) -> Result<Page, Failure> {
        let title: String = title.into();
        let shortcuts = self.app.ports.local_config().map(|config| shortcuts::of(&config, &self.rights));
        let page = Page::new(&self.app, &self.visit, Site::Admin, title)?;
        Ok(page.for_rights(self.rights.clone(), &super::MAP).with_shortcuts(shortcuts.unwrap_or_default()))
    }

    /// Reads the configuration linearizably.
    pub(super) async fn config(&self) -> Result<Arc<RealmConfig>, Failure> {
        self.app.ports.current_config().await
    }

    /// The configuration that a form was built from, or the present one if that is no longer kept. Inputs are named by
    /// their places in its lists.
    pub(super) async fn seen(&self, form: &Form) -> Result<Arc<RealmConfig>, Failure> {
        let state = self.app.ports.current().await?;
        let base = form.text("revision").and_then(|number| number.parse().ok()).map(Revision);
        let kept = base.filter(|base| state.config().is_some_and(|present| present.revision != *base));
        let kept = kept.and_then(|base| state.revision(base)).map(|kept| &kept.config);
        Ok(Arc::clone(kept.or(state.config()).ok_or(Rejection::NoRealm)?))
    }
}
