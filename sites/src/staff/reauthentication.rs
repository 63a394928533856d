//! Asks an administrator to sign in again before a change.

use super::kept_form::{self, KeptForm};
use super::{StaffRoute, sign_in_path, with_cookie};
use crate::extract::{RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status, see_other_static};
use askama::Template;
use axum::extract::Request;
use axum::response::Response;
use http::{Method, StatusCode};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::staff::permission::{AdminRights, Permission};
use passquorum_sites_engine::visitor::session::StaffSession;
use std::ops::ControlFlow;

#[derive(Template)]
#[template(path = "admin/sign_in_again.html")]
struct SignInAgainPage {
    page: PageLayout,
    action: String,
    hidden_fields: Vec<(&'static str, String)>,
    code: &'static str,
}

/// Passes the request on, or answers it if the user's proof is too old.
pub(super) async fn require_fresh_proof(
    app: &App,
    context: &RequestContext,
    staff: &StaffSession,
    rights: &AdminRights,
    route: &StaffRoute,
    request: Request,
) -> Result<ControlFlow<Response, Request>, PageError> {
    if route.method == Method::GET {
        // The page that reports a saved change must not turn into the sign-in page.
        let is_report = request.uri().query().is_some_and(|query| query.starts_with("saved="));
        // A role that may only see the settings cannot send the page's form.
        let can_submit = rights.is_full() || route.permission != Some(Permission::ViewSettings);
        let redirect = redirect_if_stale(app, context, staff).filter(|_| can_submit && !is_report);
        return Ok(redirect.map_or(ControlFlow::Continue(request), ControlFlow::Break));
    }
    let ports = &app.ports;
    let request = kept_form::restore(ports, context, staff, request).await?;
    if staff.is_fresh(ports, max_proof_age(app)) {
        return Ok(ControlFlow::Continue(request));
    }
    let (parts, body) = request.into_parts();
    let form = KeptForm::read(&parts, body).await?;
    if route.is_harmless.is_some_and(|is_harmless| form.satisfies(is_harmless)) {
        return Ok(ControlFlow::Continue(form.into_request(parts)?));
    }
    let note = format!("{} {}, by {}: no recent sign-in", route.method, route.path, staff.display_name);
    ports
        .record_audit(staff.actor(), AuditEvent::AccessRefused(staff.site), Some(staff.subject), &note)
        .await?;
    let page = SignInAgainPage {
        page: PageLayout::new(app, context, staff.site, MessageKey("sign-in"))?,
        action: format!("{}?{}", context.path, kept_form::PARAMETER),
        hidden_fields: vec![(kept_form::PARAMETER, form.seal(ports, context, staff)?)],
        code: ErrorCode::Unauthenticated.as_str(),
    };
    let response = render_with_status(StatusCode::UNAUTHORIZED, &page)?;
    // The new tab must not show the same form with its old values.
    Ok(ControlFlow::Break(cookies::set_return_path("/admin/").into_iter().fold(response, with_cookie)))
}

/// Leads to the sign-in and back, unless half of the time is left for filling in a form that needs a fresh proof.
pub(crate) fn redirect_if_stale(
    app: &App,
    request: &RequestContext,
    staff: &StaffSession,
) -> Option<Response> {
    let is_fresh = staff.is_fresh(&app.ports, Span(max_proof_age(app).0 / 2));
    (!is_fresh).then(|| see_other_static(sign_in_path(staff.site), cookies::set_return_path(&request.path)))
}

fn max_proof_age(app: &App) -> Span {
    app.ports.local_config().map_or(Span(0), |config| config.general.factors.staff.fresh_for)
}
