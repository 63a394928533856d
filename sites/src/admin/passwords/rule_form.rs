//! Builds and reads the sections for the rules of a password policy: one for each rule that it has, and a folded one for
//! each kind of rule that it could get.

use super::indexed;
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
use passquorum_sites_engine::configuration::settings::{Setting, fields_of, password as settings};
use serde_json::{Map, Value};

/// The values with which each kind of rule begins.
pub fn proposed() -> [Rule; 15] {
    let reversed = true;
    let substitutions = true;
    let case_sensitive = false;
    [
        Rule::Length(DEFAULT_LENGTH),
        Rule::Complexity(DEFAULT_COMPLEXITY),
        Rule::Required(RequiredRule::default()),
        Rule::Disallowed(DisallowedRule::default()),
        Rule::Repetition(RepetitionRule { in_a_row: Some(3), anywhere: None, case_sensitive }),
        Rule::Sequence(SequenceRule { longest: 4, case_sensitive }),
        Rule::Keyboard(KeyboardRule { longest: 4, layouts: KeyboardLayout::all() }),
        Rule::Symmetry(SymmetryRule { refuse_whole: true, ends: None, part: None, case_sensitive }),
        Rule::Dictionary(DictionaryRule {
            anywhere: true,
            reversed,
            substitutions,
            ..DictionaryRule::default()
        }),
        Rule::Properties(PropertiesRule {
            attributes: AttributeName::names().into(),
            shortest: 3,
            reversed,
            substitutions,
        }),
        Rule::Breached(BreachedRule {}),
        Rule::Common(CommonRule {}),
        Rule::Similarity(SimilarityRule { longest: 5 }),
        Rule::History(HistoryRule { remembered: 24 }),
        Rule::Age(AgeRule::default()),
    ]
}

fn described(rule: &Rule) -> (&'static str, &'static [Setting]) {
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
    at: String,
    rule: PolicyRule,
    is_used: bool,
}

fn slots(rules: &[PolicyRule]) -> Vec<RuleSlot> {
    let has = |kind: &Rule| rules.iter().any(|one| one.rule.name() == kind.name());
    // Short words usually count only as whole passwords and the company's anywhere, which takes two rules.
    let spare = proposed().into_iter().filter(|kind| matches!(kind, Rule::Dictionary(_)) || !has(kind));
    let all = rules.iter().cloned().map(|rule| (rule, true)).chain(spare.map(|rule| (rule.into(), false)));
    let mut slots: Vec<RuleSlot> = Vec::new();
    for (rule, is_used) in all {
        let name = rule.rule.name();
        let at = match slots.iter().filter(|slot| slot.rule.rule.name() == name).count() {
            0 => name.to_owned(),
            before => format!("{name}-{}", before + 1),
        };
        slots.push(RuleSlot { at, rule, is_used });
    }
    slots
}

/// The name of the rule's variant, and the fields of its settings.
fn taken_apart(rule: &Rule) -> (String, Map<String, Value>) {
    fields_of(rule).into_iter().next().map(|(kind, values)| (kind, fields_of(&values))).unwrap_or_default()
}

pub fn sections(rules: &[PolicyRule], languages: &TranslationLanguages) -> Vec<FormSection> {
    let section = |RuleSlot { at, rule, is_used }| {
        let (title, own) = described(&rule.rule);
        let mut inputs = vec![EditInput::check(&at, &format!("Use the rule {title}"), "", is_used)];
        inputs.extend(setting_inputs::inputs(&at, own, &taken_apart(&rule.rule).1));
        if let Rule::Age(age) = &rule.rule {
            let lines: Vec<_> =
                age.by_length.iter().map(|step| format!("{} = {}", step.length, step.days)).collect();
            let input =
                setting_inputs::own(&at, &settings::MAX_AGE_BY_LENGTH, InputControl::Lines(lines.join("\n")));
            inputs.push(input.saying("One per line, such as 16 = 365."));
        }
        let can_choose = rule.rule.can_hold_everywhere();
        inputs.extend(setting_inputs::inputs(
            &at,
            can_choose.then_some(settings::SITES_ONLY).as_slice(),
            &rule,
        ));
        inputs.extend(setting_inputs::inputs(&at, &[settings::CUSTOM_TEXT], &rule));
        inputs.extend(languages.lines(&format!("{at}.texts"), settings::CUSTOM_TEXT.label, &rule.texts));
        let note = if can_choose {
            ""
        } else if matches!(rule.rule, Rule::Common(_)) {
            "Only the sites check this rule: a domain controller's filter does not have the list."
        } else {
            "Only the sites check this rule: a domain controller's filter learns nothing about earlier passwords."
        };
        let section = FormSection::new(title, note, inputs);
        if is_used { section } else { section.folded() }
    };
    slots(rules).into_iter().map(section).collect()
}

/// Reads [`sections`] back. Returns each rule with the prefix of its inputs.
pub fn read(fields: &mut FormReader, present: &[PolicyRule]) -> Vec<(String, PolicyRule)> {
    let mut rules = Vec::new();
    for RuleSlot { at, rule: PolicyRule { rule: before, .. }, .. } in slots(present) {
        if !fields.is_checked(&at) {
            continue;
        }
        let (kind, values) = taken_apart(&before);
        let build = |values| {
            serde_json::from_value(Value::Object(Map::from_iter([(kind.clone(), Value::Object(values))])))
        };
        let mut rule = setting_inputs::read_as(fields, &at, described(&before).1, values, build)
            .unwrap_or_else(|| before.clone());
        if let (Rule::Dictionary(rule), Rule::Dictionary(before)) = (&mut rule, &before) {
            let words = word_list::words(fields.raw(&format!("{at}.words")), before.words.iter());
            rule.words = words.iter().map(String::as_str).collect();
        }
        if let Rule::Age(age) = &mut rule {
            age.by_length = fields.read_lines(&format!("{at}.by_length"), longer_age);
        }
        let sites_only = fields.is_checked(&format!("{at}.sites_only"));
        let text = fields.text(&format!("{at}.text"));
        let texts = translations::read(fields, &format!("{at}.texts"));
        rules.push((at, PolicyRule { rule, sites_only, text, texts }));
    }
    rules
}

fn longer_age(line: &str) -> Result<AgeByLength, String> {
    let step = line.split_once('=').and_then(|(length, days)| {
        Some(AgeByLength { length: length.trim().parse().ok()?, days: days.trim().parse().ok()? })
    });
    step.ok_or_else(|| "is not a length and a number of days, such as 16 = 365".to_owned())
}

/// Maps a problem with a rule to its input. `path` is the part after `rules`.
pub(super) fn input_of(path: &str, prefixes: &[String]) -> Option<String> {
    // The rule about breaches is the only one that has no settings and can still be refused.
    let Some((index, rest)) = indexed(path) else { return Some("breached".to_owned()) };
    let at = prefixes.get(index)?;
    let field = rest.strip_prefix("rule").unwrap_or(rest).trim_start_matches('.').split('[').next()?;
    Some(if matches!(field, "" | "layouts") { at.clone() } else { format!("{at}.{field}") })
}
