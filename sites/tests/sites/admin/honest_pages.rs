//! The Admin site's figures are live or dated, its words name people, and its times follow the realm's zone.

use crate::browser::Browser;
use crate::factor_settings::saved;
use crate::factors::{add_app, overview};
use crate::fakes::{POLICY, World};
use crate::helpdesk_tasks::by_method::edit_policy;
use crate::method_list::with_defaults;
use crate::notify::{enable_email, letters};
use crate::staff::administrator;
use passquorum_domain::config::schedule::TaskKind;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Span;

fn standard() -> World {
    let world = with_defaults();
    edit_policy(&world, |policy| PolicyPreset::Standard.apply(policy, true));
    world
}

#[tokio::test]
async fn the_dashboard_counts_a_registration_within_a_minute_and_no_smart_card_user() {
    let world = standard();
    world.directory.edit("bob", |user| user.record.status.smart_card_required = true);
    let mut admin = administrator(&world).await;
    let page = admin.get("/admin/").await.html;
    assert!(page.contains("0 of 2 users have registered") && page.contains("Listed on"), "{page}");
    add_app(&world, &mut overview(&world, "alice", "Alice-0ld-Secret").await.0, 0).await;
    world.clock.forward(Span::seconds(30));
    assert!(admin.get("/admin/").await.html.contains("1 of 2 users have registered"));
}

#[tokio::test]
async fn the_review_of_invitations_says_how_many_go_out() {
    let world = standard();
    enable_email(&world, Default::default());
    edit_policy(&world, |policy| policy.enforcement.registration = None);
    world.directory.edit("bob", |user| user.created = Some(world.clock.now()));
    let mut admin = administrator(&world).await;
    let revision = admin.get("/admin/").await.hidden("revision").unwrap();
    let review = admin.submit("/admin/tasks/invite", &[("revision", &revision)]).await.html;
    assert!(
        review.contains(
            "if they have an address: 2. Accounts under an hour old, which wait for a later run: 1."
        ),
        "{review}"
    );
    assert!(!admin.get("/admin/tasks?asked=reminders").await.html.contains("are being sent"));
}

#[tokio::test]
async fn a_typed_time_gets_the_realms_zone_and_a_stored_one_shows_that_it_is_utc() {
    let world = World::new();
    let mut admin = administrator(&world).await;
    let fields = [
        ("general.time_zone", "Asia/Tokyo"),
        ("general.schedules.registration", "mon-fri 07:00"),
        ("general.schedules.statistics", "22:30 UTC"),
    ];
    saved(&mut admin, "/admin/general", &fields).await;
    saved(&mut admin, "/admin/general", &[("general.organisation", "Renamed")]).await;
    let schedules = world.consensus.state().config().unwrap().general.schedules.clone();
    let stored = [TaskKind::Registration, TaskKind::Statistics].map(|kind| schedules[&kind].to_string());
    assert_eq!(stored, ["mon-fri 07:00 Asia/Tokyo", "22:30"]);
}

#[tokio::test]
async fn an_alert_names_its_author_and_no_path() {
    let world = standard();
    enable_email(&world, Default::default());
    saved(&mut administrator(&world).await, "/admin/general", &[("general.history.retention_days", "30")])
        .await;
    let text = letters(&world).remove(0).text;
    assert!(text.contains("Changed by: Rita Root") && !text.contains("retention_days"), "{text}");
}

#[tokio::test]
async fn a_policy_can_be_copied_twice() {
    let world = World::new();
    let mut admin = administrator(&world).await;
    for _ in 0..2 {
        let revision = admin.get("/admin/policies").await.hidden("revision").unwrap();
        admin
            .submit(
                &format!("/admin/policies/{POLICY}/clone"),
                &[("revision", &revision), ("stage", "confirmed")],
            )
            .await;
    }
    let names: Vec<_> =
        world.consensus.state().config().unwrap().policies.iter().map(|policy| policy.name.clone()).collect();
    assert_eq!(names[1..], [format!("Copy 2 of {}", names[0]), format!("Copy of {}", names[0])]);
}

#[tokio::test]
async fn a_sign_in_returns_to_the_page_of_its_own_site_that_was_asked_for() {
    let world = World::new();
    let report = "/admin/reports/show?report=must-register";
    for (asked, site, name, password, reached) in [
        (report, "admin", "root", "Rita-0ld-Secret", report),
        ("/helpdesk/my-actions", "helpdesk", "hilda", "Hilda-0ld-Secret", "/helpdesk/my-actions"),
        (report, "helpdesk", "hilda", "Hilda-0ld-Secret", "/helpdesk/"),
    ] {
        let mut browser = Browser::new(world.node("n1"));
        browser.get(asked).await;
        let page =
            browser.submit(&format!("/{site}/sign-in"), &[("name", name), ("password", password)]).await;
        assert_eq!(page.headers["location"], reached);
    }
}
