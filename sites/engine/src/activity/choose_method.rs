//! *Authentication methods*: the user chooses how to prove who they are, until they have passed enough methods.
//!
//! Until the first proof every visitor gets the same choice, so it reveals nothing about the user. After it the choice has
//! only what the user has registered. Attempts count against the user whichever method they use.

mod remaining;

use super::{ActivityHandler, PreviewContext, handler};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods;
use crate::methods::factor_status::FactorStatus;
use crate::run::{ActivityState, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepChoice, StepField, StepForm};
use async_trait::async_trait;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethod, AuthenticationMethods, Factor};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use remaining::{OfferedMethod, RemainingMethods};

/// The field of the button that leads back to the choice.
const OTHER_METHOD_BUTTON: &str = "other";

#[async_trait]
impl ActivityHandler for AuthenticationMethods {
    fn label(&self) -> &'static str {
        "Authentication methods"
    }

    fn key(&self) -> &'static str {
        "methods"
    }

    fn about(&self) -> &'static str {
        "Lets the user choose one or more methods to prove who they are."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-methods"))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        if let Some((_, method)) = chosen(context, self) {
            let page = handler(&method.activity()).show(context, input, texts).await?;
            return Ok(with_way_back(page, texts));
        }
        if is_first_release(context) {
            return Ok(form(&self.offered, texts));
        }
        let texts = context.texts();
        let has_passed = context.progress.within.passed != 0;
        let mut form = choice(&offers(context, self).await?, &context.config().general.factors, &texts);
        if has_passed {
            form.title = texts.text("methods-another-title");
            form.text = vec![Paragraph::soft([texts.text("methods-another-lead")])];
        } else if self.needs.missing(&[]) > 1 {
            let has_passkey = self.offered.contains(&AuthenticationMethod::Factor(Factor::Passkey));
            let needed = match self.needs.passkey_suffices && has_passkey {
                true => MessageKey("methods-needed-or-passkey"),
                false => MessageKey("methods-needed"),
            };
            form.text.push(texts.say(&needed.with("count", self.needs.missing(&[]))).into());
        }
        Ok(form)
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(choice(&remaining::all(&self.offered), sample.factors, sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let Some((place, method)) = chosen(context, self) else {
            return choose(context, self, form).await;
        };
        if form.text(OTHER_METHOD_BUTTON).is_some() {
            // The run still remembers that a code was sent by mail.
            let within = ActivityState { method: None, pending: None, ..context.progress.within.clone() };
            return Ok(StepResult::stay(within));
        }
        let result = handler(&method.activity()).submit(context, form).await?;
        if !result.is_passed() {
            return Ok(result);
        }
        Ok(StepResult { strength: result.strength, ..passed(context, self, place).await? })
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        Ok(match RemainingMethods::after(context, self, 0).await? {
            RemainingMethods::TooFew if self.takes_any_one() => {
                Some("The user cannot use any of these methods.")
            }
            RemainingMethods::TooFew => Some("The user cannot use enough of these methods."),
            RemainingMethods::Nothing | RemainingMethods::OneOf(_) => None,
        })
    }
}

/// Whether the user has enough methods to pass the policy's list, without the questions that users are moving away from.
pub(super) async fn can_pass_list(context: &RunContext<'_>) -> Result<bool, AppError> {
    let Some(choice) = context.policy()?.method_choice() else { return Ok(true) };
    Ok(!matches!(RemainingMethods::after(context, &choice, 0).await?, RemainingMethods::TooFew))
}

/// Whether a recovery code is among the methods by which the user has just passed the present step.
pub(crate) fn used_recovery_code(context: &RunContext<'_>) -> bool {
    match context.activity() {
        Some(Activity::AuthenticationMethods(methods)) => {
            let within = &context.progress.within;
            let used = within.passed | within.method.map_or(0, remaining::bit);
            let mut offered = remaining::all(&methods.offered).into_iter();
            offered.any(|(place, method)| {
                used & remaining::bit(place) != 0 && method.factor() == Some(&Factor::RecoveryCode)
            })
        }
        Some(other) => other.factors().any(|factor| *factor == Factor::RecoveryCode),
        None => false,
    }
}

/// Whether nodes of the first release may draw the choice. They know it only as the list of all methods.
fn is_first_release(context: &RunContext<'_>) -> bool {
    context.app.ports.consensus.local().level() < FeatureLevel::SEVENTH
}

pub(super) fn chosen<'m>(
    context: &RunContext<'_>,
    methods: &'m AuthenticationMethods,
) -> Option<OfferedMethod<'m>> {
    let place = context.progress.within.method?;
    Some((place, methods.offered.get(usize::from(place))?))
}

/// The methods that the visitor can choose from now.
async fn offers<'m>(
    context: &RunContext<'_>,
    methods: &'m AuthenticationMethods,
) -> Result<Vec<OfferedMethod<'m>>, AppError> {
    if context.is_stranger() || is_first_release(context) {
        return Ok(remaining::all(&methods.offered));
    }
    match RemainingMethods::after(context, methods, context.progress.within.passed).await? {
        RemainingMethods::OneOf(offers) => Ok(offers),
        RemainingMethods::TooFew => Err(explain_too_few(context).await?),
        // The user has left a privileged group since the last proof.
        RemainingMethods::Nothing => Err(crate::run::task_changed()),
    }
}

async fn choose(
    context: &RunContext<'_>,
    methods: &AuthenticationMethods,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let wanted = form.text("method").and_then(|place| place.parse::<u8>().ok());
    if offers(context, methods).await?.iter().any(|(place, _)| Some(*place) == wanted) {
        return Ok(StepResult::stay(ActivityState { method: wanted, ..context.progress.within.clone() }));
    }
    let mut problems = FieldErrors::default();
    problems.add("method", text::CHOOSE_METHOD);
    Ok(StepResult::retry(problems))
}

/// The result after the user has passed the method at this place.
async fn passed(
    context: &RunContext<'_>,
    methods: &AuthenticationMethods,
    place: u8,
) -> Result<StepResult, AppError> {
    if methods.takes_any_one() {
        return Ok(StepResult::passed());
    }
    let passed = context.progress.within.passed | remaining::bit(place);
    match RemainingMethods::after(context, methods, passed).await? {
        RemainingMethods::Nothing => Ok(StepResult::passed()),
        RemainingMethods::TooFew => Err(explain_too_few(context).await?),
        RemainingMethods::OneOf(_) => {
            Ok(StepResult::stay(ActivityState { passed, ..context.progress.within.afresh() }))
        }
    }
}

async fn explain_too_few(context: &RunContext<'_>) -> Result<AppError, AppError> {
    let state = context.app.ports.current().await?;
    let is_lost = context.factor_status(&state).await? == FactorStatus::Lost;
    let reason = if is_lost { MessageKey("confirm-no-way") } else { MessageKey("methods-too-few") };
    Ok(AppError::new(ErrorCode::Forbidden).saying(reason))
}

/// The choice as nodes of the first release describe it.
pub(super) fn form(offered: &[AuthenticationMethod], texts: &Texts) -> StepForm {
    choice(&remaining::all(offered), &FactorSettings::default(), texts)
}

fn choice(offers: &[OfferedMethod<'_>], factors: &FactorSettings, texts: &Texts) -> StepForm {
    let option = |(place, method): &OfferedMethod<'_>| {
        let label = match method {
            AuthenticationMethod::Questions(_) => texts.text("method-questions"),
            AuthenticationMethod::Password(_) => texts.text("method-password"),
            AuthenticationMethod::MailCode(_) => texts.text("method-mail-code"),
            AuthenticationMethod::Factor(factor) => methods::method(factor, factors).ok()?.label(texts),
        };
        Some(StepChoice { value: place.to_string(), label })
    };
    let options: Vec<_> = offers.iter().filter_map(option).collect();
    let value = options.first().map(|first| first.value.clone()).unwrap_or_default();
    let method =
        StepField::new("method", texts.text("methods"), InputKind::Choice { options, is_open: true });
    StepForm::new("AuthenticationMethods", texts.text("methods-title"), texts)
        .saying(Paragraph::soft([texts.text("methods-lead")]))
        .asking([StepField { value, ..method }])
}

/// Adds the button that leads back to the choice of methods.
pub(super) fn with_way_back(mut form: StepForm, texts: &Texts) -> StepForm {
    form.buttons.push(StepButton::new(OTHER_METHOD_BUTTON, texts.text("choose-another-way")));
    form
}
