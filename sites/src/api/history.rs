//! Past revisions of the configuration: their authors, changes and contents, and the return to one. Only callers who may change the
//! configuration get the list, since its notes contain personal names.

use super::Shared;
use super::auth::Caller;
use super::config::{Comment, change_saying, no_realm, shown_to, tagged};
use super::problem::ApiProblem;
use super::request::{Abandon, Body, PathPart};
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use axum::response::Response;
use axum::{Extension, Json};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::config_history::MOST_REVISIONS;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{Edit, EditSource, Passwords};
use passquorum_sites_engine::configuration::history::{self, Irrecoverable, RevisionSummary};
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RevisionWindow {
    #[serde(default)]
    after: Option<Revision>,
}

#[derive(Serialize)]
pub(super) struct RevisionsJson {
    revisions: Vec<RevisionSummary>,
    /// The present revision.
    current: Revision,
}

/// `GET /api/v1/config/revisions?after=N`: the latest first.
pub(super) async fn list(
    State(ports): State<Shared>,
    window: Result<Query<RevisionWindow>, QueryRejection>,
) -> Result<Json<RevisionsJson>, ApiProblem> {
    let Query(RevisionWindow { after }) =
        window.map_err(|_| ApiProblem::bad_input("query", "use after=REVISION or nothing"))?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?.revision;
    let revisions = history::entries(&ports, &state, after, MOST_REVISIONS);
    Ok(Json(RevisionsJson { revisions, current }))
}

/// `GET /api/v1/config/revisions/{id}`: the configuration at that revision.
pub(super) async fn show(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    PathPart(revision): PathPart<u64>,
) -> Result<Response, ApiProblem> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let revision = Revision(revision);
    let config = match state.config() {
        Some(config) if config.revision == revision => config,
        _ => &history::kept(&state, revision)?.config,
    };
    Ok(tagged(revision, Json(shown_to(&caller, &state, config))))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RollbackRequest {
    base: Revision,
    revision: Revision,
    #[serde(default)]
    comment: Option<Comment>,
}

/// `POST /api/v1/config/rollback`: creates a new revision with the contents of an old one.
pub(super) async fn roll_back(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    Abandon(abandon): Abandon,
    body: Body,
) -> Result<Response, ApiProblem> {
    let RollbackRequest { base, revision, comment } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let change = history::way_back(&ports, &state, revision)?;
    let edit =
        Edit { abandon, source: EditSource::Revision, ..Edit::new(base, change, Passwords::SealedHere) };
    let comment = Comment::text(&comment);
    let separator = if comment.is_empty() { "" } else { "; " };
    let note = format!("{comment}{separator}rolled back to revision {revision}");
    change_saying(&ports, caller.actor, edit, &note).await
}

impl From<Irrecoverable> for ApiProblem {
    fn from(error: Irrecoverable) -> Self {
        let detail = error.to_string();
        match error {
            Irrecoverable::NotKept { .. } => Self::new(ErrorCode::NotFound, detail),
            Irrecoverable::Unreadable { problems, .. } => Self { detail, ..Self::invalid_config(problems) },
        }
    }
}
