//! OpenID Connect in Chromium, through HAProxy, against a real identity provider on another site. The leader dies while the browser is
//! at the provider.

use crate::World;
use crate::helpdesk::next_death;
use crate::journey::{FORGOTTEN, balance, choose_password, look, screenshots, start_task};
use passquorum_tests::ports;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::openid::{CLIENT, IdentityProvider};
use serde_json::json;

const AT_THE_PROVIDER: &str = "Authentication required";

async fn configure(world: &World, site: &str, provider: &IdentityProvider) {
    let issuer = json!({
        "name": "outside", "label": "Outside ID", "url": provider.url(), "client": CLIENT, "scopes": ["profile"],
        "claim": "preferred_username", "attribute": "sAMAccountName", "assurance_values": [],
        "authorities": std::fs::read_to_string(provider.ca_file()).unwrap(),
    });
    world
        .reconfigure(1, |config| {
            config["general"]["factors"] =
                json!({ "sites": [site], "issuers": [issuer], "staff": { "issuers": ["outside"], "second_factor_roles": [] } });
            let workflows = config["policies"][0]["workflows"].as_array_mut().unwrap();
            let forgot = workflows.iter_mut().find(|workflow| workflow["kind"] == "forgot-password").unwrap();
            forgot["activities"] = json!([
                { "AuthenticateWithFactor": { "factor": "identity:outside" } },
                { "ResetPassword": { "unlock": true, "must_change": false } },
            ]);
        })
        .await;
}

async fn sign_in_there(browser: &Browser, name: &str) {
    browser.keys("input[name=user]", name).await.unwrap();
    browser.keys("input[name=password]", name).await.unwrap();
    browser.click("#lform button[type=submit]").await.unwrap();
}

#[tokio::test]
async fn an_administrator_signs_in_and_out_and_a_user_resets_by_an_outside_identity_while_the_leader_dies() {
    let mut world = World::start().await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let dir = world.dir.path().join("provider");
    let back = format!("{site}/openid/return");
    let provider =
        IdentityProvider::start(&dir, ports::block(1).unwrap(), &back, &["ada", "alice"]).await.unwrap();
    configure(&world, &site, &provider).await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let mut dead = None;

    browser.open(&format!("{site}/admin/")).await.unwrap();
    look(&browser, "openid-sign-in").await;
    browser.click("a[href='/admin/sign-in/openid/outside']").await.unwrap();
    browser.wait_for_text(AT_THE_PROVIDER).await.unwrap();
    next_death(&mut world, &mut dead).await;
    sign_in_there(&browser, "ada").await;
    browser.wait_for_text("Sign out").await.unwrap();
    browser.press("Sign out").await.unwrap();
    browser.wait_for_text("You are signed out").await.unwrap();
    look(&browser, "openid-signed-out").await;
    browser.click("#issuer").await.unwrap();
    browser.click("button.positive").await.unwrap();
    browser.wait_for_text(AT_THE_PROVIDER).await.unwrap();

    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text("Prove who you are at").await.unwrap();
    look(&browser, "openid-step").await;
    browser.click("#issuer").await.unwrap();
    browser.wait_for_text(AT_THE_PROVIDER).await.unwrap();
    next_death(&mut world, &mut dead).await;
    sign_in_there(&browser, "alice").await;
    choose_password(&browser, FORGOTTEN).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("alice", FORGOTTEN).await.unwrap());

    // The provider's session is alice's now, and she has no role.
    browser.open(&format!("{site}/admin/sign-in/openid/outside")).await.unwrap();
    browser.wait_for_text("Not allowed").await.unwrap();

    browser.stop().await.unwrap();
    provider.stop().await.unwrap();
    balancer.stop().await.unwrap();
    world.stop().await;
}
