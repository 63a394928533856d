//! Changes domain connections. The service account's password comes in clear; this node seals it before it proposes the change, and no
//! answer contains it.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::config::{SaveMode, no_realm, submit_edit};
use super::problem::ApiError;
use super::request::{AbandonProfilesHeader, PathParam, RawBody, base_revision};
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use http::HeaderMap;
use passquorum_domain::config::{
    ConfigChange, ConfigProblem, DirectoryEndpoint, DomainConnection, INVALID_BASE_MESSAGE, LdapsSettings,
    RealmConfig,
};
use passquorum_domain::directory::{AdSite, DirectoryKind, DistinguishedName};
use passquorum_domain::ports::Consistency;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::portable;
use passquorum_sites_engine::ports::Ports;
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::str::FromStr;

/// A connection as a caller sends it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewConnection {
    alias: String,
    /// If missing, the usual one of the kind.
    #[serde(default)]
    profile_attribute: Option<String>,
    /// If missing, the present value stays. An empty one removes it.
    #[serde(default)]
    former_profile_attribute: Option<String>,
    endpoint: NewEndpoint,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
#[expect(clippy::large_enum_variant, reason = "a request has one")]
enum NewEndpoint {
    Ldaps(NewLdaps),
    Embedded,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewLdaps {
    servers: Vec<String>,
    base: String,
    authorities: String,
    bind_name: String,
    /// In clear. If missing, the present password stays.
    #[serde(default)]
    bind_password: Option<ClearPassword>,
    /// If missing, the present sites stay.
    #[serde(default)]
    push_sites: Option<Vec<String>>,
    /// If missing, the present kind stays.
    #[serde(default)]
    kind: Option<DirectoryKind>,
    /// If missing, the present value stays.
    #[serde(default)]
    passwords_only: Option<bool>,
    /// If missing, the present groups stay.
    #[serde(default)]
    protected_groups: Option<Vec<String>>,
    /// If one of these three is missing, the present value stays. An empty one removes it.
    user_filter: Option<String>,
    disabled_filter: Option<String>,
    client_certificate: Option<String>,
}

/// `PUT /api/v1/connections/{id}`: adds the connection, or replaces the one with this id.
pub(super) async fn put_connection(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ConnectionId>,
    AbandonProfilesHeader(abandon_profiles): AbandonProfilesHeader,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let request: NewConnection = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?;
    let new_password_ids = match &request.endpoint {
        NewEndpoint::Ldaps(NewLdaps { bind_password: Some(_), .. }) => BTreeSet::from([id]),
        NewEndpoint::Ldaps(_) | NewEndpoint::Embedded => BTreeSet::new(),
    };
    let mut connection = DomainConnection {
        id,
        alias: request.alias,
        profile_attribute: String::new(),
        former_profile_attribute: match request.former_profile_attribute {
            Some(former) => Some(former).filter(|former| !former.is_empty()),
            None => current.connection(id).and_then(|connection| connection.former_profile_attribute.clone()),
        },
        endpoint: match request.endpoint {
            NewEndpoint::Ldaps(ldaps) => {
                DirectoryEndpoint::Ldaps(build_ldaps_settings(&ports, current, id, ldaps)?)
            }
            NewEndpoint::Embedded => DirectoryEndpoint::Embedded,
        },
    };
    connection.profile_attribute =
        request.profile_attribute.unwrap_or_else(|| connection.kind().default_profile_attribute().to_owned());
    let change = ConfigChange::PutConnection(Box::new(connection));
    let edit = ConfigEdit {
        abandon_profiles,
        ..ConfigEdit::new(base, change, PasswordOrigin::Submitted(new_password_ids))
    };
    submit_edit(&ports, caller.actor, edit, "", mode).await
}

/// A service account, in clear.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewAccount {
    bind_name: String,
    bind_password: ClearPassword,
}

/// `PUT /api/v1/connections/{id}/account`: changes the service account of a connection, after a domain controller has accepted it.
pub(super) async fn put_account(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ConnectionId>,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let NewAccount { bind_name, bind_password } = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?;
    let not_found = || ApiError::new(ErrorCode::NotFound, "there is no such connection");
    let mut connection = current.connection(id).ok_or_else(not_found)?.clone();
    let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint else {
        return Err(ApiError::bad_input("path", "this connection has no service account"));
    };
    ldaps.bind_name = bind_name;
    ldaps.bind_password = seal_password(&ports, id, &bind_password)?;
    let change = ConfigChange::PutConnection(Box::new(connection.clone()));
    // Validate first, so that an invalid name is not tried at the domain controller.
    current.with_change(change.clone()).map_err(ApiError::invalid_config)?;
    if mode == SaveMode::Tested {
        ports.directories.test_connection(&connection).await?;
    }
    let new_password_ids = BTreeSet::from([id]);
    let edit = ConfigEdit::new(base, change, PasswordOrigin::Submitted(new_password_ids));
    submit_edit(&ports, caller.actor, edit, "", mode).await
}

/// A configuration of another realm, with its service accounts' passwords.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PortableConfig {
    config: RealmConfig,
    passwords: BTreeMap<ConnectionId, ClearPassword>,
    #[serde(default)]
    dry_run: bool,
}

/// `PUT /api/v1/config/portable`: replaces the configuration of this realm. The passwords are sealed for this realm first.
pub(super) async fn import_portable_config(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let PortableConfig { mut config, passwords, dry_run } = body.secret_json()?;
    for connection in &mut config.connections {
        if let (DirectoryEndpoint::Ldaps(ldaps), Some(password)) =
            (&mut connection.endpoint, passwords.get(&connection.id))
        {
            ldaps.bind_password = seal_password(&ports, connection.id, password)?;
        }
    }
    let (current, defaults) = super::config::read_defaults(&ports).await?;
    let written = body.secret_json::<Value>()?.get_mut("config").map(Value::take).unwrap_or_default();
    // A sealed file cannot be edited, so an identity provider that demands nothing gets only the usual warning.
    drop(defaults.map(|defaults| defaults.complete_config(&mut config, &written, &current)));
    let warnings = portable::adopt_secrets(&ports, &mut config.general, &current.general)?;
    let change = ConfigChange::Replace(Box::new(config));
    let origin = PasswordOrigin::Submitted(passwords.into_keys().collect());
    let edit = ConfigEdit { warnings, ..ConfigEdit::new(base, change, origin) };
    submit_edit(&ports, caller.actor, edit, "", mode.unless_dry_run(dry_run)).await
}

fn seal_password(ports: &Ports, id: ConnectionId, plaintext: &ClearPassword) -> Result<Sealed, ApiError> {
    let ClearPassword(password) = plaintext;
    Ok(ports.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), password.expose().as_bytes())?)
}

fn update_optional<T: Clone + FromStr<Err: Display>>(
    field: &str,
    input: Option<&str>,
    stored: Option<&T>,
) -> Result<Option<T>, ApiError> {
    match input {
        None => Ok(stored.cloned()),
        Some("") => Ok(None),
        Some(text) => {
            text.parse::<T>().map(Some).map_err(|error| ApiError::bad_input(field, error.to_string()))
        }
    }
}

fn build_ldaps_settings(
    ports: &Ports,
    current: &RealmConfig,
    id: ConnectionId,
    request: NewLdaps,
) -> Result<LdapsSettings, ApiError> {
    let stored = current.connection(id).and_then(DomainConnection::ldaps);
    let bind_password = match request.bind_password {
        Some(password) => seal_password(ports, id, &password)?,
        None => stored.map(|stored| stored.bind_password.clone()).ok_or_else(|| {
            ApiError::invalid_config(vec![ConfigProblem {
                field: "endpoint.ldaps.bind_password".to_owned(),
                message: "the connection has no password yet; send it unencrypted".to_owned(),
            }])
        })?,
    };
    let NewLdaps {
        servers,
        base,
        authorities,
        bind_name,
        push_sites,
        kind,
        passwords_only,
        protected_groups,
        ..
    } = request;
    // The body contains a secret, so error messages must not quote it.
    let base = DistinguishedName::parse(&base)
        .map_err(|_| ApiError::bad_input("endpoint.ldaps.base", INVALID_BASE_MESSAGE))?;
    let site = |name: &String| {
        let problem = |error| {
            ApiError::bad_input("endpoint.ldaps.push_sites", format!("not the name of an AD site: {error}"))
        };
        AdSite::parse(name).map_err(problem)
    };
    let push_sites = match push_sites {
        Some(sites) => sites.iter().map(site).collect::<Result<_, _>>()?,
        None => stored.map(|stored| stored.push_sites.clone()).unwrap_or_default(),
    };
    let kind = kind.or(stored.map(|stored| stored.kind)).unwrap_or_default();
    let passwords_only = passwords_only.or(stored.map(|stored| stored.passwords_only)).unwrap_or_default();
    let parse_group = |name: &String| {
        DistinguishedName::parse(name)
            .map_err(|_| ApiError::bad_input("endpoint.ldaps.protected_groups", "use the DN of each group"))
    };
    let protected_groups = match protected_groups {
        Some(groups) => groups.iter().map(parse_group).collect::<Result<_, _>>()?,
        None => stored.map(|stored| stored.protected_groups.clone()).unwrap_or_default(),
    };
    Ok(LdapsSettings {
        servers,
        base,
        authorities,
        bind_name,
        bind_password,
        push_sites,
        kind,
        passwords_only,
        protected_groups,
        user_filter: update_optional(
            "endpoint.ldaps.user_filter",
            request.user_filter.as_deref(),
            stored.and_then(|stored| stored.user_filter.as_ref()),
        )?,
        disabled_filter: update_optional(
            "endpoint.ldaps.disabled_filter",
            request.disabled_filter.as_deref(),
            stored.and_then(|stored| stored.disabled_filter.as_ref()),
        )?,
        client_certificate: update_optional(
            "endpoint.ldaps.client_certificate",
            request.client_certificate.as_deref(),
            stored.and_then(|stored| stored.client_certificate.as_ref()),
        )?,
    })
}
