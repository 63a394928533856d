//! Drills on the running realm: their start and end in the audit, their reports, and the passes of a watch.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{RawBody, commit};
use super::types::{WatchEntrance, WatchResponse};
use crate::drill_report::DrillReport;
use crate::way_in;
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::drill::{DrillName, DrillStep};
use passquorum_domain::types::ids::WatchId;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::self_service::drill::sign_pass;
use serde::Deserialize;
use std::collections::BTreeSet;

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
        report: Option<Box<DrillReport>>,
        watch: Option<WatchId>,
    },
}

/// `POST /api/v1/drills`.
pub(super) async fn record_drill(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let action = match body.json()? {
        DrillRequest::Started { drill } => {
            Action::Record { event: AuditEvent::DrillBegun { drill }, subject: None }
        }
        DrillRequest::Ended { drill, ok, report: Some(report), watch } if ports.has_safe_defaults() => {
            let report = serde_json::to_vec(&report).map_err(AppError::internal)?.into();
            Action::Drill(DrillStep::End { drill, ok, report, watch })
        }
        DrillRequest::Ended { drill, ok, .. } => {
            Action::Record { event: AuditEvent::DrillEnded { drill, ok }, subject: None }
        }
    };
    commit(&ports, caller.actor, action).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// `POST /api/v1/drills/watches`. Split DNS may lead one URL to the internal nodes or to the DMZ, so each has its own pass.
pub(super) async fn begin_watch(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<WatchResponse>, ApiError> {
    let (id, state) = (WatchId(random_uuid(&*ports.entropy)), ports.current_state().await?);
    let nodes = way_in::self_service_nodes(&ports, &state);
    let sites: BTreeSet<_> = nodes.iter().map(|node| (!node.role.holds_keys(), &node.site_url)).collect();
    let mut entrances = Vec::new();
    for (number, (dmz, url)) in (0..u8::MAX).zip(sites) {
        entrances.push(WatchEntrance { url: url.clone(), dmz, pass: sign_pass(&ports, id, number)? });
    }
    let step = DrillStep::BeginWatch { id, entrances: u8::try_from(entrances.len()).unwrap_or(u8::MAX) };
    commit(&ports, caller.actor, Action::Drill(step)).await?;
    Ok(Json(WatchResponse { id, entrances }))
}
