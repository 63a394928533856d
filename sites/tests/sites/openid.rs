//! An outside identity as the proof of a user.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

pub(crate) mod issuer;
mod staff;

use crate::browser::{Browser, Page, STEP, start};
use crate::fakes::World;
use crate::perimeter::Wire;
use crate::plans;
use axum::body::Body;
use http::StatusCode;
use issuer::{Played, SITE, query};
use passquorum_domain::policy::workflow::{Activity, Factor, FactorAuthentication, ResetPassword};
use passquorum_domain::ports::Vault as _;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::audit::note::split_detail;
use serde_json::{Value, json};
use std::sync::Arc;

const PASSED: &str = "Choose a new password";
const STALE: &str = "belongs to another sign-in";
const OF_ANOTHER: &str = "does not belong to this user name";
const AWAY: &str = "returned an invalid response";
const UNUSABLE: &str = "finds the cause in the audit";
const CLOCKS: &str = "compare the clocks";

pub(crate) fn by_identity() -> (World, Arc<Played>) {
    let world = World::new();
    let issuer = Played::serving(&world);
    world.set_steps(vec![
        Activity::AuthenticateWithFactor(FactorAuthentication {
            factor: Factor::Identity("corp".parse().unwrap()),
        }),
        Activity::ResetPassword(ResetPassword {
            unlock: true,
            must_change: false,
            offline: false,
            hooks: None,
        }),
    ]);
    (world, issuer)
}

fn after(page: &Page, start: &str) -> String {
    let value = page.html.split_once(start).and_then(|(_, rest)| rest.split_once('"'));
    assert!(value.is_some(), "no {start} in {}", page.html);
    value.unwrap().0.replace("&#38;", "&").replace("&amp;", "&")
}

pub(crate) fn link(page: &Page) -> String {
    after(page, "id=\"issuer\" href=\"")
}

async fn get_at(browser: &mut Browser, host: &str, path: &str) -> Page {
    browser.send(browser.request("GET", path).header("host", host).body(Body::empty()).unwrap()).await
}

/// Opens a URL as a browser does that comes from another site, and sends the form of that page.
pub(crate) async fn come_back(browser: &mut Browser, url: &str) -> Page {
    let (host, path) = url.strip_prefix("https://").unwrap().split_once('/').unwrap();
    let mut crossing = browser.clone();
    crossing.cookies.retain(|name, _| name == "__Host-pq-browser");
    let page = get_at(&mut crossing, host, &format!("/{path}")).await;
    if page.status != StatusCode::OK {
        return page;
    }
    (browser.csrf, browser.step) = (crossing.csrf, crossing.step);
    let returned = after(&page, "name=\"returned\" value=\"");
    browser.post(&after(&page, "<form method=\"post\" action=\""), &[("returned", &returned)]).await
}

async fn begin(world: &World, name: &str) -> (Browser, String) {
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "forgot-password", name).await;
    (browser, link(&page))
}

/// The notes of the audit, one a line.
fn notes(world: &World) -> String {
    let open = |detail| split_detail(&world.vault.open(KeyPurpose::AuditDetail, &[], detail).unwrap()).0;
    world
        .consensus
        .state()
        .audit()
        .filter_map(|record| record.detail.as_ref())
        .map(open)
        .collect::<Vec<_>>()
        .join("\n")
}

#[track_caller]
fn is_refused(page: &Page, words: &str) {
    assert!(page.html.contains(words) && !page.status.is_success(), "{words}: {} {}", page.status, page.html);
}

#[tokio::test]
async fn a_user_resets_their_password_after_a_fresh_sign_in_at_the_issuer() {
    let (world, issuer) = by_identity();
    let (mut browser, link) = begin(&world, "alice").await;
    assert_eq!(query(&link).text("prompt"), Some("login"));
    assert_eq!(query(&link).text("redirect_uri"), Some("https://pw.example.com/openid/return"));
    browser.node = world.node("n2");
    let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &Value::Null)).await;
    assert_eq!(page.heading(), PASSED, "{}", page.html);
    browser.post(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
    assert!(!notes(&world).contains("code-0") && !notes(&world).contains("planted"));
}

#[tokio::test]
async fn dmz_callbacks_use_the_browsers_host() {
    let (world, issuer) = by_identity();
    for entry_point in ["self-service", "logon", "logon-old"] {
        let mut browser = Browser::new(world.dmz_router(Wire::to(&world)));
        let first = format!("/{entry_point}/start/forgot-password");
        let step = format!("/{entry_point}/step");
        browser.get(&first).await;
        browser.post(&first, &[("name", "alice")]).await;
        let unlisted = get_at(&mut browser, "other.example.com", &step).await;
        assert!(unlisted.html.contains(SITE) && !unlisted.html.contains(issuer::URL), "{}", unlisted.html);
        let link = link(&get_at(&mut browser, "DMZ.example.com:8443", &step).await);
        assert_eq!(query(&link).text("redirect_uri"), Some("https://dmz.example.com:8443/openid/return"));
        let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &Value::Null)).await;
        assert!(page.heading() == PASSED && page.html.contains(&format!("action=\"{step}")), "{}", page.html);
    }
}

#[tokio::test]
async fn invalid_token_is_rejected_and_audited() {
    let now = by_identity().1.now();
    for (changes, words, cause) in [
        (json!({ "aud": "other" }), UNUSABLE, "another audience"),
        (json!({ "iss": "https://other.example.com" }), UNUSABLE, "another issuer"),
        (json!({ "email_verified": false }), UNUSABLE, "has not verified the claim \"email\""),
        (json!({ "nonce": "other" }), STALE, "nonce differs"),
        (json!({ "iat": now - 3600, "exp": now - 600 }), CLOCKS, "expired 600 seconds ago"),
        (json!({ "iat": now + 300, "auth_time": now + 300 }), CLOCKS, "differ by 300 seconds"),
        (json!({ "iat": now - 600, "auth_time": now - 600 }), CLOCKS, "differ by 300 seconds"),
        (json!({ "auth_time": now - 3600 }), "has used an earlier sign-in", "3600 seconds old"),
    ] {
        let (world, issuer) = by_identity();
        let (mut browser, link) = begin(&world, "alice").await;
        let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &changes)).await;
        is_refused(&page, words);
        is_refused(&page, "4 attempts left");
        assert!(notes(&world).contains(cause), "{cause}: {}", notes(&world));
    }
}

#[tokio::test]
async fn an_issuer_that_requires_a_strong_sign_in_takes_no_other_and_one_that_requires_none_is_warned_of() {
    for (claim, strong, weak) in [
        ("acr", json!("mfa"), json!("pwd")),
        ("amr", json!(["pwd", "mfa"]), json!(["pwd"])),
        ("acrs", json!(["mfa"]), json!(["c2"])),
    ] {
        let (world, issuer) = by_identity();
        let warnings = || passquorum_domain::projections::factors::findings(&world.consensus.state()).len();
        assert_eq!(warnings(), 1);
        issuer::configure(&world, |factors| {
            factors.issuers[0].assurance_claim = serde_json::from_value(json!(claim)).unwrap();
            factors.issuers[0].assurance_values = vec!["mfa".to_owned()];
        });
        assert_eq!(warnings(), 0);
        let (mut browser, link) = begin(&world, "alice").await;
        let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &json!({ claim: weak }))).await;
        is_refused(&page, "was not strong enough");
        let (mut browser, link) = begin(&world, "alice").await;
        let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &json!({ claim: null }))).await;
        is_refused(&page, UNUSABLE);
        assert!(notes(&world).contains(&format!("no usable claim \"{claim}\"")), "{}", notes(&world));
        let (mut browser, link) = begin(&world, "alice").await;
        let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &json!({ claim: strong }))).await;
        assert_eq!(page.heading(), PASSED, "{claim}");
    }
}

#[tokio::test]
async fn a_password_alone_passes_only_at_an_independent_issuer() {
    for (amr, independent, passes) in [
        (json!(["pwd"]), false, false),
        (json!("pwd"), false, false),
        (json!(["pwd", "otp"]), false, true),
        (json!(["pwd"]), true, true),
    ] {
        let (world, issuer) = by_identity();
        let before = world.consensus.state().config().unwrap().clone();
        issuer::configure(&world, |factors| {
            factors.issuers[0].assurance_claim = serde_json::from_value(json!("acrs")).unwrap();
            factors.issuers[0].assurance_values = vec!["c1".to_owned()];
            factors.issuers[0].independent = independent;
        });
        let after = world.consensus.state().config().unwrap().clone();
        let warnings = plans::warnings(&world.ports(), &before, &after).await;
        assert!(warnings.concat().contains("Conditional Access"), "{warnings:?}");
        let (mut browser, link) = begin(&world, "alice").await;
        let claims = json!({ "acrs": ["c1"], "amr": amr });
        let page = come_back(&mut browser, &issuer.sign_in(&link, "alice", &claims)).await;
        assert_eq!(page.heading() == PASSED, passes, "{claims}");
    }
}

#[tokio::test]
async fn a_withdrawn_key_stops_working_and_a_new_one_works_at_once() {
    let (world, issuer) = by_identity();
    let (mut browser, first) = begin(&world, "alice").await;
    issuer.state().keys = (0, 1);
    let page = come_back(&mut browser, &issuer.sign_in(&first, "alice", &Value::Null)).await;
    is_refused(&page, UNUSABLE);
    assert!(notes(&world).contains("none of the keys"));
    issuer.state().keys = (2, 2);
    let page = come_back(&mut browser, &issuer.sign_in(&link(&page), "alice", &Value::Null)).await;
    assert_eq!(page.heading(), PASSED);
}

#[tokio::test]
async fn the_identity_of_another_person_or_of_several_looks_the_same_for_every_name_and_leads_to_the_lock() {
    let (world, issuer) = by_identity();
    world.directory.edit("olga", |user| user.record.email = Some("alice@mail.example".into()));
    for name in ["alice", "nobody"] {
        let (mut browser, mut next) = begin(&world, name).await;
        assert!(!next.contains(name));
        for (identity, left) in [("bob", 4), ("alice", 3), ("unknown", 2)] {
            let page = come_back(&mut browser, &issuer.sign_in(&next, identity, &Value::Null)).await;
            is_refused(&page, OF_ANOTHER);
            is_refused(&page, &format!("{left} attempts left"));
            next = link(&page);
        }
        let page = come_back(&mut browser, &issuer.sign_in(&next, "bob", &Value::Null)).await;
        is_refused(
            &come_back(&mut browser, &issuer.sign_in(&link(&page), "bob", &Value::Null)).await,
            "This method is locked here",
        );
    }
}

#[tokio::test]
async fn a_return_proves_nothing_in_another_run() {
    let (world, issuer) = by_identity();
    let (_, victim) = begin(&world, "alice").await;
    let stolen = issuer.sign_in(&victim, "alice", &Value::Null);
    let (mut thief, _) = begin(&world, "alice").await;
    let page = thief.post(STEP, &[("returned", &stolen)]).await;
    is_refused(&page, STALE);
    let state = query(&link(&page)).text("state").unwrap().to_owned();
    let page = thief
        .post(STEP, &[("returned", &format!("https://evil.example/openid/return?state={state}&code=code-0"))])
        .await;
    is_refused(&page, STALE);
    assert_eq!(issuer.request_count("token"), 0);
    // With the thief's own state the code reaches the issuer, but the verifier is wrong.
    let state = query(&link(&page)).text("state").unwrap().to_owned();
    is_refused(&thief.post(STEP, &[("state", &state), ("code", "code-0")]).await, STALE);
    assert_eq!(issuer.request_count("token"), 1);
}

#[tokio::test]
async fn the_return_page_sends_its_form_only_to_a_step_or_a_sign_in() {
    use base64::Engine as _;
    let (world, _) = by_identity();
    for (action, status) in [
        ("/admin/sign-out", StatusCode::BAD_REQUEST),
        ("/admin/tokens", StatusCode::BAD_REQUEST),
        ("https://evil.example/self-service/step?x=1", StatusCode::OK),
    ] {
        let note = base64::engine::general_purpose::URL_SAFE_NO_PAD.encode(format!("{action} \"><b>"));
        let path = format!("/openid/return?code=1&state={}{note}", "a".repeat(43));
        let page = Browser::new(world.node("n1")).get(&path).await;
        assert!(
            page.status == status && !page.html.contains(action) && !page.html.contains("<b>"),
            "{}",
            page.html
        );
    }
}

#[tokio::test]
async fn the_same_return_at_three_nodes_redeems_its_code_once_and_gets_one_answer() {
    let (world, issuer) = by_identity();
    let (browser, link) = begin(&world, "alice").await;
    let url = issuer.sign_in(&link, "alice", &Value::Null);
    let at = async |node| come_back(&mut Browser { node: world.node(node), ..browser.clone() }, &url).await;
    let (first, second, third) = tokio::join!(at("n1"), at("n2"), at("n3"));
    for page in [first, second, third, at("n1").await] {
        assert_eq!(page.heading(), PASSED, "{}", page.html);
    }
    assert_eq!(issuer.request_count("token"), 1);
}

#[tokio::test]
async fn an_issuer_that_is_away_or_declines_is_named_and_reloading_does_not_reach_it() {
    let (world, issuer) = by_identity();
    let (mut browser, first) = begin(&world, "alice").await;
    let declined =
        issuer.sign_in(&first, "alice", &Value::Null).replace("code=code-0", "error=access_denied");
    let page = come_back(&mut browser, &declined).await;
    is_refused(&page, "did not sign you in");
    issuer.state().is_away = true;
    is_refused(&come_back(&mut browser, &issuer.sign_in(&link(&page), "alice", &Value::Null)).await, AWAY);
    assert!(notes(&world).contains("token endpoint: it cannot be reached"), "{}", notes(&world));
    world.clock.forward(Span::minutes(1));
    for _ in 0..5 {
        assert!(!browser.get(STEP).await.html.contains(issuer::URL));
    }
    assert_eq!(issuer.request_count("openid-configuration"), 2);
    issuer.state().is_away = false;
    world.clock.forward(Span::seconds(10));
    let page = browser.post(STEP, &[]).await;
    assert_eq!(
        come_back(&mut browser, &issuer.sign_in(&link(&page), "alice", &Value::Null)).await.heading(),
        PASSED
    );
}
