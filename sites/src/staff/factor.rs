//! The page on which a member of staff passes a second factor, or a passkey alone.

use super::session_start::enter;
use super::{sign_in_path, site_of, with_cookie};
use crate::extract::{CsrfCheckedForm, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::issuer_link::CallbackTarget;
use crate::view::{PageLayout, go, render_as, status_with};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use http::HeaderValue;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::staff::sign_in::{FactorOutcome, FactorPage, PendingSignIn, SignInContext};
use passquorum_sites_engine::visitor::session::SealedCookie;
use passquorum_sites_engine::visitor::step_form::StepForm;

#[derive(Template)]
#[template(path = "admin/sign_in_factor.html")]
struct SignInFactorPage {
    page: PageLayout,
    action: &'static str,
    user_name: String,
    is_second: bool,
    form: StepForm,
    others: Vec<(Factor, String)>,
    problems: FieldErrors,
}

pub(super) fn signing_in<'a>(app: &'a App, visit: &RequestContext) -> SignInContext<'a> {
    SignInContext { app, visitor: visit.visitor(), texts: visit.spoken.texts.clone() }
}

/// Redirects to the first factor that the user has, or to their enrolment.
pub(super) async fn begin(
    app: &App,
    visit: &RequestContext,
    pending: PendingSignIn,
) -> Result<Response, PageError> {
    let site = pending.site();
    let setup = cookies::value(&visit.cookies, SealedCookie::Setup.name());
    let pending =
        signing_in(app, visit).begin(pending, setup).await.map_err(|failure| again(site, failure))?;
    Ok(go(path(site), Some(cookie(app, visit, &pending)?)))
}

pub(crate) async fn show(State(app): State<App>, visit: RequestContext) -> Result<Response, PageError> {
    draw(&app, &visit, &pending(&app, &visit)?, FieldErrors::default()).await
}

pub(crate) async fn submit(
    State(app): State<App>,
    visit: RequestContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let site = site_of(&visit);
    let pending = pending(&app, &visit)?;
    let answer = app.with_fixed_timing(signing_in(&app, &visit).submit(pending, &form)).await;
    match answer.map_err(|failure| again(site, failure))? {
        FactorOutcome::Session(session) => Ok(enter(&app, &visit, site, session).await),
        FactorOutcome::Next(pending) => Ok(go(path(site), Some(cookie(&app, &visit, &pending)?))),
        FactorOutcome::Rejected(pending, problems) => {
            Ok(with_cookie(draw(&app, &visit, &pending, problems).await?, cookie(&app, &visit, &pending)?))
        }
    }
}

async fn draw(
    app: &App,
    visit: &RequestContext,
    pending: &PendingSignIn,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let site = pending.site();
    let FactorPage { name, is_second, mut form, others } =
        signing_in(app, visit).page(pending).await.map_err(|failure| again(site, failure))?;
    CallbackTarget { action: path(site).to_owned(), marker: String::new() }.lead_back(app, visit, &mut form);
    let page = PageLayout::new(app, visit, site, MessageKey("sign-in"))?;
    let status = status_with(&problems);
    render_as(
        status,
        &SignInFactorPage { page, action: path(site), user_name: name, is_second, form, others, problems },
    )
}

fn pending(app: &App, visit: &RequestContext) -> Result<PendingSignIn, AppError> {
    let site = site_of(visit);
    PendingSignIn::open(&app.ports, visit.browser, cookies::pending(&visit.cookies).unwrap_or(""), site)
        .map_err(|failure| failure.again(sign_in_path(site)))
}

fn cookie(app: &App, visit: &RequestContext, pending: &PendingSignIn) -> Result<HeaderValue, AppError> {
    Ok(cookies::set_sealed(SealedCookie::SignIn, pending.seal(&app.ports, visit.browser)?))
}

/// Offers this page again, unless the failure has ended the sign-in.
fn again(site: Site, failure: AppError) -> AppError {
    let is_over =
        matches!(failure.code, ErrorCode::SessionExpired | ErrorCode::Forbidden | ErrorCode::Locked);
    failure.again(if is_over { sign_in_path(site) } else { path(site) })
}

fn path(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "/helpdesk/sign-in/factor",
        Site::Admin | Site::SelfService => "/admin/sign-in/factor",
    }
}
