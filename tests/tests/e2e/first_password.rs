//! The first day of a new employee in Chromium, on a real domain: the link by email, a password, a passkey. Then strangers guess, and lock
//! neither the passkey nor the account. The leader dies between the steps.

use crate::World;
use crate::factors::{CODE_PAGE, use_passkey};
use crate::helpdesk::{SEARCH, next_death};
use crate::journey::{FORGOTTEN, balance, choose_password, look, screenshots, start_task};
use crate::visitor::Visitor;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::mail::{self, SmtpServer, header};
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::{ports, wait};
use serde_json::json;
use std::time::Duration;

const NAME: &str = "newhire";
const HOME: &str = "newhire@home.example";
const FIRST: &str = "Planted first passw0rd 3";
const LOCKED: &str = "This method is locked here";

async fn configure(world: &World, server: &SmtpServer, site: &str) {
    let account = format!(
        "dn: CN={NAME},OU=People,{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: {NAME}\nuserAccountControl: 544\n"
    );
    world.domain.modify(&account).await.unwrap();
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
            let policy = &mut config["policies"][0];
            policy["safeguards"]["approvers"] = json!([]);
            policy["first_password"] = json!({ "enabled": true, "address": site });
            policy["helpdesk"]["tasks"].as_array_mut().unwrap().push(json!("send-first-password-link"));
        })
        .await;
}

async fn send(browser: &Browser, entries: &[(&str, &str)], button: &str, then: &str) {
    for (field, value) in entries {
        browser.fill(field, value).await.unwrap();
    }
    browser.press(button).await.unwrap();
    browser.wait_for_text(then).await.unwrap();
}

async fn find(browser: &Browser, site: &str) {
    browser.open(&format!("{site}/helpdesk/")).await.unwrap();
    browser.fill(SEARCH, NAME).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Latest events").await.unwrap();
}

async fn link(server: &SmtpServer) -> String {
    let came =
        || async { server.emails().unwrap().into_iter().find(|mail| header(mail, "X-Rig-To") == Some(HOME)) };
    let text =
        mail::text(&wait::until("the link came", Duration::from_secs(180), came).await.unwrap()).unwrap();
    text.lines().find(|line| line.starts_with("https://")).unwrap().to_owned()
}

/// Two wrong passwords at each site, and two wrong codes.
async fn guess(site: &str) -> String {
    let mut outsider = Visitor::new();
    for _ in 0..2 {
        outsider.identify(site, "register", NAME).await;
        outsider.step(site, &[("password", "A-Guess-1")]).await;
        for path in ["/admin/sign-in", "/helpdesk/sign-in"] {
            outsider.open(site, path).await;
            outsider.send(site, path, &[("name", NAME), ("password", "A-Guess-1")]).await;
        }
    }
    outsider.identify(site, "forgot-password", NAME).await;
    outsider.step(site, &[("method", "1")]).await;
    for _ in 0..2 {
        outsider.step(site, &[("code", "000000")]).await;
    }
    outsider.page().to_owned()
}

#[tokio::test]
async fn a_new_employee_gets_a_password_by_a_link_and_strangers_lock_nothing_while_the_leader_dies() {
    let mut world = World::start().await;
    let server = SmtpServer::start(&world.dir.path().join("sink"), ports::block(1).unwrap()).await.unwrap();
    let balancer = balance(&world).await;
    let site = balancer.url().replace("127.0.0.1", "localhost");
    configure(&world, &server, &site).await;
    assert!(world.domain.bind_works("alice", &seeded_password("alice")).await.unwrap());
    let used = world.realm.passquorum(2, &["user", "first-password", "alice", "--to", HOME]).await;
    assert!(used.unwrap_err().to_string().contains("has logged on before"));
    let mistyped = ["user", "first-password", NAME, "--to", "newhire@mistyped.example"];
    assert!(
        world
            .realm
            .passquorum(2, &mistyped)
            .await
            .unwrap()
            .contains("on its way to newhire@mistyped.example")
    );

    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    browser.open(&format!("{site}/helpdesk/sign-in")).await.unwrap();
    browser.click("summary").await.unwrap();
    look(&browser, "link-staff-sign-in").await;
    send(&browser, &[("User name", "hugo"), ("Password", &seeded_password("hugo"))], "Sign in", SEARCH).await;
    find(&browser, &site).await;
    browser.keys("#reason", "The ticket of the personnel office\n").await.unwrap();
    browser.wait_for_text("This account is new").await.unwrap();
    look(&browser, "link-helpdesk").await;
    let mut dead = None;
    next_death(&mut world, &mut dead).await;
    send(&browser, &[("Private email address", HOME)], "Send the link", "The link is on its way").await;

    let link = link(&server).await;
    Visitor::new().open(&link, "").await;
    browser.open(&link).await.unwrap();
    look(&browser, "link-welcome").await;
    browser.submit().await.unwrap();
    choose_password(&browser, FIRST).await;
    look(&browser, "link-password").await;
    next_death(&mut world, &mut dead).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your methods").await.unwrap();
    browser.add_authenticator().await.unwrap();
    send(&browser, &[], "Add a passkey", "Choose a place that you can reach").await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Save your recovery codes").await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Your methods").await.unwrap();
    send(&browser, &[], "Done", "Your password has been changed").await;
    look(&browser, "link-done").await;
    browser.open(&link).await.unwrap();
    send(&browser, &[], "Continue", "This link no longer works").await;

    assert!(!guess(&site).await.contains(LOCKED));
    next_death(&mut world, &mut dead).await;
    assert!(guess(&site).await.contains(LOCKED));
    assert!(
        world.domain.bind_works(NAME, FIRST).await.unwrap(),
        "twelve guesses, and the domain locks at five"
    );
    start_task(&browser, &site, "forgot-password", NAME).await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    browser.keys("#code", "000000\n").await.unwrap();
    browser.wait_for_text(LOCKED).await.unwrap();
    look(&browser, "method-locked").await;
    use_passkey(&browser, "Choose a new password").await;
    choose_password(&browser, FORGOTTEN).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works(NAME, FORGOTTEN).await.unwrap());
    browser.stop().await.unwrap();
    server.stop().await.unwrap();
    balancer.stop().await.unwrap();
    world.stop().await;
}
