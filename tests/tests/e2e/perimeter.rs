//! A reset from outside, through Chromium, HAProxy, a DMZ node, a voter and a real domain. The leader dies on the
//! way. At the end all voters die, and then the DMZ node.

mod recipe;

use crate::World;
use crate::journey::{
    FORGOTTEN, choose_password, give_answers, nothing_planted_is_on_disk, picture, screenshots, start_task,
};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use reqwest::{Client, StatusCode};
use std::time::Duration;

/// How long the realm may take to recover. This is only a timeout, not a performance target.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(60);

/// Waits until the DMZ node knows a new leader and has no reverse stream from `gone`. Then waits until a ready
/// node answers through the balancer.
async fn led_by_another_than(gone: u64, world: &World, node: u64, client: &Client, balancer: &HaProxy) {
    wait::until("another voter leads, and the node knows it", RECOVERY_TIMEOUT, || async {
        let status = world.realm.status(node).await.ok()?;
        let is_followed = status["leader"].as_u64().is_some_and(|leader| leader != gone);
        let lends = status["lenders"].as_array()?.iter().any(|lender| lender == gone);
        (is_followed && !lends && status["quorum"] == true).then_some(())
    })
    .await
    .unwrap();
    wait::until("the node is ready behind the balancer", RECOVERY_TIMEOUT, || async {
        let answer = client.get(format!("{}/ready", balancer.url())).send().await.ok()?;
        (answer.status() == StatusCode::OK && balancer.sees_a_ready_node().await.unwrap()).then_some(())
    })
    .await
    .unwrap();
}

/// Requests a page, and returns the status and the `Retry-After` header.
async fn fetch_page(client: &Client, url: &str) -> (StatusCode, String) {
    let answer = client.get(url).send().await.unwrap();
    let later = answer.headers().get("retry-after").map(|value| value.to_str().unwrap().to_owned());
    (answer.status(), later.unwrap_or_default())
}

/// Checks the page for an outage. It must fit the window, show advice and the error code, and load and run without
/// errors.
async fn assert_unavailable(browser: &Browser, url: &str, code: &str, name: &str) {
    browser.console().await.unwrap();
    browser.open(url).await.unwrap();
    for words in ["Not available at the moment", "try again", "helpdesk", code] {
        browser.wait_for_text(words).await.unwrap();
    }
    for viewport in [Viewport::Phone, Viewport::Desktop] {
        browser.resize(viewport).await.unwrap();
        let wider = "return document.documentElement.scrollWidth - document.documentElement.clientWidth";
        assert_eq!(browser.execute(wider).await.unwrap(), 0, "{name} is wider than {viewport:?}");
    }
    picture(browser, name).await;
    let console = browser.console().await.unwrap();
    assert!(
        console.len() == 1 && console[0].contains("503"),
        "the page's own status, and nothing else: {console:?}"
    );
}

#[tokio::test]
async fn reset_through_the_dmz_survives_leader_failure() {
    let mut world = World::start().await;
    let (node, balancer) = recipe::follow(&mut world).await;
    let site = balancer.url();
    let client = https::client(Trust::Ca(&balancer.ca_pem().unwrap())).unwrap();
    for path in ["/admin/", "/Helpdesk/", "/api/v1/status", "/%6detrics"] {
        assert_eq!(fetch_page(&client, &format!("{site}{path}")).await.0, StatusCode::FORBIDDEN, "{path}");
    }
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();

    start_task(&browser, &site, "register", "alice").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", &seeded_password("alice")).await.unwrap();
    browser.submit().await.unwrap();
    give_answers(&browser).await;
    browser.wait_for_text("Your security questions have been saved").await.unwrap();

    start_task(&browser, &site, "forgot-password", "alice").await;
    give_answers(&browser).await;
    choose_password(&browser, FORGOTTEN).await;
    let leader = world.leader(node).await;
    world.realm.cluster.kill9(leader).await.unwrap();
    led_by_another_than(leader, &world, node, &client, &balancer).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("alice", FORGOTTEN).await.unwrap(), "the new password binds");

    // With all voters dead, the DMZ node reports the outage, also through the balancer.
    for voter in (1..=3).filter(|voter| *voter != leader) {
        world.realm.cluster.kill9(voter).await.unwrap();
    }
    wait::until("the balancer has taken the node out", RECOVERY_TIMEOUT, || async {
        (!balancer.sees_a_ready_node().await.unwrap()).then_some(())
    })
    .await
    .unwrap();
    let start = format!("{site}/self-service/start/forgot-password");
    assert_unavailable(&browser, &start, "PQ-NO-VOTER", "17-no-voter").await;
    assert_eq!(fetch_page(&client, &start).await, (StatusCode::SERVICE_UNAVAILABLE, "5".to_owned()));
    assert_eq!(
        fetch_page(&client, &format!("{site}/self-service/")).await.0,
        StatusCode::OK,
        "it needs nobody"
    );

    // With the DMZ node dead too, the balancer reports the outage.
    world.realm.cluster.kill9(node).await.unwrap();
    assert_unavailable(&browser, &start, "PQ-NO-NODE", "18-no-node").await;
    assert_eq!(fetch_page(&client, &start).await, (StatusCode::SERVICE_UNAVAILABLE, "5".to_owned()));

    browser.stop().await.unwrap();
    balancer.stop().await.unwrap();
    nothing_planted_is_on_disk(&world);
    world.stop().await;
}
