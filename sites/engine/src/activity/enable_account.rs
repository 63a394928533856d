//! *Enable account*: clears the account's disabled flag. The password stays.

use super::{ActivityHandler, PreviewContext, hooks};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{RunContext, StepResult, TicketedOutcome, under_ticket};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepButton, StepForm};
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::EnableAccount;
use passquorum_domain::state::ticket::TicketKind;

#[async_trait]
impl ActivityHandler for EnableAccount {
    fn label(&self) -> &'static str {
        "Enable account"
    }

    fn key(&self) -> &'static str {
        "enable"
    }

    fn about(&self) -> &'static str {
        "Enables a disabled account, even if an administrator disabled it."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-enable"))
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let needless = if record.status.disabled { "" } else { " It is currently not disabled." };
        Some(format!("Would enable the account.{needless}"))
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
        let work = async move { directory.enable(&user).await };
        let ticketed = under_ticket(context, TicketKind::Enable, work).await?;
        hooks::execute_ticketed(context, ticketed, TicketedOutcome::verdict).await
    }
}

pub(super) fn form(texts: &Texts) -> StepForm {
    StepForm::new("EnableAccount", texts.text("enable-title"), texts)
        .saying(texts.text("enable-lead").into())
        .ending_with([StepButton::new("", texts.text("enable-my-account"))])
}
