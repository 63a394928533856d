//! *Authentication methods*: the user chooses how to prove who they are, until they have passed enough methods.
//!
//! Until the first proof every visitor gets the same choice, so it reveals nothing about the user. After it the choice has
//! only what the user has registered. Attempts count against the user whichever method they use.

mod remaining;

use super::{ActivityHandler, PreviewContext, code_page, email_code, handler};
use crate::attempt::failure;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods;
use crate::methods::choice::is_contact;
use crate::methods::factor_status::FactorStatus;
use crate::run::{ActivityState, RunContext, RunProgress, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepChoice, StepField, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::{AuthenticationMethod, AuthenticationMethods, Factor};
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
        let has_passed = context.progress.activity_state.passed_methods != 0;
        if let Some((_, method)) = selected_method(context, self) {
            let mut page = handler(&method.to_activity()).show(context, input, texts).await?;
            if !context.is_in_browser()
                || available_methods(context, self).await.is_ok_and(|all| all.len() > 1)
            {
                return Ok(with_back_button(page, texts));
            }
            page.text.splice(..0, has_passed.then(|| texts.text("methods-another-lead").into()));
            return Ok(page);
        }

        let texts = context.texts();
        let offers = available_methods(context, self).await?;
        let mut form = match build_code_page(context, &offers).await? {
            Some(page) => page,
            None if has_passed => {
                let choice = build_form(&offers, &context.config().general.factors, &texts);
                StepForm { title: texts.text("methods-another-title"), text: Vec::new(), ..choice }
            }
            None => build_form(&offers, &context.config().general.factors, &texts),
        };
        if has_passed {
            form.text.insert(0, texts.text("methods-another-lead").into());
        } else if context.progress.held_code().is_some() {
            form.text.insert(0, texts.text("vouched-needs-more").into());
        } else if self.needs.missing_count(&[]) > 1 {
            let has_passkey = self.offered.contains(&AuthenticationMethod::Factor(Factor::Passkey));
            let needed = match self.needs.passkey_suffices && has_passkey {
                true => MessageKey("methods-needed-or-passkey"),
                false => MessageKey("methods-needed"),
            };
            form.text.push(texts.format(&needed.with("count", self.needs.missing_count(&[]))).into());
        }
        let advice = (context.progress.has_outside_rules && context.progress.held_code().is_none())
            .then(|| texts.text("methods-fewer-inside"));
        Ok(form
            .with_fields(advice.map(|advice| StepField::new(StepForm::HELP_NOTE, advice, InputKind::Note))))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(&remaining::with_indices(&self.offered), context.factors, context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let Some((index, method)) = selected_method(context, self) else {
            let Some(index) = implied_method(context, self, form) else {
                return select_method(context, self, form).await;
            };
            return self.submit(&context.with_progress(&with_selection(context, Some(index))), form).await;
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
            password_doubted_until: result.password_doubted_until,
            ..complete_method(context, self, index).await?
        })
    }

    fn automatic_form(&self, state: &ActivityState) -> Option<FormData> {
        let selected = self.offered.get(usize::from(state.method?))?;
        (matches!(selected, AuthenticationMethod::MailCode(_)) && !state.code_sent)
            .then(|| FormData::default().with_field(email_code::SEND_BUTTON, Some("on".to_owned())))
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
    let choice = context.policy()?.method_choice();
    Ok(!matches!(RemainingMethods::for_user(context, &choice, 0).await?, RemainingMethods::TooFew))
}

fn selected_method<'m>(
    context: &RunContext<'_>,
    methods: &'m AuthenticationMethods,
) -> Option<OfferedMethod<'m>> {
    let index = context.progress.activity_state.method?;
    Some((index, methods.offered.get(usize::from(index))?))
}

fn with_selection(context: &RunContext<'_>, method: Option<u8>) -> RunProgress {
    let mut progress = context.progress.clone();
    progress.activity_state.method = method;
    progress
}

/// A choice of one is no page.
fn only_method(context: &RunContext<'_>, offers: &[OfferedMethod<'_>]) -> Option<u8> {
    let [(index, method)] = offers else { return None };
    (context.is_in_browser() && !method.factor().is_some_and(code_page::takes)).then_some(*index)
}

/// The method whose own fields a form has in place of a choice. It is looked up among all methods that are not passed yet, since a repeated
/// form may have used up the last recovery code.
fn implied_method(context: &RunContext<'_>, methods: &AuthenticationMethods, form: &FormData) -> Option<u8> {
    if !context.is_in_browser() || form.text(StepForm::METHOD_FIELD).is_some() {
        return None;
    }
    let mut open = remaining::with_indices(&methods.offered);
    open.retain(|(index, _)| {
        context.progress.activity_state.passed_methods & remaining::method_bit(*index) == 0
    });
    let factor = code_page::submitted_factor(form, |factor| index_of(&open, factor).is_some());
    factor.and_then(|factor| index_of(&open, &factor))
}

fn index_of(offers: &[OfferedMethod<'_>], factor: &Factor) -> Option<u8> {
    offers.iter().find(|(_, method)| method.factor() == Some(factor)).map(|(index, _)| *index)
}

/// The page for a code or a passkey, with an optional choice among the other methods.
async fn build_code_page(
    context: &RunContext<'_>,
    offers: &[OfferedMethod<'_>],
) -> Result<Option<StepForm>, AppError> {
    if !context.is_in_browser() {
        return Ok(None);
    }
    let (on_page, others): (Vec<OfferedMethod<'_>>, Vec<_>) =
        offers.iter().partition(|(_, method)| method.factor().is_some_and(code_page::takes));
    let factors: Vec<_> = on_page.iter().filter_map(|(_, method)| method.factor()).collect();
    // A passkey's challenge depends on the selection.
    let progress = with_selection(context, index_of(offers, &Factor::Passkey));
    let page = code_page::build(&context.with_progress(&progress), &factors).await?;
    let choice = choice_field(&others, &context.config().general.factors, &context.texts());
    let links = (!others.is_empty()).then_some(StepField { is_required: false, ..choice });
    Ok(page.map(|mut page| {
        // The other ways are equal, and must fit on a phone.
        if links.is_some() && page.fields().any(|field| matches!(field.input, InputKind::Text { .. })) {
            page.title = context.texts().text("confirm-title");
            page.text.clear();
        }
        page.with_fields(links)
    }))
}

/// The methods that the visitor can choose from now.
async fn available_methods<'m>(
    context: &RunContext<'_>,
    methods: &'m AuthenticationMethods,
) -> Result<Vec<OfferedMethod<'m>>, AppError> {
    if context.is_anonymous() {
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
    let selected = form.text(StepForm::METHOD_FIELD).and_then(|index| index.parse::<u8>().ok());
    if available_methods(context, methods).await?.iter().any(|(index, _)| Some(*index) == selected) {
        return Ok(StepResult::stay(ActivityState {
            method: selected,
            ..context.progress.activity_state.clone()
        }));
    }
    let mut problems = FieldErrors::default();
    problems.add(StepForm::METHOD_FIELD, text::CHOOSE_METHOD);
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
        RemainingMethods::OneOf(offers) => Ok(StepResult::stay(ActivityState {
            passed_methods,
            method: only_method(context, &offers),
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
    Ok(AppError::excused(reason))
}

fn build_form(offers: &[OfferedMethod<'_>], factors: &FactorSettings, texts: &Texts) -> StepForm {
    StepForm::new("AuthenticationMethods", texts.text("methods-title"), texts)
        .with_text(Paragraph::muted([texts.text("methods-lead")]))
        .with_fields([choice_field(offers, factors, texts)])
}

fn choice_field(offers: &[OfferedMethod<'_>], factors: &FactorSettings, texts: &Texts) -> StepField {
    let option = |(index, method): &OfferedMethod<'_>| {
        let label = match method {
            AuthenticationMethod::Questions(_) => texts.text("method-questions"),
            AuthenticationMethod::Password(_) => texts.text("method-password"),
            AuthenticationMethod::MailCode(_) if is_contact(method) => texts.text("method-contact"),
            AuthenticationMethod::MailCode(_) => texts.text("method-mail-code"),
            AuthenticationMethod::Factor(factor) => methods::method_for(factor, factors).ok()?.label(texts),
        };
        Some(StepChoice { value: index.to_string(), label })
    };
    let options: Vec<_> = offers.iter().filter_map(option).collect();
    let value = options.first().map(|first| first.value.clone()).unwrap_or_default();
    let input = InputKind::Choice { options, is_open: true };
    StepField { value, ..StepField::new(StepForm::METHOD_FIELD, texts.text("methods"), input) }
}

/// Adds the button that leads back to the choice of methods.
fn with_back_button(mut form: StepForm, texts: &Texts) -> StepForm {
    form.buttons.push(StepButton::new(OTHER_METHOD_BUTTON, texts.text("choose-another-way")));
    form
}
