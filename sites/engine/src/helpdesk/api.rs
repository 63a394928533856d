//! The helpdesk for programs, such as a service desk, through which operators work. They use the same code as the pages, so permissions,
//! counted attempts, audit records and emails are the same.
//!
//! Invariants: a token alone allows nothing: the operator signs in as at the site, and the program keeps the session. Session and proofs
//! about callers are sealed, expire, and are worthless with another token. No cookies are used here, so forms need no CSRF token.

mod approvals;
mod operator_sign_in;

pub use super::person_json::{OutcomeJson, PersonJson};
pub use approvals::{ApprovalsRequest, ApprovalsResponse, review_approvals};
pub use operator_sign_in::{
    FactorRequest, SessionResponse, SignInRequest, SignInResponse, sign_in, submit_factor,
};

use super::approval_request;
use super::lookup::NOT_SERVED;
use super::operator::OperatorContext;
use super::outcome::HelpdeskOutcome;
use super::{
    factor_verification, manual_verification, passcode, prepared_task, question_verification, remove_method,
    ticket_number, workflow,
};
use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::{RECIPIENT_FIELD, VALID_FROM_FIELD};
use crate::locale::Texts;
use crate::methods::calls::NUMBER_FIELD;
use crate::offline::{CHALLENGE_FIELD, COMPUTER_FIELD};
use crate::self_service::refusal::ApiRefusal;
use crate::staff::sign_in::lacks_helpdesk_factor;
use crate::visitor::session::{OperatorSession, SealedCookie, SealedRun};
use crate::visitor::{FormData, Visitor};
use operator_sign_in::second_factor_error;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, WorkflowId};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignOutRequest {
    session: String,
}

/// A search for a user.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchRequest {
    session: String,
    name: String,
    /// The proof from the answer to a verification.
    #[serde(default)]
    proof: Option<String>,
}

/// The user whom the operator saw.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PersonRef {
    name: String,
    guid: String,
    #[serde(default)]
    proof: Option<String>,
}

/// A request about a user that needs no further input.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PersonRequest {
    session: String,
    person: PersonRef,
    #[serde(default)]
    ticket: Option<String>,
}

/// One step in the verification of a caller: their answers, whether they knew the answers that the operator saw, the choice of a
/// method, a page of that method, or the reason for another way.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VerifyCallerRequest {
    session: String,
    person: PersonRef,
    #[serde(default)]
    ticket: Option<String>,
    #[serde(default)]
    day: Option<u64>,
    #[serde(default)]
    answers: BTreeMap<String, String>,
    #[serde(default)]
    knows: Option<bool>,
    #[serde(default)]
    by_number: bool,
    #[serde(default)]
    method: Option<String>,
    #[serde(default)]
    run: Option<String>,
    #[serde(default)]
    fields: BTreeMap<String, String>,
    #[serde(default)]
    reason: Option<String>,
    #[serde(default)]
    tasks: Vec<HelpdeskTask>,
    #[serde(default)]
    details: RequestDetails,
    #[serde(default)]
    withdraw: Option<String>,
}

/// What the tasks of a request for approval depend on.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct RequestDetails {
    to: Option<String>,
    valid_from: Option<String>,
    credentials: Vec<CredentialId>,
    clear_objection: Option<bool>,
}

impl RequestDetails {
    fn into_fields(self) -> impl Iterator<Item = (String, String)> {
        let keeps = (self.clear_objection == Some(false)).then(|| "keep".to_owned());
        let credentials = self.credentials.into_iter().map(|id| (remove_method::FIELD, Some(id.to_string())));
        [(RECIPIENT_FIELD, self.to), (VALID_FROM_FIELD, self.valid_from), ("objection", keeps)]
            .into_iter()
            .chain(credentials)
            .filter_map(|(name, value)| Some((name.to_owned(), value?)))
    }
}

/// A single task.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TaskRequest {
    session: String,
    person: PersonRef,
    #[serde(default)]
    ticket: Option<String>,
    pub task: HelpdeskTask,
    #[serde(default)]
    fields: TaskFields,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WorkflowRequest {
    session: String,
    person: PersonRef,
    #[serde(default)]
    ticket: Option<String>,
    pub workflow: WorkflowId,
    /// The values of the form that the workflow begins with, by field name.
    #[serde(default)]
    first: BTreeMap<String, String>,
    #[serde(default)]
    fields: TaskFields,
}

/// The input of tasks. Missing values are those that the pages preselect.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct TaskFields {
    /// The new password. Without it one is generated.
    new: Option<String>,
    must_change: Option<bool>,
    computer: Option<String>,
    challenge: Option<String>,
    length: Option<usize>,
    hours: Option<u64>,
    credential: Option<CredentialId>,
    to: Option<String>,
    valid_from: Option<String>,
    clear_objection: Option<bool>,
}

impl TaskFields {
    /// Adds these values to the form.
    fn add_to_form(self, form: FormData) -> FormData {
        let Self {
            new,
            must_change,
            computer,
            challenge,
            length,
            hours,
            credential,
            to,
            valid_from,
            clear_objection,
        } = self;
        let password_mode = if new.is_some() { "typed" } else { "made" };
        let must_change = must_change.unwrap_or(true).then(|| "on".to_owned());
        let length = length.unwrap_or(PasscodeText::DEFAULT_LENGTH);
        form.with_field("how", Some(password_mode.to_owned()))
            // A program need not type the password twice.
            .with_field("confirm", new.clone())
            .with_field("new", new)
            .with_field("must-change", must_change)
            .with_field(COMPUTER_FIELD, computer)
            .with_field(CHALLENGE_FIELD, challenge)
            .with_field("length", Some(length.to_string()))
            .with_field("hours", hours.map(|hours| hours.to_string()))
            .with_field(RECIPIENT_FIELD, to)
            .with_field(VALID_FROM_FIELD, valid_from)
            .with_field("objection", (clear_objection == Some(true)).then(|| "clear".to_owned()))
            .with_field(remove_method::FIELD, credential.map(|id| id.to_string()))
    }
}

pub async fn sign_out(app: &App, visitor: &Visitor, request: SignOutRequest) -> Result<(), ApiRefusal> {
    let context = open_session(app, visitor, &request.session, None).await?;
    let result = context.staff.end(&app.ports, &request.session, "signed out").await;
    result.map_err(|error| to_refusal(&context, &error))
}

/// Returns the status of a user.
pub async fn find_user(
    app: &App,
    visitor: &Visitor,
    request: SearchRequest,
) -> Result<PersonJson, ApiRefusal> {
    let SearchRequest { session, name, proof } = request;
    let context = open_session(app, visitor, &session, proof).await?;
    let texts = &context.texts;
    let form = FormData::from(vec![("name".to_owned(), name)]);
    match context.search(&form).await.map_err(|error| to_refusal(&context, &error))? {
        Ok(user) => Ok(PersonJson::new(&context, &user)),
        Err(NOT_SERVED) => {
            Err(to_refusal(&context, &AppError::new(ErrorCode::NotFound).with_message(NOT_SERVED)))
        }
        Err(reason) => {
            let mut problems = FieldErrors::default();
            problems.add("name", reason);
            Err(ApiRefusal::from_field_errors(ErrorCode::BadInput, &problems, texts))
        }
    }
}

/// Returns the answers that a caller should know.
pub async fn show_answers(
    app: &App,
    visitor: &Visitor,
    request: PersonRequest,
) -> Result<OutcomeJson, ApiRefusal> {
    let PersonRequest { session, person, ticket } = request;
    let (context, form) =
        open_session_with_user(app, visitor, &session, person, ticket, FormData::default()).await?;
    outcome_json(&context, question_verification::show_answers(&context, &form).await)
}

pub async fn withdraw_passcode(
    app: &App,
    visitor: &Visitor,
    request: PersonRequest,
) -> Result<OutcomeJson, ApiRefusal> {
    let (context, form) = open_session_with_user(
        app,
        visitor,
        &request.session,
        request.person,
        request.ticket,
        FormData::default(),
    )
    .await?;
    outcome_json(&context, passcode::withdraw(&context, &form).await)
}

/// Checks what a caller said.
pub async fn verify_caller(
    app: &App,
    visitor: &Visitor,
    request: VerifyCallerRequest,
) -> Result<OutcomeJson, ApiRefusal> {
    let VerifyCallerRequest {
        session,
        person,
        ticket,
        day,
        answers,
        knows,
        by_number,
        method,
        run,
        fields,
        reason,
        tasks,
        details,
        withdraw,
    } = request;
    let tasks = tasks.into_iter().map(|task| (approval_request::task_field(task), "on".to_owned()));
    let form = FormData::from(
        answers.into_iter().chain(fields).chain(tasks).chain(details.into_fields()).collect::<Vec<_>>(),
    )
    .with_field(factor_verification::METHOD_FIELD, method)
    .with_field(factor_verification::RUN_FIELD, run)
    .with_field(manual_verification::REASON_FIELD, reason)
    .with_field(NUMBER_FIELD, by_number.then(|| "on".to_owned()))
    .with_field(approval_request::WITHDRAW_FIELD, withdraw)
    .with_field("day", day.map(|day| day.to_string()))
    .with_field("knows", knows.map(|knows| if knows { "yes" } else { "no" }.to_owned()));
    let (context, form) = open_session_with_user(app, visitor, &session, person, ticket, form).await?;
    outcome_json(&context, question_verification::verify(&context, &form).await)
}

/// Does a task. A repeated request with the same `idempotency_key` does not do it again.
pub async fn run_task(
    app: &App,
    visitor: &Visitor,
    task: TaskRequest,
    idempotency_key: String,
) -> Result<OutcomeJson, ApiRefusal> {
    let TaskRequest { session, person, ticket, task, fields } = task;
    let (context, form) = open_session_with_user(
        app,
        visitor,
        &session,
        person,
        ticket,
        fields.add_to_form(FormData::default()).with_field("once", Some(idempotency_key)),
    )
    .await?;
    outcome_json(&context, prepared_task::run_task(&context, &form, task).await)
}

/// Runs a workflow. A repeated request with the same `idempotency_key` does not run it again.
pub async fn run_workflow(
    app: &App,
    visitor: &Visitor,
    request: WorkflowRequest,
    idempotency_key: String,
) -> Result<OutcomeJson, ApiRefusal> {
    let WorkflowRequest { session, person, ticket, workflow, first, fields } = request;
    let form = fields.add_to_form(FormData::from(first.into_iter().collect::<Vec<_>>()));
    let form =
        form.with_field("once", Some(idempotency_key)).with_field("workflow", Some(workflow.to_string()));
    let (context, form) = open_session_with_user(app, visitor, &session, person, ticket, form).await?;
    outcome_json(&context, workflow::run(&context, &Arc::new(form)).await)
}

/// Opens the session of an operator.
async fn open_session(
    app: &App,
    visitor: &Visitor,
    session: &str,
    proof: Option<String>,
) -> Result<OperatorContext, ApiRefusal> {
    let ports = &app.ports;
    let refuse = |error: AppError| {
        ApiRefusal::from_error(&error, visitor.request_id(), &Texts::english(), ports.now())
    };
    let expired = || {
        let reason = "The session has ended or belongs to another token. Sign in again.";
        refuse(AppError::new(ErrorCode::SessionExpired).with_message(reason))
    };
    let OperatorSession { staff, language } =
        SealedCookie::Operator.open(ports, visitor.browser(), session).ok_or_else(expired)?;
    let state = ports.current_state().await.map_err(refuse)?;
    if staff.has_ended(ports, &state, session) {
        return Err(expired());
    }
    if state.config().is_some_and(|config| lacks_helpdesk_factor(config, &staff)) {
        return Err(refuse(second_factor_error()));
    }
    let texts = app.texts_in(language.as_ref());
    let proofs = proof.into_iter().collect();
    Ok(OperatorContext { app: app.clone(), visitor: visitor.clone(), texts, staff, proofs })
}

/// Opens the session, and adds the user and the ticket number to the form.
async fn open_session_with_user(
    app: &App,
    visitor: &Visitor,
    session: &str,
    PersonRef { name, guid, proof }: PersonRef,
    ticket: Option<String>,
    form: FormData,
) -> Result<(OperatorContext, FormData), ApiRefusal> {
    let context = open_session(app, visitor, session, proof).await?;
    let form = form
        .with_field("name", Some(name))
        .with_field("guid", Some(guid))
        .with_field(ticket_number::FIELD, ticket);
    if let Err(reason) = ticket_number::parse(&form) {
        let mut problems = FieldErrors::default();
        problems.add(ticket_number::FIELD, reason);
        return Err(ApiRefusal::from_field_errors(ErrorCode::BadInput, &problems, &context.texts));
    }
    Ok((context, form))
}

fn outcome_json(context: &OperatorContext, outcome: HelpdeskOutcome) -> Result<OutcomeJson, ApiRefusal> {
    let (user, report) = outcome.map_err(|error| to_refusal(context, &error))?;
    match report.code {
        Some(code) if !report.problems.is_empty() => {
            let run = report.prompt.map(|prompt| SealedRun(prompt.run));
            Err(ApiRefusal { run, ..ApiRefusal::from_field_errors(code, &report.problems, &context.texts) })
        }
        _ => Ok(OutcomeJson::new(context, &user, report)),
    }
}

fn to_refusal(context: &OperatorContext, error: &AppError) -> ApiRefusal {
    ApiRefusal::from_error(error, context.visitor.request_id(), &context.texts, context.app.ports.now())
}
