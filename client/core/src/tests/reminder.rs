//! Whether a user must register, and when the reminder is due.

use super::{ACCOUNT, DOMAIN, Memory};
use crate::reminder::{RegistrationStatus, read_registration};
use crate::settings::ClientSettings;
use serde_json::{Value, json};
use std::time::Duration;

const SYSTEM: &str = "CN=System,DC=corp,DC=example";
const STAFF: &str = "OU=Staff,DC=corp,DC=example";
const ALICE: &str = r"CN=Doe\, Alice,OU=Staff,DC=corp,DC=example";
const TEAM: &str = "CN=Team (EU),DC=corp,DC=example";
const ALL: &str = "CN=All,DC=corp,DC=example";
const PRIMARY: &str = "CN=Domain Users,DC=corp,DC=example";

fn mirror(directory: &mut Memory, parent: &str, realm: &str, scope: &Value) {
    let mut served = json!({"allowed_groups": [], "allowed_ous": [], "denied_groups": [], "denied_ous": [],
        "profile_attributes": ["comment", "info"]});
    served.as_object_mut().unwrap().extend(scope.as_object().unwrap().clone());
    let document =
        json!({"realm": realm, "policies": [{"scope": [served], "requirements": "0123456789abcdef"}]});
    let dn = format!("CN=_QPMStorageContainer,{parent}");
    directory.set(&dn, "objectClass", &["serviceConnectionPoint"]);
    directory.set(&dn, "cn", &["_QPMStorageContainer"]);
    let values = passquorum_text::chunks::split(document.to_string().as_bytes(), 1).unwrap();
    directory.set(&dn, "serviceBindingInformation", &values);
}

fn domain() -> Memory {
    let mut directory = Memory::new();
    directory.set(SYSTEM, "objectClass", &["container"]);
    directory.set(STAFF, "objectClass", &["organizationalUnit"]);
    for (attribute, value) in [
        ("sAMAccountType", "805306368"),
        ("sAMAccountName", "alice"),
        ("userPrincipalName", "a.doe@example.com"),
        ("objectSid", "sid-\x50\x04\0\0"),
        ("primaryGroupID", "513"),
        ("memberOf", TEAM),
    ] {
        directory.set(ALICE, attribute, &[value]);
    }
    directory.set(TEAM, "memberOf", &[ALL]);
    directory.set(ALL, "objectClass", &["group"]);
    directory.set(PRIMARY, "objectSid", &["sid-\x01\x02\0\0"]);
    directory
}

fn served() -> Memory {
    let mut directory = domain();
    mirror(&mut directory, SYSTEM, "r", &json!({"allowed_ous": [STAFF]}));
    directory
}

fn of_alice(directory: &mut Memory) -> RegistrationStatus {
    read_registration(directory, "alice", None).unwrap()
}

#[test]
fn the_digest_beside_the_profile_decides() {
    let mut directory = served();
    assert_eq!(of_alice(&mut directory), RegistrationStatus::MustRegister);
    directory.set(ALICE, "info", &["pq2:0123456789abcdef:AP8="]);
    assert_eq!(of_alice(&mut directory), RegistrationStatus::UpToDate, "by the former attribute");
    directory.set(ALICE, "comment", &["pq2:0000000000000000:AP8="]);
    assert_eq!(of_alice(&mut directory), RegistrationStatus::MustUpdate);
    for unknown in ["pq1:AP8=", "a note"] {
        directory.set(ALICE, "comment", &[unknown]);
        assert!(matches!(of_alice(&mut directory), RegistrationStatus::Unknown(_)), "{unknown}");
    }
}

#[test]
fn a_user_is_found_by_each_form_of_the_name_and_by_no_pattern() {
    let mut directory = served();
    for name in ["ALICE", r"CORP\alice", "alice@corp.example", "a.doe@example.com"] {
        assert_eq!(
            read_registration(&mut directory, name, None),
            Ok(RegistrationStatus::MustRegister),
            "{name}"
        );
    }
    for name in ["", "*", "alice@other.example", "x)(sAMAccountName=alice", "@", "\\"] {
        assert!(
            matches!(read_registration(&mut directory, name, None), Ok(RegistrationStatus::Unknown(_))),
            "{name}"
        );
    }
}

#[test]
fn groups_and_ous_allow_and_deny_as_at_the_realm() {
    let is_served = |directory: &mut Memory, scope| {
        mirror(directory, SYSTEM, "r", &scope);
        of_alice(directory) != RegistrationStatus::NotServed
    };
    let other = "CN=Other,DC=corp,DC=example";
    let mut directory = domain();
    directory.set(other, "objectClass", &["group"]);
    for (scope, expected) in [
        (json!({}), false),
        (json!({"allowed_groups": [other]}), false),
        (json!({"allowed_groups": [other, ALL]}), true),
        (json!({"allowed_groups": [PRIMARY]}), true),
        (json!({"allowed_ous": [STAFF.to_lowercase()], "denied_groups": [other]}), true),
        (json!({"allowed_ous": [STAFF], "denied_groups": [TEAM]}), false),
        (json!({"allowed_groups": [TEAM], "denied_ous": [STAFF]}), false),
        (json!({"allowed_ous": [STAFF], "denied_groups": [format!("CN=Gone,{DOMAIN}")]}), false),
        (json!({"allowed_ous": [STAFF], "denied_ous": ["OU=Gone, dc=corp; DC = example"]}), false),
        (json!({"allowed_ous": [STAFF], "denied_groups": ["CN=Far,DC=other"]}), true),
    ] {
        assert_eq!(is_served(&mut directory, scope.clone()), expected, "{scope}");
    }
    directory.set(PRIMARY, "memberOf", &[other]);
    assert!(is_served(&mut directory, json!({"allowed_groups": [other]})), "through the primary group");
    directory.set(ALICE, "memberOf", &[""; 0]);
    directory.set(TEAM, "member", &[ALICE]);
    assert!(is_served(&mut directory, json!({"allowed_groups": [TEAM]})), "where memberOf is hidden");
}

#[test]
fn a_mirror_below_an_account_or_of_another_realm_is_ignored() {
    let mut directory = domain();
    let everybody = json!({"allowed_ous": [STAFF]});
    let deeper = format!("CN=x,{ACCOUNT}");
    directory.set("CN=Computers,DC=corp,DC=example", "objectClass", &["container"]);
    directory.set(&deeper, "objectClass", &["serviceConnectionPoint"]);
    mirror(&mut directory, ACCOUNT, "r", &everybody);
    mirror(&mut directory, &deeper, "r", &everybody);
    assert!(matches!(of_alice(&mut directory), RegistrationStatus::Unknown(_)), "the account is hidden");
    directory.set(ACCOUNT, "objectClass", &["user", "computer"]);
    assert!(matches!(of_alice(&mut directory), RegistrationStatus::Unknown(_)));
    mirror(&mut directory, DOMAIN, "s", &everybody);
    mirror(&mut directory, SYSTEM, "r", &json!({}));
    assert_eq!(read_registration(&mut directory, "alice", Some("R")), Ok(RegistrationStatus::NotServed));
    assert_eq!(read_registration(&mut directory, "alice", Some("s")), Ok(RegistrationStatus::MustRegister));
}

#[test]
fn the_settings_give_the_interval_of_reminders() {
    let interval = |settings| ClientSettings::parse(settings).unwrap().reminders;
    assert_eq!(interval(""), Some(Duration::from_mins(5)));
    assert_eq!(interval("ToastRecurrenceMinutes = 60"), Some(Duration::from_hours(1)));
    assert_eq!(interval("ToastEnabled = false\nToastRecurrenceMinutes = 60"), None);
}
