//! The pages on which a user shows a factor before an activity changes their methods or password. [`guard`] decides whether they must.
//!
//! [`guard`]: crate::methods::guard

use super::{check_factor, code_page};
use crate::error::AppError;
use crate::locale::Texts;
use crate::methods::guard::{ChangePermit, GuardDecision};
use crate::methods::{self, credentials};
use crate::run::{ActivityState, NestedDialogue, NextStep, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{
    InputKind, Legend, Paragraph, StepButton, StepField, StepFieldGroup, StepForm,
};
use passquorum_domain::authentication::credential::CredentialKind;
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
    let direct = match only_factor(context, factors) {
        Some(factor) => code_page::build(context, &[factor]).await?,
        None => show_code_page(context, factors).await?,
    };
    if let Some(page) = direct {
        return Ok(page.with_note(Paragraph::muted([texts.text("methods-confirm-other")])));
    }
    let mut page =
        StepForm::new(methods::AUTH_FORM_KIND, texts.text("confirm-title"), &texts).with_buttons([]);
    page.groups.push(factor_buttons(factors, &context.config().general.factors, &texts));
    Ok(page)
}

/// The page for a code or a passkey, with a button for each other factor.
pub(super) async fn show_code_page(
    context: &RunContext<'_>,
    factors: &[Factor],
) -> Result<Option<StepForm>, AppError> {
    let (on_page, others): (Vec<_>, Vec<_>) =
        factors.iter().partition(|factor| context.is_in_browser() && code_page::takes(factor));
    let Some(mut page) = code_page::build(context, &on_page).await? else { return Ok(None) };
    let settings = &context.config().general.factors;
    page.buttons.extend(others.into_iter().filter_map(|factor| button(factor, settings, &context.texts())));
    Ok(Some(page))
}

fn only_factor<'f>(context: &RunContext<'_>, factors: &'f [Factor]) -> Option<&'f Factor> {
    factors.first().filter(|_| factors.len() == 1 && context.is_in_browser())
}

/// The factor whose code or passkey a form has.
pub(super) fn submitted_factor(
    context: &RunContext<'_>,
    factors: &[Factor],
    form: &FormData,
) -> Option<Factor> {
    let state = context.app.ports.consensus.local_state();
    // A repeated form may have used up the last recovery code.
    let is_spent = !credentials::has_usable(&state, context.subject(), CredentialKind::RecoveryCodes);
    let has_code_page = factors.is_empty() || factors.iter().any(code_page::takes);
    code_page::submitted_factor(form, |factor| {
        context.is_in_browser()
            && (factors.contains(factor) || (has_code_page && is_spent && *factor == Factor::RecoveryCode))
    })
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
    let buttons = factors.iter().filter_map(|factor| button(factor, settings, texts));
    let mut fields: Vec<_> =
        buttons.map(|button| StepField::button(button.name, button.label, String::new())).collect();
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
    let submitted = submitted_factor(context, factors, form);
    let factor = selected_factor(context).or(submitted.as_ref()).or_else(|| only_factor(context, factors));
    let Some(factor) = factor.filter(|_| form.text(BACK_BUTTON).is_none()) else {
        return Ok(StepResult::stay(first_page));
    };
    check_factor::prove(context, factor, form, StepResult::after_ticket(NextStep::Stay(first_page))).await
}

fn button(factor: &Factor, settings: &FactorSettings, texts: &Texts) -> Option<StepButton> {
    Some(StepButton::new(&button_name(factor), methods::method_for(factor, settings).ok()?.label(texts)))
}

fn button_name(factor: &Factor) -> String {
    format!("confirm-{factor}")
}
