//! Bulk tasks, as after a breach: an administrator selects users in a dry run, and the leader takes the measures for exactly those.
//!
//! Reading order: `dry_run` finds the users; this file requests, approves and stops a task; `work` and `emails` are the leader's part.

mod dry_run;
mod emails;
mod worker;

pub use dry_run::{BulkDryRun, BulkSelection, SelectedUser, dry_run};
pub(crate) use emails::{EmailBacklog, notify_later};
pub(crate) use worker::advance;

use crate::error::AppError;
use crate::ports::Ports;
use crate::staff::permission::AdminRights;
use crate::users::identity::user_id;
use crate::visitor::session::StaffSession;
use futures::{StreamExt as _, stream};
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::bulk_task::{
    BulkDecision, BulkMeasures, BulkPlan, BulkStatus, BulkStep, BulkTask, LockChange,
};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{BulkTaskId, ConnectionId, KeyedHash};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use uuid::{Builder, Uuid};

/// Users that are handled at the same time: a domain controller limits the requests of one client.
const CONCURRENT_USERS: usize = 8;
/// Responders leave the other places to administrators with the full role.
const MAX_PENDING_TASKS: usize = BulkTask::MAX_STORED / 2;

/// The measures in words, in the order in which a user gets them.
pub fn in_words(measures: BulkMeasures) -> Vec<String> {
    let lock = measures.lock.map(|change| match change {
        LockChange::Lock(span) => format!("Lock self-service for {}", crate::locale::text::in_words(span)),
        LockChange::Unlock => "Unlock self-service".to_owned(),
    });
    let others = [
        (measures.end_methods && !measures.unregister, "Remove all methods"),
        (measures.force_change, "Force a password change"),
        (measures.unregister, "Unregister"),
    ];
    let others = others.into_iter().filter(|(is_taken, _)| *is_taken).map(|(_, words)| words.to_owned());
    lock.into_iter().chain(others).collect()
}

/// Creates a task for the users of a dry run, and returns its id. A repetition of the same form changes nothing.
///
/// The id depends on the users and the measures. Otherwise a requester could put another task in the place of one that an approver has
/// looked at.
pub async fn request(
    ports: &Ports,
    staff: &StaffSession,
    rights: &AdminRights,
    form: Uuid,
    found: &BulkDryRun,
    reason: &str,
) -> Result<BulkTaskId, AppError> {
    let KeyedHash(hash) = ports
        .vault
        .keyed_hash(KeyPurpose::BulkUsers, &[&found.digest(ports)?.0[..], form.as_bytes()].concat())?;
    let id =
        BulkTaskId(Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid());
    let state = ports.current().await?;
    let waiting = state
        .bulk_tasks()
        .filter(|(other, task)| *other != id && task.status(ports.now()) == BulkStatus::AwaitsApproval);
    if !rights.are_full() && waiting.count() >= MAX_PENDING_TASKS {
        let why = format!(
            "{MAX_PENDING_TASKS} bulk tasks await approval. Stop one of yours, or wait for an administrator."
        );
        return Err(AppError::new(ErrorCode::TooLarge).saying(why));
    }
    let BulkDryRun { connection, measures, users, .. } = found;
    let count = u32::try_from(users.len()).map_err(AppError::internal)?;
    let users = seal_users(ports, id, users.iter().map(|user| user.guid))?;
    let plan = BulkPlan { connection: *connection, measures: *measures, users: count };
    let step =
        if rights.are_full() { BulkStep::Request { plan, users } } else { BulkStep::Propose { plan, users } };
    let note =
        format!("{}: {reason}. {}: {}", staff.display_name, in_words(*measures).join(", "), found.selected);
    decide(ports, staff, id, step, &note).await.map(|()| id).map_err(|failure| match failure.code {
        ErrorCode::TooLarge => {
            let most = BulkTask::MAX_STORED;
            failure.saying(format!("{most} bulk tasks are running or waiting. Stop one of them first."))
        }
        _ => failure,
    })
}

pub async fn approve(ports: &Ports, staff: &StaffSession, id: BulkTaskId) -> Result<(), AppError> {
    let state = ports.current().await?;
    let task = state.bulk_task(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let listed = user_in(task.plan.connection, staff.user.guid);
    if user_id(&state, &listed) == user_id(&state, &staff.user)
        && users(ports, &state, id)?.contains(&listed.guid)
    {
        let why = "You are among the users of this task, which could keep you out of this site. Another administrator has to approve it.";
        return Err(AppError::new(ErrorCode::ConditionFailed).saying(why));
    }
    let why = "Only a task that waits can be approved, and only by an administrator who did not request it.";
    decide(ports, staff, id, BulkStep::Approve, &staff.display_name).await.map_err(refused_with(why))
}

pub async fn stop(ports: &Ports, staff: &StaffSession, id: BulkTaskId) -> Result<(), AppError> {
    let why = "This task has already ended.";
    decide(ports, staff, id, BulkStep::Stop, &staff.display_name).await.map_err(refused_with(why))
}

fn refused_with(why: &'static str) -> impl Fn(AppError) -> AppError {
    move |failure| if failure.code == ErrorCode::ConditionFailed { failure.saying(why) } else { failure }
}

async fn decide(
    ports: &Ports,
    staff: &StaffSession,
    id: BulkTaskId,
    step: BulkStep,
    note: &str,
) -> Result<(), AppError> {
    let detail = Some(ports.seal_detail(note)?);
    ports.commit_with(staff.actor(), Action::BulkTask { id, step }, detail).await.map(drop)
}

/// Who made a decision, and for a request what they asked for. A decision without a note is that of a restore.
pub fn note(ports: &Ports, decision: &BulkDecision) -> Option<String> {
    let clear = ports.vault.open(KeyPurpose::AuditDetail, &[], decision.note.as_ref()?).ok()?;
    Some(String::from_utf8_lossy(&clear).into_owned())
}

fn seal_users(
    ports: &Ports,
    id: BulkTaskId,
    guids: impl Iterator<Item = ObjectGuid>,
) -> Result<Sealed, AppError> {
    let list: Vec<u8> = guids.flat_map(|guid| guid.0).collect();
    Ok(ports.vault.seal(KeyPurpose::BulkUsers, id.0.as_bytes(), &list)?)
}

fn users(ports: &Ports, state: &RealmState, id: BulkTaskId) -> Result<Vec<ObjectGuid>, AppError> {
    let sealed = state.bulk_users(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let clear = ports.vault.open(KeyPurpose::BulkUsers, id.0.as_bytes(), sealed)?;
    Ok(clear.as_chunks().0.iter().copied().map(ObjectGuid).collect())
}

fn user_in(connection: ConnectionId, guid: ObjectGuid) -> UserRef {
    UserRef { connection, guid, dc: String::new() }
}

/// The logon names of a task's users at these places. A user who cannot be read has the `objectGUID` instead.
pub async fn names(
    ports: &Ports,
    state: &RealmState,
    id: BulkTaskId,
    task: &BulkTask,
    places: &[u32],
) -> Result<Vec<String>, AppError> {
    let all = users(ports, state, id)?;
    let guids: Vec<ObjectGuid> =
        places.iter().filter_map(|place| all.get(*place as usize).copied()).collect();
    let mut names = Vec::new();
    if let Ok(directory) = ports.directories.open(task.plan.connection).await {
        let directory = &directory;
        let read = |guid| async move { (guid, directory.read(&user_in(task.plan.connection, guid)).await) };
        let mut records = stream::iter(guids.clone()).map(read).buffered(CONCURRENT_USERS);
        while let Some((guid, record)) = records.next().await {
            match record {
                Ok(record) => names.push(record.account),
                Err(error) if error.reason == DirectoryErrorKind::NotFound => names.push(guid.to_string()),
                // The page must not wait for each of the others.
                Err(_) => break,
            }
        }
    }
    let unread = guids.iter().skip(names.len()).map(ObjectGuid::to_string).collect::<Vec<_>>();
    names.extend(unread);
    Ok(names)
}
