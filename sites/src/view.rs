//! From templates to responses: the shell that all pages share, field messages, and the page for a failure.

pub mod branding;
pub mod command_text;
pub(crate) mod flash;
mod fragments;
mod input_attributes;
pub(crate) mod issuer_link;
pub(crate) mod navigation;
pub(crate) mod qr_code;
pub(crate) mod user_search;

use crate::extract::entry_point::EntryPoint;
use crate::extract::{LANGUAGE_PARAM, RequestContext, cookies};
use crate::page_error::{self, PageError};
use crate::static_files;
use crate::view::branding::BrandingView;
use crate::view::navigation::{MenuSection, ShortcutLink, SiteMap};
use askama::Template;
use axum::Extension;
use axum::response::{Html, IntoResponse, Response};
use http::{HeaderValue, Method, StatusCode, header};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::{Locales, Message, MessageArg, MessageKey, Texts, text};
use passquorum_sites_engine::staff::permission::AdminRights;
use passquorum_sites_engine::visitor::csrf;

/// Makes a link to the start page end the task.
pub(crate) const CANCEL_PARAM: &str = "cancel";

/// What the shell of a page shows; every page template has it as its field `page`.
pub(crate) struct PageLayout {
    pub(crate) site: Site,
    entry_point: EntryPoint,
    /// Set on the pages of a task in a browser, its error pages included.
    cancel_url: Option<String>,
    pub(crate) title: String,
    pub(crate) organisation: String,
    pub(crate) branding: BrandingView,
    /// Whether one logon name can belong to two accounts.
    pub(crate) has_several_domains: bool,
    pub(crate) node: String,
    /// The id of the node, which shows which node behind a load balancer served the page.
    pub(crate) node_id: NodeId,
    /// The CSRF token for the page's forms.
    pub(crate) csrf: String,
    /// Who is signed in, on the sites where people sign in.
    pub(crate) signed_in: Option<String>,
    /// None if the page is not translated.
    pub(crate) languages: Option<LanguageChoice>,
    texts: Texts,
    /// What the browser loads on reload and *Back*, if the page answers a form.
    pub(crate) reload_url: Option<String>,
    /// Set if the page is a preview, on which nothing can be submitted.
    pub(crate) preview: Option<PreviewBar>,
    /// The user's rights on the Admin site.
    pub(crate) rights: AdminRights,
    /// The other pages of that site.
    site_map: Option<&'static SiteMap>,
    shortcuts: Vec<ShortcutLink>,
    /// The pages that the menu shows only while they are open.
    unused_pages: Vec<&'static str>,
    /// How many requests wait for the signed-in user's approval.
    pub(crate) waiting_approvals: usize,
}

/// The languages that the visitor may choose.
pub(crate) struct LanguageChoice {
    locales: Locales,
    /// The URL of this page, up to the tag of a language.
    url: String,
}

impl LanguageChoice {
    fn new(locales: Locales, url: &str) -> Self {
        let separator = if url.contains('?') { '&' } else { '?' };
        Self { locales, url: format!("{url}{separator}{LANGUAGE_PARAM}=") }
    }
}

/// The bar above a previewed page: its number among the pages, and the form that leads to the others.
pub(crate) struct PreviewBar {
    pub(crate) action: String,
    pub(crate) csrf: String,
    /// The hidden fields that each button sends.
    pub(crate) hidden_fields: Vec<(String, String)>,
    pub(crate) number: usize,
    pub(crate) total: usize,
    /// The value of the button for the previous page, if any.
    pub(crate) previous: Option<String>,
    /// The value of the button for the next page, if any.
    pub(crate) next: Option<String>,
}

impl PageLayout {
    /// Turns the page into a preview under this bar.
    pub(crate) fn with_preview(self, preview: PreviewBar) -> Self {
        Self { preview: Some(preview), ..self }
    }

    /// The shell of a page for this visit.
    pub(crate) fn new(
        app: &App,
        request: &RequestContext,
        site: Site,
        title: impl Into<Message>,
    ) -> Result<Self, AppError> {
        let csrf = csrf::token(&app.ports, request.browser)?;
        Ok(Self::with_token(app, request, site, title, csrf))
    }

    /// The shell of a page without forms: a node that does not hold the realm key can show it too.
    pub(crate) fn without_forms(
        app: &App,
        request: &RequestContext,
        site: Site,
        title: impl Into<Message>,
    ) -> Self {
        Self::with_token(app, request, site, title, String::new())
    }

    /// The shell of a page whose forms carry this token.
    pub(crate) fn with_token(
        app: &App,
        request: &RequestContext,
        site: Site,
        title: impl Into<Message>,
        csrf: String,
    ) -> Self {
        let texts = request.locale.texts.clone();
        let texts = if site == Site::SelfService { texts } else { texts.for_staff() };
        let title = texts.format(&title.into());
        let signed_in = (site != Site::SelfService)
            .then(|| cookies::staff_session(&app.ports, request.browser, &request.cookies, site))
            .flatten()
            .map(|staff| app.ports.personal_data().display_name(&staff.display_name).into_owned());
        let organisation = app.ports.organisation();
        let branding = BrandingView::from_config(app.ports.local_config().as_deref());
        let node = app.settings.node_name.clone();
        let node_id = app.ports.consensus.node_id();
        let entry_point = EntryPoint::from_path(&request.path);
        let languages =
            request.is_translated().then(|| LanguageChoice::new(app.locales(), &request.own_url()));
        let is_in_task = request.path == EntryPoint::Browser.step_path()
            && cookies::sealed_run(&request.cookies).is_some()
            && !request.tab.is_replaced(&request.cookies);
        let cancel_url =
            is_in_task.then(|| request.tab.append_to(format!("{}?{CANCEL_PARAM}", entry_point.home_path())));
        Self {
            site,
            entry_point,
            cancel_url,
            title,
            organisation,
            branding,
            has_several_domains: app.ports.local_config().is_some_and(|config| config.has_several_domains()),
            node,
            node_id,
            csrf,
            signed_in,
            languages,
            texts,
            reload_url: None,
            preview: None,
            rights: AdminRights::default(),
            site_map: None,
            shortcuts: Vec::new(),
            unused_pages: Vec::new(),
            waiting_approvals: 0,
        }
    }

    /// The link to the start page. It ends this page's task, which *Back* would reopen for the next person.
    pub(crate) fn leave_url(&self) -> &str {
        self.cancel_url.as_deref().unwrap_or(self.home_path())
    }

    /// The same page for a user with these rights on a site.
    pub(crate) fn with_rights(self, rights: AdminRights, site_map: &'static SiteMap) -> Self {
        Self { rights, site_map: Some(site_map), ..self }
    }

    pub(crate) fn with_reload_url(self, url: String) -> Self {
        let languages = self.languages.map(|choice| LanguageChoice::new(choice.locales, &url));
        Self { reload_url: Some(url), languages, ..self }
    }

    /// Adds those shortcuts that the user may follow.
    pub(crate) fn with_shortcuts(mut self, shortcuts: Vec<ShortcutLink>) -> Self {
        self.shortcuts = shortcuts.into_iter().filter(|shortcut| self.can_open(&shortcut.url)).collect();
        self
    }

    pub(crate) fn with_unused_pages(self, unused_pages: Vec<&'static str>) -> Self {
        Self { unused_pages, ..self }
    }

    pub(crate) fn with_waiting_approvals(self, waiting_approvals: usize) -> Self {
        Self { waiting_approvals, ..self }
    }

    pub(crate) fn shortcut_groups(&self) -> Vec<&[ShortcutLink]> {
        self.shortcuts.chunk_by(|previous, next| previous.group == next.group).collect()
    }

    /// The sections of the menu, each with the pages that the user may open.
    pub(crate) fn menu(
        &self,
        open_path: &str,
    ) -> Vec<(&'static MenuSection, Vec<(&'static str, &'static str)>)> {
        let is_listed = |path: &'static str| {
            self.can_open(path) && (path == open_path || !self.unused_pages.contains(&path))
        };
        let permitted_pages = |section: &'static MenuSection| {
            (section, section.pages.iter().copied().filter(|&(path, _)| is_listed(path)).collect())
        };
        self.site_map.into_iter().flat_map(|site_map| site_map.sections).map(permitted_pages).collect()
    }

    /// Whether the user may open a URL of the Admin site.
    pub(crate) fn can_open(&self, url: impl AsRef<str>) -> bool {
        self.is_permitted(&Method::GET, url.as_ref())
    }

    /// Whether the user may post a form to a URL of the Admin site.
    pub(crate) fn can_post(&self, url: impl AsRef<str>) -> bool {
        self.is_permitted(&Method::POST, url.as_ref())
    }

    fn is_permitted(&self, method: &Method, url: &str) -> bool {
        self.site_map.is_some_and(|site_map| (site_map.is_permitted)(method, url, &self.rights))
    }

    /// The site's name.
    pub(crate) fn site_name(&self) -> String {
        match self.site {
            Site::SelfService => self.t("site-self-service"),
            Site::Helpdesk => self.t("site-helpdesk"),
            Site::Admin => "Administration".to_owned(),
        }
    }

    /// The tag of the page's language.
    pub(crate) fn language(&self) -> &str {
        self.texts.language().as_str()
    }

    /// The text direction of the page's language.
    pub(crate) fn direction(&self) -> &'static str {
        self.texts.direction()
    }

    /// A text of the catalogue.
    pub(crate) fn t(&self, key: &str) -> String {
        self.texts.text(key)
    }

    /// A text of the catalogue with one placeholder filled in.
    pub(crate) fn t_with(
        &self,
        key: &'static str,
        name: &'static str,
        value: impl Into<MessageArg>,
    ) -> String {
        self.texts.format(&MessageKey(key).with(name, value))
    }

    /// A message in the page's language.
    pub(crate) fn format_message(&self, message: &Message) -> String {
        self.texts.format(message)
    }

    /// What the user can do about a failure.
    pub(crate) fn remedy(&self, error: &AppError) -> String {
        self.format_message(&error.remedy(self.site))
    }

    /// The texts in the page's language.
    pub(crate) fn texts(&self) -> &Texts {
        &self.texts
    }

    pub(crate) fn format_time(&self, at: &Timestamp) -> String {
        self.texts.format_time(*at)
    }

    /// An audit text, a finding or a day, with its dates as the page writes them.
    pub(crate) fn convert_times(&self, text: impl ToString) -> String {
        self.texts.convert_times(&text.to_string())
    }

    /// An administrator's text, in the page's language if a translation exists.
    pub(crate) fn translate(&self, text: &str) -> String {
        self.texts.translate_default(text)
    }

    /// The label of a field in the error summary above a form.
    pub(crate) fn field_label(&self, field: &str) -> Option<String> {
        text::field_label(field).map(|label| self.format_message(&label))
    }

    /// The URL of a file in `sites/static`.
    pub(crate) fn static_url(&self, name: &str) -> String {
        static_files::url(name)
    }

    /// The site's front page.
    pub(crate) fn home_path(&self) -> &'static str {
        match self.site {
            // Only the bar may lead out of a preview.
            _ if self.preview.is_some() => "#",
            Site::SelfService => self.entry_point.home_path(),
            Site::Helpdesk => "/helpdesk/",
            Site::Admin => "/admin/",
        }
    }

    /// Whether it is for the small window of a logon screen.
    pub(crate) fn is_logon_screen(&self) -> bool {
        self.entry_point.is_logon_screen()
    }
}

/// The start of the tag by which a page for a new password loads the rules. Users' text cannot contain it, since it is escaped.
const RULES_SCRIPT_TAG: &str = r#"<script type="module" src="/static/rules.js?"#;

/// The same for a page that shows a logo as a `data:` URL.
const LOGO_PREVIEW_TAG: &str = "<img data-preview ";

/// Marks the response of a page that needs more than the usual Content Security Policy allows.
#[derive(Clone, Copy)]
pub(crate) enum CspException {
    WebAssembly,
    InlineImages,
}

/// Renders a page.
pub(crate) fn render(template: &impl Template) -> Result<Response, PageError> {
    let html = template.render().map_err(AppError::internal)?;
    let markers =
        [(RULES_SCRIPT_TAG, CspException::WebAssembly), (LOGO_PREVIEW_TAG, CspException::InlineImages)];
    let exception = markers.into_iter().find(|(marker, _)| html.contains(marker));
    Ok((exception.map(|(_, exception)| Extension(exception)), Html(html)).into_response())
}

/// Renders a page with another status than 200: 422 for a form that has problems.
pub(crate) fn render_with_status(
    status: StatusCode,
    template: &impl Template,
) -> Result<Response, PageError> {
    let mut response = render(template)?;
    *response.status_mut() = status;
    Ok(response)
}

/// The status of a form's page: 422 if it has problems, or else 200.
pub(crate) fn form_status(problems: &FieldErrors) -> StatusCode {
    if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }
}

/// Redirects with 303, and sets the cookie if there is one.
pub(crate) fn see_other_static(path: &'static str, cookie: Option<HeaderValue>) -> Response {
    see_other(path, cookie)
}

/// Like [`see_other_static`], for a URL that is built at run time.
pub(crate) fn see_other(url: &str, cookie: Option<HeaderValue>) -> Response {
    let Ok(url) = HeaderValue::from_bytes(url.as_bytes()) else {
        return PageError(AppError::internal("an address that no header can hold")).into_response();
    };
    let mut response = StatusCode::SEE_OTHER.into_response();
    response.headers_mut().insert(header::LOCATION, url);
    if let Some(cookie) = cookie {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}

#[derive(Template)]
#[template(path = "layout/failure.html")]
struct FailurePage<'p> {
    page: PageLayout,
    message: String,
    remedy: Option<String>,
    code: &'p str,
    /// Whether the visitor has no use for the code and the id.
    is_ordinary: bool,
    request_id: String,
    until: Option<String>,
    retry_url: Option<String>,
}

/// The page for a failure. It needs no key and no quorum.
pub(crate) fn render_error_page(app: &App, request: &RequestContext, error: &AppError) -> Response {
    let site = match request.path.as_str() {
        path if path.starts_with("/admin") => Site::Admin,
        path if path.starts_with("/helpdesk") => Site::Helpdesk,
        _ => Site::SelfService,
    };
    let mut page = PageLayout::without_forms(app, request, site, text::error_title(error.code));
    if page.format_message(&error.user_message()) == page.texts().text("approval-not-open") {
        page.title = page.texts().text("title-stale-revision");
    }
    let until = |until: Timestamp| page.format_message(&text::describe_lock_end(until, app.ports.now()));
    let message = page.format_message(&error.user_message());
    // The engine returns its messages translated, so there is no key to compare.
    let has_own_remedy = [
        text::PASSCODE_NOT_FOR_STAFF,
        text::STANDING_UNKNOWN,
        MessageKey("link-not-whole"),
        MessageKey("task-replaced"),
    ]
    .into_iter()
    .any(|key| message == page.format_message(&key.into()));
    let is_explained = site != Site::Admin && error.code == ErrorCode::Forbidden && error.message.is_some();
    let template = FailurePage {
        message,
        remedy: (!has_own_remedy && !is_explained).then(|| page.remedy(error)),
        code: error.code.as_str(),
        is_ordinary: matches!(
            error.code,
            ErrorCode::Forbidden
                | ErrorCode::Locked
                | ErrorCode::TooManyRequests
                | ErrorCode::SessionExpired
                | ErrorCode::TicketUsed
                | ErrorCode::NotFound
                | ErrorCode::Csrf
        ),
        request_id: request.request_id.to_string(),
        until: error.until.map(until),
        retry_url: error.retry_path.map(|path| request.tab.append_to(path.to_owned())),
        page,
    };
    let status = page_error::status_code(error);
    let mut response = match template.render() {
        Ok(html) => (status, Html(html)).into_response(),
        Err(error) => {
            tracing::error!(request = %request.request_id, %error, "the error page itself failed");
            status.into_response()
        }
    };
    if let Some(until) = error.until {
        let seconds = until.since(app.ports.now()).0.div_ceil(1000);
        response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(seconds));
    } else if status == StatusCode::SERVICE_UNAVAILABLE {
        response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from_static("5"));
    }
    response
}
