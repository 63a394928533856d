//! The choice of a new password, shared by *Reset password* and *Change password*.

use super::PreviewContext;
use crate::connected_systems::with_their_rules;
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
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::policy::password_rules::{PasswordRule, for_first_release};
use passquorum_domain::ports::{DirectoryErrorKind, PasswordRuleError};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_rules::requirement::PasswordRequirement;
use passquorum_rules::rule::{DictionaryRule, Rule};

/// Reads the new password. Returns none unless it is valid and its confirmation matches.
pub fn chosen(form: &FormData, problems: &mut FieldErrors) -> Option<Password> {
    let new = problems.take("new", form.password("new"));
    let confirm = problems.take("confirm", form.password("confirm"));
    let new = new?;
    let confirm = confirm?;
    if new.expose() != confirm.expose() {
        problems.add("confirm", text::CONFIRMATION_DIFFERS);
        return None;
    }
    Some(new)
}

/// The rules for the run's user.
pub(super) async fn rules_for(context: &RunContext<'_>) -> Result<UserRules, AppError> {
    let directory = context.directory(context.known_user()?).await?;
    let owner = context.password_owner().await?;
    let record = owner.record.clone();
    let domain = with_their_rules(owner.rules.clone(), context.connected_accounts().await?);
    Ok(UserRules::of(context.config(), Some(context.policy()?), &*directory, record, domain).await?)
}

/// Fails for an account with *User cannot change password*.
pub(super) async fn may_choose(context: &RunContext<'_>) -> Result<(), AppError> {
    if context.password_owner().await?.may_change {
        return Ok(());
    }
    Err(AppError::new(ErrorCode::Forbidden).saying(MessageKey("password-is-managed")))
}

/// Whether the rules may differ between the users of one management policy.
pub(super) fn has_password_policies(context: &RunContext<'_>) -> bool {
    context.config().general.passwords.active().next().is_some()
}

fn reader(ask_current: bool) -> RulesAudience {
    if ask_current { RulesAudience::ChangingUser } else { RulesAudience::ResettingUser }
}

/// The page that asks for a new password.
pub(super) async fn page(
    context: &RunContext<'_>,
    ask_current: bool,
    rules: &UserRules,
    texts: &Texts,
) -> Result<StepForm, AppError> {
    if let Some(page) = detailed_page(context, ask_current, rules).await? {
        return Ok(page);
    }
    let basic = for_first_release(&context.policy()?.password_rules, rules.domain());
    Ok(form(ask_current, &basic, &forbidden_names(context, &basic, rules), texts))
}

/// That page, if it has more to show than a list of [`PasswordRule`]s can express.
pub(super) async fn detailed_page(
    context: &RunContext<'_>,
    ask_current: bool,
    rules: &UserRules,
) -> Result<Option<StepForm>, AppError> {
    // Only a user who has proved who they are learns where they have accounts.
    let accounts = if rules.domain().is_some() { context.connected_accounts().await? } else { &[] };
    let systems: Vec<_> =
        accounts.iter().filter(|one| one.is_found()).map(|one| one.system.label.clone()).collect();
    let is_unreadable = rules.domain().is_some_and(|domain| domain.source == RulesSource::Unreadable);
    let has_further = rules.domain().is_some_and(|domain| !domain.further.is_empty());
    if !has_password_policies(context) && systems.is_empty() && !is_unreadable && !has_further {
        return Ok(None);
    }
    let texts = context.texts();
    let mut lines = rules.lines(reader(ask_current), shows_names(context), &texts);
    let has_more = rules.domain().is_none() || is_unreadable;
    lines.extend(has_more.then(|| RuleText { text: texts.text("rule-more"), check: None }));
    let mut form = with_lines(ask_current, lines, &texts);
    form.text.extend(
        (!systems.is_empty()).then(|| Paragraph { items: systems, ..texts.text("systems-ahead").into() }),
    );
    Ok(Some(form))
}

fn shows_names(context: &RunContext<'_>) -> bool {
    context.config().general.personal_data == PersonalData::Shown
}

/// The user's names that the `basic` rules forbid, if the page may show them.
pub(super) fn forbidden_names(
    context: &RunContext<'_>,
    basic: &[PasswordRule],
    rules: &UserRules,
) -> Vec<String> {
    let requirements = basic.iter().flat_map(|rule| Rule::from(rule).requirements());
    let owner = Some(rules.owner()).filter(|_| shows_names(context));
    let names = requirements.filter_map(|requirement| match requirement.standalone(owner)? {
        PasswordRequirement::NoWords(names) => {
            Some(names.words.iter().map(str::to_owned).collect::<Vec<_>>())
        }
        _ => None,
    });
    names.flatten().collect()
}

/// A preview of the page.
pub(super) fn example(ask_current: bool, sample: &PreviewContext<'_>) -> StepForm {
    let rules = for_first_release(&sample.policy.password_rules, None);
    form(ask_current, &rules, &[], sample.texts)
}

/// The page for the rules of a management policy, and the names that the password must not contain.
pub(super) fn form(ask_current: bool, rules: &[PasswordRule], names: &[String], texts: &Texts) -> StepForm {
    let policy = PasswordPolicy {
        rules: rules.iter().map(|rule| Rule::from(rule).into()).collect(),
        ..PasswordPolicy::none()
    };
    let words = names.iter().map(String::as_str).collect();
    let no_names =
        PasswordRequirement::NoWords(DictionaryRule { words, anywhere: true, ..DictionaryRule::default() });
    let for_browser = |requirement: &PasswordRequirement| match requirement {
        PasswordRequirement::NoNames | PasswordRequirement::NoProperties(_) => {
            (!names.is_empty()).then(|| no_names.clone())
        }
        other => other.standalone(None),
    };
    let lines = rule_texts::lines(
        &policy,
        policy.with_domain(None).into_iter(),
        for_browser,
        reader(ask_current),
        texts,
    );
    with_lines(ask_current, lines, texts)
}

fn with_lines(ask_current: bool, rules: Vec<RuleText>, texts: &Texts) -> StepForm {
    let field = |name, MessageKey(label), typing| StepField::typed(name, texts.text(label), typing);
    let current =
        ask_current.then(|| field("current", MessageKey("label-current-password"), TextInputKind::Password));
    let new =
        StepField { rules, ..field("new", MessageKey("label-new-password"), TextInputKind::NewPassword) };
    let confirm = field("confirm", MessageKey("label-new-password-again"), TextInputKind::NewPassword);
    let kind = if ask_current { "ChangePassword" } else { "ResetPassword" };
    StepForm::new(kind, texts.text("new-password-title"), texts)
        .asking(current.into_iter().chain([new, confirm]))
        .ending_with([StepButton::new("", texts.text("set-new-password"))])
}

/// The result for the directory's answer. If the domain's policy refuses the password, the user may try another.
/// `reuse` is the refusal by the realm's own rule on history.
pub(super) fn verdict(end: TicketedOutcome, reuse: Option<Message>) -> StepResult {
    match end {
        TicketedOutcome::Refused(error) if error.reason.refuses_password() => {
            let mut problems = FieldErrors::default();
            problems.add("new", reuse.unwrap_or_else(|| refusal(error.reason)));
            StepResult::after_ticket(NextStep::Retry(problems))
        }
        end => end.verdict(),
    }
}

/// The directory's refusal of a password in words, with the rule if the server names it.
pub(crate) fn refusal(reason: DirectoryErrorKind) -> Message {
    match reason {
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooShort) => MessageKey("directory-too-short"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooSimple) => MessageKey("directory-too-simple"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::TooYoung) => MessageKey("password-too-young"),
        DirectoryErrorKind::PasswordRule(PasswordRuleError::UsedBefore) => MessageKey("password-used-before"),
        _ => text::DOMAIN_REFUSES_PASSWORD,
    }
    .into()
}
