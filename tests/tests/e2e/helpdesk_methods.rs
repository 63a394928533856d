//! The helpdesk and users' methods, in Chromium, through HAProxy, on a real domain: a caller is verified by an app and in another
//! way, and loses the app, while nodes die. An administrator does the same on the command line.

use crate::World;
use crate::factors::app_code;
use crate::helpdesk::next_death;
use crate::journey::{balance, give_answers, look, screenshots, start_task};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::command_line::parse;
use passquorum_tests::rig::samba::seeded_password;
use serde_json::json;

pub(crate) async fn begin_registration(browser: &Browser, site: &str, user: &str, next: &str) {
    start_task(browser, site, "register", user).await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", &seeded_password(user)).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(next).await.unwrap();
}

/// Registers an app, and returns its key.
async fn add_app(browser: &Browser, site: &str, user: &str) -> String {
    begin_registration(browser, site, user, "Your methods").await;
    browser.press("Add an app").await.unwrap();
    browser.wait_for_text("Add an authenticator app").await.unwrap();
    let key = browser.texts("#key").await.unwrap().remove(0).replace(' ', "");
    browser.fill("Code from the app", &app_code(&key, 0)).await.unwrap();
    browser.fill("Name (optional)", "Work phone").await.unwrap();
    browser.press("Continue").await.unwrap();
    browser.wait_for_text("Not used since").await.unwrap();
    key
}

async fn find(browser: &Browser, site: &str, user: &str) {
    browser.open(&format!("{site}/helpdesk/")).await.unwrap();
    browser.fill("Name, email, phone or department", user).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Verify the caller").await.unwrap();
}

#[tokio::test]
async fn an_operator_verifies_callers_by_an_app_and_in_another_way_and_removes_the_app_while_nodes_die() {
    let mut world = World::start().await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    begin_registration(&browser, &site, "alice", "Choose your security questions").await;
    give_answers(&browser).await;
    browser.wait_for_text("Your security questions have been saved").await.unwrap();
    world
        .reconfigure(1, |config| {
            let policy = &mut config["policies"][0];
            policy["helpdesk"] = json!({
                "tasks": ["assign-passcode", "remove-method"],
                "verification": { "questions": 0, "valid_for": 600_000 },
                "caller_factors": ["app", "recovery-code"],
                "another_way": true,
            });
            let mut workflows = policy["workflows"].as_array_mut().unwrap().iter_mut();
            let register = &mut workflows.find(|one| one["kind"] == "register").unwrap()["activities"];
            *register = json!([register[0], { "RegisterMethods": { "offered": ["app"], "least": 1 } }]);
        })
        .await;
    let key = add_app(&browser, &site, "alice").await;
    add_app(&browser, &site, "bob").await;
    let report = world.realm.passquorum(2, &["report", "methods", "--json"]).await.unwrap();
    let mut report = parse(&report).unwrap();
    assert!(report["listed_at"].take().is_number());
    assert_eq!(report, json!({ "seen": 1, "found": 0, "failed": 0, "users": [], "listed_at": null }));

    browser.open(&format!("{site}/helpdesk/")).await.unwrap();
    browser.fill("User name", "hugo").await.unwrap();
    browser.fill("Password", &seeded_password("hugo")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Find a user").await.unwrap();
    find(&browser, &site, "alice").await;
    look(&browser, "28-helpdesk-ways").await;
    browser.press("Authenticator app").await.unwrap();
    browser.wait_for_text("Enter the code from your app").await.unwrap();
    browser.fill("Code from the app", "000000").await.unwrap();
    browser.press("Continue").await.unwrap();
    browser.wait_for_text("attempts left").await.unwrap();
    look(&browser, "28-helpdesk-app-code").await;
    let mut dead = None;
    next_death(&mut world, &mut dead).await;
    // The registration may have used up the present time step.
    browser.fill("Code from the app", &app_code(&key, 30)).await.unwrap();
    browser.press("Continue").await.unwrap();
    browser.wait_for_text("You have verified the caller").await.unwrap();
    look(&browser, "28-helpdesk-methods").await;
    next_death(&mut world, &mut dead).await;
    browser.click("#methods summary").await.unwrap();
    look(&browser, "helpdesk-remove-method").await;
    browser.press("Yes, remove it").await.unwrap();
    browser.wait_for_text("The method is removed.").await.unwrap();

    let node = world.other_than(dead.as_slice());
    let report = world.realm.passquorum(node, &["report", "methods"]).await.unwrap();
    let rows: Vec<_> = report.lines().collect();
    assert!(rows.len() == 2 && rows[0] == "user,dn" && rows[1].contains("\\alice\",\"CN="), "{report}");
    let listed = world.realm.passquorum(node, &["user", "methods", "bob"]).await.unwrap();
    assert!(listed.contains("Authenticator app \"Work phone\""), "{listed}");
    let id = listed.lines().nth(1).unwrap().split(' ').next().unwrap();
    let removed =
        world.realm.passquorum(node, &["user", "remove-method", "bob", id, "--json"]).await.unwrap();
    assert_eq!(parse(&removed).unwrap()["credentials"][0]["id"], id);
    let rest = world.realm.passquorum(node, &["user", "remove-method", "bob", "--all"]).await.unwrap();
    assert!(rest.contains("0 removed"), "{rest}");

    find(&browser, &site, "bob").await;
    look(&browser, "28-helpdesk-another-way").await;
    browser
        .fill("How did you verify the caller, and why this way?", "Lost phone; called back at his desk")
        .await
        .unwrap();
    browser.press("I have verified the caller").await.unwrap();
    browser.wait_for_text("You have verified the caller").await.unwrap();

    browser.stop().await.unwrap();
    balancer.stop().await.unwrap();
    world.stop().await;
}
