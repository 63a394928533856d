//! The schedule of backups, and the record of completed ones.

use super::ApiState;
use super::auth::ApiCaller;
use super::backup::check_recipient;
use super::problem::ApiError;
use super::request::{ForceParam, RawBody, ReadConsistency, commit, commit_with_detail};
use super::types::ScheduleChangeResponse;
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::ports::{Consistency, RemovalMode};
use passquorum_domain::state::backups::{BackupChange, BackupSchedule, BackupStatus, BackupSummary};
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::configuration::unlikely_values;
use passquorum_sites_engine::notify::{alerts, promise};
use serde_json::{Value, json};

/// `GET /api/v1/backups/schedule`.
pub(super) async fn get_status(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<BackupStatus>, ApiError> {
    Ok(Json(ports.consensus.read(consistency).await?.backup_status()))
}

/// `PUT /api/v1/backups/schedule`.
pub(super) async fn put_schedule(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    ForceParam(mode): ForceParam,
    body: RawBody,
) -> Result<Json<ScheduleChangeResponse>, ApiError> {
    let mut schedule: BackupSchedule = body.json()?;
    // The stored form has the other default.
    schedule.history |= body.json::<Value>()?.get("history").is_none();
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    schedule.recipient = check_recipient(&state, &schedule.recipient)?;
    // Nodes of the previous release need a path.
    if schedule.folder.is_empty() && !state.level().has_safe_defaults() {
        BackupSchedule::PACKAGE_FOLDER.clone_into(&mut schedule.folder);
    }
    if let Some((field, remedy)) = schedule.find_problem() {
        return Err(ApiError::bad_input(field, remedy));
    }
    if ports.backups.is_in_data_dir(&schedule.folder) {
        return Err(ApiError::bad_input("folder", "use a folder outside the node's data directory"));
    }
    if matches!(mode, RemovalMode::Safe)
        && state.backup_status().schedule.is_none_or(|current| current.folder != schedule.folder)
        && let Err(problem) = ports.backups.test_folder(&schedule.folder).await
    {
        let remedy = "Nothing was changed; to save anyway, add --force, or force=true in the API";
        return Err(ApiError::bad_input("folder", format!("{problem}. {remedy}")));
    }
    replace_schedule(&ports, caller, Some(schedule)).await
}

/// `DELETE /api/v1/backups/schedule`.
pub(super) async fn delete_schedule(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<ScheduleChangeResponse>, ApiError> {
    replace_schedule(&ports, caller, None).await
}

async fn replace_schedule(
    ports: &ApiState,
    caller: ApiCaller,
    schedule: Option<BackupSchedule>,
) -> Result<Json<ScheduleChangeResponse>, ApiError> {
    let current = current_status(ports).await?.schedule;
    let warnings = Vec::from_iter(schedule.as_ref().and_then(unlikely_values::backup_warning));
    let is_changed = current != schedule;
    let recipient = schedule.as_ref().map(|new| new.recipient.clone());
    let new_recipient = recipient.filter(|new| current.is_none_or(|old| old.recipient != *new));
    let mut emails = PromisedEmails::default();
    if let Some(recipient) = new_recipient {
        let text = format!(
            "Scheduled backups have a new recipient: {recipient}. Whoever has its key can read them, including the realm's keys."
        );
        emails = alerts::prepare(ports, alerts::Author::Other(&caller.actor), &text, "").await;
    }
    if is_changed {
        let detail = schedule.as_ref().map(|new| ports.seal_detail(&json!(new).to_string())).transpose()?;
        let action = Action::Backup(BackupChange::SetSchedule(schedule.map(JsonDocument)));
        let commit = |emails: PromisedEmails| {
            commit_with_detail(ports, caller.actor.clone(), emails.attach_to(action), detail)
        };
        promise::commit_with(ports, &caller.actor, emails, commit).await?;
    }
    Ok(Json(ScheduleChangeResponse { changed: is_changed, warnings }))
}

/// `POST /api/v1/backups/run`.
pub(super) async fn run_now(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<(StatusCode, Json<BackupStatus>), ApiError> {
    if current_status(&ports).await?.schedule.is_none() {
        let detail = "backups have no schedule; set one with: passquorum backup schedule set";
        return Err(ApiError::new(ErrorCode::NotFound, detail));
    }
    commit(&ports, caller.actor, Action::Backup(BackupChange::RunNow)).await?;
    Ok((StatusCode::ACCEPTED, Json(current_status(&ports).await?)))
}

/// `POST /api/v1/backups/completed`. Only the caller knows whether a download has become a file.
pub(super) async fn record_completion(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let file: BackupSummary = body.json()?;
    if file.path.len() > BackupChange::MAX_TEXT_BYTES {
        return Err(ApiError::bad_input("path", "use at most 4096 bytes"));
    }
    let detail = Some(ports.seal_detail(&file.path)?);
    let action = Action::Backup(BackupChange::Manual { node: ports.consensus.node_id(), file });
    commit_with_detail(&ports, caller.actor, action, detail).await?;
    Ok(StatusCode::NO_CONTENT)
}

async fn current_status(ports: &ApiState) -> Result<BackupStatus, ApiError> {
    Ok(ports.consensus.read(Consistency::Linearizable).await?.backup_status())
}
