//! A setting that names a group or an OU follows a rename only if `RealmConfig::named_objects` lists it.

use crate::workspace::sources;

/// The fields that hold a DN, by file. All are listed, except the search base, the realm's containers and those that are no settings.
const REVIEWED: &[(&str, &str)] = &[
    ("config.rs", "helpdesk"),
    ("config/admin_role.rs", "group"),
    ("config/connected_systems.rs", "excluded_groups"),
    ("config/connection.rs", "base protected_groups"),
    ("config/factors/issuer.rs", "group"),
    ("config/factors/staff.rs", "emergency"),
    ("config/general.rs", "leavers container"),
    ("config/named_objects.rs", "name"),
    ("config/offline.rs", "computers"),
    ("config/passwords.rs", "container"),
    ("policy.rs", "scope"),
    ("policy/enforcement.rs", "except"),
    ("policy/helpdesk.rs", "groups denied"),
    ("policy/password_policy.rs", "ous groups"),
    ("policy/safeguards.rs", "protected_groups deputies"),
    (
        "policy/scope.rs",
        "allowed_groups allowed_ous denied_groups denied_ous member_of not_found unproven former_member_of in_namesake_of lost ids group",
    ),
    ("policy/workflow/factor.rs", "groups"),
];

fn dn_field(line: &str) -> Option<&str> {
    let (name, kind) = line.trim().strip_prefix("pub ")?.split_once(": ")?;
    let holds_dn = ["DistinguishedName", "RoleScope", "UserScope"].iter().any(|dn| kind.contains(dn));
    (holds_dn && !name.contains('(')).then_some(name)
}

#[test]
fn each_setting_with_a_dn_is_reviewed() {
    let mut found = 0;
    for source in sources() {
        let Some(path) = source.path.strip_prefix("domain/src/") else { continue };
        let fields = source.text.lines().filter_map(dn_field).collect::<Vec<_>>().join(" ");
        if !fields.is_empty() && (path.starts_with("config") || path.starts_with("policy")) {
            assert!(
                REVIEWED.contains(&(path, fields.as_str())),
                "{path} has {fields}: list the new field in named_objects(), then here"
            );
            found += 1;
        }
    }
    assert_eq!(found, REVIEWED.len());
}
