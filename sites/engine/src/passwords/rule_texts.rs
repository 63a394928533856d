//! The rules for a new password in words: the lines of a page, and the messages about a refused password.

use super::UserRules;
use crate::locale::{Message, MessageKey, Texts, text};
use crate::ports::Ports;
use crate::visitor::step_form::RuleText;
use passquorum_domain::directory::DomainPasswordRules;
use passquorum_domain::policy::password_policy::{EffectiveRequirement, PasswordPolicy, PolicyRule};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Span;
use passquorum_rules::context::AccountDetails;
use passquorum_rules::requirement::{CharacterKind, PasswordRequirement};
use passquorum_rules::rule::{HistoryRule, Rule};

/// Who reads the rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RulesAudience {
    /// The user whose password it is, and who gives the present one too.
    ChangingUser,
    ResettingUser,
    /// An operator who chooses it for the user.
    Operator,
}

/// The rules for one task: the directory does not hold every task to its history and its minimum age.
pub struct TaskRules<'r> {
    rules: &'r UserRules,
    audience: RulesAudience,
    domain: Option<DomainPasswordRules>,
    min_age: Option<Span>,
}

impl UserRules {
    /// The rules that hold for every task, and so for a temporary password.
    #[must_use]
    pub fn for_audience(&self, audience: RulesAudience) -> TaskRules<'_> {
        TaskRules { rules: self, audience, domain: self.domain_rules().cloned(), min_age: None }
    }
}

impl TaskRules<'_> {
    /// Adds what the directory demands of a password that is not temporary. If its ages cannot be read, the page does without them.
    pub async fn with_history_and_age(mut self, ports: &Ports) -> Self {
        let Some(((record, _), domain)) = self.rules.account.as_ref().zip(self.domain.as_mut()) else {
            return self;
        };
        let read =
            async { ports.directories.open(record.user.connection).await?.password_ages(&record.user).await };
        let ages = read.await.unwrap_or_default();
        let is_change = self.audience == RulesAudience::ChangingUser;
        let is_young =
            record.password_set.zip(ages.min_age).is_some_and(|(set_at, age)| ports.now() < set_at.plus(age));
        if domain.history > 0 && (is_change || (ages.resets_obey_history && !is_young)) {
            domain.further.push(Rule::History(HistoryRule { remembered: domain.history }));
        }
        self.min_age = ages.min_age.filter(|_| is_change && !record.status.must_change_password);
        self
    }

    /// Adds the rules of other directories that get the same password.
    pub(crate) fn tighten<'d>(&mut self, others: impl Iterator<Item = &'d DomainPasswordRules>) {
        if let Some(domain) = &mut self.domain {
            others.for_each(|other| domain.tighten(other));
        }
    }

    /// The lines of a page. With `shows_names` the browser gets the user's names, to check at once whether a password
    /// contains one.
    #[must_use]
    pub fn lines(&self, shows_names: bool, texts: &Texts) -> Vec<RuleText> {
        let UserRules { enforced, account, owner, .. } = self.rules;
        let owner = account.as_ref().filter(|_| shows_names).map(|_| owner);
        let mut lines = render_rules(enforced, self.domain.as_ref(), owner, self.audience, texts);
        let hides_rules = enforced.message.as_ref().is_some_and(|message| message.hides_rules);
        lines.extend(self.min_age.filter(|_| !hides_rules).map(|age| RuleText {
            text: texts.format(&MessageKey("rule-interval").with("span", text::describe_span(age))),
            check: None,
        }));
        lines
    }
}

/// The lines for the requirements of a policy and a domain. With an `owner`, the browser checks that user's names too.
pub(crate) fn render_rules(
    policy: &PasswordPolicy,
    domain: Option<&DomainPasswordRules>,
    owner: Option<&AccountDetails>,
    audience: RulesAudience,
    texts: &Texts,
) -> Vec<RuleText> {
    let message = policy.message.as_ref();
    let mut lines = Vec::new();
    let needs_current = |item: &EffectiveRequirement<'_>| {
        matches!(item.requirement, PasswordRequirement::NotSimilar(_) | PasswordRequirement::MinAge(_))
    };
    let requirements = policy.effective_requirements(domain).into_iter().filter(|item| item.is_strictest);
    let visible = requirements.filter(|item| audience == RulesAudience::ChangingUser || !needs_current(item));
    for EffectiveRequirement { requirement, rule, .. } in
        visible.filter(|_| !message.is_some_and(|message| message.hides_rules))
    {
        let text = custom_text(rule, Some(texts.language()))
            .unwrap_or_else(|| texts.format(&describe_requirement(&requirement, audience)));
        let check = requirement.to_standalone(owner);
        // A rule with a text of its own has one line for all its requirements.
        match lines.iter_mut().find(|line: &&mut RuleText| line.text == text) {
            Some(line) => {
                line.check = line.check.take().zip(check).map(|(checks, item)| [checks, vec![item]].concat())
            }
            None => lines.push(RuleText { text, check: check.map(|item| vec![item]) }),
        }
    }
    lines.extend(message.map(|message| RuleText {
        text: texts.translate_custom(&message.text, &message.texts),
        check: None,
    }));
    if lines.is_empty() {
        // The page shows its strength meter and the line for the confirmation only beside rules.
        let any = PasswordRequirement::MinLength(1);
        lines.push(RuleText {
            text: texts.format(&describe_requirement(&any, audience)),
            check: Some(vec![any]),
        });
    }
    lines
}

fn custom_text(rule: Option<&PolicyRule>, language: Option<&Language>) -> Option<String> {
    rule.filter(|rule| !rule.text.is_empty()).map(|rule| rule.texts.localize(&rule.text, language).to_owned())
}

/// The messages about a password that breaks these requirements, each once.
pub(super) fn violation_messages<'p>(
    policy: &PasswordPolicy,
    violated: impl Iterator<Item = EffectiveRequirement<'p>>,
    language: Option<&Language>,
) -> Vec<Message> {
    let replacement = policy.message.as_ref().filter(|message| message.hides_rules);
    let replacement = replacement.map(|message| message.texts.localize(&message.text, language).to_owned());
    let mut messages = Vec::new();
    for EffectiveRequirement { requirement, rule, .. } in violated {
        let custom = replacement.clone().or_else(|| custom_text(rule, language));
        let message =
            custom.map_or_else(|| violation_message(&requirement), |text| broken_rule_message(text.into()));
        if !messages.contains(&message) {
            messages.push(message);
        }
    }
    messages
}

fn broken_rule_message(rule: Message) -> Message {
    MessageKey("password-breaks-rule").with("rule", rule)
}

fn kind_label(kind: &CharacterKind) -> Message {
    match kind {
        CharacterKind::Capital => MessageKey("kind-capitals").into(),
        CharacterKind::Small => MessageKey("kind-small").into(),
        CharacterKind::Letter => MessageKey("kind-letters").into(),
        CharacterKind::Digit => MessageKey("kind-digits").into(),
        CharacterKind::Other => MessageKey("kind-others").into(),
        CharacterKind::Space => MessageKey("kind-spaces").into(),
        CharacterKind::NonAscii => MessageKey("kind-non-ascii").into(),
        CharacterKind::Listed(list) => MessageKey("kind-listed")
            .with("list", list.chars().map(String::from).collect::<Vec<_>>().join(" ")),
    }
}

/// A requirement as a line of the page.
pub(super) fn describe_requirement(requirement: &PasswordRequirement, audience: RulesAudience) -> Message {
    let for_audience = |user_key: MessageKey, operator_key: MessageKey| {
        if audience == RulesAudience::Operator { operator_key } else { user_key }.into()
    };
    match requirement {
        PasswordRequirement::MinLength(count) => MessageKey("rule-min").with("count", count),
        PasswordRequirement::MaxLength(count) => MessageKey("rule-max").with("count", count),
        PasswordRequirement::Kinds(count) => MessageKey("rule-kinds").with("count", count),
        PasswordRequirement::NoNames => {
            for_audience(MessageKey("rule-names"), MessageKey("rule-names-of-user"))
        }
        PasswordRequirement::MinOfKind { kind: char_kind, min } => {
            MessageKey("rule-at-least").with("kind", kind_label(char_kind)).with("count", min)
        }
        PasswordRequirement::MaxOfKind { kind: char_kind, max: 0 } => {
            MessageKey("rule-none").with("kind", kind_label(char_kind))
        }
        PasswordRequirement::MaxOfKind { kind: char_kind, max } => {
            MessageKey("rule-at-most").with("kind", kind_label(char_kind)).with("count", max)
        }
        PasswordRequirement::Different(min) => MessageKey("rule-at-least")
            .with("kind", Message::from(MessageKey("kind-different")))
            .with("count", min),
        PasswordRequirement::InARow { max, .. } => MessageKey("rule-row").with("count", max),
        PasswordRequirement::Anywhere { max, .. } => MessageKey("rule-often").with("count", max),
        PasswordRequirement::Sequence(rule) => MessageKey("rule-sequence").with("count", rule.max_len),
        PasswordRequirement::Keyboard(rule) => MessageKey("rule-keyboard").with("count", rule.max_len),
        PasswordRequirement::NoPalindrome { .. } => MessageKey("rule-palindrome").into(),
        PasswordRequirement::MirroredEnds { max, .. } => MessageKey("rule-ends").with("count", max),
        PasswordRequirement::PalindromeInside { max, .. } => MessageKey("rule-part").with("count", max),
        PasswordRequirement::NoWords(rule) if rule.anywhere => MessageKey("rule-words").into(),
        PasswordRequirement::NoWords(_) => MessageKey("rule-word").into(),
        PasswordRequirement::NoProperties(_) => {
            for_audience(MessageKey("rule-properties"), MessageKey("rule-properties-of-user"))
        }
        PasswordRequirement::NotBreached => MessageKey("rule-breached").into(),
        PasswordRequirement::NotCommon => MessageKey("rule-common").into(),
        PasswordRequirement::NotSimilar(max) => MessageKey("rule-similar").with("count", max),
        PasswordRequirement::NotUsedBefore(count) => MessageKey("rule-history").with("count", count),
        PasswordRequirement::MinAge(days) => MessageKey("rule-age").with("count", days),
    }
}

/// What to tell a user whose password breaks the requirement.
fn violation_message(requirement: &PasswordRequirement) -> Message {
    match requirement {
        PasswordRequirement::MinLength(min) => MessageKey("password-too-short").with("min", min),
        PasswordRequirement::MaxLength(max) => MessageKey("password-too-long").with("max", max),
        PasswordRequirement::Kinds(kinds) => MessageKey("password-kinds").with("kinds", kinds),
        PasswordRequirement::NoNames => MessageKey("password-holds-name").into(),
        PasswordRequirement::InARow { max, .. } => MessageKey("password-row").with("most", max),
        PasswordRequirement::Anywhere { max, .. } => MessageKey("password-often").with("most", max),
        PasswordRequirement::Sequence(rule) => MessageKey("password-sequence").with("most", rule.max_len),
        PasswordRequirement::NoPalindrome { .. } => MessageKey("password-palindrome").into(),
        PasswordRequirement::MirroredEnds { max, .. } => MessageKey("password-ends").with("most", max),
        PasswordRequirement::PalindromeInside { max, .. } => MessageKey("password-part").with("most", max),
        PasswordRequirement::NoWords(_) => MessageKey("password-word").into(),
        PasswordRequirement::NoProperties(_) => MessageKey("password-properties").into(),
        PasswordRequirement::NotBreached => MessageKey("password-breached").into(),
        PasswordRequirement::NotCommon => MessageKey("password-common").into(),
        PasswordRequirement::NotUsedBefore(_) => MessageKey("password-used-before").into(),
        PasswordRequirement::MinAge(_) => MessageKey("password-too-young").into(),
        PasswordRequirement::MinOfKind { .. }
        | PasswordRequirement::MaxOfKind { .. }
        | PasswordRequirement::Different(_)
        | PasswordRequirement::Keyboard(_)
        | PasswordRequirement::NotSimilar(_) => {
            broken_rule_message(describe_requirement(requirement, RulesAudience::ChangingUser))
        }
    }
}

/// What a policy demands, in English for administrators.
#[must_use]
pub fn describe_policy(policy: &PasswordPolicy) -> Vec<String> {
    let texts = Texts::english();
    let lines = policy
        .effective_requirements(None)
        .into_iter()
        .map(|item| texts.format(&describe_requirement(&item.requirement, RulesAudience::Operator)));
    lines.chain(describe_max_age(policy)).collect()
}

/// The greatest age is no demand on a new password, so users' pages do not show it.
pub(super) fn describe_max_age(policy: &PasswordPolicy) -> Option<String> {
    let age = policy.age_rule()?;
    let longer = age
        .by_length
        .iter()
        .map(|step| format!("; from {} characters, after {} days", step.length, step.days));
    Some(format!("Must be changed after {} days{}", age.max_days?, longer.collect::<String>()))
}
