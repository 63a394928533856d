//! The sign-in page with its ways, the sign-in with a password, and the response to an admission by any way.

use super::{factor, home, sign_in_path, with_cookie};
use crate::extract::{Visit, cookies};
use crate::page_error::PageError;
use crate::view::{Page, go_to, render_as, said, status_with};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::configuration::setup;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::failure::problems::{Problems, Wrong};
use passquorum_sites_engine::locale::{Key, text};
use passquorum_sites_engine::people::sign_in::{self, Admission};
use passquorum_sites_engine::ports::app::App;
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::session::{SealedCookie, Staff};

#[derive(Template)]
#[template(path = "admin/sign_in.html")]
pub(super) struct SignInPage {
    page: Page,
    action: &'static str,
    name: String,
    problems: Problems,
    /// The address and the label of each way of single sign-on.
    ways: Vec<(String, String)>,
    has_passkeys: bool,
    is_single_sign_on_only: bool,
    /// Whether a signed-in user was sent here for a fresh proof.
    is_again: bool,
    /// Whether the realm has no administrators yet.
    needs_setup: bool,
}

impl SignInPage {
    pub(super) fn new(
        app: &App,
        visit: &Visit,
        site: Site,
        name: &str,
        problems: Problems,
    ) -> Result<Self, Failure> {
        let page = Page::new(app, visit, site, Key("sign-in"))?;
        let (config, usual) = (app.ports.local_config(), FactorSettings::default());
        let settings = config.as_ref().map_or(&usual, |config| &config.general.factors);
        let action = sign_in_path(site);
        let issuers = settings.staff.issuers.iter().filter_map(|name| settings.issuer(name)).map(|issuer| {
            let label = page.say(&Key("sign-in-with").with("issuer", page.written(&issuer.label)));
            (format!("{action}/openid/{}", issuer.name.as_str()), label)
        });
        let kerberos = (!settings.staff.kerberos.is_empty())
            .then(|| (format!("{action}/kerberos"), page.say(&Key("sign-in-kerberos").into())));
        Ok(Self {
            action,
            name: name.to_owned(),
            problems,
            ways: issuers.chain(kerberos).collect(),
            has_passkeys: settings.staff.passkeys,
            is_single_sign_on_only: settings.staff.single_sign_on_only,
            is_again: page.signed_in.is_some() && return_path(visit, site).is_some(),
            needs_setup: site == Site::Admin && config.as_deref().is_some_and(setup::is_open),
            page,
        })
    }
}

/// The sign-in page.
pub(crate) async fn show_sign_in(app: App, visit: Visit, site: Site) -> Result<Response, PageError> {
    let Wrong { problems, entered } = visit.wrong.clone().unwrap_or_default();
    let status = status_with(&problems);
    let name = Form::from(entered).text("name").unwrap_or("").to_owned();
    render_as(status, &SignInPage::new(&app, &visit, site, &name, problems)?)
}

/// Signs in with a password, or begins the sign-in with a passkey.
pub(crate) async fn sign_in(app: App, visit: Visit, form: Form, site: Site) -> Result<Response, PageError> {
    let typed = form.text("name").unwrap_or("").trim();
    let mut problems = Problems::default();
    let attempt = if form.text("with-passkey").is_some() {
        let Some(name) = problems.take("name", LoginName::parse(typed).map_err(|_| text::NAME_INVALID))
        else {
            return sign_in_again(&app, &visit, site, typed, problems);
        };
        app.with_fixed_timing(factor::signing_in(&app, &visit).by_passkey(site, &name)).await
    } else {
        let Some((name, password)) = sign_in::credentials(&form, &mut problems) else {
            return sign_in_again(&app, &visit, site, typed, problems);
        };
        app.with_fixed_timing(sign_in::sign_in(&app.ports, site, &name, &password, visit.source.address))
            .await
    };
    match attempt {
        Ok(admission) => admitted(&app, &visit, admission).await,
        Err(failure) if failure.code == ErrorCode::WrongCredentials => {
            problems.add("", failure.message.unwrap_or_else(|| text::WRONG_PASSWORD.into()));
            sign_in_again(&app, &visit, site, typed, problems)
        }
        Err(failure) => Err(failure.again(sign_in_path(site)).into()),
    }
}

/// Sets the session's cookie and redirects into the site, or redirects to the page that asks for a factor.
pub(crate) async fn admitted(app: &App, visit: &Visit, admission: Admission) -> Result<Response, PageError> {
    match admission {
        Admission::Session(staff) => {
            Ok(enter(app, visit, staff.site, staff.seal(&app.ports, visit.browser)?).await)
        }
        Admission::Pending(pending) => factor::begin(app, visit, *pending).await,
    }
}

/// Gives the browser a sealed session in place of any earlier one, and redirects to the page that it wanted.
pub(super) async fn enter(app: &App, visit: &Visit, site: Site, session: String) -> Response {
    let cookie = Staff::cookie(site);
    // The user's next sign-out would not reach the earlier session.
    if cookies::value(&visit.cookies, cookie.name()) != Some(session.as_str())
        && let Some(earlier) = visit.staff(app, site)
        && let Err(failure) =
            cookies::end_session(&app.ports, &visit.cookies, &earlier, "signed in again").await
    {
        failure.log(visit.request);
    }
    let wanted = return_path(visit, site);
    let response = go_to(wanted.unwrap_or(home(site)), Some(cookies::set_sealed(cookie, session)));
    let pending = cookies::pending(&visit.cookies).map(|_| cookies::cleared(SealedCookie::SignIn.name()));
    pending.into_iter().chain(wanted.map(|_| cookies::clear_return())).fold(response, with_cookie)
}

fn return_path(visit: &Visit, site: Site) -> Option<&str> {
    cookies::return_path(&visit.cookies).filter(|_| site == Site::Admin)
}

/// Shows the form again, with what is wrong.
fn sign_in_again(
    app: &App,
    visit: &Visit,
    site: Site,
    typed: &str,
    problems: Problems,
) -> Result<Response, PageError> {
    let typed: String = typed.chars().take(LoginName::MAX).collect();
    let wrong = Wrong { problems, entered: vec![("name".to_owned(), typed.clone())] };
    if let Some(told) = said::wrong(app, visit, &wrong) {
        return Ok(told);
    }
    let page = SignInPage::new(app, visit, site, &typed, wrong.problems)?;
    render_as(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
