//! The last step of the set-up, for an administrator who is signed in: mail, and a test with one user.

use super::SetupStep;
use super::findings::{self, SetupFinding};
use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::RightsQuery;
use passquorum_domain::state::audit::EventOutcome;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::profiles::user_methods;
use passquorum_sites_engine::users;
use passquorum_sites_engine::users::UserMatch;

pub(in crate::admin) const PAGE_PATH: &str = "/admin/setup/finish";

#[derive(Template)]
#[template(path = "admin/setup_finish.html")]
struct SetupFinishPage {
    page: PageLayout,
    part: &'static str,
    step: SetupStep,
    mail_servers: usize,
    name: String,
    found: Vec<SetupFinding>,
}

fn page(
    context: &AdminContext,
    config: &RealmConfig,
    name: &str,
    found: Vec<SetupFinding>,
) -> Result<Response, PageError> {
    let mail_servers = config.general.mail.as_ref().map_or(0, |mail| mail.servers.len());
    let page = context.page("Set up")?;
    let name = name.chars().take(LoginName::MAX_LEN).collect();
    render(&SetupFinishPage { page, part: "/admin/", step: SetupStep::Finish, mail_servers, name, found })
}

pub(in crate::admin) async fn show(context: AdminContext) -> Result<Response, PageError> {
    page(&context, &*context.config().await?, "", Vec::new())
}

pub(in crate::admin) async fn check(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let name = form.text("name").unwrap_or("").trim();
    let found = of_user(&context.app.ports, &config, name).await.unwrap_or_else(SetupFinding::failure);
    page(&context, &config, name, found)
}

async fn of_user(ports: &Ports, config: &RealmConfig, typed: &str) -> Result<Vec<SetupFinding>, AppError> {
    let unknown = || Ok(vec![SetupFinding::bad("No single user has this name.")]);
    let Ok(name) = LoginName::parse(typed) else { return unknown() };
    let UserMatch::One(matches) = users::find(ports, config, &name).await? else { return unknown() };
    let Some((policy, user)) = users::serving(config, &matches).await? else {
        return Ok(vec![SetupFinding::bad(
            "No policy serves this user. Choose one in its scope who is not an administrator or operator.",
        )]);
    };
    let mut found = vec![SetupFinding::good(format!("The policy {} serves this user.", policy.name))];
    let asked = RightsQuery { users: vec![name], ..RightsQuery::default() };
    found.extend(user.directory.rights(&asked).await?.iter().flat_map(findings::rights));
    let state = ports.current().await?;
    let subject = users::subject(ports, matches.user())?;
    let has_done = |event: &str| {
        let mut records = state.audit_of(subject).map(|record| state.flat(record));
        records.any(|flat| flat.event == event && flat.outcome == EventOutcome::Success)
    };
    found.push(match has_done("profile.write") || user_methods::are_enough(policy, &state, subject, false) {
        true => SetupFinding::good("The user has registered."),
        false => SetupFinding::bad("The user has not registered yet."),
    });
    found.push(match has_done("password.reset") {
        true => SetupFinding::good("The user has reset their password: the service works."),
        false => SetupFinding::bad("The user has not reset their password yet."),
    });
    Ok(found)
}
