//! Workflows that move between realms. The audit records an export before it is signed.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::ObjectDifference;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::BundleSigner;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{Revision, WorkflowId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What an import would change.
#[derive(Serialize, Deserialize)]
pub struct ImportPlanResponse {
    pub signer: BundleSigner,
    /// The revision on which the change is based.
    pub base: Revision,
    /// As `POST /api/v1/config/changes` takes it.
    pub change: serde_json::Value,
    pub differences: Vec<ObjectDifference>,
    pub warnings: Vec<String>,
}

/// Signs these workflows of a policy for another realm.
pub async fn export(
    ports: &Ports,
    actor: Actor,
    policy: &ManagementPolicy,
    workflow_ids: &BTreeSet<WorkflowId>,
) -> Result<String, AppError> {
    let bundle = policy.export_workflows(workflow_ids);
    if bundle.workflows.len() < workflow_ids.len() {
        return Err(AppError::new(ErrorCode::NotFound).with_cause("the policy has no such workflow"));
    }
    if bundle.workflows.is_empty() {
        return Err(AppError::bad_input("Choose at least one workflow."));
    }
    let names: Vec<_> = bundle.workflows.iter().map(|workflow| workflow.name.as_str()).collect();
    let note = format!("Workflows of {}: {}", policy.name, names.join(", "));
    ports.record_audit(actor, AuditEvent::WorkflowsExported(policy.id), None, &note).await?;
    ports.bundles.sign(&bundle).map_err(AppError::internal)
}
