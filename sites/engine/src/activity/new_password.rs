//! The choice of a new password, shared by *Reset password* and *Change password*.

use super::Sample;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Message, Texts, text};
use crate::passwords::wording::Reader;
use crate::passwords::{UserRules, wording};
use crate::run::{Context, StepView, TicketEnd, Verdict};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, Field, RuleText, StepForm, Typing};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::PersonalData;
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::policy::password_rules::{PasswordRule, for_first_release};
use passquorum_domain::ports::DirectoryReason;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_rules::requirement::Requirement;
use passquorum_rules::rule::{DictionaryRule, Rule};

/// Reads the new password. Returns none unless it is valid and its confirmation matches.
pub fn chosen(form: &Form, problems: &mut Problems) -> Option<Password> {
    let new = problems.take("new", form.password("new"));
    let confirm = problems.take("confirm", form.password("confirm"));
    let (new, confirm) = (new?, confirm?);
    if new.expose() != confirm.expose() {
        problems.add("confirm", text::CONFIRMATION_DIFFERS);
        return None;
    }
    Some(new)
}

/// The rules for the run's user.
pub(super) async fn rules_for(context: &Context<'_>) -> Result<UserRules, Failure> {
    let directory = context.directory(context.known_user()?).await?;
    let owner = context.password_owner().await?;
    let known = (owner.record.clone(), owner.rules.clone());
    Ok(UserRules::of(context.config(), Some(context.policy()?), &*directory, known).await?)
}

/// Fails for an account with *User cannot change password*.
pub(super) async fn may_choose(context: &Context<'_>) -> Result<(), Failure> {
    if context.password_owner().await?.may_change {
        return Ok(());
    }
    Err(Failure::new(ErrorCode::Forbidden).saying(Key("password-is-managed")))
}

/// Whether the rules may differ between the users of one management policy.
pub(super) fn has_password_policies(context: &Context<'_>) -> bool {
    context.config().general.passwords.active().next().is_some()
}

fn reader(ask_current: bool) -> Reader {
    if ask_current { Reader::ChangingUser } else { Reader::ResettingUser }
}

/// The page that asks for a new password.
pub(super) fn page(context: &Context<'_>, ask_current: bool, rules: &UserRules) -> Result<StepView, Failure> {
    let shows_names = context.config().general.personal_data == PersonalData::Shown;
    if has_password_policies(context) {
        let texts = context.texts();
        let mut lines = rules.lines(reader(ask_current), shows_names, &texts);
        lines.extend(
            rules.domain().is_none().then(|| RuleText { text: texts.text("rule-more"), check: None }),
        );
        return Ok(StepView::Drawn(with_lines(ask_current, lines, &texts)));
    }
    let carried = for_first_release(&context.policy()?.password_rules, rules.domain());
    let requirements = carried.iter().flat_map(|rule| Rule::from(rule).requirements());
    let owner = Some(rules.owner()).filter(|_| shows_names);
    let names = requirements.filter_map(|requirement| match requirement.standalone(owner)? {
        Requirement::NoWords(names) => Some(names.words.iter().map(str::to_owned).collect::<Vec<_>>()),
        _ => None,
    });
    Ok(StepView::NewPassword { ask_current, names: names.flatten().collect(), rules: carried })
}

/// A preview of that page.
pub(super) fn example(ask_current: bool, sample: &Sample<'_>) -> StepView {
    let rules = for_first_release(&sample.policy.password_rules, None);
    StepView::NewPassword { ask_current, rules, names: Vec::new() }
}

/// The page for the rules of a management policy, and the names that the password must not contain.
pub(super) fn form(ask_current: bool, rules: &[PasswordRule], names: &[String], texts: &Texts) -> StepForm {
    let policy = PasswordPolicy {
        rules: rules.iter().map(|rule| Rule::from(rule).into()).collect(),
        ..PasswordPolicy::none()
    };
    let words = names.iter().map(String::as_str).collect();
    let no_names =
        Requirement::NoWords(DictionaryRule { words, anywhere: true, ..DictionaryRule::default() });
    let for_browser = |requirement: &Requirement| match requirement {
        Requirement::NoNames | Requirement::NoProperties(_) => (!names.is_empty()).then(|| no_names.clone()),
        other => other.standalone(None),
    };
    let lines = wording::lines(
        &policy,
        policy.with_domain(None).into_iter(),
        for_browser,
        reader(ask_current),
        texts,
    );
    with_lines(ask_current, lines, texts)
}

fn with_lines(ask_current: bool, rules: Vec<RuleText>, texts: &Texts) -> StepForm {
    let field = |name, Key(label), typing| Field::typed(name, texts.text(label), typing);
    let current = ask_current.then(|| field("current", Key("label-current-password"), Typing::Password));
    let new = Field { rules, ..field("new", Key("label-new-password"), Typing::NewPassword) };
    let confirm = field("confirm", Key("label-new-password-again"), Typing::NewPassword);
    let kind = if ask_current { "ChangePassword" } else { "ResetPassword" };
    StepForm::new(kind, texts.text("new-password-title"), texts)
        .asking(current.into_iter().chain([new, confirm]))
        .ending_with([Button::new("", texts.text("set-new-password"))])
}

/// The verdict for the directory's answer. If the domain's policy refuses the password, the user may try another.
/// `reuse` is the refusal by the realm's own rule on history.
pub(super) fn verdict(end: TicketEnd, reuse: Option<Message>) -> Verdict {
    match end {
        TicketEnd::Refused(error) if error.reason == DirectoryReason::PasswordPolicy => {
            let mut problems = Problems::default();
            problems.add("new", reuse.unwrap_or_else(|| text::DOMAIN_REFUSES_PASSWORD.into()));
            Verdict::Refused(problems)
        }
        end => end.verdict(),
    }
}
