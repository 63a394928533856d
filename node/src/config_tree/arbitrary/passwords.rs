//! Password policies with the rules of the corpus, word lists, connected systems, and the rules that management policies carry.

use super::{dn, text};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::passwords::PasswordSettings;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::policy::password_policy::*;
use passquorum_domain::policy::password_rules;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Sealed;
use passquorum_rules::corpus::Corpus;
use passquorum_rules::rule::{AgeByLength, AgeRule, Rule};
use proptest::collection::{btree_set, vec};
use proptest::prelude::*;
use serde_json::json;

/// These configurations, half of them with a password policy.
pub(super) fn with_password_policy(config: BoxedStrategy<RealmConfig>) -> impl Strategy<Value = RealmConfig> {
    let Corpus { lists, groups, .. } = Corpus::load().unwrap();
    let by_length = vec![AgeByLength { length: 16, days: 365 }];
    let age = Rule::Age(AgeRule { min_days: None, max_days: Some(90), by_length });
    let all: Vec<_> = groups.into_iter().flat_map(|group| group.rules).chain([age]).collect();
    let mode = prop::sample::select(vec![PolicyMode::Off, PolicyMode::Shadow, PolicyMode::On]);
    let sample = (prop::sample::subsequence(all, 0..5), mode, text(), vec(dn(), 0..3), any::<bool>());
    (config, proptest::option::of(sample).boxed()).prop_map(move |(mut config, sample)| {
        let Some((rules, mode, name, ous, has_texts)) = sample else { return config };
        let texts = || [(Language::german(), name.as_str())].into();
        let with_texts = |rule| PolicyRule {
            rule,
            sites_only: true,
            text: name.clone(),
            texts: texts(),
            typed_words: None,
        };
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
        *config.general.passwords = PasswordSettings {
            policies: vec![policy],
            word_lists: lists.clone(),
            ..PasswordSettings::default()
        };
        config
    })
}

/// These configurations, half of them with a SCIM service and a directory that only gets passwords.
pub(super) fn with_systems(config: BoxedStrategy<RealmConfig>) -> impl Strategy<Value = RealmConfig> {
    let kind = prop::sample::select(DirectoryKind::ALL.to_vec());
    let sample = (kind, text(), vec(dn(), 0..3), any::<[u8; 4]>());
    (config, proptest::option::of(sample).boxed()).prop_map(|(mut config, sample)| {
        let Some((kind, label, groups, token)) = sample else { return config };
        let id = uuid::Uuid::from_u128(0x5157);
        let sealed = Sealed(Blob::from(&token[..]));
        let filter = (kind == DirectoryKind::Openldap).then_some(r"(cn=\22*)");
        let ldaps = json!({
            "servers": ["ldaps://ldap.example"], "base": "DC=systems", "authorities": "-----BEGIN CERTIFICATE-----",
            "bind_name": "CN=svc,DC=systems", "bind_password": sealed, "kind": kind, "passwords_only": true,
            "protected_groups": groups, "user_filter": filter, "disabled_filter": filter, "client_certificate": "/etc/ldap.pem",
        });
        let connection =
            json!({ "id": id, "alias": "Connected directory", "endpoint": { "Ldaps": ldaps }, "profile_attribute": "comment" });
        config.connections.push(serde_json::from_value(connection).unwrap());
        let ldap = json!({ "connection": id, "attribute": "employee-id", "excluded_groups": groups });
        let scim = json!({ "url": "https://scim.example/v2", "token": sealed, "excluded_groups": [label] });
        let systems = json!([
            { "name": "unix", "label": label, "target": { "ldap": ldap } },
            { "name": "wiki", "label": label, "user_attribute": "mail", "target": { "scim": scim } },
        ]);
        config.general.passwords.connected_systems = serde_json::from_value(systems).unwrap();
        if let Some(policy) = config.policies.first_mut() {
            policy.connected_systems = vec!["wiki".parse().unwrap(), "unix".parse().unwrap()];
        }
        config
    })
}

/// A rule of a management policy.
pub(super) fn rule() -> impl Strategy<Value = PolicyRule> {
    let rules = Corpus::load().unwrap().groups.into_iter().flat_map(|group| group.rules);
    let needs_no_list = |rule: &Rule| !matches!(rule, Rule::Dictionary(rule) if !rule.lists.is_empty());
    let typed = |(words, anywhere)| {
        let short = json!([{ "Dictionary": { "words": words, "anywhere": anywhere } }]);
        password_rules::deserialize(short).unwrap().remove(0)
    };
    prop_oneof![
        4 => prop::sample::select(rules.filter(needs_no_list).map(PolicyRule::from).collect::<Vec<_>>()),
        1 => (btree_set("[a-zA-Zäöü\"']{3,9}", 1..4), any::<bool>()).prop_map(typed),
    ]
}
