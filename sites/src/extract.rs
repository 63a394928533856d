//! The extractors of the handlers: the visit and the form. A form is limited in size and decoded strictly before any
//! handler sees it. Its CSRF token is checked too, unless the handler passes the form on to code that checks it.

pub mod computer;
pub(crate) mod cookies;
pub(crate) mod entry_point;
pub(crate) mod path_prefix;
pub mod source;
pub(crate) mod stored_cookies;
pub mod svg;
pub mod tab;

use crate::extract::computer::ComputerParams;
use crate::extract::entry_point::EntryPoint;
use crate::extract::path_prefix::PathPrefix;
use crate::extract::tab::BrowserTab;
use crate::page_error::PageError;
use axum::body::{Body, Bytes};
use axum::extract::{FromRequest, FromRequestParts, Request};
use http::request::Parts;
use http::{HeaderMap, header};
use http_body_util::BodyExt as _;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::RejectedForm;
use passquorum_sites_engine::locale::{Locale, MessageKey};
use passquorum_sites_engine::visitor::origin::VisitorOrigin;
use passquorum_sites_engine::visitor::session::BrowserId;
use passquorum_sites_engine::visitor::{FormData, Visitor, csrf};
use uuid::Uuid;
use zeroize::{Zeroize, Zeroizing};

/// One request's visitor.
#[derive(Debug, Clone)]
pub(crate) struct RequestContext {
    /// Names the request on error pages and in the log.
    pub(crate) request_id: Uuid,
    pub(crate) browser: BrowserId,
    /// The network source of the request.
    pub(crate) source: VisitorOrigin,
    /// Whether `source` is a proxy that the node does not trust.
    pub(crate) is_behind_proxy: bool,
    /// The host and port that the browser asked for. A visitor can forge them.
    pub(crate) host: Option<String>,
    /// The path prefix under which the browser asked. `path` lacks it.
    pub(crate) prefix: PathPrefix,
    /// The path, for the choice of a site's shell.
    pub(crate) path: String,
    pub(crate) is_post: bool,
    /// The request's headers with cookies.
    pub(crate) cookies: HeaderMap,
    /// The visitor's language and its texts.
    pub(crate) locale: Locale,
    /// The domain controller of the visitor's computer, from the URL.
    pub(crate) computer: ComputerParams,
    /// The task of this browser window, from the URL.
    pub(crate) tab: BrowserTab,
    /// What was wrong with the form that was sent from this page.
    pub(crate) rejected_form: Option<RejectedForm>,
}

impl RequestContext {
    /// The visitor, as the engine knows them.
    pub(crate) fn visitor(&self) -> Visitor {
        Visitor::new(self.request_id, self.browser, self.source)
            .behind_proxy(self.is_behind_proxy)
            .at_host(self.host.clone())
    }

    /// Whether the page is translated. The pages of the Admin site are not.
    pub(crate) fn is_translated(&self) -> bool {
        is_translated_path(&self.path)
    }

    /// An administrator's text, in the visitor's language if a translation exists.
    pub(crate) fn translate(&self, text: &str) -> String {
        self.locale.texts.translate_default(text)
    }

    /// Like [`Self::translate`], for a text that has its own translations.
    pub(crate) fn localize(&self, text: &str, texts: &Translations) -> String {
        self.locale.texts.translate_custom(text, texts)
    }

    /// The title on the pages of a workflow with this translated name. Both built-in registrations have the title of their tile.
    pub(crate) fn task_title(&self, name: String) -> String {
        let texts = &self.locale.texts;
        let is_registration =
            ["usual-register", "usual-profile"].into_iter().any(|key| texts.text(key) == name);
        if is_registration && !EntryPoint::from_path(&self.path).is_logon_screen() {
            texts.text("home-methods")
        } else {
            name
        }
    }

    /// The URL of this page, with only the query parameters for the controller and the task.
    pub(crate) fn page_url(&self) -> String {
        self.tab.append_to(format!("{}{}", self.path, self.computer.query_string()))
    }

    /// A link to this page. It is relative, so that no path from a visitor gets into a link.
    pub(crate) fn own_url(&self) -> String {
        // A helpdesk page that answers a POST cannot be loaded by GET.
        let is_posted =
            self.is_post && self.path.starts_with("/helpdesk/") && self.path != "/helpdesk/sign-in";
        if is_posted { "/helpdesk/".to_owned() } else { self.tab.append_to(self.computer.query_string()) }
    }
}

/// The query parameter for the language.
pub(crate) const LANGUAGE_PARAM: &str = "lang";

/// Whether the page at a path is translated.
pub(crate) fn is_translated_path(path: &str) -> bool {
    !["/admin", "/api/", "/static/"].iter().any(|prefix| path.starts_with(prefix))
}

impl<S: Sync> FromRequestParts<S> for RequestContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, PageError> {
        parts
            .extensions
            .get::<Self>()
            .cloned()
            .ok_or_else(|| AppError::internal("no visit: not wrapped").into())
    }
}

/// A form whose CSRF token matches its browser.
pub(crate) struct CsrfCheckedForm(pub(crate) FormData);

impl FromRequest<App> for CsrfCheckedForm {
    type Rejection = PageError;

    async fn from_request(request: Request, app: &App) -> Result<Self, PageError> {
        let (mut parts, body) = request.into_parts();
        let request_context = RequestContext::from_request_parts(&mut parts, app).await?;
        let CsrfUnchecked(form) = CsrfUnchecked::from_request(Request::from_parts(parts, body), app).await?;
        csrf::check(&app.ports, request_context.browser, form.text(csrf::TOKEN_FIELD))?;
        Ok(Self(form))
    }
}

/// A form whose CSRF token is not checked yet. The code that acts on the form must check it.
pub(crate) struct CsrfUnchecked<T>(pub(crate) T);

impl<S: Sync> FromRequest<S> for CsrfUnchecked<FormData> {
    type Rejection = PageError;

    async fn from_request(request: Request, _: &S) -> Result<Self, PageError> {
        let (parts, body) = request.into_parts();
        let is_form = parts
            .headers
            .get(header::CONTENT_TYPE)
            .and_then(|value| value.to_str().ok())
            .is_some_and(|content_type| {
                content_type.split(';').next().unwrap_or("").trim().eq_ignore_ascii_case(FORM_CONTENT_TYPE)
            });
        let bytes = read_limited(body, source::form_limit(&parts.uri)).await?;
        if !is_form {
            return Err(AppError::bad_input(MessageKey("bad-not-a-form")).into());
        }
        Ok(Self(FormData::parse(&bytes)?))
    }
}

const FORM_CONTENT_TYPE: &str = "application/x-www-form-urlencoded";

/// Reads the whole body, or fails if it is longer than `limit`.
pub(crate) async fn read_limited(mut body: Body, limit: usize) -> Result<Zeroizing<Vec<u8>>, AppError> {
    let mut bytes = Zeroizing::new(Vec::new());
    while let Some(frame) = body.frame().await {
        let frame =
            frame.map_err(|error| AppError::bad_input(MessageKey("bad-broken-off")).with_cause(error))?;
        let Ok(data) = frame.into_data() else { continue };
        if bytes.len() + data.len() > limit {
            return Err(AppError::new(ErrorCode::TooLarge));
        }
        append_zeroizing(&mut bytes, &data);
    }
    Ok(bytes)
}

/// Grows by moving to a new buffer and wiping the old one, where `extend` would leave copies behind.
fn append_zeroizing(bytes: &mut Zeroizing<Vec<u8>>, data: &Bytes) {
    if bytes.capacity() - bytes.len() < data.len() {
        let mut larger = Zeroizing::new(Vec::with_capacity((bytes.len() + data.len()) * 2));
        larger.extend_from_slice(bytes);
        bytes.zeroize();
        *bytes = larger;
    }
    bytes.extend_from_slice(data);
}
