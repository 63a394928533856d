//! The site in the small window of a logon screen: no page links out of it.

use crate::browser::*;
use crate::fakes::*;
use crate::helpdesk_tasks::by_method::edit_policy;
use crate::perimeter::Wire;
use axum::Router;
use axum::body::Body;
use http::StatusCode;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::WorkflowId;

const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

/// Every URL in the page: of links, forms and loaded resources.
fn addresses(html: &str) -> Vec<&str> {
    let of = |attribute: &'static str| {
        html.split(attribute).skip(1).filter_map(|rest| rest.split_once('"').map(|(address, _)| address))
    };
    ["href=\"", "action=\"", "src=\""].into_iter().flat_map(of).collect()
}

fn stays_inside(page: &Page, entry_point: &str) {
    assert!(page.html.contains("<body class=\"small\">"), "{}", page.html);
    let stays =
        |address: &str| [entry_point, "/static/", "#", "?"].iter().any(|start| address.starts_with(start));
    let leads_out: Vec<_> = addresses(&page.html).into_iter().filter(|address| !stays(address)).collect();
    assert!(leads_out.is_empty() && !addresses(&page.html).is_empty(), "{leads_out:?}");
    for word in ["target=", "download", "window.open", "mailto:", "http://", "https://"] {
        assert!(!page.html.contains(word), "{word}: {}", page.html);
    }
}

async fn reset_from_the_logon_screen(router: Router, entrance: &str, entry_point: &str) {
    let mut browser = Browser::new(router);
    let page = browser.get(entrance).await;
    assert_eq!(page.status, StatusCode::OK);
    stays_inside(&page, entry_point);
    let start = format!("{entry_point}start/forgot-password");
    let step = format!("{entry_point}step");
    assert!(page.html.contains(&format!("href=\"{start}\"")), "{}", page.html);
    stays_inside(&browser.get(&start).await, entry_point);
    let page = browser.post(&start, &[("name", "not a name!\"\"")]).await;
    stays_inside(&page, entry_point);
    let page = browser.post(&start, &[("name", "alice")]).await;
    stays_inside(&page, entry_point);
    let page = browser.post(&step, &[("answer-0", "wrong"), ("answer-1", "wrong")]).await;
    stays_inside(&page, entry_point);
    let page = browser.post(&step, &ANSWERS).await;
    assert_eq!(page.heading(), "Choose a new password");
    stays_inside(&page, entry_point);
    let page = browser.post(&step, &NEW).await;
    assert_eq!(page.heading(), "Your password has been changed");
    stays_inside(&page, entry_point);
    // The same holds for an error page.
    let page = browser.get(&format!("{entry_point}nothing")).await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
    stays_inside(&page, entry_point);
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
        stays_inside(&page, entry_point);
    }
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
