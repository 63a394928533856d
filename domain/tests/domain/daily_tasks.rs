//! Daily tasks in the replicated state: one run at a time, and one email per user, whichever node proposes the steps.

use crate::commands::{START, command, create_realm, user};
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, GeneralSettings, RealmConfig,
};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::EmailResult;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{
    DailyTask, TaskAdvance, TaskCount, TaskEmail, TaskPlan, TaskStep,
};
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

const NO: CommandOutcome = Err(Rejection::ConditionFailed { current: None });
const TASK: DailyTask = DailyTask::Statistics;

struct World {
    state: RealmState,
    requests: u128,
    at: Timestamp,
}

impl World {
    fn new() -> Self {
        let mut world = Self { state: RealmState::default(), requests: 0, at: Timestamp(START) };
        world.act(create_realm()).unwrap();
        world
    }

    fn act(&mut self, action: Action) -> CommandOutcome {
        self.requests += 1;
        self.state.apply(command(self.requests, self.at.0, action)).outcome
    }

    fn step(&mut self, step: TaskStep) -> CommandOutcome {
        self.act(Action::DailyTask { task: TASK, step })
    }

    fn begin(&mut self) -> CommandOutcome {
        let last = self.state.task(TASK).and_then(|record| record.run.as_ref()).map(|run| run.plan.clone());
        self.at = self.at.plus(Span::hours(1));
        let plan = TaskPlan::next(TASK, last.as_ref(), self.at, &RealmConfig::empty()).unwrap();
        self.step(TaskStep::Begin(JsonDocument(plan)))
    }

    /// Advances the run past the users in `to`, with an email to each.
    fn pass(&mut self, run: u64, from: Option<u8>, to: &[u8]) -> CommandOutcome {
        let mail = |number: &u8| TaskEmail {
            subject: user(*number),
            content: Sealed(Blob::from(&b"sealed"[..])),
            not_after: self.at.plus(Span::hours(1)),
        };
        let advance = TaskAdvance {
            run,
            from: from.map(user),
            to: user(*to.last().unwrap()),
            counted: TaskCount { people: to.len() as u64, ..TaskCount::default() },
            emails: to.iter().map(mail).collect(),
        };
        self.step(TaskStep::Advance(Box::new(advance)))
    }

    fn end(&mut self, run: u64) -> CommandOutcome {
        self.step(TaskStep::End { run, counted: TaskCount::default(), statistics: None })
    }

    fn waiting(&self) -> usize {
        self.state.outbox_count().waiting
    }
}

#[test]
fn each_user_is_processed_once_per_run() {
    let mut world = World::new();
    assert_eq!(world.pass(1, None, &[1]), NO, "there is no run");
    world.begin().unwrap();
    assert_eq!(world.begin(), NO, "one at a time");
    world.pass(1, None, &[1, 2]).unwrap();
    assert_eq!(world.pass(1, None, &[1, 2]), NO, "a leader that was frozen");
    assert_eq!(world.pass(1, None, &[1, 2, 3]), NO);
    assert_eq!(world.pass(1, Some(2), &[2]), NO, "it goes on, never back");
    assert_eq!(world.pass(2, Some(2), &[3]), NO, "another run");
    world.pass(1, Some(2), &[5]).unwrap();
    assert_eq!(world.waiting(), 3);
    world.end(1).unwrap();
    assert_eq!((world.end(1), world.pass(1, Some(5), &[6])), (NO, NO));
    assert_eq!(world.state.task(TASK).unwrap().run.as_ref().unwrap().counted.people, 3);
    world.begin().unwrap();
    world.pass(2, None, &[1]).unwrap();
    assert_eq!(world.waiting(), 4, "the next run has mails of its own");
    world.pass(2, Some(1), &[2, 2]).unwrap();
    assert_eq!(world.waiting(), 5, "a person who is named twice is written to once");
}

#[test]
fn a_step_is_taken_as_a_whole_and_leaves_room_for_others() {
    let mut world = World::new();
    world.begin().unwrap();
    let many: Vec<u8> = (1..=17).collect();
    assert_eq!(world.pass(1, None, &many), Err(Rejection::TooLarge));
    let mut from = None;
    let people: Vec<u8> = (1..=200).collect();
    for run in 1..=2 {
        for some in people.chunks(10) {
            world.pass(run, from, some).unwrap();
            from = some.last().copied();
        }
        world.end(run).unwrap();
        world.begin().unwrap();
        from = None;
    }
    assert_eq!(world.waiting(), TaskAdvance::OUTBOX_QUOTA);
    assert_eq!(world.pass(3, None, &[1, 2]), Err(Rejection::OutboxFull));
    assert_eq!(world.state.task(TASK).unwrap().run.as_ref().unwrap().cursor, None);
}

#[test]
fn emails_are_audited_in_bulk_and_refusals_individually() {
    let mut world = World::new();
    world.begin().unwrap();
    let before = world.state.totals().audit_seq;
    world.pass(1, None, &[1, 2, 3]).unwrap();
    let close = |subject, result| Action::CloseMail { id: TASK.email_id(1, user(subject)), result };
    world.act(close(1, EmailResult::Sent)).unwrap();
    world.act(close(2, EmailResult::Sent)).unwrap();
    world.act(close(3, EmailResult::Refused { code: 550 })).unwrap();
    assert_eq!(world.state.totals().audit_seq, before + 2);
    let events: Vec<_> = world.state.audit_of(user(3)).map(|record| record.event.clone()).collect();
    let refused = AuditEvent::MailClosed(TASK.email_id(1, user(3)), EmailResult::Refused { code: 550 });
    let people = [1, 2, 3].map(user).to_vec();
    assert_eq!(events, [refused, AuditEvent::PeopleReminded { task: TASK, people }]);
}

#[test]
fn task_is_due_daily_on_request_and_until_finished() {
    let mut world = World::new();
    let is_due = |world: &World, at: Timestamp| world.state.due_tasks(at).contains(&TASK);
    let day = Span::hours(24);
    assert!(!is_due(&world, world.at), "a new realm waits for the time of the day");
    assert!(is_due(&world, world.at.plus(day)));
    world.begin().unwrap();
    assert!(is_due(&world, world.at));
    world.end(1).unwrap();
    assert!(!is_due(&world, world.at) && is_due(&world, world.at.plus(day)));
    world.step(TaskStep::Request).unwrap();
    assert!(is_due(&world, world.at));
    world.begin().unwrap();
    world.end(2).unwrap();
    assert!(!is_due(&world, world.at), "what was asked for was done");
    let nowhere = DailyTask::Registration(ConnectionId(Uuid::nil()));
    let outcome = world.act(Action::DailyTask { task: nowhere, step: TaskStep::Request });
    assert_eq!(outcome, Err(Rejection::NotFound), "the state keeps nothing of domains that are none");
}

#[test]
fn task_started_with_fast_clocks_awaits_schedule_or_request() {
    let mut world = World::new();
    let right = world.at;
    let day = Span::hours(24);
    world.at = right.plus(Span::hours(30 * 24));
    world.begin().unwrap();
    world.end(1).unwrap();
    let started_at = world.at;
    let next = world.state.next_run(TASK, right).unwrap();
    assert!(started_at < next && next <= started_at.plus(day));
    let is_due = |world: &World, at: Timestamp| world.state.due_tasks(at).contains(&TASK);
    assert!(!is_due(&world, right.plus(day)) && is_due(&world, next));

    world.at = right.plus(day);
    world.step(TaskStep::Request).unwrap();
    world.begin().unwrap();
    world.end(2).unwrap();
    assert!(world.state.next_run(TASK, world.at).unwrap() <= world.at.plus(day));
}

#[test]
fn profiles_are_taken_away_at_the_first_time_after_a_change_and_not_before() {
    let mut world = World::new();
    let id = ConnectionId(Uuid::from_u128(5));
    let connection = DomainConnection {
        id,
        alias: "X".to_owned(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    };
    let left = vec![DistinguishedName::parse("OU=Left,DC=x").unwrap()];
    let leavers = vec![UserScope { allowed_ous: left, ..UserScope::empty(id) }];
    let general = GeneralSettings { leavers, ..RealmConfig::empty().general };
    let edit = |world: &mut World, change| {
        let base = world.state.config().unwrap().revision;
        world.act(Action::change_config(base, change)).unwrap();
    };
    edit(&mut world, ConfigChange::PutConnection(Box::new(connection)));
    edit(&mut world, ConfigChange::SetGeneral(general.clone()));
    let task = DailyTask::AbsentAccounts;
    let is_due = |world: &World| world.state.due_tasks(world.at).contains(&task);
    assert!(!is_due(&world));
    world.at = world.at.plus(Span::hours(24));
    assert!(is_due(&world));
    let plan = TaskPlan::next(task, None, world.at, world.state.config().unwrap()).unwrap();
    let end = TaskStep::End { run: 1, counted: TaskCount::default(), statistics: None };
    for step in [TaskStep::Begin(JsonDocument(plan)), end] {
        world.act(Action::DailyTask { task, step }).unwrap();
    }
    world.at = world.at.plus(Span::hours(24));
    assert!(is_due(&world), "each day");
    edit(&mut world, ConfigChange::SetGeneral(general));
    assert!(!is_due(&world), "whoever made a mistake has until then to see it");
}
