//! `/api/v1/history`: the stores of the history.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::problem::ApiError;
use super::request::RawBody;
use super::types::VerifyHistoryResponse;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_domain::config::{ConfigChange, HistoryDatabase};
use passquorum_domain::ports::VaultError;
use passquorum_domain::ports::history_admin::{CurrentDatabase, HistoryStatus, MoveStep};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, PasswordOrigin, ValidatedEdit};
use passquorum_sites_engine::configuration::service_secrets::placeholder;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MoveHistoryRequest {
    /// Required, so that an empty body does not end the use of a database.
    #[serde(deserialize_with = "Option::deserialize")]
    database: Option<NewDatabase>,
    #[serde(default)]
    abandon: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewDatabase {
    address: HostPort,
    name: String,
    user: String,
    password: ClearPassword,
    #[serde(default)]
    authorities: String,
    #[serde(default)]
    clear_text: bool,
}

impl NewDatabase {
    fn seal(self, ports: &Ports) -> Result<HistoryDatabase, VaultError> {
        let Self { address, name, user, password: ClearPassword(plaintext), authorities, clear_text } = self;
        let mut database =
            HistoryDatabase { address, name, user, password: placeholder(), authorities, clear_text };
        database.password = ports.vault.seal(
            KeyPurpose::ServiceSecret,
            &database.context(),
            plaintext.expose().as_bytes(),
        )?;
        Ok(database)
    }
}

pub(super) async fn get_status(State(ports): State<ApiState>) -> Result<Json<HistoryStatus>, ApiError> {
    Ok(Json(ports.history_admin.status().await.map_err(AppError::from)?))
}

pub(super) async fn expire_now(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<HistoryStatus>, ApiError> {
    let hold = ports.current_state().await?.retention_hold(ports.now());
    if let Some(hold) = hold {
        let note = format!("formerly {} days", hold.days);
        ports.record_audit(caller.actor, AuditEvent::RetentionHoldEnded, None, &note).await?;
    }
    get_status(State(ports)).await
}

pub(super) async fn verify_stores(
    State(ports): State<ApiState>,
) -> Result<Json<VerifyHistoryResponse>, ApiError> {
    Ok(Json(VerifyHistoryResponse { stores: ports.history_admin.verify().await.map_err(AppError::from)? }))
}

/// One step of a move. The last step changes the configuration.
pub(super) async fn move_history(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<MoveStep>, ApiError> {
    let MoveHistoryRequest { database, abandon } = body.secret_json()?;
    let database = database.map(|database| database.seal(&ports)).transpose()?;
    let validated = prepare_database_edit(&ports, database).await?;
    let database = validated.next.general.history.database;
    if database.is_none() && validated.current.general.history.database.is_none() {
        return Ok(Json(MoveStep { copied: 0, done: true }));
    }
    ports.require_voter()?;
    let target = database.as_ref().map_or_else(|| "the embedded stores".to_owned(), HistoryDatabase::label);
    // The record comes first, since entries leave the realm even if the move is never finished.
    ports.record_audit(caller.actor.clone(), AuditEvent::HistoryMoved, None, &target).await?;
    let current = if abandon { CurrentDatabase::Abandoned } else { CurrentDatabase::Needed };
    let step = ports.history_admin.copy_to(database.as_ref(), current).await.map_err(AppError::from)?;
    if step.done {
        let note = format!("history moved to {target}");
        prepare_database_edit(&ports, database).await?.commit(&ports, caller.actor, &note).await?;
    }
    Ok(Json(step))
}

/// The present configuration with this database.
async fn prepare_database_edit(
    ports: &Ports,
    database: Option<HistoryDatabase>,
) -> Result<ValidatedEdit, ApiError> {
    let current = ports.current_config().await?;
    let mut general = current.general.clone();
    general.history.database = database;
    let edit =
        ConfigEdit::new(current.revision, ConfigChange::SetGeneral(general), PasswordOrigin::SealedHere);
    Ok(DraftEdit::prepare(ports, edit).await?.validate(ports).await?)
}
