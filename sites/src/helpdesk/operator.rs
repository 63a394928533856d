//! The operator behind a request to the Helpdesk site, as handlers get them.

use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::staff;
use axum::extract::FromRequestParts;
use http::request::Parts;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::helpdesk::operator;
use passquorum_sites_engine::visitor::session::SealedCookie;
use std::ops::Deref;

/// An operator and their present request. Every handler behind the sign-in takes one.
pub(super) struct OperatorRequest {
    pub(super) request: RequestContext,
    context: operator::OperatorContext,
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
