//! The daily tasks, with leaders that die, clocks that jump, and days without a quorum.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod absences;
mod credentials;
mod email_pace;
mod invitations;
mod leaver_groups;
mod password_age;
mod report_reminders;

use crate::browser::register;
use crate::fakes::{CONNECTION, Controller, Quorum, World};
use crate::notify::{enable_email, queued_emails};
use crate::staff::{administrator, fields_of, send, set};
use passquorum_domain::config::schedule::{Schedule, TaskKind};
use passquorum_domain::config::{ConfigChange, DomainConnection, GeneralSettings};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::email::{EmailResult, NoticeRecipients, QueuedEmail};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::{EnforcementRules, ReminderRule};
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, RequirementsDigest};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::policy::workflow::{
    Activity, NotificationEvent, SubscribeToNotifications, Workflow, WorkflowKind,
};
use passquorum_domain::ports::{Clock, Leadership, Vault};
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskAdvance, TaskRun};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites::{DailyTasks, RegisteredProfile, seal_profile};
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::sync::watch;

const DAY: Span = Span::hours(24);
const REGISTRATION: DailyTask = DailyTask::Registration(CONNECTION);

/// A realm with these rules in its one policy, and with email.
fn world(enforcement: EnforcementRules) -> World {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    enforce(&world, enforcement);
    world
}

fn enforce(world: &World, enforcement: EnforcementRules) {
    let policy = world.consensus.state().config().unwrap().policies[0].clone();
    let policy = ManagementPolicy { enforcement, ..policy };
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

fn inviting(days: &[u16]) -> EnforcementRules {
    EnforcementRules {
        registration: Some(ReminderRule::for_days(days.iter().copied())),
        password_expiry: None,
    }
}

/// Adds users with email addresses whom the policy serves.
pub(crate) fn hire(world: &World, names: impl IntoIterator<Item = String>) {
    for name in names {
        let mut user = world.directory.user("bob");
        let hash = world.vault.keyed_hash(KeyPurpose::Source, name.as_bytes()).unwrap();
        user.record.user.guid = ObjectGuid(*hash.0.first_chunk().unwrap());
        user.record.email = Some(format!("{name}@corp.example"));
        user.record.account = name;
        user.created = Some(world.clock.now());
        world.directory.add(user);
    }
}

/// The daily tasks of a new leader, which take one step at a time. The returned sender can end its leadership.
pub(crate) fn leader(world: &World, term: u64) -> (DailyTasks, watch::Sender<Leadership>) {
    *world.consensus.term.lock().unwrap() = term;
    let leader = Some(passquorum_domain::types::ids::NodeId(1));
    let (leads, leadership) = watch::channel(Leadership { leader, term });
    let mut tasks = world.sites("n1", 512).daily_tasks(leadership, world.consensus.clone());
    tasks.time_slice = Duration::ZERO;
    (tasks, leads)
}

fn run(world: &World) -> TaskRun {
    world.consensus.state().task(REGISTRATION).unwrap().run.clone().unwrap()
}

/// Runs the tasks until none is due.
pub(crate) async fn finish(world: &World, tasks: &DailyTasks) {
    while !world.consensus.state().due_tasks(world.clock.now()).is_empty() {
        tasks.tick().await;
    }
}

/// How often each subject went to each address.
fn email_counts(world: &World) -> BTreeMap<(String, String), usize> {
    let mut sent = BTreeMap::new();
    for (to, _, subject) in queued_emails(world) {
        *sent.entry((to, subject)).or_default() += 1;
    }
    sent
}

/// Marks every waiting email as sent.
pub(crate) fn send_all(world: &World) -> usize {
    let state = world.consensus.state();
    let waiting: Vec<_> =
        state.outbox().filter(|email| email.content().is_some()).map(|email| email.id).collect();
    for id in &waiting {
        world.consensus.apply(Action::CloseMail { id: *id, result: EmailResult::Sent }).unwrap();
    }
    waiting.len()
}

#[tokio::test]
async fn users_are_invited_once_despite_leader_failover() {
    let world = world(inviting(&[]));
    hire(&world, (0..40).map(|number| format!("user{number}")));
    let (first, _leads) = leader(&world, 1);
    first.tick().await;
    assert_eq!(queued_emails(&world).len(), 0, "it waits for its time of the day");
    world.clock.forward(DAY);
    first.tick().await;
    assert_eq!(queued_emails(&world).len(), TaskAdvance::MAX_EMAILS);
    // The leader's next step is committed, but the leader dies before it gets the answer.
    world.consensus.set_quorum(Quorum::Silent);
    first.tick().await;
    world.consensus.set_quorum(Quorum::Whole);
    assert_eq!(queued_emails(&world).len(), 2 * TaskAdvance::MAX_EMAILS);
    let (second, _leads) = leader(&world, 2);
    first.tick().await;
    assert_eq!(
        queued_emails(&world).len(),
        2 * TaskAdvance::MAX_EMAILS,
        "who led before does nothing in another's term"
    );
    finish(&world, &second).await;
    assert_eq!(queued_emails(&world).len(), 41, "alice too");
    assert!(email_counts(&world).values().all(|times| *times == 1), "{:?}", email_counts(&world));
    let counts = run(&world).counted;
    assert_eq!((counts.people, counts.without_address), (41, 2), "bob and root have no address");
}

#[tokio::test]
async fn outages_and_clock_jumps_neither_skip_nor_repeat_invitations() {
    let world = world(inviting(&[2]));
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    assert_eq!(send_all(&world), 1);
    hire(&world, ["new".to_owned()]);
    world.consensus.set_quorum(Quorum::Lost);
    for _ in 0..3 {
        world.clock.forward(DAY);
        tasks.tick().await;
    }
    world.consensus.set_quorum(Quorum::Whole);
    finish(&world, &tasks).await;
    let subjects: Vec<_> = email_counts(&world).into_keys().collect();
    let expected = [
        ("alice@corp.example", "Reminder: set up password recovery"),
        ("new@corp.example", "Set up password recovery"),
    ];
    assert_eq!(subjects, expected.map(|(to, subject)| (to.to_owned(), subject.to_owned())));
    send_all(&world);
    // The clocks of a majority jump ten days ahead and back again.
    world.clock.forward(Span(10 * DAY.0));
    finish(&world, &tasks).await;
    let reminded = send_all(&world);
    world.clock.back(Span(10 * DAY.0));
    for _ in 0..20 {
        world.clock.forward(DAY);
        finish(&world, &tasks).await;
    }
    assert_eq!((reminded, send_all(&world)), (1, 0), "the reminder counts from the late invitation");
}

#[tokio::test]
async fn a_task_that_takes_longer_than_a_day_leaves_room_in_the_outbox_and_the_next_follows() {
    let world = world(inviting(&[]));
    hire(&world, (0..450).map(|number| format!("user{number}")));
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(DAY);
    for _ in 0..40 {
        tasks.tick().await;
    }
    let waiting = world.consensus.state().outbox_count().waiting;
    assert!(waiting > TaskAdvance::OUTBOX_QUOTA / 2, "{waiting}");
    assert!(world.consensus.state().has_room_for_task_emails(TaskAdvance::MAX_EMAILS), "for other tasks");
    assert!(waiting < QueuedEmail::MAX_WAITING / 2 && run(&world).ended_at.is_none());
    let initial_plan = run(&world).plan;
    world.clock.forward(Span(2 * DAY.0));
    hire(&world, ["late".to_owned()]);
    tasks.tick().await;
    assert_eq!(run(&world).plan, initial_plan, "it is the same run, for the same people");
    let mut sent = send_all(&world);
    while run(&world).plan == initial_plan {
        tasks.tick().await;
        sent += send_all(&world);
    }
    assert_eq!(run(&world).plan.after, initial_plan.until);
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    assert_eq!(sent + send_all(&world), 452, "450, alice and the late one");
}

#[tokio::test]
async fn registered_excluded_and_unsubscribed_users_get_no_invitation() {
    let group = DistinguishedName::parse("CN=PQ Admins,DC=example,DC=com").unwrap();
    let except = vec![RoleScope { connection: CONNECTION, group }];
    let rule = ReminderRule { except, ..ReminderRule::default() };
    let world = world(EnforcementRules { registration: Some(rule), password_expiry: None });
    hire(&world, ["deaf", "gone", "hears"].map(str::to_owned));
    world.directory.edit("root", |user| user.record.email = Some("root@corp.example".into()));
    world.directory.edit("olga", |user| user.record.email = Some("olga@corp.example".into()));
    world.directory.edit("gone", |user| user.record.status.disabled = true);
    let page = register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert_eq!(page.heading(), "Your security questions have been saved", "{}", page.html);
    send_all(&world);
    // A user's opt-out applies only if the policy lets users choose.
    let deaf = world.directory.user("deaf").record.user.guid;
    let subject = world.vault.keyed_hash(KeyPurpose::Subject, &deaf.0).unwrap();
    let events = [NotificationEvent::Reminders].into();
    world.consensus.apply(Action::TurnOffNotifications { subject, events }).unwrap();
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    let offered = [NotificationEvent::Reminders];
    let choice = Activity::SubscribeToNotifications(SubscribeToNotifications::new(offered));
    let manage = policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::ManageProfile);
    let manage: &mut Workflow = manage.unwrap();
    manage.activities.push(choice);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    let to: Vec<_> = email_counts(&world).into_keys().map(|(to, _)| to).collect();
    assert_eq!(to, ["hears@corp.example"]);
}

#[tokio::test]
async fn other_requirements_call_those_back_who_had_registered() {
    let world = world(inviting(&[]));
    let page = register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert_eq!(page.heading(), "Your security questions have been saved", "{}", page.html);
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    send_all(&world);
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.qa.min_answer_length += 1;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    let sent: Vec<_> = email_counts(&world).into_keys().map(|(_, subject)| subject).collect();
    assert_eq!(sent, ["Please update your security questions"]);
}

#[tokio::test]
async fn user_with_only_a_private_address_is_invited() {
    let world = world(inviting(&[]));
    let guid = world.directory.user("alice").record.user.guid;
    let held = DirectoryProfile::in_single_attribute(
        None,
        AttributeVersion { attribute: "comment".into(), version: Some(0) },
    );
    let private_address = Some("ann@home.example".parse().unwrap());
    let profile = QaProfile { private_address, ..QaProfile::default() };
    let registered = RegisteredProfile { profile, requirements: RequirementsDigest::NONE };
    let value = seal_profile(&*world.vault, guid, registered, &held).unwrap();
    world.directory.edit("alice", |user| user.profile = Some(value));
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    let sent: Vec<_> = email_counts(&world).into_keys().map(|(_, subject)| subject).collect();
    assert_eq!(sent, ["Set up password recovery"]);
}

#[tokio::test]
async fn password_reminders_follow_the_schedule_until_expiry() {
    let rule = Some(ReminderRule::for_days([1, 3]));
    let world = world(EnforcementRules { registration: None, password_expiry: rule });
    let expires = world.clock.now().plus(Span(5 * DAY.0));
    world.directory.edit("alice", |user| user.password_expires = Some(expires));
    let (tasks, _leads) = leader(&world, 1);
    let mut days = Vec::new();
    for _ in 0..8 {
        world.clock.forward(DAY);
        finish(&world, &tasks).await;
        days.push(send_all(&world));
    }
    assert_eq!(days, [1, 0, 1, 0, 0, 0, 0, 0]);
}

#[tokio::test]
async fn weekday_schedule_reminds_in_time_without_weekend_emails() {
    let rules = EnforcementRules { password_expiry: Some(ReminderRule::for_days([1])), ..inviting(&[]) };
    let world = world(rules);
    let mornings: Schedule = "mon-fri 07:00".parse().unwrap();
    let schedules = [TaskKind::Registration, TaskKind::PasswordExpiry].map(|kind| (kind, mornings)).into();
    let general = world.consensus.state().config().unwrap().general.clone();
    world.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { schedules, ..general }));
    // It is Monday afternoon, and the password expires on Sunday evening.
    let expires = world.clock.now().plus(Span::hours(6 * 24 + 6));
    world.directory.edit("alice", |user| user.password_expires = Some(expires));
    let (tasks, _leads) = leader(&world, 1);
    let mut days = Vec::new();
    for day in ["tue", "wed", "thu", "fri", "sat", "sun", "mon", "tue"] {
        world.clock.forward(DAY);
        if day == "sat" {
            hire(&world, ["new".to_owned()]);
        }
        finish(&world, &tasks).await;
        days.extend(queued_emails(&world).into_iter().map(|(to, _, subject)| (day, to, subject)));
        send_all(&world);
    }
    let sent: Vec<_> = days.iter().map(|(day, to, subject)| (*day, to.as_str(), subject.as_str())).collect();
    let [invited, warned, newcomer] = sent.as_slice() else { panic!("{sent:?}") };
    assert_eq!(*invited, ("tue", "alice@corp.example", "Set up password recovery"));
    assert_eq!((warned.0, warned.1), ("fri", "alice@corp.example"));
    assert_eq!(*newcomer, ("mon", "new@corp.example", "Set up password recovery"));
}

#[tokio::test]
async fn an_administrator_gives_a_task_days_and_a_time_and_sees_when_it_runs_next() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get("/admin/general").await);
    set(&mut fields, "general.schedules.statistics", "someday");
    let page = send(&mut browser, "/admin/general", &fields).await;
    assert!(page.html.contains("this is not a schedule"), "{}", page.html);
    set(&mut fields, "general.schedules.statistics", "Sat 22:30+01:00");
    let page = send(&mut browser, "/admin/general", &fields).await;
    assert_eq!(page.status, http::StatusCode::SEE_OTHER, "{}", page.html);
    let page = browser.get("/admin/general").await;
    assert!(page.html.contains("value=\"sat 22:30+01:00\""), "{}", page.html);
    let page = browser.get("/admin/tasks").await;
    assert!(page.html.contains("26 Sep 2026, 21:30 UTC"), "{}", page.html);
}

#[tokio::test]
async fn a_domain_that_is_down_holds_its_task_up_and_every_node_shows_why() {
    let world = world(inviting(&[]));
    let mut browser = administrator(&world).await;
    let (tasks, _leads) = leader(&world, 1);
    let page = browser.get("/admin/tasks").await;
    assert!(page.html.contains("Never"), "{}", page.html);
    let run_now = [("task", "registration"), ("domain", "EXAMPLE")];
    browser.submit("/admin/tasks/run", &run_now).await;
    world.directory.set_controller(Controller::Down);
    tasks.tick().await;
    let page = browser.get("/admin/tasks").await;
    assert!(page.html.contains("Waiting") && page.html.contains("PQ-DIRECTORY-UNREACHABLE"), "{}", page.html);
    world.directory.set_controller(Controller::Up);
    tasks.tick().await;
    assert_eq!(queued_emails(&world).len(), 1);
    let page = browser.get("/admin/tasks").await;
    assert!(page.html.contains("Done") && page.html.contains("Users: 1"), "{}", page.html);
}

#[tokio::test]
async fn a_task_is_requested_for_one_of_two_domains_whose_aliases_differ_by_a_blank() {
    let world = world(inviting(&[]));
    let mut browser = administrator(&world).await;
    let config = world.consensus.state().config().unwrap().clone();
    let id = ConnectionId(uuid::Uuid::from_u128(99));
    let other = DomainConnection { id, alias: " EXAMPLE".into(), ..config.connections[0].clone() };
    world.consensus.configure(ConfigChange::PutConnection(Box::new(other)));
    let mut policy = config.policies[0].clone();
    policy.scope.push(UserScope { connection: id, ..policy.scope[0].clone() });
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    browser.submit("/admin/tasks/run", &[("task", "registration"), ("domain", "EXAMPLE")]).await;
    let state = world.consensus.state();
    assert!(state.task(REGISTRATION).unwrap().requested_at.is_some());
    assert_eq!(state.task(DailyTask::Registration(id)), None);
}

#[tokio::test]
async fn users_are_counted_by_how_they_stand() {
    let world = world(EnforcementRules::default());
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut browser = administrator(&world).await;
    browser.submit("/admin/tasks/run", &[("task", "statistics")]).await;
    let (tasks, _leads) = leader(&world, 1);
    tasks.tick().await;
    let state = world.consensus.state();
    let counted = state.statistics().unwrap();
    let of = &counted.policies[0];
    assert_eq!((counted.users, counted.unserved), (5, 2));
    assert_eq!((of.users, of.registered, of.must_update, of.locked), (3, 1, 0, 0));
    let page = browser.get("/admin/tasks").await;
    assert!(page.html.contains("5 users on "), "{}", page.html);
    let response = browser.submit("/admin/tasks/run", &[("task", "registration")]).await;
    assert_eq!(response.status, http::StatusCode::NOT_FOUND, "no policy has the rule");
}

#[tokio::test]
async fn only_nonexempt_leavers_lose_their_profile() {
    let world = World::new();
    hire(&world, ["stays", "works", "theirs"].map(str::to_owned));
    for (name, password) in
        [("alice", "Alice-0ld-Secret"), ("bob", "Bob-0ld-Secret"), ("works", "Bob-0ld-Secret")]
    {
        register(&world.node("n1"), name, password).await;
    }
    let profile = world.directory.user("alice").profile;
    let foreign = Some(Blob::from(vec![1, 1, 0, 0, 0, 1, 7, 7]).into());
    let [left, spared] = ["OU=Left,DC=example,DC=com", "CN=Coming back,DC=example,DC=com"]
        .map(|name| DistinguishedName::parse(name).unwrap());
    for (name, profile) in [("stays", &profile), ("theirs", &foreign)] {
        world.directory.edit(name, |user| user.profile = profile.clone());
    }
    for name in ["alice", "bob", "works", "theirs"] {
        let dn = DistinguishedName::parse(&format!("CN={name},{left}")).unwrap();
        world.directory.edit(name, |user| {
            user.record.dn = dn;
            user.record.status.disabled = name != "works";
        });
    }
    world.directory.edit("bob", |user| user.groups.push(spared.clone()));
    let missing = DistinguishedName::parse("CN=Gone,DC=example,DC=com").unwrap();
    let scope = UserScope {
        allowed_groups: vec![missing.clone()],
        allowed_ous: vec![left],
        denied_groups: vec![spared.clone()],
        ..UserScope::empty(CONNECTION)
    };
    let general = world.consensus.state().config().unwrap().general.clone();
    world.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { leavers: vec![scope], ..general }));
    let has = |name: &str| world.directory.user(name).profile.is_some();
    let counted = || {
        let run = world.consensus.state().task(DailyTask::AbsentAccounts).unwrap().run.clone().unwrap();
        (run.plan.number, run.counted.people, run.counted.failed)
    };
    let (tasks, _leads) = leader(&world, 1);

    world.directory.lose(spared.as_str());
    world.directory.lose(missing.as_str());
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    let people = ["alice", "bob", "stays", "works", "theirs"];
    assert!(people.map(has) == [true; 5] && counted() == (1, 0, 4));

    world.directory.find_again();
    world.directory.lose(missing.as_str());
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    assert_eq!(people.map(has), [false, true, true, true, true]);
    assert_eq!(counted(), (2, 1, 2), "somebody whom a policy serves, and a group that is gone");
    let alice = world.directory.user("alice").record.user.guid;
    let subject = world.vault.keyed_hash(KeyPurpose::Subject, &alice.0).unwrap();
    let taken = AuditEvent::ProfileTaken(ProfileTask::Unregister);
    let state = world.consensus.state();
    let of_alice: Vec<_> = state.audit_of(subject).map(|record| (&record.actor, &record.event)).collect();
    assert!(of_alice.contains(&(&Actor::Realm, &taken)), "{of_alice:?}");
}
