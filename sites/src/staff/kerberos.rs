//! The sign-in by a browser's Kerberos ticket (RFC 4559). A browser without a ticket shows the sign-in page with the other ways.

use super::sign_in_page::SignInPage;
use super::{continue_sign_in, request_site, sign_in_path};
use crate::extract::RequestContext;
use crate::page_error::PageError;
use crate::view::render_with_status;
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
    request: RequestContext,
    headers: HeaderMap,
) -> Result<Response, PageError> {
    let site = request_site(&request);
    if app.ports.local_config().is_none_or(|config| config.general.factors.staff.kerberos.is_empty()) {
        return Err(AppError::new(ErrorCode::NotFound).into());
    }
    let error_page = |status, message: MessageKey| {
        let mut problems = FieldErrors::default();
        problems.add("", message);
        render_with_status(status, &SignInPage::new(&app, &request, site, "", problems)?)
    };
    let Some(token) = negotiate_token(&headers) else {
        let mut response = error_page(StatusCode::UNAUTHORIZED, MessageKey("sign-in-no-ticket"))?;
        response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static(AUTH_SCHEME));
        return Ok(response);
    };
    match app.with_fixed_timing(kerberos::sign_in(&app.ports, site, token, request.source)).await {
        Ok(decision) => continue_sign_in(&app, &request, decision).await,
        // Another 401 would make the browser try again, or ask for a password.
        Err(error) if error.code == ErrorCode::WrongCredentials => {
            error.log(request.request_id);
            error_page(StatusCode::FORBIDDEN, MessageKey("sign-in-ticket-refused"))
        }
        Err(error) => Err(error.with_retry_path(sign_in_path(site)).into()),
    }
}

fn negotiate_token(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case(AUTH_SCHEME).then(|| token.trim())
}
