//! A task that a user has left cannot be continued on any node: neither by the next person at that browser, nor with a
//! copy of its cookies.

use super::NEW;
use crate::browser::*;
use crate::fakes::*;
use crate::perimeter::Wire;
use axum::Router;
use axum::body::Body;
use http::StatusCode;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::time::Span;

const PASSED: &str = "Choose a new password";
const ENDED: &str = "It was cancelled, or another task was started";
const LEFT_ALONE: &str = "You did not continue for some minutes";

/// A realm where alice has questions.
async fn world(world: World) -> World {
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world
}

/// A browser that has answered alice's questions through this door.
async fn proved(node: Router, entry_point: &str) -> Browser {
    let mut browser = Browser::new(node);
    let start = format!("{entry_point}start/forgot-password");
    browser.get(&start).await;
    browser.post(&start, &[("name", "alice")]).await;
    let page = browser.post(&format!("{entry_point}step"), &ANSWERS).await;
    assert_eq!(page.heading(), PASSED, "{}", page.html);
    browser
}

/// Asserts that loading and posting the step both return 410 with these words.
async fn is_over(browser: &mut Browser, step: &str, words: &str) {
    for page in [browser.get(step).await, browser.post(step, &NEW).await] {
        assert_eq!(page.status, StatusCode::GONE, "{}", page.html);
        assert!(page.html.contains(words), "{}", page.html);
    }
}

fn ends(world: &World) -> usize {
    let state = world.consensus.state();
    state.audit().filter(|record| record.event == AuditEvent::SessionEnded(Site::SelfService)).count()
}

#[tokio::test]
async fn abandoned_task_ends_on_every_site_and_node() {
    for (entrance, entry_point) in
        [("/self-service/?cancel", "/self-service/"), ("/logon/", "/logon/"), ("/PMUser/", "/logon-old/")]
    {
        for through_the_perimeter in [false, true] {
            let world = world(World::new()).await;
            let inside = world.node("n1");
            let node = if through_the_perimeter { world.dmz_router(Wire::to(&world)) } else { inside };
            let mut browser = proved(node, entry_point).await;
            let mut copy = browser.clone();
            assert_eq!(browser.get(entrance).await.status, StatusCode::OK);
            let step = format!("{entry_point}step");
            is_over(&mut browser, &step, ENDED).await;
            copy.node = world.node("n2");
            is_over(&mut copy, &step, ENDED).await;
            assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
            assert_eq!(ends(&world), 1, "{entrance}");
        }
    }
}

#[tokio::test]
async fn a_profile_that_was_left_open_is_closed_too() {
    let world = world(World::new()).await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "manage-profile", "alice").await;
    let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    assert_eq!(page.heading(), "Choose your security questions");
    let mut copy = browser.clone();
    browser.get("/self-service/?cancel").await;
    is_over(&mut browser, STEP, ENDED).await;
    is_over(&mut copy, STEP, ENDED).await;
}

#[tokio::test]
async fn leaving_an_unauthenticated_task_needs_no_command() {
    let world = world(World::new()).await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let mut copy = browser.clone();
    let before = world.consensus.state().totals().clone();
    browser.get("/self-service/?cancel").await;
    assert_eq!(*world.consensus.state().totals(), before);
    is_over(&mut browser, STEP, ENDED).await;
    assert_eq!(
        copy.get(STEP).await.heading(),
        "Answer your security questions",
        "it is of no use to another"
    );
}

#[tokio::test]
async fn idle_page_expires_soon() {
    let world = world(World::new()).await;
    let mut browser = proved(world.node("n1"), "/self-service/").await;
    world.clock.forward(Span::minutes(4));
    let page = browser.post(STEP, &[("new", "short"), ("confirm", "short")]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    world.clock.forward(Span::minutes(4));
    assert_eq!(browser.get(STEP).await.heading(), PASSED, "a step that was tried counts");
    world.clock.forward(Span::minutes(1));
    is_over(&mut browser, STEP, LEFT_ALONE).await;

    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "manage-profile", "alice").await;
    world.clock.forward(Span::minutes(4));
    browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    world.clock.forward(Span::minutes(9));
    assert_eq!(browser.get(STEP).await.heading(), "Choose your security questions", "questions take time");
    world.clock.forward(Span::minutes(1));
    is_over(&mut browser, STEP, LEFT_ALONE).await;
}

#[tokio::test]
async fn a_page_that_a_browser_asks_for_ahead_of_need_ends_nothing() {
    let world = world(World::new()).await;
    let mut browser = proved(world.node("n1"), "/self-service/").await;
    for (name, value) in [("sec-purpose", "prefetch;prerender"), ("purpose", "prefetch")] {
        let request = browser.request("GET", "/self-service/?cancel").header(name, value);
        let page = browser.send(request.body(Body::empty()).unwrap()).await;
        assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
    }
    assert_eq!(browser.get(STEP).await.heading(), PASSED);
}

#[tokio::test]
async fn the_start_page_comes_and_takes_the_task_away_where_nothing_can_be_committed() {
    let world = world(World::new()).await;
    let mut browser = proved(world.node("n1"), "/self-service/").await;
    world.consensus.set_quorum(Quorum::Lost);
    assert_eq!(browser.get("/self-service/?cancel").await.status, StatusCode::OK);
    world.consensus.set_quorum(Quorum::Whole);
    is_over(&mut browser, STEP, ENDED).await;
}

#[tokio::test]
async fn a_second_tab_ends_a_task_only_by_starting_another() {
    let world = world(World::new()).await;
    let mut browser = proved(world.node("n1"), "/self-service/").await;
    for path in ["/", "/self-service/start/register", "/self-service/?cancel&task=replaced"] {
        browser.get(path).await;
        assert_eq!(browser.get(STEP).await.heading(), PASSED, "{path}");
    }
    let mut copy = browser.clone();
    start(&mut browser, "register", "bob").await;
    is_over(&mut copy, STEP, ENDED).await;
}

#[tokio::test]
async fn a_user_gets_more_time_until_the_session_timeout() {
    let world = world(World::new()).await;
    let mut browser = proved(world.dmz_router(Wire::to(&world)), "/self-service/").await;
    for (minutes, can_extend) in [(5, true), (5, true), (3, false)] {
        world.clock.forward(Span::minutes(4));
        assert!(browser.get(STEP).await.html.contains("data-minutes=\"1\""));
        browser.step = "extend".to_owned();
        let page = browser.post(STEP, &[]).await.html;
        assert!(page.contains(&format!("data-minutes=\"{minutes}\"")), "{page}");
        assert_eq!(page.contains("I need more time"), can_extend);
    }
    world.clock.forward(Span::minutes(3));
    browser.step = "extend".to_owned();
    is_over(&mut browser, STEP, "PQ-SESSION-EXPIRED").await;
}

#[tokio::test]
async fn the_logo_and_an_error_page_lead_out_of_a_task_only_by_ending_it() {
    let world = world(World::new()).await;
    let mut browser = proved(world.node("n1"), "/self-service/").await;
    assert!(!browser.get("/self-service/").await.html.contains("?cancel"));
    for quorum in [Quorum::Whole, Quorum::Lost] {
        world.consensus.set_quorum(quorum);
        let page = browser.get(STEP).await.html;
        assert!(
            page.contains("/self-service/?cancel") && !page.contains("href=\"/self-service/\""),
            "{page}"
        );
    }
}
