//! The rules for a new password in words: the lines of a page, and the messages about a refused password.

use super::UserRules;
use crate::locale::{Key, Message, Texts};
use crate::visitor::step_form::RuleText;
use passquorum_domain::policy::password_policy::{InForce, PasswordPolicy, PolicyRule};
use passquorum_domain::types::language::Language;
use passquorum_rules::requirement::{CharacterKind, Requirement};

/// Who reads the rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reader {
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
    pub fn lines(&self, reader: Reader, shows_names: bool, texts: &Texts) -> Vec<RuleText> {
        let owner = self.known.as_ref().filter(|_| shows_names).map(|_| &self.owner);
        lines(&self.enforced, self.deciding(), |requirement| requirement.standalone(owner), reader, texts)
    }
}

/// The lines for the requirements of a policy. `for_browser` returns a requirement in the form that a browser can check.
pub fn lines<'p>(
    policy: &PasswordPolicy,
    requirements: impl Iterator<Item = InForce<'p>>,
    for_browser: impl Fn(&Requirement) -> Option<Requirement>,
    reader: Reader,
    texts: &Texts,
) -> Vec<RuleText> {
    let message = policy.message.as_ref();
    let mut lines = Vec::new();
    let needs_present =
        |one: &InForce<'_>| matches!(one.requirement, Requirement::NotSimilar(_) | Requirement::MinAge(_));
    let shown = requirements.filter(|one| reader == Reader::ChangingUser || !needs_present(one));
    for InForce { requirement, rule, .. } in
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
        let any = Requirement::MinLength(1);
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
    broken: impl Iterator<Item = InForce<'p>>,
    language: Option<&Language>,
) -> Vec<Message> {
    let instead = policy.message.as_ref().filter(|message| message.hides_rules);
    let instead = instead.map(|message| message.texts.of(&message.text, language).to_owned());
    let mut messages = Vec::new();
    for InForce { requirement, rule, .. } in broken {
        let own = instead.clone().or_else(|| own_text(rule, language));
        let message = own.map_or_else(|| refusal(&requirement), |text| breaks(text.into()));
        if !messages.contains(&message) {
            messages.push(message);
        }
    }
    messages
}

fn breaks(rule: Message) -> Message {
    Key("password-breaks-rule").with("rule", rule)
}

fn kind(kind: &CharacterKind) -> Message {
    match kind {
        CharacterKind::Capital => Key("kind-capitals").into(),
        CharacterKind::Small => Key("kind-small").into(),
        CharacterKind::Letter => Key("kind-letters").into(),
        CharacterKind::Digit => Key("kind-digits").into(),
        CharacterKind::Other => Key("kind-others").into(),
        CharacterKind::Space => Key("kind-spaces").into(),
        CharacterKind::NonAscii => Key("kind-non-ascii").into(),
        CharacterKind::Listed(list) => {
            Key("kind-listed").with("list", list.chars().map(String::from).collect::<Vec<_>>().join(" "))
        }
    }
}

/// A requirement as a line of the page.
pub(super) fn line(requirement: &Requirement, reader: Reader) -> Message {
    let either = |own: Key, of_user: Key| if reader == Reader::Operator { of_user } else { own }.into();
    match requirement {
        Requirement::MinLength(count) => Key("rule-min").with("count", count),
        Requirement::MaxLength(count) => Key("rule-max").with("count", count),
        Requirement::Kinds(count) => Key("rule-kinds").with("count", count),
        Requirement::NoNames => either(Key("rule-names"), Key("rule-names-of-user")),
        Requirement::AtLeast { kind: of, least } => {
            Key("rule-at-least").with("kind", kind(of)).with("count", least)
        }
        Requirement::AtMost { kind: of, most: 0 } => Key("rule-none").with("kind", kind(of)),
        Requirement::AtMost { kind: of, most } => {
            Key("rule-at-most").with("kind", kind(of)).with("count", most)
        }
        Requirement::Different(least) => {
            Key("rule-at-least").with("kind", Message::from(Key("kind-different"))).with("count", least)
        }
        Requirement::InARow { most, .. } => Key("rule-row").with("count", most),
        Requirement::Anywhere { most, .. } => Key("rule-often").with("count", most),
        Requirement::Sequence(rule) => Key("rule-sequence").with("count", rule.longest),
        Requirement::Keyboard(rule) => Key("rule-keyboard").with("count", rule.longest),
        Requirement::NoPalindrome { .. } => Key("rule-palindrome").into(),
        Requirement::MirroredEnds { most, .. } => Key("rule-ends").with("count", most),
        Requirement::PalindromeInside { most, .. } => Key("rule-part").with("count", most),
        Requirement::NoWords(rule) if rule.anywhere => Key("rule-words").into(),
        Requirement::NoWords(_) => Key("rule-word").into(),
        Requirement::NoProperties(_) => either(Key("rule-properties"), Key("rule-properties-of-user")),
        Requirement::NotBreached => Key("rule-breached").into(),
        Requirement::NotCommon => Key("rule-common").into(),
        Requirement::NotSimilar(most) => Key("rule-similar").with("count", most),
        Requirement::NotUsedBefore(count) => Key("rule-history").with("count", count),
        Requirement::MinAge(days) => Key("rule-age").with("count", days),
    }
}

/// What to tell a user whose password breaks the requirement.
fn refusal(requirement: &Requirement) -> Message {
    match requirement {
        Requirement::MinLength(min) => Key("password-too-short").with("min", min),
        Requirement::MaxLength(max) => Key("password-too-long").with("max", max),
        Requirement::Kinds(kinds) => Key("password-kinds").with("kinds", kinds),
        Requirement::NoNames => Key("password-holds-name").into(),
        Requirement::InARow { most, .. } => Key("password-row").with("most", most),
        Requirement::Anywhere { most, .. } => Key("password-often").with("most", most),
        Requirement::Sequence(rule) => Key("password-sequence").with("most", rule.longest),
        Requirement::NoPalindrome { .. } => Key("password-palindrome").into(),
        Requirement::MirroredEnds { most, .. } => Key("password-ends").with("most", most),
        Requirement::PalindromeInside { most, .. } => Key("password-part").with("most", most),
        Requirement::NoWords(_) => Key("password-word").into(),
        Requirement::NoProperties(_) => Key("password-properties").into(),
        Requirement::NotBreached => Key("password-breached").into(),
        Requirement::NotCommon => Key("password-common").into(),
        Requirement::NotUsedBefore(_) => Key("password-used-before").into(),
        Requirement::MinAge(_) => Key("password-too-young").into(),
        Requirement::AtLeast { .. }
        | Requirement::AtMost { .. }
        | Requirement::Different(_)
        | Requirement::Keyboard(_)
        | Requirement::NotSimilar(_) => breaks(line(requirement, Reader::ChangingUser)),
    }
}

/// What a policy demands, in English for administrators.
#[must_use]
pub fn for_administrators(policy: &PasswordPolicy) -> Vec<String> {
    let texts = Texts::english();
    let lines =
        policy.with_domain(None).into_iter().map(|one| texts.say(&line(&one.requirement, Reader::Operator)));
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
