//! Password policies with the rules of the corpus, and word lists.

use super::{dn, text};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::passwords::PasswordSettings;
use passquorum_domain::policy::password_policy::*;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::language::Language;
use passquorum_rules::corpus::Corpus;
use passquorum_rules::rule::{AgeRule, LongerAge, Rule};
use proptest::collection::vec;
use proptest::prelude::*;

/// These configurations, half of them with a password policy.
pub(super) fn added_to(config: BoxedStrategy<RealmConfig>) -> impl Strategy<Value = RealmConfig> {
    let Corpus { lists, groups, .. } = Corpus::read().unwrap();
    let by_length = vec![LongerAge { length: 16, days: 365 }];
    let age = Rule::Age(AgeRule { least_days: None, most_days: Some(90), by_length });
    let all: Vec<_> = groups.into_iter().flat_map(|group| group.rules).chain([age]).collect();
    let mode = prop::sample::select(vec![PolicyMode::Off, PolicyMode::Shadow, PolicyMode::On]);
    let drawn = (prop::sample::subsequence(all, 0..5), mode, text(), vec(dn(), 0..3), any::<bool>());
    (config, proptest::option::of(drawn).boxed()).prop_map(move |(mut config, drawn)| {
        let Some((rules, mode, name, ous, has_texts)) = drawn else { return config };
        let texts = || [(Language::german(), name.as_str())].into();
        let with_texts = |rule| PolicyRule { rule, sites_only: true, text: name.clone(), texts: texts() };
        let policy = PasswordPolicy {
            id: PolicyId(uuid::Uuid::from_u128(0x9a55)),
            name: name.clone(),
            mode,
            scope: vec![PasswordScope { connection: config.connections[0].id, ous, groups: Vec::new() }],
            rules: rules
                .into_iter()
                .map(|rule| if has_texts { with_texts(rule) } else { rule.into() })
                .collect(),
            message: has_texts.then(|| PolicyMessage {
                text: name.clone(),
                texts: texts(),
                hides_rules: true,
            }),
        };
        *config.general.passwords =
            PasswordSettings { policies: vec![policy], word_lists: lists.clone(), controllers: Vec::new() };
        config
    })
}
