//! The rules for a new password in words: the lines of a page, and the messages about a refused password.

use super::UserRules;
use crate::locale::{Message, MessageKey, Texts};
use crate::visitor::step_form::RuleText;
use passquorum_domain::policy::password_policy::{EffectiveRequirement, PasswordPolicy, PolicyRule};
use passquorum_domain::types::language::Language;
use passquorum_rules::requirement::{CharacterKind, PasswordRequirement};

/// Who reads the rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RulesAudience {
    /// The user whose password it is, and who gives the present one too.
    ChangingUser,
    ResettingUser,
    /// An operator who chooses it for the user.
    Operator,
}

impl UserRules {
    /// The lines of a page. With `shows_names` the browser gets the user's names, to check at once whether a password
    /// contains one.
    #[must_use]
    pub fn lines(&self, reader: RulesAudience, shows_names: bool, texts: &Texts) -> Vec<RuleText> {
        let owner = self.known.as_ref().filter(|_| shows_names).map(|_| &self.owner);
        lines(&self.enforced, self.deciding(), |requirement| requirement.standalone(owner), reader, texts)
    }
}

/// The lines for the requirements of a policy. `for_browser` returns a requirement in the form that a browser can check.
pub fn lines<'p>(
    policy: &PasswordPolicy,
    requirements: impl Iterator<Item = EffectiveRequirement<'p>>,
    for_browser: impl Fn(&PasswordRequirement) -> Option<PasswordRequirement>,
    reader: RulesAudience,
    texts: &Texts,
) -> Vec<RuleText> {
    let message = policy.message.as_ref();
    let mut lines = Vec::new();
    let needs_present = |one: &EffectiveRequirement<'_>| {
        matches!(one.requirement, PasswordRequirement::NotSimilar(_) | PasswordRequirement::MinAge(_))
    };
    let shown = requirements.filter(|one| reader == RulesAudience::ChangingUser || !needs_present(one));
    for EffectiveRequirement { requirement, rule, .. } in
        shown.filter(|_| !message.is_some_and(|message| message.hides_rules))
    {
        let text =
            own_text(rule, Some(texts.language())).unwrap_or_else(|| texts.say(&line(&requirement, reader)));
        let check = for_browser(&requirement);
        // A rule with a text of its own has one line for all its requirements.
        match lines.iter_mut().find(|line: &&mut RuleText| line.text == text) {
            Some(line) => {
                line.check = line.check.take().zip(check).map(|(all, one)| [all, vec![one]].concat())
            }
            None => lines.push(RuleText { text, check: check.map(|one| vec![one]) }),
        }
    }
    lines.extend(
        message.map(|message| RuleText { text: texts.said(&message.text, &message.texts), check: None }),
    );
    if lines.is_empty() {
        // The page shows its strength meter and the line for the confirmation only beside rules.
        let any = PasswordRequirement::MinLength(1);
        lines.push(RuleText { text: texts.say(&line(&any, reader)), check: Some(vec![any]) });
    }
    lines
}

fn own_text(rule: Option<&PolicyRule>, language: Option<&Language>) -> Option<String> {
    rule.filter(|rule| !rule.text.is_empty()).map(|rule| rule.texts.of(&rule.text, language).to_owned())
}

/// The messages about a password that breaks these requirements, each once.
pub(super) fn refusals<'p>(
    policy: &PasswordPolicy,
    broken: impl Iterator<Item = EffectiveRequirement<'p>>,
    language: Option<&Language>,
) -> Vec<Message> {
    let instead = policy.message.as_ref().filter(|message| message.hides_rules);
    let instead = instead.map(|message| message.texts.of(&message.text, language).to_owned());
    let mut messages = Vec::new();
    for EffectiveRequirement { requirement, rule, .. } in broken {
        let own = instead.clone().or_else(|| own_text(rule, language));
        let message = own.map_or_else(|| refusal(&requirement), |text| breaks(text.into()));
        if !messages.contains(&message) {
            messages.push(message);
        }
    }
    messages
}

fn breaks(rule: Message) -> Message {
    MessageKey("password-breaks-rule").with("rule", rule)
}

fn kind(kind: &CharacterKind) -> Message {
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
pub(super) fn line(requirement: &PasswordRequirement, reader: RulesAudience) -> Message {
    let either = |own: MessageKey, of_user: MessageKey| {
        if reader == RulesAudience::Operator { of_user } else { own }.into()
    };
    match requirement {
        PasswordRequirement::MinLength(count) => MessageKey("rule-min").with("count", count),
        PasswordRequirement::MaxLength(count) => MessageKey("rule-max").with("count", count),
        PasswordRequirement::Kinds(count) => MessageKey("rule-kinds").with("count", count),
        PasswordRequirement::NoNames => either(MessageKey("rule-names"), MessageKey("rule-names-of-user")),
        PasswordRequirement::MinOfKind { kind: of, least } => {
            MessageKey("rule-at-least").with("kind", kind(of)).with("count", least)
        }
        PasswordRequirement::MaxOfKind { kind: of, most: 0 } => {
            MessageKey("rule-none").with("kind", kind(of))
        }
        PasswordRequirement::MaxOfKind { kind: of, most } => {
            MessageKey("rule-at-most").with("kind", kind(of)).with("count", most)
        }
        PasswordRequirement::Different(least) => MessageKey("rule-at-least")
            .with("kind", Message::from(MessageKey("kind-different")))
            .with("count", least),
        PasswordRequirement::InARow { most, .. } => MessageKey("rule-row").with("count", most),
        PasswordRequirement::Anywhere { most, .. } => MessageKey("rule-often").with("count", most),
        PasswordRequirement::Sequence(rule) => MessageKey("rule-sequence").with("count", rule.longest),
        PasswordRequirement::Keyboard(rule) => MessageKey("rule-keyboard").with("count", rule.longest),
        PasswordRequirement::NoPalindrome { .. } => MessageKey("rule-palindrome").into(),
        PasswordRequirement::MirroredEnds { most, .. } => MessageKey("rule-ends").with("count", most),
        PasswordRequirement::PalindromeInside { most, .. } => MessageKey("rule-part").with("count", most),
        PasswordRequirement::NoWords(rule) if rule.anywhere => MessageKey("rule-words").into(),
        PasswordRequirement::NoWords(_) => MessageKey("rule-word").into(),
        PasswordRequirement::NoProperties(_) => {
            either(MessageKey("rule-properties"), MessageKey("rule-properties-of-user"))
        }
        PasswordRequirement::NotBreached => MessageKey("rule-breached").into(),
        PasswordRequirement::NotCommon => MessageKey("rule-common").into(),
        PasswordRequirement::NotSimilar(most) => MessageKey("rule-similar").with("count", most),
        PasswordRequirement::NotUsedBefore(count) => MessageKey("rule-history").with("count", count),
        PasswordRequirement::MinAge(days) => MessageKey("rule-age").with("count", days),
    }
}

/// What to tell a user whose password breaks the requirement.
fn refusal(requirement: &PasswordRequirement) -> Message {
    match requirement {
        PasswordRequirement::MinLength(min) => MessageKey("password-too-short").with("min", min),
        PasswordRequirement::MaxLength(max) => MessageKey("password-too-long").with("max", max),
        PasswordRequirement::Kinds(kinds) => MessageKey("password-kinds").with("kinds", kinds),
        PasswordRequirement::NoNames => MessageKey("password-holds-name").into(),
        PasswordRequirement::InARow { most, .. } => MessageKey("password-row").with("most", most),
        PasswordRequirement::Anywhere { most, .. } => MessageKey("password-often").with("most", most),
        PasswordRequirement::Sequence(rule) => MessageKey("password-sequence").with("most", rule.longest),
        PasswordRequirement::NoPalindrome { .. } => MessageKey("password-palindrome").into(),
        PasswordRequirement::MirroredEnds { most, .. } => MessageKey("password-ends").with("most", most),
        PasswordRequirement::PalindromeInside { most, .. } => MessageKey("password-part").with("most", most),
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
        | PasswordRequirement::NotSimilar(_) => breaks(line(requirement, RulesAudience::ChangingUser)),
    }
}

/// What a policy demands, in English for administrators.
#[must_use]
pub fn for_administrators(policy: &PasswordPolicy) -> Vec<String> {
    let texts = Texts::english();
    let lines = policy
        .with_domain(None)
        .into_iter()
        .map(|one| texts.say(&line(&one.requirement, RulesAudience::Operator)));
    lines.chain(greatest_age(policy)).collect()
}

/// The greatest age is no demand on a new password, so users' pages do not show it.
pub(super) fn greatest_age(policy: &PasswordPolicy) -> Option<String> {
    let age = policy.age()?;
    let longer = age
        .by_length
        .iter()
        .map(|step| format!("; from {} characters, after {} days", step.length, step.days));
    Some(format!("Must be changed after {} days{}", age.most_days?, longer.collect::<String>()))
}
