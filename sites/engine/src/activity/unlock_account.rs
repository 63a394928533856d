//! *Unlock account*: clears the domain's lock. The password stays. If the account was not locked, the page says so,
//! since something else keeps the user out. Browsers get a page only for what a script has to say.

use super::{ActivityHandler, PreviewContext, hooks};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{
    ActivityState, NextStep, RunContext, StepCompletion, StepResult, TicketedOutcome, prepare_change,
};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepButton, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::UnlockAccount;
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::state::ticket::TicketKind;

#[async_methods]
impl ActivityHandler for UnlockAccount {
    fn label(&self) -> &'static str {
        "Unlock account"
    }

    fn key(&self) -> &'static str {
        "unlock"
    }

    fn description(&self) -> &'static str {
        "Unlocks an account that the domain has locked."
    }

    fn part(&self) -> Option<MessageKey> {
        hooks::has_script(self.hooks.as_deref()).then_some(MessageKey("part-unlock"))
    }

    fn automatic_form(&self, _: &ActivityState) -> Option<FormData> {
        self.part().is_none().then(FormData::default)
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let remark = if record.status.locked { "" } else { " It is currently not locked." };
        Some(format!("Would unlock the account.{remark}"))
    }

    async fn show(
        &self,
        _: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(build_form(texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        self.part().map(|_| build_form(context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, _: &FormData) -> Result<StepResult, AppError> {
        let user = context.require_user()?.clone();
        let directory = context.open_directory(&user).await?;
        // Unlock in any case: a server that did not answer may have a lock.
        let was_locked = directory.logon_state(&user, ExpectedState::default()).await?.status.locked;
        let work = async move { directory.unlock(&user).await };
        let to_result = if was_locked { TicketedOutcome::into_step_result } else { unchanged_result };
        let ticketed = prepare_change(context, TicketKind::Unlock, work).await?;
        hooks::execute_ticketed(context, ticketed, to_result).await
    }
}

fn unchanged_result(outcome: TicketedOutcome) -> StepResult {
    match outcome {
        TicketedOutcome::Done(()) => StepResult::after_ticket(NextStep::Advance(StepCompletion::Unchanged)),
        other => other.into_step_result(),
    }
}

fn build_form(texts: &Texts) -> StepForm {
    StepForm::new("UnlockAccount", texts.text("unlock-title"), texts)
        .with_text(texts.text("unlock-lead").into())
        .with_buttons([StepButton::new("", texts.text("unlock-my-account"))])
}
