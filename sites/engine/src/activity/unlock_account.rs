//! *Unlock account*: clears the domain's lock. The password stays. If the account was not locked, the page says so,
//! since something else keeps the user out.

use super::{ActivityHandler, PreviewContext, hooks};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{NextStep, RunContext, StepCompletion, StepResult, TicketedOutcome, under_ticket};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepButton, StepForm};
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::UnlockAccount;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::feature_level::FeatureLevel;

#[async_trait]
impl ActivityHandler for UnlockAccount {
    fn label(&self) -> &'static str {
        "Unlock account"
    }

    fn key(&self) -> &'static str {
        "unlock"
    }

    fn about(&self) -> &'static str {
        "Unlocks an account that the domain has locked."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-unlock"))
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let needless = if record.status.locked { "" } else { " It is currently not locked." };
        Some(format!("Would unlock the account.{needless}"))
    }

    async fn show(
        &self,
        _: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(form(texts))
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(form(sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, _: &FormData) -> Result<StepResult, AppError> {
        let user = context.known_user()?.clone();
        let directory = context.directory(&user).await?;
        // Unlock in any case: another domain controller may have a lock that has not replicated to this one.
        let was_locked = directory.read(&user).await?.status.locked;
        let tells = context.app.ports.consensus.local().level() >= FeatureLevel::SEVENTH;
        let work = async move { directory.unlock(&user).await };
        let verdict = if was_locked || !tells { TicketedOutcome::verdict } else { needless };
        let ticketed = under_ticket(context, TicketKind::Unlock, work).await?;
        hooks::execute_ticketed(context, ticketed, verdict).await
    }
}

fn needless(end: TicketedOutcome) -> StepResult {
    match end {
        TicketedOutcome::Done(()) => StepResult::after_ticket(NextStep::Advance(StepCompletion::Unchanged)),
        other => other.verdict(),
    }
}

pub(super) fn form(texts: &Texts) -> StepForm {
    StepForm::new("UnlockAccount", texts.text("unlock-title"), texts)
        .saying(texts.text("unlock-lead").into())
        .ending_with([StepButton::new("", texts.text("unlock-my-account"))])
}
