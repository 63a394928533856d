//! The page that asks for the user name. Unknown names continue like any other, so that a visitor cannot tell them apart.

use super::SiteContext;
use crate::extract::computer::ComputerParams;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::flash;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::{Path, State};
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::{FieldErrors, RejectedForm};
use passquorum_sites_engine::locale::{MessageKey, text};
use passquorum_sites_engine::offline::{CHALLENGE_FIELD, OfflineChallenge};
use passquorum_sites_engine::run::plan;
use passquorum_sites_engine::self_service::run_page::{ProgressSegment, bar};
use passquorum_sites_engine::self_service::tasks::{DOMAIN_FIELD, PERSON_FIELD, RequestedTask, offered};
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "self_service/identify.html")]
pub(super) struct IdentifyPage {
    pub(super) page: PageLayout,
    pub(super) parts: Vec<ProgressSegment>,
    pub(super) description: String,
    pub(super) slug: String,
    pub(super) problems: FieldErrors,
    pub(super) name: String,
    pub(super) asked: IdentifyFields,
    pub(super) computer: ComputerParams,
}

/// The fields that identify the user.
#[derive(Default)]
pub(super) struct IdentifyFields {
    /// The label of the name's field, if users identify themselves by another attribute.
    label: Option<String>,
    /// The domains to choose from, each with whether it is selected. Empty if there is no choice.
    domains: Vec<(String, bool)>,
    /// Whether visitors may search for their own account.
    searches: bool,
}

impl IdentifyFields {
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
pub(super) fn task(front: &SiteContext, slug: &str) -> Result<RequestedTask, AppError> {
    let is_offered = |task: &RequestedTask| match task {
        RequestedTask::Kind(kind) => front.door.offers(*kind),
        RequestedTask::Custom(_) => front.offers_own(),
    };
    RequestedTask::named(slug).filter(is_offered).ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

/// What the visitor has entered.
struct NameInput<'a> {
    name: &'a str,
    domain: &'a str,
}

async fn page(
    front: &SiteContext,
    visit: &RequestContext,
    task: RequestedTask,
    slug: String,
    input: NameInput<'_>,
    problems: FieldErrors,
    computer: ComputerParams,
) -> Result<IdentifyPage, AppError> {
    let config = front.app.ports.local_config().ok_or(Rejection::NoRealm)?;
    let (policy, workflow) = offered(&config, task)?;
    let asked = IdentifyFields::by(&config, input.domain);
    let csrf = front.enter(visit).await?;
    let title = visit.said(&workflow.name, &workflow.names);
    Ok(IdentifyPage {
        page: PageLayout::with_token(&front.app, visit, Site::SelfService, title, csrf),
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
    State(front): State<SiteContext>,
    visit: RequestContext,
    Path(slug): Path<String>,
    computer: ComputerParams,
) -> Result<Response, PageError> {
    let task = task(&front, &slug)?;
    let RejectedForm { problems, entered } = visit.wrong.clone().unwrap_or_default();
    let entered = FormData::from(entered);
    let [name, domain] = ["name", DOMAIN_FIELD].map(|field| entered.text(field).unwrap_or(""));
    let status = view::status_with(&problems);
    let page = page(&front, &visit, task, slug, NameInput { name, domain }, problems, computer).await;
    view::render_as(status, &page.map_err(|failure| failure.again(front.door.home()))?)
}

/// Where a computer's QR code leads, and the address that the computer shows.
pub(super) async fn offline(State(front): State<SiteContext>, computer: ComputerParams) -> Response {
    view::go_to(&format!("{}start/forgot-password{}", front.door.home(), computer.away().query()), None)
}

pub(super) async fn submit(
    State(front): State<SiteContext>,
    visit: RequestContext,
    Path(slug): Path<String>,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    let task = task(&front, &slug)?;
    let typed = form.text("name").unwrap_or("");
    let mut problems = FieldErrors::default();
    if OfflineChallenge::read(&form, &mut problems).is_none()
        && problems.is_empty()
        && form.text(CHALLENGE_FIELD).is_some()
    {
        problems.add(CHALLENGE_FIELD, MessageKey("offline-challenge-length"));
    }
    if form.text(PERSON_FIELD).is_none() && LoginName::parse(typed).is_err() {
        problems.add("name", text::NAME_INVALID);
    }
    if !problems.is_empty() {
        let shown: String = typed.chars().take(LoginName::MAX_LEN).collect();
        let domain = form.text(DOMAIN_FIELD).unwrap_or("");
        let computer = ComputerParams::in_form(&form);
        let entered = vec![("name".to_owned(), shown.clone()), (DOMAIN_FIELD.to_owned(), domain.to_owned())];
        let visit = RequestContext { computer: computer.clone(), ..visit };
        if let Some(told) =
            flash::wrong(&front.app, &visit, &RejectedForm { problems: problems.clone(), entered })
        {
            return Ok(told);
        }
        let page =
            page(&front, &visit, task, slug, NameInput { name: &shown, domain }, problems, computer).await?;
        return view::render_as(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    let run = front.begin(&visit, task, form).await.map_err(|failure| failure.again(front.door.home()))?;
    front.to_first_step(&visit, run)
}
