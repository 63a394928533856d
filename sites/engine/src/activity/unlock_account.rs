//! *Unlock account*: clears the domain's lock. The password stays. If the account was not locked, the page says so,
//! since something else keeps the user out. Browsers get a page only for what a script has to say.

use super::{ActivityHandler, PreviewContext, hooks};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{
    ActivityState, NextStep, RunContext, StepCompletion, StepResult, TicketedOutcome, UnlockOutcome,
    prepare_unlock,
};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepButton, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::UnlockAccount;
use passquorum_domain::ports::logon_state::ExpectedState;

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
        let ports = &context.app.ports;
        let block = ports
            .consensus
            .local_state()
            .locked_until(AttemptTarget::Password(context.subject()), ports.now());
        let unlock = match (was_locked, block) {
            (true, _) => UnlockOutcome::Unlocked,
            (false, Some(_)) => UnlockOutcome::PasswordUnblocked,
            (false, None) => UnlockOutcome::NotLocked,
        };
        let ticketed =
            prepare_unlock(context, was_locked, async move { directory.unlock(&user).await }).await?;
        hooks::execute_ticketed(context, ticketed, move |outcome| step_result(outcome, unlock)).await
    }
}

fn step_result(outcome: TicketedOutcome, unlock: UnlockOutcome) -> StepResult {
    let TicketedOutcome::Done(()) = outcome else { return outcome.into_step_result() };
    let completion =
        if unlock == UnlockOutcome::Unlocked { StepCompletion::Changed } else { StepCompletion::Unchanged };
    StepResult { unlock: Some(unlock), ..StepResult::after_ticket(NextStep::Advance(completion)) }
}

fn build_form(texts: &Texts) -> StepForm {
    StepForm::new("UnlockAccount", texts.text("unlock-title"), texts)
        .with_text(texts.text("unlock-lead").into())
        .with_buttons([StepButton::new("", texts.text("unlock-my-account"))])
}
