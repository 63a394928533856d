//! *Unlock account*: clears the domain's lock. The password stays. If the account was not locked, the page says so,
//! since something else keeps the user out.

use super::{ActivityHandler, Sample, hooks};
use crate::failure::Failure;
use crate::locale::{Key, Texts};
use crate::run::{Context, Next, StepCompletion, StepResult, TicketEnd, under_ticket};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, StepForm};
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

    fn part(&self) -> Option<Key> {
        Some(Key("part-unlock"))
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let needless = if record.status.locked { "" } else { " It is currently not locked." };
        Some(format!("Would unlock the account.{needless}"))
    }

    async fn show(&self, _: &Context<'_>, _: Option<&Form>, texts: &Texts) -> Result<StepForm, Failure> {
        Ok(form(texts))
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        Some(form(sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, _: &Form) -> Result<StepResult, Failure> {
        let user = context.known_user()?.clone();
        let directory = context.directory(&user).await?;
        // Unlock in any case: another domain controller may have a lock that has not replicated to this one.
        let was_locked = directory.read(&user).await?.status.locked;
        let tells = context.app.ports.consensus.local().level() >= FeatureLevel::SEVENTH;
        let work = async move { directory.unlock(&user).await };
        let verdict = if was_locked || !tells { TicketEnd::verdict } else { needless };
        let ticketed = under_ticket(context, TicketKind::Unlock, work).await?;
        hooks::execute_ticketed(context, ticketed, verdict).await
    }
}

fn needless(end: TicketEnd) -> StepResult {
    match end {
        TicketEnd::Done(()) => StepResult::after_ticket(Next::Advance(StepCompletion::Unchanged)),
        other => other.verdict(),
    }
}

pub(super) fn form(texts: &Texts) -> StepForm {
    StepForm::new("UnlockAccount", texts.text("unlock-title"), texts)
        .saying(texts.text("unlock-lead").into())
        .ending_with([Button::new("", texts.text("unlock-my-account"))])
}
