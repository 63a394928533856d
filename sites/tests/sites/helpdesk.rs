//! The Helpdesk site: who gets in, who can be seen, and how a lock is lifted.

mod history;
mod own_actions;
mod search;

use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::fakes::{World, policy};
use crate::staff::{location, look, sign_in};
use http::{Method, StatusCode};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_sites::RouteAccess;
use passquorum_sites::helpdesk::ROUTES;
use passquorum_sites_engine::locale::Texts;

pub(crate) async fn operator(world: &World) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    let page = sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    assert_eq!(location(&page), "/helpdesk/", "{}", page.html);
    browser.get("/helpdesk/").await;
    browser
}

/// Registers a user and locks them by wrong answers.
pub(crate) async fn lock_out(world: &World, account: &str, password: &str) {
    let node = world.node("n1");
    register(&node, account, password).await;
    let wrong = ANSWERS.map(|(field, _)| (field, "wrong answer"));
    let mut browser = Browser::new(node);
    for _ in 0..5 {
        start(&mut browser, "forgot-password", account).await;
        browser.post(STEP, &wrong).await;
    }
}

#[tokio::test]
async fn only_the_sign_in_answers_who_is_not_signed_in_and_no_form_is_taken_without_its_token() {
    let world = World::new();
    for route in ROUTES {
        let mut outsider = Browser::new(world.node("n1"));
        outsider.get("/helpdesk/sign-in").await;
        match (route.access, route.method == Method::GET) {
            (RouteAccess::Public, _) => {
                assert!(route.path.starts_with("/helpdesk/sign-in"), "{}", route.path)
            }
            (RouteAccess::SignedIn, true) => {
                assert_eq!(location(&look(&mut outsider, route.path).await), "/helpdesk/sign-in");
            }
            (RouteAccess::SignedIn, false) => {
                let page = outsider.submit(route.path, &[("name", "alice")]).await;
                assert_eq!(page.status, StatusCode::UNAUTHORIZED, "{}", route.path);
            }
        }
        if route.method == Method::POST {
            let mut browser = operator(&world).await;
            browser.csrf = "forged".to_owned();
            let page = browser.submit(route.path, &[("name", "alice")]).await;
            assert_eq!(page.status, StatusCode::FORBIDDEN, "{}", route.path);
            assert!(page.html.contains("PQ-CSRF"));
        }
    }
}

#[tokio::test]
async fn an_operator_does_not_get_into_administration_nor_an_administrator_into_the_helpdesk() {
    let world = World::new();
    let mut hilda = operator(&world).await;
    assert_eq!(location(&look(&mut hilda, "/admin/").await), "/admin/sign-in");
    let mut root = Browser::new(world.node("n1"));
    let page = sign_in(&mut root, "helpdesk", "root", "Rita-0ld-Secret").await;
    assert_eq!(location(&page), "/helpdesk/sign-in");
    assert_eq!(location(&look(&mut root, "/helpdesk/").await), "/helpdesk/sign-in");
}

#[tokio::test]
async fn a_user_is_shown_with_where_they_stand() {
    let world = World::new();
    let mut browser = operator(&world).await;
    let page = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    for text in ["Alice Ames", "Not registered", "Everyone", "EXAMPLE\\alice"] {
        assert!(page.html.contains(text), "{text} is missing in {}", page.html);
    }
    assert!(!page.html.contains(&Texts::english().text("fact-lock")), "{}", page.html);
    let (_, title) = page.html.split_once("<title>").unwrap();
    let (title, _) = title.split_once("</title>").unwrap();
    assert_eq!((title.split(' ').next(), page.heading()), (Some("Account"), "Alice Ames"), "{title}");
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    let page = browser.submit("/helpdesk/find", &[("name", "alice@example.com")]).await;
    assert!(page.html.contains("<dd>Registered</dd>"), "{}", page.html);
    assert!(page.html.contains("Disabled") && page.html.contains("EXAMPLE\\alice saved security questions"));
}

#[tokio::test]
async fn the_latest_events_are_shown_and_the_earlier_ones_on_request() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let subject = Some(world.consensus.state().tickets().next().unwrap().subject);
    for _ in 0..20 {
        let event = AuditEvent::NotServed(Site::SelfService);
        world.consensus.apply(Action::Record { event, subject }).unwrap();
    }
    let mut browser = operator(&world).await;
    let page = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(!page.html.contains("EXAMPLE\\alice saved security questions"), "{}", page.html);
    let form_action = "action=\"/helpdesk/find#events\"";
    assert!(page.html.contains(form_action) && page.html.contains("id=\"events\""), "{}", page.html);
    let name = page.hidden("name").unwrap();
    let page = browser.submit("/helpdesk/find", &[("name", name.as_str()), ("events", "all")]).await;
    assert!(
        page.html.contains("EXAMPLE\\alice saved security questions") && !page.html.contains(form_action),
        "{}",
        page.html
    );
}

#[tokio::test]
async fn users_outside_every_policy_are_hidden() {
    let world = World::new();
    let mut browser = operator(&world).await;
    let mut texts = Vec::new();
    for name in ["olga", "nobody"] {
        let page = browser.submit("/helpdesk/find", &[("name", name)]).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert!(!page.html.contains("Olga Outside"));
        texts.push(page.html.replace(&format!("value=\"{name}\""), ""));
    }
    assert_eq!(texts[0], texts[1]);
    let page = browser.submit("/helpdesk/find", &[("name", "")]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
}

#[tokio::test]
async fn a_lock_is_shown_and_lifted_once_by_the_operator_who_is_named_in_the_audit() {
    let world = World::new();
    lock_out(&world, "alice", "Alice-0ld-Secret").await;
    let mut browser = operator(&world).await;
    let page = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(page.html.contains("Locked for 15 minutes"), "{}", page.html);
    let name = page.hidden("name").unwrap();
    let guid = page.hidden("guid").unwrap();
    let fields = [("name", name.as_str()), ("guid", guid.as_str())];
    let page = browser.submit("/helpdesk/unlock", &fields).await;
    assert!(
        page.html.contains("Self-service is unlocked")
            && !page.html.contains(&Texts::english().text("fact-lock")),
        "{}",
        page.html
    );
    let state = world.consensus.state();
    let lifted = state.audit().rev().find(|record| record.event == AuditEvent::LockLifted).unwrap();
    assert!(matches!(lifted.actor, Actor::Helpdesk(_)) && lifted.detail.is_some());
    let again = browser.submit("/helpdesk/unlock", &fields).await;
    assert!(again.html.contains("Self-service was not locked"));

    let node = world.node("n1");
    let mut alice = Browser::new(node);
    start(&mut alice, "forgot-password", "alice").await;
    let page = alice.post(STEP, &ANSWERS).await;
    assert_eq!(page.heading(), "Choose a new password", "{}", page.html);
}

#[tokio::test]
async fn an_act_on_another_object_than_the_one_that_was_seen_is_refused() {
    let world = World::new();
    lock_out(&world, "alice", "Alice-0ld-Secret").await;
    let mut browser = operator(&world).await;
    let bob = browser.submit("/helpdesk/find", &[("name", "bob")]).await;
    assert_eq!(bob.hidden("guid"), None, "there is nothing to lift");
    let forged = [("name", "EXAMPLE\\alice"), ("guid", "02020202-0202-0202-0202-020202020202")];
    let page = browser.submit("/helpdesk/unlock", &forged).await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
    let page = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(page.html.contains("Locked for"));
}

/// The address that the page of a user gives the browser for a reload.
async fn address_of(browser: &mut Browser, name: &str) -> String {
    let page = browser.submit("/helpdesk/find", &[("name", name)]).await;
    let (_, rest) = page.html.split_once("data-address=\"").unwrap_or_default();
    rest.split('"').next().unwrap_or_default().to_owned()
}

#[tokio::test]
async fn the_address_of_a_page_has_no_name_and_shows_the_same_user_to_any_operator() {
    let world = World::new();
    let mut browser = operator(&world).await;
    let alice = address_of(&mut browser, "alice").await;
    assert!(!alice.to_lowercase().contains("alice"), "{alice}");
    let found = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(found.html.contains(&format!("href=\"{alice}?lang=de\"")), "{}", found.html);
    address_of(&mut browser, "bob").await;
    assert_eq!(browser.get(&alice).await.heading(), "Alice Ames");
    let page = operator(&world).await.get(&format!("{alice}?lang=de")).await;
    assert!(
        page.heading() == "Alice Ames" && page.html.contains("Nicht für den Self-Service registriert"),
        "{}",
        page.html
    );
    assert_eq!(location(&look(&mut Browser::new(world.node("n1")), &alice).await), "/helpdesk/sign-in");
}

#[tokio::test]
async fn unmanaged_and_unknown_user_urls_respond_alike() {
    let world = World::new();
    let mut browser = operator(&world).await;
    let alice = address_of(&mut browser, "alice").await;
    let olga = alice.replace("01", "03");
    let unknown = alice.replace("01", "77");
    let unknown_user = look(&mut browser, &unknown).await;
    assert!(
        unknown_user.html.contains("This user does not exist, or you may not help"),
        "{}",
        unknown_user.html
    );
    world.consensus.configure(ConfigChange::RemovePolicy(policy().id));
    for address in [&olga, &alice, &alice.replace("c0_", "c7_"), "/helpdesk/user/alice"] {
        let page = look(&mut browser, address).await;
        assert_eq!((page.status, &page.html), (StatusCode::NOT_FOUND, &unknown_user.html), "{address}");
    }
}
