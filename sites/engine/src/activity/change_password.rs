//! *Change password*: the current password and the new one on one page. The current one proves who the user is. It
//! counts as an attempt and is never carried from page to page.
//!
//! Until the user has proved who they are, the page shows only rules that are the same for every name. So browsers first get a
//! page with only the current password. Where the policy asks for a strong method too, that comes next.

use super::check_password::{self, PasswordCheckOutcome};
use super::{ActivityHandler, PreviewContext, confirm, hooks, new_password};
use crate::attempt::failure;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::passwords::UserRules;
use crate::run::{ActivityState, NextStep, RunContext, StepResult, prepare_change, proof_basis};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepField, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{ChangePassword, PasswordAuthentication};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;

const PASSED_PASSWORD: u16 = 1;

#[async_methods]
impl ActivityHandler for ChangePassword {
    fn label(&self) -> &'static str {
        "Change password"
    }

    fn key(&self) -> &'static str {
        "change"
    }

    fn description(&self) -> &'static str {
        "Changes the password. The user enters the current one on the same page."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-new-password"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would change the password.".to_owned())
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        let rules = page_rules(context).await?;
        if verifies_first(context)? {
            return Ok(check_password::build_form(texts));
        }
        if let Some(user) = context.user().filter(|_| context.is_in_browser() && !context.is_anonymous())
            && let Some(too_young) =
                rules.min_age_refusal(&context.app.ports, &*context.open_directory(user).await?).await
        {
            return Err(AppError::new(ErrorCode::Forbidden).with_message(too_young));
        }
        let Some(factors) = context.factors_for_change().await? else {
            return new_password::show(context, true, &rules, texts).await;
        };
        if context.is_in_browser()
            && context.can_start_registration()
            && context.may_register_by_contact().await?
        {
            // The address is relative, since it depends on the entry point.
            let link = StepField {
                value: "start/register".to_owned(),
                ..StepField::new("register", texts.text("usual-register"), InputKind::Link)
            };
            return Ok(StepForm::new("RegisterFirst", texts.text("contact-register-first"), texts)
                .with_fields([link])
                .with_buttons([]));
        }
        let page = confirm::show(context, &factors).await?;
        Ok(page.with_note(Paragraph::muted([texts.text("methods-fewer-inside")])))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(new_password::preview(true, context))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        if verifies_first(context)? && (form.text("current").is_none() || needs_method(context)?) {
            return verify_user(context, form).await;
        }
        if let Some(factors) = context.factors_for_change().await? {
            let mut result = confirm::submit(context, &factors, form).await?;
            if let NextStep::Stay(state) = &mut result.next {
                state.passed_methods = PASSED_PASSWORD;
            }
            return Ok(result);
        }
        let mut problems = FieldErrors::default();
        let current = problems.check("current", form.password("current"));
        let new = new_password::parse(form, &mut problems);
        let (Some(current), Some(new)) = (current, new) else { return Ok(StepResult::retry(problems)) };
        if current.expose() == new.expose() {
            problems.add("new", text::SAME_AS_CURRENT);
        }
        // A refusal before the proof costs no attempt, but it may use only rules that hold for every name.
        if !new_password::has_password_policies(context) {
            let rules = UserRules::for_anonymous(context.config(), context.policy()?);
            rules.validate(context.app, &new, None, context.language(), &mut problems).await?;
        }
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        if let PasswordCheckOutcome::Wrong(attempt) =
            check_password::verify_password(context, &current).await?
        {
            problems.add(
                "current",
                attempt.attempts_left_message(text::WRONG_PASSWORD, context.policy()?, &context.app.ports)?,
            );
            return Ok(StepResult::retry(problems));
        }
        let user = context.require_user()?.clone();
        proof_basis::check_no_objection(context)?;
        new_password::check_may_change(context).await?;
        let rules = new_password::load_rules(context).await?;
        let Some(accepted) =
            rules.validate(context.app, &new, Some(&current), context.language(), &mut problems).await?
        else {
            return Ok(StepResult::retry(problems));
        };
        let ports = context.app.ports.clone();
        let directory = context.open_directory(&user).await?;
        let reuse = rules.min_age_refusal(&ports, &*directory).await.or(accepted.reuse_refusal());
        let has_history = rules.domain_rules().is_some_and(|domain| domain.history > 0);
        let delivery = context.prepare_delivery(&new, context.connected_accounts().await?).await?;
        let work = async move {
            accepted.set_with(directory.change_password(&user, &current, &new), &ports, &*directory).await
        };
        let ticketed = delivery.run_after(prepare_change(context, TicketKind::Change, work).await?);
        hooks::execute_ticketed(context, ticketed, move |outcome| {
            new_password::step_result(outcome, reuse, has_history)
        })
        .await
    }
}

/// Whether the page asks only for the current password.
fn verifies_first(context: &RunContext<'_>) -> Result<bool, AppError> {
    Ok(context.is_anonymous() && (needs_method(context)? || context.is_in_browser()))
}

fn needs_method(context: &RunContext<'_>) -> Result<bool, AppError> {
    Ok(context.policy()?.safeguards.change_needs_method(context.location))
}

async fn verify_user(context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
    let authentication = PasswordAuthentication {};
    let result = authentication.submit(context, form).await?;
    if !result.is_passed() {
        return Ok(result);
    }
    new_password::check_may_change(context).await?;
    if needs_method(context)? {
        let state = context.app.ports.request_state().await?;
        // The password may be stolen.
        if context.factor_status(&state).await?.factors().is_empty() {
            context.audit_refusal(&[failure::TOO_FEW, failure::OUTSIDE]).await?;
        }
    }
    Ok(StepResult::stay(ActivityState {
        passed_methods: PASSED_PASSWORD,
        ..context.progress.activity_state.restarted()
    }))
}

/// The rules that the page may show.
async fn page_rules(context: &RunContext<'_>) -> Result<UserRules, AppError> {
    let rules = if context.is_anonymous() {
        UserRules::for_anonymous(context.config(), context.policy()?)
    } else {
        new_password::load_rules(context).await?
    };
    rules.ensure_breach_list(context.app).await?;
    Ok(rules)
}
