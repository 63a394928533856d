//! Records the start and end of drills on the running realm in the audit.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{RawBody, commit_with_detail};
use axum::Extension;
use axum::extract::State;
use http::StatusCode;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::drill::DrillName;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, tag = "event", rename_all = "kebab-case")]
enum DrillRequest {
    #[serde(rename = "begun")]
    Started {
        drill: DrillName,
    },
    Ended {
        drill: DrillName,
        ok: bool,
    },
}

/// `POST /api/v1/drills`, with `{"event": "begun", "drill": "kill-leader"}` or
/// `{"event": "ended", "drill": "kill-leader", "ok": true}`.
pub(super) async fn record_drill(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let event = match body.json()? {
        DrillRequest::Started { drill } => AuditEvent::DrillBegun { drill },
        DrillRequest::Ended { drill, ok } => AuditEvent::DrillEnded { drill, ok },
    };
    tracing::info!(actor = ?caller.actor, ?event, "record a drill");
    commit_with_detail(&ports, caller.actor, Action::Record { event, subject: None }, None).await?;
    Ok(StatusCode::NO_CONTENT)
}
