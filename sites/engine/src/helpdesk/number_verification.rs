//! Verifies a caller by a number that they enter on the Self-Service site.
//!
//! Invariant: an impostor may have passed the number on to the user, so the operator neither sees nor chooses a secret afterwards.

use super::call_status::{CallStatus, ONLY_IN_BROWSER, derive_binding};
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, OneTimeSecrets, TaskReport};
use super::passcode::{self, PasscodeOptions};
use super::person_status::{PersonRegistration, PersonStatus};
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::calls::{self, CALL_ENDED, CallTerms};
use crate::offline::CHALLENGE_FIELD;
use crate::visitor::FormData;
use passquorum_domain::authentication::call::{CallGrant, CallRequest, CallStep};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::command::{Action, GrantStep};
use passquorum_domain::types::error_code::ErrorCode;

impl PersonStatus {
    /// Whether the operator may ask for a number now. A caller who has closed their browser needs a second one.
    pub fn offers_number(&self) -> bool {
        let is_needed = match self.call {
            CallStatus::Unavailable => false,
            CallStatus::Available | CallStatus::Waiting { .. } => !self.caller.allows_tasks(),
            CallStatus::Confirmed { .. } => true,
        };
        let may_have_method = self.ability.is_registered
            || !self.credentials.is_empty()
            || self.registration != PersonRegistration::NotRegistered;
        is_needed
            && may_have_method
            && !self.is_locked_everywhere
            && !self.is_locked_by_objection()
            && !self.call_tasks().is_empty()
    }

    /// The number to read out, until the caller has confirmed.
    pub fn call_number(&self) -> Option<&str> {
        if let CallStatus::Waiting { number } = &self.call { Some(number) } else { None }
    }

    pub fn is_verified_by_number(&self) -> bool {
        matches!(self.call, CallStatus::Confirmed { .. })
    }

    /// What a confirmation would allow, alone or within a workflow.
    fn call_tasks(&self) -> Vec<HelpdeskTask> {
        let is_allowed = |task: &HelpdeskTask| {
            let workflows = self.policy.helpdesk.workflows.iter().map(|workflow| Some(workflow.id));
            workflows.chain([None]).any(|workflow_id| self.check_allowed(*task, workflow_id).is_ok())
        };
        HelpdeskTask::workflow_tasks().filter(is_allowed).collect()
    }
}

pub(super) async fn begin(context: &OperatorContext, form: &FormData, user: PersonStatus) -> HelpdeskOutcome {
    if !user.offers_number() {
        return Err(AppError::bad_input(MessageKey("caller-method-not-offered")));
    }
    let ports = &context.app.ports;
    let terms = CallTerms {
        number: calls::generate_number(ports),
        operator_name: context.staff.display_name.clone(),
        tasks: user.call_tasks(),
        audit_note: context.audit_note(&user),
    };
    let request = CallRequest {
        operator: context.staff.subject,
        binding: derive_binding(context, user.subject, user.policy.id)?,
        secret: calls::hash_number(ports, user.subject, &terms.number)?,
        terms: calls::seal(ports, user.subject, &terms)?,
    };
    let step = GrantStep::Call(CallStep::Open(Box::new(request)));
    let detail = Some(ports.seal_detail(&terms.audit_note)?);
    ports.commit_with_detail(context.staff.actor(), step.into_action(user.basis.clone()), detail).await?;
    Ok((context.resolve_user(form).await?, TaskReport::default()))
}

/// Refuses a password or a challenge from the operator, who would otherwise believe that it was used.
pub(super) fn check_no_secret(form: &FormData) -> Result<(), AppError> {
    if ["new", CHALLENGE_FIELD].iter().any(|field| form.text(field).is_some_and(|input| !input.is_empty())) {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(ONLY_IN_BROWSER));
    }
    Ok(())
}

pub(super) async fn allow_password(submission: &TaskSubmission<'_>) -> Result<Message, AppError> {
    commit_grant(submission, CallGrant::Password).await?;
    Ok(MessageKey("call-granted").into())
}

pub(super) async fn assign_passcode(
    submission: &TaskSubmission<'_>,
    options: PasscodeOptions,
) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let mut secrets = OneTimeSecrets::default();
    let assigned = passcode::assign(submission, options, &mut secrets).await?;
    let passcode =
        secrets.passcode.ok_or_else(|| AppError::internal("no passcode for the caller's browser"))?;
    let sealed = calls::seal(&context.app.ports, user.subject, &passcode.text.as_str())?;
    commit_grant(submission, CallGrant::Passcode(sealed)).await?;
    Ok(MessageKey("call-granted-passcode").with("validity", assigned))
}

async fn commit_grant(submission: &TaskSubmission<'_>, grant: CallGrant) -> Result<(), AppError> {
    let CallStatus::Confirmed { run: Some(run), .. } = submission.user.call else {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(CALL_ENDED));
    };
    let TaskSubmission { context, user, .. } = submission;
    let ports = &context.app.ports;
    // A passcode has the cause in its own record.
    let detail = if grant == CallGrant::Password {
        submission.seal_with_cause(false)?
    } else {
        ports.seal_detail(&context.audit_note(user))?
    };
    let action = Action::Call(user.subject, CallStep::Grant { run, grant });
    ports.commit_with_detail(context.staff.actor(), action, Some(detail)).await.map(drop)
}
