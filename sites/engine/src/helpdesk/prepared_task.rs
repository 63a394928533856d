//! One helpdesk task in two parts: the first reads all input from the form, the second does the task. So a workflow starts no task while
//! its form has errors.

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
    AssignPasscode(PasscodeOptions),
    EnforceUpdate,
    ResetPassword(Box<PreparedReset>),
    ForceChange,
    UnlockAccount,
    EnableAccount,
    RemoveMethod(Option<CredentialId>),
    SendLink(LinkOptions),
}

impl PreparedTask {
    /// Reads the input of a task from the form. Returns none if the form has errors.
    pub async fn read(
        task: HelpdeskTask,
        context: &OperatorContext,
        form: &FormData,
        user: &PersonStatus,
        problems: &mut FieldErrors,
    ) -> Result<Option<Self>, AppError> {
        Ok(Some(match task {
            HelpdeskTask::UnlockProfile => Self::UnlockProfile,
            HelpdeskTask::AssignPasscode => Self::AssignPasscode(PasscodeOptions::read(form, user)?),
            HelpdeskTask::EnforceUpdate => Self::EnforceUpdate,
            HelpdeskTask::ResetPassword => {
                let new = PreparedReset::read(context, form, user, problems).await?;
                return Ok(new.map(Box::new).map(Self::ResetPassword));
            }
            HelpdeskTask::ForceChange => Self::ForceChange,
            HelpdeskTask::UnlockAccount => Self::UnlockAccount,
            HelpdeskTask::EnableAccount => Self::EnableAccount,
            HelpdeskTask::RemoveMethod => Self::RemoveMethod(remove_method::chosen(form, user)?),
            HelpdeskTask::SendFirstPasswordLink => {
                return Ok(link::read(form, user, problems).map(Self::SendLink));
            }
        }))
    }

    /// Does the task and returns the text for the operator. Secrets for the operator go into `shown`, even if the task fails.
    pub(crate) async fn run(
        self,
        help: &TaskSubmission<'_>,
        shown: &mut OneTimeSecrets,
    ) -> Result<Message, AppError> {
        match self {
            Self::UnlockProfile => tasks::lift_lock(help).await,
            Self::AssignPasscode(wanted) => passcode::assign(help, wanted, shown).await,
            Self::EnforceUpdate => tasks::enforce_update(help).await,
            Self::ResetPassword(new) => reset::reset(help, *new, shown).await,
            Self::ForceChange => tasks::force_change(help).await,
            Self::UnlockAccount => tasks::unlock_account(help).await,
            Self::EnableAccount => tasks::enable_account(help).await,
            Self::RemoveMethod(id) => remove_method::remove(help, id).await,
            Self::SendLink(order) => link::send(help, order).await,
        }
    }
}

/// Does a single task, outside a workflow.
pub async fn act(context: &OperatorContext, form: &FormData, task: HelpdeskTask) -> HelpdeskOutcome {
    let user = context.helped(form, task, None).await?;
    let mut problems = FieldErrors::default();
    let Some(errand) = PreparedTask::read(task, context, form, &user, &mut problems).await? else {
        let code =
            if task == HelpdeskTask::ResetPassword { ErrorCode::PasswordPolicy } else { ErrorCode::BadInput };
        let entered = [RECIPIENT_FIELD, VALID_FROM_FIELD]
            .map(|field| (field, form.text(field).unwrap_or("").to_owned()))
            .into();
        return Ok((user, TaskReport { entered, ..TaskReport::wrong(code, problems) }));
    };
    let mut shown = OneTimeSecrets::default();
    let help = TaskSubmission { context, user: &user, once: form.text("once").unwrap_or("") };
    let (notice, code) = match errand.run(&help, &mut shown).await {
        Ok(notice) => (notice, None),
        // Show the password all the same: it may be in force, and nobody else knows it.
        Err(failure) if shown.password.is_some() => (failure.what(), Some(failure.code)),
        // The operator may try another password.
        Err(failure) if failure.code == ErrorCode::PasswordPolicy => {
            problems.add(if reset::is_made(form) { "" } else { "new" }, failure.what());
            return Ok((context.seen_again(form, user).await, TaskReport::wrong(failure.code, problems)));
        }
        Err(failure) => return Err(failure),
    };
    let had_passcode = user.passcode.is_some();
    let user = context.seen_again(form, user).await;
    let notice = if had_passcode && user.passcode.is_none() {
        MessageKey("passcode-ended-too").with("done", notice)
    } else {
        notice
    };
    Ok((user, TaskReport { notice: Some(notice), shown, code, ..TaskReport::default() }))
}
