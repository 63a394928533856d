//! *After a breach*: the dry run, the approval, and a task that outlives its leader.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

mod removals;

use crate::browser::{Browser, Page, register, start};
use crate::daily_tasks::{hire, leader};
use crate::fakes::{Controller, Quorum, World};
use crate::helpdesk_tasks::by_method::{add_app, subject, take_methods};
use crate::roles::{give, signed_in};
use crate::staff::{administrator, fields_of, location, send, set, sign_in};
use http::StatusCode;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::bulk_task::{BulkStatus, BulkStep, BulkTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::ids::{AttemptId, BulkTaskId, KeyedHash};
use passquorum_domain::types::time::Span;
use uuid::Uuid;

const PATH: &str = "/admin/breach";
const STAFF: (&str, &str) = ("groups", "CN=Staff,DC=example,DC=com");
const FORCE: (&str, &str) = ("force_change", "on");
const LOCK: [(&str, &str); 2] = [("lock", "lock"), ("lock_for", "2 days")];

async fn dry_run(browser: &mut Browser, fields: &[(&str, &str)]) -> Page {
    browser.get(PATH).await;
    browser.submit(PATH, &[fields, &[("reason", "Incident <7>")]].concat()).await
}

async fn confirm(browser: &mut Browser, dry_run: &Page) -> Page {
    let mut fields = fields_of(dry_run);
    set(&mut fields, "do", "start");
    send(browser, PATH, &fields).await
}

/// Requests a task, and returns the address of its page.
pub(crate) async fn request(browser: &mut Browser, fields: &[(&str, &str)]) -> String {
    let shown = dry_run(browser, fields).await;
    let started = confirm(browser, &shown).await;
    assert_eq!(started.status, StatusCode::SEE_OTHER, "{}", started.html);
    location(&started).to_owned()
}

pub(crate) async fn work_off(world: &World, term: u64) {
    let (tasks, _leads) = leader(world, term);
    while tasks.advance_bulk_tasks().await {}
}

fn only_task(world: &World) -> (BulkTaskId, BulkTask) {
    let state = world.consensus.state();
    assert_eq!(state.bulk_tasks().count(), 1);
    state.bulk_tasks().map(|(id, task)| (id, task.clone())).next().unwrap()
}

fn must_change(world: &World, account: &str) -> bool {
    world.directory.user(account).record.status.must_change_password
}

fn is_locked(world: &World, account: &str) -> bool {
    let target = AttemptTarget::User(subject(world, account));
    world.consensus.state().locked_until(target, world.clock.now()).is_some()
}

fn records(world: &World, is_meant: impl Fn(&AuditEvent) -> bool) -> usize {
    world.consensus.state().audit().filter(|record| is_meant(&record.event)).count()
}

/// A realm in which the group *Staff* has 60 users besides its administrator.
fn crowded() -> World {
    let world = World::new();
    hire(&world, (0..58).map(|number| format!("user{number}")));
    world
}

fn demand_approval(world: &World) {
    give(world, "olga", AdminRole::Full);
    let mut general = world.consensus.state().config().unwrap().general.clone();
    general.factors.staff.bulk_approval = true;
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

/// Locks a user out of Self-Service by a task.
pub(crate) async fn lock_by_task(world: &World, account: &str) {
    request(&mut administrator(world).await, &[("users", account), LOCK[0], LOCK[1]]).await;
    work_off(world, 1).await;
    assert!(is_locked(world, account));
}

#[tokio::test]
async fn an_unconfirmed_forced_change_is_a_problem() {
    let world = World::new();
    world
        .directory
        .edit("alice", |user| user.edit_logon_state = |state| state.status.must_change_password = false);
    request(&mut administrator(&world).await, &[("users", "alice\nbob"), FORCE]).await;
    work_off(&world, 1).await;
    let (_, task) = only_task(&world);
    assert_eq!((task.done, task.failed), (2, 1));
    assert!(task.problems.values().any(|problem| problem.contains("could not be confirmed")));
}

#[tokio::test]
async fn responder_and_approver_must_reauthenticate_first() {
    let world = World::new();
    give(&world, "olga", AdminRole::Responder);
    let mut olga = signed_in(&world, "olga").await;
    let mut root = administrator(&world).await;
    let address = request(&mut olga, &[("users", "alice"), FORCE]).await;
    world.clock.forward(Span::minutes(6));
    for (browser, path) in [(&mut olga, PATH), (&mut root, &address)] {
        assert!(browser.get(path).await.html.contains("needs a recent sign-in"), "{path}");
    }
}

#[tokio::test]
async fn the_task_of_a_responder_waits_for_an_administrator_with_the_full_role() {
    let world = World::new();
    give(&world, "olga", AdminRole::Responder);
    give(&world, "hilda", AdminRole::Responder);
    let mut olga = signed_in(&world, "olga").await;
    let mut hilda = signed_in(&world, "hilda").await;
    let address = request(&mut olga, &[("users", "alice"), FORCE]).await;
    for (browser, button) in [(&mut olga, "approve"), (&mut hilda, "stop")] {
        let path = format!("{address}/{button}");
        assert!(!browser.get(&address).await.html.contains(&path), "{button}");
        assert_eq!(browser.submit(&path, &[]).await.status, StatusCode::FORBIDDEN, "{button}");
    }
    hilda.get(&address).await;
    assert_eq!(hilda.submit(&format!("{address}/approve"), &[]).await.status, StatusCode::FORBIDDEN);
    work_off(&world, 1).await;
    assert!(!must_change(&world, "alice"));
    let mut root = administrator(&world).await;
    root.get(&address).await;
    root.submit(&format!("{address}/approve"), &[]).await;
    work_off(&world, 1).await;
    assert!(must_change(&world, "alice"));
}

#[tokio::test]
async fn responder_cannot_subvert_or_block_approval() {
    let world = World::new();
    give(&world, "olga", AdminRole::Responder);
    let mut olga = signed_in(&world, "olga").await;
    let harmless = dry_run(&mut olga, &[("users", "alice"), FORCE]).await;
    let first = location(&confirm(&mut olga, &harmless).await).to_owned();
    let mut fields = fields_of(&dry_run(&mut olga, &[("users", "root"), FORCE]).await);
    let (_, form) = fields_of(&harmless).into_iter().find(|(name, _)| name == "task").unwrap();
    set(&mut fields, "task", &form);
    set(&mut fields, "do", "start");
    let second = location(&send(&mut olga, PATH, &fields).await).to_owned();
    assert_ne!(first, second);
    let mut root = administrator(&world).await;
    root.get(&second).await;
    assert!(root.submit(&format!("{second}/approve"), &[]).await.html.contains("You are among the users"));
    for _ in 2..5 {
        request(&mut olga, &[("users", "bob"), FORCE]).await;
    }
    let shown = dry_run(&mut olga, &[("users", "bob"), FORCE]).await;
    assert!(confirm(&mut olga, &shown).await.html.contains("5 bulk tasks await approval"));
    request(&mut root, &[("users", "bob"), FORCE]).await;
}

#[tokio::test]
async fn a_dry_run_changes_nothing_and_the_task_then_changes_exactly_its_users() {
    let world = World::new();
    register(&world.node("n1"), "bob", "Bob-0ld-Secret").await;
    take_methods(&world, 1);
    add_app(&world, "alice").await;
    let credential = world.consensus.state().all_credentials().next().unwrap().1.clone();
    let secret = KeyedHash([1; 32]);
    let lifetime = Span::hours(1);
    world
        .consensus
        .apply(Action::AssignPasscode { subject: subject(&world, "bob"), secret, life: lifetime })
        .unwrap();
    let mut browser = administrator(&world).await;
    let users =
        ("users", "EXAMPLE\\hilda\r\n\r\n Alice@example.com \r\nnobody\r\nOTHER\\olga\r\nCN=a\\, b,DC=x");
    let shown =
        dry_run(&mut browser, &[&[users, STAFF, FORCE, ("unregister", "on")], &LOCK[..]].concat()).await;
    for words in [
        "3, of whom 1 with methods",
        "Lock self-service for 48 hours, Force a password change, Unregister",
        "Look for administrators and operators",
        "nobody</th><td>No user has this name.",
        "olga</th><td>This name belongs to another domain.",
        "x</th><td>This is a distinguished name.",
        "EXAMPLE\\root</th><td>This is your own account.",
    ] {
        assert!(shown.html.contains(words), "{words}: {}", shown.html);
    }
    work_off(&world, 1).await;
    assert!(!must_change(&world, "alice") && world.consensus.state().bulk_tasks().next().is_none());

    let address = location(&confirm(&mut browser, &shown).await).to_owned();
    assert_eq!(
        location(&confirm(&mut browser, &shown).await),
        address,
        "a second click makes no second task"
    );
    work_off(&world, 1).await;
    for (account, is_taken) in
        [("alice", true), ("bob", true), ("hilda", true), ("olga", false), ("root", false)]
    {
        assert_eq!([must_change(&world, account), is_locked(&world, account)], [is_taken; 2], "{account}");
    }
    let state = world.consensus.state();
    assert!(world.directory.user("bob").profile.is_none() && state.all_credentials().next().is_none());
    assert!(state.passcode(subject(&world, "bob"), world.clock.now()).is_none());
    assert_eq!(records(&world, |event| *event == AuditEvent::Unregistered(TicketResult::Done)), 1);
    assert_eq!(only_task(&world).1.status(world.clock.now()), BulkStatus::Done);
    let page = browser.get(&address).await.html;
    assert!(
        page.contains("3 of 3 users done") && page.contains("hilda") && !page.contains(">Stop<"),
        "{page}"
    );
    assert!(page.contains("EXAMPLE\\root: Incident &#60;7&#62;"), "{page}");
    let refused = start(&mut Browser::new(world.node("n1")), "register", "alice").await;
    assert!(refused.html.contains("an administrator locked it"), "{}", refused.html);
    let late = Action::AddCredential { subject: subject(&world, "alice"), credential };
    assert!(world.consensus.apply(late).is_err(), "a run that began before the lock adds no method");

    request(&mut browser, &[("users", "alice"), ("lock", "unlock")]).await;
    work_off(&world, 1).await;
    assert_eq!((is_locked(&world, "alice"), is_locked(&world, "bob")), (false, true));
    world.clock.forward(Span::days(2));
    assert!(!is_locked(&world, "bob"));
}

#[tokio::test]
async fn a_task_does_not_start_if_its_users_have_changed_since_the_dry_run() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let shown = dry_run(&mut browser, &[STAFF, FORCE]).await;
    hire(&world, ["newcomer".to_owned()]);
    let again = confirm(&mut browser, &shown).await;
    assert!(
        again.html.contains("the users have changed") && again.html.contains("newcomer"),
        "{}",
        again.html
    );
    assert!(world.consensus.state().bulk_tasks().next().is_none());
    confirm(&mut browser, &again).await;
    hire(&world, ["latecomer".to_owned()]);
    work_off(&world, 1).await;
    assert!(must_change(&world, "newcomer") && !must_change(&world, "latecomer"));
}

#[tokio::test]
async fn a_form_with_mistakes_comes_back_with_each_of_them() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    world.directory.lose("CN=Gone,DC=example,DC=com");
    let many = "x\n".repeat(1001);
    for (fields, words) in [
        (&[FORCE][..], "enter users, a group or an OU"),
        (&[STAFF], "Choose what to do"),
        (&[STAFF, ("lock", "lock"), ("lock_for", "31 days")], "from 1 min to 30 days"),
        (&[STAFF, FORCE, ("reason", " ")], "say why"),
        (&[("users", &many), FORCE], "at most 1000 lines"),
        (&[("groups", "CN=Gone,DC=example,DC=com"), FORCE], "does not exist in EXAMPLE"),
    ] {
        let page = dry_run(&mut browser, fields).await;
        assert!(page.status == StatusCode::UNPROCESSABLE_ENTITY && page.html.contains(words), "{words}");
    }
    let no_users = dry_run(&mut browser, &[("users", "root"), FORCE]).await;
    confirm(&mut browser, &no_users).await;
    assert!(
        !no_users.html.contains("value=\"start\"") && world.consensus.state().bulk_tasks().next().is_none()
    );
}

#[tokio::test]
async fn only_another_administrator_approves_and_only_within_a_day() {
    let world = World::new();
    demand_approval(&world);
    let mut browser = administrator(&world).await;
    let address = request(&mut browser, &[&[STAFF], &LOCK[..]].concat()).await;
    assert!(!browser.get(&address).await.html.contains("Approve and start"));
    let own = browser.submit(&format!("{address}/approve"), &[]).await;
    assert!(own.html.contains("who did not request it"), "{}", own.html);
    work_off(&world, 1).await;
    let id = only_task(&world).0;
    let subjects = vec![subject(&world, "alice")];
    assert!(
        world.consensus.apply(Action::BulkTask { id, step: BulkStep::Take { from: 0, subjects } }).is_err()
    );
    assert!(!is_locked(&world, "alice"));

    let mut second = signed_in(&world, "olga").await;
    assert!(second.get("/admin/").await.html.contains("A bulk task is awaiting approval"));
    let page = second.get(&address).await.html;
    assert!(page.contains("Approve and start") && page.contains("alice") && page.contains("bob"), "{page}");
    let approved = second.post(&format!("{address}/approve"), &[]).await;
    assert!(approved.html.contains("by EXAMPLE\\olga"), "{}", approved.html);
    work_off(&world, 1).await;
    assert!(is_locked(&world, "alice"));

    let late = request(&mut browser, &[STAFF, FORCE]).await;
    world.clock.forward(Span::hours(25));
    let mut second = signed_in(&world, "olga").await;
    second.submit(&format!("{late}/approve"), &[]).await;
    work_off(&world, 1).await;
    assert!(second.get(&late).await.html.contains("Not approved in time") && !must_change(&world, "alice"));
}

#[tokio::test]
async fn the_next_leader_goes_on_and_the_audit_has_each_user_once() {
    let world = crowded();
    request(&mut administrator(&world).await, &[&[STAFF, FORCE], &LOCK[..]].concat()).await;
    let (first, _leads) = leader(&world, 1);
    first.advance_bulk_tasks().await;
    // The leader locks the next users, but dies before it gets the answer.
    world.consensus.set_quorum(Quorum::Silent);
    first.advance_bulk_tasks().await;
    world.consensus.set_quorum(Quorum::Whole);
    let (id, task) = only_task(&world);
    assert_eq!((task.done, task.taken), (0, 48));

    let before = world.consensus.state();
    let mut restarted = RealmState::default();
    before
        .cell_keys()
        .for_each(|key| restarted.restore_cell(key.clone(), before.cell(&key).unwrap()).unwrap());
    assert_eq!((restarted.bulk_task(id), restarted.bulk_users(id)), (Some(&task), before.bulk_users(id)));

    work_off(&world, 2).await;
    let step = BulkStep::Take { from: 24, subjects: vec![subject(&world, "olga")] };
    assert!(world.consensus.apply(Action::BulkTask { id, step }).is_err(), "the first leader is too late");
    assert!((0..58).all(|number| must_change(&world, &format!("user{number}"))));
    assert_eq!(records(&world, |event| matches!(event, AuditEvent::SelfServiceLocked { .. })), 60);
    assert_eq!(records(&world, |event| *event == AuditEvent::PasswordChangeForced(TicketResult::Done)), 60);
    assert_eq!(records(&world, |event| *event == AuditEvent::BulkTaskEnded { task: id, failed: 0 }), 1);
}

#[tokio::test]
async fn a_task_waits_for_a_controller_and_lists_the_users_that_it_refuses() {
    let world = crowded();
    let mut browser = administrator(&world).await;
    let address = request(&mut browser, &[&[STAFF, FORCE], &LOCK[..]].concat()).await;
    world.directory.set_controller(Controller::Down);
    work_off(&world, 1).await;
    assert!(is_locked(&world, "user9"), "the last user's lock does not wait");
    let page = browser.get(&address).await.html;
    assert!(page.contains("cannot continue now") && page.contains("0 of 60 users done"), "{page}");
    world.directory.set_controller(Controller::NeverDemands);
    work_off(&world, 1).await;
    let page = browser.get(&format!("{address}?only=problems")).await.html;
    assert!(page.contains("Done, with problems") && !page.contains("cannot continue now"), "{page}");
    assert!(page.contains("EXAMPLE\\alice</th><td>Password change: the domain demands no change"), "{page}");
    assert!(!page.contains("\\bob<") && must_change(&world, "bob"));
}

#[tokio::test]
async fn a_stop_and_a_recovery_each_end_a_task_for_good() {
    for by_recovery in [false, true] {
        let world = crowded();
        let mut browser = administrator(&world).await;
        let address = request(&mut browser, &[STAFF, FORCE]).await;
        leader(&world, 1).0.advance_bulk_tasks().await;
        if by_recovery {
            world.consensus.begin_epoch(2);
        } else {
            browser.submit(&format!("{address}/stop"), &[]).await;
        }
        work_off(&world, 2).await;
        assert_eq!(only_task(&world).1.status(world.clock.now()), BulkStatus::Stopped);
        assert_eq!(records(&world, |event| matches!(event, AuditEvent::PasswordChangeForced(_))), 24);
    }
}

#[tokio::test]
async fn an_attempt_that_is_being_checked_does_not_lift_the_lock_and_operators_are_warned_of_it() {
    let world = World::new();
    let attempt = AttemptId(Uuid::from_u128(1));
    let target = AttemptTarget::User(subject(&world, "alice"));
    world.consensus.apply(Action::CountAttempt { attempt, target, policy: None }).unwrap();
    request(&mut administrator(&world).await, &[&[STAFF], &LOCK[..]].concat()).await;
    work_off(&world, 1).await;
    assert!(world.consensus.apply(Action::DecideAttempt { attempt, target, right: true }).is_err());
    let mut operator = Browser::new(world.node("n1"));
    sign_in(&mut operator, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    operator.get("/helpdesk/").await;
    let page = operator.post("/helpdesk/find", &[("name", "alice")]).await.html;
    assert!(page.contains("Ask the administrators before") && page.contains("locked self-service"), "{page}");
}

#[tokio::test]
async fn the_realm_keeps_ten_tasks_for_a_week() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let fields = [STAFF, FORCE];
    for _ in 0..BulkTask::MAX_STORED {
        request(&mut browser, &fields).await;
    }
    let shown = dry_run(&mut browser, &fields).await;
    assert!(confirm(&mut browser, &shown).await.html.contains("Stop one of them first"));
    work_off(&world, 1).await;
    request(&mut browser, &fields).await;
    work_off(&world, 1).await;
    assert_eq!(world.consensus.state().bulk_tasks().count(), BulkTask::MAX_STORED);
    world.clock.forward(Span::days(8));
    world.ports().commit(Actor::Realm, Action::Sweep).await.unwrap();
    let state = world.consensus.state();
    assert!(state.cell_keys().all(|key| !format!("{key:?}").starts_with("Bulk")));
}
