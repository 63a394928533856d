//! An employee with a phone, in Chromium on a real domain: they are invited, register what the pages recommend, and reset from home.

use crate::World;
use crate::factors::{CODE_PAGE, app_code, reset_to};
use crate::journey::{FORGOTTEN, look, screenshots, start_task};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::mail::{self, SmtpServer, header};
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::{ports, wait};
use serde_json::json;
use std::time::Duration;

async fn configure(world: &World, server: &SmtpServer, site: &str) {
    world.reconfigure(1, |config| config["general"]["factors"] = json!({ "sites": [site] })).await;
    let people = format!("OU=People,{BASE}");
    let add = ["policy", "add", "--name", "Standard", "--domain", "CORP", "--ou", &people];
    world.realm.passquorum(1, &add).await.unwrap();
    let authorities = std::fs::read_to_string(server.ca_file()).unwrap();
    let port: u16 = server.address().rsplit(':').next().unwrap().parse().unwrap();
    world
        .reconfigure(1, |config| {
            config["general"]["mail"] = json!({
                "servers": [{ "host": "127.0.0.1", "port": port, "authorities": authorities }],
                "sender": "realm@corp.example.test",
                "sender_name": "Realm",
            });
            config["policies"].as_array_mut().unwrap().retain(|policy| policy["name"] == "Standard");
            config["policies"][0]["enforcement"] = json!({ "registration": { "days": [7] } });
        })
        .await;
}

/// From the report, since the daily task waits until an account is an hour old.
async fn invite(world: &World) {
    let create = ["token", "create", "--api", "--name", "rollout", "--scope", "read,config,profiles"];
    let token = world.realm.passquorum(1, &create).await.unwrap();
    let request =
        https::client(Trust::Anyone).unwrap().post(format!("{}/api/v1/reports/remind", world.base(1)));
    let response =
        request.bearer_auth(token.trim()).json(&json!({ "report": "must-register" })).send().await.unwrap();
    assert!(response.status().is_success(), "{}", response.text().await.unwrap());
}

async fn invitation_link(server: &SmtpServer) -> String {
    let invitation = wait::until("alice is invited", Duration::from_secs(180), || async {
        let emails = server.emails().unwrap();
        emails.into_iter().find(|email| header(email, "X-Rig-To").is_some_and(|to| to.starts_with("alice@")))
    });
    let text = mail::text(&invitation.await.unwrap()).unwrap();
    text.lines().find(|line| line.starts_with("https://")).unwrap().to_owned()
}

/// Waits for a page, and checks its layout and accessibility.
async fn check_page(browser: &Browser, text: &str, name: &str) {
    browser.wait_for_text(text).await.unwrap();
    look(browser, name).await;
    browser.resize(Viewport::Phone).await.unwrap();
}

async fn enter(browser: &Browser, field: &str, value: &str, next: &str) {
    browser.fill(field, value).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(next).await.unwrap();
}

async fn ask_for_more_time(browser: &Browser) {
    browser.execute("const now = Date.now; Date.now = () => now() + 9 * 60000").await.unwrap();
    browser.wait_for_text("this task will end").await.unwrap();
    browser.press("I need more time").await.unwrap();
    wait::until("the warning is gone", Duration::from_secs(30), || async {
        (!browser.text().await.ok()?.contains("this task will end")).then_some(())
    })
    .await
    .unwrap();
}

/// Returns the app's key and a recovery code.
async fn register(browser: &Browser, link: &str) -> (String, String) {
    browser.open(link).await.unwrap();
    check_page(browser, "Your user name", "registration-name").await;
    browser.fill("name", "alice").await.unwrap();
    enter(browser, "password", &seeded_password("alice"), "Your methods").await;
    check_page(browser, "You cannot reset your password yet", "registration-first").await;
    browser.click("details:has([name=add-app]) summary").await.unwrap();
    browser.press("Add an app").await.unwrap();
    browser.wait_for_text("Scan this QR code").await.unwrap();
    let key = browser.texts("#key").await.unwrap().remove(0);
    browser.fill("Name (optional)", "Work phone").await.unwrap();

    let first_tab = browser.open_tab().await.unwrap();
    browser.open(link).await.unwrap();
    browser.turn_to(&first_tab).await.unwrap();
    ask_for_more_time(browser).await;

    enter(browser, "code", &app_code(&key, 0), "Save your recovery codes").await;
    check_page(browser, "Each works once", "registration-second").await;
    let codes = browser.texts("#codes").await.unwrap().remove(0);
    browser.submit().await.unwrap();
    browser.wait_for_text("Private email address").await.unwrap();
    browser.click("details:has([name=add-recovery-codes]) summary").await.unwrap();
    check_page(browser, "Replace your recovery codes?", "registration-complete").await;
    browser.press("Done").await.unwrap();
    browser.wait_for_text("You can use them if you forget your password").await.unwrap();
    (key, codes.lines().next().unwrap().to_owned())
}

#[tokio::test]
async fn an_invited_employee_registers_and_resets_from_outside() {
    let world = World::start().await;
    let server = SmtpServer::start(&world.dir.path().join("sink"), ports::block(1).unwrap()).await.unwrap();
    let site = world.base(1).replace("127.0.0.1", "localhost");
    configure(&world, &server, &site).await;
    invite(&world).await;
    let browser = Browser::start(&screenshots(), Viewport::Phone, Scripts::Allowed).await.unwrap();
    let (key, recovery_code) = register(&browser, &invitation_link(&server).await).await;

    world.reconfigure(1, |config| config["general"]["inside_networks"] = json!(["10.0.0.0/8"])).await;
    start_task(&browser, &site, "forgot-password", "alice").await;
    check_page(&browser, CODE_PAGE, "registration-choice").await;
    enter(&browser, "code", &app_code(&key, 30), "This task needs one more").await;
    enter(&browser, "code", &recovery_code, "Choose a new password").await;
    reset_to(&browser, &world, FORGOTTEN).await;

    browser.stop().await.unwrap();
    server.stop().await.unwrap();
    world.stop().await;
}
