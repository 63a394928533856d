//! Builds and reads the inputs of a policy's password rules. A rule without its own checkbox is active once a value is
//! entered for it.

use super::duplicates_by_key;
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, InputControl};
use crate::admin::form::setting_inputs;
use crate::admin::form::word_list;
use passquorum_domain::policy::password_rules::{
    BreachedRule, CommonRule, ComplexityRule, LegacyDictionaryRule, LegacyPropertiesRule, LengthRule,
    PasswordRule, RepetitionRule, SequenceRule, SymmetryRule,
};
use passquorum_sites_engine::configuration::settings::password as settings;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

pub(crate) const DEFAULT_LENGTH: LengthRule = LengthRule { min: 12, max: 128 };
pub(crate) const DEFAULT_COMPLEXITY: ComplexityRule = ComplexityRule { min_kinds: 3, forbid_names: true };

/// The name prefix of a rule's inputs.
fn rule_prefix(rule: &PasswordRule) -> &'static str {
    match rule {
        PasswordRule::Length(_) => "length",
        PasswordRule::Complexity(_) => "complexity",
        PasswordRule::Repetition(_) => "repetition",
        PasswordRule::Sequence(_) => "sequence",
        PasswordRule::Symmetry(_) => "symmetry",
        PasswordRule::Dictionary(_) => "dictionary",
        PasswordRule::Properties(_) => "properties",
        PasswordRule::Breached(_) => "breached",
        PasswordRule::Common(_) => "common",
    }
}

/// The rules that the form shows: the first of each kind.
#[derive(Default)]
struct PasswordRulesForm<'r> {
    length: Option<LengthRule>,
    complexity: Option<ComplexityRule>,
    repetition: Option<RepetitionRule>,
    sequence: Option<SequenceRule>,
    symmetry: Option<SymmetryRule>,
    dictionary: Option<&'r LegacyDictionaryRule>,
    properties: Option<&'r LegacyPropertiesRule>,
    breached: bool,
    common: bool,
}

impl<'r> PasswordRulesForm<'r> {
    fn from_rules(rules: &'r [PasswordRule]) -> Self {
        let mut form = Self::default();
        for rule in rules.iter().rev() {
            match rule {
                PasswordRule::Length(rule) => form.length = Some(*rule),
                PasswordRule::Complexity(rule) => form.complexity = Some(*rule),
                PasswordRule::Repetition(rule) => form.repetition = Some(*rule),
                PasswordRule::Sequence(rule) => form.sequence = Some(*rule),
                PasswordRule::Symmetry(rule) => form.symmetry = Some(*rule),
                PasswordRule::Dictionary(rule) => form.dictionary = Some(rule),
                PasswordRule::Properties(rule) => form.properties = Some(rule),
                PasswordRule::Breached(BreachedRule {}) => form.breached = true,
                PasswordRule::Common(CommonRule {}) => form.common = true,
            }
        }
        form
    }
}

/// The form's defaults.
const DEFAULT_REPETITION: RepetitionRule =
    RepetitionRule { in_a_row: None, anywhere: None, case_sensitive: false };
const DEFAULT_SYMMETRY: SymmetryRule =
    SymmetryRule { refuse_whole: false, ends: None, part: None, case_sensitive: false };
static DEFAULT_PROPERTIES: LegacyPropertiesRule =
    LegacyPropertiesRule { properties: BTreeSet::new(), shortest: 3 };

/// The form's values for the rule about sequences. The rule is active only with a limit.
#[derive(Clone, Serialize, Deserialize)]
struct SequenceRuleForm {
    #[serde(rename = "longest")]
    max_len: Option<u32>,
    case_sensitive: bool,
}

impl SequenceRuleForm {
    fn from_rule(rule: Option<SequenceRule>) -> Self {
        Self {
            max_len: rule.map(|rule| rule.max_len),
            case_sensitive: rule.is_some_and(|rule| rule.case_sensitive),
        }
    }
}

pub fn inputs(rules: &[PasswordRule]) -> Vec<EditInput> {
    let rules = PasswordRulesForm::from_rules(rules);
    let switch =
        |name: &str, label: &str, hint: &str, is_on| vec![EditInput::checkbox(name, label, hint, is_on)];
    let anywhere = rules.dictionary.is_none_or(|rule| rule.anywhere);
    let words = rules.dictionary.map(|rule| rule.words.iter()).into_iter().flatten();
    let words = words.map(String::as_str).collect::<Vec<_>>().join("\n");
    let dictionary = LegacyDictionaryRule { words: BTreeSet::new(), anywhere };
    [
        switch("length", "Limit the length", "", rules.length.is_some()),
        setting_inputs::inputs("length", settings::LENGTH_RULE, &rules.length.unwrap_or(DEFAULT_LENGTH)),
        switch("complexity", "Require a mix of characters", "", rules.complexity.is_some()),
        setting_inputs::inputs("complexity", settings::COMPLEXITY_RULE, &rules.complexity.unwrap_or(DEFAULT_COMPLEXITY)),
        switch(
            "common",
            "Refuse common passwords",
            "Those on a built-in list, also with numbers or symbols appended. Only the sites check this rule.",
            rules.common,
        ),
        switch(
            "breached",
            "Refuse breached passwords",
            "Each node checks passwords against its own list (site.breached_passwords in node.toml, built with passquorum breaches build). A node without a list refuses every new password.",
            rules.breached,
        ),
        setting_inputs::inputs("repetition", settings::REPETITION_RULE, &rules.repetition.unwrap_or(DEFAULT_REPETITION)),
        setting_inputs::inputs("sequence", settings::SEQUENCE_RULE, &SequenceRuleForm::from_rule(rules.sequence)),
        setting_inputs::inputs("symmetry", settings::SYMMETRY_RULE, &rules.symmetry.unwrap_or(DEFAULT_SYMMETRY)),
        vec![setting_inputs::custom_input("dictionary", &settings::REFUSED_WORDS, InputControl::Lines(words)).append_hint("One per line, or separated by commas.")],
        setting_inputs::inputs("dictionary", settings::DICTIONARY_RULE, &dictionary),
        setting_inputs::inputs("properties", settings::USER_PROPERTY_RULE, rules.properties.unwrap_or(&DEFAULT_PROPERTIES)),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Whether an input belongs to a rule that few realms need and that this policy does not have.
pub(crate) fn is_rare(input: &EditInput, rules: &[PasswordRule]) -> bool {
    let prefix = input.name.split('.').next().unwrap_or_default();
    !["length", "complexity", "common", "breached", "dictionary"].contains(&prefix)
        && rules.iter().all(|rule| rule_prefix(rule) != prefix)
}

/// Reads [`inputs`] back. An import may add several rules of one kind. The form shows only the first, and the others
/// stay.
pub fn read_rules(fields: &mut FormReader, current: &[PasswordRule]) -> Vec<PasswordRule> {
    let before = PasswordRulesForm::from_rules(current);
    let mut rules = Vec::new();
    if fields.is_checked("length") {
        let current = before.length.unwrap_or(DEFAULT_LENGTH);
        rules.push(PasswordRule::Length(setting_inputs::read(
            fields,
            "length",
            settings::LENGTH_RULE,
            &current,
        )));
    }
    if fields.is_checked("complexity") {
        let current = before.complexity.unwrap_or(DEFAULT_COMPLEXITY);
        let complexity = setting_inputs::read(fields, "complexity", settings::COMPLEXITY_RULE, &current);
        rules.push(PasswordRule::Complexity(complexity));
    }
    let repetition =
        setting_inputs::read(fields, "repetition", settings::REPETITION_RULE, &DEFAULT_REPETITION);
    if repetition.in_a_row.or(repetition.anywhere).is_some() {
        rules.push(PasswordRule::Repetition(repetition));
    }
    let sequences =
        setting_inputs::read(fields, "sequence", settings::SEQUENCE_RULE, &SequenceRuleForm::from_rule(None));
    if let SequenceRuleForm { max_len: Some(max_len), case_sensitive } = sequences {
        rules.push(PasswordRule::Sequence(SequenceRule { max_len, case_sensitive }));
    }
    let symmetry = setting_inputs::read(fields, "symmetry", settings::SYMMETRY_RULE, &DEFAULT_SYMMETRY);
    if symmetry.refuse_whole || symmetry.ends.or(symmetry.part).is_some() {
        rules.push(PasswordRule::Symmetry(symmetry));
    }
    let stored = before.dictionary.iter().flat_map(|rule| &rule.words).map(String::as_str);
    let dictionary = LegacyDictionaryRule {
        words: word_list::parse_words(fields.raw("dictionary.words"), stored).into_iter().collect(),
        anywhere: fields.is_checked("dictionary.anywhere"),
    };
    if !dictionary.words.is_empty() {
        rules.push(PasswordRule::Dictionary(dictionary));
    }
    let properties =
        setting_inputs::read(fields, "properties", settings::USER_PROPERTY_RULE, &DEFAULT_PROPERTIES);
    if !properties.properties.is_empty() {
        rules.push(PasswordRule::Properties(properties));
    }
    if fields.is_checked("breached") {
        rules.push(PasswordRule::Breached(BreachedRule {}));
    }
    if fields.is_checked("common") {
        rules.push(PasswordRule::Common(CommonRule {}));
    }
    rules.extend(duplicates_by_key(current, rule_prefix));
    rules
}

/// Maps a problem with a rule to its input. `path` is the part after `password_rules`.
pub(crate) fn input_name(path: &str, rules: &[PasswordRule]) -> Option<String> {
    // The rule about breaches is the only one that has no settings and can still be refused.
    let Some((index, rest)) = path.strip_prefix('[').and_then(|path| path.split_once(']')) else {
        return Some("breached".to_owned());
    };
    let rule = rules.get(index.parse::<usize>().ok()?)?;
    let default_field = match rule {
        PasswordRule::Length(_) => "min",
        PasswordRule::Complexity(_) => "min_kinds",
        PasswordRule::Repetition(_) => "in_a_row",
        PasswordRule::Sequence(_) => "longest",
        PasswordRule::Symmetry(_) => "ends",
        PasswordRule::Dictionary(_) => "words",
        PasswordRule::Properties(_) => "shortest",
        unadjustable @ (PasswordRule::Breached(_) | PasswordRule::Common(_)) => {
            return Some(rule_prefix(unadjustable).to_owned());
        }
    };
    let input = rest.trim_start_matches('.').split('[').next().filter(|input| !input.is_empty());
    let input = input.filter(|input| *input != "properties").unwrap_or(default_field);
    Some(format!("{}.{input}", rule_prefix(rule)))
}
