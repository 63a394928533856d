//! The helpdesk for programs, such as a service desk, through which operators work. They use the same code as the pages, so permissions,
//! counted attempts, audit records and mails are the same.
//!
//! Invariants: a token alone allows nothing: the operator signs in as at the site, and the program keeps the session. Session and proofs
//! about callers are sealed, expire, and are worthless with another token. No cookies are used here, so forms need no CSRF token.

mod operator_sign_in;

pub use super::person_json::{OutcomeJson, PersonJson};
pub use operator_sign_in::{
    FactorRequest, SessionResponse, SignInRequest, SignInResponse, pass_factor, sign_in,
};

use super::lookup::NOT_SERVED;
use super::operator::OperatorContext;
use super::outcome::HelpdeskOutcome;
use super::{
    factor_verification, manual_verification, passcode, prepared_task, question_verification, workflow,
};
use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::{RECIPIENT_FIELD, VALID_FROM_FIELD};
use crate::locale::Texts;
use crate::offline::{CHALLENGE_FIELD, COMPUTER_FIELD};
use crate::self_service::refusal::ApiRefusal;
use crate::staff::sign_in::lacks_helpdesk_factor;
use crate::visitor::session::{OperatorSession, SealedCookie, SealedRun};
use crate::visitor::{FormData, Visitor};
use operator_sign_in::needs_second_factor;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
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
}

/// One step in the verification of a caller: their answers, whether they knew the answers that the operator saw, the choice of a
/// method, a page of that method, or the reason for another way.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VerifyCallerRequest {
    session: String,
    person: PersonRef,
    #[serde(default)]
    day: Option<u64>,
    #[serde(default)]
    answers: BTreeMap<String, String>,
    #[serde(default)]
    knows: Option<bool>,
    #[serde(default)]
    method: Option<String>,
    #[serde(default)]
    run: Option<String>,
    #[serde(default)]
    fields: BTreeMap<String, String>,
    #[serde(default)]
    reason: Option<String>,
}

/// A single task.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TaskRequest {
    session: String,
    person: PersonRef,
    pub task: HelpdeskTask,
    #[serde(default)]
    fields: TaskFields,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WorkflowRequest {
    session: String,
    person: PersonRef,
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
}

impl TaskFields {
    /// Adds these values to the form.
    fn onto(self, form: FormData) -> FormData {
        let Self { new, must_change, computer, challenge, length, hours, credential, to, valid_from } = self;
        let how = if new.is_some() { "typed" } else { "made" };
        let must_change = must_change.unwrap_or(true).then(|| "on".to_owned());
        let length = length.unwrap_or(PasscodeText::DEFAULT_LENGTH);
        form.with("how", Some(how.to_owned()))
            // A program need not type the password twice.
            .with("confirm", new.clone())
            .with("new", new)
            .with("must-change", must_change)
            .with(COMPUTER_FIELD, computer)
            .with(CHALLENGE_FIELD, challenge)
            .with("length", Some(length.to_string()))
            .with("hours", hours.map(|hours| hours.to_string()))
            .with(RECIPIENT_FIELD, to)
            .with(VALID_FROM_FIELD, valid_from)
            .with("credential", credential.map(|id| id.to_string()))
    }
}

pub async fn sign_out(app: &App, visitor: &Visitor, over: SignOutRequest) -> Result<(), ApiRefusal> {
    let context = context(app, visitor, &over.session, None).await?;
    let ended = if app.ports.consensus.local().level() < FeatureLevel::SEVENTH {
        Err(AppError::new(ErrorCode::UpgradeUnfinished))
    } else {
        context.staff.end(&app.ports, &over.session, "signed out").await
    };
    ended.map_err(|failure| refusal(&context, &failure))
}

/// Returns the status of a user.
pub async fn find(app: &App, visitor: &Visitor, asked: SearchRequest) -> Result<PersonJson, ApiRefusal> {
    let SearchRequest { session, name, proof } = asked;
    let context = context(app, visitor, &session, proof).await?;
    let texts = &context.texts;
    let form = FormData::from(vec![("name".to_owned(), name)]);
    match context.search(&form).await.map_err(|failure| refusal(&context, &failure))? {
        Ok(user) => Ok(PersonJson::of(&context, &user)),
        Err(NOT_SERVED) => Err(refusal(&context, &AppError::new(ErrorCode::NotFound).saying(NOT_SERVED))),
        Err(why) => {
            let mut problems = FieldErrors::default();
            problems.add("name", why);
            Err(ApiRefusal::to_mend(ErrorCode::BadInput, &problems, texts))
        }
    }
}

/// Returns the answers that a caller should know.
pub async fn show_answers(
    app: &App,
    visitor: &Visitor,
    asked: PersonRequest,
) -> Result<OutcomeJson, ApiRefusal> {
    let PersonRequest { session, person } = asked;
    let (context, form) = about(app, visitor, &session, person, FormData::default()).await?;
    outcome_json(&context, question_verification::show_answers(&context, &form).await)
}

pub async fn withdraw_passcode(
    app: &App,
    visitor: &Visitor,
    asked: PersonRequest,
) -> Result<OutcomeJson, ApiRefusal> {
    let (context, form) = about(app, visitor, &asked.session, asked.person, FormData::default()).await?;
    outcome_json(&context, passcode::withdraw(&context, &form).await)
}

/// Checks what a caller said.
pub async fn verify(
    app: &App,
    visitor: &Visitor,
    said: VerifyCallerRequest,
) -> Result<OutcomeJson, ApiRefusal> {
    let VerifyCallerRequest { session, person, day, answers, knows, method, run, fields, reason } = said;
    let form = FormData::from(answers.into_iter().chain(fields).collect::<Vec<_>>())
        .with(factor_verification::METHOD_FIELD, method)
        .with(factor_verification::RUN_FIELD, run)
        .with(manual_verification::REASON_FIELD, reason)
        .with("day", day.map(|day| day.to_string()))
        .with("knows", knows.map(|knows| if knows { "yes" } else { "no" }.to_owned()));
    let (context, form) = about(app, visitor, &session, person, form).await?;
    outcome_json(&context, question_verification::verify(&context, &form).await)
}

/// Does a task. A repeated request with the same `once` does not do it again.
pub async fn act(
    app: &App,
    visitor: &Visitor,
    task: TaskRequest,
    once: String,
) -> Result<OutcomeJson, ApiRefusal> {
    let TaskRequest { session, person, task, fields } = task;
    let (context, form) =
        about(app, visitor, &session, person, fields.onto(FormData::default()).with("once", Some(once)))
            .await?;
    outcome_json(&context, prepared_task::act(&context, &form, task).await)
}

/// Runs a workflow. A repeated request with the same `once` does not run it again.
pub async fn run(
    app: &App,
    visitor: &Visitor,
    asked: WorkflowRequest,
    once: String,
) -> Result<OutcomeJson, ApiRefusal> {
    let WorkflowRequest { session, person, workflow, first, fields } = asked;
    let form = fields.onto(FormData::from(first.into_iter().collect::<Vec<_>>()));
    let form = form.with("once", Some(once)).with("workflow", Some(workflow.to_string()));
    let (context, form) = about(app, visitor, &session, person, form).await?;
    outcome_json(&context, workflow::run(&context, &Arc::new(form)).await)
}

/// Opens the session of an operator.
async fn context(
    app: &App,
    visitor: &Visitor,
    session: &str,
    proof: Option<String>,
) -> Result<OperatorContext, ApiRefusal> {
    let ports = &app.ports;
    let refused =
        |failure: AppError| ApiRefusal::of(&failure, visitor.request(), &Texts::english(), ports.now());
    let over = || {
        let why = "The session has ended or belongs to another token. Sign in again.";
        refused(AppError::new(ErrorCode::SessionExpired).saying(why))
    };
    let OperatorSession { staff, language } =
        SealedCookie::Operator.open(ports, visitor.browser(), session).ok_or_else(over)?;
    let state = ports.current().await.map_err(refused)?;
    if staff.has_ended(ports, &state, session) {
        return Err(over());
    }
    if state.config().is_some_and(|config| lacks_helpdesk_factor(config, &staff)) {
        return Err(refused(needs_second_factor()));
    }
    let texts = app.texts_in(language.as_ref());
    let proofs = proof.into_iter().collect();
    Ok(OperatorContext { app: app.clone(), visitor: visitor.clone(), texts, staff, proofs })
}

/// Opens the session, and adds the user to the form.
async fn about(
    app: &App,
    visitor: &Visitor,
    session: &str,
    PersonRef { name, guid, proof }: PersonRef,
    form: FormData,
) -> Result<(OperatorContext, FormData), ApiRefusal> {
    Ok((context(app, visitor, session, proof).await?, form.with("name", Some(name)).with("guid", Some(guid))))
}

fn outcome_json(context: &OperatorContext, outcome: HelpdeskOutcome) -> Result<OutcomeJson, ApiRefusal> {
    let (user, said) = outcome.map_err(|failure| refusal(context, &failure))?;
    match said.code {
        Some(code) if !said.problems.is_empty() => {
            let run = said.asking.map(|asking| SealedRun(asking.run));
            Err(ApiRefusal { run, ..ApiRefusal::to_mend(code, &said.problems, &context.texts) })
        }
        _ => Ok(OutcomeJson::of(context, &user, said)),
    }
}

fn refusal(context: &OperatorContext, failure: &AppError) -> ApiRefusal {
    ApiRefusal::of(failure, context.visitor.request(), &context.texts, context.app.ports.now())
}
