//! The two activities that stand for a policy's list of methods. A run has the list's own steps in their place, so they
//! have no page.

use super::{ActivityHandler, PreviewContext, no_page_error};
use crate::error::AppError;
use crate::locale::Texts;
use crate::run::{RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::{PolicyMethodsAuthentication, RegisterPolicyMethods};

#[async_methods]
impl ActivityHandler for PolicyMethodsAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with the policy's methods"
    }

    fn key(&self) -> &'static str {
        "policy-methods"
    }

    fn description(&self) -> &'static str {
        "Asks for the methods that the policy offers."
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

#[async_methods]
impl ActivityHandler for RegisterPolicyMethods {
    fn label(&self) -> &'static str {
        "Register the policy's methods"
    }

    fn key(&self) -> &'static str {
        "register-policy-methods"
    }

    fn description(&self) -> &'static str {
        "Lets the user register the policy's methods until they have enough for a reset."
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
