//! The calls, approvals, objections and emailed passcodes of feature level 9: how a release records them, and that they go on.

use super::recording::{add_realm, held};
use super::{NEW, Released};
use crate::browser::{Browser, STEP, start};
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::{
    add_app, at_methods, edit_policy, is_verified, next_code, reset_by_app, send, shown, take_methods,
};
use crate::helpdesk_tasks::{act, all, approval, by_number, configure, find, hilda, named};
use crate::notify::{enable_email, letters};
use http::StatusCode;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::approval::Approval;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::{RealmState, StateCell};
use passquorum_domain::types::time::Span;
use serde_json::{Value, json};

const CALL_PATH: &str = "/self-service/call";
pub(super) const OBJECTION_PATH: &str = "/self-service/not-me";
const PASSCODE_DELAY: Span = Span::minutes(15);

pub(super) async fn record() -> Value {
    json!({
        "call": record_call().await,
        "approval": record_approval().await,
        "objection": record_objection().await,
        "passcode": record_passcode().await,
    })
}

pub(super) fn text<'r>(released: &'r Released, name: &str) -> &'r str {
    released.held[name].as_str().unwrap()
}

pub(super) async fn reset(world: &World, operator: &mut Browser, account: &str) -> StatusCode {
    find(operator, account).await;
    act(operator, "/helpdesk/reset", &named(world, account, "2"), &[("how", "made")]).await.status
}

async fn assign_passcode(world: &World, operator: &mut Browser) {
    let page = act(operator, "/helpdesk/passcode", &named(world, "alice", "2"), &[("length", "10")]).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.html);
}

pub(super) async fn is_passcode_accepted(world: &World, passcode: &str) -> bool {
    let mut browser = Browser::new(world.node("n2"));
    start(&mut browser, "use-passcode", "alice").await;
    browser.post(STEP, &[("passcode", passcode)]).await;
    world.consensus.state().audit().any(|record| record.event == AuditEvent::PasscodeSpent)
}

async fn record_call() -> Value {
    let (world, key) = by_number::realm().await;
    let mut operator = hilda(&world).await;
    let response = send(&world, &mut operator, "alice", &[("number", "on")]).await;
    let page = operator.get(response.headers["location"].to_str().unwrap()).await;
    let number = &page.html.split_once("class=\"passcode\" dir=\"ltr\">").unwrap().1[..6];
    let open = add_realm(
        &world,
        json!({ "operator": held(&operator), "number": number, "code": next_code(&world, &key) }),
    );
    let caller = by_number::confirm(&world, &key, number).await;
    let confirmed = add_realm(&world, json!({ "operator": held(&operator), "caller": held(&caller) }));
    assign_passcode(&world, &mut operator).await;
    json!({ "open": open, "confirmed": confirmed, "granted": add_realm(&world, json!({ "caller": held(&caller) })) })
}

#[tokio::test]
async fn the_number_of_an_open_call_verifies_the_caller() {
    for released in Released::all_at("/level 9/call/open") {
        let mut operator = released.browser("operator");
        assert!(!is_verified(&mut operator, "alice").await);
        let mut caller = Browser::new(released.world.node("n1"));
        caller.get(CALL_PATH).await;
        caller.post(CALL_PATH, &[("name", "alice"), ("number", text(&released, "number"))]).await;
        caller.post(STEP, &[("code", text(&released, "code"))]).await;
        let page = caller.post(STEP, &[("confirm-call", "on")]).await;
        assert!(is_verified(&mut operator, "alice").await, "{}", page.html);
    }
}

#[tokio::test]
async fn a_confirmed_caller_chooses_a_password() {
    for released in Released::all_at("/level 9/call/confirmed") {
        assert_eq!(reset(&released.world, &mut released.browser("operator"), "alice").await, StatusCode::OK);
        let mut caller = released.browser("caller");
        caller.post(STEP, &[]).await;
        caller.post(STEP, &NEW).await;
        released.assert_reset();
    }
}

#[tokio::test]
async fn a_caller_sees_the_granted_passcode() {
    for released in Released::all_at("/level 9/call/granted") {
        let page = released.browser("caller").get(STEP).await;
        assert!(is_passcode_accepted(&released.world, shown(&page, "passcode")).await);
    }
}

fn set_bobs_manager(world: &World) {
    world.directory.details.lock().unwrap().insert(("bob".into(), "manager".into()), "alice".into());
}

async fn approve(world: &World, manager: &mut Browser) {
    let id = world.consensus.state().approvals(world.clock.now()).next().unwrap().request.id.to_string();
    manager.post(STEP, &[("request", &id), ("approve", "on")]).await;
}

/// Release 0.3.0 let a manager approve with a new method.
fn backdate_credentials(world: &World) {
    let state = world.consensus.state();
    let mut copy = RealmState::default();
    for key in state.cell_keys() {
        let mut cell = state.cell(&key).unwrap();
        if let StateCell::Credential(credential) = &mut cell {
            credential.added = credential.added.minus(Approval::MIN_METHOD_AGE);
        }
        copy.restore_cell(key, cell).unwrap();
    }
    world.consensus.set_state(copy);
}

async fn record_approval() -> Value {
    let world = approval::realm(ApproverKind::Manager);
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    reset_by_app(&world);
    set_bobs_manager(&world);
    backdate_credentials(&world);
    let mut operator = hilda(&world).await;
    send(
        &world,
        &mut operator,
        "bob",
        &[("reason", "Called back on the desk phone"), ("task-ResetPassword", "on")],
    )
    .await;
    let mut manager = Browser::new(world.node("n1"));
    start(&mut manager, "approve", "alice").await;
    manager.post(STEP, &[("code", &next_code(&world, &key))]).await;
    let pending = add_realm(&world, json!({ "operator": held(&operator), "manager": held(&manager) }));
    approve(&world, &mut manager).await;
    json!({ "pending": pending, "granted": add_realm(&world, json!({ "operator": held(&operator) })) })
}

#[tokio::test]
async fn a_manager_reads_and_approves_a_pending_request() {
    let mut approved = 0;
    for released in Released::all_at("/level 9/approval/pending") {
        set_bobs_manager(&released.world);
        backdate_credentials(&released.world);
        let mut operator = released.browser("operator");
        assert!(!is_verified(&mut operator, "bob").await);
        let mut manager = released.browser("manager");
        let page = manager.get(STEP).await;
        assert!(page.html.contains("Called back on the desk phone"), "{}", page.html);
        // With a cookie that names no method, the manager starts again.
        if page.html.contains("name=\"approve\"") {
            approve(&released.world, &mut manager).await;
            assert_eq!(reset(&released.world, &mut operator, "bob").await, StatusCode::OK);
            approved += 1;
        }
    }
    assert!(approved > 0);
}

#[tokio::test]
async fn a_granted_approval_allows_its_action() {
    for released in Released::all_at("/level 9/approval/granted") {
        set_bobs_manager(&released.world);
        assert_eq!(reset(&released.world, &mut released.browser("operator"), "bob").await, StatusCode::OK);
    }
}

pub(super) fn emailing_realm() -> World {
    let world = World::new();
    configure(&world, all());
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    world
}

pub(super) async fn object(world: &World, link: &str) -> StatusCode {
    let mut browser = Browser::new(world.node("n1"));
    browser.get(OBJECTION_PATH).await;
    browser.submit(OBJECTION_PATH, &[("link", link)]).await.status
}

async fn record_objection() -> Value {
    let world = emailing_realm();
    take_methods(&world, 1);
    edit_policy(&world, |policy| policy.safeguards.objection_link = true);
    add_app(&world, "alice").await;
    let emails = letters(&world);
    let link = emails
        .iter()
        .flat_map(|email| email.text.lines())
        .find(|line| line.contains(OBJECTION_PATH))
        .unwrap();
    let unused = add_realm(&world, json!({ "link": link }));
    object(&world, link).await;
    json!({ "unused": unused, "used": add_realm(&world, json!({ "link": link })) })
}

#[tokio::test]
async fn the_link_of_an_objection_works_once_and_its_lock_holds() {
    for (link, status) in [("unused", StatusCode::OK), ("used", StatusCode::FORBIDDEN)] {
        for released in Released::all_at(&format!("/level 9/objection/{link}")) {
            assert_eq!(object(&released.world, text(&released, "link")).await, status);
            let page = at_methods(&released.world, "alice").await.get(STEP).await;
            assert!(page.html.contains("Self-service is locked because"), "{}", page.html);
        }
    }
}

async fn record_passcode() -> Value {
    let world = emailing_realm();
    edit_policy(&world, |policy| {
        policy.safeguards.send_passcodes = true;
        policy.safeguards.passcode_delay = Some(PASSCODE_DELAY);
    });
    assign_passcode(&world, &mut hilda(&world).await).await;
    add_realm(&world, json!({}))
}

#[tokio::test]
async fn the_passcode_in_a_queued_email_works_after_its_delay() {
    for released in Released::all_at("/level 9/passcode") {
        let world = &released.world;
        let emails = letters(world);
        let mut words = emails.iter().flat_map(|email| email.text.split_whitespace());
        let passcode = words.find(|word| word.split('-').map(str::len).eq([5, 5])).unwrap();
        assert!(!is_passcode_accepted(world, passcode).await);
        world.clock.forward(PASSCODE_DELAY);
        assert!(is_passcode_accepted(world, passcode).await);
    }
}
