//! Tests the markers on a real domain controller, with the fewest rights that the access account needs.

use crate::domain_controller::{ADMINISTRATOR, BASE, DOMAIN, DomainController, SERVICE_ACCOUNT};
use crate::ldaps::{self, SERVICE_PASSWORD, names};
use crate::people::{CONNECTION, first_password};
use crate::samba::settings;
use passquorum_ad_sync::connection_points;
use passquorum_ad_sync::markers::LdapsMarkers;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::ports::{DirectoryErrorKind, UserFilter};
use passquorum_domain::types::ids::RealmId;
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

const REALM: RealmId = RealmId(uuid::Uuid::from_u128(1));
const ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 147);

fn open(samba: &DomainController, (name, password): (&str, &str)) -> LdapsMarkers {
    let settings =
        LdapsSettings { bind_name: format!("{name}@{DOMAIN}"), ..settings(samba, &[&samba.url()]) };
    LdapsMarkers::open(REALM, CONNECTION, &settings, names(), password.into()).unwrap()
}

/// All that an account can read of the markers that match.
async fn read(samba: &DomainController, account: (&str, &str), filter: &str) -> String {
    let base = format!("CN=One Identity,CN=System,{BASE}");
    let access_list = "!1.2.840.113556.1.4.801=::MAMCAQQ=";
    let question = ["-LLL", "-E", access_list, "-s", "one", "-b", &base, filter, "*", "nTSecurityDescriptor"];
    let output = samba.ldap("ldapsearch", account, &question).await;
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

async fn read_as(samba: &DomainController, user: &str, filter: &str) -> String {
    read(samba, (user, &first_password(user)), filter).await
}

async fn relative_ids(samba: &DomainController) -> BTreeMap<String, u32> {
    let directory = ldaps::open(&settings(samba, &[&samba.url()]), SERVICE_PASSWORD);
    let mut pages =
        directory.list_users(&UserFilter { with_details: true, ..UserFilter::default() }).await.unwrap();
    let users = pages.next_page().await.unwrap().unwrap();
    users.into_iter().map(|user| (user.account, user.relative_id.unwrap())).collect()
}

#[tokio::test]
async fn only_its_members_read_a_marker_and_none_is_written_twice_in_five_minutes() {
    const ANY: &str = "(objectClass=*)";
    const MARKED: &str = "(keywords=passquorum.reminder)";
    let samba = DomainController::start(ADDRESS).await;
    let service = (SERVICE_ACCOUNT, SERVICE_PASSWORD);
    let ids = relative_ids(&samba).await;
    let of = |users: &[&str]| BTreeSet::from_iter(users.iter().map(|user| ids[*user]));

    let denied = open(&samba, ("alice", &first_password("alice"))).publish(&[of(&[])]).await;
    assert_eq!(denied.unwrap_err().reason, DirectoryErrorKind::AccessDenied);
    assert_eq!(
        open(&samba, ADMINISTRATOR).publish(&[of(&["bob"])]).await,
        Ok(true),
        "as a former access account"
    );

    let markers = open(&samba, service);
    let wanted = [of(&["alice", "carol"]), of(&[])];
    assert_eq!(markers.publish(&wanted).await, Ok(true));
    let seen = read_as(&samba, "alice", ANY).await;
    assert_eq!(seen.matches("keywords: passquorum.reminder").count(), 1, "{seen}");
    assert!(!seen.contains("nTSecurityDescriptor"), "{seen}");
    let seen = read_as(&samba, "bob", ANY).await;
    assert!(
        !["keywords", "whenChanged", "nTSecurityDescriptor"].iter().any(|name| seen.contains(name)),
        "{seen}"
    );
    assert_eq!(read_as(&samba, "bob", MARKED).await, "");
    assert_eq!(read(&samba, ADMINISTRATOR, MARKED).await, "", "or every administrator would be reminded");
    let points = connection_points::open(
        REALM,
        CONNECTION,
        &settings(&samba, &[&samba.url()]),
        names(),
        SERVICE_PASSWORD.into(),
    );
    assert_eq!(points.unwrap().list().await, Ok(Vec::new()));

    let written = read(&samba, service, ANY).await;
    let next_leader = open(&samba, service);
    assert_eq!(next_leader.publish(&wanted).await, Ok(true));
    assert_eq!(next_leader.publish(&[of(&["carol"]), of(&[])]).await, Ok(false));
    assert_eq!(read(&samba, service, ANY).await, written);

    let last = format!("CN=passquorum-reminder-{REALM}-1,CN=One Identity,CN=System,{BASE}");
    samba.modify(&format!("dn: {last}\ncontrol: 1.2.840.113556.1.4.805\nchangetype: delete\n")).await;
    assert_eq!(markers.publish(&[]).await, Ok(true));
    assert_eq!(read(&samba, service, ANY).await, "");
    samba.stop().await;
}
