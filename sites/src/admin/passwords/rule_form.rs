//! Builds and reads the sections for the rules of a password policy: one for each rule that it has, and a folded one for
//! each kind of rule that it could get.

use super::split_index;
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::word_list;
use crate::admin::form::{setting_inputs, translations};
use crate::admin::policy::password_form::{DEFAULT_COMPLEXITY, DEFAULT_LENGTH};
use passquorum_domain::policy::password_policy::PolicyRule;
use passquorum_rules::context::AttributeName;
use passquorum_rules::rule::{
    AgeByLength, AgeRule, BreachedRule, CommonRule, DictionaryRule, DisallowedRule, HistoryRule,
    KeyboardLayout, KeyboardRule, PropertiesRule, RepetitionRule, RequiredRule, Rule, SequenceRule,
    SimilarityRule, SymmetryRule,
};
use passquorum_sites_engine::configuration::settings::{Setting, password as settings, to_json_fields};
use serde_json::{Map, Value};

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
    let has_kind = |kind: &Rule| rules.iter().any(|entry| entry.rule.name() == kind.name());
    // Short words usually count only as whole passwords and the company's anywhere, which takes two rules.
    let unused =
        default_rules().into_iter().filter(|kind| matches!(kind, Rule::Dictionary(_)) || !has_kind(kind));
    let all = rules.iter().cloned().map(|rule| (rule, true)).chain(unused.map(|rule| (rule.into(), false)));
    let mut slots: Vec<RuleSlot> = Vec::new();
    for (rule, is_used) in all {
        let name = rule.rule.name();
        let prefix = match slots.iter().filter(|slot| slot.rule.rule.name() == name).count() {
            0 => name.to_owned(),
            count => format!("{name}-{}", count + 1),
        };
        slots.push(RuleSlot { prefix, rule, is_used });
    }
    slots
}

/// The name of the rule's variant, and the fields of its settings.
fn variant_and_fields(rule: &Rule) -> (String, Map<String, Value>) {
    to_json_fields(rule)
        .into_iter()
        .next()
        .map(|(kind, values)| (kind, to_json_fields(&values)))
        .unwrap_or_default()
}

pub fn sections(rules: &[PolicyRule], languages: &TranslationLanguages) -> Vec<FormSection> {
    let section = |RuleSlot { prefix, rule, is_used }| {
        let (title, rule_settings) = title_and_settings(&rule.rule);
        let mut inputs = vec![EditInput::checkbox(&prefix, &format!("Use the rule {title}"), "", is_used)];
        inputs.extend(setting_inputs::inputs(&prefix, rule_settings, &variant_and_fields(&rule.rule).1));
        if let Rule::Age(age) = &rule.rule {
            let lines: Vec<_> =
                age.by_length.iter().map(|step| format!("{} = {}", step.length, step.days)).collect();
            let input = setting_inputs::custom_input(
                &prefix,
                &settings::MAX_AGE_BY_LENGTH,
                InputControl::Lines(lines.join("\n")),
            );
            inputs.push(input.append_hint("One per line, such as 16 = 365."));
        }
        let basic_count = inputs.len();
        let can_choose = rule.rule.is_controller_enforceable();
        inputs.extend(setting_inputs::inputs(
            &prefix,
            can_choose.then_some(settings::SITES_ONLY).as_slice(),
            &rule,
        ));
        inputs.extend(setting_inputs::inputs(&prefix, &[settings::CUSTOM_TEXT], &rule));
        inputs.extend(languages.line_inputs(
            &format!("{prefix}.texts"),
            settings::CUSTOM_TEXT.label,
            &rule.texts,
        ));
        if !rule.sites_only && rule.text.is_empty() {
            for input in inputs.iter_mut().skip(basic_count) {
                input.is_advanced = true;
            }
        }
        let note = if can_choose {
            ""
        } else if matches!(rule.rule, Rule::Common(_)) {
            "Only the sites check this rule: a domain controller's filter does not have the list."
        } else {
            "Only the sites check this rule: a domain controller's filter learns nothing about earlier passwords."
        };
        let section = FormSection::new(title, note, inputs);
        if is_used { section } else { section.collapsible() }
    };
    rule_slots(rules).into_iter().map(section).collect()
}

/// Reads [`sections`] back. Returns each rule with the prefix of its inputs.
pub fn read_rules(fields: &mut FormReader, current: &[PolicyRule]) -> Vec<(String, PolicyRule)> {
    let mut rules = Vec::new();
    for RuleSlot { prefix, rule: PolicyRule { rule: before, .. }, .. } in rule_slots(current) {
        if !fields.is_checked(&prefix) {
            continue;
        }
        let (kind, values) = variant_and_fields(&before);
        let build = |values| {
            serde_json::from_value(Value::Object(Map::from_iter([(kind.clone(), Value::Object(values))])))
        };
        let mut rule =
            setting_inputs::read_with(fields, &prefix, title_and_settings(&before).1, values, build)
                .unwrap_or_else(|| before.clone());
        if let (Rule::Dictionary(rule), Rule::Dictionary(before)) = (&mut rule, &before) {
            let words = word_list::parse_words(fields.raw(&format!("{prefix}.words")), before.words.iter());
            rule.words = words.iter().map(String::as_str).collect();
        }
        if let Rule::Age(age) = &mut rule {
            age.by_length = fields.parse_lines_with(&format!("{prefix}.by_length"), parse_age_by_length);
        }
        let sites_only = fields.is_checked(&format!("{prefix}.sites_only"));
        let text = fields.text(&format!("{prefix}.text"));
        let texts = translations::read(fields, &format!("{prefix}.texts"));
        rules.push((prefix, PolicyRule { rule, sites_only, text, texts }));
    }
    rules
}

fn parse_age_by_length(line: &str) -> Result<AgeByLength, String> {
    let step = line.split_once('=').and_then(|(length, days)| {
        Some(AgeByLength { length: length.trim().parse().ok()?, days: days.trim().parse().ok()? })
    });
    step.ok_or_else(|| "is not a length and a number of days, such as 16 = 365".to_owned())
}

/// Maps a problem with a rule to its input. `path` is the part after `rules`.
pub(super) fn input_name(path: &str, prefixes: &[String]) -> Option<String> {
    // The rule about breaches is the only one that has no settings and can still be refused.
    let Some((index, rest)) = split_index(path) else { return Some("breached".to_owned()) };
    let prefix = prefixes.get(index)?;
    let field = rest.strip_prefix("rule").unwrap_or(rest).trim_start_matches('.').split('[').next()?;
    Some(if matches!(field, "" | "layouts") { prefix.clone() } else { format!("{prefix}.{field}") })
}
