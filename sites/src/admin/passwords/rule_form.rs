//! The editor of password rules: a section for each rule that a policy has, and a folded one for each kind that it could get.

use super::split_index;
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::{setting_inputs, translations};
use passquorum_domain::policy::password_policy::PolicyRule;
use passquorum_rules::context::AttributeName;
use passquorum_rules::rule::{
    AgeByLength, AgeRule, BreachedRule, CommonRule, ComplexityRule, DictionaryRule, DisallowedRule,
    HistoryRule, KeyboardLayout, KeyboardRule, LengthRule, PropertiesRule, RepetitionRule, RequiredRule,
    Rule, SequenceRule, SimilarityRule, SymmetryRule,
};
use passquorum_sites_engine::settings::{Setting, password as settings, to_json_fields};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

pub(crate) const DEFAULT_LENGTH: LengthRule = LengthRule { min: 12, max: 128 };
pub(crate) const DEFAULT_COMPLEXITY: ComplexityRule = ComplexityRule { min_kinds: 3, forbid_names: true };

/// The kind of policy whose rules are edited.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RuleOwner {
    ManagementPolicy,
    PasswordPolicy,
}

/// The values with which each kind of rule begins.
pub fn default_rules() -> [Rule; 15] {
    let reversed = true;
    let substitutions = true;
    let case_sensitive = false;
    [
        Rule::Length(DEFAULT_LENGTH),
        Rule::Complexity(DEFAULT_COMPLEXITY),
        Rule::Required(RequiredRule::default()),
        Rule::Disallowed(DisallowedRule::default()),
        Rule::Repetition(RepetitionRule { in_a_row: Some(3), anywhere: None, case_sensitive }),
        Rule::Sequence(SequenceRule { max_len: 4, case_sensitive }),
        Rule::Keyboard(KeyboardRule { max_len: 4, layouts: KeyboardLayout::all() }),
        Rule::Symmetry(SymmetryRule { refuse_whole: true, ends: None, part: None, case_sensitive }),
        Rule::Dictionary(DictionaryRule {
            anywhere: true,
            reversed,
            substitutions,
            ..DictionaryRule::default()
        }),
        Rule::Properties(PropertiesRule {
            attributes: AttributeName::name_attributes().into(),
            min_len: 3,
            reversed,
            substitutions,
        }),
        Rule::Breached(BreachedRule {}),
        Rule::Common(CommonRule {}),
        Rule::Similarity(SimilarityRule { max_len: 5 }),
        Rule::History(HistoryRule { remembered: 24 }),
        Rule::Age(AgeRule::default()),
    ]
}

fn title_and_settings(rule: &Rule) -> (&'static str, &'static [Setting]) {
    match rule {
        Rule::Length(_) => ("Length", settings::LENGTH_RULE),
        Rule::Complexity(_) => ("Complexity", settings::COMPLEXITY_RULE),
        Rule::Required(_) => ("Required characters", settings::REQUIRED_CHARS_RULE),
        Rule::Disallowed(_) => ("Disallowed characters", settings::DISALLOWED_CHARS_RULE),
        Rule::Repetition(_) => ("Repetition", settings::REPETITION_RULE),
        Rule::Sequence(_) => ("Sequence", settings::SEQUENCE_RULE),
        Rule::Keyboard(_) => ("Keyboard patterns", settings::KEYBOARD_RULE),
        Rule::Symmetry(_) => ("Symmetry", settings::SYMMETRY_RULE),
        Rule::Dictionary(_) => ("Dictionary", settings::WORD_RULE),
        Rule::Properties(_) => ("User properties", settings::ATTRIBUTE_RULE),
        Rule::Breached(_) => ("Breached passwords", &[]),
        Rule::Common(_) => ("Common passwords", &[]),
        Rule::Similarity(_) => ("Similarity to the current password", settings::SIMILARITY_RULE),
        Rule::History(_) => ("History", settings::HISTORY_RULE),
        Rule::Age(_) => ("Age", settings::AGE_RULE),
    }
}

/// The place of one rule in the form.
struct RuleSlot {
    /// The prefix of its inputs: the rule's name, with a number from the second of a kind on.
    prefix: String,
    rule: PolicyRule,
    is_used: bool,
}

fn rule_slots(rules: &[PolicyRule]) -> Vec<RuleSlot> {
    let used_names: Vec<_> = rules.iter().map(|rule| rule.rule.name()).collect();
    // Short words usually count only as whole passwords and the company's anywhere, which takes two rules.
    let unused = default_rules()
        .into_iter()
        .filter(|kind| matches!(kind, Rule::Dictionary(_)) || !used_names.contains(&kind.name()))
        .map(PolicyRule::from);
    let mut names = Vec::new();
    let mut slots = Vec::new();
    for (index, rule) in rules.iter().cloned().chain(unused).enumerate() {
        let name = rule.rule.name();
        names.push(name);
        let prefix = match names.iter().filter(|other| **other == name).count() {
            1 => name.to_owned(),
            count => format!("{name}-{count}"),
        };
        slots.push(RuleSlot { prefix, rule, is_used: index < rules.len() });
    }
    slots
}

pub(crate) fn prefixes(rules: &[PolicyRule]) -> Vec<String> {
    rule_slots(rules).into_iter().map(|slot| slot.prefix).collect()
}

/// The name of the rule's variant, and the fields of its settings.
fn variant_and_fields(rule: &impl Serialize) -> (String, Map<String, Value>) {
    to_json_fields(rule)
        .into_iter()
        .next()
        .map(|(kind, values)| (kind, to_json_fields(&values)))
        .unwrap_or_default()
}

fn read_variant<T>(fields: &mut FormReader, prefix: &str, rule_settings: &[Setting], current: &T) -> T
where
    T: Clone + Serialize + DeserializeOwned,
{
    let (kind, values) = variant_and_fields(current);
    let build = |values| {
        serde_json::from_value(Value::Object(Map::from_iter([(kind.clone(), Value::Object(values))])))
    };
    setting_inputs::read_with(fields, prefix, rule_settings, values, build).unwrap_or_else(|| current.clone())
}

fn section_note(rule: &Rule) -> &'static str {
    match rule {
        Rule::Breached(_) => {
            "Each node checks passwords against its own list (site.breached_passwords in node.toml, built with passquorum password breach build). A node without a list refuses every new password."
        }
        Rule::Common(_) => {
            "Refuses the passwords on a built-in list, also with numbers or symbols appended. Domain controllers do not check this rule."
        }
        _ if rule.is_controller_enforceable() => "",
        _ => {
            "Domain controllers do not check this rule: their password filter learns nothing about earlier passwords."
        }
    }
}

pub fn sections(
    owner: RuleOwner,
    rules: &[PolicyRule],
    languages: &TranslationLanguages,
) -> Vec<FormSection> {
    let section = |RuleSlot { prefix, rule, is_used }: RuleSlot| {
        let kind = &rule.rule;
        let title = title_and_settings(kind).0;
        let label = match kind {
            Rule::Breached(_) | Rule::Common(_) => format!("Refuse {}", title.to_lowercase()),
            _ => format!("Use the rule {title}"),
        };
        let mut inputs = vec![EditInput::checkbox(&prefix, &label, "", is_used)];
        inputs.extend(rule_inputs(&rule, &prefix, languages));
        let section = FormSection::new(title, section_note(kind), inputs);
        // Refusing a word is a common job, and few would look for it under this title.
        if is_used || prefix == "dictionary" { section } else { section.collapsible() }
    };
    let is_offered =
        |slot: &RuleSlot| owner == RuleOwner::PasswordPolicy || !matches!(slot.rule.rule, Rule::Age(_));
    rule_slots(rules).into_iter().filter(is_offered).map(section).collect()
}

/// Reads [`sections`] back. Returns each rule with the prefix of its inputs.
pub fn read_rules(fields: &mut FormReader, current: &[PolicyRule]) -> Vec<(String, PolicyRule)> {
    let mut rules = Vec::new();
    for RuleSlot { prefix, rule, is_used } in rule_slots(current) {
        // Words to refuse can only be meant to turn their rule on.
        if !is_used && !fields.text(&format!("{prefix}.{}", settings::REFUSED_WORDS.field)).is_empty() {
            fields.set_checked(&prefix);
        }
        if fields.is_checked(&prefix) {
            let rule = read_rule(fields, &prefix, &rule);
            rules.push((prefix, rule));
        }
    }
    rules
}

fn rule_inputs(rule: &PolicyRule, prefix: &str, languages: &TranslationLanguages) -> Vec<EditInput> {
    let mut inputs =
        setting_inputs::inputs(prefix, title_and_settings(&rule.rule).1, &variant_and_fields(&rule.rule).1);
    if let Rule::Age(age) = &rule.rule {
        let lines: Vec<_> =
            age.by_length.iter().map(|step| format!("{} = {}", step.length, step.days)).collect();
        let input = setting_inputs::custom_input(
            prefix,
            &settings::MAX_AGE_BY_LENGTH,
            InputControl::Lines(lines.join("\n")),
        );
        inputs.push(
            input.append_hint(
                "One per line: 16 = 365 lets a password of 16 or more characters last 365 days.",
            ),
        );
    }
    let basic_count = inputs.len();
    if rule.rule.is_controller_enforceable() {
        inputs.extend(setting_inputs::inputs(prefix, &[settings::SITES_ONLY], rule));
    }
    let text =
        setting_inputs::custom_input(prefix, &settings::CUSTOM_TEXT, InputControl::Line(rule.text.clone()));
    if rule.text.is_empty() && rule.texts.is_empty() {
        inputs.push(text.append_hint("Once it is saved, you can translate it here."));
    } else {
        inputs.push(text);
        inputs.extend(languages.line_inputs(
            &format!("{prefix}.texts"),
            settings::CUSTOM_TEXT.label,
            &rule.texts,
        ));
    }
    if !rule.sites_only && rule.text.is_empty() {
        for input in inputs.iter_mut().skip(basic_count) {
            input.is_advanced = true;
        }
    }
    inputs
}

fn read_rule(fields: &mut FormReader, prefix: &str, current: &PolicyRule) -> PolicyRule {
    let mut rule = read_variant(fields, prefix, title_and_settings(&current.rule).1, &current.rule);
    if let (Rule::Dictionary(rule), Rule::Dictionary(before)) = (&mut rule, &current.rule) {
        let words =
            passquorum_text::split_pasted_values(fields.raw(&format!("{prefix}.words")), before.words.iter());
        rule.words = words.iter().map(String::as_str).collect();
    }
    if let Rule::Age(age) = &mut rule {
        age.by_length = fields.parse_lines_with(&format!("{prefix}.by_length"), parse_age_by_length);
    }
    let read = PolicyRule {
        typed_words: None,
        rule,
        sites_only: fields.is_checked(&format!("{prefix}.sites_only")),
        text: fields.text(&format!("{prefix}.text")),
        texts: translations::read(fields, &format!("{prefix}.texts")),
    };
    // A rule that was left alone keeps the case of its words, and so shows no change.
    if read == (PolicyRule { typed_words: None, ..current.clone() }) { current.clone() } else { read }
}

fn parse_age_by_length(line: &str) -> Result<AgeByLength, String> {
    let step = line.split_once('=').and_then(|(length, days)| {
        Some(AgeByLength { length: length.trim().parse().ok()?, days: days.trim().parse().ok()? })
    });
    step.ok_or_else(|| "is not a length and a number of days, such as 16 = 365".to_owned())
}

/// Maps a problem with a rule to its input. `path` is the part after `rules`.
pub(crate) fn input_name(path: &str, prefixes: &[String]) -> Option<String> {
    // The rule about breaches is the only one that has no settings and can still be refused.
    let Some((index, rest)) = split_index(path) else { return Some("breached".to_owned()) };
    let prefix = prefixes.get(index)?;
    let field = rest.strip_prefix("rule").unwrap_or(rest).trim_start_matches('.').split('[').next()?;
    Some(match field {
        "" if prefix.starts_with("length") => format!("{prefix}.min"),
        "" | "layouts" | "properties" => prefix.clone(),
        _ => format!("{prefix}.{field}"),
    })
}
