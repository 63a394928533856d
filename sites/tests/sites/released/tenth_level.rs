//! The bases of grants, suspended methods, known groups, invitations, absences and former passkey domains of feature level 10: how a
//! release records them, and that they keep their effect.

use super::ninth_level::{OBJECTION_PATH, emailing_realm, is_passcode_accepted, object, reset, text};
use super::recording::{add_realm, held};
use super::{NEW, Released};
use crate::browser::{Browser, STEP, start};
use crate::daily_tasks::{finish, leader, send_all};
use crate::factors::{add_passkey, between, overview, registering};
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::{
    add_app, at_methods, begin, by_factors, edit_policy, is_verified, next_code, reset_by_app, send, shown,
    subject, take_methods,
};
use crate::helpdesk_tasks::{act, all, configure, hilda, named};
use crate::notify::letters;
use crate::sign_in::second_factor::{self, group};
use crate::staff::{look, sign_in};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::time::Span;
use passquorum_factors::totp::TotpKey;
use passquorum_sites_engine::configuration::tracking;
use serde_json::{Value, json};
use uuid::Uuid;

/// Both the registration period and the time until a leaver is cleared.
pub(super) const PERIOD_DAYS: u16 = 30;

pub(super) async fn record() -> Value {
    json!({
        "passcode": Box::pin(record_passcode()).await,
        "verification": Box::pin(record_verification()).await,
        "suspension": Box::pin(record_suspension()).await,
        "groups": record_groups().await,
        "invitation": Box::pin(record_invitation()).await,
        "absence": Box::pin(record_absence()).await,
        "passkey": Box::pin(record_passkey()).await,
    })
}

/// Each release twice: as it was left, and for a test to change.
pub(super) fn unchanged_and_changed(pointer: &str) -> impl Iterator<Item = (Released, bool)> {
    [false, true]
        .into_iter()
        .flat_map(move |is_changed| Released::all_at(pointer).map(move |one| (one, is_changed)))
}

pub(super) fn disable(world: &World, account: &str) {
    world.directory.edit(account, |user| user.record.status.disabled = true);
}

pub(super) async fn run_tasks_after(world: &World, days: u16) {
    let (tasks, _leads) = leader(world, 1);
    world.clock.forward(Span::days(days.into()));
    Box::pin(finish(world, &tasks)).await;
}

fn usable_credentials(world: &World) -> usize {
    world.consensus.state().usable_credentials(subject(world, "alice")).count()
}

async fn record_passcode() -> Value {
    let world = World::new();
    configure(&world, all());
    let user = named(&world, "alice", "1");
    let page = act(&mut hilda(&world).await, "/helpdesk/passcode", &user, &[("length", "10")]).await;
    let passcode = json!({ "passcode": between(&page, "class=\"passcode\">", "<") });
    let issued = add_realm(&world, passcode.clone());
    let revoke = Action::RevokeProofs { subject: subject(&world, "hilda"), by: None };
    world.consensus.apply(revoke).unwrap();
    json!({ "issued": issued, "operator revoked": add_realm(&world, passcode) })
}

#[tokio::test]
async fn a_passcode_works_only_while_its_operator_is_trusted() {
    for (released, is_disabled) in unchanged_and_changed("/level 10/passcode/issued") {
        if is_disabled {
            disable(&released.world, "hilda");
        }
        assert_eq!(is_passcode_accepted(&released.world, text(&released, "passcode")).await, !is_disabled);
    }
    for released in Released::all_at("/level 10/passcode/operator revoked") {
        assert!(!is_passcode_accepted(&released.world, text(&released, "passcode")).await);
    }
}

async fn record_verification() -> Value {
    let world = World::new();
    configure(&world, by_factors());
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    let mut operator = hilda(&world).await;
    let run = begin(&world, &mut operator, "alice", "app").await;
    send(&world, &mut operator, "alice", &[("run", &run), ("code", &next_code(&world, &key))]).await;
    add_realm(&world, json!({ "operator": held(&operator) }))
}

#[tokio::test]
async fn a_verification_ends_when_the_owner_removes_its_method() {
    for (released, is_removed) in unchanged_and_changed("/level 10/verification") {
        let world = &released.world;
        if is_removed {
            let alice = subject(world, "alice");
            let app = world.consensus.state().credentials(alice).next().unwrap().id;
            let change = json!({ "subject": alice, "by": alice, "change": { "Remove": app }, "mails": [] });
            let action = super::typed(&json!({ "ChangeCredential": change }));
            world.ports().commit(Actor::User(alice), action).await.unwrap();
        }
        let mut operator = released.browser("operator");
        assert_eq!(is_verified(&mut operator, "alice").await, !is_removed);
        assert_eq!(reset(world, &mut operator, "alice").await.is_success(), !is_removed);
    }
}

async fn passes_app(world: &World, key: &str) -> (Browser, bool) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let page = browser.post(STEP, &[("code", &next_code(world, &TotpKey::parse(key).unwrap()))]).await;
    (browser, page.heading() == "Choose a new password")
}

/// The app is too old to be suspended for its date. Only the link's tag names it.
async fn record_suspension() -> Value {
    let world = emailing_realm();
    take_methods(&world, 1);
    reset_by_app(&world);
    edit_policy(&world, |policy| policy.safeguards.objection_link = true);
    let mut browser = at_methods(&world, "alice").await;
    let key = shown(&browser.post(STEP, &[("add-app", "on")]).await, "key").to_owned();
    let code = next_code(&world, &TotpKey::parse(&key).unwrap());
    browser.post(STEP, &[("code", &code), ("name", "Phone")]).await;
    send_all(&world);
    world.clock.forward(Span::hours(2));
    passes_app(&world, &key).await.0.post(STEP, &NEW).await;
    let emails = letters(&world);
    let mut lines = emails.iter().flat_map(|email| email.text.lines());
    let link = lines.find(|line| line.contains(OBJECTION_PATH)).unwrap();
    let unused = add_realm(&world, json!({ "link": link, "key": key }));
    object(&world, link).await;
    json!({ "unused": unused, "used": add_realm(&world, json!({ "key": key })) })
}

#[tokio::test]
async fn the_method_of_a_disputed_task_stays_suspended_until_it_is_cleared() {
    for link in ["unused", "used"] {
        for released in Released::all_at(&format!("/level 10/suspension/{link}")) {
            let world = &released.world;
            if link == "unused" {
                assert_eq!(object(world, text(&released, "link")).await, StatusCode::OK);
            }
            world.clock.forward(Span::days(8));
            world.ports().commit(Actor::Realm, Action::Sweep).await.unwrap();
            assert!(!passes_app(world, text(&released, "key")).await.1, "{link}");
            let user = named(world, "alice", "1");
            act(&mut hilda(world).await, "/helpdesk/unlock", &user, &[("objection", "clear")]).await;
            assert!(passes_app(world, text(&released, "key")).await.1, "{link}");
        }
    }
}

async fn record_groups() -> Value {
    let world = World::new();
    tracking::refresh(&world.ports()).await;
    add_realm(&world, json!({}))
}

#[tokio::test]
async fn a_renamed_group_keeps_its_role_and_its_namesake_gets_none() {
    for released in Released::all_at("/level 10/groups") {
        let world = &released.world;
        let name = group("PQ Admins").group;
        world.directory.rename(name.as_str(), group("Renamed").group.as_str());
        world.directory.create_group(name.as_str());
        world.directory.edit("bob", |bob| bob.groups.push(name.clone()));
        for (account, is_administrator) in [("root", true), ("bob", false)] {
            let mut browser = Browser::new(world.node("n1"));
            sign_in(&mut browser, "admin", account, &world.directory.user(account).password).await;
            assert_eq!(
                look(&mut browser, "/admin/").await.status.is_success(),
                is_administrator,
                "{account}"
            );
        }
    }
}

/// Alice's registration period has just begun.
pub(super) async fn inviting_realm() -> World {
    let world = World::new();
    let mut numbers = 900..;
    edit_policy(&world, |policy| {
        policy.workflows = Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap())));
        policy.safeguards.registration_days = Some(PERIOD_DAYS);
    });
    run_tasks_after(&world, 1).await;
    world
}

async fn record_invitation() -> Value {
    add_realm(&inviting_realm().await, json!({}))
}

pub(super) async fn is_period_over(world: &World) -> bool {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await.html.contains("your password has passed")
}

#[tokio::test]
async fn a_registration_period_ends_on_its_recorded_day() {
    for released in Released::all_at("/level 10/invitation") {
        for (days, is_over) in [(PERIOD_DAYS, false), (1, true)] {
            released.world.clock.forward(Span::days(days.into()));
            assert_eq!(is_period_over(&released.world).await, is_over);
        }
    }
}

async fn record_absence() -> Value {
    let world = World::new();
    take_methods(&world, 1);
    add_app(&world, "alice").await;
    let mut general = world.consensus.state().config().unwrap().general.clone();
    general.leaver_days = Some(PERIOD_DAYS);
    world.consensus.configure(ConfigChange::SetGeneral(general));
    disable(&world, "alice");
    run_tasks_after(&world, 1).await;
    add_realm(&world, json!({}))
}

#[tokio::test]
async fn a_leaver_is_cleared_on_the_recorded_day() {
    for released in Released::all_at("/level 10/absence") {
        disable(&released.world, "alice");
        for (days, apps) in [(PERIOD_DAYS - 1, 1), (1, 0)] {
            run_tasks_after(&released.world, days).await;
            assert_eq!(usable_credentials(&released.world), apps);
        }
    }
}

async fn record_passkey() -> Value {
    let world = registering();
    add_passkey(&mut overview(&world, "alice", "Alice-0ld-Secret").await.0, 1).await;
    second_factor::configure(&world, |factors| factors.passkey_domain = Some("example.com".into()));
    add_realm(&world, json!({}))
}

#[tokio::test]
async fn a_passkey_of_a_former_domain_counts_only_when_that_domain_returns() {
    for released in Released::all_at("/level 10/passkey") {
        assert_eq!(usable_credentials(&released.world), 0);
        second_factor::configure(&released.world, |factors| factors.passkey_domain = None);
        assert_eq!(usable_credentials(&released.world), 1);
    }
}
