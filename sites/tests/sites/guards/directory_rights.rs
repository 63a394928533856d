//! The directory's own ways in: what the pages say of operators' rights there, and which resets are recorded.

use super::*;
use crate::daily_tasks::{finish, leader};
use crate::staff::administrator;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::takeover::{AccountClass, TakeoverGrant, TakeoverRight};
use passquorum_sites::{SiteSettings, SourceLimits};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::directory_check;

const ADVICE: &str = "Operators can reset passwords in the directory itself";
const ROW: &str = "Users on whom operators have rights in the directory";

fn grant(world: &World, right: TakeoverRight, are_operators: bool) {
    let accounts = vec![DistinguishedName::parse("CN=\\<hilda\\>,DC=example,DC=com").unwrap()];
    let grant = TakeoverGrant {
        holder: "CN=Desk,DC=example,DC=com".to_owned(),
        is_everybody: false,
        right,
        granted_on: None,
        classes: [0].into(),
    };
    world.directory.domain().takeovers = Some((vec![AccountClass { accounts, are_operators }], vec![grant]));
}

/// Each day has another leader.
async fn check_next_day(world: &World, term: u64) {
    world.clock.forward(Span::days(1));
    world.directory.domain().resets.get_or_insert_default().now = world.ports().now();
    finish(world, &leader(world, term).0).await;
}

#[tokio::test]
async fn only_an_operators_right_that_works_lowers_the_rating() {
    let world = realm();
    let mut root = administrator(&world).await;
    let page = root.get("/admin/directory-rights").await.html;
    assert!(page.contains("it is unknown who else") && !page.contains("No other group"), "{page}");
    for (right, are_operators, is_listed) in [
        (TakeoverRight::ResetPassword, true, true),
        (TakeoverRight::Write("manager".to_owned()), true, false),
        (TakeoverRight::Owner, false, true),
    ] {
        grant(&world, right, are_operators);
        let page = root.get("/admin/directory-rights").await.html;
        assert_eq!(
            [page.contains("&#60;hilda&#62;"), !page.contains("No other group")],
            [is_listed; 2],
            "{page}"
        );
        let is_way_in = are_operators && is_listed;
        assert_eq!(root.get("/admin/").await.html.contains(ADVICE), is_way_in);
        assert_eq!(root.get(&format!("/admin/policies/{POLICY}")).await.html.contains(ROW), is_way_in);
        assert_eq!(page.contains("alice, bob"), is_listed, "{page}");
        world.directory.set_controller(crate::fakes::Controller::Down);
        let unknown = directory_check::audit_rights(&App::new(
            world.ports(),
            SourceLimits::new(SiteSettings::new("n1").into()),
        ))
        .await
        .unwrap();
        assert_eq!((unknown.unknown.len(), unknown.operator_reach.contains_key(&POLICY)), (1, is_way_in));
        world.directory.set_controller(crate::fakes::Controller::Up);
    }
}

#[tokio::test]
async fn a_reset_elsewhere_counts_once_as_the_helpdesks_and_ours_never() {
    let world = realm();
    grant(&world, TakeoverRight::ResetPassword, true);
    let note_reset = |name: &str| {
        world.directory.edit(name, |user| {
            (user.record.status.must_change_password, user.record.password_set) = (true, None)
        });
        let guid = world.directory.user(name).record.user.guid;
        world.directory.domain().resets.get_or_insert_default().reset_at.insert(guid, world.ports().now());
    };
    note_reset("bob");
    check_next_day(&world, 1).await;
    act(&mut hilda(&world).await, "/helpdesk/reset", &named(&world, "alice", "1"), &[("how", "made")]).await;
    assert_ne!(world.directory.user("alice").password, "Alice-0ld-Secret");
    note_reset("alice");
    check_next_day(&world, 2).await;
    let dashboard = async || administrator(&world).await.get("/admin/").await.html;
    assert!(!dashboard().await.contains(" in the directory</p>"));
    note_reset("alice");
    note_reset("bob");
    for term in [3, 4] {
        check_next_day(&world, term).await;
        let page = dashboard().await;
        for text in ["At most <strong", "0 of 3 resets", "At least 2 in the directory"] {
            assert!(page.contains(text), "{text} is missing in {page}");
        }
    }
}
