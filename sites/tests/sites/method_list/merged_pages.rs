//! Pages that stand for several steps: name and password, the page for a code or a passkey, and an unlock without a page.

use super::from_home::recommended_for;
use super::*;
use crate::browser::without_task;
use crate::fakes::{Controller, FakeUser};
use crate::messages::message;
use crate::perimeter::Wire;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::policy::workflow::{Activity, Captcha, WorkflowKind};
use passquorum_domain::ports::Clock as _;
use passquorum_factors::totp::TotpKey;

const PASSWORD: &str = "Alice-0ld-Secret";
const WRONG_RECOVERY_CODE: &str = "00000-00000-00000";

async fn registered() -> (World, TotpKey, Vec<String>) {
    let world = recommended_for(PolicyPreset::Standard);
    let mut browser = alice(&world).await;
    let key = add_app(&world, &mut browser, 0).await;
    let codes = add_codes(&mut browser).await;
    (world, key, codes)
}

async fn sign_in(world: &World, task: &str, name: &str, password: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let path = format!("/self-service/start/{task}");
    assert!(browser.get(&path).await.html.contains("name=\"password\""));
    let page = browser.post(&path, &[("name", name), ("password", password)]).await;
    (browser, page)
}

/// A page without what differs between any two runs.
fn shape(page: &Page, name: &str) -> String {
    let challenge = page.takes("passkey").then(|| between(page, "challenge&#34;:&#34;", "&").to_owned());
    let own = [challenge, page.hidden("csrf"), page.hidden("step"), Some(name.to_owned())];
    let html = own.iter().flatten().fold(without_task(&page.html), |html, own| html.replace(own, ""));
    format!("{} {html}", page.status)
}

#[tokio::test]
async fn every_name_gets_the_same_pages_and_an_error_that_doubts_the_name() {
    let passkey = [("code", ""), ("passkey", "{}"), ("use-passkey", "on")];
    let inputs: [(&[(&str, &str)], &str); 5] = [
        (&[("code", "000000"), ("passkey", "")], "wrong-name-or-code"),
        (&[("code", WRONG_RECOVERY_CODE), ("passkey", "")], "wrong-name-or-code"),
        (&passkey, "passkey-wrong"),
        (&[("code", "123456"), ("passkey", ""), ("use-passkey", "on")], "passkey-none"),
        (&[("password", "A-Guess-1")], "wrong-password"),
    ];
    for (fields, error) in inputs {
        let (world, ..) = registered().await;
        let mut seen = Vec::new();
        for name in ["alice", "bob", "ghost"] {
            let pages = if let [("password", guess)] = fields {
                vec![sign_in(&world, "change-password", name, guess).await.1]
            } else {
                let (mut browser, first) = forgot(&world, name).await;
                vec![first, browser.post(STEP, fields).await]
            };
            let last = pages.last().unwrap();
            last.assert_message(error);
            assert!(last.html.contains("<details class=\"ways-out\" open>"), "{}", last.html);
            assert!(!last.has_message("app-two-codes"));
            seen.push(pages.iter().map(|page| shape(page, name)).collect::<Vec<_>>());
        }
        seen.dedup();
        assert_eq!(seen.len(), 1, "{seen:#?}");
    }
}

#[tokio::test]
async fn the_length_of_a_code_decides_its_count_and_a_locked_app_blocks_no_recovery_code() {
    let (world, key, codes) = registered().await;
    let enter = async |code: &str| forgot(&world, "alice").await.0.post(STEP, &[("code", code)]).await;
    for uncounted in ["", "12345", "1234567", "0000-00000-00000", "00000-00000-000000"] {
        let page = enter(uncounted).await;
        assert!(page.html.contains("id=\"code-wrong\"") && !page.html.contains("attempt"), "{}", page.html);
    }
    for _ in 0..5 {
        enter(WRONG_RECOVERY_CODE).await;
    }
    assert_eq!(enter(&code(&world, &key, 0)).await.heading(), NEW_PASSWORD);
    world.clock.forward(Span::seconds(30));
    for _ in 0..5 {
        enter("000 000").await;
    }
    let (mut browser, _) = forgot(&world, "alice").await;
    let locked = browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    assert!(
        locked.html.contains("This method is locked here") && locked.takes("recovery-code"),
        "{}",
        locked.html
    );
    let typed = codes.first().unwrap().to_lowercase().replace('-', " ");
    assert_eq!(browser.post(STEP, &[("code", &typed)]).await.heading(), METHODS);
}

#[tokio::test]
async fn one_method_does_not_count_twice_and_the_last_page_links_to_the_skipped_list() {
    let (world, key, codes) = registered().await;
    let mut browser = Browser::new(world.dmz_router(Wire::to(&world)));
    start(&mut browser, "forgot-password", "alice").await;
    let second = browser.post(STEP, &[("code", codes.first().unwrap())]).await;
    assert!(
        between(&second, "<details class=\"ways-out\"", "</details>")
            .contains(&message("methods-fewer-inside"))
    );
    assert!(second.takes("app") && !second.takes("recovery-code"), "{}", second.html);
    assert!(browser.post(STEP, &[("code", codes.last().unwrap())]).await.takes("app"));
    assert_eq!(browser.post(STEP, &[("code", &code(&world, &key, 0))]).await.heading(), NEW_PASSWORD);
    assert!(choose(&mut browser, "Tide lamp cork 7").await.html.contains("start/register"));
}

#[tokio::test]
async fn a_repeated_form_may_have_used_the_last_recovery_code() {
    for task in ["forgot-password", "register"] {
        let (world, _, codes) = registered().await;
        let (last, others) = codes.split_last().unwrap();
        for code in others {
            forgot(&world, "alice").await.0.post(STEP, &[("code", code)]).await;
        }
        let mut browser =
            if task == "register" { alice(&world).await } else { forgot(&world, "alice").await.0 };
        for page in
            [browser.clone().post(STEP, &[("code", last)]).await, browser.post(STEP, &[("code", last)]).await]
        {
            assert!(page.html.contains("name=\"add-app\""), "{task}: {}", page.html);
        }
    }
}

#[tokio::test]
async fn an_unlock_is_made_once_and_can_be_tried_again_without_another_proof() {
    let (world, key, _) = registered().await;
    for is_refused in [false, true] {
        world.clock.forward(Span::seconds(30));
        world.directory.edit("alice", |user| user.record.status.locked = true);
        world.directory.changes.lock().unwrap().clear();
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "unlock-account", "alice").await;
        let proof = code(&world, &key, 0);
        let page = if is_refused {
            world.directory.set_controller(Controller::Forbids);
            assert!(browser.post(STEP, &[("code", &proof)]).await.html.contains("PQ-DIRECTORY-REFUSED"));
            world.directory.set_controller(Controller::Up);
            browser.get(STEP).await.assert_message("unlock-title");
            browser.post(STEP, &[]).await
        } else {
            browser.clone().post(STEP, &[("code", &proof)]).await.assert_message("done-unlock");
            let repeated = browser.post(STEP, &[("code", &proof)]).await;
            assert_eq!(world.directory.changes.lock().unwrap().len(), 1);
            repeated
        };
        page.assert_message("done-unlock");
        assert!(!world.directory.user("alice").record.status.locked);
    }
}

#[tokio::test]
async fn a_change_takes_the_current_password_again_beside_the_new_one() {
    let (world, ..) = registered().await;
    let (mut browser, page) = sign_in(&world, "change-password", "alice", PASSWORD).await;
    assert!(page.html.contains("name=\"current\""), "{}", page.html);
    choose(&mut browser, "Tide lamp cork 7").await.assert_message("field-empty");
    assert_eq!(world.directory.user("alice").password, PASSWORD);
}

#[tokio::test]
async fn a_password_passes_no_step_that_comes_before_it() {
    let (world, ..) = registered().await;
    edit_policy(&world, |policy| {
        let task = policy.workflows.iter_mut().find(|task| task.kind == WorkflowKind::Register).unwrap();
        task.activities.insert(0, Activity::Captcha(Captcha { difficulty: 8, pause: Span(5_000) }));
    });
    let mut browser = Browser::new(world.node("n1"));
    let path = "/self-service/start/register";
    assert!(!browser.get(path).await.html.contains("name=\"password\""));
    let page = browser.post(path, &[("name", "alice"), ("password", PASSWORD)]).await;
    page.assert_message("captcha-title");
    assert!(!page.has_message("please-check"));
}

#[tokio::test]
async fn what_will_refuse_the_password_is_said_after_the_first_proof() {
    type Edit = fn(&mut FakeUser);
    let obstacles: [(Edit, &str); 3] = [
        (|user| user.may_change_password = false, "password-is-managed"),
        (|user| user.record.email = None, "reset-needs-notification"),
        (|user| user.record.status.disabled = true, "task-account-disabled"),
    ];
    for (edit, reason) in obstacles {
        let (world, key, _) = registered().await;
        crate::identity::configure(&world, |config| {
            (config.policies[0].safeguards.require_notification, config.policies[0].notices.user) =
                (true, true);
        });
        world.directory.edit("alice", edit);
        let mut browser = Browser::new(world.dmz_router(Wire::to(&world)));
        assert!(!start(&mut browser, "forgot-password", "alice").await.has_message(reason));
        let page = browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
        page.assert_message(reason);
        assert!(between(&page, "<details", "</details>").contains("PQ-"), "{}", page.html);
    }
    let (world, ..) = registered().await;
    *world.directory.minimum_age.lock().unwrap() = Some(Span::days(1));
    world.directory.edit("alice", |user| user.record.password_set = Some(world.clock.now()));
    let (_, page) = sign_in(&world, "change-password", "alice", PASSWORD).await;
    assert!(
        page.html.contains("You can change it again from") && !page.html.contains("<form"),
        "{}",
        page.html
    );
}

#[tokio::test(start_paused = true)]
async fn other_methods_stand_above_cancel_and_a_single_one_needs_no_choice() {
    let world = world(PolicyPreset::Standard);
    crate::services::play(&world);
    let listed = ["radius", "app"].map(|name| name.parse().unwrap());
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().offered = listed.into());
    let (mut browser, page) = forgot(&world, "alice").await;
    assert!(
        page.takes("app")
            && page.html.split(">Cancel<").next().unwrap().contains("name=\"method\" value=\"0\"")
    );
    assert_eq!(browser.post(STEP, &[("code", "12"), ("method", "0")]).await.heading(), "Token");
    assert!(press(&mut browser, "other").await.takes("app"));

    let key = {
        let mut browser = alice(&world).await;
        press(&mut browser, "confirm-radius").await;
        browser.post(STEP, &[("passcode", "at-once")]).await;
        add_app(&world, &mut browser, 0).await
    };
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().needs = ProofRequirement::any(2));
    let (mut browser, _) = forgot(&world, "alice").await;
    let page = browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    assert!(page.heading() == "Token" && !page.has_message("choose-another-way"), "{}", page.html);
    assert_eq!(browser.post(STEP, &[("passcode", "at-once")]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn a_refused_password_names_the_way_on() {
    let (world, key, _) = registered().await;
    world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
    let mut page = sign_in(&world, "change-password", "alice", "A-Guess-0").await.1;
    for number in 1..10 {
        if page.html.contains("attempt left") || page.html.contains("attempts left") {
            page = sign_in(&world, "change-password", "alice", &format!("A-Guess-{number}")).await.1;
        }
    }
    assert!(page.html.contains("unlock your account or reset your password"), "{}", page.html);
    let mut browser = Browser::new(world.node("n1"));
    browser.get("/logon/start/unlock-account").await;
    let page = browser.post("/logon/start/unlock-account", &[("name", "alice")]).await;
    assert!(page.takes("app") && !page.takes("passkey") && !page.has_message("method-passkey"));
    browser.post("/logon/step", &[("code", &code(&world, &key, 0))]).await;

    let (mut browser, _) = sign_in(&world, "change-password", "alice", PASSWORD).await;
    world.directory.set_controller(Controller::Remembers);
    let new = "Tide lamp cork 7";
    let page = browser.post(STEP, &[("current", PASSWORD), ("new", new), ("confirm", new)]).await;
    page.assert_message("password-maybe-used");
}
