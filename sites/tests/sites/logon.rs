//! The site in the small window of a logon screen: no page links out of it.

use crate::browser::*;
use crate::fakes::*;
use crate::helpdesk_tasks::by_method::{add_app, edit_policy, next_code, take_methods};
use crate::perimeter::Wire;
use axum::Router;
use axum::body::Body;
use http::StatusCode;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::WorkflowId;
use std::collections::BTreeSet;

const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

/// Every URL in the page: of links, forms and loaded resources.
fn addresses(html: &str) -> Vec<&str> {
    let of = |attribute: &'static str| {
        html.split(attribute).skip(1).filter_map(|rest| rest.split_once('"').map(|(address, _)| address))
    };
    ["href=\"", "action=\"", "src=\""].into_iter().flat_map(of).collect()
}

/// The tests' browser calls this for every page. Only the step of an identity provider has to lead to that provider.
pub(crate) fn check_page(path: &str, page: &Page) {
    let entry_point = ["/logon/", "/logon-old/"].into_iter().find(|start| path.starts_with(start));
    if let Some(entry_point) =
        entry_point.filter(|_| page.html.contains("<body") && !page.html.contains("/authorize?"))
    {
        stays_inside(page, entry_point);
    }
}

fn stays_inside(page: &Page, entry_point: &str) {
    assert!(page.html.contains("<body class=\"small\">"), "{}", page.html);
    let stays =
        |address: &str| [entry_point, "/static/", "#", "?"].iter().any(|start| address.starts_with(start));
    let leads_out: Vec<_> = addresses(&page.html).into_iter().filter(|address| !stays(address)).collect();
    assert!(leads_out.is_empty() && !addresses(&page.html).is_empty(), "{leads_out:?}");
    for word in ["target=", "download", "window.open", "mailto:"] {
        assert!(!page.html.contains(word), "{word}: {}", page.html);
    }
}

async fn reset_from_the_logon_screen(router: Router, entrance: &str, entry_point: &str) {
    let mut browser = Browser::new(router);
    let page = browser.get(entrance).await;
    assert_eq!(page.status, StatusCode::OK);
    let start = format!("{entry_point}start/forgot-password");
    let step = format!("{entry_point}step");
    assert!(page.html.contains(&format!("href=\"{start}\"")), "{}", page.html);
    browser.get(&start).await;
    browser.post(&start, &[("name", "not a name!\"\"")]).await;
    browser.post(&start, &[("name", "alice")]).await;
    browser.post(&step, &[("answer-0", "wrong"), ("answer-1", "wrong")]).await;
    let page = browser.post(&step, &ANSWERS).await;
    assert_eq!(page.heading(), "Choose a new password");
    let page = browser.post(&step, &NEW).await;
    assert_eq!(page.heading(), "Your password has been changed");
    // The same holds for an error page.
    let page = browser.get(&format!("{entry_point}nothing")).await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_reset_from_the_logon_screen_never_leads_out_of_its_window() {
    for (entrance, entry_point) in [("/PMUser/Login.aspx", "/logon-old/"), ("/logon", "/logon/")] {
        let world = World::new();
        let node = world.node("n1");
        register(&node, "alice", "Alice-0ld-Secret").await;
        reset_from_the_logon_screen(node, entrance, entry_point).await;
        assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
    }
}

#[tokio::test]
async fn logon_screen_reset_works_on_a_dmz_node() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let perimeter = world.dmz_router(Wire::to(&world));
    reset_from_the_logon_screen(perimeter, "/PMUSER/", "/logon-old/").await;
    assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
}

/// Follows the pages from the first URL to the lookup, both on a voter and through a DMZ node.
#[tokio::test]
async fn lookup_receives_the_client_computers_controller() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert_eq!(*world.directory.near.lock().unwrap(), Vec::<String>::new());
    for router in [world.node("n1"), world.dmz_router(Wire::to(&world))] {
        let mut browser = Browser::new(router);
        let page = browser.get("/PMUser/?dc=DC7.corp.example").await;
        let start = "/logon-old/start/forgot-password?dc=dc7.corp.example";
        assert!(page.html.contains(&format!("href=\"{start}\"")), "{}", page.html);
        let page = browser.get(start).await;
        assert!(page.html.contains("name=\"dc\" value=\"dc7.corp.example\""), "{}", page.html);
        // The controller is kept after an invalid user name.
        let start = "/logon-old/start/forgot-password";
        let page = browser.post(start, &[("name", "\\alice"), ("dc", "dc7.corp.example")]).await;
        assert!(page.html.contains("name=\"dc\" value=\"dc7.corp.example\""), "{}", page.html);
        browser.post(start, &[("name", "alice"), ("dc", "dc7.corp.example")]).await;
    }
    let hostile = [("name", "alice"), ("dc", "ldaps://127.0.0.1:636/")];
    let mut browser = Browser::new(world.node("n1"));
    browser.get("/logon/start/forgot-password").await;
    browser.post("/logon/start/forgot-password", &hostile).await;
    assert_eq!(*world.directory.near.lock().unwrap(), ["dc7.corp.example"; 2]);
}

#[tokio::test]
async fn the_logon_screen_takes_a_temporary_access_code() {
    let world = World::new();
    let passcode = Workflow::defaults(|| WorkflowId(uuid::Uuid::from_u128(900))).remove(5);
    edit_policy(&world, |policy| policy.workflows.push(passcode));
    for (entrance, entry_point) in [("/PMUser/", "/logon-old/"), ("/logon/", "/logon/")] {
        let mut browser = Browser::new(world.node("n1"));
        let start = format!("{entry_point}start/use-passcode");
        assert!(addresses(&browser.get(entrance).await.html).contains(&start.as_str()));
        browser.get(&start).await;
        let page = browser.post(&start, &[("name", "alice")]).await;
        assert!(page.html.contains("name=\"passcode\""), "{}", page.html);
    }
}

/// Follows every link and presses every button, with right and with wrong input, as a new user and as one with an app.
#[tokio::test]
async fn no_page_of_any_task_leads_out() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    let (state, mut headings) = (world.consensus.state(), BTreeSet::new());
    let first_page = Browser::new(world.node("n1")).get("/logon/").await;
    let tasks =
        Vec::from_iter(addresses(&first_page.html).into_iter().filter(|link| link.contains("/start/")));
    let starts =
        tasks.iter().flat_map(|task| ["alice", "bob"].map(|name| (*task, name, Vec::<String>::new())));
    let (mut pending, mut seen) = (Vec::from_iter(starts), BTreeSet::new());
    while let Some((task, name, buttons)) = pending.pop() {
        world.consensus.set_state(state.clone());
        let mut browser = Browser::new(world.node("n1"));
        browser.get(task).await;
        let mut page = browser.post(task, &[("name", name)]).await;
        for button in &buttons {
            let (password, code) = (world.directory.user(name).password, next_code(&world, &key));
            let right =
                [&ANSWERS[..], &NEW, &[("password", &password), ("code", &code), (button, "on")]].concat();
            let fields =
                right.into_iter().filter(|(field, _)| page.html.contains(&format!("name=\"{field}\"")));
            page = browser.post("/logon/step", &Vec::from_iter(fields)).await;
        }
        headings.insert(page.heading().to_owned());
        let tags = page.html.split("<button").skip(1).filter_map(|rest| rest.split('>').next());
        let named = tags.filter_map(|tag| tag.split("name=\"").nth(1)?.split('"').next());
        for button in named.chain([""]).filter(|_| page.hidden("step").is_some()) {
            if seen.insert((task, name, page.heading().to_owned(), button.to_owned())) {
                pending.push((task, name, [&buttons[..], &[button.to_owned()]].concat()));
            }
        }
        browser.post("/logon/step", &[]).await;
        for link in addresses(&page.html).into_iter().filter(|link| link.starts_with("/logon/")) {
            browser.get(link).await;
        }
    }
    assert!(headings.len() >= 7 && headings.iter().any(|heading| heading.contains(" app")), "{headings:?}");
}

#[tokio::test]
async fn an_old_client_is_led_on_in_a_way_that_it_knows() {
    let world = World::new();
    let mut browser = Browser::new(world.node("n1"));
    let page = browser.send(browser.request("GET", "/PMUser/").body(Body::empty()).unwrap()).await;
    assert_eq!(page.status, StatusCode::FOUND);
    let page = browser.send(browser.request("POST", "/PMUser/").body(Body::empty()).unwrap()).await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
}
