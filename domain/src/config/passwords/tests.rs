//! Which password policy a user gets, what controllers get, and what the checks refuse.

use super::*;
use crate::config::{DirectoryEndpoint, DomainConnection, LdapsSettings};
use crate::fuzzing::tests::policy;
use crate::types::blob::Blob;
use crate::types::sealed::Sealed;
use serde_json::{Value, json};
use uuid::Uuid;

fn id(number: u128) -> ConnectionId {
    ConnectionId(Uuid::from_u128(number))
}

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

/// Connections 1 and 2 are to one domain, and 3 is to another.
fn realm(passwords: Value) -> RealmConfig {
    let connection = |(number, base): (u128, &str)| DomainConnection {
        id: id(number),
        alias: format!("D{number}"),
        endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
            servers: vec!["ldaps://dc".into()],
            base: dn(base),
            authorities: "-----BEGIN CERTIFICATE-----".into(),
            bind_name: "svc".into(),
            bind_password: Sealed(Blob::from(&b""[..])),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        }),
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    };
    let mut config = RealmConfig::empty();
    config.connections = [(1, "OU=A,DC=x"), (2, "OU=B,DC=x"), (3, "DC=y")].map(connection).into();
    config.general.passwords = serde_json::from_value(passwords).unwrap();
    config
}

fn own(number: u128, mode: &str, scope: Value, rules: Value) -> Value {
    json!({ "id": Uuid::from_u128(number), "name": format!("P{number}"), "mode": mode, "scope": [scope], "rules": rules })
}

#[test]
fn a_user_gets_the_first_policy_that_is_on_through_any_connection_to_the_domain() {
    let config = realm(json!({ "policies": [
        own(11, "off", json!({ "connection": id(1) }), json!([])),
        own(12, "shadow", json!({ "connection": id(1), "groups": ["CN=Pilots,DC=x"] }), json!([])),
        own(13, "on", json!({ "connection": id(2), "ous": ["OU=A,DC=x"], "groups": ["CN=Admins,DC=x"] }), json!([])),
        own(14, "on", json!({ "connection": id(3) }), json!([])),
    ] }));
    assert_eq!(config.problems(), []);
    let chosen = |connection, names: &[&str]| {
        let names: Vec<_> = names.iter().map(|name| dn(name)).collect();
        let SelectedPolicies { enforced, shadow } = config.password_policies_of(id(connection), &names);
        [enforced, shadow].map(|policy| policy.map_or("", |policy| &policy.name))
    };
    assert_eq!(chosen(1, &["OU=A,DC=x", "CN=Admins,DC=x", "CN=Pilots,DC=x"]), ["P13", "P12"]);
    assert_eq!(chosen(1, &["CN=Admins,DC=x"]), ["", ""]);
    assert_eq!(chosen(3, &[]), ["P14", ""]);
}

#[test]
fn controllers_get_the_rules_that_hold_everywhere_with_their_lists_and_then_those_of_management_policies() {
    let rules = json!([
        { "rule": { "Dictionary": { "lists": ["used"] } } },
        { "rule": { "Dictionary": { "lists": ["for-sites"] } }, "sites_only": true },
        { "rule": { "History": { "remembered": 5 } } },
    ]);
    let mut config = realm(json!({
        "policies": [own(11, "on", json!({ "connection": id(2) }), rules), own(12, "on", json!({ "connection": id(3) }), json!([]))],
        "word_lists": { "used": "summer", "for-sites": "winter" },
        "controllers": [{ "connection": id(1), "container": "CN=rules,DC=x", "on_failure": "closed" }],
    }));
    let mut carrying = policy(id(1));
    carrying.scope = vec![UserScope { allowed_ous: vec![dn("OU=A,DC=x")], ..UserScope::empty(id(1)) }];
    config.policies.push(carrying.clone());
    let set = config.rule_set(RealmId(Uuid::nil()), &config.general.passwords.controllers[0]);
    let names = |policy: &published::PublishedPolicy| {
        (policy.name.clone(), policy.rules.iter().map(Rule::name).collect())
    };
    let seen: Vec<(String, Vec<&str>)> = set.policies.iter().map(names).collect();
    assert_eq!(seen, [("P11".to_owned(), vec!["dictionary"]), (carrying.name, vec!["length"])]);
    assert_eq!(
        (set.lists.keys().collect::<Vec<_>>(), set.on_failure),
        (vec![&"used".to_owned()], FailureMode::Closed)
    );
    assert!(
        set.policies[1].scope.includes(|name| name == "OU=A,DC=x")
            && !set.policies[1].scope.includes(|_| false)
    );
}

#[test]
fn each_setting_that_cannot_work_is_named() {
    let rules = [
        json!({ "Required": {} }),
        json!({ "Disallowed": { "tolerated": 1 } }),
        json!({ "Keyboard": { "longest": 1, "layouts": [] } }),
        json!({ "Dictionary": { "words": ["ab"], "lists": ["gone"] } }),
        json!({ "History": { "remembered": 51 } }),
        json!({ "Age": { "least_days": 9, "most_days": 9, "by_length": [{ "length": 15, "days": 9 }] } }),
        json!({ "Age": { "least_days": 1 } }),
    ];
    let config = realm(json!({
        "policies": [own(11, "on", json!({ "connection": id(9) }), rules.map(|rule| json!({ "rule": rule })).into())],
        "word_lists": { "Bad name": "summer", "large": (0..70_000).map(|n| format!("w{n:07}\n")).collect::<String>() },
        "controllers": [{ "connection": id(1), "container": "OU=x,DC=x" }, { "connection": id(2), "container": "CN=r,DC=x" }],
    }));
    let fields: Vec<_> = config
        .problems()
        .into_iter()
        .map(|problem| problem.field.replace("general.passwords.", ""))
        .collect();
    let expected = [
        "policies[0].scope[0].connection",
        "policies[0].rules[0].rule",
        "policies[0].rules[1].rule",
        "policies[0].rules[2].rule.longest",
        "policies[0].rules[2].rule.layouts",
        "policies[0].rules[3].rule.words",
        "policies[0].rules[3].rule.lists",
        "policies[0].rules[4].rule.remembered",
        "policies[0].rules[5].rule.least_days",
        "policies[0].rules[5].rule.by_length[0]",
        "policies[0].rules[6].rule",
        "word_lists",
        "word_lists.Bad name",
        "controllers[0].container",
        "controllers[1].connection",
    ];
    assert_eq!(fields, expected);
}
