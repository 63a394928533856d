//! Apps, passkeys and recovery codes in Chromium, through HAProxy, on a real domain. Nodes die between the steps.

use crate::World;
use crate::helpdesk::next_death;
use crate::journey::{balance, choose_password, look, screenshots, start_task};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::time::Duration;

pub(crate) const CODE_PAGE: &str = "Confirm that it is you";
pub(crate) const OVERVIEW: &str = "Changes apply immediately.";
pub(crate) const ADDED: &str = "The method has been added.";

/// The code that OATH Toolkit computes for an app whose clock is ahead by this many seconds.
pub(crate) fn app_code(key: &str, ahead: u32) -> String {
    let mut command = std::process::Command::new("oathtool");
    let output = command
        .args(["--totp", "--base32", "--now", &format!("now + {ahead} seconds"), key])
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

async fn configure(world: &World, site: &str) {
    world
        .reconfigure(1, |config| {
            config["general"]["factors"] = json!({ "sites": [site] });
            let offered = ["app", "passkey", "recovery-code"].map(|factor| json!({ "Factor": factor }));
            let methods = |count| json!({ "AuthenticationMethods": { "offered": offered, "needs": { "methods": count } } });
            for workflow in config["policies"][0]["workflows"].as_array_mut().unwrap() {
                let (index, activity): (usize, Value) = match workflow["kind"].as_str().unwrap() {
                    "register" => {
                        let offered = ["passkey", "app", "recovery-codes", "questions"];
                        (1, json!({ "RegisterMethods": { "offered": offered, "least": 2 } }))
                    }
                    "forgot-password" => (0, methods(1)),
                    "unlock-account" => (0, methods(2)),
                    _ => continue,
                };
                workflow["activities"][index] = activity;
            }
        })
        .await;
}

pub(crate) async fn use_passkey(browser: &Browser, then: &str) {
    browser.wait_for_text("Use my passkey").await.unwrap();
    browser.press("Use my passkey").await.unwrap();
    browser.wait_for_text(then).await.unwrap();
}

/// Registers an app, recovery codes and a passkey. Returns the app's key and the codes.
async fn register(
    browser: &Browser,
    site: &str,
    world: &mut World,
    dead: &mut Option<u64>,
) -> (String, Vec<String>) {
    start_task(browser, site, "register", "alice").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", &seeded_password("alice")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(OVERVIEW).await.unwrap();
    browser.press("Add an app").await.unwrap();
    browser.wait_for_text("Scan this QR code").await.unwrap();
    look(browser, "40-new-app").await;
    let key = browser.texts("#key").await.unwrap().remove(0);
    next_death(world, dead).await;
    browser.fill("Code from the app", &app_code(&key, 0)).await.unwrap();
    browser.fill("Name (optional)", "Work phone").await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Save your recovery codes").await.unwrap();
    look(browser, "41-new-codes").await;
    browser
        .execute("navigator.clipboard.writeText = async (text) => { window.copied = text; }")
        .await
        .unwrap();
    browser.press("Copy").await.unwrap();
    browser.wait_for_text("Copied").await.unwrap();
    assert_eq!(
        browser.execute("return window.copied").await.unwrap(),
        browser.texts("#codes").await.unwrap()[0]
    );
    let codes = browser.texts("#codes").await.unwrap().remove(0).lines().map(str::to_owned).collect();
    browser.submit().await.unwrap();
    browser.wait_for_text(ADDED).await.unwrap();
    browser.press("Add a passkey").await.unwrap();
    browser.wait_for_text("Choose a place that you can reach").await.unwrap();
    browser.fill("Name (optional)", "Key ring").await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(ADDED).await.unwrap();
    assert!(browser.text().await.unwrap().contains("Key ring"));
    look(browser, "42-methods").await;
    browser.press("Done").await.unwrap();
    browser.wait_for_text("Your methods have been saved").await.unwrap();
    (key, codes)
}

pub(crate) async fn reset_to(browser: &Browser, world: &World, new: &str) {
    choose_password(browser, new).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("alice", new).await.unwrap());
}

#[tokio::test]
async fn a_person_resets_by_app_passkey_and_recovery_code_and_combines_two_while_nodes_die() {
    let mut world = World::start().await;
    let balancer = balance(&world).await;
    // Browsers allow no passkeys at an IP address.
    let site = balancer.url().replace("127.0.0.1", "localhost");
    configure(&world, &site).await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let authenticator = browser.add_authenticator().await.unwrap();
    let mut dead = None;
    let (key, codes) = register(&browser, &site, &mut world, &mut dead).await;

    // Every later proof needs the credentials under the new key.
    let via = world.other_than(&Vec::from_iter(dead));
    world.realm.cluster.restart(dead.take().unwrap()).await.unwrap();
    world.realm.passquorum(via, &["key", "rotate"]).await.unwrap();
    wait::until("the old key seals no credential", Duration::from_secs(60), || async {
        let status = world.realm.passquorum(via, &["key", "status", "--json"]).await.ok()?;
        let status: Value = serde_json::from_str(&status).ok()?;
        (status["sealing"] == 2 && status["uses"]["1"]["to_reseal"] == 0).then_some(())
    })
    .await
    .unwrap();

    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    next_death(&mut world, &mut dead).await;
    browser.fill("code", &app_code(&key, 30)).await.unwrap();
    browser.submit().await.unwrap();
    reset_to(&browser, &world, "By-the-App-2741").await;

    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    browser.verify_user(&authenticator, false).await.unwrap();
    use_passkey(&browser, "Your browser did not provide a passkey.").await;
    look(&browser, "43-passkey").await;
    next_death(&mut world, &mut dead).await;
    browser.verify_user(&authenticator, true).await.unwrap();
    use_passkey(&browser, "Choose a new password").await;
    reset_to(&browser, &world, "By-the-Key-5830").await;

    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    next_death(&mut world, &mut dead).await;
    browser.fill("code", &codes[0]).await.unwrap();
    browser.submit().await.unwrap();
    reset_to(&browser, &world, "By-the-List-9162").await;

    start_task(&browser, &site, "unlock-account", "alice").await;
    browser.wait_for_text("You need 2 different methods").await.unwrap();
    use_passkey(&browser, "This task needs one more of your methods").await;
    look(&browser, "44-another-method").await;
    next_death(&mut world, &mut dead).await;
    browser.fill("code", &codes[0]).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("was already used").await.unwrap();
    browser.fill("code", &codes[1]).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Your account was not locked").await.unwrap();

    browser.stop().await.unwrap();
    balancer.stop().await.unwrap();
    world.stop().await;
}
