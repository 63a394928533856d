//! `/api/v1/methods/…`: the credentials of one user, and the reports of users who lack a method. Names are in bodies,
//! so that they do not get into logs of URLs.

use super::ApiState;
use super::auth::ApiCaller;
use super::ndjson::stream_ndjson;
use super::problem::ApiError;
use super::request::RawBody;
use axum::extract::{RawQuery, State};
use axum::response::Response;
use axum::{Extension, Json};
use passquorum_domain::directory::LoginName;
use passquorum_domain::types::ids::CredentialId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::audit::note;
use passquorum_sites_engine::profile_tasks::{self, MethodsReportKind};
use passquorum_sites_engine::user_methods::{self, CredentialSelection, UserMethods, UserPasscode};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ListMethodsRequest {
    name: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RemoveMethodsRequest {
    name: String,
    #[serde(default)]
    id: Option<CredentialId>,
    #[serde(default)]
    all: bool,
}

pub(super) async fn list_methods(
    State(ports): State<ApiState>,
    body: RawBody,
) -> Result<Json<UserMethods>, ApiError> {
    let ListMethodsRequest { name } = body.json()?;
    Ok(Json(user_methods::list(&ports, &parse_login_name(&name)?).await?))
}

pub(super) async fn remove_methods(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<UserMethods>, ApiError> {
    let RemoveMethodsRequest { name, id, all } = body.json()?;
    let selection = match (id, all) {
        (Some(id), false) => CredentialSelection::One(id),
        (None, true) => CredentialSelection::All,
        _ => return Err(ApiError::bad_input("id", "give either the id of a method or \"all\": true")),
    };
    Ok(Json(user_methods::remove(&ports, &caller.actor, &parse_login_name(&name)?, selection).await?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PasscodeRequest {
    name: String,
    #[serde(default)]
    hours: Option<u64>,
    ticket: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WithdrawPasscodeRequest {
    name: String,
    ticket: Option<String>,
}

pub(super) async fn assign_passcode(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<UserPasscode>, ApiError> {
    let PasscodeRequest { name, hours, ticket } = body.json()?;
    let ticket = parse_ticket(ticket.as_deref())?;
    let ttl =
        user_methods::passcode_lifetime(hours).map_err(|reason| ApiError::bad_input("hours", reason))?;
    Ok(Json(
        user_methods::assign_passcode(
            &ports,
            &caller.actor,
            &parse_login_name(&name)?,
            ttl,
            ticket.as_deref(),
        )
        .await?,
    ))
}

pub(super) async fn withdraw_passcode(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<UserMethods>, ApiError> {
    let WithdrawPasscodeRequest { name, ticket } = body.json()?;
    let ticket = parse_ticket(ticket.as_deref())?;
    Ok(Json(
        user_methods::withdraw_passcode(&ports, &caller.actor, &parse_login_name(&name)?, ticket.as_deref())
            .await?,
    ))
}

pub(super) async fn clear_objection(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<UserMethods>, ApiError> {
    let ListMethodsRequest { name } = body.json()?;
    Ok(Json(user_methods::clear_objection(&ports, &caller.actor, &parse_login_name(&name)?).await?))
}

pub(super) async fn report_methods(
    State(ports): State<ApiState>,
    Extension(app): Extension<App>,
    RawQuery(query): RawQuery,
) -> Result<Response, ApiError> {
    let kind =
        match query.as_deref().unwrap_or_default().split('&').find_map(|pair| pair.strip_prefix("users=")) {
            None | Some("questions-only") => MethodsReportKind::QuestionsOnly,
            Some("no-recovery-codes") => MethodsReportKind::NoRecoveryCodes,
            Some(_) => return Err(ApiError::bad_input("users", "use questions-only or no-recovery-codes")),
        };
    let config = ports.current_config().await?;
    let permit = app.sources.reserve_user_count()?;
    Ok(stream_ndjson(|sender| async move {
        let _permit = permit;
        profile_tasks::report_methods(&ports, &config, kind, &sender).await
    }))
}

pub(super) fn parse_login_name(name: &str) -> Result<LoginName, ApiError> {
    LoginName::parse(name.trim()).map_err(|error| ApiError::bad_input("name", error.to_string()))
}

pub(super) fn parse_ticket(input: Option<&str>) -> Result<Option<String>, ApiError> {
    note::parse_ticket(input).map_err(|reason| ApiError::bad_input("ticket", reason))
}
