//! The page on which a member of staff passes a second factor, or a passkey alone, and the one with their new recovery codes.

use super::session_start::{clear_sign_in, onward_path, replace_session, start_session};
use super::{request_site, sign_in_path, with_cookie};
use crate::extract::{CsrfCheckedForm, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::issuer_link::CallbackTarget;
use crate::view::{PageLayout, form_status, render, render_with_status, see_other, see_other_static};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use http::HeaderValue;

use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::staff::sign_in::{
    FactorOutcome, FactorPage, OTHER_FACTOR, PendingSignIn, SignInContext,
};
use passquorum_sites_engine::visitor::session::{SealedCookie, StaffSession};
use passquorum_sites_engine::visitor::step_form::{StepButton, StepForm};

#[derive(Template)]
#[template(path = "admin/sign_in_factor.html")]
struct SignInFactorPage {
    page: PageLayout,
    action: &'static str,
    user_name: String,
    is_second: bool,
    form: StepForm,

    problems: FieldErrors,
}

#[derive(Template)]
#[template(path = "admin/recovery_codes.html")]
struct RecoveryCodesPage {
    page: PageLayout,
    form: StepForm,
    problems: FieldErrors,
    onward: String,
}

pub(super) fn sign_in_context<'a>(app: &'a App, request: &RequestContext) -> SignInContext<'a> {
    SignInContext { app, visitor: request.visitor(), texts: request.locale.texts.clone() }
}

/// Redirects to the first factor that the user has, or to their enrolment.
pub(super) async fn redirect_to_factor(
    app: &App,
    request: &RequestContext,
    pending: PendingSignIn,
) -> Result<Response, PageError> {
    let site = pending.site();
    let setup = cookies::get(&request.cookies, SealedCookie::Setup.name());
    let pending = sign_in_context(app, request)
        .begin(pending, setup)
        .await
        .map_err(|error| with_retry_link(site, error))?;
    Ok(see_other_static(factor_path(site), Some(pending_cookie(app, request, &pending)?)))
}

pub(crate) async fn show_form(
    State(app): State<App>,
    request: RequestContext,
) -> Result<Response, PageError> {
    render_form(&app, &request, &open_pending(&app, &request)?, FieldErrors::default()).await
}

pub(crate) async fn submit_form(
    State(app): State<App>,
    request: RequestContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let site = request_site(&request);
    let pending = open_pending(&app, &request)?;
    let result = app.with_fixed_timing(sign_in_context(&app, &request).submit(pending, &form)).await;
    match result.map_err(|error| with_retry_link(site, error))? {
        FactorOutcome::Session(session) => Ok(start_session(&app, &request, site, session).await),
        FactorOutcome::SessionWithCodes(session) => {
            let cookie = replace_session(&app, &request, site, session).await;
            Ok(see_other_static(codes_path(site), Some(cookie)))
        }
        FactorOutcome::Next(pending) => {
            Ok(see_other_static(factor_path(site), Some(pending_cookie(&app, &request, &pending)?)))
        }
        FactorOutcome::Rejected(pending, problems) => Ok(with_cookie(
            render_form(&app, &request, &pending, problems).await?,
            pending_cookie(&app, &request, &pending)?,
        )),
    }
}

/// The codes derive from the cookie of the sign-in. This page clears it, so it shows them once.
pub(crate) async fn show_codes(
    State(app): State<App>,
    Extension(staff): Extension<StaffSession>,
    request: RequestContext,
) -> Result<Response, PageError> {
    let site = staff.site;
    let onward = onward_path(&request, site).to_owned();
    let Ok(pending) = open_pending(&app, &request) else { return Ok(see_other(&onward, None)) };
    let form = sign_in_context(&app, &request)
        .build_codes_form(&pending, &staff)
        .await
        .map_err(|error| error.with_retry_path(codes_path(site)))?;
    let Some(form) = form else { return Ok(see_other(&onward, None)) };
    let page = PageLayout::new(&app, &request, site, MessageKey("new-codes-title"))?;
    let response = render(&RecoveryCodesPage { page, form, problems: FieldErrors::default(), onward })?;
    Ok(clear_sign_in(&request, site, response))
}

async fn render_form(
    app: &App,
    request: &RequestContext,
    pending: &PendingSignIn,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let site = pending.site();
    let FactorPage { name, is_second_factor, mut form, other_factors } = sign_in_context(app, request)
        .build_page(pending)
        .await
        .map_err(|error| with_retry_link(site, error))?;
    CallbackTarget { action: factor_path(site).to_owned(), marker: String::new() }
        .rewrite_issuer_link(app, request, &mut form);
    form.buttons.extend(other_factors.into_iter().map(|(factor, label)| StepButton {
        value: Some(factor.to_string()),
        ..StepButton::new(OTHER_FACTOR, label)
    }));
    let page = PageLayout::new(app, request, site, MessageKey("sign-in"))?;
    let status = form_status(&problems);
    render_with_status(
        status,
        &SignInFactorPage {
            page,
            action: factor_path(site),
            user_name: name,
            is_second: is_second_factor,
            form,

            problems,
        },
    )
}

fn open_pending(app: &App, request: &RequestContext) -> Result<PendingSignIn, AppError> {
    let site = request_site(request);
    PendingSignIn::open(
        &app.ports,
        request.browser,
        cookies::pending_sign_in(&request.cookies).unwrap_or(""),
        site,
    )
    .map_err(|error| error.with_retry_path(sign_in_path(site)))
}

fn pending_cookie(
    app: &App,
    request: &RequestContext,
    pending: &PendingSignIn,
) -> Result<HeaderValue, AppError> {
    Ok(cookies::set_sealed(SealedCookie::SignIn, pending.seal(&app.ports, request.browser)?))
}

/// Offers this page again, unless the failure has ended the sign-in.
fn with_retry_link(site: Site, error: AppError) -> AppError {
    let has_ended =
        matches!(error.code, ErrorCode::SessionExpired | ErrorCode::Forbidden | ErrorCode::Locked);
    error.with_retry_path(if has_ended { sign_in_path(site) } else { factor_path(site) })
}

fn factor_path(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/sign-in/factor",
        Site::Admin | Site::SelfService => "/admin/sign-in/factor",
    }
}

fn codes_path(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/recovery-codes",
        Site::Admin | Site::SelfService => "/admin/recovery-codes",
    }
}
