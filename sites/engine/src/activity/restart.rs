//! *Restart workflow if an error occurs*: a mark in the list of activities. No run stops at it, so it has no page.

use super::{ActivityHandler, PreviewContext, no_page_error};
use crate::error::AppError;
use crate::locale::Texts;
use crate::run::{RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::RestartOnError;

#[async_methods]
impl ActivityHandler for RestartOnError {
    fn label(&self) -> &'static str {
        "Restart workflow if an error occurs"
    }

    fn key(&self) -> &'static str {
        "restart"
    }

    fn description(&self) -> &'static str {
        "Returns the user to the first step when a later activity fails."
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would return to the first step if a later activity fails.".to_owned())
    }

    async fn show(&self, _: &RunContext<'_>, _: Option<&FormData>, _: &Texts) -> Result<StepForm, AppError> {
        Err(no_page_error())
    }

    fn example(&self, _: &PreviewContext<'_>) -> Option<StepForm> {
        None
    }

    async fn submit(&self, _: &RunContext<'_>, _: &FormData) -> Result<StepResult, AppError> {
        Err(no_page_error())
    }
}
