//! The form for the rules of a password policy.

use super::fixtures::posted;
use passquorum_domain::policy::password_policy::PolicyRule;
use passquorum_domain::policy::password_rules;
use passquorum_domain::types::language::Language;
use passquorum_rules::corpus::Corpus;
use passquorum_rules::rule::{AgeByLength, AgeRule, Rule};
use passquorum_sites::admin::form::translations::TranslationLanguages;
use passquorum_sites::admin::passwords::rule_form::{RuleOwner, default_rules, read_rules, sections};
use serde_json::json;

#[test]
fn every_rule_comes_back_as_it_was_sent_and_none_appears_by_itself() {
    let by_length = vec![AgeByLength { length: 16, days: 365 }];
    let age = Rule::Age(AgeRule { min_days: Some(1), max_days: Some(90), by_length });
    let of_corpus = Corpus::load().unwrap().groups.into_iter().flat_map(|group| group.rules);
    let mut every: Vec<_> = of_corpus.chain([age]).chain(default_rules()).map(PolicyRule::from).collect();
    every[0] = PolicyRule {
        sites_only: true,
        text: "Long".into(),
        texts: [(Language::german(), "Lang")].into(),
        ..every[0].clone()
    };
    let typed = json!([{ "Dictionary": { "words": ["summer", "Winter"], "anywhere": false } }]);
    for rules in [Vec::new(), every, password_rules::deserialize(typed).unwrap()] {
        let mut fields =
            posted(&sections(RuleOwner::PasswordPolicy, &rules, &TranslationLanguages::default()));
        let read: Vec<_> = read_rules(&mut fields, &rules).into_iter().map(|(_, rule)| rule).collect();
        assert_eq!(read, rules);
        assert!(fields.take_problems().is_empty());
    }
}

#[test]
fn rules_without_a_text_have_no_inputs_for_translations() {
    let form = sections(RuleOwner::PasswordPolicy, &[], &TranslationLanguages::default());
    assert!(form.iter().flat_map(|section| &section.inputs).all(|input| !input.name.contains(".texts.")));
}
