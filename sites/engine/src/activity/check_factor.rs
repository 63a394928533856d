//! *Authenticate with a factor*: one of the methods of [`crate::methods`] as a step of a run.

use super::{ActivityHandler, PreviewContext};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods;
use crate::methods::{MethodOutcome, method_for, method_id};
use crate::run::{ActivityState, RunContext, StepResult};
use crate::settings::{Setting, SettingInput, setting};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::{Factor, FactorAuthentication, MethodStrength};

#[async_methods]
impl ActivityHandler for FactorAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with a strong method"
    }

    fn key(&self) -> &'static str {
        "factor"
    }

    fn description(&self) -> &'static str {
        "Asks for an authenticator app, a passkey, a recovery code, RADIUS, a message provider or an identity provider."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[setting(
                "factor",
                "Strong method",
                "app, passkey, recovery-code, radius, provider:NAME or identity:NAME.",
                SettingInput::Line,
            )]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-methods"))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        _: Option<&FormData>,
        _: &Texts,
    ) -> Result<StepForm, AppError> {
        let method = method_for(&self.factor, &context.config().general.factors)?;
        method.build_form(&context.identity_claim(&self.factor)).await
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(method_for(&self.factor, context.factors).ok()?.preview(context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        prove(context, &self.factor, form, StepResult::passed()).await
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        let settings = &context.config().general.factors;
        if method_for(&self.factor, settings).is_err() {
            return Ok(Some("This method is not set up."));
        }
        let is_registered =
            methods::is_available(&self.factor, settings, context.identity_claim(&self.factor).owner())
                .await?;
        Ok((!is_registered).then_some("The user has not registered this method."))
    }
}

/// Hands a form to a factor. `on_done` applies once the user has passed it.
pub(super) async fn prove(
    context: &RunContext<'_>,
    factor: &Factor,
    form: &FormData,
    mut on_done: StepResult,
) -> Result<StepResult, AppError> {
    let outcome = methods::prove(factor, &context.identity_claim(factor), form).await?;
    if let MethodOutcome::Done(credential) = outcome {
        on_done.method = Some(method_id::for_factor(factor, credential, &context.config().general.factors));
    }
    Ok(step_result(context, outcome, MethodStrength::for_factor(factor), on_done))
}

/// What a turn of a dialogue means for the run. At its end the user has shown a factor of this strength, and `on_done` applies.
pub(super) fn step_result(
    context: &RunContext<'_>,
    outcome: MethodOutcome,
    strength: MethodStrength,
    on_done: StepResult,
) -> StepResult {
    match outcome {
        MethodOutcome::Done(_) => StepResult { strength, ..on_done },
        MethodOutcome::Rejected(problems) => StepResult::retry(problems),
        MethodOutcome::Next(pending) => StepResult::stay(ActivityState {
            pending,
            ..context.progress.clone().with_next_try().activity_state
        }),
    }
}
