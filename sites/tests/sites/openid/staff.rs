//! Staff who sign in at an issuer, or pass it as their second factor.

use super::issuer::{Played, URL, configure, query};
use super::{AWAY, CLOCKS, STALE, UNUSABLE, come_back, is_refused, link, notes};
use crate::browser::{Browser, Page};
use crate::fakes::{CONNECTION, World};
use crate::staff::{location, look};
use http::StatusCode;
use passquorum_domain::config::factors::{ClaimedGroup, StaffRole};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::time::Span;
use serde_json::{Value, json};
use std::sync::Arc;

fn federated() -> (World, Arc<Played>) {
    let world = World::new();
    let issuer = Played::serving(&world);
    configure(&world, |factors| factors.staff.issuers = vec!["corp".parse().unwrap()]);
    (world, issuer)
}

/// The link to the issuer that a site's sign-in leads to.
async fn leave(browser: &mut Browser, site: &str) -> String {
    location(&look(browser, &format!("/{site}/sign-in/openid/corp")).await).to_owned()
}

async fn sign_in(
    (world, issuer): (&World, &Played),
    site: &str,
    name: &str,
    changes: &Value,
) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let url = issuer.sign_in(&leave(&mut browser, site).await, name, changes);
    browser.node = world.node("n2");
    let page = come_back(&mut browser, &url).await;
    (browser, page)
}

async fn opens(browser: &mut Browser, path: &str) -> bool {
    look(browser, path).await.status == StatusCode::OK
}

#[tokio::test]
async fn the_directory_decides_who_of_the_issuers_users_gets_into_which_site() {
    let (world, issuer) = federated();
    for (site, name, is_in) in [
        ("admin", "root", true),
        ("helpdesk", "hilda", true),
        ("admin", "hilda", false),
        ("admin", "alice", false),
        ("admin", "unknown", false),
    ] {
        let (mut browser, page) =
            sign_in((&world, &issuer), site, name, &json!({ "groups": ["admins"] })).await;
        assert_eq!(
            page.status,
            if is_in { StatusCode::OK } else { StatusCode::FORBIDDEN },
            "{name}: {}",
            page.html
        );
        assert_eq!(opens(&mut browser, &format!("/{site}/")).await, is_in, "{name}");
    }
    assert!(
        notes(&world).contains("by the issuer corp")
            && notes(&world).contains("no account has this value in mail")
    );
}

#[tokio::test]
async fn claimed_groups_replace_those_of_the_directory_for_as_long_as_the_settings_name_them() {
    let (world, issuer) = federated();
    let group = DistinguishedName::parse("CN=PQ Admins,DC=example,DC=com").unwrap();
    configure(&world, |factors| {
        factors.issuers[0].groups_claim = Some("groups".into());
        factors.issuers[0].groups =
            vec![ClaimedGroup { value: "admins".into(), connection: CONNECTION, group }];
    });
    let (_, page) = sign_in((&world, &issuer), "admin", "root", &json!({ "groups": ["users"] })).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN);
    let (mut alice, _) =
        sign_in((&world, &issuer), "admin", "alice", &json!({ "groups": ["users", "admins"] })).await;
    assert!(opens(&mut alice, "/admin/").await);
    configure(&world, |factors| factors.issuers[0].groups.clear());
    alice.node = world.node("n3");
    assert!(!opens(&mut alice, "/admin/").await);
}

#[tokio::test]
async fn a_return_at_three_nodes_gives_one_session_which_no_repetition_revives_after_the_sign_out() {
    let (world, issuer) = federated();
    let mut browser = Browser::new(world.node("n1"));
    let url = issuer.sign_in(&leave(&mut browser, "admin").await, "root", &Value::Null);
    let at = async |node| {
        let mut copy = Browser { node: world.node(node), ..browser.clone() };
        come_back(&mut copy, &url).await;
        copy
    };
    let (mut first, mut second, mut third) = tokio::join!(at("n1"), at("n2"), at("n3"));
    assert!(opens(&mut second, "/admin/").await && opens(&mut third, "/admin/").await);
    let page = first.post("/admin/sign-out", &[]).await;
    assert!(link(&page).starts_with(&format!("{URL}/end?client_id=pq&id_token_hint=ey")), "{}", link(&page));
    for mut copy in [first, second, third, at("n2").await] {
        assert!(!opens(&mut copy, "/admin/").await);
    }
    assert_eq!(issuer.request_count("token"), 1);
}

#[tokio::test]
async fn an_old_session_at_the_issuer_is_no_fresh_proof() {
    let (world, issuer) = federated();
    for old in [json!({ "auth_time": issuer.now() - 3600 }), json!({ "auth_time": null })] {
        let (mut browser, _) = sign_in((&world, &issuer), "admin", "root", &old).await;
        assert!(opens(&mut browser, "/admin/").await && !opens(&mut browser, "/admin/roles").await);
        let again = leave(&mut browser, "admin").await;
        assert_eq!(query(&again).text("prompt"), Some("login"));
        assert!(!come_back(&mut browser, &issuer.sign_in(&again, "root", &old)).await.status.is_success());
        let again = leave(&mut browser, "admin").await;
        come_back(&mut browser, &issuer.sign_in(&again, "root", &Value::Null)).await;
        assert!(opens(&mut browser, "/admin/roles").await);
    }
}

#[tokio::test]
async fn invalid_late_or_foreign_callback_is_rejected() {
    let (world, issuer) = federated();
    for (changes, words) in
        [(json!({ "aud": "other" }), UNUSABLE), (json!({ "iat": issuer.now() + 300 }), CLOCKS)]
    {
        let (mut browser, page) = sign_in((&world, &issuer), "admin", "root", &changes).await;
        is_refused(&page, words);
        assert!(!opens(&mut browser, "/admin/").await);
    }
    let mut own = Browser::new(world.node("n1"));
    let mut other = Browser::new(world.node("n1"));
    let url = issuer.sign_in(&leave(&mut own, "admin").await, "root", &Value::Null);
    leave(&mut other, "admin").await;
    other.cookies.extend(own.cookies.clone().into_iter().filter(|(name, _)| name.ends_with("trip")));
    is_refused(&come_back(&mut other, &url).await, STALE);
    world.clock.forward(Span::minutes(10));
    is_refused(&come_back(&mut own, &url).await, STALE);
    assert_eq!(issuer.request_count("token"), 2);
}

#[tokio::test]
async fn an_issuer_that_is_away_or_not_for_staff_gives_a_page_that_says_so() {
    let (world, issuer) = federated();
    issuer.state().is_away = true;
    let mut browser = Browser::new(world.node("n1"));
    let page = browser.get("/admin/sign-in/openid/corp").await;
    is_refused(&page, AWAY);
    is_refused(&page, "href=\"/admin/sign-in\"");
    configure(&world, |factors| factors.staff.issuers.clear());
    assert_eq!(browser.get("/admin/sign-in/openid/corp").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn an_outside_identity_serves_as_the_second_factor_after_a_password() {
    let (world, issuer) = federated();
    configure(&world, |factors| {
        factors.staff.second_factor_roles = [StaffRole::Full].into();
        factors.staff.second_factors = vec![Factor::Identity("corp".parse().unwrap())];
    });
    let mut browser = Browser::new(world.node("n1"));
    browser.get("/admin/sign-in").await;
    let page = browser.post("/admin/sign-in", &[("name", "root"), ("password", "Rita-0ld-Secret")]).await;
    let page = come_back(&mut browser, &issuer.sign_in(&link(&page), "alice", &Value::Null)).await;
    assert!(!opens(&mut browser, "/admin/").await);
    come_back(&mut browser, &issuer.sign_in(&link(&page), "root", &Value::Null)).await;
    assert!(opens(&mut browser, "/admin/").await);
}
