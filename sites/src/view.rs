//! From templates to responses: the shell that all pages share, field messages, and the page for a failure.

pub mod branding;
pub(crate) mod flash;
mod fragments;
mod input_attributes;
pub(crate) mod issuer_link;
pub(crate) mod navigation;
pub(crate) mod qr_code;

use crate::extract::entry_point::EntryPoint;
use crate::extract::{RequestContext, cookies};
use crate::page_error::{self, PageError};
use crate::static_files;
use crate::view::branding::BrandingView;
use crate::view::navigation::{MenuSection, ShortcutLink, SiteMap};
use askama::Template;
use axum::Extension;
use axum::response::{Html, IntoResponse, Response};
use http::{HeaderValue, Method, StatusCode, header};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::locale::{Message, MessageArg, MessageKey, Texts, text};
use passquorum_sites_engine::staff::permission::AdminRights;
use passquorum_sites_engine::visitor::csrf;

/// What the shell of a page shows; every page template has it as its field `page`.
pub(crate) struct PageLayout {
    pub(crate) site: Site,
    door: EntryPoint,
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
    /// The languages to choose from. Empty if the page is not translated.
    pub(crate) languages: Vec<LanguageChoice>,
    texts: Texts,
    /// What the browser loads on reload and *Back*, if the page answers a form.
    pub(crate) address: Option<String>,
    /// Set if the page is a preview, on which nothing can be submitted.
    pub(crate) preview: Option<PreviewBar>,
    /// The user's rights on the Admin site.
    pub(crate) rights: AdminRights,
    /// The other pages of that site.
    map: Option<&'static SiteMap>,
    shortcuts: Vec<ShortcutLink>,
}

/// A language that the visitor may choose.
pub(crate) struct LanguageChoice {
    pub(crate) tag: String,
    /// The language's native name.
    pub(crate) name: String,
    pub(crate) direction: &'static str,
    /// The URL of this page in that language.
    pub(crate) address: String,
    pub(crate) is_here: bool,
}

/// The bar above a previewed page: its number among the pages, and the form that leads to the others.
pub(crate) struct PreviewBar {
    pub(crate) action: String,
    pub(crate) csrf: String,
    /// The hidden fields that each button sends.
    pub(crate) carried: Vec<(String, String)>,
    pub(crate) number: usize,
    pub(crate) of: usize,
    /// The value of the button for the previous page, if any.
    pub(crate) earlier: Option<String>,
    /// The value of the button for the next page, if any.
    pub(crate) later: Option<String>,
}

impl PageLayout {
    /// Turns the page into a preview under this bar.
    pub(crate) fn under(self, preview: PreviewBar) -> Self {
        Self { preview: Some(preview), ..self }
    }

    /// The shell of a page for this visit.
    pub(crate) fn new(
        app: &App,
        visit: &RequestContext,
        site: Site,
        title: impl Into<Message>,
    ) -> Result<Self, AppError> {
        let csrf = csrf::token(&app.ports, visit.browser)?;
        Ok(Self::with_token(app, visit, site, title, csrf))
    }

    /// The shell of a page without forms: a node that does not hold the realm key can show it too.
    pub(crate) fn without_forms(
        app: &App,
        visit: &RequestContext,
        site: Site,
        title: impl Into<Message>,
    ) -> Self {
        Self::with_token(app, visit, site, title, String::new())
    }

    /// The shell of a page whose forms carry this token.
    pub(crate) fn with_token(
        app: &App,
        visit: &RequestContext,
        site: Site,
        title: impl Into<Message>,
        csrf: String,
    ) -> Self {
        let texts = visit.spoken.texts.clone();
        let title = texts.say(&title.into());
        let signed_in = (site != Site::SelfService)
            .then(|| cookies::staff(&app.ports, visit.browser, &visit.cookies, site))
            .flatten()
            .map(|staff| app.ports.personal_data().display_name(&staff.display_name).into_owned());
        let organisation = app.ports.organisation();
        let branding = BrandingView::of(app.ports.local_config().as_deref());
        let node = app.settings.node_name.clone();
        let node_id = app.ports.consensus.node();
        let door = EntryPoint::of(&visit.path);
        let languages = offers(app, visit, &texts);
        Self {
            site,
            door,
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
            address: None,
            preview: None,
            rights: AdminRights::default(),
            map: None,
            shortcuts: Vec::new(),
        }
    }

    /// The same page for a user with these rights on a site.
    pub(crate) fn for_rights(self, rights: AdminRights, map: &'static SiteMap) -> Self {
        Self { rights, map: Some(map), ..self }
    }

    pub(crate) fn reloaded_from(self, address: String) -> Self {
        Self { address: Some(address), ..self }
    }

    /// Adds those shortcuts that the user may follow.
    pub(crate) fn with_shortcuts(mut self, shortcuts: Vec<ShortcutLink>) -> Self {
        self.shortcuts = shortcuts.into_iter().filter(|shortcut| self.opens(&shortcut.address)).collect();
        self
    }

    pub(crate) fn shortcut_groups(&self) -> Vec<&[ShortcutLink]> {
        self.shortcuts.chunk_by(|one, next| one.group == next.group).collect()
    }

    /// The sections of the menu, each with the pages that the user may open.
    pub(crate) fn menu(&self) -> Vec<(&'static MenuSection, Vec<(&'static str, &'static str)>)> {
        let open = |section: &'static MenuSection| {
            (section, section.pages.iter().copied().filter(|(path, _)| self.opens(path)).collect())
        };
        self.map.into_iter().flat_map(|map| map.sections).map(open).collect()
    }

    /// Whether the user may open a URL of the Admin site.
    pub(crate) fn opens(&self, address: impl AsRef<str>) -> bool {
        self.is_open(&Method::GET, address.as_ref())
    }

    /// Whether the user may post a form to a URL of the Admin site.
    pub(crate) fn sends(&self, address: impl AsRef<str>) -> bool {
        self.is_open(&Method::POST, address.as_ref())
    }

    fn is_open(&self, method: &Method, address: &str) -> bool {
        self.map.is_some_and(|map| (map.is_open)(method, address, &self.rights))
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
    pub(crate) fn with(&self, key: &'static str, name: &'static str, value: impl Into<MessageArg>) -> String {
        self.texts.say(&MessageKey(key).with(name, value))
    }

    /// A message in the page's language.
    pub(crate) fn say(&self, message: &Message) -> String {
        self.texts.say(message)
    }

    /// What the user can do about a failure.
    pub(crate) fn remedy(&self, failure: &AppError) -> String {
        self.say(&failure.remedy(self.site))
    }

    /// The texts in the page's language.
    pub(crate) fn texts(&self) -> &Texts {
        &self.texts
    }

    pub(crate) fn time(&self, at: &Timestamp) -> String {
        self.texts.time(*at)
    }

    /// An administrator's text, in the page's language if a translation exists.
    pub(crate) fn written(&self, text: &str) -> String {
        self.texts.written(text)
    }

    /// The label of a field in the error summary above a form.
    pub(crate) fn label(&self, field: &str) -> Option<String> {
        text::field_label(field).map(|label| self.say(&label))
    }

    /// The URL of a file in `sites/static`.
    pub(crate) fn file(&self, name: &str) -> String {
        static_files::url(name)
    }

    /// The site's front page.
    pub(crate) fn home(&self) -> &'static str {
        match self.site {
            // Only the bar may lead out of a preview.
            _ if self.preview.is_some() => "#",
            Site::SelfService => self.door.home(),
            Site::Helpdesk => "/helpdesk/",
            Site::Admin => "/admin/",
        }
    }

    /// Whether it is for the small window of a logon screen.
    pub(crate) fn is_small(&self) -> bool {
        self.door.is_small()
    }
}

/// The languages to offer for this page. Empty if the page is not translated.
fn offers(app: &App, visit: &RequestContext, texts: &Texts) -> Vec<LanguageChoice> {
    if !visit.has_languages() {
        return Vec::new();
    }
    let offer = |offered: &Texts| LanguageChoice {
        tag: offered.language().to_string(),
        name: offered.name().to_owned(),
        direction: offered.direction(),
        address: visit.in_language(offered.language()),
        is_here: offered.language() == texts.language(),
    };
    app.locales().all().map(offer).collect()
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
    let marks =
        [(RULES_SCRIPT_TAG, CspException::WebAssembly), (LOGO_PREVIEW_TAG, CspException::InlineImages)];
    let exception = marks.into_iter().find(|(mark, _)| html.contains(mark));
    Ok((exception.map(|(_, exception)| Extension(exception)), Html(html)).into_response())
}

/// Renders a page with another status than 200: 422 for a form that has problems.
pub(crate) fn render_as(status: StatusCode, template: &impl Template) -> Result<Response, PageError> {
    let mut response = render(template)?;
    *response.status_mut() = status;
    Ok(response)
}

/// The status of a form's page: 422 if it has problems, or else 200.
pub(crate) fn status_with(problems: &FieldErrors) -> StatusCode {
    if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }
}

/// Redirects with 303, and sets the cookie if there is one.
pub(crate) fn go(path: &'static str, cookie: Option<HeaderValue>) -> Response {
    go_to(path, cookie)
}

/// Like [`go`], for a URL that is built at run time.
pub(crate) fn go_to(address: &str, cookie: Option<HeaderValue>) -> Response {
    let Ok(address) = HeaderValue::try_from(address) else {
        return PageError(AppError::internal("an address that no header can hold")).into_response();
    };
    let mut response = StatusCode::SEE_OTHER.into_response();
    response.headers_mut().insert(header::LOCATION, address);
    if let Some(cookie) = cookie {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}

#[derive(Template)]
#[template(path = "layout/failure.html")]
struct FailurePage<'p> {
    page: PageLayout,
    what: String,
    remedy: Option<String>,
    code: &'p str,
    request: String,
    until: Option<String>,
    again: Option<String>,
}

/// The page for a failure. It needs no key and no quorum.
pub(crate) fn failure_page(app: &App, visit: &RequestContext, failure: &AppError) -> Response {
    let site = match visit.path.as_str() {
        path if path.starts_with("/admin") => Site::Admin,
        path if path.starts_with("/helpdesk") => Site::Helpdesk,
        _ => Site::SelfService,
    };
    let page = PageLayout::without_forms(app, visit, site, text::failure_title(failure.code));
    let until = |until: Timestamp| page.say(&text::lock_ends(until, app.ports.now()));
    let what = page.say(&failure.what());
    // The engine returns its messages translated, so there is no key to compare.
    let has_own_remedy = [text::PASSCODE_NOT_FOR_STAFF, text::STANDING_UNKNOWN]
        .into_iter()
        .any(|key| what == page.say(&key.into()));
    let template = FailurePage {
        what,
        remedy: (!has_own_remedy).then(|| page.remedy(failure)),
        code: failure.code.as_str(),
        request: visit.request.to_string(),
        until: failure.until.map(until),
        again: failure.again.map(|path| visit.tab.onto(path.to_owned())),
        page,
    };
    let status = page_error::status(failure);
    let mut response = match template.render() {
        Ok(html) => (status, Html(html)).into_response(),
        Err(error) => {
            tracing::error!(request = %visit.request, %error, "the error page itself failed");
            status.into_response()
        }
    };
    if let Some(until) = failure.until {
        let seconds = until.since(app.ports.now()).0.div_ceil(1000);
        response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(seconds));
    } else if status == StatusCode::SERVICE_UNAVAILABLE {
        response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from_static("5"));
    }
    response
}
