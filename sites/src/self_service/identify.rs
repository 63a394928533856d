//! The page that asks for the user name. Unknown names continue like any other, so that a visitor cannot tell them apart.

use super::Front;
use crate::extract::computer::Computer;
use crate::extract::{Unchecked, Visit};
use crate::page_error::PageError;
use crate::view::flash;
use crate::view::{self, Page};
use askama::Template;
use axum::extract::{Path, State};
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::failure::problems::{Problems, Wrong};
use passquorum_sites_engine::locale::{Key, text};
use passquorum_sites_engine::offline::{CHALLENGE, OfflineChallenge};
use passquorum_sites_engine::run::plan;
use passquorum_sites_engine::self_service::run_page::{Part, bar};
use passquorum_sites_engine::self_service::tasks::{DOMAIN, PERSON, RequestedTask, offered};
use passquorum_sites_engine::visitor::Form;

#[derive(Template)]
#[template(path = "self_service/identify.html")]
pub(super) struct IdentifyPage {
    pub(super) page: Page,
    pub(super) parts: Vec<Part>,
    pub(super) description: String,
    pub(super) slug: String,
    pub(super) problems: Problems,
    pub(super) name: String,
    pub(super) asked: AskedFor,
    pub(super) computer: Computer,
}

/// The fields that identify the user.
#[derive(Default)]
pub(super) struct AskedFor {
    /// The label of the name's field, if users identify themselves by another attribute.
    label: Option<String>,
    /// The domains to choose from, each with whether it is selected. Empty if there is no choice.
    domains: Vec<(String, bool)>,
    /// Whether visitors may search for their own account.
    searches: bool,
}

impl AskedFor {
    pub(super) fn by(config: &RealmConfig, chosen: &str) -> Self {
        let logon = &config.general.logon;
        let aliases = config.user_connections().map(|connection| connection.alias.clone());
        let is_listed = logon.list_domains && config.user_connections().count() > 1;
        Self {
            label: logon.identifier.as_ref().map(|identifier| identifier.label.clone()),
            domains: aliases.filter(|_| is_listed).map(|alias| (alias.clone(), alias == chosen)).collect(),
            searches: logon.search.is_some(),
        }
    }
}

/// The task that a URL names.
pub(super) fn task(front: &Front, slug: &str) -> Result<RequestedTask, Failure> {
    let is_offered = |task: &RequestedTask| match task {
        RequestedTask::Kind(kind) => front.door.offers(*kind),
        RequestedTask::Custom(_) => front.offers_own(),
    };
    RequestedTask::named(slug).filter(is_offered).ok_or_else(|| Failure::new(ErrorCode::NotFound))
}

/// What the visitor has entered.
struct NameInput<'a> {
    name: &'a str,
    domain: &'a str,
}

async fn page(
    front: &Front,
    visit: &Visit,
    task: RequestedTask,
    slug: String,
    input: NameInput<'_>,
    problems: Problems,
    computer: Computer,
) -> Result<IdentifyPage, Failure> {
    let config = front.app.ports.local_config().ok_or(Rejection::NoRealm)?;
    let (policy, workflow) = offered(&config, task)?;
    let asked = AskedFor::by(&config, input.domain);
    let csrf = front.enter(visit).await?;
    let title = visit.said(&workflow.name, &workflow.names);
    Ok(IdentifyPage {
        page: Page::with_token(&front.app, visit, Site::SelfService, title, csrf),
        parts: bar(
            &plan(&config.activities(policy, workflow, front.app.ports.now())),
            0,
            &visit.spoken.texts,
        ),
        description: visit.said(&workflow.description, &workflow.descriptions),
        slug,
        problems,
        name: input.name.to_owned(),
        asked,
        computer,
    })
}

pub(super) async fn show(
    State(front): State<Front>,
    visit: Visit,
    Path(slug): Path<String>,
    computer: Computer,
) -> Result<Response, PageError> {
    let task = task(&front, &slug)?;
    let Wrong { problems, entered } = visit.wrong.clone().unwrap_or_default();
    let entered = Form::from(entered);
    let [name, domain] = ["name", DOMAIN].map(|field| entered.text(field).unwrap_or(""));
    let status = view::status_with(&problems);
    let page = page(&front, &visit, task, slug, NameInput { name, domain }, problems, computer).await;
    view::render_as(status, &page.map_err(|failure| failure.again(front.door.home()))?)
}

/// Where a computer's QR code leads, and the address that the computer shows.
pub(super) async fn offline(State(front): State<Front>, computer: Computer) -> Response {
    view::go_to(&format!("{}start/forgot-password{}", front.door.home(), computer.away().query()), None)
}

pub(super) async fn submit(
    State(front): State<Front>,
    visit: Visit,
    Path(slug): Path<String>,
    Unchecked(form): Unchecked<Form>,
) -> Result<Response, PageError> {
    let task = task(&front, &slug)?;
    let typed = form.text("name").unwrap_or("");
    let mut problems = Problems::default();
    if OfflineChallenge::read(&form, &mut problems).is_none()
        && problems.is_empty()
        && form.text(CHALLENGE).is_some()
    {
        problems.add(CHALLENGE, Key("offline-challenge-length"));
    }
    if form.text(PERSON).is_none() && LoginName::parse(typed).is_err() {
        problems.add("name", text::NAME_INVALID);
    }
    if !problems.is_empty() {
        let shown: String = typed.chars().take(LoginName::MAX).collect();
        let domain = form.text(DOMAIN).unwrap_or("");
        let computer = Computer::in_form(&form);
        let entered = vec![("name".to_owned(), shown.clone()), (DOMAIN.to_owned(), domain.to_owned())];
        let visit = Visit { computer: computer.clone(), ..visit };
        if let Some(told) = flash::wrong(&front.app, &visit, &Wrong { problems: problems.clone(), entered }) {
            return Ok(told);
        }
        let page =
            page(&front, &visit, task, slug, NameInput { name: &shown, domain }, problems, computer).await?;
        return view::render_as(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    let run = front.begin(&visit, task, form).await.map_err(|failure| failure.again(front.door.home()))?;
    front.to_first_step(&visit, run)
}
