//! Checks whether the service account of a domain connection has the necessary rights, and who else has them. It changes no directory.

use super::ApiState;
use super::config::no_realm;
use super::problem::ApiError;
use super::request::{PathParam, RawBody};
use axum::Extension;
use axum::Json;
use axum::extract::State;
use axum::response::{IntoResponse as _, Response};
use passquorum_domain::config::{DirectoryEndpoint, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::ports::{Consistency, RightsQuery, RightsReport};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::replacement::is_for_profiles;
use passquorum_sites_engine::configuration::{directory_names, foreign_members, unproven_roles};
use passquorum_sites_engine::directory_check;
use passquorum_sites_engine::users::domain_lockouts;
use serde::Deserialize;

/// Where to check the rights. Without any place, it is the OUs that the policies serve.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CheckRightsRequest {
    #[serde(default)]
    below: Vec<DistinguishedName>,
    #[serde(default)]
    users: Vec<String>,
    #[serde(default)]
    containers: Vec<DistinguishedName>,
}

/// `POST /api/v1/connections/{id}/rights`.
pub(super) async fn check_rights(
    State(ports): State<ApiState>,
    PathParam(id): PathParam<ConnectionId>,
    body: RawBody,
) -> Result<Json<RightsReport>, ApiError> {
    let request: CheckRightsRequest = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let config = state.config().ok_or_else(no_realm)?;
    let realm = state.realm().map(|realm| realm.id);
    let present = state.with_present_names(config);
    let query = RightsQuery { realm, ..build_query(&present, id, request)? };
    let directory = ports.directories.open(id).await?;
    let mut report = directory.check_rights(&query).await?;
    if let Some((report, connection)) = report.as_mut().zip(config.connection(id)) {
        if !connection.has_users() {
            report.checks.retain(|check| !is_for_profiles(&check.right, connection));
        }
        report.warnings.extend(directory_names::describe_missing(&ports, config, connection, None).await);
        report.warnings.extend(foreign_members::describe(&ports, config, connection, None).await);
        for notice in domain_lockouts::list_notices(&ports, config, connection).await {
            report.warnings.push(format!("{} {}", notice.what, notice.remedy));
        }
        let groups = unproven_roles::groups_to_check(&present, connection);
        for notice in unproven_roles::list_notices(&*directory, &groups).await {
            report.warnings.push(format!("{notice} {}", unproven_roles::REMEDY_TEXT));
        }
    }
    report.map(Json).ok_or_else(|| ApiError::bad_input("path", "this connection has no service account"))
}

/// `GET /api/v1/directory-rights`.
pub(super) async fn audit_rights(Extension(app): Extension<App>) -> Result<Response, ApiError> {
    Ok(Json(&*directory_check::audit_rights(&app).await?).into_response())
}

fn build_query(
    config: &RealmConfig,
    id: ConnectionId,
    request: CheckRightsRequest,
) -> Result<RightsQuery, ApiError> {
    let not_found = || ApiError::new(ErrorCode::NotFound, "there is no such connection");
    let connection = config.connection(id).ok_or_else(not_found)?;
    let CheckRightsRequest { below: mut user_containers, users, containers } = request;
    let users = users.iter().map(|name| LoginName::parse(name)).collect::<Result<Vec<_>, _>>();
    let users = users.map_err(|problem| ApiError::bad_input("users", problem.to_string()))?;
    if user_containers.is_empty() && users.is_empty() {
        user_containers = directory_names::served_ous(config, id);
        if let (true, DirectoryEndpoint::Ldaps(ldaps)) = (user_containers.is_empty(), &connection.endpoint) {
            user_containers.push(ldaps.base.clone());
        }
    }
    let mirror = config.general.mirror.as_ref().filter(|mirror| mirror.connection == id);
    let mirror = mirror.map(|mirror| mirror.container.clone());
    let attributes = directory_names::referenced_attributes(config, connection);
    Ok(RightsQuery {
        attributes: attributes.into_iter().map(|(name, _)| name).collect(),
        user_containers,
        users,
        containers,
        mirror,
        profile_size: config.profile_size(id),
        realm: None,
    })
}
