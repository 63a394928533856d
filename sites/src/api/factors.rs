//! The settings for factors and for the sign-in of staff. Their secrets come in clear; this node seals them before it proposes the
//! change, and no answer contains them.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::{change_config, no_realm, tagged};
use super::problem::ApiError;
use super::request::{RawBody, ReadConsistency, base_revision};
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use http::HeaderMap;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::ports::Consistency;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::service_secrets;
use serde_json::Value;
use std::collections::BTreeSet;

/// `GET /api/v1/factors`.
pub(super) async fn show(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let config = state.config().ok_or_else(no_realm)?;
    Ok(tagged(config.revision, Json(service_secrets::without_secrets(&config.general.factors))))
}

/// `PUT /api/v1/factors`.
pub(super) async fn put(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let mut written: Value = body.secret_json()?;
    let entered = service_secrets::take_entered(&mut written).map_err(ApiError::invalid_config)?;
    let mut factors: Box<FactorSettings> =
        serde_json::from_value(written).map_err(|error| unreadable(&error))?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = &state.config().ok_or_else(no_realm)?.general;
    let problems = service_secrets::fill(&ports, &mut factors, &present.factors, &entered)?;
    if !problems.is_empty() {
        return Err(ApiError::invalid_config(problems));
    }
    let change = ConfigChange::SetGeneral(GeneralSettings { factors, ..present.clone() });
    change_config(
        &ports,
        caller.actor,
        ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new())),
    )
    .await
}

/// Says what was expected. It leaves out what serde quotes of the body, which may be a secret in the wrong place.
fn unreadable(error: &serde_json::Error) -> ApiError {
    let said = error.to_string();
    let message = match said.rsplit_once(", expected ") {
        Some((_, expected)) if said.starts_with("unknown field") => {
            format!("a field is unknown, expected {expected}")
        }
        Some((_, expected)) => format!("a value is wrong, expected {expected}"),
        None => said,
    };
    ApiError::bad_input("body", message)
}
