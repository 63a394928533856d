//! The form of roles.

use super::fixtures::{group, posted};
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites::admin::form::review::comparison::compare_configs;
use passquorum_sites::admin::policy::policy_form;
use passquorum_sites::admin::roles::{read_administrators, sections};
use uuid::Uuid;

#[test]
fn the_review_names_only_the_roles_whose_groups_change() {
    let mut current = RealmConfig::empty();
    current.administrators = vec![group("All", AdminRole::Full), group("Audit", AdminRole::ReadOnly)];
    let mut next = current.clone();
    next.administrators = vec![group("All", AdminRole::Full), group("Audit", AdminRole::Auditor)];
    let objects = compare_configs(&current, &next);
    let rows = objects.iter().flat_map(|object| &object.rows);
    let rows: Vec<_> =
        rows.map(|row| (row.label.as_str(), row.before.as_deref(), row.after.as_deref())).collect();
    assert_eq!(rows, [("Read-only", Some("CN=Audit,DC=x"), None), ("Auditors", None, Some("CN=Audit,DC=x"))]);
}

#[test]
fn a_form_that_is_sent_back_untouched_changes_no_role_whatever_an_import_gave() {
    let policy = |number| PolicyId(Uuid::from_u128(number));
    let mut config = RealmConfig::empty();
    config.connections.push(DomainConnection {
        id: ConnectionId(Uuid::nil()),
        alias: "X".into(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    });
    for number in [1, 2] {
        let mut blank = policy_form::new_policy(policy(number), Uuid::nil);
        blank.name = format!("P{number}");
        config.policies.push(blank);
    }
    config.administrators = vec![
        group("Both", AdminRole::PolicyAdministrator([policy(2)].into())),
        group("Both", AdminRole::Auditor),
        group("All", AdminRole::Full),
        group("Both", AdminRole::PolicyAdministrator([policy(1)].into())),
    ];
    let mut fields = posted(&sections(&config));
    assert_eq!(read_administrators(&mut fields, &config), config.administrators);
    let mut changed = config.clone();
    changed.administrators.remove(1);
    let both = AdminRole::PolicyAdministrator([policy(1), policy(2)].into());
    assert_eq!(
        read_administrators(&mut posted(&sections(&changed)), &config),
        [group("All", AdminRole::Full), group("Both", both)]
    );
}
