//! A helpdesk workflow: one form with the input of all its tasks, then each task in order, by the same code as a single task.
//!
//! Invariants: no task starts while the form has errors, nor before the form that comes [`first`] has let the operator continue;
//! before each task its permission is checked again, and a task that would change nothing is skipped; the first failed task ends the
//! workflow; a form is carried out once, and to its end even if the browser goes away.
//!
//! A workflow has one form, on the page of its tasks: a separate page would need progress, which the helpdesk does not keep.

use super::approval_request;
use super::intake_form;
use super::operator::OperatorContext;
use super::outcome::{
    HelpdeskOutcome, OneTimeSecrets, StepReport, StepStatus, TaskReport, WorkflowReport, label,
};
use super::person_status::PersonStatus;
use super::prepared_task::PreparedTask;
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};
use crate::run::{TicketedOutcome, execute_with_ticket};
use crate::visitor::FormData;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{TicketId, WorkflowId};
use std::sync::Arc;
use tokio::sync::oneshot;

/// A workflow in the operator's language.
pub struct WorkflowOffer {
    pub id: WorkflowId,
    pub name: String,
    pub description: String,
    pub tasks: Vec<MessageKey>,
}

impl WorkflowOffer {
    pub fn new(workflow: &HelpdeskWorkflow, texts: &Texts) -> Self {
        Self {
            id: workflow.id,
            name: texts.translate_custom(&workflow.name, &workflow.names),
            description: texts.translate_custom(&workflow.description, &workflow.descriptions),
            tasks: workflow.tasks.iter().map(label).collect(),
        }
    }
}

/// The workflow that a form names.
pub fn parse_id(form: &FormData) -> Option<WorkflowId> {
    form.text("workflow").and_then(|id| id.parse().ok())
}

/// Returns the user whom the operator saw and the workflow that the form names. Fails if the operator may not run it for this user now.
pub async fn authorize(
    context: &OperatorContext,
    form: &FormData,
) -> Result<(PersonStatus, HelpdeskWorkflow), AppError> {
    let user = context.resolve_user(form).await?;
    let workflow = parse_id(form).and_then(|id| user.policy.helpdesk.workflow(id)).cloned();
    let workflow = workflow
        .ok_or_else(|| AppError::new(ErrorCode::Forbidden).with_message(MessageKey("policy-forbids")))?;
    for task in workflow.tasks.iter() {
        user.authorize(task, Some(workflow.id))?;
    }
    Ok((user, workflow))
}

/// Carries the form out, or reports its errors.
pub async fn run(context: &OperatorContext, form: &Arc<FormData>) -> HelpdeskOutcome {
    let (user, workflow) = authorize(context, form).await?;
    let mut problems = FieldErrors::default();
    let input = intake_form::parse_input(context, &workflow, form, &mut problems);
    let code = if problems.is_empty() { ErrorCode::PasswordPolicy } else { ErrorCode::BadInput };
    let mut prepared_tasks = Vec::new();
    for task in ordered_tasks(&workflow) {
        let prepared = PreparedTask::from_form(task, context, form, &user, &mut problems).await?;
        if let Some(prepared) = prepared {
            prepared.check_covered(context, &user)?;
            prepared_tasks.push((task, prepared));
        }
    }
    if !problems.is_empty() {
        return Ok((user, TaskReport::rejected(code, problems)));
    }
    let accepted = match intake_form::validate_input(context, &user, &workflow, input).await {
        Ok(accepted) => accepted,
        Err(error) => return report_refusal(user, error),
    };
    let submission = TaskSubmission { context, user: &user, form_id: form.text("once").unwrap_or("") };
    let mut note = format!("{}: {}", context.audit_note(&user), workflow.name);
    if !accepted.note.is_empty() {
        note = format!("{note}; {}", accepted.note);
    }
    let change = submission.ticketed_change(TicketKind::HelpdeskWorkflow, note)?;
    let owned_context = context.clone();
    let owned_form = Arc::clone(form);
    let ticket = change.ticket;
    // The ticket stores only how the workflow ended. The details for the operator go through this channel, and are lost if the browser
    // is gone.
    let (sender, receiver) = oneshot::channel();
    let work = async move {
        if let Err(error) = accepted.run_command().await {
            drop(sender.send(Err(error.clone())));
            return Err(intake_form::to_ticket_error(error));
        }
        let mut secrets = OneTimeSecrets::default();
        let run =
            run_tasks(&owned_context, &owned_form, workflow.id, ticket, prepared_tasks, &mut secrets).await;
        let result = run.error.clone().map_or(Ok(()), Err);
        drop(sender.send(Ok((run, secrets))));
        result
    };
    if let Ok(TicketedOutcome::NotOpened(error)) | Err(error) =
        execute_with_ticket(&context.app.ports, change, work).await
    {
        return Err(submission.explain_conflict(error).await);
    }
    let unknown_outcome = |error| AppError::new(ErrorCode::UnknownOutcome).with_cause(error);
    let (run, secrets) = match receiver.await.map_err(unknown_outcome)? {
        Ok(result) => result,
        Err(error) => return report_refusal(user, error),
    };
    let code = run.error.as_ref().map(|error| error.code);
    let has_new_passcode = run
        .steps
        .iter()
        .any(|step| step.task == HelpdeskTask::AssignPasscode && step.status == StepStatus::Done);
    let report = TaskReport { run: Some(run), secrets, code, ..TaskReport::default() };
    let Ok(user) = context.resolve_user(form).await else { return Ok((user, report)) };
    let report = report.with_obstacles(&user, has_new_passcode, &context.texts);
    Ok((user, report))
}

/// The tasks in their order, except that a passcode is assigned after those that would end it.
fn ordered_tasks(workflow: &HelpdeskWorkflow) -> Vec<HelpdeskTask> {
    use HelpdeskTask::{AssignPasscode, ForceChange, RemoveMethod, ResetPassword};
    let mut tasks: Vec<_> = workflow.tasks.iter().collect();
    let passcode = tasks.iter().position(|task| *task == AssignPasscode);
    let last = tasks.iter().rposition(|task| matches!(task, ResetPassword | ForceChange | RemoveMethod));
    if let Some(between) = passcode
        .zip(last)
        .and_then(|(passcode, last)| tasks.get_mut(passcode..=last))
        .filter(|between| !between.is_empty())
    {
        between.rotate_left(1);
    }
    tasks
}

/// If the first form's script or command refuses, the operator stays at the form and reads the reason.
fn report_refusal(user: PersonStatus, error: AppError) -> HelpdeskOutcome {
    if error.code != ErrorCode::Forbidden {
        return Err(error);
    }
    let mut problems = FieldErrors::default();
    problems.add("", error.user_message());
    Ok((user, TaskReport::rejected(error.code, problems)))
}

async fn run_tasks(
    context: &OperatorContext,
    form: &FormData,
    id: WorkflowId,
    ticket: TicketId,
    prepared_tasks: Vec<(HelpdeskTask, PreparedTask)>,
    secrets: &mut OneTimeSecrets,
) -> WorkflowReport {
    let mut report = WorkflowReport { steps: Vec::new(), error: None };
    for (task, prepared) in prepared_tasks {
        let (status, message) = if report.error.is_some() {
            (StepStatus::NotStarted, MessageKey("workflow-not-begun").into())
        } else {
            // Each task has a ticket of its own, derived from that of the workflow.
            let form_id = format!("{ticket} {}", task.as_str());
            let execution = async {
                let user = context.resolve_user(form).await?;
                user.authorize(task, Some(id))?;
                prepared.check_covered(context, &user)?;
                if !user.is_applicable(task) {
                    return Ok((StepStatus::NothingToDo, MessageKey("workflow-nothing").into()));
                }
                let submission = TaskSubmission { context, user: &user, form_id: &form_id };
                let work = Box::pin(prepared.execute(&submission, secrets));
                approval_request::use_for(context, &user, task, work)
                    .await
                    .map(|message| (StepStatus::Done, message))
            };
            execution.await.unwrap_or_else(|error: AppError| {
                let message = error.user_message();
                report.error = Some(error);
                (StepStatus::Stopped, message)
            })
        };
        report.steps.push(StepReport { task, status, message });
    }
    report
}
