//! The form for the scope of leavers.

use super::fixtures::posted;
use passquorum_domain::config::{ConfigProblem, DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites::admin::general::leavers_form::{locate_problem, read_scopes, sections};
use uuid::Uuid;

#[test]
fn an_untouched_form_changes_nothing_and_each_problem_finds_its_input() {
    let mut config = RealmConfig::empty();
    for number in 1..=2 {
        config.connections.push(DomainConnection {
            id: ConnectionId(Uuid::from_u128(number)),
            alias: format!("D{number}"),
            endpoint: DirectoryEndpoint::Embedded,
            profile_attribute: "comment".into(),
            former_profile_attribute: None,
        });
    }
    let ou = DistinguishedName::parse("OU=Left,DC=x").unwrap();
    let second = config.connections[1].id;
    config.general.leavers = vec![UserScope { allowed_ous: vec![ou], ..UserScope::empty(second) }];
    let sections: Vec<_> = sections(&config).collect();
    assert_eq!(read_scopes(&mut posted(&sections), &config), config.general.leavers);
    let inputs: Vec<&str> = sections[1].inputs.iter().map(|input| input.name.as_str()).collect();
    for field in ["general.leavers[0].allowed_ous[0]", "general.leavers[0].denied_groups"] {
        let problem = ConfigProblem { field: field.into(), message: String::new() };
        let found = locate_problem(problem, &config.general.leavers).field;
        assert!(inputs.contains(&found.as_str()), "{found}");
    }
    let other = ConfigProblem { field: "general.session".into(), message: String::new() };
    assert_eq!(locate_problem(other, &config.general.leavers).field, "general.session");
}
