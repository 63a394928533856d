//! *Authentication methods*: the user chooses how to prove who they are, until they have passed enough methods.
//!
//! Until the first proof every visitor gets the same choice, so it reveals nothing about the user. After it the choice has
//! only what the user has registered. Attempts count against the user whichever method they use.

mod remaining;

use super::{ActivityHandler, PreviewContext, handler};
use crate::attempt::failure;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods;
use crate::methods::factor_status::FactorStatus;
use crate::run::{ActivityState, RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepChoice, StepField, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethod, AuthenticationMethods, Factor};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use remaining::{OfferedMethod, RemainingMethods};

/// The field of the button that leads back to the choice.
const OTHER_METHOD_BUTTON: &str = "other";

#[async_methods]
impl ActivityHandler for AuthenticationMethods {
    fn label(&self) -> &'static str {
        "Authentication methods"
    }

    fn key(&self) -> &'static str {
        "methods"
    }

    fn description(&self) -> &'static str {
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
        if let Some((_, method)) = selected_method(context, self) {
            let page = handler(&method.to_activity()).show(context, input, texts).await?;
            return Ok(with_back_button(page, texts));
        }
        if needs_legacy_form(context) {
            return Ok(build_legacy_form(&self.offered, texts));
        }
        let texts = context.texts();
        let has_passed = context.progress.activity_state.passed_methods != 0;
        let mut form =
            build_form(&available_methods(context, self).await?, &context.config().general.factors, &texts);
        if has_passed {
            form.title = texts.text("methods-another-title");
            form.text = vec![Paragraph::muted([texts.text("methods-another-lead")])];
        } else if self.needs.missing_count(&[]) > 1 {
            let has_passkey = self.offered.contains(&AuthenticationMethod::Factor(Factor::Passkey));
            let needed = match self.needs.passkey_suffices && has_passkey {
                true => MessageKey("methods-needed-or-passkey"),
                false => MessageKey("methods-needed"),
            };
            form.text.push(texts.format(&needed.with("count", self.needs.missing_count(&[]))).into());
        }
        Ok(form)
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(&remaining::with_indices(&self.offered), context.factors, context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let Some((index, method)) = selected_method(context, self) else {
            return select_method(context, self, form).await;
        };
        if form.text(OTHER_METHOD_BUTTON).is_some() {
            // The run still remembers that a code was sent by email.
            let state =
                ActivityState { method: None, pending: None, ..context.progress.activity_state.clone() };
            return Ok(StepResult::stay(state));
        }
        let result = handler(&method.to_activity()).submit(context, form).await?;
        if !result.is_passed() {
            return Ok(result);
        }
        Ok(StepResult {
            strength: result.strength,
            method: result.method,
            ..complete_method(context, self, index).await?
        })
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        Ok(match RemainingMethods::for_user(context, self, 0).await? {
            RemainingMethods::TooFew if self.accepts_any_one() => {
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
    Ok(!matches!(RemainingMethods::for_user(context, &choice, 0).await?, RemainingMethods::TooFew))
}

/// Whether a recovery code is among the methods by which the user has just passed the present step.
pub(crate) fn used_recovery_code(context: &RunContext<'_>) -> bool {
    match context.activity() {
        Some(Activity::AuthenticationMethods(methods)) => {
            let state = &context.progress.activity_state;
            let used = state.passed_methods | state.method.map_or(0, remaining::method_bit);
            let mut offered = remaining::with_indices(&methods.offered).into_iter();
            offered.any(|(index, method)| {
                used & remaining::method_bit(index) != 0 && method.factor() == Some(&Factor::RecoveryCode)
            })
        }
        Some(other) => other.factors().any(|factor| *factor == Factor::RecoveryCode),
        None => false,
    }
}

/// Whether nodes of the first release may draw the choice. They know it only as the list of all methods.
fn needs_legacy_form(context: &RunContext<'_>) -> bool {
    context.app.ports.consensus.local_state().level() < FeatureLevel::SEVENTH
}

pub(super) fn selected_method<'m>(
    context: &RunContext<'_>,
    methods: &'m AuthenticationMethods,
) -> Option<OfferedMethod<'m>> {
    let index = context.progress.activity_state.method?;
    Some((index, methods.offered.get(usize::from(index))?))
}

/// The methods that the visitor can choose from now.
async fn available_methods<'m>(
    context: &RunContext<'_>,
    methods: &'m AuthenticationMethods,
) -> Result<Vec<OfferedMethod<'m>>, AppError> {
    if context.is_anonymous() || needs_legacy_form(context) {
        let mut offers = remaining::with_indices(&methods.offered);
        offers.retain(|(_, method)| !methods.is_supplement(method));
        return Ok(offers);
    }
    match RemainingMethods::for_user(context, methods, context.progress.activity_state.passed_methods).await?
    {
        RemainingMethods::OneOf(offers) => Ok(offers),
        RemainingMethods::TooFew => Err(too_few_error(context).await?),
        // The user has left a privileged group since the last proof.
        RemainingMethods::Nothing => Err(crate::run::task_changed_error()),
    }
}

async fn select_method(
    context: &RunContext<'_>,
    methods: &AuthenticationMethods,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let selected = form.text("method").and_then(|index| index.parse::<u8>().ok());
    if available_methods(context, methods).await?.iter().any(|(index, _)| Some(*index) == selected) {
        return Ok(StepResult::stay(ActivityState {
            method: selected,
            ..context.progress.activity_state.clone()
        }));
    }
    let mut problems = FieldErrors::default();
    problems.add("method", text::CHOOSE_METHOD);
    Ok(StepResult::retry(problems))
}

/// The result after the user has passed the method at this place.
async fn complete_method(
    context: &RunContext<'_>,
    methods: &AuthenticationMethods,
    index: u8,
) -> Result<StepResult, AppError> {
    if methods.accepts_any_one() {
        return Ok(StepResult::passed());
    }
    let passed_methods = context.progress.activity_state.passed_methods | remaining::method_bit(index);
    match RemainingMethods::for_user(context, methods, passed_methods).await? {
        RemainingMethods::Nothing => Ok(StepResult::passed()),
        RemainingMethods::TooFew => {
            let mut causes = vec![failure::TOO_FEW];
            causes.extend(context.progress.has_outside_rules.then_some(failure::OUTSIDE));
            context.audit_refusal(&causes).await?;
            Err(too_few_error(context).await?)
        }
        RemainingMethods::OneOf(_) => Ok(StepResult::stay(ActivityState {
            passed_methods,
            ..context.progress.activity_state.restarted()
        })),
    }
}

async fn too_few_error(context: &RunContext<'_>) -> Result<AppError, AppError> {
    let state = context.app.ports.request_state().await?;
    let is_lost = context.factor_status(&state).await? == FactorStatus::Lost;
    let reason = if context.standing().await.is_ok_and(|standing| standing.is_privileged()) {
        MessageKey("methods-too-few-staff")
    } else if is_lost {
        MessageKey("confirm-no-way")
    } else if context.progress.has_outside_rules
        && context
            .reset_ability()
            .await
            .is_none_or(|ability| ability.inside.missing().is_none() || ability.needs_work_mailbox)
    {
        MessageKey("methods-too-few-outside")
    } else {
        MessageKey("methods-too-few")
    };
    Ok(AppError::new(ErrorCode::Forbidden).with_message(reason))
}

/// The choice as nodes of the first release describe it.
pub(super) fn build_legacy_form(offered: &[AuthenticationMethod], texts: &Texts) -> StepForm {
    build_form(&remaining::with_indices(offered), &FactorSettings::default(), texts)
}

fn build_form(offers: &[OfferedMethod<'_>], factors: &FactorSettings, texts: &Texts) -> StepForm {
    let option = |(index, method): &OfferedMethod<'_>| {
        let label = match method {
            AuthenticationMethod::Questions(_) => texts.text("method-questions"),
            AuthenticationMethod::Password(_) => texts.text("method-password"),
            AuthenticationMethod::MailCode(_) => texts.text("method-mail-code"),
            AuthenticationMethod::Factor(factor) => methods::method_for(factor, factors).ok()?.label(texts),
        };
        Some(StepChoice { value: index.to_string(), label })
    };
    let options: Vec<_> = offers.iter().filter_map(option).collect();
    let value = options.first().map(|first| first.value.clone()).unwrap_or_default();
    let method =
        StepField::new("method", texts.text("methods"), InputKind::Choice { options, is_open: true });
    StepForm::new("AuthenticationMethods", texts.text("methods-title"), texts)
        .with_text(Paragraph::muted([texts.text("methods-lead")]))
        .with_fields([StepField { value, ..method }])
}

/// Adds the button that leads back to the choice of methods.
pub(super) fn with_back_button(mut form: StepForm, texts: &Texts) -> StepForm {
    form.buttons.push(StepButton::new(OTHER_METHOD_BUTTON, texts.text("choose-another-way")));
    form
}
