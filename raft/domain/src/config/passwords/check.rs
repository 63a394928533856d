//! Checks the settings for passwords.

use super::{ControllerSettings, PasswordSettings};
use crate::authentication::password_record::PasswordRecord;
use crate::config::validation_error::between;
use crate::config::{
    ConfigObjectKind, ConfigValidator, DirectoryEndpoint, LimitUnit, RealmConfig, ValidationError,
};
use crate::policy::password_policy::{PasswordPolicy, PolicyRule};
use crate::policy::password_rules::LegacyDictionaryRule;
use crate::types::translations::Translations;
use passquorum_rules::rule::{AgeRule, MAX_PASSWORD_LEN, RequiredRule, Rule};
use passquorum_rules::words::{WordList, WordLists};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The longest age: ten years.
const MAX_AGE_DAYS: u32 = 3650;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum PasswordConfigError {
    #[error("use {least} to {most}")]
    Number { least: u32, most: u32 },
    #[error("there is no word list {0}; add it first")]
    UnknownList(String),
    #[error("use 1 to 50 small letters, digits and hyphens as the name of a list")]
    ListName,
    #[error("each word needs 3 to 50 characters, and \"{0}\" does not have that; remove it")]
    Word(String),
    #[error(
        "all word lists together may have {most} bytes, about 50,000 words, and these have {0}; put whole passwords into the \
         list of breached passwords instead", most = PasswordSettings::MAX_LIST_BYTES
    )]
    ListsTooLarge(usize),
    #[error("give words or name a word list")]
    NoWords,
    #[error("give at most 5000 words here, and put more into a word list")]
    TooManyWords,
    #[error("choose at least one keyboard")]
    NoLayout,
    #[error("a policy has one rule on age; put both together")]
    RepeatedAge,
    #[error("use fewer days than the greatest age")]
    #[serde(rename = "least-age")]
    MinAge,
    #[error("set the greatest age first, and give longer passwords more days than that")]
    LongerAge,
    #[error("the embedded directory has no domain controllers")]
    NoControllers,
    #[error("the mirror for legacy clients uses this object; name another one beside it")]
    MirrorContainer,
    #[error("write the text that these translate")]
    OnlyTranslations,
}

impl ConfigValidator {
    pub(in crate::config) fn passwords(&mut self, at: &str, config: &RealmConfig) {
        let PasswordSettings { controllers, policies, word_lists, .. } = &*config.general.passwords;
        self.at_most_100(&format!("{at}.policies"), policies.len());
        let mut names = BTreeSet::new();
        let mut ids: BTreeSet<_> = config.policies.iter().map(|policy| policy.id).collect();
        for (index, policy) in policies.iter().enumerate() {
            let at = format!("{at}.policies[{index}]");
            self.password_policy(&at, policy, word_lists);
            if !names.insert(policy.name.to_lowercase()) {
                self.add(format!("{at}.name"), ValidationError::RepeatedName(ConfigObjectKind::Policy));
            }
            if !ids.insert(policy.id) {
                self.add(format!("{at}.id"), ValidationError::RepeatedId(ConfigObjectKind::Policy));
            }
        }
        self.word_lists(&format!("{at}.word_lists"), word_lists);
        for (index, domain) in controllers.iter().enumerate() {
            let at = format!("{at}.controllers[{index}]");
            self.controllers(&at, domain, config);
            let mut before = controllers.iter().take(index);
            if before.any(|other| config.is_one_domain(other.connection, domain.connection)) {
                self.add(format!("{at}.connection"), ValidationError::RepeatedDomain);
            }
        }
    }

    fn refuse(&mut self, field: impl Into<String>, fault: PasswordConfigError) {
        self.add(field.into(), ValidationError::Password(fault));
    }

    fn controllers(&mut self, at: &str, domain: &ControllerSettings, config: &RealmConfig) {
        self.connection_id(format!("{at}.connection"), domain.connection);
        if config.connection(domain.connection).is_some_and(|one| one.endpoint == DirectoryEndpoint::Embedded)
        {
            self.refuse(format!("{at}.connection"), PasswordConfigError::NoControllers);
        }
        if !domain.container.as_str().to_lowercase().starts_with("cn=") {
            self.add(format!("{at}.container"), ValidationError::ContainerName);
        }
        if config.general.mirror.as_ref().is_some_and(|mirror| mirror.container.is_same(&domain.container)) {
            self.refuse(format!("{at}.container"), PasswordConfigError::MirrorContainer);
        }
    }

    fn word_lists(&mut self, at: &str, lists: &WordLists) {
        self.at_most_100(at, lists.len());
        let bytes = lists.values().map(|words| words.as_lines().len()).sum();
        if bytes > PasswordSettings::MAX_LIST_BYTES {
            self.refuse(at, PasswordConfigError::ListsTooLarge(bytes));
        }
        for (name, words) in lists {
            let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
            if !(1..=50).contains(&name.len()) || !name.bytes().all(is_plain) {
                self.refuse(format!("{at}.{name}"), PasswordConfigError::ListName);
            }
            self.words(&format!("{at}.{name}"), words);
        }
    }

    fn words(&mut self, at: &str, words: &WordList) {
        let is_word =
            |word: &&str| (3..=50).contains(&word.chars().count()) && !word.contains(char::is_control);
        if let Some(word) = words.iter().find(|word| !is_word(word)) {
            self.refuse(
                at,
                PasswordConfigError::Word(word.chars().take(60).flat_map(char::escape_debug).collect()),
            );
        }
    }

    fn password_policy(&mut self, at: &str, policy: &PasswordPolicy, lists: &WordLists) {
        self.text(&format!("{at}.name"), &policy.name, 1..=100);
        let mut connections = BTreeSet::new();
        for (index, scope) in policy.scope.iter().enumerate() {
            let at = format!("{at}.scope[{index}]");
            self.connection_id(format!("{at}.connection"), scope.connection);
            if !connections.insert(scope.connection) {
                self.add(format!("{at}.connection"), ValidationError::RepeatedDomain);
            }
            self.at_most_100(&format!("{at}.ous"), scope.ous.len());
            self.at_most_100(&format!("{at}.groups"), scope.groups.len());
        }
        self.at_most_100(&format!("{at}.rules"), policy.rules.len());
        let mut has_age = false;
        for (index, PolicyRule { rule, text, texts, .. }) in policy.rules.iter().enumerate() {
            let at = format!("{at}.rules[{index}]");
            self.password_rule(&format!("{at}.rule"), rule, lists);
            if matches!(rule, Rule::Age(_)) && std::mem::replace(&mut has_age, true) {
                self.refuse(format!("{at}.rule"), PasswordConfigError::RepeatedAge);
            }
            if !text.is_empty() || !texts.is_empty() {
                self.own_text(&at, text, texts);
            }
        }
        if let Some(message) = &policy.message {
            self.own_text(&format!("{at}.message"), &message.text, &message.texts);
        }
    }

    fn own_text(&mut self, at: &str, text: &str, texts: &Translations) {
        if text.is_empty() && !texts.is_empty() {
            self.refuse(format!("{at}.text"), PasswordConfigError::OnlyTranslations);
        } else {
            self.text(&format!("{at}.text"), text, 1..=500);
        }
        self.translations(&format!("{at}.texts"), texts, 1..=500);
    }

    fn number(&mut self, at: &str, field: &str, number: Option<u32>, range: RangeInclusive<u32>) {
        if number.is_some_and(|number| !range.contains(&number)) {
            let (least, most) = range.into_inner();
            self.refuse(format!("{at}.{field}"), PasswordConfigError::Number { least, most });
        }
    }

    /// Checks one rule. A management policy's dictionary and properties have limits of their own.
    pub(in crate::config) fn password_rule(&mut self, at: &str, rule: &Rule, lists: &WordLists) {
        match rule {
            Rule::Length(rule) => {
                if rule.min < 1 || rule.max > MAX_PASSWORD_LEN || rule.min > rule.max {
                    self.add(at.to_owned(), ValidationError::PasswordLength);
                }
            }
            Rule::Complexity(rule) => {
                if !(1..=4).contains(&rule.min_kinds) {
                    self.add(format!("{at}.min_kinds"), between(1, 4, LimitUnit::Kinds));
                }
            }
            Rule::Required(required) => self.required(at, required),
            Rule::Disallowed(disallowed) => {
                self.characters(at, &disallowed.characters);
                self.number(at, "tolerated", Some(disallowed.tolerated), 0..=MAX_PASSWORD_LEN);
            }
            Rule::Repetition(rule) => {
                self.bounds(at, [("in_a_row", rule.in_a_row), ("anywhere", rule.anywhere)])
            }
            Rule::Sequence(rule) => self.longest(at, rule.longest),
            Rule::Keyboard(rule) => {
                self.longest(at, rule.longest);
                if rule.layouts.is_empty() {
                    self.refuse(format!("{at}.layouts"), PasswordConfigError::NoLayout);
                }
            }
            Rule::Symmetry(rule) => {
                if !rule.refuse_whole || rule.ends.is_some() || rule.part.is_some() {
                    self.bounds(at, [("ends", rule.ends), ("part", rule.part)]);
                }
            }
            Rule::Dictionary(rule) => {
                if rule.words.is_empty() && rule.lists.is_empty() {
                    self.refuse(format!("{at}.words"), PasswordConfigError::NoWords);
                } else if rule.words.iter().nth(LegacyDictionaryRule::MAX_WORDS).is_some() {
                    self.refuse(format!("{at}.words"), PasswordConfigError::TooManyWords);
                }
                self.words(&format!("{at}.words"), &rule.words);
                for name in rule.lists.iter().filter(|name| !lists.contains_key(*name)) {
                    self.refuse(format!("{at}.lists"), PasswordConfigError::UnknownList(name.clone()));
                }
                self.number(at, "beginning", rule.beginning, 2..=50);
            }
            Rule::Properties(rule) => {
                if rule.attributes.is_empty() {
                    self.add(format!("{at}.attributes"), ValidationError::NoProperty);
                }
                self.at_most_100(&format!("{at}.attributes"), rule.attributes.len());
                self.number(at, "shortest", Some(rule.shortest), 1..=50);
            }
            Rule::Breached(_) | Rule::Common(_) => {}
            Rule::Similarity(rule) => self.longest(at, rule.longest),
            Rule::History(rule) => {
                self.number(at, "remembered", Some(rule.remembered), 1..=PasswordRecord::MAX_PASSWORDS)
            }
            Rule::Age(rule) => self.age(at, rule),
        }
        let refuses_nothing =
            matches!(rule, Rule::Required(_) | Rule::Disallowed(_)) && rule.requirements().is_empty();
        if refuses_nothing {
            self.add(at.to_owned(), ValidationError::NoBound);
        }
    }

    fn longest(&mut self, at: &str, longest: u32) {
        if !(2..=MAX_PASSWORD_LEN).contains(&longest) {
            self.add(format!("{at}.longest"), between(2, 256, LimitUnit::Characters));
        }
    }

    /// Requires at least one bound, each from 1 to 256.
    fn bounds(&mut self, at: &str, bounds: [(&str, Option<u32>); 2]) {
        if bounds.iter().all(|(_, bound)| bound.is_none()) {
            self.add(at.to_owned(), ValidationError::NoBound);
        }
        for (name, bound) in bounds {
            if bound.is_some_and(|bound| !(1..=MAX_PASSWORD_LEN).contains(&bound)) {
                self.add(format!("{at}.{name}"), between(1, 256, LimitUnit::Characters));
            }
        }
    }

    fn characters(&mut self, at: &str, characters: &str) {
        if characters.chars().count() > 100 || characters.contains(char::is_control) {
            self.add(format!("{at}.characters"), ValidationError::OptionalLine { most: 100 });
        }
    }

    fn required(&mut self, at: &str, rule: &RequiredRule) {
        let RequiredRule { capitals, small, letters, digits, others, different, characters, of_characters } =
            rule;
        self.characters(at, characters);
        for (field, count) in [
            ("capitals", capitals),
            ("small", small),
            ("letters", letters),
            ("digits", digits),
            ("others", others),
            ("different", different),
            ("of_characters", of_characters),
        ] {
            self.number(at, field, *count, 1..=MAX_PASSWORD_LEN);
        }
    }

    fn age(&mut self, at: &str, AgeRule { least_days, most_days, by_length }: &AgeRule) {
        if least_days.or(*most_days).is_none() {
            self.add(at.to_owned(), ValidationError::NoBound);
        }
        self.number(at, "least_days", *least_days, 1..=MAX_AGE_DAYS);
        self.number(at, "most_days", *most_days, 1..=MAX_AGE_DAYS);
        if least_days.zip(*most_days).is_some_and(|(least, most)| least >= most) {
            self.refuse(format!("{at}.least_days"), PasswordConfigError::MinAge);
        }
        self.at_most_100(&format!("{at}.by_length"), by_length.len());
        for (index, step) in by_length.iter().enumerate() {
            let at = format!("{at}.by_length[{index}]");
            self.number(&at, "length", Some(step.length), 1..=MAX_PASSWORD_LEN);
            self.number(&at, "days", Some(step.days), 1..=MAX_AGE_DAYS);
            if most_days.is_none_or(|most| step.days <= most) {
                self.refuse(at, PasswordConfigError::LongerAge);
            }
        }
    }
}
