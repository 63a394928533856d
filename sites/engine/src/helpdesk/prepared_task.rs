//! One helpdesk task in two parts: the first reads all input from the form, the second does the task. So a workflow starts no task while
//! its form has errors.

use super::approval_request;
use super::number_verification;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, OneTimeSecrets, TaskReport};
use super::passcode::{self, PasscodeOptions};
use super::person_status::PersonStatus;
use super::reset::{self, PreparedReset};
use super::tasks::{self, TaskSubmission};
use super::{link, remove_method};
use crate::approvals::MethodSelection;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::LinkOptions;
use crate::locale::{Message, MessageKey};
use crate::visitor::FormData;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::types::error_code::ErrorCode;

/// A task with its input.
pub enum PreparedTask {
    UnlockProfile,
    ClearObjection,
    AssignPasscode(PasscodeOptions),
    EnforceUpdate,
    ResetPassword(Box<PreparedReset>),
    /// The caller chooses the password in their own browser.
    AllowPassword,
    ForceChange,
    UnlockAccount,
    EnableAccount,
    RemoveMethod(MethodSelection),
    SendLink(LinkOptions),
}

impl PreparedTask {
    /// Reads the input of a task from the form. Returns none if the form has errors.
    pub async fn from_form(
        task: HelpdeskTask,
        context: &OperatorContext,
        form: &FormData,
        user: &PersonStatus,
        problems: &mut FieldErrors,
    ) -> Result<Option<Self>, AppError> {
        Ok(Some(match task {
            HelpdeskTask::UnlockProfile if form.text("objection") == Some("clear") => {
                if !user.has_clearable_objection() {
                    return Err(AppError::new(ErrorCode::Forbidden)
                        .with_message(MessageKey("objection-not-clearable")));
                }
                Self::ClearObjection
            }
            HelpdeskTask::UnlockProfile => Self::UnlockProfile,
            HelpdeskTask::AssignPasscode => {
                Self::AssignPasscode(PasscodeOptions::from_form(context, form, user).await?)
            }
            HelpdeskTask::EnforceUpdate => Self::EnforceUpdate,
            HelpdeskTask::ResetPassword if user.is_verified_by_number() => {
                number_verification::check_no_secret(form)?;
                Self::AllowPassword
            }
            HelpdeskTask::ResetPassword => {
                let prepared_reset = PreparedReset::from_form(context, form, user, problems).await?;
                return Ok(prepared_reset.map(Box::new).map(Self::ResetPassword));
            }
            HelpdeskTask::ForceChange => Self::ForceChange,
            HelpdeskTask::UnlockAccount => Self::UnlockAccount,
            HelpdeskTask::EnableAccount => Self::EnableAccount,
            HelpdeskTask::RemoveMethod => {
                let methods = remove_method::parse_selection(form, user);
                // A workflow names none for a user who has none.
                if methods.is_empty()
                    && !user.credentials.is_empty()
                    && form.text(remove_method::FIELD) != Some("disputed")
                {
                    return Err(AppError::bad_input(MessageKey("lost-method-choose")));
                }
                Self::RemoveMethod(methods)
            }
            HelpdeskTask::SendFirstPasswordLink => {
                return Ok(
                    link::parse_options(form, user, context.app.ports.now(), problems).map(Self::SendLink)
                );
            }
        }))
    }

    /// Fails if the operator has an approval, and it is for another act.
    pub(super) fn check_covered(
        &self,
        context: &OperatorContext,
        user: &PersonStatus,
    ) -> Result<(), AppError> {
        let Some(terms) = user.approved_terms() else { return Ok(()) };
        let may_be_vague = !context.app.ports.has_safe_defaults();
        let is_covered = match self {
            Self::SendLink(link) => match &terms.to {
                Some(to) => *to == link.address() && terms.valid_from == link.first_day,
                None => may_be_vague,
            },
            Self::RemoveMethod(methods) => {
                *methods == terms.methods || (may_be_vague && terms.methods.is_empty())
            }
            Self::ClearObjection => terms.clear_objection || may_be_vague,
            Self::UnlockProfile => !terms.clear_objection,
            _ => true,
        };
        if is_covered {
            Ok(())
        } else {
            Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("approval-not-covered")))
        }
    }

    /// Does the task and returns the text for the operator. Secrets for the operator go into `secrets`, even if the task fails.
    pub(crate) async fn execute(
        self,
        submission: &TaskSubmission<'_>,
        secrets: &mut OneTimeSecrets,
    ) -> Result<Message, AppError> {
        match self {
            Self::ClearObjection => tasks::clear_objection(submission).await,
            Self::UnlockProfile => tasks::lift_lock(submission).await,
            Self::AllowPassword => number_verification::allow_password(submission).await,
            Self::AssignPasscode(options) if submission.user.is_verified_by_number() => {
                number_verification::assign_passcode(submission, options).await
            }
            Self::AssignPasscode(options) => passcode::assign(submission, options, secrets).await,
            Self::EnforceUpdate => tasks::enforce_update(submission).await,
            Self::ResetPassword(prepared_reset) => {
                reset::reset_password(submission, *prepared_reset, secrets).await
            }
            Self::ForceChange => tasks::force_change(submission, secrets).await,
            Self::UnlockAccount => tasks::unlock_account(submission, secrets).await,
            Self::EnableAccount => tasks::enable_account(submission, secrets).await,
            Self::RemoveMethod(methods) => remove_method::remove(submission, &methods).await,
            Self::SendLink(options) => link::send(submission, options).await,
        }
    }
}

/// Does a single task, outside a workflow.
pub async fn run_task(context: &OperatorContext, form: &FormData, task: HelpdeskTask) -> HelpdeskOutcome {
    let user = context.resolve_user(form).await?;
    let submission = TaskSubmission { context, user: &user, form_id: form.text("once").unwrap_or("") };
    if let Err(refusal) = user.authorize(task, None) {
        return Err(submission.explain_refusal(refusal).await);
    }
    let mut problems = FieldErrors::default();
    let Some(prepared) = PreparedTask::from_form(task, context, form, &user, &mut problems).await? else {
        let code =
            if task == HelpdeskTask::ResetPassword { ErrorCode::PasswordPolicy } else { ErrorCode::BadInput };
        return Ok((user, TaskReport::rejected(code, problems)));
    };
    prepared.check_covered(context, &user)?;
    let mut secrets = OneTimeSecrets::default();
    let work = Box::pin(prepared.execute(&submission, &mut secrets));
    let result = approval_request::use_for(context, &user, task, work).await;
    let (notice, code) = match result {
        Ok(notice) => (notice, None),
        // Show the password all the same: it may be in force, and nobody else knows it.
        Err(error) if secrets.password.is_some() => (error.user_message(), Some(error.code)),
        // The operator may try another password.
        Err(error) if error.code == ErrorCode::PasswordPolicy => {
            problems.add(if reset::requests_generated(form) { "" } else { "new" }, error.user_message());
            return Ok((context.refresh_user(form, user).await, TaskReport::rejected(error.code, problems)));
        }
        Err(error) => return Err(submission.explain_conflict(error).await),
    };
    let had_passcode = user.passcode_until.is_some();
    let Ok(user) = context.resolve_user(form).await else {
        return Ok((user, TaskReport { notice: Some(notice), secrets, code, ..TaskReport::default() }));
    };
    let notice = if had_passcode && user.passcode_until.is_none() {
        MessageKey("passcode-ended-too").with("done", notice)
    } else {
        notice
    };
    let report = TaskReport { notice: Some(notice), secrets, code, ..TaskReport::default() }.with_obstacles(
        &user,
        task == HelpdeskTask::AssignPasscode,
        &context.texts,
    );
    Ok((user, report))
}
