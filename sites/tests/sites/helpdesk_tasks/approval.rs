//! A second person's approval: who may give it, what it allows, and how often.

use super::by_method::{
    add_app, begin, by_factors, edit_policy, is_verified, next_code, reset_by_app, send, subject,
    take_methods,
};
use super::*;
use crate::notify::{enable_email, letters};
use crate::staff::administrator;
use passquorum_domain::policy::methods::{ListedMethod, MethodList};
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::approval::{Approval, ApprovalChange};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::{ApprovalId, RequestId};

const REQUEST: [(&str, &str); 2] = [("reason", "Said it is <urgent>"), ("task-ResetPassword", "on")];

/// Olga is a second operator.
pub(crate) fn realm(kind: ApproverKind) -> World {
    let world = World::new();
    configure(&world, HelpdeskPolicy { another_way: true, ..by_factors() });
    edit_policy(&world, |policy| policy.safeguards.approvers = [kind].into());
    world.directory.edit("olga", |user| user.groups.push(dn("CN=PQ Helpdesk,DC=example,DC=com")));
    world
}

fn set_bobs_manager(world: &World, manager: &str) {
    world.directory.details.lock().unwrap().insert(("bob".into(), "manager".into()), manager.into());
}

pub(super) async fn request(world: &World, operator: &mut Browser, account: &str) -> ApprovalId {
    let page = send(world, operator, account, &REQUEST).await;
    assert!(page.html.contains("waits for a second person"), "{}", page.html);
    let state = world.consensus.state();
    let found = state.approvals(world.clock.now()).find(|one| one.request.subject == subject(world, account));
    found.unwrap().request.id
}

pub(super) async fn decide(browser: &mut Browser, site: &str, id: ApprovalId, decision: &str) -> StatusCode {
    let path = format!("/{site}/approvals");
    browser.get(&path).await;
    browser.submit(&path, &[("id", &id.to_string()), ("decision", decision)]).await.status
}

async fn reset(world: &World, browser: &mut Browser, account: &str, once: &str) -> StatusCode {
    find(browser, account).await;
    act(browser, "/helpdesk/reset", &named(world, account, once), &[("how", "made")]).await.status
}

/// The state as a restarted node has it.
pub(super) fn restored(world: &World) -> RealmState {
    let state = world.consensus.state();
    let mut copy = RealmState::default();
    for key in state.cell_keys() {
        copy.restore_cell(key.clone(), state.cell(&key).unwrap()).unwrap();
    }
    copy
}

fn apply(
    world: &World,
    state: &mut RealmState,
    account: &str,
    change: ApprovalChange,
) -> Result<(), Rejection> {
    let at = world.clock.now();
    let request = RequestId::Client(Uuid::from_u128(state.totals().audit_seq.into()));
    let actor = Actor::Helpdesk(subject(world, account));
    state
        .apply(Command { request, at, actor, detail: None, action: Action::Approval(change) })
        .outcome
        .map(drop)
}

#[tokio::test]
async fn an_approval_allows_its_operator_the_named_task_once() {
    let world = realm(ApproverKind::Staff);
    let mut operator = hilda(&world).await;
    let id = request(&world, &mut operator, "bob").await;
    assert_eq!(reset(&world, &mut operator, "bob", "1").await, StatusCode::FORBIDDEN);
    assert_eq!(decide(&mut operator, "helpdesk", id, "approve").await, StatusCode::FORBIDDEN);
    let mut second = signed_in(&world, "n2", "olga", "Olga-0ld-Secret").await;
    let page = second.get("/helpdesk/approvals").await;
    assert!(page.html.contains("Said it is") && !page.html.contains("<urgent>"), "{}", page.html);
    assert_eq!(decide(&mut second, "helpdesk", id, "approve").await, StatusCode::OK);
    assert_eq!(reset(&world, &mut second, "bob", "2").await, StatusCode::FORBIDDEN);
    let html = find(&mut operator, "bob").await.html;
    assert!(!html.contains("does not allow this action"), "{html}");
    let page = act(&mut operator, "/helpdesk/force-change", &named(&world, "bob", "3"), &[]).await;
    assert!(page.html.contains("does not allow this action"), "{}", page.html);
    assert_eq!(reset(&world, &mut operator, "bob", "4").await, StatusCode::OK);
    assert_eq!(reset(&world, &mut operator, "bob", "5").await, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn every_reset_needs_approval_once_another_way_is_the_only_verification() {
    let world = realm(ApproverKind::Staff);
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    let offer = |method: ListedMethod| {
        edit_policy(&world, |policy| {
            policy.set_methods(MethodList { offered: vec![method], ..MethodList::default() })
        });
    };
    offer("app".parse().unwrap());
    let mut operator = hilda(&world).await;
    let run = begin(&world, &mut operator, "alice", "app").await;
    send(&world, &mut operator, "alice", &[("run", &run), ("code", &next_code(&world, &key))]).await;
    assert_eq!(reset(&world, &mut operator, "alice", "1").await, StatusCode::OK);

    offer(ListedMethod::Questions);
    for way in [("method", "app"), ("number", "on")] {
        assert!(send(&world, &mut operator, "alice", &[way]).await.status.is_client_error(), "{way:?}");
    }
    let id = request(&world, &mut operator, "alice").await;
    assert_eq!(reset(&world, &mut operator, "alice", "2").await, StatusCode::FORBIDDEN);
    assert_eq!(decide(&mut administrator(&world).await, "admin", id, "approve").await, StatusCode::OK);
    assert_eq!(reset(&world, &mut operator, "alice", "3").await, StatusCode::OK);
}

#[tokio::test]
async fn the_advice_on_a_lost_device_names_the_approval() {
    let world = realm(ApproverKind::Staff);
    take_methods(&world, 1);
    add_app(&world, "alice").await;
    edit_policy(&world, |policy| {
        policy.helpdesk.tasks.remove(&HelpdeskTask::RemoveMethod);
    });
    let mut operator = hilda(&world).await;
    let advice = "there and ask for approval";
    assert!(find(&mut operator, "alice").await.html.contains(advice));
    request(&world, &mut operator, "alice").await;
    assert!(!find(&mut operator, "alice").await.html.contains(advice));
}

#[tokio::test]
async fn password_rules_need_no_verification_or_approval() {
    let world = realm(ApproverKind::Staff);
    *world.directory.minimum_age.lock().unwrap() = Some(Span::days(1));
    let page = find(&mut hilda(&world).await, "bob").await.html;
    assert!(!page.contains("/helpdesk/reset"), "{page}");
    for rule in ["At least 10 characters", "None of the last 24 passwords", "between changes: 24 hours"] {
        assert!(page.contains(rule), "{rule} is missing in {page}");
    }
}

#[tokio::test]
async fn a_denied_or_withdrawn_request_cannot_be_approved() {
    let world = realm(ApproverKind::Staff);
    let mut operator = hilda(&world).await;
    let mut admin = administrator(&world).await;
    let id = request(&world, &mut operator, "bob").await;
    assert_eq!(decide(&mut admin, "admin", id, "deny").await, StatusCode::OK);
    let page = admin.submit("/admin/approvals", &[("id", &id.to_string()), ("decision", "deny")]).await;
    assert_eq!(page.heading(), "Changed in the meantime");
    assert_eq!(decide(&mut admin, "admin", id, "approve").await, StatusCode::NOT_FOUND);
    let id = request(&world, &mut operator, "bob").await;
    send(&world, &mut operator, "bob", &[("withdraw", &id.to_string())]).await;
    assert_eq!(decide(&mut admin, "admin", id, "approve").await, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn the_state_enforces_second_person_single_use_and_expiry() {
    let world = realm(ApproverKind::Staff);
    let id = request(&world, &mut hilda(&world).await, "bob").await;
    let grant = || ApprovalChange::Grant(id);
    let spend = || ApprovalChange::Use(id, HelpdeskTask::ResetPassword);
    let mut state = restored(&world);
    for (account, change, expected) in [
        ("hilda", spend(), Err(Rejection::NotFound)),
        ("hilda", grant(), Err(Rejection::NotFound)),
        ("bob", grant(), Err(Rejection::NotFound)),
        ("olga", grant(), Ok(())),
        ("olga", spend(), Err(Rejection::NotFound)),
        ("hilda", ApprovalChange::Use(id, HelpdeskTask::AssignPasscode), Err(Rejection::TicketUsed)),
        ("hilda", spend(), Ok(())),
        ("hilda", spend(), Err(Rejection::TicketUsed)),
        ("hilda", ApprovalChange::Restore(id, HelpdeskTask::ResetPassword), Ok(())),
    ] {
        assert_eq!(apply(&world, &mut state, account, change.clone()), expected, "{account}: {change:?}");
    }
    world.clock.forward(VERIFIED.valid_for);
    assert_eq!(apply(&world, &mut state, "hilda", spend()), Err(Rejection::NotFound));
    world.clock.forward(Approval::PENDING_LIFETIME);
    assert_eq!(apply(&world, &mut restored(&world), "olga", grant()), Err(Rejection::NotFound));
}

#[tokio::test]
async fn a_reset_by_the_helpdesk_bars_an_approver_for_seven_days() {
    let world = realm(ApproverKind::Staff);
    let mut operator = hilda(&world).await;
    let id = request(&world, &mut operator, "alice").await;
    decide(&mut administrator(&world).await, "admin", id, "approve").await;
    assert_eq!(reset(&world, &mut operator, "alice", "1").await, StatusCode::OK);
    let id = request(&world, &mut operator, "bob").await;
    let mut state = restored(&world);
    assert_eq!(apply(&world, &mut state, "alice", ApprovalChange::Grant(id)), Err(Rejection::ApproverBarred));
    let is_barred = |days| {
        state.is_barred_from_approving(subject(&world, "alice"), world.clock.now().plus(Span::days(days)))
    };
    assert_eq!([6, 7].map(is_barred), [true, false]);
}

#[tokio::test]
async fn a_manager_approves_only_after_a_method() {
    let world = realm(ApproverKind::Manager);
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    reset_by_app(&world);
    world.clock.forward(Approval::MIN_METHOD_AGE);
    set_bobs_manager(&world, "alice");
    let mut operator = hilda(&world).await;
    let id = request(&world, &mut operator, "bob").await;
    assert_eq!(decide(&mut administrator(&world).await, "admin", id, "approve").await, StatusCode::NOT_FOUND);
    let id = id.to_string();
    let approve = [("request", id.as_str()), ("approve", "on")];
    let mut manager = Browser::new(world.node("n2"));
    start(&mut manager, "approve", "alice").await;
    assert!(!manager.post(STEP, &approve).await.html.contains("Bob Burns"));
    assert!(!is_verified(&mut operator, "bob").await);
    let page = manager.post(STEP, &[("code", &next_code(&world, &key))]).await;
    assert!(page.html.contains("Bob Burns") && page.html.contains("Hilda Help"), "{}", page.html);
    set_bobs_manager(&world, "root");
    manager.clone().post(STEP, &approve).await;
    assert!(!is_verified(&mut operator, "bob").await, "she is no longer his manager");
    set_bobs_manager(&world, "alice");
    manager.post(STEP, &approve).await;
    assert_eq!(reset(&world, &mut operator, "bob", "1").await, StatusCode::OK);
}

#[tokio::test]
async fn the_user_the_operator_and_a_disabled_account_are_no_manager() {
    let world = realm(ApproverKind::Manager);
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    world.directory.edit("hilda", |user| user.groups.push(dn("CN=Staff,DC=example,DC=com")));
    for manager in ["bob", "hilda", "alice"] {
        set_bobs_manager(&world, manager);
        let page = send(&world, &mut hilda(&world).await, "bob", &REQUEST).await;
        assert!(page.html.contains("has no manager"), "{manager}: {}", page.html);
    }
}

#[tokio::test]
async fn a_manager_at_a_dmz_node_sees_their_decision() {
    let world = realm(ApproverKind::Manager);
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    reset_by_app(&world);
    world.clock.forward(Approval::MIN_METHOD_AGE);
    set_bobs_manager(&world, "alice");
    let mut operator = hilda(&world).await;
    for (button, text) in [("deny", "The request was denied."), ("approve", "The request was approved.")] {
        let id = request(&world, &mut operator, "bob").await.to_string();
        let mut manager = Browser::new(world.dmz_router(crate::perimeter::Wire::to(&world)));
        start(&mut manager, "approve", "alice").await;
        manager.post(STEP, &[("code", &next_code(&world, &key))]).await;
        let page = manager.post(STEP, &[("request", &id), (button, "on")]).await;
        assert!(page.html.contains(text), "{}", page.html);
        assert_eq!(is_verified(&mut operator, "bob").await, button == "approve");
    }
}

#[tokio::test]
async fn answers_are_no_method_of_a_manager() {
    let world = realm(ApproverKind::Manager);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    set_bobs_manager(&world, "alice");
    let page = start(&mut Browser::new(world.node("n2")), "approve", "alice").await;
    assert!(!page.html.contains("name=\"answer-"));
    let page = send(&world, &mut hilda(&world).await, "bob", &REQUEST).await;
    assert!(page.html.contains("has no manager"), "{}", page.html);
}

#[tokio::test]
async fn a_sweep_removes_only_expired_requests() {
    let world = realm(ApproverKind::Staff);
    request(&world, &mut hilda(&world).await, "bob").await;
    let requested_at = world.clock.now();
    for expected in [1, 0] {
        world.ports().commit(Actor::Realm, Action::Sweep).await.unwrap();
        assert_eq!(world.consensus.state().approvals(requested_at).count(), expected);
        world.clock.forward(Approval::PENDING_LIFETIME);
    }
}

#[tokio::test]
async fn requiring_approvals_ends_an_earlier_verification() {
    let world = realm(ApproverKind::Staff);
    edit_policy(&world, |policy| policy.safeguards.approvers.clear());
    let mut operator = hilda(&world).await;
    send(&world, &mut operator, "bob", &REQUEST).await;
    assert!(is_verified(&mut operator, "bob").await);
    edit_policy(&world, |policy| policy.safeguards.approvers = [ApproverKind::Staff].into());
    assert!(!is_verified(&mut operator, "bob").await);
}

#[tokio::test]
async fn the_next_approver_sees_a_denial_for_seven_days() {
    let world = realm(ApproverKind::Staff);
    for (days, is_shown) in [(0, false), (6, true), (7, false)] {
        world.clock.forward(Span::days(days));
        let id = request(&world, &mut hilda(&world).await, "bob").await;
        let mut admin = administrator(&world).await;
        assert_eq!(admin.get("/admin/approvals").await.html.contains("for this user was denied"), is_shown);
        assert_eq!(decide(&mut admin, "admin", id, "deny").await, StatusCode::OK);
    }
}

#[tokio::test]
async fn approvers_are_told_of_a_request_and_its_operator_of_the_decision() {
    const COUNT: &str = "Approvals <span class=\"badge warn\">1</span>";
    let world = realm(ApproverKind::Staff);
    enable_email(&world, Default::default());
    for name in ["hilda", "olga"] {
        world.directory.edit(name, |user| user.record.email = Some(format!("{name}@corp.example")));
    }
    let mut operator = hilda(&world).await;
    let id = request(&world, &mut operator, "bob").await;
    let emails = letters(&world);
    let to_operators: Vec<_> = emails
        .iter()
        .filter(|email| email.text.contains("/helpdesk/approvals"))
        .map(|email| email.to.as_str())
        .collect();
    assert_eq!(to_operators, ["olga@corp.example"]);
    assert!(emails.iter().all(|email| !email.text.contains("urgent")));

    let poll_path = format!("/helpdesk/approvals/{id}");
    let page = find(&mut operator, "bob").await.html;
    assert!(page.contains(&world.directory.user("olga").record.display_name), "{page}");
    assert!(page.contains(&poll_path) && !page.contains(COUNT), "{page}");
    assert_eq!(operator.get(&poll_path).await.status, StatusCode::NO_CONTENT);

    let mut second = signed_in(&world, "n2", "olga", "Olga-0ld-Secret").await;
    let mut admin = administrator(&world).await;
    assert!(second.get("/helpdesk/").await.html.contains(COUNT));
    assert!(admin.get("/admin/").await.html.contains(COUNT));
    decide(&mut second, "helpdesk", id, "approve").await;
    assert!(!admin.get("/admin/").await.html.contains(COUNT));
    assert_ne!(operator.get(&poll_path).await.status, StatusCode::NO_CONTENT);
}
