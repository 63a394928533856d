//! The script and command that administrators may put around a built-in activity. The script runs before the page is
//! shown. Script and command run before the activity does its work.
//!
//! Invariants: the activity does nothing until script and command have answered and neither has refused. The one
//! exception is a code that it emails along the way: that only needs the script's consent to the page. If script or
//! command fails, the step ends. Once the command has started, the step runs to its end even if the browser goes away.
//! Neither receives the input of a built-in form.
//!
//! A refusal is no oracle. Only activities after a proof of identity may have a script, and a page that itself takes
//! the proof has none. If *Change password* has a script, an earlier page asks for the current password ([`plan_steps`]). So
//! a refused user exists and has passed a proof, whose attempts were counted as usual. The form is validated first, and
//! the user sees its errors whatever the script would answer.
//!
//! [`plan_steps`]: crate::run::plan_steps

use super::script::{FormInput, PreparedScript, refusal_error, refusal_field_errors};
use crate::error::AppError;
use crate::ports::request_state;
use crate::request_log;
use crate::run::{
    NextStep, RunContext, RunValues, StepCompletion, StepResult, TicketFuture, TicketedOutcome,
    prepare_pre_execute,
};
use crate::visitor::step_form::StepForm;
use futures::future::BoxFuture;
use passquorum_domain::policy::workflow::{Activity, ActivityHooks};
use passquorum_domain::ports::ExtensionError;
use passquorum_domain::types::error_code::ErrorCode;
use tracing::Instrument as _;

/// The work that a valid form requests. Nothing happens until it is polled.
type ActivityFuture = BoxFuture<'static, Result<StepResult, AppError>>;

async fn prepare_script<'a>(
    context: &'a RunContext<'_>,
    hooks: &'a ActivityHooks,
) -> Result<PreparedScript<'a>, AppError> {
    PreparedScript::for_run(context, &hooks.script, &hooks.reads).await
}

/// The texts that the script adds to the page. Fails if the script refuses the user.
pub(super) async fn pre_load(
    context: &RunContext<'_>,
    hooks: Option<&ActivityHooks>,
) -> Result<Vec<String>, AppError> {
    let Some(hooks) = hooks else { return Ok(Vec::new()) };
    prepare_script(context, hooks).await?.pre_load().await
}

/// Adds the script's texts to a page.
pub(super) fn with_script_texts(script_texts: Vec<String>, mut page: StepForm) -> StepForm {
    page.text.extend(script_texts.into_iter().map(Into::into));
    page
}

pub(super) fn has_script(hooks: Option<&ActivityHooks>) -> bool {
    hooks.is_some_and(|hooks| !hooks.script.trim().is_empty())
}

/// Adds a placeholder for the script's texts to a preview.
pub(super) fn with_placeholder(activity: &Activity, page: StepForm) -> StepForm {
    let placeholder = has_script(activity.hooks())
        .then(|| "The text that the script of this activity shows appears here.".to_owned());
    with_script_texts(placeholder.into_iter().collect(), page)
}

/// Runs the script but not the command, and returns the values that the run would store.
pub(super) async fn dry_run(context: &RunContext<'_>, hooks: &ActivityHooks) -> Result<RunValues, AppError> {
    prepare_script(context, hooks).await?.pre_execute(&FormInput::new()).await?.map_err(refusal_error)
}

/// Does the work of a valid form, if the script and command around the activity allow it.
pub(super) async fn execute(context: &RunContext<'_>, work: ActivityFuture) -> Result<StepResult, AppError> {
    let Some(hooks) = context.activity().and_then(Activity::hooks) else { return work.await };
    let script = prepare_script(context, hooks).await?;
    let values = match script.pre_execute(&FormInput::new()).await? {
        Ok(values) => values,
        Err(reason) => return Ok(StepResult::retry(refusal_field_errors(reason))),
    };
    let Some(command) = &hooks.command else { return Ok(with_values(values, work.await?)) };
    let command = prepare_pre_execute(context, script.run_command(command, FormInput::new(), values)).await?;
    request_state::invalidate();
    passquorum_request_cache::clear();
    // Command and work continue if the browser goes away. A user who sends the form again reads that the step was
    // already taken.
    passquorum_spawn::spawn(execute_after_command(command, work).instrument(request_log::current_span()))
        .await
        .unwrap_or_else(|error| {
            tracing::error!(%error, "an activity that runs a command first panicked");
            Ok(StepResult::unknown())
        })
}

/// The same for work that is one change under a ticket.
pub(super) async fn execute_ticketed<T: Send + 'static>(
    context: &RunContext<'_>,
    work: TicketFuture<T>,
    to_result: impl FnOnce(TicketedOutcome<T>) -> StepResult + Send + 'static,
) -> Result<StepResult, AppError> {
    execute(context, Box::pin(async move { work.await.map(to_result) })).await
}

async fn execute_after_command(
    command: TicketFuture<(Option<String>, RunValues), ExtensionError>,
    work: ActivityFuture,
) -> Result<StepResult, AppError> {
    Ok(match command.await? {
        // The command's ticket is used, so the progress must change even if the work fails.
        TicketedOutcome::Done((None, values)) => {
            with_values(values, work.await.unwrap_or_else(StepResult::failed))
        }
        TicketedOutcome::Done((Some(reason), _)) => {
            StepResult::after_ticket(NextStep::Retry(refusal_field_errors(reason)))
        }
        TicketedOutcome::Refused(error) => StepResult::failed(error.into()),
        // The command's outcome is unknown, but the activity itself has done nothing.
        TicketedOutcome::Unknown => StepResult::failed(AppError::new(ErrorCode::CommandFailed)),
        TicketedOutcome::NotOpened(error) => StepResult::failed(error),
    })
}

fn with_values(values: RunValues, result: StepResult) -> StepResult {
    match result.next {
        NextStep::Advance(StepCompletion::Changed | StepCompletion::Unchanged) => {
            StepResult::scripted(values)
        }
        _ => result,
    }
}
