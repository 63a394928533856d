//! Another operator or an administrator lists the requests for approval, and decides one.

use crate::approvals::{self, ApprovalDecision, ApprovalDetails, PendingApproval};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::grants;
use crate::ports::Ports;
use crate::staff::sign_in;
use crate::users::contact;
use crate::users::roles::may_help;
use crate::visitor::FormData;
use crate::visitor::session::StaffSession;
use futures::future::join_all;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ApprovalId;
use std::time::Duration;
use tokio::time::timeout;

/// How long a page waits for the directory to count requests.
const COUNT_TIMEOUT: Duration = Duration::from_secs(1);

/// How many requests this member of staff could decide if they served every policy, as a full administrator does.
pub fn count_all(ports: &Ports, staff: &StaffSession) -> usize {
    let state = ports.consensus.local_state();
    let open = approvals::open_requests(&state, ports.now());
    open.into_iter().filter(|approval| state.approver_kind(approval, &staff.actor()).is_some()).count()
}

/// How many requests an operator may decide. It asks the directory only while some wait, and counts all if that fails.
pub async fn count_for_operator(ports: &Ports, staff: &StaffSession) -> usize {
    let all = count_all(ports, staff);
    if all == 0 {
        return 0;
    }
    match timeout(COUNT_TIMEOUT, Box::pin(list(ports, staff))).await {
        Ok(Ok(pending)) => pending.len(),
        _ => all,
    }
}

/// The requests that this member of staff may decide. The route has checked an administrator's role.
pub async fn list(ports: &Ports, staff: &StaffSession) -> Result<Vec<PendingApproval>, AppError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let mut pending = Vec::new();
    let Some(member) = sign_in::find_session_member(ports, config, staff).await? else { return Ok(pending) };
    let is_realm_operator = staff.site == Site::Helpdesk && member.is_in(&config.helpdesk).await?;
    for approval in approvals::open_requests(&state, ports.now()) {
        let Some(kind) = state.approver_kind(approval, &staff.actor()) else { continue };
        let Some(policy) = state.approval_policy(approval, kind) else { continue };
        if staff.site == Site::Admin || may_help(&member, is_realm_operator, policy).await? {
            pending.push(PendingApproval::new(
                ports,
                approval,
                ApprovalDetails::open(ports, approval)?,
                &state,
            ));
        }
    }
    Ok(pending)
}

/// The same for a page, with the details for calling each user back.
pub async fn list_with_contacts(
    ports: &Ports,
    staff: &StaffSession,
) -> Result<Vec<PendingApproval>, AppError> {
    let mut pending = list(ports, staff).await?;
    // All at once, so that the timeouts of a slow directory do not add up.
    let reads: Vec<_> = pending.iter().map(|approval| contact::describe(ports, &approval.user)).collect();
    let contacts = join_all(reads).await;
    for (approval, lines) in pending.iter_mut().zip(contacts) {
        approval.contact = lines;
    }
    Ok(pending)
}

pub(super) async fn decide(
    ports: &Ports,
    staff: &StaffSession,
    id: ApprovalId,
    decision: ApprovalDecision,
) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    if state
        .approvals(ports.now())
        .any(|approval| approval.request.id == id && approval.request.operator == staff.subject)
    {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("approval-own")));
    }
    let pending = list(ports, staff).await?;
    let approval = pending.iter().find(|approval| approval.id == id).ok_or_else(approvals::not_open)?;
    let approver = grants::staff_sponsor(ports, &state, staff, Some(approval.policy))?;
    approval.decide(ports, staff.actor(), &staff.display_name, approver, decision).await
}

/// Decides by the form of a page.
pub async fn submit(
    ports: &Ports,
    staff: &StaffSession,
    form: &FormData,
) -> Result<ApprovalDecision, AppError> {
    let decision = match form.text("decision") {
        Some("approve") => ApprovalDecision::Approve,
        Some("deny") => ApprovalDecision::Deny,
        _ => return Err(AppError::bad_input(MessageKey("form-not-whole"))),
    };
    let id = form.text("id").and_then(|id| id.parse().ok()).ok_or_else(approvals::not_open)?;
    decide(ports, staff, id, decision).await?;
    Ok(decision)
}
