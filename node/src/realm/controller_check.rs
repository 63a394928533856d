//! Routes of the local socket that try a connection's controllers and role groups, for `doctor --check` and
//! `connection set`. Only the node can do this, because only it can decrypt the access account's password.

use axum::extract::{Path, State};
use axum::routing::post;
use axum::{Json, Router};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, DirectoryError, DirectoryProvider};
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
pub(crate) fn router(directories: Arc<dyn DirectoryProvider>) -> Router {
    Router::new()
        .route(&format!("{ROUTE_PATH}/{{id}}"), post(check_controllers))
        .route(&format!("{ROUTE_PATH}/{{id}}/roles"), post(check_roles))
        .with_state(directories)
}

async fn check_controllers(
    State(directories): State<Arc<dyn DirectoryProvider>>,
    Path(id): Path<ConnectionId>,
) -> Json<Vec<ControllerProbe>> {
    Json(match directories.open(id).await {
        Ok(directory) => directory.check_controllers().await.into_iter().map(to_probe).collect(),
        Err(error) => vec![ControllerProbe { reply: failure_result(&error), controller: error.dc }],
    })
}

async fn check_roles(
    State(directories): State<Arc<dyn DirectoryProvider>>,
    Path(id): Path<ConnectionId>,
    Json(groups): Json<Vec<DistinguishedName>>,
) -> Json<Vec<String>> {
    Json(match directories.open(id).await {
        Ok(directory) => unproven_roles::list_notices(&*directory, &groups).await,
        Err(error) => vec![error.to_string()],
    })
}

fn to_probe(ControllerCheck { dc, outcome }: ControllerCheck) -> ControllerProbe {
    let reply = match outcome {
        CheckOutcome::Healthy => ControllerProbeResult::Serves,
        CheckOutcome::Failed(error) => failure_result(&error),
        CheckOutcome::Skipped => ControllerProbeResult::Skipped,
    };
    ControllerProbe { controller: dc, reply }
}

fn failure_result(error: &DirectoryError) -> ControllerProbeResult {
    ControllerProbeResult::Fails { why: error.reason.to_string(), remedy: error.reason.remedy().to_owned() }
}
