//! The workflow engine: computes the next step from the activities, the progress and the input.

use super::systems;
use crate::activity;
use crate::app::App;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, text};
use crate::run::{Context, Ending, Progress, Stage, StepView, Verdict, basis, update};
use crate::visitor::{Form, Visitor};
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;

/// The result of a submitted step.
pub(crate) enum Moved {
    /// The run continues with another step or ends.
    On(Progress),
    /// The input has errors, and the same step is shown again.
    Again(Progress, Problems),
    /// The step failed after the progress changed, so the browser must store the progress.
    Failed(Progress, Failure),
}

/// The page of the present step. `form` is the last input, if the step is shown again.
pub(crate) async fn show(
    app: &App,
    stage: &Stage,
    progress: &Progress,
    visitor: &Visitor,
    form: Option<&Form>,
) -> Result<StepView, Failure> {
    let context = Context::new(app, stage, progress, visitor);
    basis::verify(&context).await.map_err(|failure| stage.told(progress, failure))?;
    activity::show(&context, present(stage, progress)?, form).await
}

pub(crate) async fn submit(
    app: &App,
    stage: &Stage,
    progress: &Progress,
    visitor: &Visitor,
    form: &Form,
) -> Result<Moved, Failure> {
    let context = Context::new(app, stage, progress, visitor);
    if progress.ending.is_some() {
        let problems = systems::retry(&context, form).await?;
        let next = progress.clone();
        return Ok(if problems.is_empty() { Moved::On(next.tried()) } else { Moved::Again(next, problems) });
    }
    basis::verify(&context).await.map_err(|failure| stage.told(progress, failure))?;
    if !context.is_stranger() && context.activity().is_some_and(Activity::needs_proof) {
        context.standing().await.map_err(|failure| stage.told(progress, failure))?;
    }
    let taken = if stage.has_set_password && systems::resume(&context, form).await? {
        Ok(Verdict::Acted)
    } else {
        activity::submit(&context, present(stage, progress)?, form).await
    };
    let verdict = match taken {
        Ok(verdict) => verdict,
        Err(failure) if stops_one_method(&context, &failure) && !visitor.is_program() => {
            let mut problems = Problems::default();
            let ends = |until| Key("method-locked").with("ends", text::lock_ends(until, app.ports.now()));
            problems.add("", failure.until.map_or_else(|| failure.what(), ends));
            Verdict::Again(problems)
        }
        Err(failure) => {
            let again = stage.after_failure(progress.clone(), &failure);
            let failure = stage.told(progress, failure);
            return if again.position == progress.position {
                Err(failure)
            } else {
                Ok(Moved::Failed(again, failure))
            };
        }
    };
    let (verdict, strength) = verdict.without_factor();
    if matches!((&verdict, stage.present(progress)), (Verdict::Acted, Some(Activity::EditProfile(_)))) {
        context.claimant().remember_browser(&app.ports, stage.config(), &[GuessableMethod::Questions]).await;
    }
    let mut next = progress.having_shown(strength);
    let mut moved = match verdict {
        Verdict::WithFactor(..) => return Err(Failure::internal("a verdict is still wrapped")),
        Verdict::ActedWithin(within) => Moved::On(Progress { within, ..next.with_next_ticket() }),
        Verdict::Passed => {
            next.update |= update::is_due(&context).await;
            Moved::On(on(&context, stage, next, visitor).await)
        }
        Verdict::Acted => Moved::On(on(&context, stage, next.with_next_ticket(), visitor).await),
        Verdict::Needless => {
            let mut next = on(&context, stage, next.with_next_ticket(), visitor).await;
            next.ending = next.ending.map(|_| Ending::Needless);
            Moved::On(next)
        }
        Verdict::Kept(values) => {
            next.values = values;
            Moved::On(on(&context, stage, next.with_next_ticket(), visitor).await)
        }
        Verdict::Stays(within) => {
            next.within = within;
            Moved::On(next)
        }
        Verdict::Again(problems) => Moved::Again(next, problems),
        Verdict::Refused(problems) => Moved::Again(next.with_next_ticket(), problems),
        Verdict::Failed(failure) => Moved::Failed(
            stage.after_failure(next.with_next_ticket(), &failure),
            stage.told(progress, failure),
        ),
        Verdict::Finished(ending) => {
            next.ending = Some(ending);
            Moved::On(next)
        }
    };
    if let Moved::On(next) = &mut moved {
        next.delivered = context.delivered_by(form)?;
        basis::follow(&context, next).await;
    }
    Ok(moved)
}

/// Whether a lock leaves other methods open. Then the user stays on the page that leads to them.
fn stops_one_method(context: &Context<'_>, failure: &Failure) -> bool {
    let is_off = failure.until.is_none();
    failure.code == ErrorCode::Locked
        && (is_off || context.claimant().rules(context.config()).separate_counters)
}

/// The progress after a passed step. Skips activities that this user does not need.
async fn on(passed: &Context<'_>, stage: &Stage, progress: Progress, visitor: &Visitor) -> Progress {
    let (mut next, used_recovery_code) = (stage.after(progress), activity::used_recovery_code(passed));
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
