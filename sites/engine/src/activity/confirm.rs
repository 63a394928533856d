//! The pages on which a user shows a factor before an activity changes their methods. [`guard`] decides whether they must.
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
use passquorum_domain::policy::workflow::{Factor, MethodStrength};

/// The button that leads back to the first page of the activity.
pub(super) const BACK_BUTTON: &str = "back";

/// The page that stands in for the activity's own one until the user has confirmed.
pub(super) async fn page(context: &RunContext<'_>) -> Result<Option<StepForm>, AppError> {
    let GuardDecision::NeedsConfirmation(ways) = context.clearance().await? else { return Ok(None) };
    let texts = context.texts();
    if let Some(mut page) = factor_page(context, &ways).await? {
        page.buttons.push(StepButton::new(BACK_BUTTON, texts.text("choose-another-way")));
        return Ok(Some(page));
    }
    let mut page =
        StepForm::new(methods::AUTH_FORM_KIND, texts.text("confirm-title"), &texts).ending_with([]);
    page.groups.push(choice(&ways, &context.config().general.factors, &texts));
    Ok(Some(page))
}

/// The permit for the activity. Without one the form belongs to [`page`], and this returns its result.
pub(super) async fn permit(
    context: &RunContext<'_>,
    form: &FormData,
) -> Result<Result<ChangePermit, StepResult>, AppError> {
    Ok(match context.clearance().await? {
        GuardDecision::Granted(permit) => Ok(permit),
        GuardDecision::NeedsConfirmation(ways) => Err(submit(context, &ways, form).await?),
    })
}

/// A button for each way to confirm, and what to do without any.
pub(super) fn choice(ways: &[Factor], settings: &FactorSettings, texts: &Texts) -> StepFieldGroup {
    let way = |factor: &Factor| {
        Some(StepField::button(
            button(factor),
            methods::method(factor, settings).ok()?.label(texts),
            String::new(),
        ))
    };
    let mut fields: Vec<_> = ways.iter().filter_map(way).collect();
    let advice = if fields.is_empty() {
        StepField::new(StepForm::NEEDS_PASSCODE, texts.text("confirm-no-way"), InputKind::Note)
    } else {
        StepField::new("", texts.text("methods-confirm-other"), InputKind::Note)
    };
    fields.push(advice);
    StepFieldGroup { legend: Some(Legend::Heading(texts.text("methods-confirm"))), fields }
}

/// The factor that the user has chosen to confirm with. It may be no way any more: a repeated form has used up the last code.
fn chosen<'c>(context: &RunContext<'c>) -> Option<&'c Factor> {
    match &context.progress.within.detour {
        Some(NestedDialogue::Confirm(factor)) => Some(factor),
        Some(NestedDialogue::Register(_)) | None => None,
    }
}

/// The page of the chosen factor, while it is one of the ways.
pub(super) async fn factor_page(
    context: &RunContext<'_>,
    ways: &[Factor],
) -> Result<Option<StepForm>, AppError> {
    let Some(factor) = chosen(context).filter(|factor| ways.contains(factor)) else { return Ok(None) };
    let method = methods::method(factor, &context.config().general.factors)?;
    method.form(&context.claim(factor)).await.map(Some)
}

/// Handles the choice of a factor, or a form of the chosen one.
pub(super) async fn submit(
    context: &RunContext<'_>,
    ways: &[Factor],
    form: &FormData,
) -> Result<StepResult, AppError> {
    let first_page = context.progress.within.afresh();
    if let Some(factor) = ways.iter().find(|factor| form.text(&button(factor)).is_some()) {
        return Ok(StepResult::stay(ActivityState {
            detour: Some(NestedDialogue::Confirm(factor.clone())),
            ..first_page
        }));
    }
    let Some(factor) = chosen(context).filter(|_| form.text(BACK_BUTTON).is_none()) else {
        return Ok(StepResult::stay(first_page));
    };
    let method = methods::method(factor, &context.config().general.factors)?;
    let turn = methods::submit(&*method, &context.claim(factor), form).await?;
    Ok(check_factor::verdict(
        context,
        turn,
        MethodStrength::of(factor),
        StepResult::after_ticket(NextStep::Stay(first_page)),
    ))
}

fn button(factor: &Factor) -> String {
    format!("confirm-{factor}")
}
