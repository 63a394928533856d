//! One page for the methods that need no dialogue: a field for the code of an app or a recovery code, and the button for a passkey.
//! Its form stands for two steps of the engine, the choice of a method and that method's own form.

use crate::error::AppError;
use crate::methods;
use crate::run::RunContext;
use crate::visitor::FormData;
use crate::visitor::step_form::{PASSKEY_BUTTON, StepButton, StepField, StepForm};
use passquorum_domain::policy::workflow::Factor;
use passquorum_factors::totp;

pub(crate) fn takes(factor: &Factor) -> bool {
    matches!(factor, Factor::App | Factor::RecoveryCode | Factor::Passkey)
}

/// The page for these factors. A single one has its own page.
pub(super) async fn build(
    context: &RunContext<'_>,
    factors: &[&Factor],
) -> Result<Option<StepForm>, AppError> {
    let mut pages = Vec::new();
    for factor in factors {
        if let Ok(method) = methods::method_for(factor, &context.config().general.factors) {
            pages.push((*factor, method.build_form(&context.identity_claim(factor)).await?));
        }
    }
    if pages.len() < 2 {
        return Ok(pages.pop().map(|(_, page)| page));
    }
    let texts = context.texts();
    let mut merged = StepForm::new(methods::AUTH_FORM_KIND, texts.text("confirm-title"), &texts);
    let (mut app, mut recovery, mut passkey) = (None, None, None);
    for (factor, page) in pages {
        merged.notes.extend(page.notes);
        let field = page.groups.into_iter().flat_map(|group| group.fields).next();
        match factor {
            Factor::App => app = field,
            Factor::RecoveryCode => recovery = field,
            _ => passkey = field,
        }
    }
    let code = match (app, recovery) {
        (Some(_), Some(field)) => Some(StepField { label: texts.text("app-or-recovery-code"), ..field }),
        (app, recovery) => app.or(recovery),
    };
    merged
        .buttons
        .extend(passkey.is_some().then(|| StepButton::new(PASSKEY_BUTTON, texts.text("method-passkey"))));
    Ok(Some(merged.with_fields(code.into_iter().chain(passkey))))
}

/// The offered factor that a form of this page is for. It depends only on the form, so it is the same for every name.
pub(super) fn submitted_factor(form: &FormData, is_offered: impl Fn(&Factor) -> bool) -> Option<Factor> {
    let has_passkey =
        form.text(PASSKEY_BUTTON).is_some() || form.text("passkey").is_some_and(|text| !text.is_empty());
    let candidates: &[Factor] = match form.text("code").filter(|_| !has_passkey) {
        Some(code) if looks_like_recovery_code(code) => &[Factor::RecoveryCode, Factor::App],
        Some(_) => &[Factor::App, Factor::RecoveryCode],
        None if has_passkey || form.text("passkey").is_some() => &[Factor::Passkey],
        None => &[],
    };
    candidates.iter().find(|factor| is_offered(factor)).cloned()
}

/// An app gives one or two codes of digits. Letters matter only for input of a wrong length, which gets a message and is not counted.
fn looks_like_recovery_code(code: &str) -> bool {
    let length = code.chars().filter(|character| character.is_alphanumeric()).count();
    let digits = usize::from(totp::CODE_DIGITS);
    length > digits.saturating_mul(2) || (length > digits && code.contains(char::is_alphabetic))
}
