//! The workflow engine: computes the next step from the activities, the progress and the input.

use super::systems;
use crate::activity::{self, StepView};
use crate::app::App;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Texts, text};
use crate::run::{Context, Ending, Next, Progress, Stage, StepCompletion, StepResult, basis, update};
use crate::visitor::{Form, Visitor};
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;

/// The page of the present step. `form` is the last input, if the step is shown again.
pub(crate) async fn show(
    app: &App,
    stage: &Stage,
    progress: &Progress,
    visitor: &Visitor,
    form: Option<&Form>,
    texts: &Texts,
) -> Result<StepView, Failure> {
    let context = Context::new(app, stage, progress, visitor);
    basis::verify(&context).await.map_err(|failure| stage.told(progress, failure))?;
    StepView::for_step(&context, present(stage, progress)?, form, texts).await
}

/// Takes a step. Returns the progress that the browser must store, and where the run goes. After an error the progress is unchanged.
pub(crate) async fn submit(
    app: &App,
    stage: &Stage,
    progress: &Progress,
    visitor: &Visitor,
    form: &Form,
) -> Result<(Progress, Next), Failure> {
    let context = Context::new(app, stage, progress, visitor);
    if let Some(ending) = progress.ending {
        let problems = systems::retry(&context, form).await?;
        let next = progress.clone();
        return Ok(if problems.is_empty() {
            (next.tried(), Next::End(ending))
        } else {
            (next, Next::Retry(problems))
        });
    }
    basis::verify(&context).await.map_err(|failure| stage.told(progress, failure))?;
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
            let mut problems = Problems::default();
            let ends = |until| Key("method-locked").with("ends", text::lock_ends(until, app.ports.now()));
            problems.add("", failure.until.map_or_else(|| failure.what(), ends));
            StepResult::retry(problems)
        }
        Err(failure) => {
            let again = stage.after_failure(progress.clone(), &failure);
            return if again.position == progress.position {
                Err(stage.told(progress, failure))
            } else {
                Ok((again, Next::Fail(failure)))
            };
        }
    };
    let updated = apply_result(&context, stage, visitor, form, &result).await?;
    Ok((updated, result.next))
}

/// The run's progress after a step with this result.
async fn apply_result(
    context: &Context<'_>,
    stage: &Stage,
    visitor: &Visitor,
    form: &Form,
    result: &StepResult,
) -> Result<Progress, Failure> {
    let mut progress = context.progress.having_shown(result.strength);
    if result.ticket_used {
        progress = progress.with_next_ticket();
    }
    match &result.next {
        Next::Retry(_) => return Ok(progress),
        Next::Fail(failure) => return Ok(stage.after_failure(progress, failure)),
        Next::Stay(within) => progress.within = within.clone(),
        Next::End(ending) => progress.ending = Some(*ending),
        Next::Advance(completion) => {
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
                progress.ending = progress.ending.map(|_| Ending::Needless);
            }
        }
    }
    progress.delivered = context.delivered_by(form)?;
    basis::follow(context, &mut progress).await;
    Ok(progress)
}

/// Whether a lock leaves other methods open. Then the user stays on the page that leads to them.
fn stops_one_method(context: &Context<'_>, failure: &Failure) -> bool {
    let is_off = failure.until.is_none();
    failure.code == ErrorCode::Locked
        && (is_off || context.claimant().rules(context.config()).separate_counters)
}

/// The progress after a passed step. Skips activities that this user does not need.
async fn on(passed: &Context<'_>, stage: &Stage, progress: Progress, visitor: &Visitor) -> Progress {
    let mut next = stage.after(progress);
    let used_recovery_code = activity::used_recovery_code(passed);
    while let Some(present) = stage.present(&next) {
        let context = Context::new(passed.app, stage, &next, visitor);
        if !activity::is_needless(&context, present, used_recovery_code).await {
            break;
        }
        next.left_out.push(next.position);
        next = stage.after(next);
    }
    next
}

fn present<'s>(stage: &'s Stage, progress: &Progress) -> Result<&'s Activity, Failure> {
    stage.present(progress).ok_or_else(|| Failure::new(ErrorCode::SessionExpired))
}
