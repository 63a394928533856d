//! The pages on which a user shows a factor before an activity changes their methods. [`guard`] decides whether they must.
//!
//! [`guard`]: crate::methods::guard

use super::check_factor;
use crate::failure::Failure;
use crate::locale::Texts;
use crate::methods;
use crate::methods::guard::{ChangePermit, Clearance};
use crate::run::{Context, Detour, Next, StepResult, Within};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, Field, Group, InputKind, Legend, StepForm};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::{Factor, Strength};

/// The button that leads back to the first page of the activity.
pub(super) const BACK: &str = "back";

/// The page that stands in for the activity's own one until the user has confirmed.
pub(super) async fn page(context: &Context<'_>) -> Result<Option<StepForm>, Failure> {
    let Clearance::Confirm(ways) = context.clearance().await? else { return Ok(None) };
    let texts = context.texts();
    if let Some(mut page) = factor_page(context, &ways).await? {
        page.buttons.push(Button::new(BACK, texts.text("choose-another-way")));
        return Ok(Some(page));
    }
    let mut page = StepForm::new(methods::KIND, texts.text("confirm-title"), &texts).ending_with([]);
    page.groups.push(choice(&ways, &context.config().general.factors, &texts));
    Ok(Some(page))
}

/// The permit for the activity. Without one the form belongs to [`page`], and this returns its result.
pub(super) async fn permit(
    context: &Context<'_>,
    form: &Form,
) -> Result<Result<ChangePermit, StepResult>, Failure> {
    Ok(match context.clearance().await? {
        Clearance::Granted(permit) => Ok(permit),
        Clearance::Confirm(ways) => Err(submit(context, &ways, form).await?),
    })
}

/// A button for each way to confirm, and what to do without any.
pub(super) fn choice(ways: &[Factor], settings: &FactorSettings, texts: &Texts) -> Group {
    let way = |factor: &Factor| {
        Some(Field::button(
            button(factor),
            methods::method(factor, settings).ok()?.label(texts),
            String::new(),
        ))
    };
    let mut fields: Vec<_> = ways.iter().filter_map(way).collect();
    let advice = if fields.is_empty() {
        Field::new(StepForm::NEEDS_PASSCODE, texts.text("confirm-no-way"), InputKind::Note)
    } else {
        Field::new("", texts.text("methods-confirm-other"), InputKind::Note)
    };
    fields.push(advice);
    Group { legend: Some(Legend::Heading(texts.text("methods-confirm"))), fields }
}

/// The factor that the user has chosen to confirm with. It may be no way any more: a repeated form has used up the last code.
fn chosen<'c>(context: &Context<'c>) -> Option<&'c Factor> {
    match &context.progress.within.detour {
        Some(Detour::Confirm(factor)) => Some(factor),
        Some(Detour::Register(_)) | None => None,
    }
}

/// The page of the chosen factor, while it is one of the ways.
pub(super) async fn factor_page(context: &Context<'_>, ways: &[Factor]) -> Result<Option<StepForm>, Failure> {
    let Some(factor) = chosen(context).filter(|factor| ways.contains(factor)) else { return Ok(None) };
    let method = methods::method(factor, &context.config().general.factors)?;
    method.form(&context.claim(factor)).await.map(Some)
}

/// Handles the choice of a factor, or a form of the chosen one.
pub(super) async fn submit(
    context: &Context<'_>,
    ways: &[Factor],
    form: &Form,
) -> Result<StepResult, Failure> {
    let first_page = context.progress.within.afresh();
    if let Some(factor) = ways.iter().find(|factor| form.text(&button(factor)).is_some()) {
        return Ok(StepResult::stay(Within { detour: Some(Detour::Confirm(factor.clone())), ..first_page }));
    }
    let Some(factor) = chosen(context).filter(|_| form.text(BACK).is_none()) else {
        return Ok(StepResult::stay(first_page));
    };
    let method = methods::method(factor, &context.config().general.factors)?;
    let turn = methods::submit(&*method, &context.claim(factor), form).await?;
    Ok(check_factor::verdict(
        context,
        turn,
        Strength::of(factor),
        StepResult::after_ticket(Next::Stay(first_page)),
    ))
}

fn button(factor: &Factor) -> String {
    format!("confirm-{factor}")
}
