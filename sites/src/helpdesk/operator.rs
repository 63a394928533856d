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
    pub(super) visit: RequestContext,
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
        let visit = RequestContext::from_request_parts(parts, app).await?;
        let held = [SealedCookie::VerifiedCaller, SealedCookie::RevealedAnswers]
            .into_iter()
            .filter_map(|cookie| cookies::value(&visit.cookies, cookie.name()));
        let context = operator::OperatorContext {
            app: app.clone(),
            visitor: visit.visitor(),
            texts: visit.spoken.texts.clone(),
            staff: staff::signed_in(parts)?,
            proofs: held.map(str::to_owned).collect(),
        };
        Ok(Self { visit, context })
    }
}
