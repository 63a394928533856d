//! The sign-in page with its ways, the sign-in with a password, and the response to an admission by any way.

use super::session_start::{return_path, start_session};
use super::{factor, sign_in_path};
use crate::extract::RequestContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, flash, form_status, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::authentication::method_attempt::AttemptOrigin;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::setup;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::{FieldErrors, RejectedForm};
use passquorum_sites_engine::locale::{MessageKey, text};
use passquorum_sites_engine::staff::sign_in;
use passquorum_sites_engine::staff::sign_in::SignInDecision;
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "admin/sign_in.html")]
pub(super) struct SignInPage {
    page: PageLayout,
    action: &'static str,
    name: String,
    problems: FieldErrors,
    /// The address and the label of each way of single sign-on.
    sso_links: Vec<(String, String)>,
    has_passkeys: bool,
    is_single_sign_on_only: bool,
    /// Whether strangers can turn methods off, so that staff may need a passcode.
    accepts_passcode: bool,
    /// Whether a signed-in user was sent here for a fresh proof.
    is_reauthentication: bool,
    /// Whether the realm has no administrators yet.
    needs_setup: bool,
}

impl SignInPage {
    pub(super) fn new(
        app: &App,
        request: &RequestContext,
        site: Site,
        name: &str,
        problems: FieldErrors,
    ) -> Result<Self, AppError> {
        let page = PageLayout::new(app, request, site, MessageKey("sign-in"))?;
        let config = app.ports.local_config();
        let defaults = FactorSettings::default();
        let settings = config.as_ref().map_or(&defaults, |config| &config.general.factors);
        let action = sign_in_path(site);
        let issuers = settings.staff.issuers.iter().filter_map(|name| settings.issuer(name)).map(|issuer| {
            let label = page
                .format_message(&MessageKey("sign-in-with").with("issuer", page.translate(&issuer.label)));
            (format!("{action}/openid/{}", issuer.name.as_str()), label)
        });
        let kerberos = (!settings.staff.kerberos.is_empty()).then(|| {
            (format!("{action}/kerberos"), page.format_message(&MessageKey("sign-in-kerberos").into()))
        });
        Ok(Self {
            action,
            name: name.to_owned(),
            problems,
            sso_links: issuers.chain(kerberos).collect(),
            has_passkeys: settings.staff.passkeys,
            is_single_sign_on_only: settings.staff.single_sign_on_only,
            accepts_passcode: config
                .as_ref()
                .is_some_and(|config| config.guess_rules(AttemptOrigin::SignIn, None).max_failures.is_some()),
            is_reauthentication: page.signed_in.is_some() && return_path(request, site).is_some(),
            needs_setup: site == Site::Admin && config.as_deref().is_some_and(setup::is_open),
            page,
        })
    }
}

/// The sign-in page.
pub(crate) async fn show_sign_in(
    app: App,
    request: RequestContext,
    site: Site,
) -> Result<Response, PageError> {
    let RejectedForm { problems, entered: values } = request.rejected_form.clone().unwrap_or_default();
    let status = form_status(&problems);
    let name = FormData::from(values).text("name").unwrap_or("").to_owned();
    render_with_status(status, &SignInPage::new(&app, &request, site, &name, problems)?)
}

/// Signs in with a password, or begins the sign-in with a passkey.
pub(crate) async fn submit_sign_in(
    app: App,
    request: RequestContext,
    form: FormData,
    site: Site,
) -> Result<Response, PageError> {
    let input = form.text("name").unwrap_or("").trim();
    let mut problems = FieldErrors::default();
    let attempt = if form.text("with-passkey").is_some() {
        let Some(name) = problems.check("name", LoginName::parse(input).map_err(|_| text::NAME_INVALID))
        else {
            return reject_sign_in(&app, &request, site, input, problems);
        };
        app.with_fixed_timing(factor::sign_in_context(&app, &request).begin_with_passkey(site, &name)).await
    } else {
        let Some(credentials) = sign_in::parse_credentials(&form, &mut problems) else {
            return reject_sign_in(&app, &request, site, input, problems);
        };
        app.with_fixed_timing(sign_in::sign_in(&app, &request.visitor(), site, &credentials)).await
    };
    match attempt {
        Ok(decision) => continue_sign_in(&app, &request, decision).await,
        Err(error) if error.code == ErrorCode::WrongCredentials => {
            problems.add("", error.message.unwrap_or_else(|| text::WRONG_PASSWORD.into()));
            reject_sign_in(&app, &request, site, input, problems)
        }
        Err(error) if error.code == ErrorCode::Locked && error.until.is_none() => {
            problems.add("", error.user_message());
            reject_sign_in(&app, &request, site, input, problems)
        }
        Err(error) => Err(error.with_retry_path(sign_in_path(site)).into()),
    }
}

/// Sets the session's cookie and redirects into the site, or redirects to the page that asks for a factor.
pub(crate) async fn continue_sign_in(
    app: &App,
    request: &RequestContext,
    decision: SignInDecision,
) -> Result<Response, PageError> {
    match decision {
        SignInDecision::Session(staff) => {
            Ok(start_session(app, request, staff.site, staff.seal(&app.ports, request.browser)?).await)
        }
        SignInDecision::Pending(pending) => factor::redirect_to_factor(app, request, *pending).await,
    }
}

/// Shows the form again, with what is wrong.
fn reject_sign_in(
    app: &App,
    request: &RequestContext,
    site: Site,
    input: &str,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let input: String = input.chars().take(LoginName::MAX_LEN).collect();
    let rejected = RejectedForm { problems, entered: vec![("name".to_owned(), input.clone())] };
    if let Some(redirect) = flash::redirect_with_problems(request, &rejected) {
        return Ok(redirect);
    }
    let page = SignInPage::new(app, request, site, &input, rejected.problems)?;
    render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
