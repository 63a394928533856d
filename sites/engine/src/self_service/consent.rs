//! Chooses the page on which a user consents to something, after they have passed a method.

use super::{approval, call, vouching};
use crate::error::AppError;
use crate::run::{ConsentPurpose, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;

pub(super) async fn show(
    context: &RunContext<'_>,
    purpose: ConsentPurpose,
    form: Option<&FormData>,
) -> Result<StepForm, AppError> {
    match purpose {
        ConsentPurpose::Call => call::show(context).await,
        ConsentPurpose::Approval => approval::show(context).await,
        ConsentPurpose::Vouching => Box::pin(vouching::show(context, form)).await,
    }
}

pub(super) async fn submit(
    context: &RunContext<'_>,
    purpose: ConsentPurpose,
    form: &FormData,
) -> Result<StepResult, AppError> {
    context.standing().await?;
    match purpose {
        ConsentPurpose::Call => call::submit(context, form).await,
        ConsentPurpose::Approval => approval::submit(context, form).await,
        ConsentPurpose::Vouching => Box::pin(vouching::submit(context, form)).await,
    }
}
