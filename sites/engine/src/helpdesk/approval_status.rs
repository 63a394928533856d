//! An operator's own request for approval, as the user's page and the API show it.

use super::operator::OperatorContext;
use crate::approvals::ApprovalDetails;
use crate::error::AppError;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::approval::ApprovalStatus;
use passquorum_domain::types::ids::{ApprovalId, KeyedHash, PolicyId};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;

#[derive(Clone, Serialize)]
pub struct OwnApproval {
    pub id: ApprovalId,
    state: OwnApprovalState,
    /// Those that are not used yet.
    pub(super) tasks: Vec<HelpdeskTask>,
    pub until: Timestamp,
    /// The name of the manager who can decide.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manager: Option<String>,
    /// The names of some members of staff who can decide.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub staff: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum OwnApprovalState {
    Pending,
    Approved,
    Denied,
}

impl OwnApproval {
    pub(super) fn find(
        context: &OperatorContext,
        realm: &RealmState,
        subject: KeyedHash,
        policy: PolicyId,
    ) -> Result<Option<Self>, AppError> {
        let ports = &context.app.ports;
        let found = realm.approvals(ports.now()).find(|approval| {
            let request = &approval.request;
            request.subject == subject
                && request.policy == policy
                && request.operator == context.staff.subject
        });
        let Some(approval) = found else { return Ok(None) };
        let tasks: Vec<_> = approval.unused_tasks().collect();
        let state = match approval.status {
            ApprovalStatus::Pending => OwnApprovalState::Pending,
            ApprovalStatus::Denied => OwnApprovalState::Denied,
            ApprovalStatus::Granted(kind)
                if tasks.is_empty() || realm.approval_policy(approval, kind).is_none() =>
            {
                return Ok(None);
            }
            ApprovalStatus::Granted(_) => OwnApprovalState::Approved,
        };
        let ApprovalDetails { manager, staff, .. } = ApprovalDetails::open(ports, approval)?;
        Ok(Some(Self { id: approval.request.id, state, tasks, until: approval.until, manager, staff }))
    }

    pub fn is_pending(&self) -> bool {
        self.state == OwnApprovalState::Pending
    }

    pub fn is_approved(&self) -> bool {
        self.state == OwnApprovalState::Approved
    }
}

/// Whether this operator's request still waits. A page asks often, so this reads no directory.
pub async fn is_waiting(context: &OperatorContext, id: &str) -> Result<bool, AppError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    Ok(state.approvals(ports.now()).any(|approval| {
        id.parse() == Ok(approval.request.id)
            && approval.request.operator == context.staff.subject
            && approval.status == ApprovalStatus::Pending
    }))
}
