//! A policy moves from one realm's tree to another realm.

use super::*;
use crate::host::env::SystemEntropy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_sites_engine::configuration::default_policy;

/// All ids differ between two such realms.
fn realm(number: u128) -> RealmConfig {
    let mut config = config();
    let id = ConnectionId(Uuid::from_u128(number));
    config.connections[0].id = id;
    config.administrators[0].connection = id;
    config.general.organisation = format!("Realm {number}");
    let allowed_ous = vec![DistinguishedName::parse(&format!("OU={number},DC=x")).unwrap()];
    config.policies.push(default_policy::build(
        "Everyone",
        UserScope { allowed_ous, ..UserScope::empty(id) },
        &SystemEntropy,
    ));
    config
}

fn apply(
    from: &RealmConfig,
    to: &RealmConfig,
    part: &str,
    keep: &[String],
) -> Result<RealmConfig, ParseTreeError> {
    let [source, target] = [from, to].map(|config| ConfigTree::from_config(config).unwrap());
    Ok(target.with_parts(&source, &[part.to_owned()], keep)?.parse(to)?.config)
}

#[test]
fn a_policy_moves_by_name_and_nothing_else_changes() {
    let (mut test, production) = (realm(1), realm(2));
    test.policies[0].lockout.threshold = 9;
    let mut expected = production.clone();
    expected.policies[0].lockout.threshold = 9;
    assert_eq!(apply(&test, &production, "policies/everyone/", &["scope".to_owned()]), Ok(expected));
    assert!(apply(&test, &production, "policies/everyone", &["scopes".to_owned()]).is_err());
    for part in ["policies/nobody", "tree.toml", "mail.toml", ""] {
        assert!(apply(&test, &production, part, &[]).is_err(), "{part}");
    }

    test.policies[0].name = "Finance".to_owned();
    let next = apply(&test, &production, "policies/finance", &[]).unwrap();
    assert_eq!(next.policies[0], production.policies[0]);
    assert_eq!(next.policies[1].scope[0].connection, production.connections[0].id);
}

#[test]
fn a_date_needs_no_quotation_marks() {
    let mut config = realm(1);
    config.policies[0].safeguards.registration_until = Some("2027-03-31".to_owned().try_into().unwrap());
    let mut tree = ConfigTree::from_config(&config).unwrap();
    let quoted = tree.parse(&config);
    let text = tree.0.get_mut("policies/everyone/policy.toml").unwrap();
    assert!(text.contains("\"2027-03-31\""));
    *text = text.replace("\"2027-03-31\"", "2027-03-31");
    assert_eq!(tree.parse(&config), quoted);
}
