//! The daily tasks, which the leader runs: invite and remind users, count them, email reports, expire old passwords, and clear the accounts of users who have left.
//!
//! The state of a run is in the log. The command that queues the emails of a run also moves its place forward. So a new leader continues
//! where the last one stopped, and a node that only believes that it leads is refused. Each user is read again right before an email to
//! them is queued, so a user who has registered in the meantime gets none. If a domain does not answer, only its own tasks wait, and
//! their runs show the reason.

mod absences;
mod accounts;
mod invitation_text;
mod invitations;
mod leaver_check;
mod leaver_list;
mod overview;
mod password_age;
mod reminders;
mod report_reminders;
mod reports;
mod statistics;
mod token_creators;

use crate::directory_check;
pub use leaver_list::{LeaverList, ListedLeaver, confirm_leavers, list_leavers};
pub use overview::{PolicyView, RunView, TaskOverview, accept_losses, request_run};
use passquorum_factors::oauth::AccessTokenCache;
pub use report_reminders::{ReminderOptions, ReminderRefusal, remind_users, reminder_task};

use crate::bulk_task;
use crate::contacts::messages;
use crate::error::AppError;
use crate::offline::management;
use crate::ports::Ports;
use crate::users::id_owners;
use crate::users::listing::Job;
use futures::future::join_all;
use futures::{StreamExt as _, stream};
use passquorum_domain::ports::{LeaderRead, LeaderReads, Leadership};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::bulk_task::BulkStatus;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{
    DailyTask, TaskAdvance, TaskCount, TaskPlan, TaskRecord, TaskRun, TaskStep,
};
use passquorum_domain::state::invitation::Invitation;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use reminders::{CandidateList, ReminderOutcome, UserWork};
use std::collections::BTreeMap;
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
/// The room that invitations leave in the outbox for other tasks, since a rollout can take days.
const OUTBOX_RESERVE: usize = 2 * TaskAdvance::MAX_EMAILS;
/// Users that are read at the same time: a domain controller limits the requests of one client.
const CONCURRENT_USERS: usize = 8;
/// After this many users without an email the place of the run is committed.
const MAX_UNCOMMITTED_USERS: usize = 1_000;

pub struct DailyTasks {
    pub ports: Ports,
    pub leadership: watch::Receiver<Leadership>,
    pub reads: Arc<dyn LeaderReads>,
    /// How long a task writes to users before it reads everything again and lets other tasks run.
    pub time_slice: Duration,
    /// The list of each unfinished run of invitations, with its number. A census costs too much to repeat for each time slice.
    invitation_lists: Mutex<BTreeMap<ConnectionId, (u64, Arc<CandidateList>)>>,
    provider_tokens: AccessTokenCache,
}

impl DailyTasks {
    pub fn new(ports: Ports, leadership: watch::Receiver<Leadership>, reads: Arc<dyn LeaderReads>) -> Self {
        Self {
            ports,
            leadership,
            reads,
            time_slice: Duration::from_secs(60),
            invitation_lists: Mutex::default(),
            provider_tokens: AccessTokenCache::default(),
        }
    }

    /// Runs until it is dropped. Tasks that remind users have a loop of their own, so they never wait for a task that reads a whole domain.
    pub async fn run(self) {
        let task_loop = async |reminds| {
            loop {
                self.advance_due_tasks(|task| task.sends_reminders() == reminds).await;
                sleep(TASK_INTERVAL).await;
            }
        };
        let missing_key = async {
            loop {
                self.create_missing_key().await;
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
        let contacts = async {
            loop {
                sleep(if self.notify_of_contacts().await { BULK_STEP_DELAY } else { TASK_INTERVAL }).await;
            }
        };
        futures::join!(missing_key, bulk, id_owners, contacts, task_loop(true), task_loop(false));
    }

    fn is_leader_in(&self, term: u64) -> bool {
        self.leadership.borrow().term_of(self.ports.consensus.node_id()) == Some(term)
    }

    /// Continues each due task for the time of one spell.
    pub async fn tick(&self) {
        self.create_missing_key().await;
        while self.notify_of_contacts().await {}
        self.advance_due_tasks(|_| true).await;
    }

    /// Returns whether more users can be told at once.
    async fn notify_of_contacts(&self) -> bool {
        let log = |error: &AppError| tracing::warn!(failure = %error, "cannot tell users of their new contacts; trying again");
        self.is_leader()
            && Box::pin(messages::send_notices(&self.ports, &self.provider_tokens))
                .await
                .inspect_err(log)
                .unwrap_or(false)
    }

    /// Takes one step of a bulk task, and returns whether there was one.
    pub async fn advance_bulk_tasks(&self) -> bool {
        let now = self.ports.now();
        let has_work = self
            .ports
            .consensus
            .local_state()
            .bulk_tasks()
            .any(|(_, task)| task.status(now) == BulkStatus::Running || !task.unnotified.is_empty());
        if !self.is_leader() || !has_work {
            return false;
        }
        let Ok(read) = self.reads.read_as_leader().await else { return false };
        bulk_task::advance(&self.ports, &read.state).await
    }

    /// Records which directory owns each id, if that is due. Returns false if it fails.
    pub async fn record_id_owners(&self) -> bool {
        if !self.is_leader() || !self.ports.consensus.local_state().lacks_id_owners() {
            return true;
        }
        let Err(error) = id_owners::record_owners(&self.ports).await else { return true };
        tracing::warn!(failure = %error, cause = error.cause.as_deref(), "cannot record which directory owns each id; trying again");
        false
    }

    fn is_leader(&self) -> bool {
        self.leadership.borrow().term_of(self.ports.consensus.node_id()).is_some()
    }

    async fn create_missing_key(&self) {
        if self.is_leader() {
            management::create_missing_key(&self.ports).await;
        }
    }

    async fn advance_due_tasks(&self, filter: impl Fn(&DailyTask) -> bool) {
        if !self.is_leader() || self.ports.consensus.local_state().due_tasks(self.ports.now()).is_empty() {
            self.invitation_lists.lock().await.clear();
            return;
        }
        let Ok(read) = self.reads.read_as_leader().await else { return };
        let due = read.state.due_tasks(self.ports.now()).into_iter().filter(filter);
        let round = Job::start();
        let advance = |task| {
            let mut job = round.clone();
            job.is_by_hand = needs_fresh_listing(task, read.state.task(task));
            job.run(self.advance_task(task, &read))
        };
        join_all(due.map(advance)).await;
    }

    async fn advance_task(&self, task: DailyTask, read: &LeaderRead) {
        let run = match self.resume_or_start_run(task, read).await {
            Ok(Some(run)) => run,
            Ok(None) => return,
            Err(error) => {
                return tracing::warn!(task = task.name(), failure = %error, "could not start a daily task");
            }
        };
        let leader_run = LeaderRun { tasks: self, task, term: read.term, run: run.plan.number };
        let result = match task {
            DailyTask::Statistics => leader_run.count_users().await,
            DailyTask::Registration(connection) | DailyTask::PasswordExpiry(connection) => {
                leader_run.send_reminders(connection, &run).await
            }
            DailyTask::Leavers(_) | DailyTask::AbsentAccounts => leader_run.clear_leavers().await,
            DailyTask::PasswordAge(connection) => leader_run.expire_passwords(connection).await,
            DailyTask::Reports => leader_run.email_reports(&run).await,
        };
        match result {
            Ok(()) => {}
            Err(error) if error.code == ErrorCode::ConditionFailed => {
                tracing::info!(task = task.name(), "another node continues a daily task");
            }
            Err(error) => {
                let code = error.code.as_str().to_owned();
                if run.last_error.as_ref() != Some(&code) {
                    tracing::warn!(task = task.name(), failure = %error, "cannot continue a daily task now; trying again");
                    // The task runs again soon, whether this is committed or not.
                    let _ = leader_run.commit(TaskStep::Hold { run: run.plan.number, code }).await;
                }
            }
        }
    }

    /// Returns the current run, or starts the next one if it is due.
    async fn resume_or_start_run(
        &self,
        task: DailyTask,
        read: &LeaderRead,
    ) -> Result<Option<TaskRun>, AppError> {
        let record = read.state.task(task);
        if let Some(run) = record.and_then(TaskRecord::active_run) {
            return Ok(Some(run.clone()));
        }
        let Some(config) = read.state.config() else { return Ok(None) };
        let last = record.and_then(|record| record.run.as_ref()).map(|run| &run.plan);
        let now = self.ports.now();
        let Some(plan) = TaskPlan::next(task, last, now, config) else { return Ok(None) };
        if !self.is_leader_in(read.term) {
            return Ok(None);
        }
        self.commit(task, TaskStep::Begin(JsonDocument(plan.clone()))).await?;
        tracing::info!(task = task.name(), run = plan.number, "started a daily task");
        Ok(Some(read.state.new_run(task, plan, now)))
    }

    async fn commit(&self, task: DailyTask, step: TaskStep) -> Result<(), AppError> {
        self.ports.commit(Actor::Realm, Action::DailyTask { task, step }).await.map(drop)
    }
}

/// Whoever starts a count, invitations or a removal by hand expects the latest changes in them.
fn needs_fresh_listing(task: DailyTask, record: Option<&TaskRecord>) -> bool {
    record.is_some_and(|record| {
        record.active_run().is_some_and(|run| run.selection.is_some())
            || (record.requested_at.is_some()
                && !matches!(task, DailyTask::PasswordExpiry(_) | DailyTask::PasswordAge(_)))
    })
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

    async fn count_users(&self) -> Result<(), AppError> {
        let statistics = statistics::count_users(&self.tasks.ports).await?;
        // The count is the only task that every realm has.
        absences::forget_if_off(&self.tasks.ports).await?;
        if let Err(error) = token_creators::mark_tokens(&self.tasks.ports).await {
            tracing::warn!(failure = %error, "cannot check the creators of API tokens; the next count tries again");
        }
        if let Err(error) = Box::pin(directory_check::run_daily(&self.tasks.ports)).await {
            tracing::warn!(failure = %error, "cannot look for resets in the directory; the next count tries again");
        }
        let counts = TaskCount { people: statistics.users, ..TaskCount::default() };
        let statistics = Some(JsonDocument(statistics));
        self.commit(TaskStep::End { run: self.run, counted: counts, statistics }).await
    }

    async fn email_reports(&self, run: &TaskRun) -> Result<(), AppError> {
        let counts = reports::queue_emails(&self.tasks.ports, run).await?;
        self.commit(TaskStep::End { run: self.run, counted: counts, statistics: None }).await
    }

    /// Runs to its end, however long that takes. After an interruption the next run handles and counts only the users that are left.
    async fn clear_leavers(&self) -> Result<(), AppError> {
        let is_leader = || self.tasks.is_leader_in(self.term);
        let domain = self.task.connection();
        let counts = Box::pin(absences::clear_due_accounts(&self.tasks.ports, domain, is_leader)).await?;
        self.commit(TaskStep::End { run: self.run, counted: counts, statistics: None }).await
    }

    async fn expire_passwords(&self, connection: ConnectionId) -> Result<(), AppError> {
        let is_leader = || self.tasks.is_leader_in(self.term);
        let counts = password_age::expire_passwords(&self.tasks.ports, connection, is_leader).await?;
        self.commit(TaskStep::End { run: self.run, counted: counts, statistics: None }).await
    }

    async fn list_candidates(
        &self,
        connection: ConnectionId,
        run: &TaskRun,
    ) -> Result<Arc<CandidateList>, AppError> {
        let DailyTasks { ports, invitation_lists, .. } = self.tasks;
        if !run.records_invitations() {
            return Ok(Arc::new(reminders::list_candidates(ports, self.task, connection, run).await?));
        }
        let kept = invitation_lists.lock().await.remove(&connection);
        let list = match kept.filter(|(number, _)| *number == self.run) {
            Some((_, list)) => list,
            None => Arc::new(invitations::list_candidates(ports, connection, run).await?),
        };
        invitation_lists.lock().await.insert(connection, (self.run, Arc::clone(&list)));
        Ok(list)
    }

    /// Continues from the place of the run until all due users are handled or the spell is over.
    async fn send_reminders(&self, connection: ConnectionId, run: &TaskRun) -> Result<(), AppError> {
        let list = self.list_candidates(connection, run).await?;
        let too_new = list.too_new;
        if too_new > 0 && run.too_new.is_none() {
            self.commit(TaskStep::Skip { run: self.run, too_new }).await?;
        }
        let done = list.candidates.partition_point(|work| Some(work.subject()) <= run.cursor);
        let remaining =
            (done..list.candidates.len()).filter_map(move |index: usize| list.candidates.get(index).copied());
        let outcomes = remaining.map(|work: UserWork| async move {
            let outcome = reminders::check_user(self.tasks, self.task, connection, run, work).await;
            (work.subject(), outcome)
        });
        let mut outcomes = stream::iter(outcomes).buffered(CONCURRENT_USERS);
        let started_at = Instant::now();
        let mut batch = UserBatch::new(self.run, run.cursor);
        while let Some((subject, outcome)) = outcomes.next().await {
            batch.record(subject, outcome?);
            if batch.is_full() {
                let next = UserBatch::new(self.run, Some(subject));
                let full_batch = std::mem::replace(&mut batch, next);
                if !self.commit_batch(full_batch, started_at).await? || self.is_slice_over(started_at) {
                    return Ok(());
                }
            }
        }
        let counts = batch.counts;
        let has_changes = !batch.emails.is_empty() || !batch.invitations.is_empty();
        let counts = if has_changes { TaskCount::default() } else { counts };
        if has_changes && !self.commit_batch(batch, started_at).await? {
            return Ok(());
        }
        self.commit(TaskStep::End { run: self.run, counted: counts, statistics: None }).await
    }

    fn is_slice_over(&self, started_at: Instant) -> bool {
        started_at.elapsed() >= self.tasks.time_slice
    }

    /// Commits a step once the outbox has room for it. Returns false if the spell or the leadership ended first.
    async fn commit_batch(&self, batch: UserBatch, started_at: Instant) -> Result<bool, AppError> {
        let UserBatch { run, from, to: Some(to), counts, emails, invitations, .. } = batch else {
            return Ok(true);
        };
        let is_inviting = matches!(self.task, DailyTask::Registration(_)) && !emails.is_empty();
        let needed = emails.len() + if is_inviting { OUTBOX_RESERVE } else { 0 };
        let has_room = || self.tasks.ports.consensus.local_state().has_room_for_task_emails(needed);
        while !has_room() {
            if self.is_slice_over(started_at) || !self.tasks.is_leader_in(self.term) {
                return Ok(false);
            }
            sleep(OUTBOX_INTERVAL).await;
        }
        if !self.tasks.is_leader_in(self.term) {
            return Ok(false);
        }
        let advance = Box::new(TaskAdvance { run, from, to, counted: counts, emails });
        let step = if invitations.is_empty() {
            TaskStep::Advance(advance)
        } else {
            TaskStep::Invite(advance, invitations)
        };
        self.commit(step).await?;
        Ok(true)
    }
}

/// The users that one command moves the run past.
struct UserBatch {
    run: u64,
    from: Option<KeyedHash>,
    to: Option<KeyedHash>,
    processed: usize,
    counts: TaskCount,
    emails: Vec<passquorum_domain::state::daily_task::TaskEmail>,
    invitations: Vec<(KeyedHash, Invitation)>,
}

impl UserBatch {
    fn new(run: u64, from: Option<KeyedHash>) -> Self {
        Self {
            run,
            from,
            to: None,
            processed: 0,
            counts: TaskCount::default(),
            emails: Vec::new(),
            invitations: Vec::new(),
        }
    }

    fn record(&mut self, subject: KeyedHash, outcome: ReminderOutcome) {
        self.to = Some(subject);
        self.processed += 1;
        let invitation = match outcome {
            ReminderOutcome::NotDue => None,
            ReminderOutcome::Skipped(invitation) => invitation,
            ReminderOutcome::NoAddress(invitation) => {
                self.counts.without_address += 1;
                invitation
            }
            ReminderOutcome::Failed => {
                self.counts.failed += 1;
                None
            }
            ReminderOutcome::Due(email, invitation) => {
                self.counts.people += 1;
                self.emails.push(email);
                invitation
            }
        };
        self.invitations.extend(invitation.map(|invitation| (subject, invitation)));
    }

    fn is_full(&self) -> bool {
        self.emails.len() >= TaskAdvance::MAX_EMAILS || self.processed >= MAX_UNCOMMITTED_USERS
    }
}
