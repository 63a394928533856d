//! Questions about password rules: those of one user, the effect of a change, and the state of the domain controllers.
//! The rules themselves are part of the configuration.

use super::ApiState;
use super::config::no_realm;
use super::problem::ApiError;
use super::request::{RawBody, ReadConsistency};
use super::types::{ControllersResponse, WhatIfResponse};
use super::users::parse_user_name;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::passwords::explanation::RulesExplanation;
use passquorum_sites_engine::passwords::{explanation, what_if};
use serde::Deserialize;

/// `POST /api/v1/passwords/explain`.
pub(super) async fn explain_rules(
    State(ports): State<ApiState>,
    body: RawBody,
) -> Result<Json<RulesExplanation>, ApiError> {
    Ok(Json(explanation::explain(&ports, &parse_user_name(&body)?).await?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WhatIfRequest {
    group: DistinguishedName,
    /// The configuration as it would be.
    config: Box<RealmConfig>,
}

/// `POST /api/v1/passwords/what-if`.
pub(super) async fn preview_change(
    Extension(app): Extension<App>,
    body: RawBody,
) -> Result<Json<WhatIfResponse>, ApiError> {
    let WhatIfRequest { group, config } = body.json()?;
    let current = app.ports.current_config().await?;
    let next = current.with_change(ConfigChange::Replace(config)).map_err(ApiError::invalid_config)?;
    let effects = what_if::preview_change(&app, &current, &next, &group).await?;
    Ok(Json(WhatIfResponse {
        effects: effects
            .ok_or_else(|| ApiError::bad_input("group", "no domain has this group".to_owned()))?,
    }))
}

/// `GET /api/v1/passwords/controllers`.
pub(super) async fn list_controllers(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<ControllersResponse>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let realm = state.realm().ok_or_else(no_realm)?;
    Ok(Json(ControllersResponse {
        realm: realm.id,
        authority: state.rules_ca().ok_or_else(no_realm)?.certificate,
        domains: DomainControllers::from_state(&state),
    }))
}
