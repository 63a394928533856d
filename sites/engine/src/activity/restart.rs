//! *Restart workflow if an error occurs*: a mark in the list of activities. No run stops at it, so it has no page.

use super::{ActivityHandler, Sample, no_page};
use crate::failure::Failure;
use crate::locale::Texts;
use crate::run::{Context, StepResult};
use crate::visitor::Form;
use crate::visitor::step_form::StepForm;
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::RestartOnError;

#[async_trait]
impl ActivityHandler for RestartOnError {
    fn label(&self) -> &'static str {
        "Restart workflow if an error occurs"
    }

    fn key(&self) -> &'static str {
        "restart"
    }

    fn about(&self) -> &'static str {
        "Returns the user to the first step when a later activity fails."
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would return to the first step if a later activity fails.".to_owned())
    }

    async fn show(&self, _: &Context<'_>, _: Option<&Form>, _: &Texts) -> Result<StepForm, Failure> {
        Err(no_page())
    }

    fn example(&self, _: &Sample<'_>) -> Option<StepForm> {
        None
    }

    async fn submit(&self, _: &Context<'_>, _: &Form) -> Result<StepResult, Failure> {
        Err(no_page())
    }
}
