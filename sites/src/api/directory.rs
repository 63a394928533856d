//! Shows and cleans up the objects that the realm keeps in the directory for legacy clients, and adopts groups and OUs.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{PathParam, RawBody};
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Consistency;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::configuration::legacy::{self, MirrorReport, PointListing};
use passquorum_sites_engine::configuration::tracking;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// `GET /api/v1/directory/points`.
pub(super) async fn list_points(State(ports): State<ApiState>) -> Result<Json<PointListing>, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    Ok(Json(legacy::list_points(&ports, &state).await))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DnParam {
    dn: DistinguishedName,
}

/// `POST /api/v1/directory/points/remove`, with `{"dn": "CN=…"}`.
pub(super) async fn remove_point(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let DnParam { dn } = body.json()?;
    legacy::remove_point(&ports, caller.actor, None, &dn).await??;
    Ok(StatusCode::NO_CONTENT)
}

/// `GET /api/v1/directory/mirror`.
pub(super) async fn get_mirror(State(ports): State<ApiState>) -> Result<Json<MirrorReport>, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    Ok(Json(legacy::check_mirror(&ports, &state).await))
}

/// `POST /api/v1/directory/mirror/rebuild`.
pub(super) async fn rebuild_mirror(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<StatusCode, ApiError> {
    legacy::rebuild_mirror(&ports, caller.actor, None).await??;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AdoptRequest {
    dn: Option<DistinguishedName>,
    #[serde(default)]
    all: bool,
    #[serde(default)]
    force: bool,
}

#[derive(Serialize)]
pub(super) struct AdoptResponse {
    adopted: Vec<DistinguishedName>,
    effects: Vec<String>,
}

/// `POST /api/v1/connections/{id}/adopt`.
pub(super) async fn adopt(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ConnectionId>,
    body: RawBody,
) -> Result<Json<AdoptResponse>, ApiError> {
    let AdoptRequest { dn, all, force } = body.json()?;
    if dn.is_some() == all {
        return Err(ApiError::bad_input("dn", "give either dn or \"all\": true"));
    }
    let adoptions = tracking::adopt(&ports, caller.actor, id, dn.as_ref(), force).await?;
    let (adopted, effects) = adoptions.into_iter().map(|adoption| (adoption.name, adoption.effect)).unzip();
    Ok(Json(AdoptResponse { adopted, effects }))
}

/// `GET /api/v1/directory/renames`: the present name for each configured one that differs.
pub(super) async fn list_renames(
    State(ports): State<ApiState>,
) -> Result<Json<BTreeMap<String, String>>, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let mut renames = BTreeMap::new();
    for object in state.config().ok_or_else(super::config::no_realm)?.named_objects() {
        let known = state.known_objects(object.connection);
        let present = known.present_name(object.name);
        if present != object.name {
            renames.insert(object.name.to_string(), present.to_string());
        }
    }
    Ok(Json(renames))
}
