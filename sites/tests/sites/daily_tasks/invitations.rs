//! Each user's own invitation and registration period.

use super::{DAY, enforce, finish, hire, inviting, leader, send_all, world};
use crate::browser::{Browser, STEP, register, start};
use crate::dashboard::is_ticked;
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::{edit_policy, subject};
use crate::notify::{enable_email, letters};
use crate::staff::{administrator, save};
use passquorum_domain::email::{EmailResult, NoticeRecipients};
use passquorum_domain::policy::enforcement::EnforcementRules;
use passquorum_domain::policy::methods::{ListedMethod, MethodList};
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::CellKey;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::invitation::InvitationStatus;
use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::locale::Texts;
use uuid::Uuid;

const REPORT: &str = "/admin/reports/show?report=must-register";
const PASSWORD: &str = "Alice-0ld-Secret";

/// Runs the due tasks, and returns the texts of their emails.
async fn run_tasks(world: &World) -> Vec<String> {
    let (tasks, _leads) = leader(world, 1);
    finish(world, &tasks).await;
    let texts = letters(world).into_iter().map(|email| email.text).collect();
    send_all(world);
    texts
}

/// Returns the number of emails on each day.
async fn pass_days(world: &World, days: usize) -> Vec<usize> {
    let mut counts = Vec::new();
    for _ in 0..days {
        world.clock.forward(DAY);
        counts.push(run_tasks(world).await.len());
    }
    counts
}

async fn invite_with(world: &World, option: &str) -> Vec<String> {
    let mut root = administrator(world).await;
    assert!(root.get(REPORT).await.html.contains(option));
    root.post("/admin/reports/remind", &[("url", REPORT), (option, "yes")]).await;
    run_tasks(world).await
}

fn status(world: &World, account: &str) -> InvitationStatus {
    world.consensus.state().invitation(subject(world, account)).unwrap().status
}

async fn has_notice(world: &World, code: FindingCode) -> bool {
    notices::list(&world.ports()).await.iter().any(|notice| notice.code == code)
}

fn set_period(world: &World, days: u16) {
    let mut numbers = 900..;
    edit_policy(world, |policy| {
        policy.workflows = Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap())));
        policy.safeguards.registration_days = Some(days);
    });
}

/// Drops the invitations, and these fields of the tasks' runs.
fn store_as_earlier_release(world: &World, fields: &[&str]) {
    let mut state = world.consensus.state();
    for key in Vec::from_iter(state.cell_keys()) {
        match key {
            CellKey::Invitation(_) => state.remove_cell(key),
            CellKey::Task(_) => {
                let stored = serde_json::to_string(&state.cell(&key).unwrap()).unwrap();
                let earlier = fields.iter().fold(stored, |cell, field| cell.replace(field, "unknown"));
                state.restore_cell(key, serde_json::from_str(&earlier).unwrap()).unwrap();
            }
            _ => {}
        }
    }
    world.consensus.set_state(state);
}

async fn is_too_late(world: &World) -> bool {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    browser.post(STEP, &[("password", PASSWORD)]).await.html.contains("your password has passed")
}

#[tokio::test]
async fn an_old_account_is_invited_and_reminded_from_the_day_of_its_need() {
    let world = world(inviting(&[2]));
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    assert_eq!(pass_days(&world, 4).await, [0; 4]);
    world.directory.edit("alice", |user| user.record.status.disabled = false);
    assert_eq!(pass_days(&world, 4).await, [1, 0, 1, 0]);

    register(&world.node("n1"), "alice", PASSWORD).await;
    pass_days(&world, 1).await;
    world.directory.edit("alice", |user| user.profile = None);
    assert_eq!(pass_days(&world, 4).await, [1, 0, 1, 0], "a new need gets a new invitation");
}

#[tokio::test]
async fn an_unreachable_user_is_listed_and_invited_within_a_week_of_getting_a_mailbox() {
    let world = world(inviting(&[]));
    pass_days(&world, 1).await;
    assert!(administrator(&world).await.get(REPORT).await.html.contains("Unreachable"));
    world.directory.edit("bob", |user| user.record.email = Some("bob@corp.example".into()));
    assert_eq!(pass_days(&world, 7).await.iter().sum::<usize>(), 1);
    assert_eq!(status(&world, "bob"), InvitationStatus::Sent);
}

#[tokio::test]
async fn an_upgrade_holds_earlier_invitations_until_an_administrator_releases_them() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    enforce(&world, inviting(&[]));
    assert_eq!(pass_days(&world, 2).await, [1, 0]);
    store_as_earlier_release(&world, &["records_since", "mailbox_ignored_since"]);
    hire(&world, ["new".to_owned()]);
    assert_eq!(pass_days(&world, 2).await, [1, 0]);
    assert_eq!(status(&world, "alice"), InvitationStatus::Held);
    assert!(has_notice(&world, FindingCode::InvitationsHeld).await);
    assert_eq!(invite_with(&world, "only_held").await.len(), 1);
    assert_eq!(status(&world, "alice"), InvitationStatus::Sent);
    assert!(!has_notice(&world, FindingCode::InvitationsHeld).await);
}

#[tokio::test]
async fn users_who_had_only_the_work_mailbox_are_held_without_a_deadline() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    enforce(&world, inviting(&[2]));
    set_period(&world, 2);
    edit_policy(&world, |policy| {
        let offered = vec![ListedMethod::Questions, ListedMethod::EmailCode];
        policy.set_methods(MethodList { offered, ..MethodList::default() });
    });
    // An older program has found nobody to invite.
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    pass_days(&world, 1).await;
    store_as_earlier_release(&world, &["mailbox_ignored_since"]);
    world.directory.edit("alice", |user| user.record.status.disabled = false);
    assert_eq!(pass_days(&world, 4).await, [0; 4]);
    assert_eq!(status(&world, "alice"), InvitationStatus::Held);
    assert!(has_notice(&world, FindingCode::InvitationsHeld).await);
    assert!(!is_too_late(&world).await);

    hire(&world, ["new".to_owned()]);
    assert_eq!(pass_days(&world, 1).await, [1]);
    assert_eq!(invite_with(&world, "only_held").await.len(), 1);
    pass_days(&world, 4).await;
    assert!(is_too_late(&world).await);
}

#[tokio::test]
async fn the_period_counts_from_the_first_invitation_and_only_an_administrator_restarts_it() {
    let world = world(EnforcementRules::default());
    set_period(&world, 2);
    pass_days(&world, 4).await;
    assert!(is_too_late(&world).await, "it also ends without invitations");
    enforce(&world, inviting(&[]));
    assert_eq!(pass_days(&world, 3).await, [1, 0, 0]);
    assert!(!is_too_late(&world).await);

    world.directory.edit("alice", |user| user.record.status.disabled = true);
    pass_days(&world, 1).await;
    world.directory.edit("alice", |user| user.record.status.disabled = false);
    world.clock.forward(DAY);
    let text = run_tasks(&world).await.concat();
    assert!(text.contains("/start/use-passcode") && !text.contains("/start/register"), "{text}");
    assert!(is_too_late(&world).await);

    assert!(invite_with(&world, "restart_period").await.concat().contains("Register by "));
    assert!(!is_too_late(&world).await);
}

#[tokio::test]
async fn the_period_pauses_while_the_account_is_disabled() {
    for rules in [EnforcementRules::default(), inviting(&[])] {
        let world = world(rules);
        set_period(&world, 5);
        pass_days(&world, 2).await;
        world.directory.edit("alice", |user| user.record.status.disabled = true);
        pass_days(&world, 10).await;
        world.directory.edit("alice", |user| user.record.status.disabled = false);
        pass_days(&world, 4).await;
        assert!(!is_too_late(&world).await);
        pass_days(&world, 1).await;
        assert!(is_too_late(&world).await, "the days before still count");
    }
}

#[tokio::test]
async fn the_period_and_its_invitation_wait_for_the_change_of_the_first_password() {
    let world = world(inviting(&[]));
    set_period(&world, 2);
    let require_change = |is_required| {
        world.directory.edit("alice", |user| user.record.status.must_change_password = is_required)
    };
    require_change(true);
    assert_eq!(pass_days(&world, 5).await, [0; 5]);
    require_change(false);
    assert_eq!(pass_days(&world, 1).await, [1]);
    assert!(!is_too_late(&world).await);
    require_change(true);
    pass_days(&world, 3).await;
    require_change(false);
    assert!(is_too_late(&world).await, "a later forced change gives no time");
}

#[tokio::test]
async fn a_user_who_needs_no_invitation_has_a_deadline_too() {
    let world = world(inviting(&[]));
    register(&world.node("n1"), "alice", PASSWORD).await;
    send_all(&world);
    set_period(&world, 2);
    assert_eq!(pass_days(&world, 4).await, [0; 4]);
    let state = world.consensus.state();
    let safeguards = &state.config().unwrap().policies[0].safeguards;
    let alice = subject(&world, "alice");
    assert!(!state.allows_first_registration(safeguards, alice, Location::Inside, world.clock.now()));
}

#[tokio::test]
async fn a_deadline_stays_until_the_account_is_deleted() {
    for removal in [Removal::Leaver, Removal::Erasure] {
        let world = world(inviting(&[]));
        set_period(&world, 2);
        pass_days(&world, 4).await;
        let person = PersonRemoval::new(subject(&world, "alice"), removal);
        let remove = |person| world.consensus.apply(Action::RemovePersonalData(Box::new(person))).unwrap();
        remove(person.clone());
        pass_days(&world, 1).await;
        assert!(is_too_late(&world).await);
        remove(PersonRemoval { is_deleted: true, ..person.clone() });
        assert_eq!(world.consensus.state().invitation(person.subject), None);
    }
}

#[tokio::test]
async fn one_action_invites_now_and_from_then_on() {
    let world = world(EnforcementRules::default());
    pass_days(&world, 1).await;
    let mut root = administrator(&world).await;
    let dashboard = root.get("/admin/").await.html;
    assert!(!is_ticked(&dashboard, "Invitations") && dashboard.contains("action=\"/admin/tasks/invite\""));
    let revision = world.consensus.state().config().unwrap().revision.0.to_string();
    save(&mut root, "/admin/tasks/invite", &[("revision", &revision)]).await;
    assert_eq!(run_tasks(&world).await.len(), 1);
    assert!(is_ticked(&root.get("/admin/").await.html, "Invitations"));
    hire(&world, ["new".to_owned()]);
    assert_eq!(pass_days(&world, 1).await, [1]);
}

#[tokio::test]
async fn a_period_ends_and_restarts_without_a_mail_server() {
    let world = World::new();
    set_period(&world, 1);
    pass_days(&world, 3).await;
    assert!(is_too_late(&world).await);
    invite_with(&world, "restart_period").await;
    assert!(!is_too_late(&world).await);
}

#[tokio::test]
async fn a_fixed_deadline_has_a_notice_before_and_after_its_date() {
    let world = World::new();
    let last = Date::from_timestamp(world.clock.now().plus(Span::days(20)));
    edit_policy(&world, |policy| policy.safeguards.registration_until = Some(last));
    for is_expected in [false, true, true] {
        assert_eq!(has_notice(&world, FindingCode::RegistrationDeadline).await, is_expected);
        world.clock.forward(Span::days(15));
    }
}

#[tokio::test]
async fn becoming_reachable_does_not_reopen_the_period() {
    let world = world(inviting(&[]));
    set_period(&world, 6);
    world.directory.edit("alice", |user| user.record.email = None);
    pass_days(&world, 9).await;
    world.directory.edit("alice", |user| user.record.email = Some("alice@corp.example".into()));
    assert_eq!(pass_days(&world, 7).await.iter().sum::<usize>(), 1);
    assert!(is_too_late(&world).await);
}

#[tokio::test]
async fn a_lost_invitation_is_listed_and_sent_again() {
    for result in [EmailResult::Refused { code: 550 }, EmailResult::Expired] {
        let world = world(inviting(&[]));
        world.clock.forward(DAY);
        let (tasks, _leads) = leader(&world, 1);
        finish(&world, &tasks).await;
        let id = world.consensus.state().outbox().next().unwrap().id;
        world.consensus.apply(Action::CloseMail { id, result }).unwrap();
        assert_eq!(status(&world, "alice"), InvitationStatus::Unreachable);
        assert_eq!(pass_days(&world, 8).await.iter().sum::<usize>(), 1);
    }
}

#[tokio::test]
async fn a_users_page_shows_the_invitation_and_the_deadline() {
    let world = world(inviting(&[]));
    set_period(&world, 30);
    pass_days(&world, 1).await;
    let last = Date::from_timestamp(world.clock.now().plus(Span::days(30))).last_minute();
    let last = Texts::english().for_staff().format_time(last);
    let mut root = administrator(&world).await;
    for (name, expected) in [("alice", "Invited on "), ("bob", "No invitation could be sent")] {
        root.get("/admin/users").await;
        let page = root.submit("/admin/users", &[("name", name)]).await.html;
        assert!(page.contains(expected) && page.contains(&last), "{page}");
        assert!(!page.contains("Mails for"), "{page}");
    }
}

#[tokio::test]
async fn the_plan_warns_of_a_shorter_period() {
    let world = World::new();
    set_period(&world, 30);
    let current = world.ports().current_config().await.unwrap();
    for (days, is_expected) in [(10, true), (40, false)] {
        let mut next = (*current).clone();
        next.policies[0].safeguards.registration_days = Some(days);
        let plan = ChangePlan::between(&world.ports(), &current, &next, |_, _| String::new()).await;
        assert_eq!(plan.warnings.concat().contains("emailed a later deadline"), is_expected);
    }
}

#[tokio::test]
async fn a_period_does_not_restart_after_the_last_day() {
    let world = World::new();
    set_period(&world, 30);
    let last = Date::from_timestamp(world.clock.now());
    edit_policy(&world, |policy| policy.safeguards.registration_until = Some(last));
    world.clock.forward(Span::days(3));
    let mut root = administrator(&world).await;
    root.get(REPORT).await;
    let page = root.post("/admin/reports/remind", &[("url", REPORT), ("restart_period", "yes")]).await.html;
    assert!(page.contains("would have no effect"), "{page}");
}
