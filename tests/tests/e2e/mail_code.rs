//! *Forgot my password* in Chromium, through HAProxy, on a real domain: a captcha, a choice of methods and a code by
//! real email. A node dies between every two steps.

use crate::World;
use crate::helpdesk::next_death;
use crate::journey::{
    FORGOTTEN, balance, choose_password, give_answers, look, nothing_planted_is_on_disk, save_screenshot,
    screenshots, start_task,
};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::mail::{SmtpServer, header};
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::{ports, wait};
use serde_json::json;
use std::time::Duration;

const SOON: Duration = Duration::from_secs(60);
const CHOICE: &str = "How do you want to prove who you are?";

/// Configures *Forgot my password* with a captcha, and a choice between questions and an email code.
async fn configure(world: &World, server: &SmtpServer) {
    let authorities = std::fs::read_to_string(server.ca_file()).unwrap();
    let port: u16 = server.address().rsplit(':').next().unwrap().parse().unwrap();
    world
        .reconfigure(1, |config| {
            config["general"]["mail"] = json!({
                "servers": [{ "host": "127.0.0.1", "port": port, "authorities": authorities }],
                "sender": "realm@corp.example.test",
                "sender_name": "Realm",
            });
            let policy = &mut config["policies"][0];
            policy["notices"] = json!({ "user": false, "administrators": false });
            let workflows = policy["workflows"].as_array_mut().unwrap();
            let forgot = workflows.iter_mut().find(|workflow| workflow["kind"] == "forgot-password").unwrap();
            let questions = json!({ "Questions": { "ask": "All" } });
            let code = json!({ "MailCode": { "digits": 8, "life": 600_000 } });
            forgot["activities"] = json!([
                { "Captcha": { "difficulty": 16, "pause": 0 } },
                { "AuthenticationMethods": { "offered": [questions, code] } },
                { "ResetPassword": { "unlock": true, "must_change": false } },
            ]);
        })
        .await;
}

/// Waits for the email to Alice, and returns its code.
async fn code(server: &SmtpServer) -> String {
    let is_for_alice = |email: &String| header(email, "X-Rig-To").unwrap().starts_with("alice");
    let came = || async { server.emails().unwrap().into_iter().find(is_for_alice) };
    let mail = wait::until("the mail came", SOON, came).await.unwrap();
    let after = mail.split_once("our code is ").unwrap().1;
    after.split('.').next().unwrap().to_owned()
}

#[tokio::test]
async fn reset_by_email_code_survives_a_node_failure() {
    let mut world = World::start().await;
    let own = tempfile::Builder::new().prefix("passquorum-sink-").tempdir().unwrap();
    let server = SmtpServer::start(own.path(), ports::block(1).unwrap()).await.unwrap();
    configure(&world, &server).await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    start_task(&browser, &site, "register", "alice").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", &seeded_password("alice")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Choose your security questions").await.unwrap();
    give_answers(&browser).await;
    browser.wait_for_text("Your security questions have been saved").await.unwrap();

    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text("A short check").await.unwrap();
    browser.wait_for_text("Your browser has finished the check").await.unwrap();
    assert!(!browser.text().await.unwrap().contains("plus"), "the question is for who wants it");
    look(&browser, "30-check").await;
    let mut dead = None;
    next_death(&mut world, &mut dead).await;
    browser.submit().await.unwrap();
    browser.wait_for_text(CHOICE).await.unwrap();
    look(&browser, "31-methods").await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Answer your security questions").await.unwrap();
    next_death(&mut world, &mut dead).await;
    browser.press("Choose another method").await.unwrap();
    browser.wait_for_text(CHOICE).await.unwrap();
    browser.click("#method-1").await.unwrap();
    next_death(&mut world, &mut dead).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Enter the code from your email").await.unwrap();
    assert!(browser.text().await.unwrap().contains("a***@c***.test"));
    look(&browser, "33-code").await;
    let code = code(&server).await;
    next_death(&mut world, &mut dead).await;
    let wrong = if code == "00000000" { "11111111" } else { "00000000" };
    browser.fill("Code", wrong).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("You have 4 attempts left.").await.unwrap();
    next_death(&mut world, &mut dead).await;
    browser.fill("Code", &code).await.unwrap();
    browser.submit().await.unwrap();
    choose_password(&browser, FORGOTTEN).await;
    next_death(&mut world, &mut dead).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("alice", FORGOTTEN).await.unwrap());
    browser.stop().await.unwrap();

    // Without scripts the captcha shows its question at once, and the right answer leads to the next step.
    let browser = Browser::start(&screenshots(), Viewport::Phone, Scripts::Blocked).await.unwrap();
    start_task(&browser, &site, "forgot-password", "nobody-of-this-name").await;
    browser.wait_for_text("A short check").await.unwrap();
    let text = browser.text().await.unwrap();
    let question = text.split_once("What is ").unwrap().1.split_once('?').unwrap().0;
    let sum: u32 = question.split(" plus ").map(|term| term.parse::<u32>().unwrap()).sum();
    save_screenshot(&browser, "34-check-without-scripts").await;
    browser.fill("sum", &sum.to_string()).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(CHOICE).await.unwrap();

    browser.stop().await.unwrap();
    balancer.stop().await.unwrap();
    nothing_planted_is_on_disk(&world);
    world.stop().await;
    server.stop().await.unwrap();
}
