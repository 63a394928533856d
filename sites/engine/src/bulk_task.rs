//! Bulk tasks, as after a breach: an administrator selects users in a dry run, and the leader takes the measures for exactly those.
//!
//! Reading order: `dry_run` finds the users; this file requests, approves and stops a task; `worker` and `emails` are the leader's part.

mod dry_run;
mod emails;
mod remaining_resets;
mod worker;

pub(crate) use dry_run::find_by_name;
pub use dry_run::{BulkDryRun, BulkSelection, SelectedUser, dry_run};
pub(crate) use emails::notify_later;
pub use remaining_resets::RemainingResets;
pub(crate) use worker::advance;

use crate::audit::note::parse_line;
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
const MAX_REASON_LEN: usize = 200;

/// The reason for a task, or what is wrong with it.
pub fn parse_reason(input: &str) -> Result<String, String> {
    parse_line(input, 1..=MAX_REASON_LEN)
        .ok_or_else(|| format!("say why, in at most {MAX_REASON_LEN} characters"))
}

/// The measures in words, in the order in which a user gets them.
pub fn describe_measures(measures: BulkMeasures) -> Vec<String> {
    let lock = measures.lock.map(|change| match change {
        LockChange::Lock(span) => {
            format!("Lock self-service for {}", crate::locale::text::describe_span(span))
        }
        LockChange::Unlock => "Unlock self-service".to_owned(),
    });
    let others = [
        (measures.end_methods && !measures.unregister, "Remove all methods"),
        (measures.force_change, "Force a password change"),
        (measures.unregister, "Unregister"),
    ];
    let others =
        others.into_iter().filter(|(is_selected, _)| *is_selected).map(|(_, label)| label.to_owned());
    lock.into_iter().chain(others).collect()
}

/// Creates a task for the users of a dry run, and returns its id. A repetition of the same form changes nothing.
///
/// The id depends on the users and the measures. Otherwise a requester could put another task in the place of one that an approver has
/// looked at.
pub async fn create(
    ports: &Ports,
    staff: &StaffSession,
    rights: &AdminRights,
    form: Uuid,
    dry_run: &BulkDryRun,
    reason: &str,
) -> Result<BulkTaskId, AppError> {
    let KeyedHash(hash) = ports
        .vault
        .keyed_hash(KeyPurpose::BulkUsers, &[&dry_run.digest(ports)?.0[..], form.as_bytes()].concat())?;
    let id =
        BulkTaskId(Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid());
    let state = ports.current_state().await?;
    let waiting = state
        .bulk_tasks()
        .filter(|(other, task)| *other != id && task.status(ports.now()) == BulkStatus::AwaitsApproval);
    if !rights.is_full() && waiting.count() >= MAX_PENDING_TASKS {
        let message = format!(
            "{MAX_PENDING_TASKS} bulk tasks await approval. Stop one of yours, or wait for an administrator."
        );
        return Err(AppError::new(ErrorCode::TooLarge).with_message(message));
    }
    let BulkDryRun { connection, measures, users, .. } = dry_run;
    let count = u32::try_from(users.len()).map_err(AppError::internal)?;
    let users = seal_users(ports, id, users.iter().map(|user| user.guid))?;
    let plan = BulkPlan { connection: *connection, measures: *measures, users: count };
    let step =
        if rights.is_full() { BulkStep::Request { plan, users } } else { BulkStep::Propose { plan, users } };
    let note = format!(
        "{}: {reason}. {}: {}",
        staff.display_name,
        describe_measures(*measures).join(", "),
        dry_run.description
    );
    commit_decision(ports, staff, id, step, &note).await.map(|()| id).map_err(|error| match error.code {
        ErrorCode::TooLarge => {
            let max_tasks = BulkTask::MAX_STORED;
            error.with_message(format!(
                "{max_tasks} bulk tasks are running or waiting. Stop one of them first."
            ))
        }
        _ => error,
    })
}

pub async fn approve(ports: &Ports, staff: &StaffSession, id: BulkTaskId) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let task = state.bulk_task(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let approver = user_ref(task.plan.connection, staff.user.guid);
    if user_id(&state, &approver) == user_id(&state, &staff.user)
        && open_users(ports, &state, id)?.contains(&approver.guid)
    {
        let message = "You are among the users of this task, which could keep you out of this site. Another administrator has to approve it.";
        return Err(AppError::new(ErrorCode::ConditionFailed).with_message(message));
    }
    let message =
        "Only a task that waits can be approved, and only by an administrator who did not request it.";
    commit_decision(ports, staff, id, BulkStep::Approve, &staff.display_name)
        .await
        .map_err(with_refusal_message(message))
}

pub async fn stop(ports: &Ports, staff: &StaffSession, id: BulkTaskId) -> Result<(), AppError> {
    let message = "This task has already ended.";
    commit_decision(ports, staff, id, BulkStep::Stop, &staff.display_name)
        .await
        .map_err(with_refusal_message(message))
}

fn with_refusal_message(message: &'static str) -> impl Fn(AppError) -> AppError {
    move |error| if error.code == ErrorCode::ConditionFailed { error.with_message(message) } else { error }
}

async fn commit_decision(
    ports: &Ports,
    staff: &StaffSession,
    id: BulkTaskId,
    step: BulkStep,
    note: &str,
) -> Result<(), AppError> {
    let detail = Some(ports.seal_detail(note)?);
    ports.commit_with_detail(staff.actor(), Action::BulkTask { id, step }, detail).await.map(drop)
}

/// Who made a decision, and for a request what they asked for. A decision without a note is that of a restore, or of an erased person.
pub fn open_note(ports: &Ports, decision: &BulkDecision) -> Option<String> {
    let plaintext = ports.vault.open(KeyPurpose::AuditDetail, &[], decision.note.as_ref()?).ok()?;
    Some(String::from_utf8_lossy(&plaintext).into_owned())
}

fn seal_users(
    ports: &Ports,
    id: BulkTaskId,
    guids: impl Iterator<Item = ObjectGuid>,
) -> Result<Sealed, AppError> {
    let list: Vec<u8> = guids.flat_map(|guid| guid.0).collect();
    Ok(ports.vault.seal(KeyPurpose::BulkUsers, id.0.as_bytes(), &list)?)
}

fn open_users(ports: &Ports, state: &RealmState, id: BulkTaskId) -> Result<Vec<ObjectGuid>, AppError> {
    let sealed = state.bulk_users(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let plaintext = ports.vault.open(KeyPurpose::BulkUsers, id.0.as_bytes(), sealed)?;
    Ok(plaintext.as_chunks().0.iter().copied().map(ObjectGuid).collect())
}

fn user_ref(connection: ConnectionId, guid: ObjectGuid) -> UserRef {
    UserRef { connection, guid, dc: String::new() }
}

/// The logon names of a task's users at these places. A user who cannot be read has the `objectGUID` instead.
pub async fn read_names(
    ports: &Ports,
    state: &RealmState,
    id: BulkTaskId,
    task: &BulkTask,
    indices: &[u32],
) -> Result<Vec<String>, AppError> {
    let all_guids = open_users(ports, state, id)?;
    let guids: Vec<ObjectGuid> =
        indices.iter().filter_map(|index| all_guids.get(*index as usize).copied()).collect();
    let config = ports.current_config().await?;
    let mut names = Vec::new();
    if let Ok(directory) = ports.directories.open(task.plan.connection).await {
        let directory = &directory;
        let read =
            |guid| async move { (guid, directory.read_user(&user_ref(task.plan.connection, guid)).await) };
        let mut records = stream::iter(guids.clone()).map(read).buffered(CONCURRENT_USERS);
        while let Some((guid, record)) = records.next().await {
            match record {
                Ok(record) => names.push(config.logon_name(task.plan.connection, &record.account)),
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
