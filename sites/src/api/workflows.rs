//! Exports workflows for another realm, and shows what an import from another realm would change. `POST /api/v1/config/changes` then
//! makes the change, like any other.

use super::Shared;
use super::auth::Caller;
use super::problem::ApiProblem;
use super::request::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use passquorum_domain::config::{
    ConfigChange, MissingQuestions, ObjectDifference, Problem, RealmConfig, differences,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{BundleError, Consistency, Fingerprint, Signer};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{PolicyId, Revision, WorkflowId};
use passquorum_sites_engine::configuration::editing::{Draft, Edit, Passwords};
use passquorum_sites_engine::configuration::{bundles, saving, scripts};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

fn find(config: &RealmConfig, id: PolicyId) -> Result<&ManagementPolicy, ApiProblem> {
    config.policy(id).ok_or_else(|| ApiProblem::new(ErrorCode::NotFound, "there is no such policy"))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Export {
    policy: PolicyId,
    workflows: BTreeSet<WorkflowId>,
}

/// `POST /api/v1/workflows/export`.
pub(super) async fn export(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<Response, ApiProblem> {
    let Export { policy, workflows } = body.json()?;
    let config = ports.current_config().await?;
    let text = bundles::export(&ports, caller.actor, find(&config, policy)?, &workflows).await?;
    Ok(([(CONTENT_TYPE, "application/toml"), (CACHE_CONTROL, "no-store")], text).into_response())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Import {
    policy: PolicyId,
    bundle: String,
    /// The fingerprint of the other realm's certificate authority, if the bundle is not from this realm.
    #[serde(default)]
    trust: Option<Fingerprint>,
}

#[derive(Serialize)]
pub(super) struct Plan {
    signer: Signer,
    /// The revision on which the change is based.
    base: Revision,
    change: ConfigChange,
    differences: Vec<ObjectDifference>,
    warnings: Vec<String>,
}

/// `POST /api/v1/workflows/plan`. It changes nothing.
pub(super) async fn plan(State(ports): State<Shared>, body: Body) -> Result<Json<Plan>, ApiProblem> {
    let Import { policy, bundle, trust } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(super::config::no_realm)?;
    let policy = find(present, policy)?;
    let bundle = ports.bundles.read(&bundle, trust)?;
    let base = present.revision;
    let policy = policy.with_workflows(bundle.contents)?;
    let change = ConfigChange::PutPolicy(Box::new(policy));
    let edit = Edit::new(base, change, Passwords::SealedHere);
    let judged = Draft::of(&ports, edit).await?.judge(&ports).await?;
    let mut warnings = Vec::from_iter(scripts::not_allowed(&ports, &judged.present, &judged.next));
    warnings.extend(saving::weaker_ways(&ports, &judged.present, &judged.next));
    Ok(Json(Plan {
        signer: bundle.signer,
        base,
        differences: differences(&judged.present, &judged.next),
        warnings,
        change: judged.change,
    }))
}

impl From<MissingQuestions> for ApiProblem {
    fn from(missing: MissingQuestions) -> Self {
        Self::invalid_config(vec![Problem { field: "bundle".to_owned(), message: missing.to_string() }])
    }
}

impl From<BundleError> for ApiProblem {
    fn from(error: BundleError) -> Self {
        match error {
            BundleError::NotSigned(_) => Self::new(ErrorCode::Internal, error.to_string()),
            BundleError::Stranger(_) => Self::bad_input("trust", error.to_string()),
            BundleError::Unsigned | BundleError::Changed | BundleError::Unreadable(_) => {
                Self::bad_input("bundle", error.to_string())
            }
        }
    }
}
