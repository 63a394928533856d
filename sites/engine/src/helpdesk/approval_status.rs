//! An operator's own request for approval, or that of another operator, as the user's page and the API show it.

use super::operator::OperatorContext;
use crate::approvals::{self, ApprovalDetails, ApprovalTerms};
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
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
    /// Each of them in words.
    #[serde(skip)]
    pub acts: Vec<(HelpdeskTask, Message)>,
    #[serde(rename = "details")]
    pub(super) terms: ApprovalTerms,
    /// The operator whose request it has replaced.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaced: Option<String>,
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
        let ApprovalDetails { manager, staff, terms, replaced, .. } = ApprovalDetails::open(ports, approval)?;
        let acts = tasks.iter().map(|task| (*task, terms.describe(*task, ports, realm, subject))).collect();
        let replaced = replaced.map(|(_, name)| name);
        Ok(Some(Self {
            id: approval.request.id,
            state,
            tasks,
            acts,
            terms,
            replaced,
            until: approval.until,
            manager,
            staff,
        }))
    }

    pub fn is_pending(&self) -> bool {
        self.state == OwnApprovalState::Pending
    }

    pub fn is_approved(&self) -> bool {
        self.state == OwnApprovalState::Approved
    }
}

/// The open request of another operator. A user has at most one request, so a new one replaces it.
#[derive(Clone, Serialize)]
pub struct OtherRequest {
    #[serde(skip)]
    pub(super) requester: KeyedHash,
    pub(super) operator: String,
    has_replaced_yours: bool,
}

impl OtherRequest {
    pub(super) fn find(
        context: &OperatorContext,
        realm: &RealmState,
        subject: KeyedHash,
    ) -> Result<Option<Self>, AppError> {
        let (ports, own) = (&context.app.ports, context.staff.subject);
        let found = approvals::open_requests(realm, ports.now()).into_iter().find(|approval| {
            let is_open =
                approval.status != ApprovalStatus::Denied && approval.unused_tasks().next().is_some();
            is_open && approval.request.subject == subject && approval.request.operator != own
        });
        let Some(approval) = found else { return Ok(None) };
        let ApprovalDetails { operator, replaced, .. } = ApprovalDetails::open(ports, approval)?;
        let has_replaced_yours = replaced.is_some_and(|(earlier, _)| earlier == own);
        Ok(Some(Self { requester: approval.request.operator, operator, has_replaced_yours }))
    }

    pub fn warning(&self) -> Message {
        let key = if self.has_replaced_yours {
            MessageKey("approval-replaced")
        } else {
            MessageKey("approval-other")
        };
        key.with("operator", &self.operator)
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
