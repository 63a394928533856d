//! The first day: leads the holder of a one-time link from an empty realm to its first administrator. The configuration says how far
//! the set-up has come, so any node can continue it.

mod changes;
mod discovery;
mod findings;
pub(super) mod finish;
mod forms;

use super::form::confirm;
use super::form::fields::{FormReader, refill};
use super::form::inputs::{FormSection, attach_problems, element_id};
use super::form::lookup;
use super::form::lookup::LookupSuggestion;
use super::form::upload::MultipartForm;
use crate::extract::{CsrfCheckedForm, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status, see_other};
use askama::Template;
use axum::Json;
use axum::extract::{OriginalUri, State};
use axum::response::{IntoResponse, Response};
use findings::SetupFinding;
use http::{StatusCode, header};
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::policy::safeguards::Location;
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

    fn url(self) -> String {
        format!("{SETUP_PATH}?step={}", self.name())
    }

    fn previous(self) -> Option<Self> {
        Self::ALL.into_iter().rfind(|step| *step < self)
    }

    fn next(self) -> Self {
        Self::ALL.into_iter().find(|step| *step > self).unwrap_or(self)
    }

    /// The step that a form or an address names, if the steps before it are done. Otherwise the first that is not.
    fn from_form(form: &FormData, config: &RealmConfig) -> Self {
        let (next, furthest) = match (config.user_connections().next().is_none(), config.policies.is_empty())
        {
            (true, _) => (Self::Domain, Self::Domain),
            (_, true) => (Self::Users, Self::Users),
            _ => (Self::Rights, Self::Administrators),
        };
        let requested = Self::ALL.into_iter().find(|step| Some(step.name()) == form.text("step"));
        requested.filter(|step| *step <= furthest).unwrap_or(next)
    }
}

#[derive(Template)]
#[template(path = "admin/setup.html")]
struct SetupPage {
    page: PageLayout,
    step: SetupStep,
    /// The key of the link, until its form is sent.
    key: Option<String>,
    findings: Vec<SetupFinding>,
    sections: Vec<FormSection>,
    /// Problems with the ids of their inputs.
    problems: Vec<(String, String)>,
    /// Whether it asks only for the name of the domain.
    is_discovery: bool,
    /// The value of [`discovery::CA_SOURCE_FIELD`].
    ca_source: String,
    kind: DirectoryKind,
    back: Option<SetupStep>,
}

/// A request that may set the realm up.
struct SetupContext {
    app: App,
    request: RequestContext,
    state: Arc<passquorum_domain::state::RealmState>,
    config: Arc<RealmConfig>,
    step: SetupStep,
    key: Option<String>,
    /// Whether the step *Domain* is in its first half.
    is_discovery: bool,
}

impl SetupContext {
    async fn authorize(app: App, request: RequestContext, form: &FormData) -> Result<Self, AppError> {
        let state = app.ports.current_state().await?;
        let config = state.config().cloned().ok_or(Rejection::NoRealm)?;
        let cookie = cookies::get(&request.cookies, SealedCookie::Setup.name());
        if cookie.is_some_and(|cookie| setup::is_valid_session(&app.ports, &state, request.browser, cookie)) {
            let step = SetupStep::from_form(form, &config);
            let is_discovery = step == SetupStep::Domain
                && config.user_connections().next().is_none()
                && form.text("servers").is_none();
            return Ok(Self { step, key: None, is_discovery, app, request, state, config });
        }
        let Some(key) = form.text("key").filter(|key| setup::is_valid_key(&app.ports, &state, key)) else {
            let message = if setup::is_open(&config) {
                "This set-up link is missing, used, replaced or more than a day old. For a new one, run passquorum access link on the server."
            } else {
                "The set-up is over. Administrators sign in on the Admin site."
            };
            return Err(AppError::new(ErrorCode::NotFound).with_message(message));
        };
        Ok(Self {
            step: SetupStep::Organisation,
            key: Some(key.to_owned()),
            is_discovery: false,
            app,
            request,
            state,
            config,
        })
    }

    async fn render_page(
        self,
        submission: Option<(&FormReader, Vec<ConfigProblem>)>,
    ) -> Result<Response, PageError> {
        let Self { app, request, config, step, key, is_discovery, .. } = self;
        let kind = forms::directory_kind(&config, submission.as_ref().map(|(fields, _)| *fields));
        let mut sections = if is_discovery {
            discovery::sections()
        } else {
            forms::sections(&app.ports, step, &config, kind)
        };
        if step == SetupStep::Organisation
            && request.visitor().location(&app.ports, &config) == Location::Outside
        {
            sections.push(forms::networks_section(&config.general, &request.visitor()));
        }
        let ca_source = submission
            .as_ref()
            .map(|(fields, _)| fields.text(discovery::CA_SOURCE_FIELD))
            .unwrap_or_default();
        let (status, problems) = match submission {
            None => (StatusCode::OK, Vec::new()),
            Some((fields, problems)) => {
                discovery::add_confirmation_inputs(&mut sections, fields);
                refill(&mut sections, fields);
                confirm::seal_secrets(&app.ports, request.browser, &mut sections, fields)?;
                attach_problems(&mut sections, &problems);
                (
                    if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY },
                    problems,
                )
            }
        };
        if step == SetupStep::Domain
            && !is_discovery
            && let Some(section) = sections.last_mut()
        {
            forms::fold_known_details(section, kind);
        }
        let inputs = || sections.iter().flat_map(|section| &section.inputs);
        let summarize = |problem: ConfigProblem| match inputs().find(|input| input.name == problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None => (String::new(), problem.message),
        };
        let problems = problems.into_iter().map(summarize).collect();
        let page = PageLayout::new(&app, &request, Site::Admin, "Set up")?;
        let follows_discovery =
            step == SetupStep::Domain && !is_discovery && config.user_connections().next().is_none();
        let back = if follows_discovery { Some(step) } else { step.previous() };
        let findings = findings::check_previous_step(step, &app.ports, &config).await;
        render_with_status(
            status,
            &SetupPage { page, step, key, findings, sections, problems, is_discovery, ca_source, kind, back },
        )
    }
}

/// Opening the link uses nothing up, since email scanners and chat programs open links too.
pub(super) async fn show_step(
    State(app): State<App>,
    request: RequestContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let query = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    SetupContext::authorize(app, request, &query).await?.render_page(None).await
}

pub(super) async fn submit_step(
    State(app): State<App>,
    request: RequestContext,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let context = SetupContext::authorize(app, request, &form).await?;
    let SetupContext { app, request, state, config, step, key, is_discovery } = &context;
    let mut fields = confirm::restore_secrets(&app.ports, request.browser, form);
    if *is_discovery {
        discovery::discover_domain(&app.ports, &mut fields).await;
        return rerender_form(
            SetupContext { is_discovery: !fields.is_valid(), ..context },
            fields,
            Vec::new(),
        )
        .await;
    }
    if *step == SetupStep::Rights {
        return match changes::delegation_script(config, &mut fields) {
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
            None => rerender_form(context, fields, Vec::new()).await,
        };
    }
    let sections = forms::sections(&app.ports, *step, config, forms::directory_kind(config, Some(&fields)));
    lookup::resolve_short_names(&app.ports, config, &sections, &mut fields).await;
    let change = changes::read_step(*step, &app.ports, config, &mut fields).await?;
    let Some(change) = change.filter(|_| fields.is_valid()) else {
        return rerender_form(context, fields, Vec::new()).await;
    };
    let first_admin = changes::find_first_administrator(&app.ports, config, &fields).await?;
    let note = format!("Set-up, {}, from {}", step.name(), request.source);
    match commit_edit(&app.ports, ConfigEdit::new(config.revision, change, PasswordOrigin::SealedHere), &note)
        .await
    {
        Ok(()) if *step == SetupStep::Administrators => {
            let mut response = see_other("/admin/sign-in", cookies::set_return_path(finish::PAGE_PATH));
            let cookie = match first_admin {
                Some(subject) => cookies::set_sealed(
                    SealedCookie::Setup,
                    sign_in::seal_first_admin_cookie(&app.ports, request.browser, subject)?,
                ),
                None => cookies::clear(SealedCookie::Setup.name()),
            };
            response.headers_mut().append(header::SET_COOKIE, cookie);
            Ok(response)
        }
        Ok(()) => {
            let session =
                key.as_ref().map(|_| setup::seal_session(&app.ports, state, request.browser)).transpose()?;
            Ok(see_other(
                &step.next().url(),
                session.map(|sealed| cookies::set_sealed(SealedCookie::Setup, sealed)),
            ))
        }
        Err(EditError::Invalid(problems)) => {
            rerender_form(context, fields, forms::locate_problems(problems)).await
        }
        Err(EditError::Stale(_)) => {
            Err(AppError::new(ErrorCode::StaleRevision).with_retry_path(SETUP_PATH).into())
        }
        Err(EditError::LevelTooLow { .. }) => Err(AppError::new(ErrorCode::UpgradeUnfinished).into()),
        Err(EditError::NoRealm) => Err(AppError::internal("a realm with a configuration is gone").into()),
        Err(EditError::Failed(error)) => Err(error.into()),
    }
}

/// Suggests groups and OUs to the browser that has used the link.
pub(super) async fn suggest_objects(
    State(app): State<App>,
    request: RequestContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Json<Vec<LookupSuggestion>>, PageError> {
    let context = SetupContext::authorize(app, request, &FormData::default()).await?;
    lookup::suggest_for_kinds(&context.app.ports, &["group", "OU"], &form).await
}

/// The form with what was entered, and with its problems if it has any.
async fn rerender_form(
    context: SetupContext,
    mut fields: FormReader,
    extra_problems: Vec<ConfigProblem>,
) -> Result<Response, PageError> {
    let problems = [fields.take_problems(), extra_problems].concat();
    context.render_page(Some((&fields, problems))).await
}

/// The edit names the revision that admitted the visitor, so it fails if the set-up has ended meanwhile.
async fn commit_edit(ports: &Ports, edit: ConfigEdit, note: &str) -> Result<(), EditError> {
    DraftEdit::prepare(ports, edit)
        .await?
        .validate(ports)
        .await?
        .commit(ports, Actor::Anonymous, note)
        .await
        .map(drop)
}
