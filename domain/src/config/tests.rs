//! Tests of configuration validation.

use super::*;
use crate::directory::{AdSite, DistinguishedName};
use crate::types::blob::Blob;
use crate::types::sealed::Sealed;

fn connection(servers: &[&str]) -> DomainConnection {
    DomainConnection {
        id: ConnectionId(uuid::Uuid::nil()),
        alias: "CORP".to_owned(),
        endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
            servers: servers.iter().map(|&server| server.to_owned()).collect(),
            base: DistinguishedName::parse("DC=corp").unwrap(),
            authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
            bind_name: "svc".to_owned(),
            bind_password: Sealed(Blob::from(Vec::new())),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        }),
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    }
}

#[test]
fn a_second_connection_for_the_same_users_is_named_and_one_that_was_there_is_let_be() {
    let named = |id: u128, alias: &str, base: &str| {
        let mut connection = connection(&["ldaps://dc1"]);
        (connection.id, connection.alias) = (ConnectionId(uuid::Uuid::from_u128(id)), alias.to_owned());
        if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint {
            ldaps.base = DistinguishedName::parse(base).unwrap();
        }
        ConfigChange::PutConnection(Box::new(connection))
    };
    let one = RealmConfig::empty().with_change(named(1, "ONE", "DC=corp,DC=example")).unwrap();
    assert_eq!(one.duplicate_connection_problems(&named(1, "SAME", "DC=corp,DC=example")), Vec::new());
    assert_eq!(
        one.duplicate_connection_problems(&named(2, "PART", "OU=Part,DC=corp,DC=example")),
        Vec::new()
    );
    let second = named(2, "TWO", "dc=corp,dc=EXAMPLE");
    let problems = one.duplicate_connection_problems(&second);
    assert_eq!(problems[0].field, "connections[1].base");
    assert!(problems[0].message.contains("ONE reaches the same users"), "{problems:?}");
    let two = one.with_change(second.clone()).unwrap();
    assert_eq!(two.duplicate_connection_problems(&named(2, "OTHER NAME", "DC=corp,DC=example")), Vec::new());
    assert_eq!(two.duplicate_connection_problems(&named(3, "THREE", "DC=corp,DC=example")).len(), 1);

    assert_eq!(one.duplicate_connection_problems(&second).len(), 1, "it asks the same as the same account");
    for edit in [
        |ldaps: &mut LdapsSettings| ldaps.bind_name = "other".into(),
        |ldaps: &mut LdapsSettings| ldaps.servers.push("ldaps://dc2".into()),
    ] {
        let mut third = second.clone();
        let ConfigChange::PutConnection(connection) = &mut third else { panic!() };
        let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint else { panic!() };
        edit(ldaps);
        assert_eq!(one.duplicate_connection_problems(&third), Vec::new());
    }
}

#[test]
fn a_server_is_a_keyword_or_has_a_known_scheme() {
    let empty = RealmConfig::empty();
    let servers = ["default", "dns://corp.example/Berlin", "dns://corp.example/New York/"];
    empty.with_change(ConfigChange::PutConnection(Box::new(connection(&servers)))).unwrap();
    let refused = empty.with_change(ConfigChange::PutConnection(Box::new(connection(&["dc1"]))));
    assert_eq!(refused.unwrap_err()[0].field, "connections[0].servers[0]");
}

#[test]
fn sites_to_push_to_need_a_base_that_tells_the_domain() {
    let pushing = |sites: &[&str], base: &str| {
        let mut connection = connection(&["ldaps://dc1"]);
        if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint {
            ldaps.base = DistinguishedName::parse(base).unwrap();
            ldaps.push_sites = sites.iter().map(|site| AdSite::parse(site).unwrap()).collect();
        }
        ConfigChange::PutConnection(Box::new(connection))
    };
    let empty = RealmConfig::empty();
    let two = pushing(&["Bonn", "Zürich"], "OU=People,DC=corp");
    assert!(empty.with_change(two).is_ok());
    let refused = |change| empty.with_change(change).unwrap_err()[0].field.clone();
    assert_eq!(refused(pushing(&["Bonn"], "O=corp")), "connections[0].push_sites");
    assert_eq!(refused(pushing(&["Bonn", "Berlin", "BONN"], "DC=corp")), "connections[0].push_sites[2]");
    let many: Vec<_> = (0..17).map(|number| format!("site{number}")).collect();
    let many: Vec<_> = many.iter().map(String::as_str).collect();
    assert_eq!(refused(pushing(&many, "DC=corp")), "connections[0].push_sites");
}

#[test]
fn implicit_server_entries_must_identify_a_controller() {
    let put = |servers: &[&str], base: &str| {
        let mut connection = connection(servers);
        if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint {
            ldaps.base = DistinguishedName::parse(base).unwrap();
        }
        let problems = RealmConfig::empty().with_change(ConfigChange::PutConnection(Box::new(connection)));
        problems.map(|_| Vec::new()).unwrap_or_else(|problems| problems)
    };
    assert_eq!(put(&["client", "default"], "OU=People,DC=corp"), Vec::new());
    assert_eq!(put(&["default"], "O=corp")[0].field, "connections[0].servers[0]");
    assert_eq!(put(&["client"], "DC=corp")[0].field, "connections[0].servers");
}
