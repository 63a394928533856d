//! Tasks on many profiles, and the count of users. Each line of the answer reports the progress. A client that closes the connection
//! stops the task, but changes that were made stay.

use super::ApiState;
use super::auth::ApiCaller;
use super::ndjson::stream_ndjson;
use super::problem::ApiError;
use super::request::RawBody;
use axum::Extension;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use axum::response::Response;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::source_limits::SourceLimits;
use passquorum_sites_engine::hashing::HashingPool;
use passquorum_sites_engine::profile_tasks::{
    self, AnswerHashing, ImportedProfile, ProgressListener, RemovalSelection, RewriteHandling, TaskContext,
};
use passquorum_sites_engine::user_count;
use serde::Deserialize;
use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// The body of `POST /api/v1/profiles/migrate`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MigrateProfilesRequest {
    /// The alias of the domain connection.
    domain: String,
    /// Also accept profiles that passquorum did not write last.
    #[serde(default)]
    accept_rewritten: bool,
    #[serde(default)]
    dry_run: bool,
}

/// The body of `POST /api/v1/profiles/unregister`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UnregisterRequest {
    domain: String,
    who: RemovalSelection,
    /// Also remove profiles that this realm cannot decrypt.
    #[serde(default)]
    unreadable: bool,
    #[serde(default)]
    dry_run: bool,
}

/// The body of `POST /api/v1/profiles/import`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportProfilesRequest {
    people: Vec<ImportedProfile>,
    #[serde(default)]
    replace: bool,
    #[serde(default)]
    dry_run: bool,
}

pub(super) async fn migrate_profiles(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    Extension(limits): Extension<TaskLimits>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let MigrateProfilesRequest { domain, accept_rewritten, dry_run } = body.json()?;
    let rewritten = if accept_rewritten { RewriteHandling::Accept } else { RewriteHandling::Skip };
    let connection = find_connection(&*current_config(&ports).await?, &domain)?;
    let (context, permit) = limits.try_start_task(ports, caller, dry_run)?;
    Ok(stream_ndjson(|sender| async move {
        let _permit = permit;
        profile_tasks::migrate(&context, &connection, rewritten, ProgressListener::new(sender)).await
    }))
}

pub(super) async fn unregister_users(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    Extension(limits): Extension<TaskLimits>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let UnregisterRequest { domain, who: selection, unreadable, dry_run } = body.json()?;
    let connection = find_connection(&*current_config(&ports).await?, &domain)?;
    let (context, permit) = limits.try_start_task(ports, caller, dry_run)?;
    Ok(stream_ndjson(|sender| async move {
        let _permit = permit;
        profile_tasks::unregister(
            &context,
            &connection,
            &selection,
            unreadable,
            ProgressListener::new(sender),
        )
        .await
    }))
}

pub(super) async fn import_profiles(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    Extension(limits): Extension<TaskLimits>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let ImportProfilesRequest { people, replace, dry_run } = body.secret_json()?;
    let config = current_config(&ports).await?;
    let (context, permit) = limits.try_start_task(ports, caller, dry_run)?;
    Ok(stream_ndjson(|sender| async move {
        let _permit = permit;
        profile_tasks::import(
            &context,
            &limits.hashing,
            &config,
            people,
            replace,
            ProgressListener::new(sender),
        )
        .await
    }))
}

async fn current_config(ports: &ApiState) -> Result<Arc<RealmConfig>, ApiError> {
    Ok(ports.current_config().await?)
}

fn find_connection(config: &RealmConfig, alias: &str) -> Result<DomainConnection, ApiError> {
    let not_found = || {
        ApiError::new(ErrorCode::NotFound, format!("no domain connection with users has the alias {alias}"))
    };
    passquorum_text::find_by_name(config.user_connections(), |connection| &connection.alias, alias)
        .cloned()
        .ok_or_else(not_found)
}

/// The shared limits of these tasks on a node.
#[derive(Clone)]
pub(super) struct TaskLimits {
    hashing: AnswerHashing,
    permits: Arc<Semaphore>,
    sources: SourceLimits,
}

impl TaskLimits {
    /// How many tasks a node runs at the same time.
    const MAX_CONCURRENT_TASKS: usize = 2;

    pub(super) fn new(sources: &SourceLimits) -> Self {
        let settings = sources.settings();
        Self {
            hashing: AnswerHashing { hasher: HashingPool::new(settings.hashing), cost: settings.answer_cost },
            permits: Arc::new(Semaphore::new(Self::MAX_CONCURRENT_TASKS)),
            sources: sources.clone(),
        }
    }

    /// Reserves a place for a task. Fails if all are taken.
    fn try_start_task(
        &self,
        ports: ApiState,
        caller: ApiCaller,
        dry_run: bool,
    ) -> Result<(TaskContext, OwnedSemaphorePermit), ApiError> {
        let permit = Arc::clone(&self.permits).try_acquire_owned().map_err(|_| {
            let detail = format!("{} such tasks run on this node already", Self::MAX_CONCURRENT_TASKS);
            ApiError::new(ErrorCode::Busy, detail)
        })?;
        Ok((TaskContext { ports, actor: caller.actor, dry_run }, permit))
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct UserCountParams {
    /// Whether to name the users who still have to register or update their profile.
    #[serde(default)]
    names: bool,
}

/// `GET /api/v1/users/count?names=true`: how many users each policy serves, and how many of them have registered.
pub(super) async fn count_users(
    State(ports): State<ApiState>,
    Extension(limits): Extension<TaskLimits>,
    query: Result<Query<UserCountParams>, QueryRejection>,
) -> Result<Response, ApiError> {
    let Query(UserCountParams { names }) =
        query.map_err(|_| ApiError::bad_input("query", "use names=true or nothing"))?;
    let config = current_config(&ports).await?;
    let permit = limits.sources.reserve_user_count()?;
    Ok(stream_ndjson(|sender| async move {
        let _permit = permit;
        user_count::count_users(&ports, &config, names, &sender).await
    }))
}
