//! *Enable account*: clears the account's disabled flag. The password stays.

use super::{ActivityHandler, PreviewContext, hooks};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{RunContext, StepResult, TicketedOutcome, prepare_change};
use crate::visitor::FormData;
use crate::visitor::step_form::{StepButton, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::EnableAccount;
use passquorum_domain::state::ticket::TicketKind;

#[async_methods]
impl ActivityHandler for EnableAccount {
    fn label(&self) -> &'static str {
        "Enable account"
    }

    fn key(&self) -> &'static str {
        "enable"
    }

    fn description(&self) -> &'static str {
        "Enables a disabled account, even if an administrator disabled it."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-enable"))
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let remark = if record.status.disabled { "" } else { " It is currently not disabled." };
        Some(format!("Would enable the account.{remark}"))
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
        Some(build_form(context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, _: &FormData) -> Result<StepResult, AppError> {
        let user = context.require_user()?.clone();
        let directory = context.open_directory(&user).await?;
        let work = async move { directory.enable(&user).await };
        let ticketed = prepare_change(context, TicketKind::Enable, work).await?;
        hooks::execute_ticketed(context, ticketed, TicketedOutcome::into_step_result).await
    }
}

fn build_form(texts: &Texts) -> StepForm {
    StepForm::new("EnableAccount", texts.text("enable-title"), texts)
        .with_text(texts.text("enable-lead").into())
        .with_buttons([StepButton::new("", texts.text("enable-my-account"))])
}
