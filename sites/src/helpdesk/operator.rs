//! The operator behind a request to the Helpdesk site, as handlers get them.

use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::staff;
use crate::view::PageLayout;
use axum::extract::FromRequestParts;
use http::request::Parts;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::{approval_review, operator};
use passquorum_sites_engine::locale::Message;
use passquorum_sites_engine::visitor::session::SealedCookie;
use std::ops::Deref;

/// An operator and their present request. Every handler behind the sign-in takes one.
pub(super) struct OperatorRequest {
    pub(super) request: RequestContext,
    context: operator::OperatorContext,
}

impl OperatorRequest {
    /// The shell of a page.
    pub(super) async fn page_layout(&self, title: impl Into<Message>) -> Result<PageLayout, AppError> {
        let waiting = approval_review::count_for_operator(&self.app.ports, &self.staff).await;
        Ok(PageLayout::new(&self.app, &self.request, Site::Helpdesk, title)?.with_waiting_approvals(waiting))
    }
}

impl Deref for OperatorRequest {
    type Target = operator::OperatorContext;

    fn deref(&self) -> &operator::OperatorContext {
        &self.context
    }
}

impl FromRequestParts<App> for OperatorRequest {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, PageError> {
        let request = RequestContext::from_request_parts(parts, app).await?;
        let proofs = [SealedCookie::VerifiedCaller, SealedCookie::RevealedAnswers]
            .into_iter()
            .filter_map(|cookie| cookies::get(&request.cookies, cookie.name()));
        let context = operator::OperatorContext {
            app: app.clone(),
            visitor: request.visitor(),
            texts: request.locale.texts.clone(),
            staff: staff::extract_session(parts)?,
            proofs: proofs.map(str::to_owned).collect(),
        };
        Ok(Self { request, context })
    }
}
