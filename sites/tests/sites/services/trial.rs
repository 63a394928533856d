//! The Admin page that tries a factor.

use super::*;
use crate::staff::administrator;
use passquorum_domain::state::audit::Actor;

const TRY: &str = "/admin/factors/try";

async fn open(browser: &mut Browser, factor: &str, name: &str) -> Page {
    browser.get(TRY).await;
    browser.post(TRY, &[("factor", factor), ("name", name)]).await
}

async fn go_on(browser: &mut Browser, page: &Page, field: (&str, &str)) -> Page {
    browser.post(TRY, &[("trial", &page.hidden("trial").unwrap()), field]).await
}

#[tokio::test(start_paused = true)]
async fn an_administrator_goes_through_a_challenge_and_costs_the_user_no_attempt() {
    let (world, played) = world("radius");
    let mut browser = administrator(&world).await;
    assert_contains(&open(&mut browser, "radius", "nobody").await, "No user has this name");
    assert_contains(&open(&mut browser, "app", "alice").await, "Choose one of the methods.");
    played.script().silent = vec![FIRST, SECOND];
    let page = open(&mut browser, "radius", "alice").await;
    let page = go_on(&mut browser, &page, ("passcode", "pin")).await;
    assert_contains(&page, "RADIUS server second.example.test:1812: it did not answer in time");
    played.script().silent.clear();
    let page = go_on(&mut browser, &page, ("passcode", "wrong")).await;
    assert_contains(&page, "No such user");
    let page = go_on(&mut browser, &page, ("passcode", "pin")).await;
    assert_contains(&page, "Read this to the caller.");
    assert_contains(&go_on(&mut browser, &page, ("response", "424242")).await, "The test passed");
    let state = world.consensus.state();
    let exchanges = state.audit().filter(|record| matches!(record.event, AuditEvent::ExchangeBegun(_)));
    assert_eq!(exchanges.filter(|record| record.actor != Actor::Anonymous).count(), 4);
    assert_contains(
        &begin(&world, "alice").await.post(STEP, &[("passcode", "wrong")]).await,
        "You have 4 attempts left.",
    );
}

#[tokio::test(start_paused = true)]
async fn an_administrator_reads_why_a_message_did_not_leave_and_that_a_request_was_declined() {
    let (world, played) = world("provider:sms");
    let mut browser = administrator(&world).await;
    world.directory.edit("bob", |user| user.record.email = Some("+44 7700 900123".into()));
    let page = open(&mut browser, "provider:sms", "bob").await;
    assert_contains(&go_on(&mut browser, &page, SEND[0]).await, "allowed_prefixes");
    played.script().approval = "denied";
    let page = open(&mut browser, "provider:push", "alice").await;
    let page = go_on(&mut browser, &page, SEND[0]).await;
    assert_contains(&page, "Read this number to the caller.");
    let page = go_on(&mut browser, &page, ("wait", "on")).await;
    assert_contains(&page, "The request was declined.");
    assert!(!page.html.contains("data-wait"));
}
