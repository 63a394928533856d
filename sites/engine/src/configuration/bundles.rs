//! Exports workflows, for the Admin site and the API. The audit records an export before it is signed.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use std::collections::BTreeSet;

/// Signs these workflows of a policy for another realm.
pub async fn export(
    ports: &Ports,
    actor: Actor,
    policy: &ManagementPolicy,
    which: &BTreeSet<WorkflowId>,
) -> Result<String, AppError> {
    let chosen = policy.bundled(which);
    if chosen.workflows.len() < which.len() {
        return Err(AppError::new(ErrorCode::NotFound).because("the policy has no such workflow"));
    }
    if chosen.workflows.is_empty() {
        return Err(AppError::bad_input("Choose at least one workflow."));
    }
    let names: Vec<_> = chosen.workflows.iter().map(|workflow| workflow.name.as_str()).collect();
    let note = format!("Workflows of {}: {}", policy.name, names.join(", "));
    ports.record(actor, AuditEvent::WorkflowsExported(policy.id), None, &note).await?;
    ports.bundles.write(&chosen).map_err(AppError::internal)
}
