//! Reads a form that may contain files (`multipart/form-data`, RFC 7578) into an ordinary form. The value of a file is
//! its content in base64, so that pages which pass a form on also pass on its files.

use crate::admin;
use crate::extract::source::form_limit;
use crate::extract::{CsrfCheckedForm, RequestContext, read_limited};
use crate::page_error::PageError;
use axum::body::Body;
use axum::extract::{FromRequest, FromRequestParts as _, Multipart, Request};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::header;
use http::request::Parts;
use passquorum_domain::config::Logo;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::visitor::{FormData, csrf};

/// The form, its CSRF token checked.
pub(crate) struct MultipartForm(pub(crate) FormData);

impl FromRequest<App> for MultipartForm {
    type Rejection = PageError;

    async fn from_request(request: Request, app: &App) -> Result<Self, PageError> {
        let content_type =
            request.headers().get(header::CONTENT_TYPE).and_then(|content_type| content_type.to_str().ok());
        if !content_type.is_some_and(|content_type| content_type.starts_with("multipart/form-data")) {
            let CsrfCheckedForm(form) = CsrfCheckedForm::from_request(request, app).await?;
            return Ok(Self(form));
        }
        let (mut parts, body) = request.into_parts();
        let context = RequestContext::from_request_parts(&mut parts, app).await?;
        let bytes = read_limited(body, form_limit(&parts.uri)).await;
        let bytes = bytes.map_err(|error| error.with_message(too_large_message(&parts)))?;
        let form = read_multipart(Request::from_parts(parts, Body::from(bytes.to_vec())), app).await?;
        csrf::check(&app.ports, context.browser, form.text(csrf::TOKEN_FIELD))?;
        Ok(Self(form))
    }
}

/// The message for a file that exceeds the size limit of the whole form.
fn too_large_message(parts: &Parts) -> String {
    let content_length = parts
        .headers
        .get(header::CONTENT_LENGTH)
        .and_then(|length| length.to_str().ok()?.parse::<u64>().ok());
    let size_text = content_length.map_or_else(
        || "This file is too large".to_owned(),
        |bytes| format!("This file has {}.{} MB", bytes / 1_000_000, bytes / 100_000 % 10),
    );
    if parts.uri.path() == admin::BRANDING_PATH {
        format!("{size_text}. A logo may have at most {} KiB.", Logo::MAX_BYTES / 1024)
    } else {
        format!("{size_text}. This page accepts at most {} KiB.", form_limit(&parts.uri) / 1024)
    }
}

async fn read_multipart(request: Request, app: &App) -> Result<FormData, AppError> {
    let bad_form = |error: String| AppError::bad_input("The form arrived incomplete.").with_cause(error);
    let mut parts =
        Multipart::from_request(request, app).await.map_err(|error| bad_form(error.to_string()))?;
    let mut fields = Vec::new();
    let mut files = Vec::new();
    while let Some(field) = parts.next_field().await.map_err(|error| bad_form(error.to_string()))? {
        let name = field.name().unwrap_or_default().to_owned();
        let is_file = field.file_name().is_some();
        let content = field.bytes().await.map_err(|error| bad_form(error.to_string()))?;
        if is_file {
            files.push((name, STANDARD.encode(content)));
        } else {
            fields.push((
                name,
                String::from_utf8(content.into()).map_err(|error| bad_form(error.to_string()))?,
            ));
        }
    }
    // A newly chosen file replaces the one that the form carries. If none is chosen, the carried file stays.
    let uploads = files.into_iter().filter(|(_, content)| !content.is_empty());
    Ok(uploads.fold(FormData::from(fields), |form, (name, content)| form.with_field(&name, Some(content))))
}
