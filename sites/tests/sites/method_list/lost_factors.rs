//! Users who have lost a factor: only a passcode lets them register again.

use super::*;
use crate::browser::ANSWERS;
use crate::services::{play, proof};
use passquorum_domain::policy::helpdesk::HelpdeskTask;

#[track_caller]
fn assert_contains(page: &Page, text: &str) {
    assert!(page.html.contains(text), "{text} is not in {}", page.html);
}

pub(super) async fn add_and_remove_app(world: &World) {
    let mut browser = alice(world).await;
    add_app(world, &mut browser, 0).await;
    let page = browser.get(STEP).await;
    assert_contains(&page, "you will need a temporary access code");
    let page = press(&mut browser, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
    assert_contains(&page, "Add a method before you leave");
}

async fn assert_needs_passcode(world: &World) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    assert_contains(&page, "You have no method that can confirm this");
    press(&mut browser, "add-recovery-codes").await;
    assert_eq!(world.consensus.state().all_credentials().count(), 0);
}

pub(super) async fn assign_passcode(world: &World) -> String {
    let mut helpdesk = hilda(world).await;
    if policy(world).helpdesk.verification.is_some() {
        let reason = [("reason", "Showed her badge at the desk")];
        act(&mut helpdesk, "/helpdesk/verify", &named(world, "alice", "1"), &reason).await;
    }
    let fields = [("length", "10"), ("hours", "1")];
    let assigned = act(&mut helpdesk, "/helpdesk/passcode", &named(world, "alice", "2"), &fields).await;
    between(&assigned, "class=\"passcode\">", "<").to_owned()
}

async fn use_passcode(world: &World) -> (Browser, Page) {
    let passcode = assign_passcode(world).await;
    let mut browser = Browser::new(world.node("n2"));
    start(&mut browser, "use-passcode", "alice").await;
    let page = browser.post(STEP, &[("passcode", &passcode)]).await;
    (browser, page)
}

#[tokio::test]
async fn only_a_passcode_replaces_the_last_factor_in_each_preset() {
    for preset in PolicyPreset::ALL {
        let world = world(PolicyPreset::Standard);
        add_and_remove_app(&world).await;
        edit_policy(&world, |own| *own = policy(&super::world(preset)));
        enable_email(&world, NoticeRecipients::default());
        assert_needs_passcode(&world).await;
        assert_contains(&find(&mut hilda(&world).await, "alice").await, "methods were removed");

        let (mut browser, _) = use_passcode(&world).await;
        let page = if preset == PolicyPreset::Classic {
            let questions = [
                ("question-2", "00000000-0000-0000-0000-000000000003"),
                ("question-3", "Where was the den?"),
            ];
            browser.post(STEP, &[&questions[..], &ANSWERS].concat()).await
        } else {
            add_passkey(&mut browser, 1).await;
            browser.post(STEP, &[]).await
        };
        assert_eq!(page.heading(), NEW_PASSWORD, "{preset}: {}", page.html);
        choose(&mut browser, "Tide lamp cork 7").await;
        assert_eq!(world.directory.user("alice").password, "Tide lamp cork 7", "{preset}");
    }
}

#[tokio::test]
async fn an_operator_is_warned_about_the_last_factor() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| {
        policy.helpdesk.tasks.insert(HelpdeskTask::RemoveMethod);
        policy.helpdesk.verification = None;
    });
    add_app(&world, &mut alice(&world).await, 0).await;
    let mut helpdesk = hilda(&world).await;
    let page = find(&mut helpdesk, "alice").await;
    assert_contains(&page, "This is the last one.");
    let fields = [("credential", between(&page, "name=\"credential\" value=\"", "\""))];
    let result = act(&mut helpdesk, "/helpdesk/remove-method", &named(&world, "alice", "1"), &fields).await;
    assert_contains(&result, "It was the last one");
    assert_needs_passcode(&world).await;
}

#[tokio::test]
async fn the_advice_on_a_lost_device_follows_the_call() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let mut helpdesk = hilda(&world).await;
    assert_contains(&find(&mut helpdesk, "alice").await, "Lost device? Verify the caller first.");
    let reason = [("reason", "Showed her badge at the desk")];
    act(&mut helpdesk, "/helpdesk/verify", &named(&world, "alice", "1"), &reason).await;
    assert_contains(&find(&mut helpdesk, "alice").await, "Lost device? Assign a temporary access code.");
    let fields = [("length", "10"), ("hours", "1")];
    let page = act(&mut helpdesk, "/helpdesk/passcode", &named(&world, "alice", "2"), &fields).await;
    assert_contains(&page, "The code does not remove a lost device.");
    assert!(!page.html.contains("Lost device?"), "{}", page.html);
}

#[tokio::test]
async fn a_passcode_asks_to_remove_the_lost_device() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let (mut browser, page) = use_passcode(&world).await;
    assert_contains(&page, "remove it and add another method");
    assert_contains(&page, "you set a new password");
    assert!(!page.html.contains("You have enough methods"), "{}", page.html);
    press(&mut browser, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
    add_passkey(&mut browser, 1).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn a_user_who_had_a_factor_gets_no_link() {
    let world = first_password::hiring();
    add_and_remove_app(&world).await;
    first_password::send_link(&world, "1", &[("to", "thief@home.example")]).await;
    assert!(letters(&world).iter().all(|email| email.to.as_str() != "thief@home.example"));
}

#[tokio::test(start_paused = true)]
async fn a_passed_outside_factor_is_remembered() {
    let world = registering();
    play(&world);
    world.set_steps(vec![proof("radius"), crate::factors::reset()]);
    let (mut browser, _) = forgot(&world, "alice").await;
    browser.post(STEP, &[("passcode", "pin")]).await;
    assert_eq!(browser.post(STEP, &[("response", "424242")]).await.heading(), NEW_PASSWORD);
    world.set_steps(vec![proof("app"), crate::factors::reset()]);
    assert_needs_passcode(&world).await;
    assert_contains(&overview(&world, "bob", "Bob-0ld-Secret").await.1, "name=\"add-app\"");
}

#[tokio::test]
async fn my_methods_leads_to_the_passcode_after_the_last_factor() {
    let world = world(PolicyPreset::Standard);
    add_and_remove_app(&world).await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    assert_contains(&page, "href=\"/self-service/start/use-passcode\"");
    let page = browser.post(STEP, &[]).await;
    assert!(!page.html.contains("Add a"), "{}", page.html);
    assert_contains(&page, "I have a temporary access code");
}
