//! The handlers of the Helpdesk site: each passes a form to the engine and draws the result.

use super::desk::Desk;
use crate::extract::Checked;
use crate::extract::computer::{Computer, OfflineFields};
use crate::extract::cookies;
use crate::page_error::{self, PageError};
use crate::view::input_kind::InputKind;
use crate::view::{Page, go, render, render_as, status_with};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::{StatusCode, header};
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, MustChange};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::failure::problems::Problems;
use passquorum_sites_engine::helpdesk::by_method::Asking;
use passquorum_sites_engine::helpdesk::caller::Caller;
use passquorum_sites_engine::helpdesk::desk::Said;
use passquorum_sites_engine::helpdesk::person_status::PersonStatus;
use passquorum_sites_engine::helpdesk::workflow::{self, Offer};
use passquorum_sites_engine::helpdesk::{another_way, bookmark, errand, first, passcode, reset, verify};
use passquorum_sites_engine::locale::Key;
use passquorum_sites_engine::people::methods::credentials::{self, Listed};
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::step_form::{StepForm, Takes};
use std::sync::Arc;

const START: &str = "/helpdesk/";

#[derive(Template)]
#[template(path = "helpdesk/start.html")]
struct StartPage {
    page: Page,
    name: String,
    problems: Problems,
}

impl StartPage {
    fn new(desk: &Desk, name: &str, problems: Problems) -> Result<Self, Failure> {
        let page = Page::new(&desk.app, &desk.visit, Site::Helpdesk, Key("find-user"))?
            .reloaded_from(START.to_owned());
        Ok(Self { page, name: name.to_owned(), problems })
    }
}

#[derive(Template)]
#[template(path = "helpdesk/user.html")]
struct UserPage {
    page: Page,
    said: Said,
    problems: Problems,
    user: PersonStatus,
    /// The workflows that the operator may run for the user.
    workflows: Vec<Offer>,
    /// The id of this page's forms. A repeated form does not make its change again.
    once: String,
    offline: OfflineFields,
}

impl UserPage {
    /// The initial values of the form for a passcode.
    const LENGTH: usize = PasscodeText::USUAL;
    const HOURS: u64 = passcode::USUAL_HOURS;
    /// The bounds of the reason for a verification in another way.
    const SHORTEST: usize = another_way::SHORTEST;
    const LONGEST: usize = another_way::LONGEST;

    /// The name of a numbered field.
    fn numbered(&self, name: &str, index: usize) -> String {
        format!("{name}-{index}")
    }
}

/// A page of the method that verifies a caller.
#[derive(Template)]
#[template(path = "helpdesk/method.html")]
struct MethodPage {
    page: Page,
    problems: Problems,
    user: PersonStatus,
    form: StepForm,
    run: String,
    /// The address of the user's page.
    back: String,
}

#[derive(Template)]
#[template(path = "helpdesk/workflow.html")]
struct WorkflowPage {
    page: Page,
    problems: Problems,
    user: PersonStatus,
    offer: Offer,
    /// The form that the workflow begins with.
    first: Option<StepForm>,
    resets: bool,
    /// Whether the operator types the new password.
    types: bool,
    assigns: bool,
    removes: bool,
    /// The id of this form. A repeated form is not carried out again.
    once: String,
    offline: OfflineFields,
}

impl WorkflowPage {
    /// The initial values of the form for a passcode.
    const LENGTH: usize = PasscodeText::USUAL;
    const HOURS: u64 = passcode::USUAL_HOURS;
}

/// The kind of a credential, and what distinguishes it from others of that kind.
fn described(page: &Page, listed: &Listed) -> String {
    let texts = page.texts();
    let (kind, called) = (texts.text(credentials::title(listed.kind).0), texts.say(&listed.called()));
    if called == kind { kind } else { format!("{kind}: {called}") }
}

pub(super) async fn start(desk: Desk) -> Result<Response, PageError> {
    render(&StartPage::new(&desk, "", Problems::default())?)
}

pub(super) async fn find(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    match desk.search(&form).await? {
        Ok(user) => person(&desk, user, Said::default()),
        Err(message) => {
            let mut problems = Problems::default();
            problems.add("name", message);
            let page = StartPage::new(&desk, form.text("name").unwrap_or(""), problems)?;
            render_as(StatusCode::UNPROCESSABLE_ENTITY, &page)
        }
    }
}

pub(super) async fn find_again(desk: Desk, Path(sealed): Path<String>) -> Result<Response, PageError> {
    match bookmark::open(&desk, &sealed).await? {
        Some(user) => person(&desk, user, Said::default()),
        None => Ok(go(START, None)),
    }
}

pub(super) async fn verify(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    let (user, mut said) = verify::verify(&desk, &form).await?;
    let Some(Asking { form, run }) = said.asking.take() else { return person(&desk, user, said) };
    let (back, problems) = (address(&desk, &user)?, said.problems);
    let page =
        Page::new(&desk.app, &desk.visit, Site::Helpdesk, Key("verify-title"))?.reloaded_from(back.clone());
    render_as(status_with(&problems), &MethodPage { page, problems, user, form, run, back })
}

pub(super) async fn show_answers(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    let (user, said) = verify::show_answers(&desk, &form).await?;
    person(&desk, user, said)
}

pub(super) async fn act(desk: Desk, form: Form, task: HelpdeskTask) -> Result<Response, PageError> {
    let (user, said) = errand::act(&desk, &form, task).await?;
    // After an error the operator need not ask the caller for the challenge again.
    let offline = Computer::in_form(&form).offline.filter(|_| !said.problems.is_empty());
    person_with(&desk, user, said, offline.unwrap_or_default())
}

pub(super) async fn show_workflow(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    let (user, workflow) = workflow::chosen(&desk, &form).await?;
    form_for(&desk, user, &workflow, None, Problems::default()).await
}

pub(super) async fn run_workflow(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    let form = Arc::new(form);
    let (user, said) = workflow::run(&desk, &form).await?;
    let workflow = workflow::named(&form).and_then(|id| user.policy.helpdesk.workflow(id)).cloned();
    match workflow {
        // The operator corrects the errors in the same form.
        Some(workflow) if !said.problems.is_empty() => {
            form_for(&desk, user, &workflow, Some(&form), said.problems).await
        }
        _ => person(&desk, user, said),
    }
}

/// The address that the browser loads when the operator reloads a page about this user, or goes back to it.
fn address(desk: &Desk, user: &PersonStatus) -> Result<String, Failure> {
    // Nodes of the release before have no page for a bookmark.
    if desk.app.ports.consensus.local().level() < FeatureLevel::SEVENTH {
        return Ok(START.to_owned());
    }
    Ok(format!("{START}user/{}", bookmark::seal(desk, user)?))
}

/// Draws the page of a user with the result of the request.
fn person(desk: &Desk, user: PersonStatus, said: Said) -> Result<Response, PageError> {
    person_with(desk, user, said, OfflineFields::default())
}

fn person_with(
    desk: &Desk,
    user: PersonStatus,
    mut said: Said,
    offline: OfflineFields,
) -> Result<Response, PageError> {
    // The browser's history keeps the title, so it contains no name.
    let page = Page::new(&desk.app, &desk.visit, Site::Helpdesk, Key("account"))?;
    let (problems, proof) = (std::mem::take(&mut said.problems), said.proof.take());
    let status = match said.run.as_ref().and_then(|run| run.stopped.as_ref()) {
        Some(failure) => page_error::status(failure),
        None => status_with(&problems),
    };
    let workflows = user.workflows().map(|workflow| Offer::new(workflow, &desk.texts)).collect();
    let once = fresh_uuid(&*desk.app.ports.entropy).to_string();
    let page = page.reloaded_from(address(desk, &user)?);
    let mut response = render_as(status, &UserPage { page, said, problems, user, workflows, once, offline })?;
    if let Some((cookie, sealed)) = proof {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_sealed(cookie, sealed));
    }
    Ok(response)
}

/// Draws the form of a workflow with the values that the operator entered before.
async fn form_for(
    desk: &Desk,
    user: PersonStatus,
    workflow: &HelpdeskWorkflow,
    form: Option<&Form>,
    problems: Problems,
) -> Result<Response, PageError> {
    let first = first::page(desk, &user, workflow, form).await?;
    let offer = Offer::new(workflow, &desk.texts);
    let page = Page::new(&desk.app, &desk.visit, Site::Helpdesk, offer.name.clone())?;
    let status = status_with(&problems);
    let template = WorkflowPage {
        page: page.reloaded_from(address(desk, &user)?),
        problems,
        user,
        offer,
        first,
        resets: workflow.tasks.contains(HelpdeskTask::ResetPassword),
        types: form.is_some_and(|form| !reset::is_made(form)),
        assigns: workflow.tasks.contains(HelpdeskTask::AssignPasscode),
        removes: workflow.tasks.contains(HelpdeskTask::RemoveMethod),
        once: fresh_uuid(&*desk.app.ports.entropy).to_string(),
        offline: form.and_then(|form| Computer::in_form(form).offline).unwrap_or_default(),
    };
    render_as(status, &template)
}
