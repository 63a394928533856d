//! A visitor's search for their own account. It is off by default, needs a CAPTCHA, is counted, and shows only users
//! whom a policy serves.

#![expect(clippy::unwrap_used, clippy::panic, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register};
use crate::captcha::sum;
use crate::fakes::World;
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, send, set};
use axum::Router;
use http::StatusCode;
use passquorum_domain::config::{
    ConfigChange, GeneralSettings, LogonSettings, PersonSearch, PersonalData, VisibleAttribute,
};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;

const SEARCH: &str = "/self-service/search/forgot-password";
const START: &str = "/self-service/start/forgot-password";

fn turn_on(world: &World, max_results: u32, edit: impl Fn(&mut GeneralSettings)) {
    let search = PersonSearch { max_results, attributes: [VisibleAttribute::Department].into() };
    let mut general = world.consensus.state().config().unwrap().general.clone();
    general.logon = LogonSettings { search: Some(search), ..LogonSettings::default() };
    edit(&mut general);
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

async fn world(max_results: u32) -> World {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    turn_on(&world, max_results, |_| {});
    world
}

/// Searches, and answers the check after its pause.
async fn search(world: &World, node: Router, words: &str) -> (Browser, Page) {
    let mut browser = Browser::new(node);
    browser.get(SEARCH).await;
    let check = browser.post(SEARCH, &[("name", words)]).await;
    assert!(check.html.contains("src=\"/static/captcha.js?v="), "{}", check.html);
    let challenge = check.hidden("challenge").unwrap();
    world.clock.forward(Span(5_000));
    let fields = [("name", words), ("challenge", challenge.as_str()), ("sum", &sum(&check))];
    let found = browser.post(SEARCH, &fields).await;
    (browser, found)
}

fn person(page: &Page) -> String {
    let after = page.html.split("name=\"person\" value=\"").nth(1).unwrap_or_else(|| panic!("{}", page.html));
    after.split('"').next().unwrap().to_owned()
}

#[tokio::test]
async fn there_is_none_until_somebody_turns_it_on() {
    let world = World::new();
    let mut browser = Browser::new(world.node("n1"));
    assert!(!browser.get(START).await.html.contains(SEARCH));
    assert_eq!(browser.get(SEARCH).await.status, StatusCode::NOT_FOUND);
    let page = browser.post(SEARCH, &[("name", "alice")]).await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get("/admin/general").await);
    set(&mut fields, "general.logon.search", "on");
    send(&mut browser, "/admin/general", &fields).await;
    let page = Browser::new(world.node("n1")).get(START).await;
    assert!(page.html.contains(&format!("href=\"{SEARCH}\"")), "{}", page.html);
}

#[tokio::test]
async fn selecting_a_result_equals_typing_the_name() {
    let world = world(5).await;
    world.directory.details.lock().unwrap().insert(("alice".into(), "department".into()), "Logistics".into());
    for node in [world.node("n1"), world.dmz_router(Wire::to(&world))] {
        let (mut browser, found) = search(&world, node, "ames ali").await;
        assert!(found.html.contains("<strong>Alice Ames</strong>"), "{}", found.html);
        assert!(found.html.contains("Logistics") && !found.html.contains("alice"), "{}", found.html);
        let chosen = person(&found);
        let page = browser.post(START, &[("person", &chosen)]).await;
        assert!(page.html.contains("<strong>Alice Ames</strong>"), "{}", page.html);
        assert_eq!(browser.post(STEP, &ANSWERS).await.heading(), "Choose a new password");
        let mut thief = Browser::new(world.node("n1"));
        thief.get(START).await;
        let page = thief.post(START, &[("person", &chosen)]).await;
        assert!(page.html.contains("PQ-SESSION-EXPIRED"), "of another browser: {}", page.html);
    }
    let state = world.consensus.state();
    assert_eq!(state.audit().filter(|record| record.event == AuditEvent::PeopleSearched).count(), 2);
}

#[tokio::test]
async fn search_hides_unmanaged_users_and_excess_matches() {
    let world = world(1).await;
    for words in ["olga", "hilda help", "nobody", "*lic*"] {
        let (_, found) = search(&world, world.node("n1"), words).await;
        assert!(found.html.contains("We found no matching user"), "{words}: {}", found.html);
    }
    world.directory.edit("bob", |user| user.record.display_name = "Alina Burns".into());
    let (_, found) = search(&world, world.node("n1"), "ali").await;
    assert!(found.html.contains("Too many people") && !found.html.contains("Ames"), "{}", found.html);
}

#[tokio::test]
async fn a_check_is_good_for_its_own_words_and_each_search_is_counted() {
    let world = world(5).await;
    turn_on(&world, 5, |general| general.source_limit.threshold = 1);
    // The success of her registration adds one start.
    let node = world.node("n1");
    let mut browser = Browser::new(node.clone());
    browser.get(SEARCH).await;
    let check = browser.post(SEARCH, &[("name", "alice")]).await;
    let challenge = check.hidden("challenge").unwrap();
    world.clock.forward(Span(5_000));
    let fields = [("name", "bob"), ("challenge", challenge.as_str()), ("sum", &sum(&check))];
    let page = browser.post(SEARCH, &fields).await;
    assert!(page.html.contains("This check has expired") && !page.html.contains("Burns"), "{}", page.html);
    for refused in [false, false, true] {
        let (_, found) = search(&world, node.clone(), "alice").await;
        assert_eq!(found.html.contains("PQ-TOO-MANY-REQUESTS"), refused, "{}", found.html);
    }
}

#[tokio::test]
async fn names_are_either_hidden_or_searched() {
    let world = World::new();
    turn_on(&world, 5, |_| {});
    let config = world.consensus.state().config().unwrap().clone();
    let general = GeneralSettings { personal_data: PersonalData::Hidden, ..config.general.clone() };
    let problems = config.with_change(ConfigChange::SetGeneral(general)).unwrap_err();
    assert_eq!(problems[0].field, "general.logon.search");
}
