//! Names and aliases in a realm with two directories.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::{Browser, STEP, start};
use crate::fakes::{SECOND, World, config, policy};
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites_engine::users;
use serde_json::json;
use std::collections::BTreeSet;
use uuid::Uuid;

/// EXAMPLE allows five attempts. OTHER has this base, and a policy that allows eight.
fn two_connections(world: &World, base: &str) -> RealmConfig {
    let mut config = config();
    let second = DomainConnection { id: SECOND, alias: "OTHER".into(), ..config.connections[0].clone() };
    config.connections.push(second);
    for (connection, base) in config.connections.iter_mut().zip(["DC=example,DC=com", base]) {
        let password =
            world.vault.seal(KeyPurpose::ServiceAccount, connection.id.0.as_bytes(), b"Svc-0ld-Secret");
        let settings = json!({
            "servers": ["ldaps://dc1.example.com"], "base": base, "authorities": "-----BEGIN CERTIFICATE-----",
            "bind_name": "svc", "bind_password": password.unwrap(),
        });
        connection.endpoint = DirectoryEndpoint::Ldaps(serde_json::from_value(settings).unwrap());
    }
    let mut other = policy();
    other.id = PolicyId(Uuid::from_u128(0xb1));
    other.name = "Other".into();
    other.scope[0].connection = SECOND;
    other.lockout.threshold = 8;
    for (number, workflow) in (0x300_u128..).zip(&mut other.workflows) {
        workflow.id = WorkflowId(Uuid::from_u128(number));
    }
    config.policies.push(other);
    config
}

#[tokio::test]
async fn attempts_left_in_two_directories_do_not_reveal_a_user() {
    let world = World::new();
    world.consensus.configure(ConfigChange::Replace(Box::new(two_connections(&world, "DC=other,DC=com"))));
    for account in ["alice", "zelda", "yuri", "xavier"] {
        for (spelling, left) in [
            ("EXAMPLE\\*", 4),
            ("OTHER\\*", 7),
            ("*@example.com", 3),
            ("other.com\\*", 6),
            ("*@other.com", 5),
            ("HeadOffice\\*", 2),
        ] {
            let name = spelling.replace('*', account);
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "register", &name).await;
            let page = browser.post(STEP, &[("password", "Wrong-Pass-1")]).await;
            assert!(page.html.contains(&format!("{left} attempts left")), "{name}: {}", page.html);
        }
    }
}

#[test]
fn a_bare_unknown_name_shares_counters_as_some_user_would() {
    let world = World::new();
    for (base, expected) in [
        ("DC=other,DC=com", vec![[false, true], [true, false]]),
        ("OU=Lab,DC=example,DC=com", vec![[true, false], [true, true]]),
        ("DC=example,DC=com", vec![[true, true]]),
    ] {
        let config = two_connections(&world, base);
        let key = |name: &str| {
            users::decoy_subject(&world.ports(), &config, &LoginName::parse(name).unwrap()).unwrap()
        };
        let pattern = |account: String| {
            ["EXAMPLE", "OTHER"].map(|alias| key(&format!("{alias}\\{account}")) == key(&account))
        };
        let patterns: BTreeSet<_> = (0..32).map(|number| format!("name{number}")).map(pattern).collect();
        assert_eq!(Vec::from_iter(patterns), expected, "{base}");
    }
}

#[test]
fn lookalike_aliases_are_refused_unless_stored_and_then_stay_apart() {
    let config = two_connections(&World::new(), "DC=other,DC=com");
    for alias in ["EXAMPLE ", " EXAMPLE", "EXAMPLE\u{200b}"] {
        let renamed = DomainConnection { alias: alias.into(), ..config.connections[1].clone() };
        let change = ConfigChange::PutConnection(Box::new(renamed));
        assert_eq!(config.new_unusable_problems(&change)[0].field, "connections[1].alias");
        let stored = config.with_change(change.clone()).unwrap();
        assert!(stored.new_unusable_problems(&change).is_empty());
        for connection in &stored.connections {
            let name = LoginName::parse(&stored.logon_name(connection.id, "alice")).unwrap();
            assert_eq!(stored.resolve_domain(name.domain().unwrap()), [connection], "{alias:?}");
        }
    }
}

#[tokio::test]
async fn extra_blanks_share_the_counter_of_real_and_unknown_names() {
    let world = World::new();
    world.consensus.configure(ConfigChange::Replace(Box::new(two_connections(&world, "DC=other,DC=com"))));
    world.directory.edit("alice", |user| user.record.account = "alice lee".into());
    for account in ["alice", "zelda"] {
        for (spelling, left) in
            [("EXAMPLE\\* lee", 4), ("EXAMPLE \\ *  lee", 3), ("*\u{a0}lee @ example.com", 2)]
        {
            let name = spelling.replace('*', account);
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "register", &name).await;
            let page = browser.post(STEP, &[("password", "Wrong-Pass-1")]).await;
            assert!(page.html.contains(&format!("{left} attempts left")), "{name}: {}", page.html);
        }
    }
}

#[tokio::test]
async fn an_account_with_repeated_blanks_is_found() {
    let world = World::new();
    world.directory.edit("alice", |user| user.record.account = "alice  lee".into());
    let name = LoginName::parse("alice  lee").unwrap();
    let found = users::find_near(&world.ports(), &config(), &name, None).await.unwrap();
    assert!(matches!(found, users::UserMatch::One(_)));
}

#[test]
fn extra_blanks_do_not_change_a_decoy_address() {
    let world = World::new();
    let ports = world.ports();
    let config = config();
    let sender = "reset@example.com".parse().unwrap();
    for account in ["zelda", "yuri", "xavier"] {
        let subject = users::decoy_subject(&ports, &config, &LoginName::parse(account).unwrap()).unwrap();
        let mask = |typed: &str| {
            users::decoy::masked_address(&ports, &config, subject, None, typed, &sender).unwrap()
        };
        assert_eq!(mask(&format!("EXAMPLE\\ {account}")), mask(account));
    }
}
