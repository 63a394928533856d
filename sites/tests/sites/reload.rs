//! Browsers as people use them: reloads, the back button, double clicks, and two open tabs.

use crate::browser::*;
use crate::fakes::*;
use crate::perimeter::Wire;
use crate::staff::{location, look, sign_in};
use axum::Router;
use http::StatusCode;
use passquorum_domain::authentication::lockout::AttemptTarget;

const WRONG: [(&str, &str); 4] =
    [("answer-0", "Stavoren"), ("answer-1", "Lindenhof"), ("answer-2", "Biscuit"), ("answer-3", "Elsewhere")];
const OTHER: [(&str, &str); 4] = [("answer-0", "a"), ("answer-1", "b"), ("answer-2", "c"), ("answer-3", "d")];
const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

/// A realm where alice has questions.
async fn world() -> World {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world
}

/// The attempts that now count towards the lockout of any user.
fn attempts(world: &World) -> u32 {
    let state = world.consensus.state();
    let of = |record: &passquorum_domain::state::audit::AuditRecord| record.subject;
    let people: std::collections::BTreeSet<_> = state.audit().filter_map(of).collect();
    let counters = people.into_iter().filter_map(|one| state.counter(AttemptTarget::UnknownBrowsers(one)));
    counters.map(|counter| counter.failures).sum()
}

/// The sites of a node with the realm key and of a DMZ node.
fn nodes(world: &World) -> [Router; 2] {
    [world.node("n1"), world.dmz_router(Wire::to(world))]
}

#[tokio::test]
async fn one_wrong_answer_and_five_reloads_leave_four_attempts() {
    let world = world().await;
    for (node, name) in nodes(&world).into_iter().zip(["alice", "nobody-of-this-name"]) {
        let mut browser = Browser::new(node);
        start(&mut browser, "forgot-password", name).await;
        let sent = browser.submit(STEP, &WRONG).await;
        assert_eq!(sent.status, StatusCode::SEE_OTHER, "a form is answered by no page: {}", sent.html);
        for _ in 0..6 {
            let page = browser.get(location(&sent)).await;
            assert_eq!(page.heading(), "Answer your security questions");
            assert!(page.html.contains("You have 4 attempts left."), "{}", page.html);
        }
        let page = browser.post(STEP, &OTHER).await;
        assert!(page.html.contains("You have 3 attempts left."), "{}", page.html);
    }
}

#[tokio::test]
async fn a_form_that_was_taken_is_not_taken_again_from_an_earlier_page() {
    let world = world().await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let first = browser.step.clone();
    browser.post(STEP, &WRONG).await;
    browser.step = first;
    let page = browser.post(STEP, &OTHER).await;
    assert!(page.html.contains("You have 4 attempts left."), "{}", page.html);
    assert_eq!(attempts(&world), 1);
}

#[tokio::test]
async fn a_button_that_is_pressed_twice_makes_one_attempt_at_whichever_nodes() {
    let world = world().await;
    for (task, fields) in [
        ("forgot-password", &WRONG[..]),
        ("register", &[("password", "Wrong-Pass-1")]),
        ("change-password", &[("current", "Wrong-Pass-1"), NEW[0], NEW[1]]),
    ] {
        let before = attempts(&world);
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, task, "alice").await;
        let mut twice = browser.clone();
        twice.node = world.node("n2");
        let pages = [browser.post(STEP, fields).await, twice.post(STEP, fields).await];
        assert_eq!(attempts(&world), before + 1, "{task}");
        let left = format!("You have {} attempt", 4 - before);
        assert!(pages.iter().all(|page| page.html.contains(&left)), "{task}: {}", pages[1].html);
    }
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "bob").await;
    let mut guess = browser.clone();
    browser.post(STEP, &WRONG).await;
    guess.post(STEP, &OTHER).await;
    assert_eq!(attempts(&world), 5, "another guess from the same page is another attempt");
}

#[tokio::test]
async fn nonsecret_input_survives_the_redirect() {
    let world = World::new();
    for node in nodes(&world) {
        let mut browser = Browser::new(node);
        start(&mut browser, "register", "alice").await;
        browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
        let fields =
            [("question-3", "Short?"), ("answer-0", "Zebedee-Secret"), ("answer-1", "x"), ("answer-3", "")];
        let page = browser.post(STEP, &fields).await;
        for _ in 0..2 {
            assert!(
                page.html.contains("value=\"Short?\"") && page.html.contains("answer-1-wrong"),
                "{}",
                page.html
            );
            assert!(!page.html.contains("Zebedee-Secret"));
        }
        let page = browser.get(&format!("{STEP}?lang=de")).await;
        assert!(page.html.contains("value=\"Short?\""), "{}", page.html);
    }
}

#[tokio::test]
async fn input_exceeding_the_cookie_skips_the_redirect() {
    let world = World::new();
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    let long = "\u{1f511}".repeat(900);
    let sent = browser.submit(STEP, &[("question-3", &long)]).await;
    assert_eq!(
        (sent.status, sent.heading()),
        (StatusCode::UNPROCESSABLE_ENTITY, "Choose your security questions")
    );
}

#[tokio::test]
async fn lockout_page_can_be_reloaded() {
    let world = world().await;
    for node in nodes(&world) {
        let mut browser = Browser::new(node);
        start(&mut browser, "forgot-password", "alice").await;
        for _ in 0..4 {
            browser.post(STEP, &WRONG).await;
        }
        for _ in 0..3 {
            let page = browser.clone().post(STEP, &WRONG).await;
            assert!(page.is_locked() && page.html.contains("15 minutes"), "{}", page.html);
        }
        world.clock.forward(config().policies[0].lockout.duration);
    }
}

#[tokio::test]
async fn failure_is_shown_once_with_its_request_id() {
    let world = world().await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    world.directory.set_controller(Controller::Down);
    let sent = browser.submit(STEP, &NEW).await;
    let request = sent.headers["x-request-id"].to_str().unwrap().to_owned();
    let page = browser.get(location(&sent)).await;
    assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
    assert!(page.html.contains("PQ-DIRECTORY-UNREACHABLE") && page.html.contains(&request), "{}", page.html);
    world.directory.set_controller(Controller::Up);
    assert_eq!(browser.get(location(&sent)).await.heading(), "Choose a new password");
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Your password has been changed");
}

#[tokio::test]
async fn a_tab_whose_task_gave_way_to_another_tabs_says_so_and_takes_nothing() {
    let world = world().await;
    for node in nodes(&world) {
        let mut first = Browser::new(node);
        let page = start(&mut first, "register", "alice").await;
        let action = page.html.split_once("action=\"").unwrap().1.split('"').next().unwrap().to_owned();
        assert!(action.starts_with("/self-service/step?task="), "{action}");
        first.post(&action, &[("password", "Alice-0ld-Secret")]).await;

        let mut second = first.clone();
        start(&mut second, "forgot-password", "bob").await;
        first.cookies.clone_from(&second.cookies);
        let before = world.directory.user("alice").profile;
        for page in [first.submit(&action, &ANSWERS).await, first.get(&action).await] {
            assert_eq!(page.status, StatusCode::GONE, "{}", page.html);
            assert!(!page.html.contains("not saved") && !page.html.contains("Start again"));
            assert!(page.html.contains("You started another task in another tab"), "{}", page.html);
            assert!(page.html.contains("href=\"/self-service/\""), "it leads to a new beginning");
        }
        assert_eq!(world.directory.user("alice").profile, before);
        assert_eq!(second.get(STEP).await.heading(), "Answer your security questions");
    }
}

#[tokio::test]
async fn staff_sign_in_error_page_can_be_reloaded() {
    let world = World::new();
    for (site, name) in [("admin", "root"), ("helpdesk", "hilda")] {
        let mut browser = Browser::new(world.node("n1"));
        let sent = sign_in(&mut browser, site, name, "Wrong-Pass-1").await;
        let path = format!("/{site}/sign-in");
        assert_eq!((sent.status, location(&sent)), (StatusCode::SEE_OTHER, path.as_str()));
        let page = look(&mut browser, &path).await;
        assert!(
            page.html.contains("is incorrect") && page.html.contains(&format!("value=\"{name}\"")),
            "{}",
            page.html
        );
        let page = look(&mut browser, &path).await;
        assert_eq!((page.status, page.html.contains("is incorrect")), (StatusCode::OK, false));
        for _ in 0..4 {
            sign_in(&mut browser, site, name, "Wrong-Pass-1").await;
        }
        let sent = sign_in(&mut browser, site, name, "Wrong-Pass-1").await;
        let page = browser.get(location(&sent)).await;
        assert!(page.html.contains("PQ-LOCKED"), "{}", page.html);
    }
}

#[tokio::test]
async fn a_password_manager_finds_the_page_that_changes_a_password() {
    let world = World::new();
    const KNOWN: &str = "/.well-known/change-password";
    for node in nodes(&world) {
        let mut browser = Browser::new(node);
        let sent = look(&mut browser, KNOWN).await;
        assert!(sent.status.is_redirection(), "{}", sent.status);
        assert_eq!(location(&sent), "/self-service/start/change-password");
        assert_eq!(browser.get(KNOWN).await.heading(), "Change my password");
        // Password managers request this URL to detect sites that answer every path with 200.
        let none = "/.well-known/resource-that-should-not-exist-whose-status-code-should-not-be-200";
        assert_eq!(browser.get(none).await.status, StatusCode::NOT_FOUND);
    }
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.workflows.clear();
    world.consensus.configure(passquorum_domain::config::ConfigChange::PutPolicy(Box::new(policy)));
    let sent = look(&mut Browser::new(world.node("n1")), KNOWN).await;
    assert_eq!(location(&sent), "/self-service/", "where nobody can change one");
}

#[tokio::test]
async fn unlock_reports_an_account_that_was_not_locked() {
    let world = world().await;
    for (locked, expected) in
        [(true, "Your account has been unlocked"), (false, "Your account was not locked")]
    {
        world.directory.edit("alice", |user| user.record.status.locked = locked);
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "unlock-account", "alice").await;
        browser.post(STEP, &ANSWERS).await;
        assert_eq!(browser.post(STEP, &[]).await.heading(), expected);
    }
}
