//! *Restart workflow if an error occurs*: a mark in the list of activities. No run stops at it, so it has no page.

use super::{ActivityHandler, PreviewContext, no_page_error};
use crate::error::AppError;
use crate::locale::Texts;
use crate::run::{RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use futures::future::BoxFuture;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::RestartOnError;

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

    fn show<'a>(
        &'a self,
        _: &'a RunContext<'_>,
        _: Option<&'a FormData>,
        _: &'a Texts,
    ) -> BoxFuture<'a, Result<StepForm, AppError>> {
        Box::pin(async move { Err(no_page_error()) })
    }

    fn example(&self, _: &PreviewContext<'_>) -> Option<StepForm> {
        None
    }

    fn submit<'a>(
        &'a self,
        _: &'a RunContext<'_>,
        _: &'a FormData,
    ) -> BoxFuture<'a, Result<StepResult, AppError>> {
        Box::pin(async move { Err(no_page_error()) })
    }
}
