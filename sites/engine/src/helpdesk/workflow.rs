//! A helpdesk workflow: one form with the input of all its tasks, then each task in order, by the same code as a single task.
//!
//! Invariants: no task starts while the form has errors, nor before the form that comes [`first`] has let the operator continue;
//! before each task its permission is checked again, and a task that would change nothing is skipped; the first failed task ends the
//! workflow; a form is carried out once, and to its end even if the browser goes away.

use super::desk::{Desk, Outcome, Said, Shown};
use super::errand::Errand;
use super::first;
use super::person_status::PersonStatus;
use super::tasks::Help;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Message, Texts};
use crate::run::{TicketEnd, carry_out};
use crate::visitor::Form;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{TicketId, WorkflowId};
use serde::Serialize;
use std::sync::Arc;
use tokio::sync::oneshot;

/// A workflow in the operator's language.
pub struct Offer {
    pub id: WorkflowId,
    pub name: String,
    pub description: String,
    pub tasks: Vec<Key>,
}

impl Offer {
    pub fn new(workflow: &HelpdeskWorkflow, texts: &Texts) -> Self {
        Self {
            id: workflow.id,
            name: texts.said(&workflow.name, &workflow.names),
            description: texts.said(&workflow.description, &workflow.descriptions),
            tasks: workflow.tasks.iter().map(label).collect(),
        }
    }
}

fn label(task: HelpdeskTask) -> Key {
    match task {
        HelpdeskTask::UnlockProfile => Key("lift-lock"),
        HelpdeskTask::AssignPasscode => Key("assign-passcode"),
        HelpdeskTask::EnforceUpdate => Key("enforce-update"),
        HelpdeskTask::ResetPassword => Key("reset-title"),
        HelpdeskTask::ForceChange => Key("force-change"),
        HelpdeskTask::UnlockAccount => Key("unlock-account"),
        HelpdeskTask::EnableAccount => Key("enable-account"),
        HelpdeskTask::RemoveMethod => Key("lost-method"),
    }
}

/// The result of a workflow.
pub struct Run {
    pub steps: Vec<Step>,
    /// The failure that ended it early.
    pub stopped: Option<Failure>,
}

/// The result of one of its tasks.
pub struct Step {
    pub task: HelpdeskTask,
    pub end: StepEnd,
    /// The result in words.
    pub told: Message,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum StepEnd {
    Done,
    /// The task would have changed nothing.
    NothingToDo,
    /// It failed and ended the workflow.
    Stopped,
    /// The workflow had ended before.
    NotBegun,
}

impl Step {
    /// The key of the task's name in the catalogues.
    pub fn label(&self) -> &'static str {
        label(self.task).0
    }
}

/// The workflow that a form names.
pub fn named(form: &Form) -> Option<WorkflowId> {
    form.text("workflow").and_then(|id| id.parse().ok())
}

/// Returns the user whom the operator saw and the workflow that the form names. Fails if the operator may not run it for this user now.
pub async fn chosen(desk: &Desk, form: &Form) -> Result<(PersonStatus, HelpdeskWorkflow), Failure> {
    let user = desk.seen(form).await?;
    let workflow = named(form).and_then(|id| user.policy.helpdesk.workflow(id)).cloned();
    let workflow =
        workflow.ok_or_else(|| Failure::new(ErrorCode::Forbidden).saying(Key("policy-forbids")))?;
    for task in workflow.tasks.iter() {
        user.may(task, Some(workflow.id))?;
    }
    Ok((user, workflow))
}

/// Carries the form out, or reports its errors.
pub async fn run(desk: &Desk, form: &Arc<Form>) -> Outcome {
    let (user, workflow) = chosen(desk, form).await?;
    let mut problems = Problems::default();
    let entered = first::entered(desk, &workflow, form, &mut problems);
    let code = if problems.is_empty() { ErrorCode::PasswordPolicy } else { ErrorCode::BadInput };
    let mut errands = Vec::new();
    for task in order_of(&workflow) {
        let errand = Errand::read(task, (desk, form, &user), &mut problems).await?;
        errands.extend(errand.map(|errand| (task, errand)));
    }
    if !problems.is_empty() {
        return Ok((user, Said::wrong(code, problems)));
    }
    let judged = match first::judge(desk, &user, &workflow, entered).await {
        Ok(judged) => judged,
        Err(failure) => return not_begun(user, failure),
    };
    let help = Help { desk, user: &user, once: form.text("once").unwrap_or("") };
    let mut note = format!("{}: {}", desk.note(&user), workflow.name);
    if !judged.note.is_empty() {
        note = format!("{note}; {}", judged.note);
    }
    let change = help.ticketed_change(TicketKind::HelpdeskWorkflow, note)?;
    let (own, sent, ticket) = (desk.clone(), Arc::clone(form), change.ticket);
    // The ticket stores only how the workflow ended. The details for the operator go through this channel, and are lost if the browser
    // is gone.
    let (tell, told) = oneshot::channel();
    let work = async move {
        if let Err(failure) = judged.ask().await {
            drop(tell.send(Err(failure.clone())));
            return Err(first::for_the_ticket(failure));
        }
        let mut shown = Shown::default();
        let run = in_order(&own, &sent, (workflow.id, ticket), errands, &mut shown).await;
        let end = run.stopped.clone().map_or(Ok(()), Err);
        drop(tell.send(Ok((run, shown))));
        end
    };
    if let TicketEnd::NotOpened(failure) = carry_out(&desk.app.ports, change, work).await? {
        return Err(failure);
    }
    let broke_off = |error| Failure::new(ErrorCode::UnknownOutcome).because(error);
    let (run, shown) = match told.await.map_err(broke_off)? {
        Ok(ended) => ended,
        Err(failure) => return not_begun(user, failure),
    };
    let code = run.stopped.as_ref().map(|failure| failure.code);
    let said = Said { run: Some(run), shown, code, ..Said::default() };
    Ok((desk.seen_again(form, user).await, said))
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
fn not_begun(user: PersonStatus, failure: Failure) -> Outcome {
    if failure.code != ErrorCode::Forbidden {
        return Err(failure);
    }
    let mut problems = Problems::default();
    problems.add("", failure.what());
    Ok((user, Said::wrong(failure.code, problems)))
}

async fn in_order(
    desk: &Desk,
    form: &Form,
    (id, ticket): (WorkflowId, TicketId),
    errands: Vec<(HelpdeskTask, Errand)>,
    shown: &mut Shown,
) -> Run {
    let mut run = Run { steps: Vec::new(), stopped: None };
    for (task, errand) in errands {
        let (end, told) = if run.stopped.is_some() {
            (StepEnd::NotBegun, Key("workflow-not-begun").into())
        } else {
            // Each task has a ticket of its own, derived from that of the workflow.
            let once = format!("{ticket} {task:?}");
            let done = async {
                let user = desk.helped(form, task, Some(id)).await?;
                if !user.has_use_of(task) {
                    return Ok((StepEnd::NothingToDo, Key("workflow-nothing").into()));
                }
                let help = Help { desk, user: &user, once: &once };
                errand.run(&help, shown).await.map(|told| (StepEnd::Done, told))
            };
            done.await.unwrap_or_else(|failure: Failure| {
                let told = failure.what();
                run.stopped = Some(failure);
                (StepEnd::Stopped, told)
            })
        };
        run.steps.push(Step { task, end, told });
    }
    run
}
