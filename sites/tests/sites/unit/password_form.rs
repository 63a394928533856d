//! The form for the password rules of a management policy.

use super::fixtures::posted;
use passquorum_domain::policy::password_rules::{
    BreachedRule, ComplexityRule, LegacyDictionaryRule, LegacyPropertiesRule, LengthRule, PasswordRule,
    RepetitionRule, SequenceRule, SymmetryRule, UserProperty,
};
use passquorum_sites::admin::form::translations::TranslationLanguages;
use passquorum_sites::admin::passwords::rule_form::{read_rules, sections};

#[test]
fn every_rule_comes_back_as_it_was_sent_and_none_appears_by_itself() {
    let every = vec![
        PasswordRule::Length(LengthRule { min: 3, max: 4 }),
        PasswordRule::Complexity(ComplexityRule { min_kinds: 2, forbid_names: false }),
        PasswordRule::Repetition(RepetitionRule { in_a_row: None, anywhere: Some(2), case_sensitive: true }),
        PasswordRule::Sequence(SequenceRule { max_len: 3, case_sensitive: true }),
        PasswordRule::Symmetry(SymmetryRule {
            refuse_whole: false,
            ends: None,
            part: Some(4),
            case_sensitive: false,
        }),
        PasswordRule::Dictionary(LegacyDictionaryRule {
            words: ["summer".to_owned(), "Winter".to_owned()].into(),
            anywhere: false,
        }),
        PasswordRule::Properties(LegacyPropertiesRule {
            properties: [UserProperty::Mail].into(),
            shortest: 5,
        }),
        PasswordRule::Breached(BreachedRule {}),
        PasswordRule::Sequence(SequenceRule { max_len: 9, case_sensitive: false }),
    ];
    for rules in std::iter::once(Vec::new()).chain((1..=every.len()).map(|count| every[..count].to_vec())) {
        let mut fields = posted(&sections(&rules, &TranslationLanguages::default()));
        let read: Vec<_> = read_rules(&mut fields, &rules).into_iter().map(|(_, rule)| rule).collect();
        assert_eq!(read, rules);
        assert!(fields.take_problems().is_empty());
    }
}
