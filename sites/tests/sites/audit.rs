//! The audit on the Admin site: sentences, filtering by user, period and group, and paging to earlier records.

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::World;
use crate::staff::{administrator, location, sign_in};
use http::StatusCode;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;

/// Looks for somebody by name, as the page's form does.
async fn search(browser: &mut Browser, name: &str) -> Page {
    browser.get("/admin/audit").await;
    browser.submit("/admin/audit", &[("name", name)]).await
}

#[tokio::test]
async fn user_records_are_found_by_name_or_link() {
    let world = World::new();
    for (name, password) in [("alice", "Alice-0ld-Secret"), ("bob", "Bob-0ld-Secret")] {
        register(&world.node("n1"), name, password).await;
    }
    let mut hilda = Browser::new(world.node("n1"));
    sign_in(&mut hilda, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    let mut root = administrator(&world).await;

    let found = search(&mut root, "EXAMPLE\\alice").await;
    let address = location(&found).to_owned();
    assert!(address.starts_with("/admin/audit?of=") && !address.contains("alice"), "{address}");
    let of_alice = root.get(&address).await;
    assert!(of_alice.html.contains("alice saved security questions"), "{}", of_alice.html);
    assert!(of_alice.html.contains("alice") && !of_alice.html.contains("bob"), "{}", of_alice.html);
    let all = root.get("/admin/audit").await;
    assert!(all.html.contains("bob") && all.html.contains(&format!("href=\"{address}\"")), "{}", all.html);
    let found = search(&mut root, "hilda").await;
    assert!(root.get(location(&found)).await.html.contains("EXAMPLE\\hilda signed in (Helpdesk)"));

    for name in ["nobody", ""] {
        let page = search(&mut root, name).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{name}");
        assert!(page.html.contains("id=\"name-wrong\""), "{}", page.html);
    }
    assert_eq!(root.get("/admin/audit?of=alice").await.status, StatusCode::BAD_REQUEST);
}

#[tokio::test]
async fn user_records_include_their_actions_on_others() {
    let world = World::new();
    let mut root = administrator(&world).await;
    root.get("/admin/instances").await;
    let moved =
        [("url", "https://pw.example.com"), ("seen", "https://node-1.example.com"), ("confirmed", "yes")];
    assert_eq!(root.submit("/admin/instances/1", &moved).await.status, StatusCode::SEE_OTHER);
    let found = search(&mut root, "root").await;
    let of_root = root.get(location(&found)).await;
    assert!(of_root.html.contains("Site URL of node 1 changed"), "{}", of_root.html);
}

#[tokio::test]
async fn earlier_records_are_a_page_further_until_the_first() {
    let world = World::new();
    for _ in 0..60 {
        let event = AuditEvent::NotServed(Site::SelfService);
        world.consensus.apply(Action::Record { event, subject: None }).unwrap();
    }
    let mut root = administrator(&world).await;
    let earlier = |page: &Page| {
        let (_, rest) = page.html.split_once("href=\"/admin/audit?before=")?;
        Some(format!("/admin/audit?before={}", rest.split('"').next()?))
    };
    let latest = root.get("/admin/audit").await;
    assert!(!latest.html.contains("Realm created"), "{}", latest.html);
    let first = root.get(&earlier(&latest).unwrap()).await;
    assert!(first.html.contains("Realm created") && first.html.contains("No record was removed or changed"));
    assert_eq!(earlier(&first), None);
}

#[tokio::test]
async fn a_wrong_answer_is_one_row_and_the_filters_narrow_by_day_and_group() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.clock.forward(Span::hours(24));
    let mut visitor = Browser::new(world.node("n1"));
    start(&mut visitor, "forgot-password", "alice").await;
    visitor.post(STEP, &ANSWERS.map(|(field, _)| (field, "wrong answer"))).await;
    let mut root = administrator(&world).await;
    let saved = "alice saved security questions";
    let wrong = "Security questions (incorrect): 4 attempts left";
    for (query, expected) in [
        ("from=&to=&group=everything", [true, true, false]),
        ("each=on", [true, true, true]),
        ("to=2026-09-21", [true, false, false]),
        ("from=2026-09-22&to=2026-09-22", [false, true, false]),
        ("group=lockouts", [false, true, false]),
        ("group=accounts&from=2026-09-22", [false, false, false]),
    ] {
        let html = root.get(&format!("/admin/audit?{query}")).await.html;
        assert_eq!(
            [saved, wrong, "ttempt was counted"].map(|text| html.contains(text)),
            expected,
            "{query}: {html}"
        );
        assert!(html.contains("No record was removed or changed"), "{query}");
    }
    for query in ["from=yesterday", "to=2026-02-30", "group=all"] {
        assert_eq!(
            root.get(&format!("/admin/audit?{query}")).await.status,
            StatusCode::BAD_REQUEST,
            "{query}"
        );
    }
}

#[tokio::test]
async fn earlier_records_keep_the_filter() {
    let world = World::new();
    for _ in 0..51 {
        let event = AuditEvent::NotServed(Site::SelfService);
        world.consensus.apply(Action::Record { event, subject: None }).unwrap();
    }
    let page = administrator(&world).await.get("/admin/audit?group=sign-ins&to=2026-12-31").await;
    assert!(page.html.contains("/admin/audit?to=2026-12-31&#38;group=sign-ins&#38;before="), "{}", page.html);
}
