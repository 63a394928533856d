//! Without a quorum or a directory, the page says so and denies no change. The same browser can continue afterwards.

use crate::browser::*;
use crate::fakes::*;
use http::StatusCode;
use passquorum_domain::state::ticket::{TicketKind, TicketResult, TicketState};
use passquorum_domain::types::time::Span;
use std::time::Duration;

const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

/// A timeout that is long enough for a slow machine.
const LIMIT: Duration = Duration::from_secs(20);

async fn at_new_password(world: &World) -> Browser {
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    let mut browser = Browser::new(node);
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    browser
}

#[tokio::test]
async fn every_step_says_that_there_is_no_quorum_and_works_again_after() {
    let world = World::new();
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    let mut browser = Browser::new(node);
    let path = "/self-service/start/forgot-password";
    browser.get(path).await;
    let steps: [(&str, &[(&str, &str)]); 3] = [(path, &[("name", "alice")]), (STEP, &ANSWERS), (STEP, &NEW)];
    for (path, fields) in steps {
        world.consensus.set_quorum(Quorum::Lost);
        let failed = browser.submit(path, fields).await;
        let page = browser.get(path).await;
        assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
        assert!(page.html.contains("PQ-NO-QUORUM") && page.html.contains("Try again"), "{}", page.html);
        assert!(page.html.contains(failed.headers["x-request-id"].to_str().unwrap()));
        world.consensus.set_quorum(Quorum::Whole);
        browser.post(path, fields).await;
    }
    assert_eq!(browser.get(STEP).await.heading(), "Your password has been changed");
    assert_eq!(*world.directory.changes.lock().unwrap(), ["write profile", "reset password"]);
}

#[tokio::test]
async fn a_step_of_a_flooded_realm_says_that_it_is_busy() {
    let world = World::new();
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    let mut browser = Browser::new(node);
    let path = "/self-service/start/forgot-password";
    browser.get(path).await;
    world.consensus.set_quorum(Quorum::Flooded);
    let page = browser.post(path, &[("name", "alice")]).await;
    assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
    assert!(page.html.contains("PQ-BUSY"), "{}", page.html);
    assert!(page.headers.contains_key("retry-after"));
}

#[tokio::test]
async fn the_front_page_needs_no_quorum() {
    let world = World::new();
    world.consensus.set_quorum(Quorum::Lost);
    let page = Browser::new(world.node("n1")).get("/").await;
    assert_eq!(page.status, StatusCode::OK);
    assert!(page.html.contains("Forgot my password"));
}

#[tokio::test]
async fn a_lost_answer_of_the_directory_is_called_unknown_and_not_done_again() {
    let world = World::new();
    let mut browser = at_new_password(&world).await;
    world.directory.set_controller(Controller::Mute);
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.heading(), "We do not know the outcome");
    assert!(page.html.contains("PQ-UNKNOWN-OUTCOME"));
    let state = world.consensus.state();
    assert!(
        state
            .tickets()
            .any(|ticket| matches!(&ticket.state, TicketState::Closed { result: TicketResult::Unknown, .. }))
    );
    world.directory.set_controller(Controller::Up);
    browser.post(STEP, &NEW).await;
    let resets = world.directory.changes.lock().unwrap().iter().filter(|c| **c == "reset password").count();
    assert_eq!(resets, 1);
}

#[tokio::test]
async fn retry_after_directory_outage_gets_a_new_ticket() {
    let world = World::new();
    let mut browser = at_new_password(&world).await;
    world.directory.set_controller(Controller::Down);
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
    assert!(page.html.contains("PQ-DIRECTORY-UNREACHABLE"));
    assert!(!page.html.contains("dc1.example.com"), "no page names a controller");
    world.directory.set_controller(Controller::Up);
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.heading(), "Your password has been changed");
}

#[tokio::test]
async fn a_step_whose_recording_is_unsure_does_not_reach_the_directory() {
    let world = World::new();
    let mut browser = at_new_password(&world).await;
    world.consensus.set_quorum(Quorum::Silent);
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.status, StatusCode::GATEWAY_TIMEOUT);
    assert!(page.html.contains("so it was not done"), "{}", page.html);
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    world.consensus.set_quorum(Quorum::Whole);
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.status, StatusCode::CONFLICT, "the first ticket may still be at work");
    world.clock.forward(Span::minutes(2));
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.heading(), "Your password has been changed");
}

#[tokio::test]
async fn an_unsure_attempt_is_not_checked() {
    let world = World::new();
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    let mut browser = Browser::new(node);
    start(&mut browser, "forgot-password", "alice").await;
    world.consensus.set_quorum(Quorum::Silent);
    let page = browser.post(STEP, &ANSWERS).await;
    assert_eq!(page.status, StatusCode::GATEWAY_TIMEOUT);
    world.consensus.set_quorum(Quorum::Whole);
    assert_eq!(browser.get(STEP).await.heading(), "Answer your security questions");
}

#[tokio::test]
async fn ticket_completes_despite_browser_disconnect() {
    let world = World::new();
    let mut browser = at_new_password(&world).await;
    world.consensus.set_quorum(Quorum::Slow);
    let resets = || {
        let state = world.consensus.state();
        state.tickets().find(|ticket| ticket.kind == TicketKind::Reset).map(|ticket| ticket.state.clone())
    };
    let until = async |is_so: fn(&TicketState) -> bool| {
        while !resets().as_ref().is_some_and(is_so) {
            tokio::task::yield_now().await;
        }
    };
    tokio::select! {
        biased;
        page = browser.submit(STEP, &NEW) => panic!("it was to be broken off: {}", page.html),
        () = until(|_| true) => {}
    }
    let done = |state: &TicketState| matches!(state, TicketState::Closed { result: TicketResult::Done, .. });
    tokio::time::timeout(LIMIT, until(done)).await.expect("the password is reset");
    assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
}

#[tokio::test]
async fn the_last_page_needs_no_quorum_and_no_directory() {
    for world in [World::new(), World::new()] {
        let mut browser = at_new_password(&world).await;
        browser.post(STEP, &NEW).await;
        world.directory.set_controller(Controller::Down);
        for quorum in [Quorum::Lost, Quorum::Flooded] {
            world.consensus.set_quorum(quorum);
            assert_eq!(browser.get(STEP).await.heading(), "Your password has been changed");
        }
    }
}

#[tokio::test]
async fn a_repeated_form_does_not_deny_the_password_that_it_set() {
    let world = World::new();
    let mut browser = at_new_password(&world).await;
    browser.clone().post(STEP, &NEW).await;
    for quorum in [Quorum::Lost, Quorum::Flooded] {
        world.consensus.set_quorum(quorum);
        let page = browser.post(STEP, &NEW).await;
        assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
        assert!(!page.html.contains("Nothing was changed"), "{}", page.html);
    }
}

#[tokio::test]
async fn a_daily_task_that_keeps_waiting_is_a_finding_until_it_ends() {
    let world = World::new();
    let (tasks, _leadership) = crate::daily_tasks::leader(&world, 1);
    world.clock.forward(Span::days(1));
    let count_after = async |minutes| {
        tasks.tick().await;
        world.clock.forward(Span::minutes(minutes));
        passquorum_domain::projections::tasks::findings(&world.consensus.state(), world.ports().now()).len()
    };
    world.directory.set_controller(Controller::Down);
    assert_eq!([count_after(1).await, count_after(15).await], [0, 1]);
    world.directory.set_controller(Controller::Up);
    assert_eq!(count_after(1).await, 0);
}
