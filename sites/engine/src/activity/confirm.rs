//! The pages on which a user shows a factor before an activity changes their methods or password. [`guard`] decides whether they must.
//!
//! [`guard`]: crate::methods::guard

use super::check_factor;
use crate::error::AppError;
use crate::locale::Texts;
use crate::methods;
use crate::methods::guard::{ChangePermit, GuardDecision};
use crate::run::{ActivityState, NestedDialogue, NextStep, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Legend, StepButton, StepField, StepFieldGroup, StepForm};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::Factor;

/// The button that leads back to the first page of the activity.
pub(super) const BACK_BUTTON: &str = "back";

/// The page that stands in for the activity's own one until the user has confirmed.
pub(super) async fn show_if_needed(context: &RunContext<'_>) -> Result<Option<StepForm>, AppError> {
    let GuardDecision::NeedsConfirmation(factors) = context.authorize_method_change().await? else {
        return Ok(None);
    };
    let page = show(context, &factors).await?;
    context.explain_refused_registration(page).await.map(Some)
}

/// The choice among these factors, or the page of the chosen one.
pub(super) async fn show(context: &RunContext<'_>, factors: &[Factor]) -> Result<StepForm, AppError> {
    let texts = context.texts();
    if let Some(mut page) = show_factor(context, factors).await? {
        page.buttons.push(StepButton::new(BACK_BUTTON, texts.text("choose-another-way")));
        return Ok(page);
    }
    let mut page =
        StepForm::new(methods::AUTH_FORM_KIND, texts.text("confirm-title"), &texts).with_buttons([]);
    page.groups.push(factor_buttons(factors, &context.config().general.factors, &texts));
    Ok(page)
}

/// The permit for the activity. Without one the form belongs to [`show_if_needed`], and this returns its result.
pub(super) async fn obtain_permit(
    context: &RunContext<'_>,
    form: &FormData,
) -> Result<Result<ChangePermit, StepResult>, AppError> {
    Ok(match context.authorize_method_change().await? {
        GuardDecision::Granted(permit) => Ok(permit),
        GuardDecision::NeedsConfirmation(factors) => Err(submit(context, &factors, form).await?),
    })
}

/// A button for each way to confirm, and what to do without any.
pub(super) fn factor_buttons(factors: &[Factor], settings: &FactorSettings, texts: &Texts) -> StepFieldGroup {
    let to_button = |factor: &Factor| {
        Some(StepField::button(
            button_name(factor),
            methods::method_for(factor, settings).ok()?.label(texts),
            String::new(),
        ))
    };
    let mut fields: Vec<_> = factors.iter().filter_map(to_button).collect();
    let advice = if fields.is_empty() {
        StepField::new(StepForm::NEEDS_PASSCODE, texts.text("confirm-no-way"), InputKind::Note)
    } else {
        StepField::new("", texts.text("methods-confirm-other"), InputKind::Note)
    };
    fields.push(advice);
    StepFieldGroup { legend: Some(Legend::Heading(texts.text("methods-confirm"))), fields }
}

/// The factor that the user has chosen to confirm with. It may be no way any more: a repeated form has used up the last code.
fn selected_factor<'c>(context: &RunContext<'c>) -> Option<&'c Factor> {
    match &context.progress.activity_state.nested_dialogue {
        Some(NestedDialogue::Confirm(factor)) => Some(factor),
        Some(NestedDialogue::Register(_)) | None => None,
    }
}

/// The page of the chosen factor, while it is one of the ways.
pub(super) async fn show_factor(
    context: &RunContext<'_>,
    factors: &[Factor],
) -> Result<Option<StepForm>, AppError> {
    let Some(factor) = selected_factor(context).filter(|factor| factors.contains(factor)) else {
        return Ok(None);
    };
    let method = methods::method_for(factor, &context.config().general.factors)?;
    method.build_form(&context.identity_claim(factor)).await.map(Some)
}

/// Handles the choice of a factor, or a form of the chosen one.
pub(super) async fn submit(
    context: &RunContext<'_>,
    factors: &[Factor],
    form: &FormData,
) -> Result<StepResult, AppError> {
    let first_page = context.progress.activity_state.restarted();
    if let Some(factor) = factors.iter().find(|factor| form.text(&button_name(factor)).is_some()) {
        return Ok(StepResult::stay(ActivityState {
            nested_dialogue: Some(NestedDialogue::Confirm(factor.clone())),
            ..first_page
        }));
    }
    let Some(factor) = selected_factor(context).filter(|_| form.text(BACK_BUTTON).is_none()) else {
        return Ok(StepResult::stay(first_page));
    };
    check_factor::prove(context, factor, form, StepResult::after_ticket(NextStep::Stay(first_page))).await
}

fn button_name(factor: &Factor) -> String {
    format!("confirm-{factor}")
}
