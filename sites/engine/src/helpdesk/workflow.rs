//! A helpdesk workflow: one form with the input of all its tasks, then each task in order, by the same code as a single task.
//!
//! Invariants: no task starts while the form has errors, nor before the form that comes [`first`] has let the operator continue;
//! before each task its permission is checked again, and a task that would change nothing is skipped; the first failed task ends the
//! workflow; a form is carried out once, and to its end even if the browser goes away.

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
use crate::run::{TicketedOutcome, carry_out};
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
            name: texts.said(&workflow.name, &workflow.names),
            description: texts.said(&workflow.description, &workflow.descriptions),
            tasks: workflow.tasks.iter().map(label).collect(),
        }
    }
}

/// The workflow that a form names.
pub fn named(form: &FormData) -> Option<WorkflowId> {
    form.text("workflow").and_then(|id| id.parse().ok())
}

/// Returns the user whom the operator saw and the workflow that the form names. Fails if the operator may not run it for this user now.
pub async fn chosen(
    context: &OperatorContext,
    form: &FormData,
) -> Result<(PersonStatus, HelpdeskWorkflow), AppError> {
    let user = context.seen(form).await?;
    let workflow = named(form).and_then(|id| user.policy.helpdesk.workflow(id)).cloned();
    let workflow =
        workflow.ok_or_else(|| AppError::new(ErrorCode::Forbidden).saying(MessageKey("policy-forbids")))?;
    for task in workflow.tasks.iter() {
        user.may(task, Some(workflow.id))?;
    }
    Ok((user, workflow))
}

/// Carries the form out, or reports its errors.
pub async fn run(context: &OperatorContext, form: &Arc<FormData>) -> HelpdeskOutcome {
    let (user, workflow) = chosen(context, form).await?;
    let mut problems = FieldErrors::default();
    let entered = intake_form::entered(context, &workflow, form, &mut problems);
    let code = if problems.is_empty() { ErrorCode::PasswordPolicy } else { ErrorCode::BadInput };
    let mut errands = Vec::new();
    for task in order_of(&workflow) {
        let errand = PreparedTask::read(task, context, form, &user, &mut problems).await?;
        errands.extend(errand.map(|errand| (task, errand)));
    }
    if !problems.is_empty() {
        return Ok((user, TaskReport::wrong(code, problems)));
    }
    let judged = match intake_form::judge(context, &user, &workflow, entered).await {
        Ok(judged) => judged,
        Err(failure) => return not_begun(user, failure),
    };
    let help = TaskSubmission { context, user: &user, once: form.text("once").unwrap_or("") };
    let mut note = format!("{}: {}", context.note(&user), workflow.name);
    if !judged.note.is_empty() {
        note = format!("{note}; {}", judged.note);
    }
    let change = help.ticketed_change(TicketKind::HelpdeskWorkflow, note)?;
    let own = context.clone();
    let sent = Arc::clone(form);
    let ticket = change.ticket;
    // The ticket stores only how the workflow ended. The details for the operator go through this channel, and are lost if the browser
    // is gone.
    let (tell, told) = oneshot::channel();
    let work = async move {
        if let Err(failure) = judged.ask().await {
            drop(tell.send(Err(failure.clone())));
            return Err(intake_form::for_the_ticket(failure));
        }
        let mut shown = OneTimeSecrets::default();
        let run = in_order(&own, &sent, workflow.id, ticket, errands, &mut shown).await;
        let end = run.stopped.clone().map_or(Ok(()), Err);
        drop(tell.send(Ok((run, shown))));
        end
    };
    if let TicketedOutcome::NotOpened(failure) = carry_out(&context.app.ports, change, work).await? {
        return Err(failure);
    }
    let broke_off = |error| AppError::new(ErrorCode::UnknownOutcome).because(error);
    let (run, shown) = match told.await.map_err(broke_off)? {
        Ok(ended) => ended,
        Err(failure) => return not_begun(user, failure),
    };
    let code = run.stopped.as_ref().map(|failure| failure.code);
    let said = TaskReport { run: Some(run), shown, code, ..TaskReport::default() };
    Ok((context.seen_again(form, user).await, said))
}

/// The tasks in their order, except that a passcode is assigned after those that would end it.
fn order_of(workflow: &HelpdeskWorkflow) -> Vec<HelpdeskTask> {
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
fn not_begun(user: PersonStatus, failure: AppError) -> HelpdeskOutcome {
    if failure.code != ErrorCode::Forbidden {
        return Err(failure);
    }
    let mut problems = FieldErrors::default();
    problems.add("", failure.what());
    Ok((user, TaskReport::wrong(failure.code, problems)))
}

async fn in_order(
    context: &OperatorContext,
    form: &FormData,
    id: WorkflowId,
    ticket: TicketId,
    errands: Vec<(HelpdeskTask, PreparedTask)>,
    shown: &mut OneTimeSecrets,
) -> WorkflowReport {
    let mut run = WorkflowReport { steps: Vec::new(), stopped: None };
    for (task, errand) in errands {
        let (end, told) = if run.stopped.is_some() {
            (StepStatus::NotStarted, MessageKey("workflow-not-begun").into())
        } else {
            // Each task has a ticket of its own, derived from that of the workflow.
            let once = format!("{ticket} {task:?}");
            let done = async {
                let user = context.helped(form, task, Some(id)).await?;
                if !user.has_use_of(task) {
                    return Ok((StepStatus::NothingToDo, MessageKey("workflow-nothing").into()));
                }
                let help = TaskSubmission { context, user: &user, once: &once };
                errand.run(&help, shown).await.map(|told| (StepStatus::Done, told))
            };
            done.await.unwrap_or_else(|failure: AppError| {
                let told = failure.what();
                run.stopped = Some(failure);
                (StepStatus::Stopped, told)
            })
        };
        run.steps.push(StepReport { task, end, told });
    }
    run
}
