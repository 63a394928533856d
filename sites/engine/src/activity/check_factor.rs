//! *Authenticate with a factor*: one of the methods of [`crate::methods`] as a step of a run.

use super::{ActivityHandler, PreviewContext};
use crate::configuration::settings::{Setting, SettingInput, setting};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods;
use crate::methods::{MethodOutcome, method_for};
use crate::run::{ActivityState, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use futures::future::BoxFuture;
use passquorum_domain::policy::workflow::{FactorAuthentication, MethodStrength};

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

    fn show<'a>(
        &'a self,
        context: &'a RunContext<'_>,
        _: Option<&'a FormData>,
        _: &'a Texts,
    ) -> BoxFuture<'a, Result<StepForm, AppError>> {
        Box::pin(async move {
            let method = method_for(&self.factor, &context.config().general.factors)?;
            method.build_form(&context.identity_claim(&self.factor)).await
        })
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(method_for(&self.factor, context.factors).ok()?.preview(context.texts))
    }

    fn submit<'a>(
        &'a self,
        context: &'a RunContext<'_>,
        form: &'a FormData,
    ) -> BoxFuture<'a, Result<StepResult, AppError>> {
        Box::pin(async move {
            let method = method_for(&self.factor, &context.config().general.factors)?;
            let outcome = methods::submit(&*method, &context.identity_claim(&self.factor), form).await?;
            Ok(step_result(context, outcome, MethodStrength::for_factor(&self.factor), StepResult::passed()))
        })
    }

    fn obstacle<'a>(
        &'a self,
        context: &'a RunContext<'_>,
    ) -> BoxFuture<'a, Result<Option<&'static str>, AppError>> {
        Box::pin(async move {
            let Ok(method) = method_for(&self.factor, &context.config().general.factors) else {
                return Ok(Some("This method is not set up."));
            };
            let is_registered = method.is_registered(context.identity_claim(&self.factor).owner()).await?;
            Ok((!is_registered).then_some("The user has not registered this method."))
        })
    }
}

/// What a turn of a dialogue means for the run. At its end the user has shown a factor of this strength, and `on_done` applies.
pub(super) fn step_result(
    context: &RunContext<'_>,
    outcome: MethodOutcome,
    strength: MethodStrength,
    on_done: StepResult,
) -> StepResult {
    match outcome {
        MethodOutcome::Done => StepResult { strength, ..on_done },
        MethodOutcome::Rejected(problems) => StepResult::retry(problems),
        MethodOutcome::Next(pending) => StepResult::stay(ActivityState {
            pending,
            ..context.progress.clone().with_next_try().activity_state
        }),
    }
}
