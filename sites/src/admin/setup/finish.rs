//! The last step of the set-up, for an administrator who is signed in: a test with one user.

use super::SetupStep;
use super::findings::{self, SetupFinding};
use super::forms;
use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::RightsQuery;
use passquorum_domain::ports::history::HistoryFilter;
use passquorum_domain::state::audit::EventOutcome;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::configuration::safeguards::Safeguard;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::user_methods;
use passquorum_sites_engine::users;
use passquorum_sites_engine::users::UserMatch;

pub(in crate::admin) const PAGE_PATH: &str = "/admin/setup/finish";
const MAX_STORED_ENTRIES: usize = 100;

#[derive(Template)]
#[template(path = "admin/setup_finish.html")]
struct SetupFinishPage {
    page: PageLayout,
    menu_path: &'static str,
    step: SetupStep,
    /// Whether no reset works until there is one.
    needs_mail_server: bool,
    safeguard_count: usize,
    deadline: Option<Date>,
    registration_days: Option<u16>,
    passkey_advice: String,
    name: String,
    findings: Vec<SetupFinding>,
}

fn render_page(
    context: &AdminContext,
    config: &RealmConfig,
    name: &str,
    findings: Vec<SetupFinding>,
) -> Result<Response, PageError> {
    let safeguards = config.policies.first().map(|policy| &policy.safeguards);
    let page = context.page_layout("Set up")?;
    let name = name.chars().take(LoginName::MAX_LEN).collect();
    render(&SetupFinishPage {
        page,
        menu_path: "/admin/",
        step: SetupStep::Finish,
        needs_mail_server: config.general.email.is_none()
            && safeguards.is_some_and(|safeguards| safeguards.require_notification),
        safeguard_count: Safeguard::ALL.into_iter().filter(|safeguard| safeguard.is_on(config)).count(),
        deadline: safeguards.and_then(|safeguards| safeguards.registration_until),
        registration_days: safeguards.and_then(|safeguards| safeguards.registration_days),
        passkey_advice: forms::passkey_advice(config),
        name,
        findings,
    })
}

pub(in crate::admin) async fn show_page(context: AdminContext) -> Result<Response, PageError> {
    render_page(&context, &*context.config().await?, "", Vec::new())
}

pub(in crate::admin) async fn submit_check(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let name = form.text("name").unwrap_or("").trim();
    let findings =
        check_user(&context.app.ports, &config, name).await.unwrap_or_else(SetupFinding::from_error);
    render_page(&context, &config, name, findings)
}

async fn check_user(ports: &Ports, config: &RealmConfig, input: &str) -> Result<Vec<SetupFinding>, AppError> {
    let unknown = || Ok(vec![SetupFinding::failed("No single user has this name.")]);
    let Ok(name) = LoginName::parse(input) else { return unknown() };
    let UserMatch::One(matches) = users::find(ports, config, &name).await? else { return unknown() };
    let Some((policy, user)) = users::find_serving_policy(config, &matches).await? else {
        return Ok(vec![SetupFinding::failed(
            "No policy serves this user. Choose a user in the OUs or groups that you entered, who is not an administrator or operator.",
        )]);
    };
    let mut findings = vec![SetupFinding::passed(format!("The policy {} serves this user.", policy.name))];
    let query = RightsQuery { users: vec![name], ..RightsQuery::default() };
    findings.extend(user.directory.check_rights(&query).await?.iter().flat_map(findings::from_rights_report));
    let state = ports.current_state().await?;
    let subject = users::subject(ports, matches.user())?;
    let (from, until, events) = (Timestamp(0), ports.now(), vec!["profile.write", "password.reset"]);
    let filter = HistoryFilter { from, until, events, person: Some(subject), after: None };
    let stored = ports.history.read_entries(&filter, None, MAX_STORED_ENTRIES).await.unwrap_or_default();
    // The history may lag behind the window.
    let has_event = |event: &str| {
        let recent = state.audit_of(subject).map(|record| state.flatten_record(record));
        let stored = stored.iter().map(|(_, entry)| entry).filter(|entry| entry.subject == Some(subject));
        let mut all = recent
            .map(|flat| (flat.event, flat.outcome))
            .chain(stored.map(|entry| (entry.event.as_str(), entry.outcome)));
        all.any(|found| found == (event, EventOutcome::Success))
    };
    findings.push(match has_event("profile.write") || user_methods::has_usable_credential(&state, subject) {
        true => SetupFinding::passed("The user has registered."),
        false => SetupFinding::failed("The user has not registered yet."),
    });
    findings.push(match has_event("password.reset") {
        true => SetupFinding::passed("The user has reset their password: self-service works."),
        false => SetupFinding::failed("The user has not reset their password yet."),
    });
    Ok(findings)
}
