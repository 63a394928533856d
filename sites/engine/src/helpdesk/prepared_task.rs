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
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::{LinkOptions, RECIPIENT_FIELD, VALID_FROM_FIELD};
use crate::locale::{Message, MessageKey};
use crate::visitor::FormData;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::CredentialId;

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
    RemoveMethod(Vec<CredentialId>),
    /// Removes all that the user has objected to.
    RemoveDisputed,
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
            HelpdeskTask::RemoveMethod if form.text("credential") == Some("disputed") => Self::RemoveDisputed,
            HelpdeskTask::RemoveMethod => {
                Self::RemoveMethod(remove_method::parse_credential_ids(form, user)?)
            }
            HelpdeskTask::SendFirstPasswordLink => {
                return Ok(link::parse_options(form, user, problems).map(Self::SendLink));
            }
        }))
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
            Self::RemoveDisputed => remove_method::remove_disputed(submission).await,
            Self::RemoveMethod(ids) => remove_method::remove(submission, &ids).await,
            Self::SendLink(options) => link::send(submission, options).await,
        }
    }
}

/// Does a single task, outside a workflow.
pub async fn run_task(context: &OperatorContext, form: &FormData, task: HelpdeskTask) -> HelpdeskOutcome {
    let user = context.authorize_task(form, task, None).await?;
    let mut problems = FieldErrors::default();
    let Some(prepared) = PreparedTask::from_form(task, context, form, &user, &mut problems).await? else {
        let code =
            if task == HelpdeskTask::ResetPassword { ErrorCode::PasswordPolicy } else { ErrorCode::BadInput };
        let entered = [RECIPIENT_FIELD, VALID_FROM_FIELD]
            .map(|field| (field, form.text(field).unwrap_or("").to_owned()))
            .into();
        return Ok((user, TaskReport { entered, ..TaskReport::rejected(code, problems) }));
    };
    let mut secrets = OneTimeSecrets::default();
    let submission = TaskSubmission { context, user: &user, form_id: form.text("once").unwrap_or("") };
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
