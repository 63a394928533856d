//! The sign-in by a browser's Kerberos ticket (RFC 4559). A browser without a ticket shows the sign-in page with the other ways.

use super::sign_in_page::SignInPage;
use super::{admitted, sign_in_path, site_of};
use crate::extract::RequestContext;
use crate::page_error::PageError;
use crate::view::render_as;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::staff::sign_in::kerberos;

const AUTH_SCHEME: &str = "Negotiate";

pub(crate) async fn sign_in(
    State(app): State<App>,
    visit: RequestContext,
    headers: HeaderMap,
) -> Result<Response, PageError> {
    let site = site_of(&visit);
    if app.ports.local_config().is_none_or(|config| config.general.factors.staff.kerberos.is_empty()) {
        return Err(AppError::new(ErrorCode::NotFound).into());
    }
    let page = |status, message: MessageKey| {
        let mut problems = FieldErrors::default();
        problems.add("", message);
        render_as(status, &SignInPage::new(&app, &visit, site, "", problems)?)
    };
    let Some(token) = token(&headers) else {
        let mut response = page(StatusCode::UNAUTHORIZED, MessageKey("sign-in-no-ticket"))?;
        response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static(AUTH_SCHEME));
        return Ok(response);
    };
    match app.with_fixed_timing(kerberos::sign_in(&app.ports, site, token, visit.source)).await {
        Ok(admission) => admitted(&app, &visit, admission).await,
        // Another 401 would make the browser try again, or ask for a password.
        Err(failure) if failure.code == ErrorCode::WrongCredentials => {
            failure.log(visit.request);
            page(StatusCode::FORBIDDEN, MessageKey("sign-in-ticket-refused"))
        }
        Err(failure) => Err(failure.again(sign_in_path(site)).into()),
    }
}

fn token(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case(AUTH_SCHEME).then(|| token.trim())
}
