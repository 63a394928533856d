//! The choice of a new password, shared by *Reset password* and *Change password*.

use super::PreviewContext;
use crate::connected_systems::merge_rules;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, Texts, text};
use crate::passwords::rule_texts::RulesAudience;
use crate::passwords::{UserRules, rule_texts};
use crate::run::{NextStep, RunContext, StepResult, TicketedOutcome};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, RuleText, StepButton, StepField, StepForm, TextInputKind};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::PersonalData;
use passquorum_domain::directory::RulesSource;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::ports::{DirectoryErrorKind, PasswordRuleError};
use passquorum_domain::types::error_code::ErrorCode;

pub(crate) const PASSWORD_IS_MANAGED: MessageKey = MessageKey("password-is-managed");

/// Reads the new password. Returns none unless it is valid and its confirmation matches.
pub fn parse(form: &FormData, problems: &mut FieldErrors) -> Option<Password> {
    let new = problems.check("new", form.password("new"));
    let confirm = problems.check("confirm", form.password("confirm"));
    let new = new?;
    let confirm = confirm?;
    if new.expose() != confirm.expose() {
        problems.add("confirm", text::CONFIRMATION_DIFFERS);
        return None;
    }
    Some(new)
}

/// The rules for the run's user.
pub(super) async fn load_rules(context: &RunContext<'_>) -> Result<UserRules, AppError> {
    let directory = context.open_directory(context.require_user()?).await?;
    let owner = context.password_owner().await?;
    let record = owner.record.clone();
    let domain = merge_rules(owner.rules.clone(), context.connected_accounts().await?);
    Ok(UserRules::for_user(
        &context.app.ports,
        context.config(),
        Some(context.policy()?),
        &*directory,
        record,
        domain,
    )
    .await?)
}

/// Fails for an account with *User cannot change password*, or one that must use a smart card.
pub(crate) async fn check_may_change(context: &RunContext<'_>) -> Result<(), AppError> {
    let owner = context.password_owner().await?;
    if !context.policy()?.safeguards.allows_password(owner.record.status) {
        return Err(AppError::excused(MessageKey("smart-card-only")));
    }
    if owner.may_change {
        return Ok(());
    }
    // No listing shows this, so only these failures tell of users who have lost their reset by it.
    Err(AppError::new(ErrorCode::Forbidden).with_message(PASSWORD_IS_MANAGED))
}

/// Whether the rules may differ between the users of one management policy.
pub(super) fn has_password_policies(context: &RunContext<'_>) -> bool {
    context.config().general.passwords.active_policies().next().is_some()
}

fn audience(ask_current: bool) -> RulesAudience {
    if ask_current { RulesAudience::ChangingUser } else { RulesAudience::ResettingUser }
}

/// The page that asks for a new password.
pub(super) async fn show(
    context: &RunContext<'_>,
    ask_current: bool,
    rules: &UserRules,
    texts: &Texts,
) -> Result<StepForm, AppError> {
    // Only a user who has proved who they are learns where they have accounts.
    let accounts = if rules.domain_rules().is_some() { context.connected_accounts().await? } else { &[] };
    let systems: Vec<_> = accounts
        .iter()
        .filter(|account| account.is_found())
        .map(|account| account.system.label.clone())
        .collect();
    let is_unreadable = rules.domain_rules().is_some_and(|domain| domain.source == RulesSource::Unreadable);
    let ports = &context.app.ports;
    let mut task_rules = rules.for_audience(audience(ask_current));
    let is_temporary =
        matches!(context.activity(), Some(Activity::ResetPassword(reset)) if reset.must_change);
    if !is_temporary {
        task_rules = task_rules.with_history_and_age(ports).await;
    }
    let mut lines = task_rules.lines(context.config().general.personal_data == PersonalData::Shown, texts);
    let has_more = rules.domain_rules().is_none() || is_unreadable;
    lines.extend(has_more.then(|| RuleText { text: texts.text("rule-more"), check: None }));
    let mut form = form_with_rules(ask_current, lines, texts);
    form.text.extend(
        (!systems.is_empty()).then(|| Paragraph { items: systems, ..texts.text("systems-ahead").into() }),
    );
    Ok(form)
}

/// A preview of the page.
pub(super) fn preview(ask_current: bool, context: &PreviewContext<'_>) -> StepForm {
    let policy = context.policy.password_policy();
    let lines = rule_texts::render_rules(&policy, None, None, audience(ask_current), context.texts);
    form_with_rules(ask_current, lines, context.texts)
}

fn form_with_rules(ask_current: bool, rules: Vec<RuleText>, texts: &Texts) -> StepForm {
    let field = |name, MessageKey(label), kind| StepField::text_input(name, texts.text(label), kind);
    let current =
        ask_current.then(|| field("current", MessageKey("label-current-password"), TextInputKind::Password));
    let new =
        StepField { rules, ..field("new", MessageKey("label-new-password"), TextInputKind::NewPassword) };
    let confirm = field("confirm", MessageKey("label-new-password-again"), TextInputKind::NewPassword);
    let kind = if ask_current { "ChangePassword" } else { "ResetPassword" };
    StepForm::new(kind, texts.text("new-password-title"), texts)
        .with_fields(current.into_iter().chain([new, confirm]))
        .with_buttons([StepButton::new("", texts.text("set-new-password"))])
}

/// The result for the directory's answer. If the domain's policy refuses the password, the user may try another.
/// `reuse` is the refusal by the realm's own rule on history. If the directory `has_history`, that is the rule which the realm could not check.
pub(super) fn step_result(outcome: TicketedOutcome, reuse: Option<Message>, has_history: bool) -> StepResult {
    match outcome {
        TicketedOutcome::Refused(error) if error.reason.is_password_rejected() => {
            let mut problems = FieldErrors::default();
            let mut message = refusal_message(error.reason);
            if has_history && message == text::DOMAIN_REFUSES_PASSWORD.into() {
                message = MessageKey("password-maybe-used").into();
            }
            problems.add("new", reuse.unwrap_or(message));
            StepResult::after_ticket(NextStep::Retry(problems))
        }
        outcome => outcome.into_step_result(),
    }
}

/// The directory's refusal of a password in words, with the rule if the server names it.
pub(crate) fn refusal_message(reason: DirectoryErrorKind) -> Message {
    match reason {
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooShort) => MessageKey("directory-too-short"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooSimple) => MessageKey("directory-too-simple"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooYoung) => MessageKey("password-too-young"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::UsedBefore) => MessageKey("password-used-before"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooLong) => MessageKey("directory-too-long"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::NameToken(length)) => {
            return MessageKey("directory-name-token").with("count", length);
        }
        _ => text::DOMAIN_REFUSES_PASSWORD,
    }
    .into()
}
