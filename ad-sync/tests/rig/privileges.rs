//! Tests on a real domain controller which accounts are protected, and what users may write of their own.

use crate::domain_controller::{BASE, DomainController};
use crate::ldaps::{SERVICE_PASSWORD, open};
use crate::people::{dn, one};
use crate::samba::settings;
use passquorum_domain::ports::Directory;
use std::net::Ipv4Addr;

const EMAIL_ATTRIBUTE_GUID: &str = "bf967961-0de6-11d0-a285-00aa003049e2";
const PUBLIC_INFORMATION: &str = "e48d0154-bcf8-11d1-8702-00c04fb96050";

fn person(name: &str) -> String {
    format!("CN={name},OU=People,{BASE}")
}

#[tokio::test]
async fn a_domain_shows_the_privileges_of_users() {
    let samba = DomainController::start(Ipv4Addr::new(127, 0, 55, 41)).await;
    let directory = open(&settings(&samba, &[&samba.url()]), SERVICE_PASSWORD);
    writable_attributes_are_found_without_a_password(&samba, directory.as_ref()).await;
    a_manager_whom_the_user_can_choose_is_ignored(&samba, directory.as_ref()).await;
    a_distribution_group_counts_the_primary_group(&samba, directory.as_ref()).await;
    membership_protects_without_admin_count(&samba, directory.as_ref()).await;
    samba.stop().await;
}

async fn writable_attributes_are_found_without_a_password(
    samba: &DomainController,
    directory: &dyn Directory,
) {
    for (account, entry) in [
        ("alice", format!("(OA;;WP;{EMAIL_ATTRIBUTE_GUID};;PS)")),
        ("bob", format!("(OA;;WP;{PUBLIC_INFORMATION};;DU)")),
        ("carol", "(A;;WD;;;PS)".to_owned()),
    ] {
        let user = one(directory, account).await.user;
        directory.set_must_change(&user).await.unwrap();
        let may_write =
            async |attribute| directory.may_write_own_attribute(&user, None, attribute).await.unwrap();
        assert!(!may_write("mail").await, "{account}");
        let object = format!("--objectdn={}", person(account));
        let sddl = format!("--sddl={entry}");
        samba.tool("samba-tool", &["dsacl", "set", "-H", &samba.database(), &object, &sddl]).await;
        assert!(may_write("mail").await, "{account}");
        assert_eq!(may_write("sAMAccountName").await, account == "carol");
    }
}

/// By now Alice may write only her address, and Carol may grant herself any right.
async fn a_manager_whom_the_user_can_choose_is_ignored(samba: &DomainController, directory: &dyn Directory) {
    let change = format!("changetype: modify\nreplace: manager\nmanager: {}", person("bob"));
    for (account, expected) in [("alice", Some("bob")), ("carol", None)] {
        samba.modify(&format!("dn: {}\n{change}\n", person(account))).await;
        let manager = directory.read_manager(&one(directory, account).await.user).await.unwrap();
        assert_eq!(manager.map(|manager| manager.account).as_deref(), expected, "{account}");
    }
}

async fn a_distribution_group_counts_the_primary_group(samba: &DomainController, directory: &dyn Directory) {
    let list = person("Newsletter");
    let member = format!("member: CN=Domain Users,CN=Users,{BASE}");
    samba.modify(&format!("dn: {list}\nchangetype: add\nobjectClass: group\ngroupType: 2\n{member}\n")).await;
    let groups = [dn(&list)];
    assert_eq!(
        directory.read_memberships(&one(directory, "alice").await, &groups, &[]).await.unwrap().member_of,
        groups
    );
}

async fn membership_protects_without_admin_count(samba: &DomainController, directory: &dyn Directory) {
    for (group, member) in [
        ("Domain Admins,CN=Users", "bob"),
        ("Domain Admins,CN=Users", "dave"),
        ("Backup Operators,CN=Builtin", "SSPR-Staff"),
    ] {
        let member = person(member);
        samba
            .modify(&format!("dn: CN={group},{BASE}\nchangetype: modify\nadd: member\nmember: {member}\n"))
            .await;
    }
    let change = "changetype: modify\nreplace: primaryGroupID\nprimaryGroupID: 512";
    samba.modify(&format!("dn: {}\n{change}\n", person("dave"))).await;
    for account in ["alice", "bob", "carol", "dave"] {
        assert!(samba.attribute(account, "adminCount").await.is_empty(), "{account}");
        let belonging = directory.read_memberships(&one(directory, account).await, &[], &[]).await.unwrap();
        assert_eq!(belonging.is_protected, account != "alice", "{account}");
    }
}
