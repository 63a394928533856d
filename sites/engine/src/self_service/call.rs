//! A caller enters the operator's number, confirms the call after a method, and gets what the operator grants.
//!
//! Invariant: an unknown name, a user without a call and a wrong number take the same commands and get the same error.

use super::outcome::EndPage;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::calls::{self, CallTerms};
use crate::methods::passcodes;
use crate::ports::Ports;
use crate::run::{self, ConsentPurpose, NextStep, RunContext, RunOutcome, RunProgress, StepResult};
use crate::visitor::FormData;
use crate::visitor::origin::VisitorOrigin;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepField, StepForm};
use passquorum_domain::authentication::call::{CallGrant, CallStep};
use passquorum_domain::authentication::grant::GrantKind;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, GrantStep};
use passquorum_domain::types::error_code::ErrorCode;
use zeroize::Zeroizing;

const CONFIRM_BUTTON: &str = "confirm-call";
const DECLINE_BUTTON: &str = "decline-call";
const POLL_SECONDS: u8 = 5;

/// Binds the user's call to a run that has just begun.
pub(super) async fn enter_number(
    ports: &Ports,
    origin: VisitorOrigin,
    progress: RunProgress,
    number: &str,
    texts: &Texts,
) -> Result<RunProgress, AppError> {
    let subject = progress.subject.hash();
    let run = progress.session_id(ports)?;
    let secret = calls::hash_number(ports, subject, number)?;
    let step = CallStep::Enter { secret, run };
    let detail = ports.seal_detail(&AuditNote::visit(&progress.login_name, origin))?;
    ports.commit_with_detail(Actor::Anonymous, Action::Call(subject, step), Some(detail)).await?;
    let state = ports.current_state().await?;
    if state.call(subject, ports.now()).is_none_or(|call| call.run != Some(run)) {
        return Err(AppError::new(ErrorCode::WrongCredentials).with_message(MessageKey("call-wrong")));
    }
    Ok(RunProgress { number: Some(secret), ..progress }
        .for_consent(ConsentPurpose::Call, texts.text("call-title")))
}

pub(super) async fn show(context: &RunContext<'_>) -> Result<StepForm, AppError> {
    let ports = &context.app.ports;
    let call = context.require_call().await?;
    let texts = context.texts();
    let mut page = StepForm::new("ConfirmCall", texts.text("call-title"), &texts);
    if call.run != Some(context.progress.session_id(ports)?) {
        return Ok(page
            .with_text(texts.text("call-elsewhere").into())
            .with_buttons([StepButton::new(DECLINE_BUTTON, texts.text("call-decline"))]));
    }
    if !call.is_confirmed {
        let terms: CallTerms = calls::open(ports, context.subject(), &call.request.terms)?;
        let items = terms.tasks.iter().map(|task| texts.text(text::task_label(*task).0)).collect();
        let lead = texts.format(&MessageKey("call-allows").with("operator", terms.operator_name));
        return Ok(page
            .with_text(Paragraph { items, ..lead.into() })
            .with_text(texts.text("call-lead").into())
            .with_buttons([
                StepButton::new(CONFIRM_BUTTON, texts.text("call-confirm")),
                StepButton::new(DECLINE_BUTTON, texts.text("call-decline")),
            ]));
    }
    let Some(CallGrant::Passcode(sealed)) = &call.grant else {
        let wait = StepField::new("wait", texts.text("call-wait"), InputKind::Wait { seconds: POLL_SECONDS });
        return Ok(page.with_fields([wait]));
    };
    let passcode = Zeroizing::new(calls::open::<String>(ports, context.subject(), sealed)?);
    let state = ports.request_state().await?;
    if let Some(from) = state.passcode(context.subject(), ports.now()).and_then(|stored| stored.valid_from) {
        page.text.push(
            texts.format(&MessageKey("passcode-starts").with("from", passcodes::round_up_start(from))).into(),
        );
    }
    // Nothing follows in this run. The page links to the task that takes the code.
    page.buttons.clear();
    Ok(page.with_fields([
        StepField::displayed_secret("passcode", texts.text("passcode"), InputKind::Shown, &passcode),
        StepField::new(StepForm::NEEDS_PASSCODE, texts.text("call-passcode"), InputKind::Note),
    ]))
}

/// The last page of a run that ended at the consent.
pub(super) fn describe_decline(texts: &Texts, page: &mut EndPage) {
    page.title = texts.text("call-decline");
    page.text = vec![texts.text("call-declined")];
}

pub(super) async fn submit(context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
    let ports = &context.app.ports;
    let subject = context.subject();
    let call = context.require_call().await?;
    let run = context.progress.session_id(ports)?;
    let terms: CallTerms = calls::open(ports, subject, &call.request.terms)?;
    let detail = Some(ports.seal_detail(&format!("{}: number, from {}", terms.audit_note, context.origin))?);
    if form.text(DECLINE_BUTTON).is_some() {
        ports
            .commit_with_detail(
                Actor::User(subject),
                Action::Call(subject, CallStep::Decline { run: call.run.unwrap_or(run) }),
                detail,
            )
            .await?;
        return Ok(StepResult { next: NextStep::End(RunOutcome::Needless), ..StepResult::passed() });
    }
    if call.run != Some(run) {
        return Err(AppError::new(ErrorCode::SessionExpired).with_message(calls::CALL_ENDED));
    }
    if call.grant == Some(CallGrant::Password) {
        return Ok(StepResult::passed());
    }
    if form.text(CONFIRM_BUTTON).is_some() && !call.is_confirmed {
        let valid_for =
            context.policy()?.helpdesk.verification.ok_or_else(run::task_changed_error)?.valid_for;
        // Reports count a verification for its operator, in whichever way it was made.
        let operator = Actor::Helpdesk(call.request.operator);
        let state = ports.request_state().await?;
        let mut basis = state.basis_of(GrantKind::Call, subject);
        basis.user.methods = context.methods();
        let action = GrantStep::Call(CallStep::Confirm { run, valid_for }).into_action(basis);
        ports.commit_with_detail(operator, action, detail).await?;
    }
    Ok(StepResult::stay(context.progress.activity_state.clone()))
}
