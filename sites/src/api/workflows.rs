//! Exports workflows for another realm, and shows what an import from another realm would change. `POST /api/v1/config/changes` then
//! makes the change, like any other.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use passquorum_domain::config::written::write_change;
use passquorum_domain::config::{ConfigChange, ConfigProblem, MissingQuestionsError, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{BundleError, CaFingerprint, Consistency};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_sites_engine::configuration::bundles::{self, ImportPlanResponse};
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, PasswordOrigin};
use serde::Deserialize;
use std::collections::BTreeSet;

fn find_policy(config: &RealmConfig, id: PolicyId) -> Result<&ManagementPolicy, ApiError> {
    config.policy(id).ok_or_else(|| ApiError::new(ErrorCode::NotFound, "there is no such policy"))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExportWorkflowsRequest {
    policy: PolicyId,
    workflows: BTreeSet<WorkflowId>,
}

/// `POST /api/v1/workflows/export`.
pub(super) async fn export_workflows(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let ExportWorkflowsRequest { policy, workflows } = body.json()?;
    let config = ports.current_config().await?;
    let text = bundles::export(&ports, caller.actor, find_policy(&config, policy)?, &workflows).await?;
    Ok(([(CONTENT_TYPE, "application/toml"), (CACHE_CONTROL, "no-store")], text).into_response())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportWorkflowsRequest {
    policy: PolicyId,
    bundle: String,
    /// The fingerprint of the other realm's CA, if the bundle is not from this realm.
    #[serde(default)]
    trust: Option<CaFingerprint>,
}

/// `POST /api/v1/workflows/plan`. It changes nothing.
pub(super) async fn plan_import(
    State(ports): State<ApiState>,
    body: RawBody,
) -> Result<Json<ImportPlanResponse>, ApiError> {
    let ImportWorkflowsRequest { policy, bundle, trust } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(super::config::no_realm)?;
    let policy = find_policy(current, policy)?;
    let bundle = ports.bundles.verify(&bundle, trust)?;
    let base = current.revision;
    let policy = policy.with_workflows(bundle.contents)?;
    let change = ConfigChange::PutPolicy(Box::new(policy));
    let edit = ConfigEdit::new(base, change, PasswordOrigin::SealedHere);
    let validated = DraftEdit::prepare(&ports, edit).await?.validate(&ports).await?;
    let plan = validated.plan(&ports).await;
    Ok(Json(ImportPlanResponse {
        signer: bundle.signer,
        base,
        differences: plan.differences,
        warnings: plan.warnings,
        change: write_change(&validated.change),
    }))
}

impl From<MissingQuestionsError> for ApiError {
    fn from(error: MissingQuestionsError) -> Self {
        Self::invalid_config(vec![ConfigProblem { field: "bundle".to_owned(), message: error.to_string() }])
    }
}

impl From<BundleError> for ApiError {
    fn from(error: BundleError) -> Self {
        match error {
            BundleError::SigningFailed(_) => Self::new(ErrorCode::Internal, error.to_string()),
            BundleError::UntrustedSigner(_) => Self::bad_input("trust", error.to_string()),
            BundleError::Unsigned
            | BundleError::BadSignature
            | BundleError::StolenSigner(_)
            | BundleError::Unreadable(_) => Self::bad_input("bundle", error.to_string()),
        }
    }
}
