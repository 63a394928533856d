//! The daily tasks, which the leader runs: invite and remind users, count them, mail reports, expire old passwords, and remove the profiles of users who have left.
//!
//! The state of a run is in the log. The command that queues the mails of a run also moves its place forward. So a new leader continues
//! where the last one stopped, and a node that only believes that it leads is refused. Each user is read again right before a mail to
//! them is queued, so a user who has registered in the meantime gets none. If a domain does not answer, only its own tasks wait, and
//! their runs show the reason.

mod leavers;
mod overview;
mod password_age;
mod reminders;
mod reports;
mod statistics;

pub use overview::{TaskOverview, ask};

use crate::error::AppError;
use crate::offline::management;
use crate::ports::Ports;
use crate::profiles::bulk_task;
use crate::users::identity::owners;
use futures::future::{join_all, join5};
use futures::{StreamExt as _, stream};
use passquorum_domain::ports::{LeaderRead, LeaderReads, Leadership};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::bulk_task::BulkStatus;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{
    DailyTask, TaskAdvance, TaskCount, TaskPlan, TaskRecord, TaskRun, TaskStep,
};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use reminders::{ReminderCandidate, ReminderOutcome};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, watch};
use tokio::time::{Instant, sleep};

/// How often the leader looks for due tasks.
const TASK_INTERVAL: Duration = Duration::from_secs(5);
/// The pause after a failed attempt to record the owners of ids, which lists whole directories.
const OWNERS_RETRY_DELAY: Duration = Duration::from_secs(60);
/// The pause between two steps of a bulk task. Each step writes records for its users, and webhooks and the history have to keep up
/// with them before the audit window drops them.
const BULK_STEP_DELAY: Duration = Duration::from_millis(250);
/// How often a task looks for room in a full outbox.
const OUTBOX_INTERVAL: Duration = Duration::from_secs(1);
/// Users that are read at the same time: a domain controller limits the requests of one client.
const CONCURRENT_USERS: usize = 8;
/// After this many users without a mail the place of the run is committed.
const MAX_UNCOMMITTED_USERS: usize = 1_000;

pub struct DailyTasks {
    pub ports: Ports,
    pub leadership: watch::Receiver<Leadership>,
    pub reads: Arc<dyn LeaderReads>,
    /// How long a task writes to users before it reads everything again and lets other tasks run.
    pub spell: Duration,
    email_backlog: Mutex<bulk_task::EmailBacklog>,
}

impl DailyTasks {
    pub fn new(ports: Ports, leadership: watch::Receiver<Leadership>, reads: Arc<dyn LeaderReads>) -> Self {
        Self { ports, leadership, reads, spell: Duration::from_secs(60), email_backlog: Mutex::default() }
    }

    /// Runs until it is dropped. Tasks that remind users have a loop of their own, so they never wait for a task that reads a whole domain.
    pub async fn run(self) {
        let again = async |reminds| {
            loop {
                self.go_on_with(|task| task.reminds() == reminds).await;
                sleep(TASK_INTERVAL).await;
            }
        };
        let missing_key = async {
            loop {
                self.make_missing_key().await;
                sleep(TASK_INTERVAL).await;
            }
        };
        let bulk = async {
            loop {
                sleep(if self.advance_bulk_tasks().await { BULK_STEP_DELAY } else { TASK_INTERVAL }).await;
            }
        };
        let id_owners = async {
            loop {
                sleep(if self.record_id_owners().await { TASK_INTERVAL } else { OWNERS_RETRY_DELAY }).await;
            }
        };
        join5(missing_key, bulk, id_owners, again(true), again(false)).await;
    }

    fn leads(&self, term: u64) -> bool {
        self.leadership.borrow().term_of(self.ports.consensus.node()) == Some(term)
    }

    /// Continues each due task for the time of one spell.
    pub async fn look(&self) {
        self.make_missing_key().await;
        self.go_on_with(|_| true).await;
    }

    /// Takes one step of a bulk task, and returns whether there was one.
    pub async fn advance_bulk_tasks(&self) -> bool {
        let now = self.ports.now();
        let mut backlog = self.email_backlog.lock().await;
        let has_work = self.ports.consensus.local().bulk_tasks().any(|(id, task)| {
            task.status(now) == BulkStatus::Running
                || !task.unnotified.is_empty()
                || backlog.contains_key(&id)
        });
        if !self.is_leader() || !has_work {
            return false;
        }
        let Ok(read) = self.reads.read_as_leader().await else { return false };
        bulk_task::advance(&self.ports, &read.state, &mut backlog).await
    }

    /// Records which directory owns each id, if that is due. Returns false if it fails.
    pub async fn record_id_owners(&self) -> bool {
        if !self.is_leader() || !owners::are_due(&self.ports.consensus.local()) {
            return true;
        }
        let Err(failure) = owners::record(&self.ports).await else { return true };
        tracing::warn!(%failure, cause = failure.cause.as_deref(), "cannot record which directory owns each id; trying again");
        false
    }

    fn is_leader(&self) -> bool {
        self.leadership.borrow().term_of(self.ports.consensus.node()).is_some()
    }

    async fn make_missing_key(&self) {
        if self.is_leader() {
            management::make_missing_key(&self.ports).await;
        }
    }

    async fn go_on_with(&self, is_meant: impl Fn(&DailyTask) -> bool) {
        if !self.is_leader() || self.ports.consensus.local().due_tasks(self.ports.now()).is_empty() {
            return;
        }
        let Ok(read) = self.reads.read_as_leader().await else { return };
        let due = read.state.due_tasks(self.ports.now()).into_iter().filter(is_meant);
        join_all(due.map(|task| self.go_on(task, &read))).await;
    }

    async fn go_on(&self, task: DailyTask, read: &LeaderRead) {
        let run = match self.run_of(task, read).await {
            Ok(Some(run)) => run,
            Ok(None) => return,
            Err(failure) => {
                return tracing::warn!(task = task.name(), %failure, "could not start a daily task");
            }
        };
        let leader_run = LeaderRun { tasks: self, task, term: read.term, run: run.plan.number };
        let done = match task {
            DailyTask::Statistics => leader_run.count().await,
            DailyTask::Registration(connection) | DailyTask::PasswordExpiry(connection) => {
                leader_run.write_to_people(connection, &run).await
            }
            DailyTask::Leavers(connection) => leader_run.forget_leavers(connection).await,
            DailyTask::PasswordAge(connection) => leader_run.expire_passwords(connection).await,
            DailyTask::Reports => leader_run.mail_reports(&run).await,
        };
        match done {
            Ok(()) => {}
            Err(failure) if failure.code == ErrorCode::ConditionFailed => {
                tracing::info!(task = task.name(), "another node continues a daily task");
            }
            Err(failure) => {
                let code = failure.code.as_str().to_owned();
                if run.trouble.as_ref() != Some(&code) {
                    tracing::warn!(task = task.name(), %failure, "cannot continue a daily task now; trying again");
                    // The task runs again soon, whether this is committed or not.
                    let _ = leader_run.commit(TaskStep::Hold { run: run.plan.number, code }).await;
                }
            }
        }
    }

    /// Returns the current run, or starts the next one if it is due.
    async fn run_of(&self, task: DailyTask, read: &LeaderRead) -> Result<Option<TaskRun>, AppError> {
        let record = read.state.task(task);
        if let Some(run) = record.and_then(TaskRecord::under_way) {
            return Ok(Some(run.clone()));
        }
        let Some(config) = read.state.config() else { return Ok(None) };
        let last = record.and_then(|record| record.run.as_ref()).map(|run| &run.plan);
        let now = self.ports.now();
        let Some(plan) = TaskPlan::next(task, last, now, config) else { return Ok(None) };
        if !self.leads(read.term) {
            return Ok(None);
        }
        self.commit(task, TaskStep::Begin(JsonDocument(plan.clone()))).await?;
        tracing::info!(task = task.name(), run = plan.number, "started a daily task");
        Ok(Some(TaskRun::begun(plan, now)))
    }

    async fn commit(&self, task: DailyTask, step: TaskStep) -> Result<(), AppError> {
        self.ports.commit(Actor::Realm, Action::DailyTask { task, step }).await.map(drop)
    }
}

/// A run that this node works on while it leads in one term.
struct LeaderRun<'a> {
    tasks: &'a DailyTasks,
    task: DailyTask,
    term: u64,
    run: u64,
}

impl LeaderRun<'_> {
    async fn commit(&self, step: TaskStep) -> Result<(), AppError> {
        self.tasks.commit(self.task, step).await
    }

    async fn count(&self) -> Result<(), AppError> {
        let statistics = statistics::count(&self.tasks.ports).await?;
        let counted = TaskCount { people: statistics.users, ..TaskCount::default() };
        let statistics = Some(JsonDocument(statistics));
        self.commit(TaskStep::End { run: self.run, counted, statistics }).await
    }

    async fn mail_reports(&self, run: &TaskRun) -> Result<(), AppError> {
        let counted = reports::mail(&self.tasks.ports, run).await?;
        self.commit(TaskStep::End { run: self.run, counted, statistics: None }).await
    }

    /// Runs to its end, however long that takes. After an interruption the next run handles and counts only the users that are left.
    async fn forget_leavers(&self, connection: ConnectionId) -> Result<(), AppError> {
        let leads = || self.tasks.leads(self.term);
        let counted = leavers::unregister(&self.tasks.ports, connection, leads).await?;
        self.commit(TaskStep::End { run: self.run, counted, statistics: None }).await
    }

    async fn expire_passwords(&self, connection: ConnectionId) -> Result<(), AppError> {
        let leads = || self.tasks.leads(self.term);
        let counted = password_age::expire(&self.tasks.ports, connection, leads).await?;
        self.commit(TaskStep::End { run: self.run, counted, statistics: None }).await
    }

    /// Continues from the place of the run until all due users are handled or the spell is over.
    async fn write_to_people(&self, connection: ConnectionId, run: &TaskRun) -> Result<(), AppError> {
        let ports = &self.tasks.ports;
        let people = reminders::due(ports, self.task, connection, run).await?;
        let looked_at = people.into_iter().map(|person: ReminderCandidate| async move {
            let seen = reminders::look_at(ports, self.task, connection, &run.plan, &person).await;
            (person.subject, seen)
        });
        let mut looked_at = stream::iter(looked_at).buffered(CONCURRENT_USERS);
        let begun = Instant::now();
        let mut step = UserBatch::after(self.run, run.place);
        while let Some((subject, seen)) = looked_at.next().await {
            step.pass(subject, seen?);
            if step.is_full() {
                let next = UserBatch::after(self.run, Some(subject));
                let full = std::mem::replace(&mut step, next);
                if !self.advance(full, begun).await? || self.is_over(begun) {
                    return Ok(());
                }
            }
        }
        let counted = step.counted;
        let mails = !step.mails.is_empty();
        let counted = if mails { TaskCount::default() } else { counted };
        if mails && !self.advance(step, begun).await? {
            return Ok(());
        }
        self.commit(TaskStep::End { run: self.run, counted, statistics: None }).await
    }

    fn is_over(&self, begun: Instant) -> bool {
        begun.elapsed() >= self.tasks.spell
    }

    /// Commits a step once the outbox has room for it. Returns false if the spell or the leadership ended first.
    async fn advance(&self, step: UserBatch, begun: Instant) -> Result<bool, AppError> {
        let UserBatch { run, from, to: Some(to), counted, mails, .. } = step else { return Ok(true) };
        let has_room = || self.tasks.ports.consensus.local().has_room_for_task_emails(mails.len());
        while !has_room() {
            if self.is_over(begun) || !self.tasks.leads(self.term) {
                return Ok(false);
            }
            sleep(OUTBOX_INTERVAL).await;
        }
        if !self.tasks.leads(self.term) {
            return Ok(false);
        }
        self.commit(TaskStep::Advance(Box::new(TaskAdvance { run, from, to, counted, mails }))).await?;
        Ok(true)
    }
}

/// The users that one command moves the run past.
struct UserBatch {
    run: u64,
    from: Option<KeyedHash>,
    to: Option<KeyedHash>,
    passed: usize,
    counted: TaskCount,
    mails: Vec<passquorum_domain::state::daily_task::TaskEmail>,
}

impl UserBatch {
    fn after(run: u64, from: Option<KeyedHash>) -> Self {
        Self { run, from, to: None, passed: 0, counted: TaskCount::default(), mails: Vec::new() }
    }

    fn pass(&mut self, subject: KeyedHash, seen: ReminderOutcome) {
        self.to = Some(subject);
        self.passed += 1;
        match seen {
            ReminderOutcome::NotDue => {}
            ReminderOutcome::NoAddress => self.counted.without_address += 1,
            ReminderOutcome::Failed => self.counted.failed += 1,
            ReminderOutcome::Due(mail) => {
                self.counted.people += 1;
                self.mails.push(mail);
            }
        }
    }

    fn is_full(&self) -> bool {
        self.mails.len() >= TaskAdvance::MAX_EMAILS || self.passed >= MAX_UNCOMMITTED_USERS
    }
}
