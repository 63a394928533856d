//! *Authenticate with a factor*: one of the methods of [`crate::methods`] as a step of a run.

use super::{ActivityHandler, PreviewContext};
use crate::configuration::settings::{Setting, SettingInput, setting};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods;
use crate::methods::{MethodOutcome, method};
use crate::run::{ActivityState, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use async_trait::async_trait;
use passquorum_domain::policy::workflow::{FactorAuthentication, MethodStrength};

#[async_trait]
impl ActivityHandler for FactorAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with a factor"
    }

    fn key(&self) -> &'static str {
        "factor"
    }

    fn about(&self) -> &'static str {
        "Asks for an authenticator app, a passkey, a recovery code, RADIUS, a message provider or an outside identity."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[setting(
                "factor",
                "Factor",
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
        let method = method(&self.factor, &context.config().general.factors)?;
        method.form(&context.claim(&self.factor)).await
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(method(&self.factor, sample.factors).ok()?.preview(sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let method = method(&self.factor, &context.config().general.factors)?;
        let turn = methods::submit(&*method, &context.claim(&self.factor), form).await?;
        Ok(verdict(context, turn, MethodStrength::of(&self.factor), StepResult::passed()))
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        let Ok(method) = method(&self.factor, &context.config().general.factors) else {
            return Ok(Some("This factor is not set up."));
        };
        let has_it = method.is_registered(context.claim(&self.factor).owner()).await?;
        Ok((!has_it).then_some("The user has not registered this factor."))
    }
}

/// What a turn of a dialogue means for the run. At its end the user has shown a factor of this strength, and `done` applies.
pub(super) fn verdict(
    context: &RunContext<'_>,
    turn: MethodOutcome,
    strength: MethodStrength,
    done: StepResult,
) -> StepResult {
    match turn {
        MethodOutcome::Done => StepResult { strength, ..done },
        MethodOutcome::Rejected(problems) => StepResult::retry(problems),
        MethodOutcome::Next(pending) => {
            StepResult::stay(ActivityState { pending, ..context.progress.clone().tried().within })
        }
    }
}
