//! The settings for factors and for the sign-in of staff. Their secrets come in clear; this node seals them before it proposes the
//! change, and no answer contains them.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::{SaveMode, no_realm, submit_edit, with_etag};
use super::problem::ApiError;
use super::request::{RawBody, ReadConsistency, base_revision};
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use http::HeaderMap;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::service_secrets;
use serde_json::Value;
use std::collections::BTreeSet;

/// `GET /api/v1/factors`.
pub(super) async fn get_factors(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let config = state.config().ok_or_else(no_realm)?;
    Ok(with_etag(config.revision, Json(service_secrets::without_secrets(&config.general.factors))))
}

/// `PUT /api/v1/factors`.
pub(super) async fn put_factors(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let mut json: Value = body.secret_json()?;
    let secrets = service_secrets::take_secret_edits(&mut json).map_err(ApiError::invalid_config)?;
    let mut factors: Box<FactorSettings> = RawBody(json.to_string().into()).secret_json()?;
    let (config, defaults) = super::config::read_defaults(&ports).await?;
    let current = &config.general;
    let mut problems = service_secrets::fill_secrets(&ports, &mut factors, &current.factors, &secrets)?;
    problems.extend(
        defaults.into_iter().flat_map(|defaults| defaults.complete_factors(&mut factors, &json, &config)),
    );
    if !problems.is_empty() {
        return Err(ApiError::invalid_config(problems));
    }
    let change = ConfigChange::SetGeneral(GeneralSettings { factors, ..current.clone() });
    let edit = ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new()));
    submit_edit(&ports, caller.actor, edit, "", mode).await
}
