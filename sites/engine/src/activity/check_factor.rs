//! *Authenticate with a factor*: one of the methods of [`crate::methods`] as a step of a run.

use super::{ActivityHandler, Sample};
use crate::configuration::settings::{Entry, Setting, setting};
use crate::failure::Failure;
use crate::locale::{Key, Texts};
use crate::methods;
use crate::methods::{MethodOutcome, method};
use crate::run::{Context, StepResult, Within};
use crate::visitor::Form;
use crate::visitor::step_form::StepForm;
use async_trait::async_trait;
use passquorum_domain::policy::workflow::{FactorAuthentication, Strength};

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
                Entry::Line,
            )]
        }
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-methods"))
    }

    async fn show(&self, context: &Context<'_>, _: Option<&Form>, _: &Texts) -> Result<StepForm, Failure> {
        let method = method(&self.factor, &context.config().general.factors)?;
        method.form(&context.claim(&self.factor)).await
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        Some(method(&self.factor, sample.factors).ok()?.preview(sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<StepResult, Failure> {
        let method = method(&self.factor, &context.config().general.factors)?;
        let turn = methods::submit(&*method, &context.claim(&self.factor), form).await?;
        Ok(verdict(context, turn, Strength::of(&self.factor), StepResult::passed()))
    }

    async fn obstacle(&self, context: &Context<'_>) -> Result<Option<&'static str>, Failure> {
        let Ok(method) = method(&self.factor, &context.config().general.factors) else {
            return Ok(Some("This factor is not set up."));
        };
        let has_it = method.is_registered(context.claim(&self.factor).owner()).await?;
        Ok((!has_it).then_some("The user has not registered this factor."))
    }
}

/// What a turn of a dialogue means for the run. At its end the user has shown a factor of this strength, and `done` applies.
pub(super) fn verdict(
    context: &Context<'_>,
    turn: MethodOutcome,
    strength: Strength,
    done: StepResult,
) -> StepResult {
    match turn {
        MethodOutcome::Done => StepResult { strength, ..done },
        MethodOutcome::Wrong(problems) => StepResult::retry(problems),
        MethodOutcome::Next(pending) => {
            StepResult::stay(Within { pending, ..context.progress.clone().tried().within })
        }
    }
}
