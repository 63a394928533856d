//! Routes of the local socket that try a connection's controllers and role groups, for `doctor --check` and
//! `connection set`. Only the node can do this, because only it can decrypt the access account's password.

use super::directories::RealmDirectories;
use axum::extract::{Path, State};
use axum::routing::{get, post};
use axum::{Json, Router};
use http::StatusCode;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::DirectoryProvider as _;
use passquorum_domain::ports::directory_probe::{DirectoryProbe, password_expiry_notice};
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::health_report::ExpiryKind;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::configuration::unproven_roles;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The path of the route, without the connection's id.
pub(crate) const ROUTE_PATH: &str = "/local/controller-check";

/// What the node found at one domain controller.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct ControllerProbe {
    pub(crate) controller: String,
    pub(crate) reply: ControllerProbeResult,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ControllerProbeResult {
    /// It is reachable and accepts the access account.
    Serves,
    Fails {
        why: String,
        remedy: String,
    },
    /// Another one refused the account, or no time was left.
    #[serde(rename = "not-asked")]
    Skipped,
}

/// The routes have no guard: merge them into the router of the local socket only.
pub(crate) fn router(directories: Arc<RealmDirectories>) -> Router {
    Router::new()
        .route(&format!("{ROUTE_PATH}/{{id}}"), post(check_controllers))
        .route(&format!("{ROUTE_PATH}/{{id}}/roles"), post(check_roles))
        .route(&format!("{ROUTE_PATH}/{{id}}/password-expiry"), get(password_expiry))
        .with_state(directories)
}

async fn check_controllers(
    State(directories): State<Arc<RealmDirectories>>,
    Path(id): Path<ConnectionId>,
) -> Result<Json<Vec<ControllerProbe>>, StatusCode> {
    let connection = directories.saved_connection(id).ok_or(StatusCode::NOT_FOUND)?;
    let alias = &connection.alias;
    let pause = directories.pauses.of(&connection);
    let mut probe = match pause.cause() {
        Some(_) => DirectoryProbe::default(),
        None => directories.probe(&connection, true).await,
    };
    let mut failures: Vec<_> = probe.failures.iter().map(|failure| failure.to_finding(alias)).collect();
    failures.extend(pause.skipped_refusals(&probe));
    if let Some(refusal) = pause.cause() {
        failures.retain(|finding| finding.code != refusal.code);
        failures.push(refusal);
    }
    let failed: Vec<_> = failures.iter().map(|finding| to_failed_probe(alias, finding)).collect();
    probe.skipped.retain(|dc| failed.iter().all(|failure| failure.controller != *dc));
    let serving = probe
        .serving
        .into_iter()
        .map(|controller| ControllerProbe { controller, reply: ControllerProbeResult::Serves });
    let skipped = probe
        .skipped
        .into_iter()
        .map(|controller| ControllerProbe { controller, reply: ControllerProbeResult::Skipped });
    Ok(Json(serving.chain(failed).chain(skipped).collect()))
}

/// Answers from the last probe, without a bind.
async fn password_expiry(
    State(directories): State<Arc<RealmDirectories>>,
    Path(id): Path<ConnectionId>,
) -> Json<Option<Finding>> {
    let expiries = directories.consensus.board().own().expiries;
    Json(directories.saved_connection(id).and_then(|connection| {
        let mut passwords = expiries.iter().filter(|expiry| expiry.kind == ExpiryKind::AccessPassword);
        let expiry = passwords.find(|expiry| expiry.subject == connection.alias)?;
        Some(password_expiry_notice(&connection.alias, expiry.at))
    }))
}

async fn check_roles(
    State(directories): State<Arc<RealmDirectories>>,
    Path(id): Path<ConnectionId>,
    Json(groups): Json<Vec<DistinguishedName>>,
) -> Json<Vec<String>> {
    Json(match directories.open(id).await {
        Ok(directory) => unproven_roles::list_notices(&*directory, &groups).await,
        Err(error) => vec![error.to_string()],
    })
}

/// Takes the finding's sentence apart, since another node's refusal arrives only in that form.
fn to_failed_probe(alias: &str, finding: &Finding) -> ControllerProbe {
    let text = finding.what.trim_end_matches('.');
    let text = text.strip_prefix(&format!("{alias}: ")).unwrap_or(text);
    let (controller, reason) = text.split_once(": ").unwrap_or(("the directory", text));
    let why = match finding.diagnostic.as_str() {
        "" => reason.to_owned(),
        diagnostic => format!("{reason} ({diagnostic})"),
    };
    let reply = ControllerProbeResult::Fails { why, remedy: finding.remedy.clone() };
    ControllerProbe { controller: controller.to_owned(), reply }
}
