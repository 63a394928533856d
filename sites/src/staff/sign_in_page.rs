//! The sign-in page with its ways, the sign-in with a password, and the response to an admission by any way.

use super::session_start::{enter, return_path};
use super::{factor, sign_in_path};
use crate::extract::RequestContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, flash, render_as, status_with};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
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
    ways: Vec<(String, String)>,
    has_passkeys: bool,
    is_single_sign_on_only: bool,
    /// Whether strangers can turn methods off, so that staff may need a passcode.
    takes_passcode: bool,
    /// Whether a signed-in user was sent here for a fresh proof.
    is_again: bool,
    /// Whether the realm has no administrators yet.
    needs_setup: bool,
}

impl SignInPage {
    pub(super) fn new(
        app: &App,
        visit: &RequestContext,
        site: Site,
        name: &str,
        problems: FieldErrors,
    ) -> Result<Self, AppError> {
        let page = PageLayout::new(app, visit, site, MessageKey("sign-in"))?;
        let config = app.ports.local_config();
        let usual = FactorSettings::default();
        let settings = config.as_ref().map_or(&usual, |config| &config.general.factors);
        let action = sign_in_path(site);
        let issuers = settings.staff.issuers.iter().filter_map(|name| settings.issuer(name)).map(|issuer| {
            let label = page.say(&MessageKey("sign-in-with").with("issuer", page.written(&issuer.label)));
            (format!("{action}/openid/{}", issuer.name.as_str()), label)
        });
        let kerberos = (!settings.staff.kerberos.is_empty())
            .then(|| (format!("{action}/kerberos"), page.say(&MessageKey("sign-in-kerberos").into())));
        Ok(Self {
            action,
            name: name.to_owned(),
            problems,
            ways: issuers.chain(kerberos).collect(),
            has_passkeys: settings.staff.passkeys,
            is_single_sign_on_only: settings.staff.single_sign_on_only,
            takes_passcode: config
                .as_ref()
                .is_some_and(|config| config.general.attempts.staff_max_failures.is_some()),
            is_again: page.signed_in.is_some() && return_path(visit, site).is_some(),
            needs_setup: site == Site::Admin && config.as_deref().is_some_and(setup::is_open),
            page,
        })
    }
}

/// The sign-in page.
pub(crate) async fn show_sign_in(app: App, visit: RequestContext, site: Site) -> Result<Response, PageError> {
    let RejectedForm { problems, entered } = visit.wrong.clone().unwrap_or_default();
    let status = status_with(&problems);
    let name = FormData::from(entered).text("name").unwrap_or("").to_owned();
    render_as(status, &SignInPage::new(&app, &visit, site, &name, problems)?)
}

/// Signs in with a password, or begins the sign-in with a passkey.
pub(crate) async fn sign_in(
    app: App,
    visit: RequestContext,
    form: FormData,
    site: Site,
) -> Result<Response, PageError> {
    let typed = form.text("name").unwrap_or("").trim();
    let mut problems = FieldErrors::default();
    let attempt = if form.text("with-passkey").is_some() {
        let Some(name) = problems.take("name", LoginName::parse(typed).map_err(|_| text::NAME_INVALID))
        else {
            return sign_in_again(&app, &visit, site, typed, problems);
        };
        app.with_fixed_timing(factor::signing_in(&app, &visit).by_passkey(site, &name)).await
    } else {
        let Some(credentials) = sign_in::credentials(&form, &mut problems) else {
            return sign_in_again(&app, &visit, site, typed, problems);
        };
        app.with_fixed_timing(sign_in::sign_in(&app, &visit.visitor(), site, &credentials)).await
    };
    match attempt {
        Ok(admission) => admitted(&app, &visit, admission).await,
        Err(failure) if failure.code == ErrorCode::WrongCredentials => {
            problems.add("", failure.message.unwrap_or_else(|| text::WRONG_PASSWORD.into()));
            sign_in_again(&app, &visit, site, typed, problems)
        }
        Err(failure) if failure.code == ErrorCode::Locked && failure.until.is_none() => {
            problems.add("", failure.what());
            sign_in_again(&app, &visit, site, typed, problems)
        }
        Err(failure) => Err(failure.again(sign_in_path(site)).into()),
    }
}

/// Sets the session's cookie and redirects into the site, or redirects to the page that asks for a factor.
pub(crate) async fn admitted(
    app: &App,
    visit: &RequestContext,
    admission: SignInDecision,
) -> Result<Response, PageError> {
    match admission {
        SignInDecision::Session(staff) => {
            Ok(enter(app, visit, staff.site, staff.seal(&app.ports, visit.browser)?).await)
        }
        SignInDecision::Pending(pending) => factor::begin(app, visit, *pending).await,
    }
}

/// Shows the form again, with what is wrong.
fn sign_in_again(
    app: &App,
    visit: &RequestContext,
    site: Site,
    typed: &str,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let typed: String = typed.chars().take(LoginName::MAX_LEN).collect();
    let wrong = RejectedForm { problems, entered: vec![("name".to_owned(), typed.clone())] };
    if let Some(told) = flash::wrong(app, visit, &wrong) {
        return Ok(told);
    }
    let page = SignInPage::new(app, visit, site, &typed, wrong.problems)?;
    render_as(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
