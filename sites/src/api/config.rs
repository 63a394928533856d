//! The realm's configuration as JSON. Callers read it, replace it or change one part. Each write is a compare-and-set on the revision
//! that the caller saw. Secrets stay sealed, and a sealed value must come from this realm. The audit records which settings changed,
//! without their values.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{
    AbandonProfilesHeader, ForceParam, RawBody, ReadConsistency, base_revision, parse_if_match,
};
use axum::extract::rejection::QueryRejection;
use axum::extract::{FromRequestParts, Query, State};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::header::{CACHE_CONTROL, ETAG};
use http::request::Parts;
use http::{HeaderMap, HeaderValue};
use passquorum_domain::config::written::{SafeDefaults, write_config};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::ports::{ProposeError, RemovalMode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, EditError, PasswordOrigin};
use passquorum_sites_engine::configuration::plan::ConfigChangeResponse;
use passquorum_sites_engine::configuration::replacement::{self, TestedSave};
use passquorum_sites_engine::ports::Ports;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::Arc;

const REPLACEMENT_REFUSAL: &str = "nothing was changed, because the present settings work and the new ones fail their test; to save \
    them anyway, add --force, or ?force=true in the API";

/// What to do with a valid edit. A request chooses the last with `?force=true`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SaveMode {
    DryRun,
    Tested,
    Untested,
}

impl SaveMode {
    pub(super) fn unless_dry_run(self, dry_run: bool) -> Self {
        if dry_run { Self::DryRun } else { self }
    }
}

impl<S: Send + Sync> FromRequestParts<S> for SaveMode {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let ForceParam(mode) = ForceParam::from_request_parts(parts, state).await?;
        Ok(if mode == RemovalMode::Forced { Self::Untested } else { Self::Tested })
    }
}

/// `GET /api/v1/config`.
pub(super) async fn get_config(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let config = state.config().ok_or_else(no_realm)?;
    Ok(with_etag(config.revision, Json(redact_for(&caller, config))))
}

/// Hides the paths of webhooks' URLs, which may contain tokens, from callers who may not change them.
pub(super) fn redact_for(caller: &ApiCaller, config: &RealmConfig) -> Value {
    if caller.scopes.contains(&ApiScope::Config) {
        return write_config(config);
    }
    write_config(&config.without_webhook_paths())
}

/// `PUT /api/v1/config`: replaces the whole configuration. The `revision` in the body is ignored.
pub(super) async fn replace_config(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    AbandonProfilesHeader(abandon_profiles): AbandonProfilesHeader,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let mut config: RealmConfig = body.json()?;
    let written = body.json()?;
    let (current, defaults) = read_defaults(&ports).await?;
    let problems = defaults.map(|defaults| defaults.complete_config(&mut config, &written, &current));
    let change = ConfigChange::Replace(Box::new(config));
    let edit = ConfigEdit {
        abandon_profiles,
        problems: problems.unwrap_or_default(),
        ..ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new()))
    };
    submit_edit(&ports, caller.actor, edit, "", mode).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ConfigChangeRequest {
    base: Revision,
    change: ConfigChange,
    /// The reason, for the history and the audit.
    #[serde(default)]
    comment: Option<ChangeComment>,
    #[serde(default)]
    dry_run: bool,
}

/// `POST /api/v1/config/changes`: one change on top of a revision.
pub(super) async fn submit_change(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    AbandonProfilesHeader(abandon_profiles): AbandonProfilesHeader,
    mode: SaveMode,
    body: RawBody,
) -> Result<Response, ApiError> {
    let ConfigChangeRequest { base, mut change, comment, dry_run } = body.json()?;
    let written = body.json::<Value>()?.get_mut("change").map(Value::take).unwrap_or_default();
    let (current, defaults) = read_defaults(&ports).await?;
    let problems = defaults.map(|defaults| defaults.complete_change(&mut change, &written, &current));
    let edit = ConfigEdit {
        abandon_profiles,
        problems: problems.unwrap_or_default(),
        ..ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new()))
    };
    submit_edit(&ports, caller.actor, edit, ChangeComment::text(&comment), mode.unless_dry_run(dry_run)).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PatchQuery {
    #[serde(default)]
    comment: Option<ChangeComment>,
    #[serde(default)]
    dry_run: bool,
    #[serde(default)]
    force: bool,
}

/// `PATCH /api/v1/config`: changes only what a merge patch names.
pub(super) async fn patch_config(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    AbandonProfilesHeader(abandon_profiles): AbandonProfilesHeader,
    query: Result<Query<PatchQuery>, QueryRejection>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let Query(PatchQuery { comment, dry_run, force }) = query.map_err(|_| {
        ApiError::bad_input("query", "use dry_run=true, force=true, a comment of one line, or nothing")
    })?;
    let patch: Value = body.json()?;
    let (current, defaults) = read_defaults(&ports).await?;
    let base = parse_if_match(&headers)?.map_or(current.revision, Revision);
    if base != current.revision {
        return Err(EditError::Stale(current).into());
    }
    let next = current
        .with_patch(&patch, defaults)
        .map_err(|problem| ApiError::bad_input(&problem.field, problem.message))?;
    // A script that repeats its patch must not use up the history.
    let mut effective = next.clone();
    if defaults.is_some() {
        effective.turn_protections_on();
    }
    let dry_run = dry_run || effective == *current;
    let change = ConfigChange::between(&current, next);
    let edit = ConfigEdit {
        abandon_profiles,
        ..ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new()))
    };
    let mode = if force { SaveMode::Untested } else { SaveMode::Tested };
    submit_edit(&ports, caller.actor, edit, ChangeComment::text(&comment), mode.unless_dry_run(dry_run)).await
}

/// The reason for a change: one line of at most [`ChangeComment::MAX_LEN`] characters.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(super) struct ChangeComment(String);

impl ChangeComment {
    const MAX_LEN: usize = 500;

    /// The text, or an empty one if there is no comment.
    pub(super) fn text(comment: &Option<Self>) -> &str {
        comment.as_ref().map_or("", |Self(text)| text.trim())
    }
}

impl TryFrom<String> for ChangeComment {
    type Error = String;
    fn try_from(text: String) -> Result<Self, String> {
        if text.chars().count() > Self::MAX_LEN || text.chars().any(char::is_control) {
            return Err(format!("use one line of at most {} characters as the comment", Self::MAX_LEN));
        }
        Ok(Self(text))
    }
}

/// The present configuration, and what completes a whole object that is to replace a part of it.
pub(super) async fn read_defaults(
    ports: &Ports,
) -> Result<(Arc<RealmConfig>, Option<SafeDefaults>), ApiError> {
    let state = ports.current_state().await?;
    let config = Arc::clone(state.config().ok_or_else(no_realm)?);
    Ok((config, SafeDefaults::at_level(state.level(), ports.now())))
}

pub(super) async fn commit_edit(ports: &Ports, actor: Actor, edit: ConfigEdit) -> Result<Response, ApiError> {
    submit_edit(ports, actor, edit, "", SaveMode::Tested).await
}

/// Plans an edit and, unless it is a dry run, commits it with a note for the history and the audit.
pub(super) async fn submit_edit(
    ports: &Ports,
    actor: Actor,
    edit: ConfigEdit,
    note: &str,
    mode: SaveMode,
) -> Result<Response, ApiError> {
    let validated = DraftEdit::prepare(ports, edit).await?.validate(ports).await?;
    let response = match mode {
        SaveMode::DryRun => ConfigChangeResponse {
            revision: validated.current.revision,
            plan: validated.dry_run(ports).await?,
        },
        SaveMode::Tested => match replacement::test_and_save(ports, validated, actor, note).await? {
            TestedSave::Saved(response) => response,
            TestedSave::Refused(problems) => {
                return Err(ApiError {
                    detail: REPLACEMENT_REFUSAL.to_owned(),
                    ..ApiError::invalid_config(problems)
                });
            }
        },
        SaveMode::Untested => {
            let plan = validated.plan(ports).await;
            let separator = if note.is_empty() { "" } else { "; " };
            let note = format!("{note}{separator}forced without a test");
            ConfigChangeResponse { revision: validated.commit(ports, actor, &note).await?, plan }
        }
    };
    Ok(with_etag(response.revision, Json(response)))
}

impl From<EditError> for ApiError {
    fn from(error: EditError) -> Self {
        match error {
            EditError::Stale(current) => Rejection::StaleRevision { current: current.revision }.into(),
            EditError::Invalid(problems) => Self::invalid_config(problems),
            EditError::LevelTooLow { required, level } => {
                ProposeError::LevelTooLow { needs: required, level }.into()
            }
            EditError::NoRealm => no_realm(),
            EditError::Failed(error) => error.into(),
        }
    }
}

pub(super) fn no_realm() -> ApiError {
    ApiError::new(ErrorCode::NotFound, "there is no realm yet")
}

pub(super) fn with_etag(revision: Revision, body: impl IntoResponse) -> Response {
    let mut response = body.into_response();
    let headers = response.headers_mut();
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    if let Ok(tag) = HeaderValue::try_from(format!("\"{revision}\"")) {
        headers.insert(ETAG, tag);
    }
    response
}
