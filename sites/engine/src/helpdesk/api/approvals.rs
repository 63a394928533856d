//! A second operator lists and decides requests for approval through a program.

use super::{open_session, to_refusal};
use crate::app::App;
use crate::approvals::{ApprovalDecision, PendingApproval};
use crate::helpdesk::approval_review;
use crate::self_service::refusal::ApiRefusal;
use crate::visitor::Visitor;
use passquorum_domain::types::ids::ApprovalId;
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ApprovalsRequest {
    session: String,
    #[serde(default)]
    decide: Option<DecisionJson>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DecisionJson {
    id: ApprovalId,
    decision: ApprovalDecision,
}

#[derive(Serialize)]
pub struct ApprovalsResponse {
    requests: Vec<RequestJson>,
}

#[derive(Serialize)]
struct RequestJson {
    #[serde(flatten)]
    request: PendingApproval,
    actions: Vec<String>,
}

/// Decides the named request, if any, and lists those that still wait.
pub async fn review_approvals(
    app: &App,
    visitor: &Visitor,
    request: ApprovalsRequest,
) -> Result<ApprovalsResponse, ApiRefusal> {
    let context = open_session(app, visitor, &request.session, None).await?;
    let refuse = |error| to_refusal(&context, &error);
    if let Some(DecisionJson { id, decision }) = request.decide {
        approval_review::decide(&app.ports, &context.staff, id, decision).await.map_err(refuse)?;
    }
    let pending = approval_review::list(&app.ports, &context.staff).await.map_err(refuse)?;
    let to_json = |request: PendingApproval| RequestJson {
        actions: request.acts.iter().map(|act| context.texts.format(act)).collect(),
        request,
    };
    Ok(ApprovalsResponse { requests: pending.into_iter().map(to_json).collect() })
}
