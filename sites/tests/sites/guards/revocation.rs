//! A proof ends when its basis ends.

use super::*;
use crate::breach::lock_by_task;
use crate::fakes::FakeUser;
use passquorum_domain::ports::Clock as _;

#[tokio::test]
async fn an_open_task_ends_with_a_reset_a_new_password_a_disabled_account_or_a_lock() {
    for cause in ["reset", "password", "disabled", "lock"] {
        let world = realm();
        let (mut thief, _) = open(&world, "register", "alice").await;
        world.clock.forward(Span::seconds(1));
        match cause {
            "reset" => drop(help(&world, "reset", "alice", &[("how", "made")]).await),
            "password" => {
                world.directory.edit("alice", |user| user.record.password_set = Some(world.clock.now()))
            }
            "disabled" => world.directory.edit("alice", |user| user.record.status.disabled = true),
            _ => lock_by_task(&world, "alice").await,
        }
        thief.node = world.node("n2");
        let page = press(&mut thief.clone(), "add-recovery-codes").await;
        assert_contains(&page, if cause == "lock" { "PQ-LOCKED" } else { REVOKED });
        world.directory.edit("alice", |user| user.record.status.disabled = false);
        help(&world, "unlock", "alice", &[]).await;
        assert_contains(&press(&mut thief, "add-recovery-codes").await, REVOKED);
        assert_eq!(credentials(&world), [], "{cause}");
    }
}

#[tokio::test]
async fn a_removed_credential_ends_other_runs_and_sessions_and_not_the_run_that_removed_it() {
    let world = realm();
    let (mut root, _) = open(&world, "register", "root").await;
    let codes = add_codes(&mut root).await;
    let (mut thief, _) = open(&world, "register", "root").await;
    press(&mut thief, "confirm-recovery-code").await;
    let page = thief.post(STEP, &[("code", &codes[0])]).await;
    let mut session = crate::staff::administrator(&world).await;
    press(&mut root, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
    assert_contains(&press(&mut thief, "add-recovery-codes").await, REVOKED);
    assert!(!is_in(&mut session).await);
    add_app(&world, &mut root, 0).await;
    assert!(is_in(&mut crate::staff::administrator(&world).await).await);
}

#[tokio::test]
async fn a_locked_users_open_task_removes_no_method() {
    let world = realm();
    let (mut thief, _) = open(&world, "register", "alice").await;
    add_app(&world, &mut thief, 0).await;
    let remove = format!("remove-{}", between(&thief.get(STEP).await, "name=\"remove-", "\""));
    lock_by_task(&world, "alice").await;
    press(&mut thief, &remove).await;
    assert_eq!(credentials(&world).len(), 1);
}

#[tokio::test]
async fn done_ends_every_copy_of_a_run_and_the_last_form_still_gets_its_answer() {
    let world = realm();
    let (mut alice, _) = open(&world, "register", "alice").await;
    add_codes(&mut alice).await;
    let mut copy = alice.clone();
    let before = credentials(&world);
    for mut browser in [alice.clone(), alice] {
        assert_eq!(browser.post(STEP, &[]).await.heading(), "Your methods have been saved");
    }
    assert!(!press(&mut copy, "add-recovery-codes").await.html.contains("class=\"shown\""));
    assert_eq!(credentials(&world), before);
}

#[tokio::test]
async fn a_passcode_ends_with_a_reset_a_new_password_or_its_withdrawal() {
    for cause in ["reset", "password", "withdraw-passcode"] {
        let world = realm();
        let passcode = passcode_for(&world, "alice").await;
        world.clock.forward(Span::seconds(1));
        match cause {
            "password" => {
                world.directory.edit("alice", |user| user.record.password_set = Some(world.clock.now()))
            }
            task => assert_eq!(help(&world, task, "alice", &[("how", "made")]).await.status, StatusCode::OK),
        }
        use_passcode(&world, "alice", &passcode).await.1.assert_message("wrong-name-or-code");
    }
}

#[tokio::test]
async fn a_passcode_does_not_work_for_a_user_who_has_joined_the_staff_since() {
    let world = realm();
    let passcode = passcode_for(&world, "alice").await;
    world.directory.edit("alice", |user| user.groups.push(group("PQ Admins").group));
    let page = use_passcode(&world, "alice", &passcode).await.1;
    assert_contains(&page, "does not work for you");
    assert!(!page.html.contains("right role"), "{}", page.html);
}

#[tokio::test]
async fn disabled_account_reset_requires_an_enabling_workflow() {
    let world = realm();
    add_answers(&world, "alice").await;
    let guess = async |answers: &[(&str, &str)]| {
        let mut browser = Browser::new(world.node("n1"));
        let first = start(&mut browser, "forgot-password", "alice").await;
        let second = browser.post(STEP, answers).await;
        (browser, [first.status, second.status], second)
    };
    let wrong = ANSWERS.map(|(field, _)| (field, "wrong answer"));
    let (_, enabled, _) = guess(&wrong).await;
    world.directory.edit("alice", |user: &mut FakeUser| user.record.status.disabled = true);
    let (_, disabled, page) = guess(&wrong).await;
    assert!(disabled == enabled && !page.html.contains("is disabled"), "{}", page.html);
    let (mut browser, _, page) = guess(&ANSWERS).await;
    assert_contains(&page, "Your account is disabled");
    browser.post(STEP, &NEW).await;
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    world.set_steps(vec![by_questions(), reset(), Activity::EnableAccount(EnableAccount { hooks: None })]);
    guess(&ANSWERS).await.0.post(STEP, &NEW).await;
    assert_eq!(world.directory.user("alice").password, NEW[0].1);
}
