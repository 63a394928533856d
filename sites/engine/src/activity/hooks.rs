//! The script and command that administrators may put around a built-in activity. The script runs before the page is
//! shown. Script and command run before the activity does its work.
//!
//! Invariants: the activity does nothing until script and command have answered and neither has refused. The one
//! exception is a code that it mails along the way: that only needs the script's consent to the page. If script or
//! command fails, the step ends. Once the command has started, the step runs to its end even if the browser goes away.
//! Neither receives the input of a built-in form.
//!
//! A refusal is no oracle. Only activities after a proof of identity may have a script, and a page that itself takes
//! the proof has none. If *Change password* has a script, an earlier page asks for the current password ([`plan`]). So
//! a refused user exists and has passed a proof, whose attempts were counted as usual. The form is validated first, and
//! the user sees its errors whatever the script would answer.
//!
//! [`plan`]: crate::run::plan

use super::script::{FormInput, PreparedScript, refusal, refused};
use crate::error::AppError;
use crate::run::{
    NextStep, RunContext, RunValues, StepCompletion, StepResult, TicketFuture, TicketedOutcome, ask_first,
};
use crate::visitor::step_form::StepForm;
use futures::future::BoxFuture;
use passquorum_domain::policy::workflow::{Activity, ActivityHooks};
use passquorum_domain::ports::ExtensionError;
use passquorum_domain::types::error_code::ErrorCode;

/// The work that a valid form requests. Nothing happens until it is polled.
type ActivityFuture = BoxFuture<'static, Result<StepResult, AppError>>;

async fn script<'a>(
    context: &'a RunContext<'_>,
    around: &'a ActivityHooks,
) -> Result<PreparedScript<'a>, AppError> {
    PreparedScript::of(context, &around.script, &around.reads).await
}

/// The texts that the script adds to the page. Fails if the script refuses the user.
pub(super) async fn before_page(
    context: &RunContext<'_>,
    around: Option<&ActivityHooks>,
) -> Result<Vec<String>, AppError> {
    let Some(around) = around else { return Ok(Vec::new()) };
    script(context, around).await?.before_page().await
}

/// Adds the script's texts to a page.
pub(super) fn saying(said: Vec<String>, mut page: StepForm) -> StepForm {
    page.text.extend(said.into_iter().map(Into::into));
    page
}

/// Adds a placeholder for the script's texts to a preview.
pub(super) fn example(activity: &Activity, page: StepForm) -> StepForm {
    let has_script = activity.around().is_some_and(|around| !around.script.trim().is_empty());
    let said = has_script.then(|| "The text that the script of this activity shows appears here.".to_owned());
    saying(said.into_iter().collect(), page)
}

/// Runs the script but not the command, and returns the values that the run would store.
pub(super) async fn rehearse(
    context: &RunContext<'_>,
    around: &ActivityHooks,
) -> Result<RunValues, AppError> {
    script(context, around).await?.before_deed(&FormInput::new()).await?.map_err(refusal)
}

/// Does the work of a valid form, if the script and command around the activity allow it.
pub(super) async fn carry_out(
    context: &RunContext<'_>,
    work: ActivityFuture,
) -> Result<StepResult, AppError> {
    let Some(around) = context.activity().and_then(Activity::around) else { return work.await };
    let script = script(context, around).await?;
    let values = match script.before_deed(&FormInput::new()).await? {
        Ok(values) => values,
        Err(why) => return Ok(StepResult::retry(refused(why))),
    };
    let Some(command) = &around.command else { return Ok(keeping(values, work.await?)) };
    let command = ask_first(context, script.command(command, FormInput::new(), values)).await?;
    // Command and work continue if the browser goes away. A user who sends the form again reads that the step was
    // already taken.
    tokio::spawn(after_command(command, work)).await.unwrap_or_else(|error| {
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
    carry_out(context, Box::pin(async move { work.await.map(to_result) })).await
}

async fn after_command(
    command: TicketFuture<(Option<String>, RunValues), ExtensionError>,
    work: ActivityFuture,
) -> Result<StepResult, AppError> {
    Ok(match command.await? {
        // The command's ticket is used, so the progress must change even if the work fails.
        TicketedOutcome::Done((None, values)) => {
            keeping(values, work.await.unwrap_or_else(StepResult::failed))
        }
        TicketedOutcome::Done((Some(why), _)) => StepResult::after_ticket(NextStep::Retry(refused(why))),
        TicketedOutcome::Refused(error) => StepResult::failed(error.into()),
        // The command's outcome is unknown, but the activity itself has done nothing.
        TicketedOutcome::Unknown => StepResult::failed(AppError::new(ErrorCode::CommandFailed)),
        TicketedOutcome::NotOpened(failure) => StepResult::failed(failure),
    })
}

fn keeping(values: RunValues, result: StepResult) -> StepResult {
    match result.next {
        NextStep::Advance(StepCompletion::Changed | StepCompletion::Unchanged) => {
            StepResult::scripted(values)
        }
        _ => result,
    }
}
