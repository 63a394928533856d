//! The workflow engine: computes the next step from the activities, the progress and the input.

use super::admission::check_location;
use super::consent;
use super::systems;
use crate::activity::{self, new_password};
use crate::app::App;
use crate::attempt::failure;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::suspension::METHOD_SUSPENDED;
use crate::ports::request_state;
use crate::run::{
    NextStep, RunConfig, RunContext, RunOutcome, RunProgress, StepCompletion, StepResult, UnlockOutcome,
    proof_basis, update,
};
use crate::users;
use crate::visitor::step_form::StepForm;
use crate::visitor::{FormData, Visitor};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;

/// The page of the present step. `form` is the last input, if the step is shown again.
pub(crate) async fn show(
    app: &App,
    run_config: &RunConfig,
    progress: &RunProgress,
    visitor: &Visitor,
    form: Option<&FormData>,
    texts: &Texts,
) -> Result<StepForm, AppError> {
    let context = RunContext::new(app, run_config, progress, visitor);
    check_location(&context).await?;
    proof_basis::verify(&context).await?;
    if let Some(purpose) = context.pending_consent() {
        return consent::show(&context, purpose, form).await;
    }
    let page = async {
        if context.is_in_browser() && !context.is_anonymous() {
            activity::check_password_step_ahead(&context).await?;
        }
        activity::show(&context, require_activity(run_config, progress)?, form, texts).await
    };
    audit_managed_password(&context, page.await).await
}

/// The activities cannot record this refusal themselves, since dry runs and rehearsals use them too.
async fn audit_managed_password<T>(
    context: &RunContext<'_>,
    result: Result<T, AppError>,
) -> Result<T, AppError> {
    if result.as_ref().is_err_and(|error| error.message == Some(new_password::PASSWORD_IS_MANAGED.into())) {
        context.audit_refusal(&[failure::MANAGED]).await?;
    }
    result
}

/// Takes a step. Returns the progress that the browser must store, and where the run goes. After an error the progress is unchanged.
pub(crate) async fn submit(
    app: &App,
    run_config: &RunConfig,
    progress: &RunProgress,
    visitor: &Visitor,
    form: &FormData,
) -> Result<(RunProgress, NextStep), AppError> {
    let context = RunContext::new(app, run_config, progress, visitor);
    if let Some(outcome) = progress.outcome {
        let problems = systems::retry_delivery(&context, form).await?;
        let next = progress.clone();
        return Ok(if problems.is_empty() {
            (next.with_next_try(), NextStep::End(outcome))
        } else {
            (next, NextStep::Retry(problems))
        });
    }
    check_location(&context).await?;
    proof_basis::verify(&context).await.map_err(|error| run_config.reword_error(progress, error))?;
    if !context.is_anonymous() && context.activity().is_some_and(Activity::needs_proof) {
        context.standing().await.map_err(|error| run_config.reword_error(progress, error))?;
    }
    let submitted = if run_config.has_set_password && systems::resume_delivery(&context, form).await? {
        Ok(StepResult::changed())
    } else if let Some(purpose) = context.pending_consent() {
        consent::submit(&context, purpose, form).await
    } else {
        activity::submit(&context, require_activity(run_config, progress)?, form).await
    };
    let result = match audit_managed_password(&context, submitted).await {
        Ok(StepResult { method: Some(method), .. }) if context.is_suspended(&method) => {
            let mut problems = FieldErrors::default();
            problems.add("", METHOD_SUSPENDED);
            StepResult::retry(problems)
        }
        Ok(result) => result,
        Err(error) if locks_single_method(&context, &error) && !visitor.is_program() => {
            let mut problems = FieldErrors::default();
            let shown =
                context.claimant().shown_name(&app.ports).map_or(context.subject(), |name| name.subject);
            let is_ended_by_unlock = ["password", "current"].iter().any(|field| form.text(field).is_some())
                && app
                    .ports
                    .consensus
                    .local_state()
                    .locked_until(AttemptTarget::Password(shown), app.ports.now())
                    .is_some();
            let key =
                if is_ended_by_unlock { MessageKey("password-locked") } else { MessageKey("method-locked") };
            let lock_message = |until| key.with("ends", text::describe_lock_end(until, app.ports.now()));
            problems.add("", error.until.map_or_else(|| error.user_message(), lock_message));
            StepResult::retry(problems)
        }
        Err(error) => {
            let restarted = run_config.progress_after_error(progress.clone(), &error);
            return if restarted.position == progress.position {
                Err(run_config.reword_error(progress, error))
            } else {
                Ok((restarted, NextStep::Fail(error)))
            };
        }
    };
    let updated = apply_result(&context, run_config, visitor, form, &result).await?;
    Ok((updated, result.next))
}

/// Takes the steps that follow and ask for nothing. One that fails keeps its page, from which the user can try again.
pub(crate) async fn take_automatic_steps(
    app: &App,
    state: &RealmState,
    visitor: &Visitor,
    language: Option<&Language>,
    (mut progress, mut next): (RunProgress, NextStep),
) -> (RunProgress, NextStep) {
    let find_form = |progress: &RunProgress| {
        let run_config = RunConfig::from_state(app, state, progress, None).ok()?;
        match run_config.current_activity(progress)? {
            Activity::AuthenticateWithPasscode(_) if progress.held_code().is_some() => {
                Some(FormData::default())
            }
            activity => activity::automatic_form(activity, &progress.activity_state),
        }
    };
    while matches!(next, NextStep::Advance(_) | NextStep::Stay(_))
        && !visitor.is_program()
        && let Some(form) = find_form(&progress)
    {
        let step = Box::pin(async {
            let run_config = RunConfig::load(app, &progress, language.cloned()).await?;
            submit(app, &run_config, &progress, visitor, &form).await
        });
        match request_state::scope(users::share_reads(step)).await {
            Ok(result) => (progress, next) = result,
            Err(error) => next = NextStep::Fail(error),
        }
    }
    (progress, next)
}

/// The run's progress after a step with this result.
async fn apply_result(
    context: &RunContext<'_>,
    run_config: &RunConfig,
    visitor: &Visitor,
    form: &FormData,
    result: &StepResult,
) -> Result<RunProgress, AppError> {
    let mut progress = context.progress.with_method(result.strength, result.method.as_ref());
    progress.password_doubted_until = progress.password_doubted_until.or(result.password_doubted_until);
    let index = progress.added_proof.map_or(progress.position, |(index, _)| index);
    progress.added_proof = result.added_proof.map(|proof| (index, proof)).or(progress.added_proof);
    progress.unlock = result.unlock.or(progress.unlock);
    if result.ticket_used {
        progress = progress.with_next_ticket();
    }
    match &result.next {
        NextStep::Retry(_) => return Ok(progress),
        NextStep::Fail(error) => return Ok(run_config.progress_after_error(progress, error)),
        NextStep::Stay(state) => progress.activity_state = state.clone(),
        NextStep::End(outcome) => progress.outcome = Some(*outcome),
        NextStep::Advance(completion) => {
            match completion {
                StepCompletion::Passed => progress.must_update_questions |= update::is_due(context).await,
                StepCompletion::Scripted(values) => progress.values = values.clone(),
                StepCompletion::Changed if matches!(context.activity(), Some(Activity::EditProfile(_))) => {
                    let methods = [GuessableMethod::Questions];
                    context
                        .claimant()
                        .remember_browser(&context.app.ports, run_config.config(), &methods)
                        .await;
                }
                StepCompletion::Changed | StepCompletion::Unchanged => {}
            }
            progress = advance(context, run_config, progress, visitor).await;
            let follows_needless_unlock = matches!(context.activity(), Some(Activity::RegisterMethods(_)))
                && progress.unlock.is_some_and(|unlock| unlock != UnlockOutcome::Unlocked);
            if matches!(completion, StepCompletion::Unchanged) || follows_needless_unlock {
                progress.outcome = progress.outcome.map(|_| RunOutcome::Needless);
            }
        }
    }
    progress.delivered = context.delivered_password(form)?;
    proof_basis::update_after_step(context, &mut progress).await;
    Ok(progress)
}

/// Whether a lock leaves other methods open. Then the user stays on the page that leads to them.
fn locks_single_method(context: &RunContext<'_>, error: &AppError) -> bool {
    let is_method_disabled = error.until.is_none();
    error.code == ErrorCode::Locked
        && (is_method_disabled || context.claimant().guess_rules(context.config()).separate_counters)
}

/// The progress after a passed step. Skips activities that this user does not need.
async fn advance(
    previous: &RunContext<'_>,
    run_config: &RunConfig,
    progress: RunProgress,
    visitor: &Visitor,
) -> RunProgress {
    let mut next = run_config.advance(progress);
    while let Some(current) = run_config.current_activity(&next) {
        let context = RunContext::new(previous.app, run_config, &next, visitor);
        if !activity::should_skip(&context, current).await {
            match context.prepare_registration().await {
                Ok(Some(proof)) => next.added_proof = Some((next.position, proof)),
                Ok(None) => {}
                Err(error) => {
                    tracing::warn!(failure = %error, "cannot check whether a first registration is refused")
                }
            }
            break;
        }
        if matches!(current, Activity::ResetPassword(_)) {
            drop(audit_managed_password(&context, new_password::check_may_change(&context).await).await);
        }
        next.skipped.push(next.position);
        next = run_config.advance(next);
    }
    next
}

fn require_activity<'s>(run_config: &'s RunConfig, progress: &RunProgress) -> Result<&'s Activity, AppError> {
    run_config.current_activity(progress).ok_or_else(|| AppError::new(ErrorCode::SessionExpired))
}
