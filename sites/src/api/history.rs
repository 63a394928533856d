//! Past revisions of the configuration: their authors, changes and contents, and the return to one. Only callers who may change the
//! configuration get the list, since its notes contain personal names.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::{ChangeComment, SaveMode, no_realm, redact_for, submit_edit, with_etag};
use super::problem::ApiError;
use super::request::{AbandonProfilesHeader, PathParam, RawBody};
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use axum::response::Response;
use axum::{Extension, Json};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::config_history::MAX_REVISIONS;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, EditSource, PasswordOrigin};
use passquorum_sites_engine::configuration::history::{self, RestoreRevisionError, RevisionsResponse};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RevisionListQuery {
    #[serde(default)]
    after: Option<Revision>,
}

/// `GET /api/v1/config/revisions?after=N`: the latest first.
pub(super) async fn list_revisions(
    State(ports): State<ApiState>,
    query: Result<Query<RevisionListQuery>, QueryRejection>,
) -> Result<Json<RevisionsResponse>, ApiError> {
    let Query(RevisionListQuery { after }) =
        query.map_err(|_| ApiError::bad_input("query", "use after=REVISION or nothing"))?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?.revision;
    let revisions = history::list_revisions(&ports, &state, after, MAX_REVISIONS);
    Ok(Json(RevisionsResponse { revisions, current }))
}

/// `GET /api/v1/config/revisions/{id}`: the configuration at that revision.
pub(super) async fn get_revision(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(revision): PathParam<u64>,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let revision = Revision(revision);
    let config = match state.config() {
        Some(config) if config.revision == revision => config,
        _ => &history::find_revision(&state, revision)?.config,
    };
    Ok(with_etag(revision, Json(redact_for(&caller, config))))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RollbackRequest {
    base: Revision,
    revision: Revision,
    #[serde(default)]
    comment: Option<ChangeComment>,
    #[serde(default)]
    dry_run: bool,
}

/// `POST /api/v1/config/rollback`: creates a new revision with the contents of an old one.
pub(super) async fn roll_back(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    AbandonProfilesHeader(abandon_profiles): AbandonProfilesHeader,
    mode: SaveMode,
    body: RawBody,
) -> Result<Response, ApiError> {
    let RollbackRequest { base, revision, comment, dry_run } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let change = history::change_to_restore(&ports, &state, revision)?;
    let edit = ConfigEdit {
        abandon_profiles,
        source: EditSource::Revision,
        ..ConfigEdit::new(base, change, PasswordOrigin::SealedHere)
    };
    let comment = ChangeComment::text(&comment);
    let separator = if comment.is_empty() { "" } else { "; " };
    let note = format!("{comment}{separator}rolled back to revision {revision}");
    submit_edit(&ports, caller.actor, edit, &note, mode.unless_dry_run(dry_run)).await
}

impl From<RestoreRevisionError> for ApiError {
    fn from(error: RestoreRevisionError) -> Self {
        let detail = error.to_string();
        match error {
            RestoreRevisionError::NotStored { .. } => Self::new(ErrorCode::NotFound, detail),
            RestoreRevisionError::Unreadable { problems, .. } => {
                Self { detail, ..Self::invalid_config(problems) }
            }
        }
    }
}
