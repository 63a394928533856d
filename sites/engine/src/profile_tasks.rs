//! Tasks on many profiles: migrate, remove, import, and the reports of users who lack a method.
//!
//! Invariants: each profile is changed by one compare-and-set, so a user who registers in the meantime wins; the tasks store no progress:
//! after an interruption an administrator starts the task again, and it finds the remaining work in the directory; each batch of users is
//! recorded in the audit before their answers change. This module must not know HTTP.

mod import;
mod methods_report;
mod migrate;
mod unregister;

pub use import::{AnswerHashing, ImportedProfile, UNUSED_ANSWERS_WARNING, import};
pub use methods_report::{MethodsReportKind, MethodsReportProgress, ReportedUser, report_methods};
pub use migrate::{RewriteHandling, migrate};
pub use unregister::{RemovalSelection, unregister};

use crate::error::AppError;
use crate::methods::guard::ChangePermit;
use crate::ports::Ports;
use crate::profiles::profile_store;
use crate::users;
use futures::{StreamExt as _, stream};
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::ports::ListedUser;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, UserFilter};
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::timeout;

/// Users that are handled at the same time: a domain controller limits the requests of one client.
const CONCURRENT_USERS: usize = 8;
/// Users in one step. The task reports its progress after each step.
const BATCH_SIZE: usize = 64;

/// A listener that reads no progress for this time counts as gone.
const LISTENER_TIMEOUT: Duration = Duration::from_secs(60);
/// How often a task that waits for a listing reports, so that no client or proxy gives up.
pub(crate) const REPORT_INTERVAL: Duration = Duration::from_secs(5);

/// What a task needs: the ports, and the administrator who runs it.
pub struct TaskContext {
    pub ports: Arc<Ports>,
    pub actor: Actor,
    /// Whether the task only reports what it would do.
    pub dry_run: bool,
}

/// The progress of a task.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskProgress {
    /// The number of users, if it is known.
    #[serde(rename = "of", skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
    /// Users that were checked.
    pub seen: u64,
    /// Profiles that were changed, or would be in a dry run.
    pub changed: u64,
    /// Profiles that needed no change.
    pub unchanged: u64,
    /// Profiles that could not be changed.
    pub failed: u64,
    /// The problems since the last report.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<UserProblem>,
    /// The warnings since the last report.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// Whether the task is finished.
    pub done: bool,
}

/// Why the profile of one user could not be changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserProblem {
    pub user: String,
    pub code: String,
    pub why: String,
}

impl UserProblem {
    fn new(user: &str, code: ErrorCode, reason: impl ToString) -> Self {
        Self { user: user.to_owned(), code: code.as_str().to_owned(), why: reason.to_string() }
    }
}

/// The result for one user.
enum ProfileOutcome {
    Changed,
    Unchanged,
    Failed(UserProblem),
}

/// The next action for one user.
enum ProfileAction {
    /// None: the result is known.
    Done(ProfileOutcome),
    Write(ProfileWrite),
}

/// A prepared change of a profile.
struct ProfileWrite {
    directory: Arc<dyn Directory>,
    user: UserRef,
    /// The logon name, for reports.
    name: String,
    /// The value that was read. The change fails if it is no longer there.
    current: DirectoryProfile,
    next: Option<ProfileValue>,
}

impl ProfileWrite {
    async fn execute(self, permit: &ChangePermit) -> Result<ProfileOutcome, ProfileTaskError> {
        match profile_store::write(permit, &*self.directory, &self.user, &self.current, self.next.as_ref())
            .await
        {
            Ok(()) => Ok(ProfileOutcome::Changed),
            Err(error) => to_user_failure(&self.name, error),
        }
    }
}

/// Receives the progress of a task. The task ends when the listener is gone.
pub struct ProgressListener {
    progress: TaskProgress,
    sender: mpsc::Sender<TaskProgress>,
}

/// Why a task ended early.
#[derive(Debug)]
pub enum ProfileTaskError {
    /// The listener is gone.
    Disconnected,
    Failed(AppError),
}

impl<E: Into<AppError>> From<E> for ProfileTaskError {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

impl ProgressListener {
    pub fn new(sender: mpsc::Sender<TaskProgress>) -> Self {
        Self { progress: TaskProgress::default(), sender }
    }

    fn record(&mut self, outcome: ProfileOutcome) {
        self.progress.seen += 1;
        match outcome {
            ProfileOutcome::Changed => self.progress.changed += 1,
            ProfileOutcome::Unchanged => self.progress.unchanged += 1,
            ProfileOutcome::Failed(problem) => {
                self.progress.failed += 1;
                self.progress.problems.push(problem);
            }
        }
    }

    async fn report(&mut self) -> Result<(), ProfileTaskError> {
        let progress = self.progress.clone();
        self.progress.problems.clear();
        self.progress.warnings.clear();
        match timeout(LISTENER_TIMEOUT, self.sender.send(progress)).await {
            Ok(Ok(())) => Ok(()),
            _ => Err(ProfileTaskError::Disconnected),
        }
    }

    /// Sends the last report.
    async fn finish(mut self) -> Result<(), ProfileTaskError> {
        self.progress.done = true;
        self.report().await
    }
}

impl TaskContext {
    fn permit(&self) -> Result<ChangePermit, AppError> {
        ChangePermit::for_staff(&self.actor)
    }

    async fn begin(&self, task: ProfileTask, note: &str) -> Result<(), ProfileTaskError> {
        if !self.dry_run {
            self.ports.record_audit(self.actor.clone(), AuditEvent::ProfilesBegun(task), None, note).await?;
        }
        Ok(())
    }

    async fn finish(&self, task: ProfileTask, listener: ProgressListener) -> Result<(), ProfileTaskError> {
        if !self.dry_run {
            let TaskProgress { changed, failed, .. } = listener.progress;
            let event = AuditEvent::ProfilesEnded { task, changed, failed };
            self.commit(event, None).await?;
        }
        listener.finish().await
    }

    /// Writes the audit record that has to exist before the answers of these users change.
    async fn audit_batch(&self, task: ProfileTask, batch: &[&UserRef]) -> Result<(), AppError> {
        let subjects =
            batch.iter().map(|user| users::subject(&self.ports, user)).collect::<Result<Vec<_>, _>>()?;
        self.commit(AuditEvent::ProfilesTaken { task, people: subjects }, None).await
    }

    async fn commit(&self, event: AuditEvent, subject: Option<KeyedHash>) -> Result<(), AppError> {
        self.ports.commit(self.actor.clone(), Action::Record { event, subject }).await.map(drop)
    }

    /// One step of a task: it plans the changes for some users, records them in the audit, and makes them.
    async fn run_batch<T, F, Fut>(
        &self,
        task: ProfileTask,
        batch: Vec<T>,
        listener: &mut ProgressListener,
        plan: F,
    ) -> Result<(), ProfileTaskError>
    where
        F: Fn(T) -> Fut,
        Fut: Future<Output = Result<ProfileAction, ProfileTaskError>>,
    {
        listener.report().await?;
        let mut plans = stream::iter(batch).map(plan).buffered(CONCURRENT_USERS);
        let mut writes = Vec::new();
        while let Some(plan) = plans.next().await {
            match plan? {
                ProfileAction::Done(outcome) => listener.record(outcome),
                ProfileAction::Write(_) if self.dry_run => listener.record(ProfileOutcome::Changed),
                ProfileAction::Write(write) => writes.push(write),
            }
        }
        if !writes.is_empty() {
            let batch: Vec<&UserRef> = writes.iter().map(|write| &write.user).collect();
            self.audit_batch(task, &batch).await?;
        }
        let permit = self.permit()?;
        let mut outcomes = stream::iter(writes)
            .map(|write| self.execute_write(task, write, &permit))
            .buffered(CONCURRENT_USERS);
        while let Some(outcome) = outcomes.next().await {
            listener.record(outcome?);
        }
        Ok(())
    }

    /// A removal gets the same record as in a bulk task.
    async fn execute_write(
        &self,
        task: ProfileTask,
        write: ProfileWrite,
        permit: &ChangePermit,
    ) -> Result<ProfileOutcome, ProfileTaskError> {
        let subject = users::subject(&self.ports, &write.user)?;
        let outcome = write.execute(permit).await?;
        if task == ProfileTask::Unregister && matches!(outcome, ProfileOutcome::Changed) {
            self.commit(AuditEvent::Unregistered(TicketResult::Done), Some(subject)).await?;
        }
        Ok(outcome)
    }

    /// Runs `action` for each user of a list.
    async fn for_each_user<F, Fut>(
        &self,
        directory: &dyn Directory,
        filter: &UserFilter,
        listener: &mut ProgressListener,
        action: F,
    ) -> Result<(), ProfileTaskError>
    where
        F: Fn(ListedUser) -> Fut,
        Fut: Future<Output = Result<ProfileOutcome, ProfileTaskError>>,
    {
        let mut pages = directory.list_users(filter).await?;
        while let Some(page) = pages.next_page().await? {
            for batch in batches(page) {
                let mut outcomes = stream::iter(batch).map(&action).buffer_unordered(CONCURRENT_USERS);
                while let Some(outcome) = outcomes.next().await {
                    listener.record(outcome?);
                }
                listener.report().await?;
            }
        }
        Ok(())
    }
}

/// Splits users into steps.
fn batches<T>(items: Vec<T>) -> impl Iterator<Item = Vec<T>> {
    let mut items = items.into_iter();
    std::iter::from_fn(move || {
        let batch: Vec<T> = items.by_ref().take(BATCH_SIZE).collect();
        (!batch.is_empty()).then_some(batch)
    })
}

/// Counts the users of a list. It reports after each page, since a long list takes time and the listener would give up.
async fn count_users(
    directory: &dyn Directory,
    filter: &UserFilter,
    listener: &mut ProgressListener,
) -> Result<u64, ProfileTaskError> {
    listener.report().await?;
    let mut pages = directory.list_users(filter).await?;
    let mut users = 0;
    while let Some(page) = pages.next_page().await? {
        users += page.len() as u64;
        listener.report().await?;
    }
    Ok(users)
}

/// The result for an error that affects only this user. Any other error ends the task.
fn to_user_failure(user: &str, error: DirectoryError) -> Result<ProfileOutcome, ProfileTaskError> {
    match error.reason {
        DirectoryErrorKind::AccessDenied
        | DirectoryErrorKind::Changed
        | DirectoryErrorKind::ForeignValue
        | DirectoryErrorKind::NotFound
        | DirectoryErrorKind::NoResponse
        | DirectoryErrorKind::TooLarge
        | DirectoryErrorKind::ObjectClassViolation
        | DirectoryErrorKind::Refused => {
            Ok(ProfileOutcome::Failed(UserProblem::new(user, error.reason.code(), &error)))
        }
        _ => Err(error.into()),
    }
}

/// The logon name in the form `ALIAS\account`.
fn logon_name(connection: &DomainConnection, account: &str) -> String {
    format!("{}\\{account}", connection.alias)
}
