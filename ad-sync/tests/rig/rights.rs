//! Tests the check of rights and the delegation script. An account starts without rights, the report names the missing
//! ones, the script grants them, and the conformance suite passes. `passquorum directory delegate` writes the same
//! script, which a test of the node compares.

use crate::domain_controller::{BASE, DOMAIN, DomainController};
use crate::ldaps::{names, open};
use crate::people::{CONNECTION, Layout, dn, fixture, one};
use crate::samba::settings;
use crate::untidy::a_hardened_domain_conforms;
use passquorum_ad_sync::{ProfileAttributes, ldaps};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::UserRef;
use passquorum_domain::directory::{AdSite, LoginName};
use passquorum_domain::ports::{AccessRight, ResetOptions};
use passquorum_domain::ports::{Directory, RightStatus, RightsQuery, RightsReport};
use passquorum_domain::types::ids::RealmId;
use std::net::Ipv4Addr;
use std::sync::Arc;

const ACCOUNT: &str = "svc-fresh";
const PASSWORD: &str = "Fresh-Passw0rd-1";
const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/rig/delegation.sh");
const REALM: RealmId = RealmId(uuid::Uuid::from_u128(7));
/// A name with characters that are special in a shell.
const ODD: &str = "OU=O'Brien & $(Sons)";

fn bound_as(samba: &DomainController, account: &str, password: &str) -> Arc<dyn Directory> {
    let settings =
        LdapsSettings { bind_name: format!("{account}@{DOMAIN}"), ..settings(samba, &[&samba.url()]) };
    open(&settings, password)
}

/// The same account on a connection that pushes changes to a site.
fn pushing(samba: &DomainController) -> Arc<dyn Directory> {
    let site = AdSite::parse("Default-First-Site-Name").unwrap();
    let settings = LdapsSettings {
        bind_name: format!("{ACCOUNT}@{DOMAIN}"),
        push_sites: vec![site],
        ..settings(samba, &[&samba.url()])
    };
    open(&settings, PASSWORD)
}

fn rights_query() -> RightsQuery {
    RightsQuery {
        user_containers: vec![dn(&format!("OU=People,{BASE}")), dn(&format!("{ODD},{BASE}"))],
        users: vec![LoginName::parse("alice").unwrap()],
        containers: vec![dn(&format!("OU=Svc,{BASE}"))],
        mirror: Some(dn(&format!("CN=_QPMStorageContainer,OU=Svc,{BASE}"))),
        attributes: vec!["company".to_owned(), "notInTheSchema".to_owned()],
        profile_size: 1_600,
        realm: Some(REALM),
    }
}

async fn report(directory: &dyn Directory) -> RightsReport {
    directory.check_rights(&rights_query()).await.unwrap().unwrap()
}

fn with(report: &RightsReport, status: RightStatus) -> Vec<String> {
    let checks = report.checks.iter().filter(|check| check.status == status);
    checks.map(|check| format!("{}: {}", check.right, check.object)).collect()
}

/// An account that may read the container but not list its content sees no policy.
async fn policies_that_the_account_may_not_list_are_reported(samba: &DomainController) {
    let database = samba.database();
    samba.tool("samba-tool", &["user", "create", "svc-half", PASSWORD, "-H", &database]).await;
    let found = samba.tool("ldbsearch", &["-H", &database, "(sAMAccountName=svc-half)", "objectSid"]).await;
    let sid = found.lines().find_map(|line| line.strip_prefix("objectSid: ")).unwrap();
    let container = format!("--objectdn=CN=Password Settings Container,CN=System,{BASE}");
    let sddl = format!("--sddl=(A;;RPRC;;;{sid})");
    samba.tool("samba-tool", &["dsacl", "set", "-H", &database, &container, &sddl]).await;
    let seen = report(bound_as(samba, "svc-half", PASSWORD).as_ref()).await;
    let right = "read the fine-grained password policies";
    assert!(
        with(&seen, RightStatus::Missing).iter().any(|check| check.starts_with(right)),
        "{:?}",
        seen.checks
    );
}

async fn a_short_attribute_and_the_global_catalog_are_reported(samba: &DomainController) {
    let catalog = LdapsSettings {
        bind_name: format!("{ACCOUNT}@{DOMAIN}"),
        ..settings(samba, &[&format!("{}:3269", samba.url())])
    };
    let small = ProfileAttributes::new("info", None);
    let seen = ldaps::open(CONNECTION, &catalog, names(), PASSWORD.into(), small).unwrap();
    let missing = with(&report(seen.as_ref()).await, RightStatus::Missing);
    for right in ["change users through the port that is named", "keep a profile in info"] {
        assert!(missing.contains(&format!("{right}: {BASE}")), "{missing:?}");
    }
}

async fn missing_rights(directory: &dyn Directory, user: &UserRef) -> Vec<AccessRight> {
    directory.missing_rights(std::slice::from_ref(user)).await.unwrap().remove(&user.guid).unwrap()
}

async fn may_reset(directory: &dyn Directory, user: &UserRef) -> bool {
    !missing_rights(directory, user).await.contains(&AccessRight::ResetPassword)
}

/// The right is never granted for one user, and denied for the other.
async fn writable_attributes_do_not_imply_a_reset(samba: &DomainController, directory: &dyn Directory) {
    let database = samba.database();
    let allow_pwd_last_set = "--sddl=(OA;;RPWP;bf967a0a-0de6-11d0-a285-00aa003049e2;;AU)";
    let deny_reset = "--sddl=(OD;;CR;00299570-246d-11d0-a768-00aa006e0529;;AU)";
    for (name, unit, sddl) in [("ungranted", "Outside", allow_pwd_last_set), ("denied", "People", deny_reset)]
    {
        let entry = format!("CN={name},OU={unit},{BASE}");
        samba
            .modify(&format!("dn: {entry}\nchangetype: add\nobjectClass: user\nsAMAccountName: {name}\n"))
            .await;
        let user = one(directory, name).await.user;
        assert_eq!(may_reset(directory, &user).await, unit == "People", "{name}");
        let object = format!("--objectdn={entry}");
        samba.tool("samba-tool", &["dsacl", "set", "-H", &database, &object, sddl]).await;
        assert!(!may_reset(directory, &user).await, "{name}");
    }
}

#[tokio::test]
async fn the_script_grants_what_was_missing_and_no_more() {
    let samba = DomainController::start(Ipv4Addr::new(127, 0, 0, 95)).await;
    let database = samba.database();
    samba.tool("samba-tool", &["user", "create", ACCOUNT, PASSWORD, "-H", &database]).await;
    samba.modify(&format!("dn: {ODD},{BASE}\nchangetype: add\nobjectClass: organizationalUnit\n")).await;
    let odd_user =
        format!("dn: CN=olga,{ODD},{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: olga\n");
    samba.modify(&odd_user).await;
    let own = format!("passquorum-{}-1", REALM.0);
    for name in [own.as_str(), "foreign"] {
        let point =
            format!("dn: CN={name},OU=Svc,{BASE}\nchangetype: add\nobjectClass: serviceConnectionPoint\n");
        samba.modify(&point).await;
    }
    let directory = bound_as(&samba, ACCOUNT, PASSWORD);

    let before = report(pushing(&samba).as_ref()).await;
    let people = format!("OU=People,{BASE}");
    let odd = format!("{ODD},{BASE}");
    let mut missing = Vec::new();
    for target in [&people, &odd, &format!("CN=alice,{people}")] {
        missing.push(format!("reset passwords of users: {target}"));
        for attribute in ["lockoutTime", "pwdLastSet", "userAccountControl", "comment"] {
            missing.push(format!("write {attribute} of users: {target}"));
        }
    }
    missing.extend([
        format!("read the fine-grained password policies: CN=Password Settings Container,CN=System,{BASE}"),
        format!("make service connection points: OU=Svc,{BASE}"),
        format!("write the realm's service connection points: OU=Svc,{BASE}"),
        format!("remove service connection points: OU=Svc,{BASE}"),
        format!("write the mirror: CN=_QPMStorageContainer,OU=Svc,{BASE}"),
        format!("push changes to other domain controllers: {BASE}"),
    ]);
    assert_eq!(with(&before, RightStatus::Missing), missing);
    let unseen = |report: &RightsReport| match report.warnings.as_slice() {
        [only] => only.starts_with(&format!("CN=_QPMStorageContainer,OU=Svc,{BASE} does not exist, or")),
        _ => false,
    };
    assert!(unseen(&before), "{:?}", before.warnings);
    missing.pop();
    let not_pushing = report(directory.as_ref()).await;
    assert_eq!(
        with(&not_pushing, RightStatus::Missing),
        missing,
        "only a connection that pushes needs the right to push"
    );
    policies_that_the_account_may_not_list_are_reported(&samba).await;

    let user = one(directory.as_ref(), "alice").await.user;
    assert_eq!(missing_rights(&*directory, &user).await, ResetOptions::ALL.rights());
    samba.run_script(SCRIPT).await;
    assert_eq!(missing_rights(&*directory, &user).await, []);
    let after = report(pushing(&samba).as_ref()).await;
    assert!(after.is_complete(), "{:?}", after.checks);
    assert!(unseen(&after) && after.protected.is_empty(), "{after:?}");
    a_short_attribute_and_the_global_catalog_are_reported(&samba).await;
    // In an OU without a delegation the account has none of the rights.
    let outside =
        RightsQuery { user_containers: vec![dn(&format!("OU=Outside,{BASE}"))], ..RightsQuery::default() };
    let outside = directory.check_rights(&outside).await.unwrap().unwrap();
    assert_eq!(with(&outside, RightStatus::Missing).len(), 5, "{outside:?}");

    let nowhere =
        RightsQuery { user_containers: vec![dn(&format!("OU=Nobody,{BASE}"))], ..RightsQuery::default() };
    let nowhere = directory.check_rights(&nowhere).await.unwrap().unwrap();
    assert!(
        !nowhere.is_complete() && nowhere.warnings.len() == 1,
        "without a user the report is not complete: {nowhere:?}"
    );

    let layout = Layout {
        email_domain: DOMAIN,
        base: BASE,
        groups: &people,
        admins: &format!("CN=SSPR-Admins,OU=Svc,{BASE}"),
        primary_group: &format!("CN=Domain Users,CN=Users,{BASE}"),
    };
    let unconnected = bound_as(&samba, ACCOUNT, PASSWORD);
    a_hardened_domain_conforms(&samba, unconnected.as_ref(), fixture(&layout)).await;

    // Without the right to read versions the report is complete, but warns of the consequence.
    let denied = "(OD;CIIO;RP;281416c0-1968-11d0-a28f-00aa003049e2;bf967aba-0de6-11d0-a285-00aa003049e2;AU)";
    let object = format!("--objectdn={people}");
    let sddl = format!("--sddl={denied}");
    samba.tool("samba-tool", &["dsacl", "set", "-H", &database, &object, &sddl]).await;
    let blind = report(directory.as_ref()).await;
    assert!(blind.is_complete(), "{:?}", blind.checks);
    let expected = "an earlier profile that is restored by hand stays undetected in comment";
    assert!(blind.warnings.iter().any(|warning| warning.contains(expected)), "{:?}", blind.warnings);

    samba.protect(&format!("CN=frank,{people}")).await;
    let protected = report(directory.as_ref()).await;
    assert_eq!(protected.protected, [dn(&format!("CN=frank,{people}"))]);
    assert!(protected.is_complete(), "a protected user is no missing right");

    let mighty = report(bound_as(&samba, "Administrator", "Adm1n-Passw0rd-rig1").as_ref()).await;
    for warning in ["Domain Admins", "Administrators", "may change the rights", "whom the domain protects"] {
        assert!(
            mighty.warnings.iter().any(|found| found.contains(warning)),
            "{warning}: {:?}",
            mighty.warnings
        );
    }

    // As in a hardened domain, where no ordinary account may read users' groups.
    let hidden = "(OD;CIIO;RP;bc0ac240-79a9-11d0-9020-00c04fc2d4cf;bf967aba-0de6-11d0-a285-00aa003049e2;AU)";
    samba.tool("samba-tool", &["dsacl", "set", "-H", &database, &object, &format!("--sddl={hidden}")]).await;
    let hardened = report(directory.as_ref()).await;
    let unread = [&people, &format!("CN=alice,{people}")].map(|at| format!("read memberOf of users: {at}"));
    assert_eq!(with(&hardened, RightStatus::Missing), unread);
    let alice = one(directory.as_ref(), "alice").await;
    let group = [dn(&format!("CN=SSPR-Users,{people}"))];
    assert_eq!(
        directory.read_memberships(&alice, &group, &[]).await.unwrap().member_of,
        group,
        "a direct member"
    );
    assert_eq!(directory.probe(false).await.netbios_name.as_deref(), Some("EXAMPLE"));

    // The attribute company, which only the query names, and the right Unexpire Password.
    let company = "--sddl=(OD;;RP;f0f8ff88-1191-11d0-a060-00aa006c33ed;;AU)";
    // An inherited denial would yield to each user's own grant of Public Information.
    let user = format!("--objectdn=CN=alice,{people}");
    samba.tool("samba-tool", &["dsacl", "set", "-H", &database, &user, company]).await;
    let unexpire = "--sddl=(OD;;CR;ccc2dc7d-a6ad-4a7a-8846-c04e3cc53501;;AU)";
    samba
        .tool("samba-tool", &["dsacl", "set", "-H", &database, &format!("--objectdn={BASE}"), unexpire])
        .await;
    let missing = with(&report(directory.as_ref()).await, RightStatus::Missing);
    for right in ["read company of users", "set passwords that do not expire at once"] {
        assert!(missing.iter().any(|line| line.starts_with(right)), "{missing:?}");
    }
    writable_attributes_do_not_imply_a_reset(&samba, directory.as_ref()).await;
    samba.stop().await;
}
