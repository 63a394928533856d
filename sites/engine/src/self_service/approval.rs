//! A manager who has passed a method decides the oldest request for approval that waits for them.

use super::outcome::EndPage;
use crate::approvals::{self, ApprovalDecision, ApprovalDetails, PendingApproval};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods::grants;
use crate::run::{NextStep, RunContext, RunOutcome, RunProgress, StepCompletion, StepResult};
use crate::users;
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, StepButton, StepField, StepForm};
use passquorum_domain::authentication::grant::SponsorRole;

use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::error_code::ErrorCode;

/// Binds a decision to the request that the page showed.
const REQUEST_FIELD: &str = "request";
const APPROVE_BUTTON: &str = "approve";
const DENY_BUTTON: &str = "deny";
const WEAK_METHOD: MessageKey = MessageKey("approval-weak-method");

pub(super) async fn show(context: &RunContext<'_>) -> Result<StepForm, AppError> {
    let pending = list(context).await?;
    let texts = context.texts();
    let page = StepForm::new("DecideApproval", texts.text("approvals"), &texts);
    let Some(approval) = pending.first() else {
        let check = StepButton::new("", texts.text("approval-check"));
        return Ok(page.with_text(texts.text("approval-none").into()).with_buttons([check]));
    };
    let request = StepField {
        value: approval.id.to_string(),
        ..StepField::new(REQUEST_FIELD, String::new(), InputKind::Fixed)
    };
    let page = StepForm { text: approval.paragraphs(&texts), ..page }.with_fields([request]);
    let deny = StepButton::new(DENY_BUTTON, texts.text("approval-deny"));
    Ok(if context.has_established_methods(&*context.app.ports.request_state().await?).await? {
        page.with_buttons([StepButton::new(APPROVE_BUTTON, texts.text("approval-approve")), deny])
    } else {
        page.with_text(texts.text(WEAK_METHOD.0).into()).with_buttons([deny])
    })
}

pub(super) async fn submit(context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
    let decision = match (form.text(APPROVE_BUTTON), form.text(DENY_BUTTON)) {
        (Some("on"), None) => ApprovalDecision::Approve,
        (None, Some("on")) => ApprovalDecision::Deny,
        (None, None) => return Ok(StepResult::stay(context.progress.activity_state.clone())),
        _ => return Err(AppError::bad_input(MessageKey("form-not-whole"))),
    };
    let id = form.text(REQUEST_FIELD).and_then(|id| id.parse().ok());
    let pending = list(context).await?;
    let approval = pending.iter().find(|approval| Some(approval.id) == id).ok_or_else(approvals::not_open)?;
    let name = context.audit_note();
    let state = context.app.ports.request_state().await?;
    if decision == ApprovalDecision::Approve && !context.has_established_methods(&state).await? {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(WEAK_METHOD));
    }
    let password_set = context.read_account().await?.password_set;
    let manager =
        grants::new_sponsor(&state, context.subject(), context.methods(), password_set, SponsorRole::Manager);
    approval.decide(&context.app.ports, Actor::User(context.subject()), &name, manager, decision).await?;
    let completion = match decision {
        ApprovalDecision::Approve => StepCompletion::Passed,
        ApprovalDecision::Deny => StepCompletion::Unchanged,
    };
    Ok(StepResult { next: NextStep::Advance(completion), ..StepResult::passed() })
}

/// Makes the last page name the decision. A denial has ended the run as one that changed nothing.
pub(super) fn describe_decision(progress: &RunProgress, texts: &Texts, page: &mut EndPage) {
    let is_granted = progress.outcome == Some(RunOutcome::Done);
    page.title = texts.text("done-title-custom");
    page.has_warning = !is_granted;
    page.text = vec![if is_granted { texts.text("approval-granted") } else { texts.text("approval-denied") }];
}

/// The requests about users whose manager this user still is.
async fn list(context: &RunContext<'_>) -> Result<Vec<PendingApproval>, AppError> {
    let ports = &context.app.ports;
    let state = ports.request_state().await?;
    let actor = Actor::User(context.subject());
    let mut waiting = approvals::open_requests(&state, ports.now());
    waiting.retain(|approval| state.approver_kind(approval, &actor).is_some());
    let mut pending = Vec::new();
    for approval in waiting {
        let details = ApprovalDetails::open(ports, approval)?;
        let Some(manager) = grants::find_manager(ports, &details.user).await? else { continue };
        if users::subject(ports, &manager.user)? == context.subject() {
            pending.push(PendingApproval::new(ports, approval, details, &state));
        }
    }
    Ok(pending)
}
