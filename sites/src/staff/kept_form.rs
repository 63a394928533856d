//! A form that waits in a page while its administrator signs in again.
//!
//! Invariants: it is sealed for one browser, administrator and path. It keeps its own CSRF token, which its handler checks.

use crate::extract::source::form_limit;
use crate::extract::{RequestContext, read_limited};
use axum::body::Body;
use axum::extract::Request;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::request::Parts;
use http::{HeaderValue, Uri, header};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::visitor::session::{StaffSession, decode_sealed, parse_unexpired};
use passquorum_sites_engine::visitor::{FormData, csrf};
use zeroize::Zeroizing;

/// The query of a request that brings a kept form, and the name of the field that holds it.
pub(super) const PARAMETER: &str = "kept-form";
const LIFETIME: Span = Span::minutes(15);

pub(super) struct KeptForm {
    uri: String,
    content_type: String,
    body: Zeroizing<Vec<u8>>,
}

impl KeptForm {
    pub(super) async fn read(parts: &Parts, body: Body) -> Result<Self, AppError> {
        let body = read_limited(body, form_limit(&parts.uri)).await?;
        let content_type = parts.headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok());
        Ok(Self { uri: parts.uri.to_string(), content_type: content_type.unwrap_or("").to_owned(), body })
    }

    pub(super) fn satisfies(&self, predicate: fn(&FormData) -> bool) -> bool {
        FormData::parse(&self.body).is_ok_and(|form| predicate(&form))
    }

    /// Drops a confirmation, so that whoever signs in sees the changes before they are saved.
    pub(super) fn seal(
        &self,
        ports: &Ports,
        context: &RequestContext,
        staff: &StaffSession,
    ) -> Result<String, AppError> {
        let fields: Vec<&[u8]> =
            self.body.split(|byte| *byte == b'&').filter(|field| !is_confirmation(field)).collect();
        let body = Zeroizing::new(fields.join(&b'&'));
        let head = (ports.now().plus(LIFETIME), (&self.uri, &self.content_type));
        let head = serde_json::to_vec(&head).map_err(AppError::internal)?;
        let plaintext = Zeroizing::new([head.as_slice(), body.as_slice()].join(&b'\n'));
        let Sealed(sealed) =
            ports.vault.seal(KeyPurpose::Session, &associated_data(context, staff), &plaintext)?;
        Ok(URL_SAFE_NO_PAD.encode(sealed.as_bytes()))
    }

    fn open(ports: &Ports, context: &RequestContext, staff: &StaffSession, sealed: &str) -> Option<Self> {
        let sealed = decode_sealed(sealed)?;
        let plaintext =
            ports.vault.open(KeyPurpose::Session, &associated_data(context, staff), &sealed).ok()?;
        let mut pieces = plaintext.splitn(2, |byte| *byte == b'\n');
        let (uri, content_type): (String, String) = parse_unexpired(pieces.next()?, ports.now())?;
        Some(Self { uri, content_type, body: Zeroizing::new(pieces.next()?.to_vec()) })
    }

    pub(super) fn into_request(self, mut parts: Parts) -> Result<Request, AppError> {
        parts.uri = Uri::try_from(self.uri).map_err(AppError::internal)?;
        let content_type = HeaderValue::try_from(self.content_type).map_err(AppError::internal)?;
        parts.headers.insert(header::CONTENT_TYPE, content_type);
        parts.headers.remove(header::CONTENT_LENGTH);
        Ok(Request::from_parts(parts, Body::from(self.body.to_vec())))
    }
}

/// Turns a request that brings a kept form into the original request. Any other stays as it is.
pub(super) async fn restore(
    ports: &Ports,
    context: &RequestContext,
    staff: &StaffSession,
    request: Request,
) -> Result<Request, AppError> {
    if request.uri().query() != Some(PARAMETER) {
        return Ok(request);
    }
    let (parts, body) = request.into_parts();
    // Base64 makes the form longer.
    let bytes = read_limited(body, 2 * form_limit(&parts.uri)).await?;
    let form = FormData::parse(&bytes)?;
    csrf::check(ports, context.browser, form.text(csrf::TOKEN_FIELD))?;
    KeptForm::open(ports, context, staff, form.text(PARAMETER).unwrap_or(""))
        .ok_or_else(|| AppError::new(ErrorCode::Unauthenticated).with_message(MessageKey("sign-in-stale")))?
        .into_request(parts)
}

fn is_confirmation(field: &[u8]) -> bool {
    FormData::parse(field).is_ok_and(|form| form.text("stage") == Some("confirmed"))
}

fn associated_data(context: &RequestContext, staff: &StaffSession) -> Vec<u8> {
    [PARAMETER.as_bytes(), context.browser.as_bytes(), &staff.subject.0, context.path.as_bytes()].concat()
}
