//! The leader's work on a bulk task. It first changes the state for all users, and then the directory, each a few users at a time.
//!
//! The changes in the directory have no tickets. A new leader repeats those whose results were not committed: after a breach, a second
//! forced change does less harm than none.

use super::emails;
use super::{CONCURRENT_USERS, open_users, user_ref};
use crate::error::AppError;
use crate::methods::guard::ChangePermit;
use crate::ports::Ports;
use crate::user_methods::removal::{self, ProfileRemoval};
use crate::users::{self, DirectoryMatch, DirectoryMatches, read_back};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::bulk_task::{BulkStatus, BulkStep, BulkTask, UserResult};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::BulkTaskId;
use std::sync::Arc;

/// The users of one step.
const BATCH_SIZE: usize = 24;

/// Takes one step of one task, and returns whether it could. Changes of the state come first, then the oldest task, then emails.
pub(crate) async fn advance(ports: &Ports, state: &RealmState) -> bool {
    let mut running: Vec<_> =
        state.bulk_tasks().filter(|(_, task)| task.status(ports.now()) == BulkStatus::Running).collect();
    running.sort_by_key(|(_, task)| (task.taken == task.plan.users, task.requested.at));
    for (id, task) in running {
        let worker = BulkWorker { ports, state, id, task };
        match worker.run_step().await {
            Ok(()) => return true,
            // Another node continues the task, or an administrator has stopped it.
            Err(error) if error.code == ErrorCode::ConditionFailed => {}
            Err(error) if task.last_error.as_deref() == Some(error.code.as_str()) => {}
            Err(error) => {
                tracing::warn!(task = %id, failure = %error, "cannot continue a bulk task now; trying again");
                // The task is tried again soon, whether this is committed or not.
                let _ = worker.commit(BulkStep::Hold { code: error.code.as_str().to_owned() }).await;
            }
        }
    }
    emails::advance(ports, state).await
}

struct BulkWorker<'a> {
    ports: &'a Ports,
    state: &'a RealmState,
    id: BulkTaskId,
    task: &'a BulkTask,
}

/// Why a change in the directory does not count as made.
enum BulkChangeError {
    Directory(DirectoryError),
    /// The change would do harm.
    Skipped(ErrorCode, &'static str),
    Unconfirmed,
}

impl From<DirectoryError> for BulkChangeError {
    fn from(error: DirectoryError) -> Self {
        Self::Directory(error)
    }
}

impl BulkWorker<'_> {
    /// The records about single users name the administrator who requested the task.
    async fn commit(&self, step: BulkStep) -> Result<(), AppError> {
        let detail = Some(self.ports.seal_detail(&format!("bulk task {}", self.id))?);
        let actor = self.task.requested.by.clone();
        let action = Action::BulkTask { id: self.id, step };
        self.ports.commit_with_detail(actor, action, detail).await.map(drop)
    }

    async fn run_step(&self) -> Result<(), AppError> {
        let BulkTask { plan, taken, done, .. } = *self.task;
        let from = if taken < plan.users { taken } else { done };
        let guids = open_users(self.ports, self.state, self.id)?;
        let batch: Vec<ObjectGuid> = guids.into_iter().skip(from as usize).take(BATCH_SIZE).collect();
        if taken < plan.users {
            let subjects =
                batch.iter().map(|guid| users::subject(self.ports, &user_ref(plan.connection, *guid)));
            let subjects = subjects.collect::<Result<Vec<_>, _>>()?;
            return self.commit(BulkStep::Take { from, subjects }).await;
        }
        let results = stream::iter(batch).map(|guid| self.apply_to_user(guid)).buffered(CONCURRENT_USERS);
        self.commit(BulkStep::Finish { from, results: results.try_collect().await? }).await
    }

    /// Changes one user in the directory. Fails if the next try may succeed, so that the task waits for it.
    async fn apply_to_user(&self, guid: ObjectGuid) -> Result<UserResult, AppError> {
        let user = user_ref(self.task.plan.connection, guid);
        let measures = self.task.plan.measures;
        let forced = if measures.force_change { self.force_change(&user).await } else { Ok(false) };
        let mut problems = Vec::new();
        let forced_change = to_ticket_result("Password change", forced, &mut problems)?;
        let permit = ChangePermit::for_staff(&self.task.requested.by)?;
        let removed = if measures.unregister { self.unregister(&permit, &user).await } else { Ok(false) };
        let unregistered = to_ticket_result("Security questions", removed, &mut problems)?;
        let problem = (!problems.is_empty()).then(|| problems.join(" "));
        Ok(UserResult { subject: users::subject(self.ports, &user)?, forced_change, unregistered, problem })
    }

    async fn force_change(&self, user: &UserRef) -> Result<bool, BulkChangeError> {
        let directory = self.ports.directories.open(user.connection).await?;
        let record = directory.read_user(user).await?;
        // The rest of the standing spares nobody here, and unreadable groups must not prevent the change.
        let matched = DirectoryMatch { record: Box::new(record.clone()), directory: Arc::clone(&directory) };
        if let Some(config) = self.state.config()
            && let Some(matches) = DirectoryMatches::new(self.ports, std::iter::once(matched))
            && matches.is_access_account(config)
        {
            let reason =
                "this is an access account, without which the service stops; change its password by hand";
            return Err(BulkChangeError::Skipped(ErrorCode::Forbidden, reason));
        }
        directory.set_must_change(&record.user).await?;
        let expected = ExpectedState { must_change: true, ..ExpectedState::default() };
        match read_back::read_state(self.ports, &record.user, expected).await {
            Some(state) if state.confirms(expected) => Ok(true),
            _ => Err(BulkChangeError::Unconfirmed),
        }
    }

    /// Returns whether the user had a profile.
    async fn unregister(&self, permit: &ChangePermit, user: &UserRef) -> Result<bool, BulkChangeError> {
        match removal::remove_profile(self.ports, permit, user).await? {
            ProfileRemoval::Absent => Ok(false),
            ProfileRemoval::Removed => Ok(true),
            ProfileRemoval::Foreign => {
                let reason = "they cannot be decrypted and may belong to another realm";
                Err(BulkChangeError::Skipped(ErrorCode::ForeignValue, reason))
            }
        }
    }
}

/// Whether the controller is away or busy, or the user has just written the profile.
fn is_transient(error: &DirectoryError) -> bool {
    error.retry == RetrySafety::Safe
        || error.reason.code() == ErrorCode::DirectoryUnreachable
        || error.reason == DirectoryErrorKind::Changed
}

/// The result of a change for the audit. Adds what went wrong to `problems`.
fn to_ticket_result(
    label: &str,
    outcome: Result<bool, BulkChangeError>,
    problems: &mut Vec<String>,
) -> Result<Option<TicketResult>, AppError> {
    let (code, reason) = match outcome {
        Ok(is_changed) => return Ok(is_changed.then_some(TicketResult::Done)),
        Err(BulkChangeError::Skipped(code, reason)) => (code, reason.to_owned()),
        Err(BulkChangeError::Unconfirmed) => {
            let reason = "the directory accepted it, but it could not be confirmed; check the account";
            (ErrorCode::UnknownOutcome, reason.to_owned())
        }
        Err(BulkChangeError::Directory(error)) if is_transient(&error) => return Err(error.into()),
        Err(BulkChangeError::Directory(error)) => {
            let reason = if error.retry == RetrySafety::Unknown {
                DirectoryErrorKind::NoResponse
            } else {
                error.reason
            };
            (reason.code(), reason.to_string())
        }
    };
    problems.push(format!("{label}: {reason}."));
    Ok(Some(match code {
        ErrorCode::UnknownOutcome => TicketResult::Unknown,
        code => TicketResult::Failed { code: code.as_str().to_owned() },
    }))
}
