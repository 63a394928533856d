//! Checks the settings for passwords.

use super::{ControllerSettings, PasswordSettings};
use crate::authentication::password_record::PasswordRecord;
use crate::config::validation_error::range_error;
use crate::config::{
    ConfigObjectKind, ConfigValidator, DirectoryEndpoint, LimitUnit, RealmConfig, ValidationError,
};
use crate::policy::password_policy::{PasswordPolicy, PolicyRule};
use crate::policy::password_rules::ShortRule;
use crate::types::translations::Translations;
use passquorum_rules::rule::{AgeRule, MAX_PASSWORD_LEN, RequiredRule, Rule};
use passquorum_rules::words::{WordList, WordLists};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The longest age: ten years.
const MAX_AGE_DAYS: u32 = 3650;
/// The most words in one rule. Longer lists are word lists.
const MAX_RULE_WORDS: usize = 5000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum PasswordConfigError {
    #[error("use {min} to {max}")]
    Number {
        #[serde(rename = "least")]
        min: u32,
        #[serde(rename = "most")]
        max: u32,
    },
    #[error("there is no word list {0}; add it first")]
    UnknownList(String),
    #[error("use 1 to 50 lowercase letters, digits and hyphens as the name of a list")]
    ListName,
    #[error(
        "each word needs 3 to 50 characters, and \"{0}\" does not have that or contains a control character; remove it"
    )]
    Word(String),
    #[error(
        "all word lists together may have {max} bytes, about 50,000 words, and these have {0}; put whole passwords into the \
         list of breached passwords instead", max = PasswordSettings::MAX_LIST_BYTES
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
    #[error("use fewer days than the maximum age")]
    #[serde(rename = "least-age")]
    MinAge,
    #[error("set the maximum age first, and give longer passwords more days than that")]
    LongerAge,
    #[error("the embedded directory has no domain controllers")]
    NoControllers,
    #[error("the mirror for legacy clients uses this object; name another one beside it")]
    MirrorContainer,
    #[error("write the text that these translate")]
    OnlyTranslations,
    #[error("only a password policy can have a rule on age; add one on the page Passwords")]
    AgeNeedsPasswordPolicy,
}

impl ConfigValidator {
    pub(in crate::config) fn check_passwords(&mut self, path: &str, config: &RealmConfig) {
        let PasswordSettings { controllers, policies, word_lists, .. } = &*config.general.passwords;
        self.check_list_len(&format!("{path}.policies"), policies.len());
        let mut names = BTreeSet::new();
        let mut ids: BTreeSet<_> = config.policies.iter().map(|policy| policy.id).collect();
        for (index, policy) in policies.iter().enumerate() {
            let path = format!("{path}.policies[{index}]");
            self.check_password_policy(&path, policy, word_lists);
            if !names.insert(policy.name.to_lowercase()) {
                self.add_error(
                    format!("{path}.name"),
                    ValidationError::RepeatedName(ConfigObjectKind::Policy),
                );
            }
            if !ids.insert(policy.id) {
                self.add_error(format!("{path}.id"), ValidationError::RepeatedId(ConfigObjectKind::Policy));
            }
        }
        self.check_word_lists(&format!("{path}.word_lists"), word_lists);
        for (index, domain) in controllers.iter().enumerate() {
            let path = format!("{path}.controllers[{index}]");
            self.check_controllers(&path, domain, config);
            let mut before = controllers.iter().take(index);
            if before.any(|other| config.is_same_domain(other.connection, domain.connection)) {
                self.add_error(format!("{path}.connection"), ValidationError::RepeatedDomain);
            }
        }
    }

    fn add_password_error(&mut self, field: impl Into<String>, error: PasswordConfigError) {
        self.add_error(field.into(), ValidationError::Password(error));
    }

    fn check_controllers(&mut self, path: &str, domain: &ControllerSettings, config: &RealmConfig) {
        self.check_connection_id(format!("{path}.connection"), domain.connection);
        if config
            .connection(domain.connection)
            .is_some_and(|connection| connection.endpoint == DirectoryEndpoint::Embedded)
        {
            self.add_password_error(format!("{path}.connection"), PasswordConfigError::NoControllers);
        }
        if !domain.container.as_str().to_lowercase().starts_with("cn=") {
            self.add_error(format!("{path}.container"), ValidationError::ContainerName);
        }
        if config.general.mirror.as_ref().is_some_and(|mirror| mirror.container.is_same(&domain.container)) {
            self.add_password_error(format!("{path}.container"), PasswordConfigError::MirrorContainer);
        }
    }

    fn check_word_lists(&mut self, path: &str, lists: &WordLists) {
        self.check_list_len(path, lists.len());
        let bytes = lists.values().map(|words| words.as_lines().len()).sum();
        if bytes > PasswordSettings::MAX_LIST_BYTES {
            self.add_password_error(path, PasswordConfigError::ListsTooLarge(bytes));
        }
        for (name, words) in lists {
            let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
            if !(1..=50).contains(&name.len()) || !name.bytes().all(is_plain) {
                self.add_password_error(format!("{path}.{name}"), PasswordConfigError::ListName);
            }
            self.check_words(&format!("{path}.{name}"), words);
        }
    }

    fn check_words(&mut self, path: &str, words: &WordList) {
        let is_word =
            |word: &&str| (3..=50).contains(&word.chars().count()) && !word.contains(char::is_control);
        if let Some(word) = words.iter().find(|word| !is_word(word)) {
            self.add_password_error(
                path,
                PasswordConfigError::Word(word.chars().take(60).flat_map(char::escape_debug).collect()),
            );
        }
    }

    fn check_password_policy(&mut self, path: &str, policy: &PasswordPolicy, lists: &WordLists) {
        self.check_text(&format!("{path}.name"), &policy.name, 1..=100);
        let mut connections = BTreeSet::new();
        for (index, scope) in policy.scope.iter().enumerate() {
            let path = format!("{path}.scope[{index}]");
            self.check_connection_id(format!("{path}.connection"), scope.connection);
            if !connections.insert(scope.connection) {
                self.add_error(format!("{path}.connection"), ValidationError::RepeatedDomain);
            }
            self.check_list_len(&format!("{path}.ous"), scope.ous.len());
            self.check_list_len(&format!("{path}.groups"), scope.groups.len());
        }
        self.check_list_len(&format!("{path}.rules"), policy.rules.len());
        let mut has_age = false;
        for (index, rule) in policy.rules.iter().enumerate() {
            let path = format!("{path}.rules[{index}]");
            self.check_password_rule(&format!("{path}.rule"), &rule.rule, lists);
            if matches!(rule.rule, Rule::Age(_)) && std::mem::replace(&mut has_age, true) {
                self.add_password_error(format!("{path}.rule"), PasswordConfigError::RepeatedAge);
            }
            self.check_rule_text(&path, rule);
        }
        if let Some(message) = &policy.message {
            self.check_custom_text(&format!("{path}.message"), &message.text, &message.texts);
        }
    }

    /// The rules of a management policy. A problem is named by its place in the form in which the rule is written.
    pub(in crate::config) fn check_own_rules(&mut self, path: &str, rules: &[PolicyRule], lists: &WordLists) {
        for (index, rule) in rules.iter().enumerate() {
            let path = format!("{path}[{index}]");
            match rule.to_short() {
                Some(ShortRule::Dictionary { words, .. }) => {
                    if words.is_empty() || words.len() > MAX_RULE_WORDS {
                        self.add_error(format!("{path}.words"), ValidationError::Words);
                    }
                    for (index, word) in words.iter().enumerate() {
                        self.check_text(&format!("{path}.words[{index}]"), word, 3..=50);
                    }
                }
                Some(ShortRule::Properties { properties, shortest }) => {
                    if properties.is_empty() {
                        self.add_error(format!("{path}.properties"), ValidationError::NoProperty);
                    }
                    if !(1..=50).contains(&shortest) {
                        self.add_error(format!("{path}.shortest"), range_error(1, 50, LimitUnit::Characters));
                    }
                }
                Some(_) => self.check_password_rule(&path, &rule.rule, lists),
                // Passwords expire by the scopes of password policies alone.
                None if matches!(rule.rule, Rule::Age(_)) => {
                    self.add_password_error(
                        format!("{path}.rule"),
                        PasswordConfigError::AgeNeedsPasswordPolicy,
                    );
                }
                None => {
                    self.check_password_rule(&format!("{path}.rule"), &rule.rule, lists);
                    self.check_rule_text(&path, rule);
                }
            }
        }
    }

    fn check_rule_text(&mut self, path: &str, PolicyRule { text, texts, .. }: &PolicyRule) {
        if !text.is_empty() || !texts.is_empty() {
            self.check_custom_text(path, text, texts);
        }
    }

    fn check_custom_text(&mut self, path: &str, text: &str, texts: &Translations) {
        if text.is_empty() && !texts.is_empty() {
            self.add_password_error(format!("{path}.text"), PasswordConfigError::OnlyTranslations);
        } else {
            self.check_text(&format!("{path}.text"), text, 1..=500);
        }
        self.check_translations(&format!("{path}.texts"), texts, 1..=500);
    }

    pub(in crate::config) fn check_number(
        &mut self,
        path: &str,
        field: &str,
        number: Option<u32>,
        range: RangeInclusive<u32>,
    ) {
        if number.is_some_and(|number| !range.contains(&number)) {
            let (min, max) = range.into_inner();
            self.add_password_error(format!("{path}.{field}"), PasswordConfigError::Number { min, max });
        }
    }

    /// Checks one rule. A management policy's dictionary and properties have limits of their own.
    pub(in crate::config) fn check_password_rule(&mut self, path: &str, rule: &Rule, lists: &WordLists) {
        match rule {
            Rule::Length(rule) => {
                if rule.min < 1 || rule.max > MAX_PASSWORD_LEN || rule.min > rule.max {
                    self.add_error(path.to_owned(), ValidationError::PasswordLength);
                }
            }
            Rule::Complexity(rule) => {
                if !(1..=4).contains(&rule.min_kinds) {
                    self.add_error(format!("{path}.min_kinds"), range_error(1, 4, LimitUnit::Kinds));
                }
            }
            Rule::Required(required) => self.check_required_rule(path, required),
            Rule::Disallowed(disallowed) => {
                self.check_characters(path, &disallowed.characters);
                self.check_number(path, "tolerated", Some(disallowed.tolerated), 0..=MAX_PASSWORD_LEN);
            }
            Rule::Repetition(rule) => {
                self.check_bounds(path, [("in_a_row", rule.in_a_row), ("anywhere", rule.anywhere)])
            }
            Rule::Sequence(rule) => self.check_max_run(path, rule.max_len),
            Rule::Keyboard(rule) => {
                self.check_max_run(path, rule.max_len);
                if rule.layouts.is_empty() {
                    self.add_password_error(format!("{path}.layouts"), PasswordConfigError::NoLayout);
                }
            }
            Rule::Symmetry(rule) => {
                if !rule.refuse_whole || rule.ends.is_some() || rule.part.is_some() {
                    self.check_bounds(path, [("ends", rule.ends), ("part", rule.part)]);
                }
            }
            Rule::Dictionary(rule) => {
                if rule.words.is_empty() && rule.lists.is_empty() {
                    self.add_password_error(format!("{path}.words"), PasswordConfigError::NoWords);
                } else if rule.words.iter().nth(MAX_RULE_WORDS).is_some() {
                    self.add_password_error(format!("{path}.words"), PasswordConfigError::TooManyWords);
                }
                self.check_words(&format!("{path}.words"), &rule.words);
                for name in rule.lists.iter().filter(|name| !lists.contains_key(*name)) {
                    self.add_password_error(
                        format!("{path}.lists"),
                        PasswordConfigError::UnknownList(name.clone()),
                    );
                }
                self.check_number(path, "beginning", rule.beginning, 2..=50);
            }
            Rule::Properties(rule) => {
                if rule.attributes.is_empty() {
                    self.add_error(format!("{path}.attributes"), ValidationError::NoProperty);
                }
                self.check_list_len(&format!("{path}.attributes"), rule.attributes.len());
                self.check_number(path, "shortest", Some(rule.min_len), 1..=50);
            }
            Rule::Breached(_) | Rule::Common(_) => {}
            Rule::Similarity(rule) => self.check_max_run(path, rule.max_len),
            Rule::History(rule) => self.check_number(
                path,
                "remembered",
                Some(rule.remembered),
                1..=PasswordRecord::MAX_PASSWORDS,
            ),
            Rule::Age(rule) => self.check_age_rule(path, rule),
        }
        let refuses_nothing =
            matches!(rule, Rule::Required(_) | Rule::Disallowed(_)) && rule.requirements().is_empty();
        if refuses_nothing {
            self.add_error(path.to_owned(), ValidationError::NoBound);
        }
    }

    fn check_max_run(&mut self, path: &str, max_len: u32) {
        if !(2..=MAX_PASSWORD_LEN).contains(&max_len) {
            self.add_error(format!("{path}.longest"), range_error(2, 256, LimitUnit::Characters));
        }
    }

    /// Requires at least one bound, each from 1 to 256.
    fn check_bounds(&mut self, path: &str, bounds: [(&str, Option<u32>); 2]) {
        if bounds.iter().all(|(_, bound)| bound.is_none()) {
            self.add_error(path.to_owned(), ValidationError::NoBound);
        }
        for (name, bound) in bounds {
            if bound.is_some_and(|bound| !(1..=MAX_PASSWORD_LEN).contains(&bound)) {
                self.add_error(format!("{path}.{name}"), range_error(1, 256, LimitUnit::Characters));
            }
        }
    }

    fn check_characters(&mut self, path: &str, characters: &str) {
        if characters.chars().count() > 100 || characters.contains(char::is_control) {
            self.add_error(format!("{path}.characters"), ValidationError::OptionalLine { max: 100 });
        }
    }

    fn check_required_rule(&mut self, path: &str, rule: &RequiredRule) {
        let RequiredRule { capitals, small, letters, digits, others, different, characters, of_characters } =
            rule;
        self.check_characters(path, characters);
        for (field, count) in [
            ("capitals", capitals),
            ("small", small),
            ("letters", letters),
            ("digits", digits),
            ("others", others),
            ("different", different),
            ("of_characters", of_characters),
        ] {
            self.check_number(path, field, *count, 1..=MAX_PASSWORD_LEN);
        }
    }

    fn check_age_rule(&mut self, path: &str, AgeRule { min_days, max_days, by_length }: &AgeRule) {
        if min_days.or(*max_days).is_none() {
            self.add_error(path.to_owned(), ValidationError::NoBound);
        }
        self.check_number(path, "least_days", *min_days, 1..=MAX_AGE_DAYS);
        self.check_number(path, "most_days", *max_days, 1..=MAX_AGE_DAYS);
        if min_days.zip(*max_days).is_some_and(|(min, max)| min >= max) {
            self.add_password_error(format!("{path}.least_days"), PasswordConfigError::MinAge);
        }
        self.check_list_len(&format!("{path}.by_length"), by_length.len());
        for (index, step) in by_length.iter().enumerate() {
            let path = format!("{path}.by_length[{index}]");
            self.check_number(&path, "length", Some(step.length), 1..=MAX_PASSWORD_LEN);
            self.check_number(&path, "days", Some(step.days), 1..=MAX_AGE_DAYS);
            if max_days.is_none_or(|max| step.days <= max) {
                self.add_password_error(path, PasswordConfigError::LongerAge);
            }
        }
    }
}
