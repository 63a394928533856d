//! Tests the service connection points on a real domain controller, with the fewest rights that the access account
//! needs.

use crate::domain_controller::{ADMINISTRATOR, BASE, DOMAIN, DomainController};
use crate::ldaps::{SERVICE_PASSWORD, names};
use crate::people::CONNECTION;
use crate::relay::Relay;
use crate::samba::settings;
use passquorum_ad_sync::connection_points;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::ports::connection_point::{ConnectionPoint, ExistingPoint, PointOwner};
use passquorum_domain::ports::{ConnectionPoints, DirectoryErrorKind, Fence, PointsError};
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::Timestamp;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

const REALM: RealmId = RealmId(uuid::Uuid::from_u128(1));
const ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 47);
const NOW: Timestamp = Timestamp(1_795_647_600_000);

fn open(samba: &DomainController, url: &str) -> Arc<dyn ConnectionPoints> {
    connection_points::open(REALM, CONNECTION, &settings(samba, &[url]), names(), SERVICE_PASSWORD.into())
        .unwrap()
}

fn point(node: u64) -> ConnectionPoint {
    ConnectionPoint {
        realm: REALM,
        node: NodeId(node),
        offer: None,
        url: format!("https://n{node}.example:8443/PMUser/"),
    }
}

fn fence(term: u64, index: u64) -> Fence {
    Fence { term, index }
}

fn folder() -> String {
    format!("CN=One Identity,CN=System,{BASE}")
}

async fn one(points: &dyn ConnectionPoints, node: u64) -> Option<ExistingPoint> {
    let mut found = points.list().await.unwrap();
    found.retain(|found| found.owner(REALM) == PointOwner::Node { node: NodeId(node) });
    assert!(found.len() < 2, "{found:?}");
    found.pop()
}

fn reason(outcome: Result<(), PointsError>) -> Option<DirectoryErrorKind> {
    match outcome {
        Err(PointsError::Directory(error)) => Some(error.reason),
        _ => None,
    }
}

#[tokio::test]
async fn points_of_a_real_domain() {
    let samba = DomainController::start(ADDRESS).await;
    let points = open(&samba, &samba.url());
    let points = points.as_ref();
    they_are_found_by_clients_and_replaced_only_by_a_writer_that_read_them(&samba, points).await;
    a_write_that_is_held_up_until_a_newer_leader_has_written_changes_nothing(&samba).await;
    a_point_with_a_damaged_fence_is_replaced(&samba, points).await;
    foreign_ones_are_listed_whatever_their_number(&samba, points).await;
    each_change_changes_the_mark(&samba, points).await;
    the_folder_is_created_or_the_error_names_the_missing_right(&samba, points).await;
    samba.stop().await;
}

async fn they_are_found_by_clients_and_replaced_only_by_a_writer_that_read_them(
    samba: &DomainController,
    points: &dyn ConnectionPoints,
) {
    points.publish(None, &point(1), NOW, fence(3, 1)).await.unwrap();
    let filter = "(&(objectClass=serviceConnectionPoint)(keywords=CONFIGURATION.SERVER_URLS=*))";
    let mut keywords = samba.values(&folder(), filter, "keywords").await;
    keywords.sort();
    let mut expected = point(1).keywords(NOW);
    expected.sort();
    assert_eq!(keywords, expected);
    let urls = samba.values(&folder(), filter, "serviceBindingInformation").await;
    assert_eq!(urls, ["https://n1.example:8443/PMUser/"]);

    let existing = one(points, 1).await.unwrap();
    assert_eq!((existing.fence, existing.timestamp()), (Some(fence(3, 1)), Some(NOW)));
    let later = Timestamp(NOW.0 + 3_600_000);
    // A second node that creates the point, and a second one that replaces the same point, both fail.
    let again = points.publish(None, &point(1), NOW, fence(3, 1)).await;
    assert_eq!(reason(again), Some(DirectoryErrorKind::Changed));
    points.publish(Some(&existing), &point(1), later, fence(3, 2)).await.unwrap();
    let late = points.publish(Some(&existing), &point(1), NOW, fence(3, 2)).await;
    assert_eq!(reason(late), Some(DirectoryErrorKind::Changed));
    let now = one(points, 1).await.unwrap();
    assert_eq!((now.fence, now.timestamp(), now.keywords.len()), (Some(fence(3, 2)), Some(later), 5));
    // A refresh without a change of the state writes the same fence again.
    points.publish(Some(&now), &point(1), later, fence(3, 2)).await.unwrap();
    points.remove(&now).await.unwrap();
    points.remove(&now).await.unwrap();
    assert_eq!(one(points, 1).await, None);
    let late = points.publish(Some(&now), &point(1), later, fence(3, 3)).await;
    assert_eq!(reason(late), Some(DirectoryErrorKind::Changed));
}

async fn a_write_that_is_held_up_until_a_newer_leader_has_written_changes_nothing(samba: &DomainController) {
    let relay = Relay::start(ADDRESS, SocketAddr::from((ADDRESS, 636))).await;
    let old = open(samba, &relay.url());
    let new = open(samba, &samba.url());
    new.publish(None, &point(2), NOW, fence(10, 1)).await.unwrap();
    let existing = one(old.as_ref(), 2).await.unwrap();
    relay.hold_requests();
    let moved = ConnectionPoint { url: "https://of.the.old.leader/PMUser/".to_owned(), ..point(2) };
    let held_up = existing.clone();
    let late = tokio::spawn(async move { old.publish(Some(&held_up), &moved, NOW, fence(10, 9)).await });
    relay.a_request_is_held().await;
    new.publish(Some(&existing), &point(2), NOW, fence(11, 1)).await.unwrap();
    relay.let_requests_go();
    assert_eq!(reason(late.await.unwrap()), Some(DirectoryErrorKind::Changed));
    let now = one(new.as_ref(), 2).await.unwrap();
    assert_eq!((now.fence, now.urls()), (Some(fence(11, 1)), vec![point(2).url.as_str()]));
}

async fn a_point_with_a_damaged_fence_is_replaced(samba: &DomainController, points: &dyn ConnectionPoints) {
    let dn = one(points, 2).await.unwrap().dn;
    for change in ["replace: adminDescription\nadminDescription: nonsense\n", "delete: adminDescription\n"] {
        samba.modify(&format!("dn: {dn}\nchangetype: modify\n{change}")).await;
        let existing = one(points, 2).await.unwrap();
        assert_eq!(existing.fence, None);
        points.publish(Some(&existing), &point(2), NOW, fence(12, 1)).await.unwrap();
        assert_eq!(one(points, 2).await.unwrap().fence, Some(fence(12, 1)));
    }
}

async fn foreign_ones_are_listed_whatever_their_number(
    samba: &DomainController,
    points: &dyn ConnectionPoints,
) {
    let foreign = |number: u32| {
        format!(
            "dn: CN=Old {number},{}\nchangetype: add\nobjectClass: serviceConnectionPoint\n\
             keywords: CONFIGURATION.SERVER_URLS=https://old{number}.example/PMUser/\n\n",
            folder()
        )
    };
    // More than two pages.
    samba.modify(&(0..210).map(foreign).collect::<String>()).await;
    let found = points.list().await.unwrap();
    let foreign: Vec<_> = found.iter().filter(|found| found.owner(REALM) == PointOwner::Foreign).collect();
    assert_eq!(foreign.len(), 210);
    let first = foreign.iter().find(|found| found.name == "Old 7").unwrap();
    assert_eq!((first.urls(), first.timestamp()), (vec!["https://old7.example/PMUser/"], None));
    points.remove(first).await.unwrap();
    assert_eq!(points.list().await.unwrap().len(), found.len() - 1);
}

async fn each_change_changes_the_mark(samba: &DomainController, points: &dyn ConnectionPoints) {
    let before = points.change_marker().await.unwrap();
    assert_eq!(points.change_marker().await.unwrap(), before);
    let dn = one(points, 2).await.unwrap().dn;
    samba.modify(&format!("dn: {dn}\nchangetype: modify\nreplace: keywords\nkeywords: edited\n")).await;
    let edited = points.change_marker().await.unwrap();
    samba.modify(&format!("dn: {dn}\nchangetype: delete\n")).await;
    let deleted = points.change_marker().await.unwrap();
    assert!(before != edited && edited != deleted && deleted != before);
}

async fn the_folder_is_created_or_the_error_names_the_missing_right(
    samba: &DomainController,
    points: &dyn ConnectionPoints,
) {
    for found in points.list().await.unwrap() {
        points.remove(&found).await.unwrap();
    }
    samba.modify(&format!("dn: {}\nchangetype: delete\n", folder())).await;
    assert_eq!(points.list().await, Ok(Vec::new()));
    let denied = points.publish(None, &point(5), NOW, fence(20, 1)).await.unwrap_err();
    let message = denied.to_string();
    assert!(
        message.contains("create and delete serviceConnectionPoint objects below CN=One Identity"),
        "{message}"
    );
    let (name, password) = ADMINISTRATOR;
    let settings =
        LdapsSettings { bind_name: format!("{name}@{DOMAIN}"), ..settings(samba, &[&samba.url()]) };
    let able = connection_points::open(REALM, CONNECTION, &settings, names(), password.into()).unwrap();
    able.publish(None, &point(5), NOW, fence(20, 1)).await.unwrap();
    assert_eq!(one(points, 5).await.unwrap().fence, Some(fence(20, 1)));
}
