//! The workflow engine: computes the next step from the activities, the progress and the input.

use super::systems;
use crate::activity::{self, StepView};
use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{
    NextStep, RunConfig, RunContext, RunOutcome, RunProgress, StepCompletion, StepResult, proof_basis, update,
};
use crate::visitor::{FormData, Visitor};
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;

/// The page of the present step. `form` is the last input, if the step is shown again.
pub(crate) async fn show(
    app: &App,
    stage: &RunConfig,
    progress: &RunProgress,
    visitor: &Visitor,
    form: Option<&FormData>,
    texts: &Texts,
) -> Result<StepView, AppError> {
    let context = RunContext::new(app, stage, progress, visitor);
    proof_basis::verify(&context).await.map_err(|failure| stage.told(progress, failure))?;
    StepView::for_step(&context, present(stage, progress)?, form, texts).await
}

/// Takes a step. Returns the progress that the browser must store, and where the run goes. After an error the progress is unchanged.
pub(crate) async fn submit(
    app: &App,
    stage: &RunConfig,
    progress: &RunProgress,
    visitor: &Visitor,
    form: &FormData,
) -> Result<(RunProgress, NextStep), AppError> {
    let context = RunContext::new(app, stage, progress, visitor);
    if let Some(ending) = progress.ending {
        let problems = systems::retry(&context, form).await?;
        let next = progress.clone();
        return Ok(if problems.is_empty() {
            (next.tried(), NextStep::End(ending))
        } else {
            (next, NextStep::Retry(problems))
        });
    }
    proof_basis::verify(&context).await.map_err(|failure| stage.told(progress, failure))?;
    if !context.is_stranger() && context.activity().is_some_and(Activity::needs_proof) {
        context.standing().await.map_err(|failure| stage.told(progress, failure))?;
    }
    let taken = if stage.has_set_password && systems::resume(&context, form).await? {
        Ok(StepResult::changed())
    } else {
        activity::submit(&context, present(stage, progress)?, form).await
    };
    let result = match taken {
        Ok(result) => result,
        Err(failure) if stops_one_method(&context, &failure) && !visitor.is_program() => {
            let mut problems = FieldErrors::default();
            let ends =
                |until| MessageKey("method-locked").with("ends", text::lock_ends(until, app.ports.now()));
            problems.add("", failure.until.map_or_else(|| failure.what(), ends));
            StepResult::retry(problems)
        }
        Err(failure) => {
            let again = stage.after_failure(progress.clone(), &failure);
            return if again.position == progress.position {
                Err(stage.told(progress, failure))
            } else {
                Ok((again, NextStep::Fail(failure)))
            };
        }
    };
    let updated = apply_result(&context, stage, visitor, form, &result).await?;
    Ok((updated, result.next))
}

/// The run's progress after a step with this result.
async fn apply_result(
    context: &RunContext<'_>,
    stage: &RunConfig,
    visitor: &Visitor,
    form: &FormData,
    result: &StepResult,
) -> Result<RunProgress, AppError> {
    let mut progress = context.progress.having_shown(result.strength);
    if result.ticket_used {
        progress = progress.with_next_ticket();
    }
    match &result.next {
        NextStep::Retry(_) => return Ok(progress),
        NextStep::Fail(failure) => return Ok(stage.after_failure(progress, failure)),
        NextStep::Stay(within) => progress.within = within.clone(),
        NextStep::End(ending) => progress.ending = Some(*ending),
        NextStep::Advance(completion) => {
            match completion {
                StepCompletion::Passed => progress.update |= update::is_due(context).await,
                StepCompletion::Scripted(values) => progress.values = values.clone(),
                StepCompletion::Changed if matches!(context.activity(), Some(Activity::EditProfile(_))) => {
                    let methods = [GuessableMethod::Questions];
                    context.claimant().remember_browser(&context.app.ports, stage.config(), &methods).await;
                }
                StepCompletion::Changed | StepCompletion::Unchanged => {}
            }
            progress = on(context, stage, progress, visitor).await;
            if matches!(completion, StepCompletion::Unchanged) {
                progress.ending = progress.ending.map(|_| RunOutcome::Needless);
            }
        }
    }
    progress.delivered = context.delivered_by(form)?;
    proof_basis::follow(context, &mut progress).await;
    Ok(progress)
}

/// Whether a lock leaves other methods open. Then the user stays on the page that leads to them.
fn stops_one_method(context: &RunContext<'_>, failure: &AppError) -> bool {
    let is_off = failure.until.is_none();
    failure.code == ErrorCode::Locked
        && (is_off || context.claimant().rules(context.config()).separate_counters)
}

/// The progress after a passed step. Skips activities that this user does not need.
async fn on(
    passed: &RunContext<'_>,
    stage: &RunConfig,
    progress: RunProgress,
    visitor: &Visitor,
) -> RunProgress {
    let mut next = stage.after(progress);
    let used_recovery_code = activity::used_recovery_code(passed);
    while let Some(present) = stage.present(&next) {
        let context = RunContext::new(passed.app, stage, &next, visitor);
        if !activity::is_needless(&context, present, used_recovery_code).await {
            break;
        }
        next.left_out.push(next.position);
        next = stage.after(next);
    }
    next
}

fn present<'s>(stage: &'s RunConfig, progress: &RunProgress) -> Result<&'s Activity, AppError> {
    stage.present(progress).ok_or_else(|| AppError::new(ErrorCode::SessionExpired))
}
