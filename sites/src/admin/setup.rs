//! The first day: leads the holder of a one-time link from an empty realm to its first administrator. The configuration says how far
//! the set-up has come, so any node can continue it.

mod changes;
mod discovery;
mod findings;
pub(super) mod finish;
mod forms;

use super::form::confirm;
use super::form::fields::{Fields, refill};
use super::form::inputs::{Section, element_id, mark};
use super::form::lookup;
use super::form::lookup::Suggestion;
use super::form::upload::Upload;
use crate::extract::{Checked, Visit, cookies};
use crate::page_error::PageError;
use crate::view::{Page, go_to, render_as};
use askama::Template;
use axum::Json;
use axum::extract::{OriginalUri, State};
use axum::response::{IntoResponse, Response};
use findings::Found;
use http::{StatusCode, header};
use passquorum_domain::config::{Problem, RealmConfig};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::editing::{Draft, Edit, EditRefusal, Passwords};
use passquorum_sites_engine::configuration::setup::{self, PATH};
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::staff::sign_in;
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::session::SealedCookie;
use std::sync::Arc;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Organisation,
    Domain,
    Users,
    Rights,
    Administrators,
    /// It comes after the first sign-in.
    Finish,
}

impl Step {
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
        format!("{PATH}?step={}", self.name())
    }

    fn before(self) -> Option<Self> {
        Self::ALL.into_iter().rfind(|step| *step < self)
    }

    fn after(self) -> Self {
        Self::ALL.into_iter().find(|step| *step > self).unwrap_or(self)
    }

    /// The step that a form or an address names, if the steps before it are done. Otherwise the first that is not.
    fn wanted(form: &Form, config: &RealmConfig) -> Self {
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
    page: Page,
    step: Step,
    /// The key of the link, until its form is sent.
    key: Option<String>,
    found: Vec<Found>,
    sections: Vec<Section>,
    /// Problems with the ids of their inputs.
    problems: Vec<(String, String)>,
    /// Whether it asks only for the name of the domain.
    discovers: bool,
    /// The value of [`discovery::PRESENTED`].
    presented: String,
    kind: DirectoryKind,
}

/// A request that may set the realm up.
struct Admitted {
    app: App,
    visit: Visit,
    state: Arc<passquorum_domain::state::State>,
    config: Arc<RealmConfig>,
    step: Step,
    key: Option<String>,
    /// Whether the step *Domain* is in its first half.
    discovers: bool,
}

impl Admitted {
    async fn of(app: App, visit: Visit, form: &Form) -> Result<Self, Failure> {
        let state = app.ports.current().await?;
        let config = state.config().cloned().ok_or(Rejection::NoRealm)?;
        let held = cookies::value(&visit.cookies, SealedCookie::Setup.name());
        if held.is_some_and(|held| setup::continues(&app.ports, &state, visit.browser, held)) {
            let step = Step::wanted(form, &config);
            let discovers = step == Step::Domain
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
            return Err(Failure::new(ErrorCode::NotFound).saying(why));
        };
        Ok(Self {
            step: Step::Organisation,
            key: Some(key.to_owned()),
            discovers: false,
            app,
            visit,
            state,
            config,
        })
    }

    async fn page(self, sent: Option<(&Fields, Vec<Problem>)>) -> Result<Response, PageError> {
        let Self { app, visit, config, step, key, discovers, .. } = self;
        let kind = forms::kind(&config, sent.as_ref().map(|(fields, _)| *fields));
        let mut sections =
            if discovers { discovery::sections() } else { forms::sections(step, &config, kind) };
        let presented =
            sent.as_ref().map(|(fields, _)| fields.text(discovery::PRESENTED)).unwrap_or_default();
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
        let listed = |problem: Problem| match inputs().find(|input| input.name == problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None => (String::new(), problem.message),
        };
        let problems = problems.into_iter().map(listed).collect();
        let page = Page::new(&app, &visit, Site::Admin, "Set up")?;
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
    visit: Visit,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let asked = Form::parse(uri.query().unwrap_or("").as_bytes())?;
    Admitted::of(app, visit, &asked).await?.page(None).await
}

pub(super) async fn submit(
    State(app): State<App>,
    visit: Visit,
    Upload(form): Upload,
) -> Result<Response, PageError> {
    let admitted = Admitted::of(app, visit, &form).await?;
    let Admitted { app, visit, state, config, step, key, discovers } = &admitted;
    let mut fields = confirm::opened(&app.ports, visit.browser, form);
    if *discovers {
        discovery::fill(&app.ports, &mut fields).await;
        return form_again(Admitted { discovers: !fields.is_readable(), ..admitted }, fields, Vec::new())
            .await;
    }
    if *step == Step::Rights {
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
    match commit(&app.ports, Edit::new(config.revision, change, Passwords::SealedHere), &note).await {
        Ok(()) if *step == Step::Administrators => {
            let mut response = go_to("/admin/sign-in", cookies::set_return(finish::PATH));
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
        Err(EditRefusal::Invalid(problems)) => form_again(admitted, fields, forms::located(problems)).await,
        Err(EditRefusal::Stale(_)) => Err(Failure::new(ErrorCode::StaleRevision).again(PATH).into()),
        Err(EditRefusal::Level { .. }) => Err(Failure::new(ErrorCode::UpgradeUnfinished).into()),
        Err(EditRefusal::NoRealm) => Err(Failure::internal("a realm with a configuration is gone").into()),
        Err(EditRefusal::Failed(failure)) => Err(failure.into()),
    }
}

/// Suggests groups and OUs to the browser that has used the link.
pub(super) async fn suggest(
    State(app): State<App>,
    visit: Visit,
    Checked(form): Checked,
) -> Result<Json<Vec<Suggestion>>, PageError> {
    let admitted = Admitted::of(app, visit, &Form::default()).await?;
    lookup::suggest_among(&admitted.app.ports, &["group", "OU"], &form).await
}

/// The form with what was entered, and with its problems if it has any.
async fn form_again(
    admitted: Admitted,
    mut fields: Fields,
    more: Vec<Problem>,
) -> Result<Response, PageError> {
    let problems = [fields.take_problems(), more].concat();
    admitted.page(Some((&fields, problems))).await
}

/// The edit names the revision that admitted the visitor, so it fails if the set-up has ended meanwhile.
async fn commit(ports: &Ports, edit: Edit, note: &str) -> Result<(), EditRefusal> {
    Draft::of(ports, edit).await?.judge(ports).await?.commit(ports, Actor::Anonymous, note).await.map(drop)
}
