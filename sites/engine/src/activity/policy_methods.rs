//! The two activities that stand for a policy's list of methods. A run has the list's own steps in their place, so they
//! have no page.

use super::{ActivityHandler, PreviewContext, no_page_error};
use crate::error::AppError;
use crate::locale::Texts;
use crate::run::{RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use async_trait::async_trait;
use passquorum_domain::policy::workflow::{PolicyMethodsAuthentication, RegisterPolicyMethods};

#[async_trait]
impl ActivityHandler for PolicyMethodsAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with the policy's methods"
    }

    fn key(&self) -> &'static str {
        "policy-methods"
    }

    fn description(&self) -> &'static str {
        "Asks for the methods on the policy's Methods tab."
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

#[async_trait]
impl ActivityHandler for RegisterPolicyMethods {
    fn label(&self) -> &'static str {
        "Register the policy's methods"
    }

    fn key(&self) -> &'static str {
        "register-policy-methods"
    }

    fn description(&self) -> &'static str {
        "Lets the user register the methods on the policy's Methods tab, until they can pass a reset."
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
