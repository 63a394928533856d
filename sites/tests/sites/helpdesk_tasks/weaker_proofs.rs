//! A weaker proof confirms no stronger method and approves nothing.

use super::by_method::{
    add_app, at_methods, by_factors, edit_policy, is_verified, next_code, reset_by_app, send,
};
use super::world_with_methods;
use super::*;
use crate::factors::{self, add_codes, forgot, press, reset};
use crate::services::{NUMBER, play, proof};
use crate::sign_in::second_factor;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::workflow::{Factor, WorkflowKind};
use passquorum_domain::ports::Clock as _;

/// Alice is Bob's manager.
fn realm() -> World {
    let world = world_with_methods(HelpdeskPolicy { another_way: true, ..by_factors() });
    edit_policy(&world, |policy| policy.safeguards.approvers = [ApproverKind::Manager].into());
    world.directory.details.lock().unwrap().insert(("bob".into(), "manager".into()), "alice".into());
    world
}

async fn approves(world: &World, prove: impl AsyncFnOnce(&mut Browser)) -> bool {
    let mut operator = hilda(world).await;
    send(
        world,
        &mut operator,
        "bob",
        &[("reason", "Called back on the desk phone"), ("task-ResetPassword", "on")],
    )
    .await;
    let id = world
        .consensus
        .state()
        .approvals(world.clock.now())
        .next()
        .map(|approval| approval.request.id.to_string());
    let mut manager = Browser::new(world.node("n2"));
    start(&mut manager, "approve", "alice").await;
    prove(&mut manager).await;
    manager.post(STEP, &[("request", &id.unwrap_or_default()), ("approve", "on")]).await;
    is_verified(&mut operator, "bob").await
}

async fn may_add_app(browser: &mut Browser) -> bool {
    press(browser, "add-app").await.html.contains("id=\"key\"")
}

#[tokio::test]
async fn a_manager_approves_only_with_a_method_that_is_seven_days_old() {
    for (days, uses_new_app, expected) in [(6, false, false), (7, false, true), (7, true, false)] {
        let world = realm();
        let mut key = add_app(&world, "alice").await;
        reset_by_app(&world);
        world.clock.forward(Span::days(days));
        if uses_new_app {
            let mut browser = at_methods(&world, "alice").await;
            press(&mut browser, "confirm-app").await;
            browser.post(STEP, &[("code", &next_code(&world, &key))]).await;
            key = factors::add_app(&world, &mut browser, 0).await;
        }
        let code = next_code(&world, &key);
        let prove = async |browser: &mut Browser| drop(browser.post(STEP, &[("code", &code)]).await);
        assert_eq!(approves(&world, prove).await, expected, "{days} {uses_new_app}");
    }
}

#[tokio::test]
async fn staff_confirm_only_with_the_factors_of_their_sign_in() {
    let world = realm();
    let mut browser = at_methods(&world, "root").await;
    let key = factors::add_app(&world, &mut browser, 0).await;
    let codes = add_codes(&mut browser).await;
    second_factor::demand(&world, StaffRole::Full);
    for (accepted, button, code, expected) in [
        (vec![Factor::App], "confirm-recovery-code", &codes[0], false),
        (vec![Factor::App], "confirm-app", &next_code(&world, &key), true),
        (vec![Factor::App, Factor::RecoveryCode], "confirm-recovery-code", &codes[1], true),
    ] {
        second_factor::configure(&world, |settings| settings.staff.second_factors = accepted);
        let mut browser = at_methods(&world, "root").await;
        press(&mut browser, button).await;
        browser.post(STEP, &[("code", code)]).await;
        assert_eq!(may_add_app(&mut browser).await, expected, "{button}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_writable_number_from_before_the_upgrade_resets_but_confirms_and_approves_nothing() {
    for is_writable in [false, true] {
        let world = realm();
        crate::guards::keep_all_numbers(&world);
        add_codes(&mut at_methods(&world, "alice").await).await;
        let played = play(&world);
        world.directory.edit("alice", |user| user.record.email = Some(NUMBER.into()));
        *world.directory.is_self_written.lock().unwrap() = is_writable;
        world.set_steps(vec![proof("provider:sms"), reset()]);
        edit_policy(&world, |policy| {
            let register =
                policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::Register);
            register.unwrap().activities.insert(1, proof("provider:sms"));
        });
        let prove = async |browser: &mut Browser| {
            world.clock.forward(Span::minutes(1));
            press(browser, "send").await;
            let code = played.take_code(&["491713920012"]).await.unwrap();
            browser.post(STEP, &[("code", &code)]).await;
        };
        let mut browser = at_methods(&world, "alice").await;
        prove(&mut browser).await;
        assert_eq!(may_add_app(&mut browser).await, !is_writable);

        let (mut browser, _) = forgot(&world, "alice").await;
        prove(&mut browser).await;
        browser.post(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
        assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
        assert_eq!(approves(&world, prove).await, !is_writable);
    }
}
