//! Connections to directories that are not Active Directory, and their delegation scripts.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::fakes::{CONNECTION, SECOND, World, config};
use crate::staff::{administrator, fields_of, send, set};
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName, LoginName};
use passquorum_sites_engine::configuration::delegation::ServerDelegation;
use passquorum_sites_engine::configuration::{directory_names, unproven_roles};
use passquorum_sites_engine::users::{self, UserMatch};

/// Adds a 389 server for passwords only on the Admin site.
async fn add_connection(world: &World) -> DomainConnection {
    let mut browser = administrator(world).await;
    let mut fields = fields_of(&browser.get("/admin/connections/new").await);
    for (name, value) in [
        ("alias", "LINUX"),
        ("kind", "389"),
        ("passwords_only", "on"),
        ("protected_groups", "cn=wheel,dc=example,dc=com"),
        ("servers", "ldap://ds.example.com"),
        ("base", "DC=example,DC=com"),
        ("authorities", include_str!("authorities/one.pem")),
        ("bind_name", "uid=svc,dc=example,dc=com"),
        ("bind_password", "planted-secret"),
    ] {
        set(&mut fields, name, value);
    }
    let page = send(&mut browser, &format!("/admin/connections/{SECOND}"), &fields).await;
    let saved = world.consensus.state().config().unwrap().connection(SECOND).cloned();
    assert!(saved.is_some(), "{}", page.html);
    saved.unwrap()
}

#[tokio::test]
async fn the_form_saves_the_kind_with_its_profile_attribute() {
    let world = World::new();
    let saved = add_connection(&world).await;
    assert_eq!((saved.kind(), saved.profile_attribute.as_str()), (DirectoryKind::Ds389, "carLicense"));
    let mut browser = administrator(&world).await;
    assert!(browser.get("/admin/connections").await.html.contains("389 Directory Server, passwords only"));
    assert!(!browser.get("/admin/roles").await.html.contains("Groups in LINUX"));
}

#[tokio::test]
async fn a_connection_for_passwords_only_finds_no_user() {
    let world = World::new();
    let saved = add_connection(&world).await;
    for (passwords_only, name) in [(true, "alice"), (true, "LINUX\\alice"), (false, "alice")] {
        let mut ldaps = saved.ldaps().unwrap().clone();
        ldaps.passwords_only = passwords_only;
        let only =
            DomainConnection { id: CONNECTION, endpoint: DirectoryEndpoint::Ldaps(ldaps), ..saved.clone() };
        let config = RealmConfig { connections: vec![only], ..config() };
        let found = users::find(&world.ports(), &config, &LoginName::parse(name).unwrap()).await.unwrap();
        assert_eq!(matches!(found, UserMatch::NotFound), passwords_only, "{name}");
    }
}

#[tokio::test]
async fn a_missing_protected_group_is_reported() {
    let world = World::new();
    let saved = DomainConnection { id: CONNECTION, ..add_connection(&world).await };
    let config = RealmConfig { connections: vec![saved.clone()], ..config() };
    world.directory.lose("cn=wheel,dc=example,dc=com");
    let warnings = directory_names::describe_missing(&world.ports(), &config, &saved, None).await.concat();
    assert!(warnings.contains("LINUX has no group cn=wheel"), "{warnings}");
}

#[tokio::test]
async fn unproven_members_of_a_role_are_named() {
    let world = World::new();
    let saved = DomainConnection { id: CONNECTION, ..add_connection(&world).await };
    let groups = unproven_roles::groups_to_check(world.consensus.state().config().unwrap(), &saved);
    assert!(unproven_roles::list_notices(&*world.directory, &groups).await.is_empty());
    world.directory.unproven_groups.lock().unwrap().clone_from(&groups);
    let notices = unproven_roles::list_notices(&*world.directory, &groups).await.concat();
    let administrator = world.directory.user("root").record.dn;
    assert!(notices.contains(&format!("{administrator} gets no role")), "{notices}");
}

fn delegation(account: &str, ou: &str) -> Result<ServerDelegation, String> {
    let ous = ["ou=People,o=x", ou].map(|ou| DistinguishedName::parse(ou).unwrap());
    ServerDelegation::new(account, &ous, "carLicense")
}

#[test]
fn each_kind_gets_its_own_script_with_the_names_quoted() {
    let rights = delegation("uid=svc,o=x", "ou=O'Brien $(100%),o=x").unwrap();
    let variables = "set -eu\naccount='uid=svc,o=x'\nattribute='carLicense'\nous='ou=People,o=x\nou=O'\\''Brien $(100%),o=x'\n";
    for (script, rule) in [(rights.openldap_script(), "olcAccess"), (rights.ds389_script(), "add: aci")] {
        assert!(
            script.starts_with("#!/bin/sh\n") && script.contains(variables) && script.contains(rule),
            "{script}"
        );
    }
    let line = r#"dsacls "\\%~1\ou=O'Brien $(100%%),o=x" /I:S /G "uid=svc,o=x:CA;Reset Password;user""#;
    assert!(rights.ad_lds_script().unwrap().contains(line));
}

#[test]
fn a_name_that_would_change_an_access_rule_is_refused() {
    for (account, ou, why) in [
        ("svc", "ou=a", "by its DN"),
        ("uid=svc\" by * write", "ou=a", "quotation mark"),
        ("uid=svc", "ou=a\\,b", "backslash"),
        ("uid=*,o=x", "ou=a", "pattern"),
    ] {
        assert!(delegation(account, ou).err().unwrap().contains(why), "{account} {ou}");
    }
}
