//! Browsers as people use them, in Chromium: users reload pages and go back, open two tabs, and go on from a passcode
//! to a new password.

use crate::World;
use crate::journey::{
    ANSWERS, FORGOTTEN, choose_password, give_answers, look, picture, screenshots, start_task,
};
use crate::visitor::Visitor;
use passquorum_tests::rig::browser::Browser;
use passquorum_tests::rig::realm::QUESTIONS;
use passquorum_tests::rig::samba::seeded_password;
use serde_json::json;

async fn give_wrong_answers(browser: &Browser) {
    for question in QUESTIONS {
        browser.fill(question, "nothing of the kind").await.unwrap();
    }
    browser.submit().await.unwrap();
}

#[tokio::test]
async fn one_wrong_answer_and_five_reloads_leave_four_attempts() {
    let world = World::start().await;
    Visitor::new().register(&world.base(1), "alice", &seeded_password("alice"), ANSWERS).await;
    let browser = Browser::start_with_dialogs(&screenshots()).await.unwrap();
    start_task(&browser, &world.base(2), "forgot-password", "alice").await;
    browser.wait_for_text(QUESTIONS[0]).await.unwrap();
    give_wrong_answers(&browser).await;
    browser.wait_for_text("You have 4 attempts left.").await.unwrap();
    for _ in 0..5 {
        browser.reload().await.unwrap();
        assert!(browser.text().await.unwrap().contains("You have 4 attempts left."));
    }
    look(&browser, "40-wrong-answer").await;
    give_wrong_answers(&browser).await;
    browser.wait_for_text("You have 3 attempts left.").await.unwrap();
    browser.back().await.unwrap();
    let text = browser.text().await.unwrap();
    assert!(
        text.contains(QUESTIONS[0]) || text.contains("Your user name"),
        "no page of the browser's own: {text}"
    );
    start_task(&browser, &world.base(2), "forgot-password", "alice").await;
    browser.wait_for_text(QUESTIONS[0]).await.unwrap();
    give_wrong_answers(&browser).await;
    browser.wait_for_text("You have 2 attempts left.").await.unwrap();
    browser.stop().await.unwrap();
    world.stop().await;
}

#[tokio::test]
async fn a_tab_whose_task_gave_way_to_another_tabs_says_so_and_saves_nothing() {
    let world = World::start().await;
    Visitor::new().register(&world.base(1), "alice", &seeded_password("alice"), ANSWERS).await;
    let browser = Browser::start_with_dialogs(&screenshots()).await.unwrap();
    let site = world.base(3);
    start_task(&browser, &site, "register", "bob").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", &seeded_password("bob")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Choose your security questions").await.unwrap();

    let first = browser.open_tab().await.unwrap();
    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text(QUESTIONS[0]).await.unwrap();
    let second = browser.open_tab().await.unwrap();
    browser.turn_to(&first).await.unwrap();
    give_answers(&browser).await;
    browser.wait_for_text("You started another task in another tab").await.unwrap();
    picture(&browser, "41-another-tab").await;

    browser.turn_to(&second).await.unwrap();
    give_answers(&browser).await;
    choose_password(&browser, FORGOTTEN).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("alice", FORGOTTEN).await.unwrap());
    assert!(world.domain.bind_works("bob", &seeded_password("bob")).await.unwrap(), "bob's is as it was");

    browser.turn_to(&first).await.unwrap();
    browser.press("Go to the start page").await.unwrap();
    browser.wait_for_text("What would you like to do?").await.unwrap();
    browser.stop().await.unwrap();
    world.stop().await;
}

#[tokio::test]
async fn a_passcode_of_the_helpdesk_ends_with_a_password_that_binds() {
    let world = World::start().await;
    world
        .reconfigure(1, |config| {
            config["policies"][0]["workflows"].as_array_mut().unwrap().push(json!({
                "id": "6d1c2f0a-3a55-4c5e-9d42-0d8a2b7f4e12",
                "kind": "use-passcode",
                "name": "I Have a Passcode",
                "description": "Choose new questions and a new password.",
                "enabled": true,
                "activities": [{ "AuthenticateWithPasscode": {} }, { "EditProfile": {} }],
            }));
        })
        .await;
    let browser = Browser::start_with_dialogs(&screenshots()).await.unwrap();
    let site = world.base(1);
    browser.open(&format!("{site}/helpdesk/")).await.unwrap();
    browser.fill("User name", "hugo").await.unwrap();
    browser.fill("Password", &seeded_password("hugo")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Find a user").await.unwrap();
    browser.fill("Name, email, phone or department", "alice").await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Not registered").await.unwrap();
    browser.fill("Ticket number for the next actions", "INC-200").await.unwrap();
    browser.press("Assign a temporary access code").await.unwrap();
    browser.wait_for_text("The temporary access code").await.unwrap();
    assert_eq!(
        browser.execute("return document.getElementById('ticket').defaultValue").await.unwrap(),
        "INC-200"
    );
    let passcode = browser.texts("code.passcode").await.unwrap().remove(0);
    // Neither sends a form again, and the passcode is shown only once.
    browser.reload().await.unwrap();
    browser.wait_for_text("Assigned, valid until").await.unwrap();
    assert!(!browser.text().await.unwrap().contains(&passcode));
    browser.back().await.unwrap();
    browser.wait_for_text("Assigned, valid until").await.unwrap();
    assert!(browser.url().await.unwrap().contains("/helpdesk/user/"));
    picture(&browser, "42-helpdesk-after-back").await;

    start_task(&browser, &site, "use-passcode", "alice").await;
    browser.wait_for_text("Enter your temporary access code").await.unwrap();
    browser.fill("Temporary access code", &passcode).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Choose your security questions").await.unwrap();
    give_answers(&browser).await;
    choose_password(&browser, FORGOTTEN).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("alice", FORGOTTEN).await.unwrap(), "the new password binds");
    assert!(
        !world.domain.bind_works("alice", &seeded_password("alice")).await.unwrap(),
        "the old one does not"
    );
    browser.stop().await.unwrap();
    world.stop().await;
}
