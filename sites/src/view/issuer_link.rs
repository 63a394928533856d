//! Makes a link to an issuer lead back to the page that shows it: to the host that the browser uses, and to the page's form.
//!
//! The return address is the same for all pages of a site. So the state carries a note that names the form.

use crate::extract::RequestContext;
use passquorum_domain::types::address::SiteUrl;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{Message, MessageKey};
use passquorum_sites_engine::methods::openid::{
    AuthorizationResponse, ISSUER_LINK_FIELD, redirect_uri, with_redirect_uri,
};
use passquorum_sites_engine::visitor::step_form::{InputKind, StepField, StepForm};

/// The form that takes a return.
pub(crate) struct CallbackTarget {
    /// The URL to which the form is sent.
    pub(crate) action: String,
    /// The id of the step in its form.
    pub(crate) marker: String,
}

impl CallbackTarget {
    /// The form that a return names. Anyone can forge it, so the caller must check the action.
    pub(crate) fn from_response(response: &AuthorizationResponse) -> Option<Self> {
        let note = response.note()?;
        let (action, marker) = note.split_once(' ')?;
        Some(Self { action: action.to_owned(), marker: marker.to_owned() })
    }

    /// The link, with the way back to this form.
    pub(crate) fn link_with_callback(
        &self,
        app: &App,
        request: &RequestContext,
        link: &str,
    ) -> Result<String, AppError> {
        let note = format!("{} {}", self.action, self.marker);
        with_redirect_uri(link, &redirect_uri(&request_site_url(app, request)?), &note)
            .ok_or_else(|| AppError::internal("a link to an issuer has no return address"))
    }

    /// Changes the link in a step, if it has one. A link that could not lead back gives way to the reason.
    pub(crate) fn rewrite_issuer_link(&self, app: &App, request: &RequestContext, form: &mut StepForm) {
        let fields = form.groups.iter_mut().flat_map(|group| &mut group.fields);
        for field in
            fields.filter(|field| field.name == ISSUER_LINK_FIELD && matches!(field.input, InputKind::Link))
        {
            match self.link_with_callback(app, request, &field.value) {
                Ok(link) => field.value = link,
                Err(error) => {
                    *field = StepField::new(
                        ISSUER_LINK_FIELD,
                        request.locale.texts.format(&error.user_message()),
                        InputKind::Note,
                    )
                }
            }
        }
    }
}

/// The site that the browser uses. Its cookies reach no other one.
pub(crate) fn request_site_url(app: &App, request: &RequestContext) -> Result<SiteUrl, AppError> {
    let config = app.ports.local_config();
    let sites = config.as_ref().map_or([].as_slice(), |config| &config.general.factors.sites);
    let request_url =
        request.host.as_ref().and_then(|host| format!("https://{host}").parse::<SiteUrl>().ok());
    let same_origin = sites
        .iter()
        .filter(|site| request_url.as_ref().is_none_or(|request_url| request_url.origin() == site.origin()));
    let site = same_origin.min_by_key(|site| site.prefix() != request.prefix.as_str());
    site.cloned().ok_or_else(|| {
        let message = sites.first().map_or(Message::from(MessageKey("method-gone")), |first| {
            MessageKey("identity-other-site").with("site", first.origin() + first.prefix())
        });
        AppError::bad_input(message)
    })
}
