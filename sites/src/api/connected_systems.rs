//! Adds, changes, removes and checks connected systems. A token comes in clear; this node seals it before it proposes
//! the change, and no answer contains it.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::{SaveMode, commit_edit, submit_edit};
use super::problem::ApiError;
use super::request::{RawBody, base_revision};
use axum::extract::rejection::PathRejection;
use axum::extract::{Path, State};
use axum::response::Response;
use axum::{Extension, Json};
use http::HeaderMap;
use passquorum_domain::config::connected_systems::{
    ConnectedSystem, IdentifyingAttribute, LdapTarget, ScimAttribute, ScimTarget, SystemTarget,
};
use passquorum_domain::config::{ConfigProblem, RealmConfig, ValidationError};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::connected_systems;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::service_secrets::{PlaintextSecret, fill_token, placeholder};
use passquorum_sites_engine::ports::Ports;
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewSystem {
    label: String,
    #[serde(default)]
    user_attribute: IdentifyingAttribute,
    target: NewTarget,
    /// If missing, the same policies use it as before.
    policies: Option<Vec<PolicyId>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum NewTarget {
    Ldap(LdapTarget),
    Scim(NewScim),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewScim {
    url: String,
    /// In clear. If missing, the one that is stored for this URL stays.
    token: Option<String>,
    #[serde(default)]
    authorities: String,
    #[serde(default)]
    attribute: ScimAttribute,
    excluded_groups: Vec<String>,
}

impl NewScim {
    fn seal(self, ports: &Ports, current: &RealmConfig) -> Result<ScimTarget, ApiError> {
        const TOKEN_FIELD: &str = "target.scim.token";
        let Self { url, token, authorities, attribute, excluded_groups } = self;
        let new_token = token
            .map(PlaintextSecret::parse)
            .transpose()
            .map_err(|error| invalid_field(TOKEN_FIELD, error))?;
        let url =
            url.try_into().map_err(|_| invalid_field("target.scim.url", ValidationError::ScimAddress))?;
        let mut scim = ScimTarget { url, token: placeholder(), authorities, attribute, excluded_groups };
        match fill_token(ports, &mut scim, &current.general.passwords.connected_systems, new_token.as_ref())?
        {
            Some(message) => Err(invalid_field(TOKEN_FIELD, message)),
            None => Ok(scim),
        }
    }
}

type SystemNameParam = Result<Path<Identifier>, PathRejection>;

fn parse_name(path: SystemNameParam) -> Result<Identifier, ApiError> {
    let message =
        "start the name with a lowercase letter, and use up to 32 lowercase letters, digits and underscores";
    path.map(|Path(name)| name).map_err(|_| ApiError::bad_input("path", message))
}

/// `PUT /api/v1/connected-systems/{name}`: adds the system, or replaces the one with this name.
pub(super) async fn put_system(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    path: SystemNameParam,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let name = parse_name(path)?;
    let base = base_revision(&headers)?;
    let NewSystem { label, user_attribute, target, policies } = body.secret_json()?;
    let current = ports.current_config().await?;
    if policies.iter().flatten().any(|id| current.policy(*id).is_none()) {
        return Err(invalid_field("policies", ValidationError::UnknownPolicy));
    }
    let target = match target {
        NewTarget::Ldap(ldap) => SystemTarget::Ldap(ldap),
        NewTarget::Scim(scim) => SystemTarget::Scim(scim.seal(&ports, &current)?),
    };
    let system = ConnectedSystem { name, label, user_attribute, target };
    let change = connected_systems::put(&current, system, policies.as_deref());
    submit_edit(&ports, caller.actor, ConfigEdit::new(base, change, PasswordOrigin::SealedHere), "", mode)
        .await
}

/// `DELETE /api/v1/connected-systems/{name}`.
pub(super) async fn delete_system(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    path: SystemNameParam,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let name = parse_name(path)?;
    let base = base_revision(&headers)?;
    let current = ports.current_config().await?;
    let change = connected_systems::remove(&current, &find_system(&current, &name)?.name);
    commit_edit(&ports, caller.actor, ConfigEdit::new(base, change, PasswordOrigin::SealedHere)).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SystemCheckRequest {
    user: Option<String>,
}

#[derive(Serialize)]
pub(super) struct SystemCheckResponse {
    ok: bool,
    text: String,
}

/// `POST /api/v1/connected-systems/{name}/check`.
pub(super) async fn check_system(
    Extension(app): Extension<App>,
    path: SystemNameParam,
    body: RawBody,
) -> Result<Json<SystemCheckResponse>, ApiError> {
    let name = parse_name(path)?;
    let SystemCheckRequest { user } = body.json()?;
    let user = user.map(|user| LoginName::parse(user.trim())).transpose();
    let user = user.map_err(|error| ApiError::bad_input("user", error.to_string()))?;
    let config = app.ports.current_config().await?;
    let result =
        connected_systems::check_connected_system(&app, &config, find_system(&config, &name)?, user.as_ref())
            .await?;
    Ok(Json(SystemCheckResponse { ok: result.is_ok(), text: result.unwrap_or_else(|message| message) }))
}

fn find_system<'c>(config: &'c RealmConfig, name: &Identifier) -> Result<&'c ConnectedSystem, ApiError> {
    let missing = || ApiError::new(ErrorCode::NotFound, format!("there is no connected system {name}"));
    config.connected_system(name).ok_or_else(missing)
}

fn invalid_field(field: &str, message: impl ToString) -> ApiError {
    ApiError::invalid_config(vec![ConfigProblem { field: field.to_owned(), message: message.to_string() }])
}
