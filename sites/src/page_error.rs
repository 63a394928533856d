//! Turns failures into responses with an HTTP status.
//!
//! A [`AppError`] that a handler returns becomes an empty response with the failure in its extensions. The wrapper in
//! `headers` then renders the page, since it knows the request id and the site.

use axum::response::{IntoResponse, Response};
use http::StatusCode;
use passquorum_sites_engine::error::AppError;

/// A failure that a handler returns.
#[derive(Debug)]
pub(crate) struct PageError(pub(crate) AppError);

impl<E: Into<AppError>> From<E> for PageError {
    fn from(error: E) -> Self {
        Self(error.into())
    }
}

impl IntoResponse for PageError {
    fn into_response(self) -> Response {
        let Self(error) = self;
        let mut response = status_code(&error).into_response();
        response.extensions_mut().insert(error);
        response
    }
}

/// The HTTP status of a failure.
pub(crate) fn status_code(error: &AppError) -> StatusCode {
    StatusCode::from_u16(error.http_status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}
