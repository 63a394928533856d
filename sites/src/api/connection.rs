//! Changes domain connections. The access account's password comes in clear; this node seals it before it proposes the change, and no
//! answer contains it.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::config::{change_config, no_realm};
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
use passquorum_domain::email::{SmtpLogin, SmtpServer};
use passquorum_domain::ports::Consistency;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::service_secrets;
use passquorum_sites_engine::ports::Ports;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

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
}

/// `PUT /api/v1/connections/{id}`: adds the connection, or replaces the one with this id.
pub(super) async fn put(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ConnectionId>,
    AbandonProfilesHeader(abandon): AbandonProfilesHeader,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let new: NewConnection = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(no_realm)?;
    let entered = match &new.endpoint {
        NewEndpoint::Ldaps(NewLdaps { bind_password: Some(_), .. }) => BTreeSet::from([id]),
        NewEndpoint::Ldaps(_) | NewEndpoint::Embedded => BTreeSet::new(),
    };
    let mut connection = DomainConnection {
        id,
        alias: new.alias,
        profile_attribute: String::new(),
        former_profile_attribute: match new.former_profile_attribute {
            Some(former) => Some(former).filter(|former| !former.is_empty()),
            None => present.connection(id).and_then(|connection| connection.former_profile_attribute.clone()),
        },
        endpoint: match new.endpoint {
            NewEndpoint::Ldaps(ldaps) => DirectoryEndpoint::Ldaps(seal(&ports, present, id, ldaps)?),
            NewEndpoint::Embedded => DirectoryEndpoint::Embedded,
        },
    };
    connection.profile_attribute =
        new.profile_attribute.unwrap_or_else(|| connection.kind().profile_attribute().to_owned());
    let change = ConfigChange::PutConnection(Box::new(connection));
    let edit = ConfigEdit { abandon, ..ConfigEdit::new(base, change, PasswordOrigin::Submitted(entered)) };
    change_config(&ports, caller.actor, edit).await
}

/// An access account, in clear.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewAccount {
    bind_name: String,
    bind_password: ClearPassword,
}

/// `PUT /api/v1/connections/{id}/account`: changes the access account of a connection, after a domain controller has accepted it.
pub(super) async fn put_account(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ConnectionId>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let NewAccount { bind_name, bind_password } = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(no_realm)?;
    let absent = || ApiError::new(ErrorCode::NotFound, "there is no such connection");
    let mut connection = present.connection(id).ok_or_else(absent)?.clone();
    let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint else {
        return Err(ApiError::bad_input("path", "this connection has no access account"));
    };
    ldaps.bind_name = bind_name;
    ldaps.bind_password = seal_password(&ports, id, &bind_password)?;
    let change = ConfigChange::PutConnection(Box::new(connection.clone()));
    // Validate first, so that an invalid name is not tried at the domain controller.
    present.with(change.clone()).map_err(ApiError::invalid_config)?;
    ports.directories.try_out(&connection).await?;
    let entered = BTreeSet::from([id]);
    change_config(&ports, caller.actor, ConfigEdit::new(base, change, PasswordOrigin::Submitted(entered)))
        .await
}

/// A configuration of another realm, with its access accounts' passwords.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PortableConfig {
    config: RealmConfig,
    passwords: BTreeMap<ConnectionId, ClearPassword>,
}

/// `PUT /api/v1/config/portable`: replaces the configuration of this realm. The passwords are sealed for this realm first.
pub(super) async fn put_portable(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let PortableConfig { mut config, passwords } = body.secret_json()?;
    for connection in &mut config.connections {
        if let (DirectoryEndpoint::Ldaps(ldaps), Some(password)) =
            (&mut connection.endpoint, passwords.get(&connection.id))
        {
            ldaps.bind_password = seal_password(&ports, connection.id, password)?;
        }
    }
    // The file lacks the secrets of mail servers, webhooks and factors. Those that this realm does not have must be entered again.
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().map(|present| &present.general);
    config.general.webhooks.retain_mut(|webhook| {
        let kept = present.map(|present| present.webhooks.as_slice()).unwrap_or_default();
        webhook.adopt_secrets(kept)
    });
    let stored = present.map(|present| present.factors.clone()).unwrap_or_default();
    service_secrets::adopt(&ports, &mut config.general.factors, &stored)?;
    service_secrets::adopt_tokens(&ports, &mut config.general.passwords.connected_systems, present)?;
    // A database holds the history of one realm, so this realm keeps its own.
    config.general.history.database = present.and_then(|present| present.history.database.clone());
    let kept = present.and_then(|present| present.mail.as_ref());
    for server in config.general.mail.iter_mut().flat_map(|mail| &mut mail.servers) {
        let host = &server.host;
        server.login = server.login.take().and_then(|SmtpLogin { user, oauth, .. }| {
            let kept = SmtpServer::kept_password(&kept?.servers, host, &user, oauth.as_ref())?;
            Some(SmtpLogin { user, password: kept.clone(), oauth })
        });
    }
    let change = ConfigChange::Replace(Box::new(config));
    let entered = passwords.into_keys().collect();
    change_config(&ports, caller.actor, ConfigEdit::new(base, change, PasswordOrigin::Submitted(entered)))
        .await
}

fn seal_password(ports: &Ports, id: ConnectionId, clear: &ClearPassword) -> Result<Sealed, ApiError> {
    let ClearPassword(password) = clear;
    Ok(ports.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), password.expose().as_bytes())?)
}

fn seal(
    ports: &Ports,
    present: &RealmConfig,
    id: ConnectionId,
    new: NewLdaps,
) -> Result<LdapsSettings, ApiError> {
    let kept = present.connection(id).and_then(DomainConnection::ldaps);
    let bind_password = match new.bind_password {
        Some(password) => seal_password(ports, id, &password)?,
        None => kept.map(|kept| kept.bind_password.clone()).ok_or_else(|| {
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
    } = new;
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
        None => kept.map(|kept| kept.push_sites.clone()).unwrap_or_default(),
    };
    let kind = kind.or(kept.map(|kept| kept.kind)).unwrap_or_default();
    let passwords_only = passwords_only.or(kept.map(|kept| kept.passwords_only)).unwrap_or_default();
    let parse_group = |name: &String| {
        DistinguishedName::parse(name)
            .map_err(|_| ApiError::bad_input("endpoint.ldaps.protected_groups", "use the DN of each group"))
    };
    let protected_groups = match protected_groups {
        Some(groups) => groups.iter().map(parse_group).collect::<Result<_, _>>()?,
        None => kept.map(|kept| kept.protected_groups.clone()).unwrap_or_default(),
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
    })
}
