//! The first day: leads the holder of a one-time link from an empty realm to its first administrator. The configuration says how far
//! the set-up has come, so any node can continue it.

mod changes;
mod discovery;
mod findings;
pub(super) mod finish;
mod forms;

use super::form::confirm;
use super::form::fields::{FormReader, refill};
use super::form::inputs::{FormSection, element_id, mark};
use super::form::lookup;
use super::form::lookup::LookupSuggestion;
use super::form::upload::MultipartForm;
use crate::extract::{CsrfCheckedForm, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::{PageLayout, go_to, render_as};
use askama::Template;
use axum::Json;
use axum::extract::{OriginalUri, State};
use axum::response::{IntoResponse, Response};
use findings::SetupFinding;
use http::{StatusCode, header};
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, EditError, PasswordOrigin};
use passquorum_sites_engine::configuration::setup::{self, SETUP_PATH};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::staff::sign_in;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::SealedCookie;
use std::sync::Arc;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum SetupStep {
    Organisation,
    Domain,
    Users,
    Rights,
    Administrators,
    /// It comes after the first sign-in.
    Finish,
}

impl SetupStep {
    const ALL: [Self; 6] =
        [Self::Organisation, Self::Domain, Self::Users, Self::Rights, Self::Administrators, Self::Finish];

    fn name(self) -> &'static str {
        match self {
            Self::Organisation => "Name",
            Self::Domain => "Domain",
            Self::Users => "Users",
            Self::Rights => "Rights",
            Self::Administrators => "Administrators",
            Self::Finish => "Test",
        }
    }

    fn address(self) -> String {
        format!("{SETUP_PATH}?step={}", self.name())
    }

    fn before(self) -> Option<Self> {
        Self::ALL.into_iter().rfind(|step| *step < self)
    }

    fn after(self) -> Self {
        Self::ALL.into_iter().find(|step| *step > self).unwrap_or(self)
    }

    /// The step that a form or an address names, if the steps before it are done. Otherwise the first that is not.
    fn wanted(form: &FormData, config: &RealmConfig) -> Self {
        let (next, furthest) = match (config.user_connections().next().is_none(), config.policies.is_empty())
        {
            (true, _) => (Self::Domain, Self::Domain),
            (_, true) => (Self::Users, Self::Users),
            _ => (Self::Rights, Self::Administrators),
        };
        let named = Self::ALL.into_iter().find(|step| Some(step.name()) == form.text("step"));
        named.filter(|step| *step <= furthest).unwrap_or(next)
    }
}

#[derive(Template)]
#[template(path = "admin/setup.html")]
struct SetupPage {
    page: PageLayout,
    step: SetupStep,
    /// The key of the link, until its form is sent.
    key: Option<String>,
    found: Vec<SetupFinding>,
    sections: Vec<FormSection>,
    /// Problems with the ids of their inputs.
    problems: Vec<(String, String)>,
    /// Whether it asks only for the name of the domain.
    discovers: bool,
    /// The value of [`discovery::CA_SOURCE_FIELD`].
    presented: String,
    kind: DirectoryKind,
}

/// A request that may set the realm up.
struct SetupContext {
    app: App,
    visit: RequestContext,
    state: Arc<passquorum_domain::state::RealmState>,
    config: Arc<RealmConfig>,
    step: SetupStep,
    key: Option<String>,
    /// Whether the step *Domain* is in its first half.
    discovers: bool,
}

impl SetupContext {
    async fn of(app: App, visit: RequestContext, form: &FormData) -> Result<Self, AppError> {
        let state = app.ports.current().await?;
        let config = state.config().cloned().ok_or(Rejection::NoRealm)?;
        let held = cookies::value(&visit.cookies, SealedCookie::Setup.name());
        if held.is_some_and(|held| setup::continues(&app.ports, &state, visit.browser, held)) {
            let step = SetupStep::wanted(form, &config);
            let discovers = step == SetupStep::Domain
                && config.user_connections().next().is_none()
                && form.text("servers").is_none();
            return Ok(Self { step, key: None, discovers, app, visit, state, config });
        }
        let Some(key) = form.text("key").filter(|key| setup::admits(&app.ports, &state, key)) else {
            let why = if setup::is_open(&config) {
                "Set-up needs the latest link, which must be unused and less than a day old. On a node's host, passquorum access link prints one."
            } else {
                "The set-up is over. Administrators sign in on the Admin site."
            };
            return Err(AppError::new(ErrorCode::NotFound).saying(why));
        };
        Ok(Self {
            step: SetupStep::Organisation,
            key: Some(key.to_owned()),
            discovers: false,
            app,
            visit,
            state,
            config,
        })
    }

    async fn page(self, sent: Option<(&FormReader, Vec<ConfigProblem>)>) -> Result<Response, PageError> {
        let Self { app, visit, config, step, key, discovers, .. } = self;
        let kind = forms::kind(&config, sent.as_ref().map(|(fields, _)| *fields));
        let mut sections =
            if discovers { discovery::sections() } else { forms::sections(step, &config, kind) };
        let presented =
            sent.as_ref().map(|(fields, _)| fields.text(discovery::CA_SOURCE_FIELD)).unwrap_or_default();
        let (status, problems) = match sent {
            None => (StatusCode::OK, Vec::new()),
            Some((fields, problems)) => {
                discovery::ask_for_confirmation(&mut sections, fields);
                refill(&mut sections, fields);
                confirm::seal(&app.ports, visit.browser, &mut sections, fields)?;
                mark(&mut sections, &problems);
                (
                    if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY },
                    problems,
                )
            }
        };
        let inputs = || sections.iter().flat_map(|section| &section.inputs);
        let listed = |problem: ConfigProblem| match inputs().find(|input| input.name == problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None => (String::new(), problem.message),
        };
        let problems = problems.into_iter().map(listed).collect();
        let page = PageLayout::new(&app, &visit, Site::Admin, "Set up")?;
        let found = findings::before(step, &app.ports, &config).await;
        render_as(
            status,
            &SetupPage { page, step, key, found, sections, problems, discovers, presented, kind },
        )
    }
}

/// Opening the link uses nothing up, since mail scanners and chat programs open links too.
pub(super) async fn show(
    State(app): State<App>,
    visit: RequestContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let asked = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    SetupContext::of(app, visit, &asked).await?.page(None).await
}

pub(super) async fn submit(
    State(app): State<App>,
    visit: RequestContext,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let admitted = SetupContext::of(app, visit, &form).await?;
    let SetupContext { app, visit, state, config, step, key, discovers } = &admitted;
    let mut fields = confirm::opened(&app.ports, visit.browser, form);
    if *discovers {
        discovery::fill(&app.ports, &mut fields).await;
        return form_again(SetupContext { discovers: !fields.is_readable(), ..admitted }, fields, Vec::new())
            .await;
    }
    if *step == SetupStep::Rights {
        return match changes::script(config, &mut fields) {
            Some((name, script)) => {
                let name = format!("attachment; filename=\"{name}\"");
                Ok((
                    [
                        (header::CONTENT_TYPE, "text/plain; charset=utf-8"),
                        (header::CONTENT_DISPOSITION, &name),
                    ],
                    script,
                )
                    .into_response())
            }
            None => form_again(admitted, fields, Vec::new()).await,
        };
    }
    let sections = forms::sections(*step, config, forms::kind(config, Some(&fields)));
    lookup::resolve(&app.ports, config, &sections, &mut fields).await;
    let change = changes::of(*step, &app.ports, config, &mut fields).await?;
    let Some(change) = change.filter(|_| fields.is_readable()) else {
        return form_again(admitted, fields, Vec::new()).await;
    };
    let first = changes::first_administrator(&app.ports, config, &fields).await?;
    let note = format!("Set-up, {}, from {}", step.name(), visit.source);
    match commit(&app.ports, ConfigEdit::new(config.revision, change, PasswordOrigin::SealedHere), &note)
        .await
    {
        Ok(()) if *step == SetupStep::Administrators => {
            let mut response = go_to("/admin/sign-in", cookies::set_return(finish::PAGE_PATH));
            let cookie = match first {
                Some(subject) => cookies::set_sealed(
                    SealedCookie::Setup,
                    sign_in::first_administrator(&app.ports, visit.browser, subject)?,
                ),
                None => cookies::cleared(SealedCookie::Setup.name()),
            };
            response.headers_mut().append(header::SET_COOKIE, cookie);
            Ok(response)
        }
        Ok(()) => {
            let session =
                key.as_ref().map(|_| setup::session(&app.ports, state, visit.browser)).transpose()?;
            Ok(go_to(
                &step.after().address(),
                session.map(|sealed| cookies::set_sealed(SealedCookie::Setup, sealed)),
            ))
        }
        Err(EditError::Invalid(problems)) => form_again(admitted, fields, forms::located(problems)).await,
        Err(EditError::Stale(_)) => Err(AppError::new(ErrorCode::StaleRevision).again(SETUP_PATH).into()),
        Err(EditError::LevelTooLow { .. }) => Err(AppError::new(ErrorCode::UpgradeUnfinished).into()),
        Err(EditError::NoRealm) => Err(AppError::internal("a realm with a configuration is gone").into()),
        Err(EditError::Failed(failure)) => Err(failure.into()),
    }
}

/// Suggests groups and OUs to the browser that has used the link.
pub(super) async fn suggest(
    State(app): State<App>,
    visit: RequestContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Json<Vec<LookupSuggestion>>, PageError> {
    let admitted = SetupContext::of(app, visit, &FormData::default()).await?;
    lookup::suggest_among(&admitted.app.ports, &["group", "OU"], &form).await
}

/// The form with what was entered, and with its problems if it has any.
async fn form_again(
    admitted: SetupContext,
    mut fields: FormReader,
    more: Vec<ConfigProblem>,
) -> Result<Response, PageError> {
    let problems = [fields.take_problems(), more].concat();
    admitted.page(Some((&fields, problems))).await
}

/// The edit names the revision that admitted the visitor, so it fails if the set-up has ended meanwhile.
async fn commit(ports: &Ports, edit: ConfigEdit, note: &str) -> Result<(), EditError> {
    DraftEdit::of(ports, edit)
        .await?
        .judge(ports)
        .await?
        .commit(ports, Actor::Anonymous, note)
        .await
        .map(drop)
}
