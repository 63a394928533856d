//! The tasks that need no input: unlock self-service, which only changes the log, and tasks that make one change in the directory. These
//! run under a ticket, as users' own tasks do, so each form is carried out once and its outcome is known.
//!
//! A task that surely failed may be sent again with the same form, since clients do that by themselves. A passcode is assigned under the id
//! of its form, since a ticket would cost two more log entries.

use super::intake_form;
use super::operator::OperatorContext;
use super::outcome::{OneTimeSecrets, join_sentences};
use super::person_status::PersonStatus;
use crate::audit::note::describe_methods;
use crate::error::{AppError, ConflictKind};
use crate::locale::{Message, MessageKey};
use crate::methods::suspension;
use crate::notify::{self, TaskNotification, promise};
use crate::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use crate::run::{TicketFuture, TicketedChange, TicketedOutcome, execute_with_ticket};
use crate::users::read_back;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, random_uuid};
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::state::ticket::{Ticket, TicketKind, TicketResult, TicketState};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{RequestId, TicketId};
use passquorum_domain::types::sealed::KeyPurpose;
use std::sync::Arc;

pub(super) const UNCONFIRMED: MessageKey = MessageKey("result-unconfirmed");
const NO_LOCK: MessageKey = MessageKey("no-lock");
/// The longest accepted id of a form.
const MAX_FORM_ID_LEN: usize = 64;

/// A form that an operator sent to help a user.
pub(crate) struct TaskSubmission<'a> {
    pub context: &'a OperatorContext,
    pub user: &'a PersonStatus,
    /// The id of the form, which makes a repetition harmless.
    pub form_id: &'a str,
}

/// How the log, the administrators' email and the user's email name a task.
pub(crate) struct TaskDescriptor {
    pub kind: TicketKind,
    pub task: &'static str,
    pub template: EmailTemplate,
}

/// Ends the self-service lock that wrong answers caused.
pub(crate) async fn lift_lock(submission: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    if user.any_lock_until.is_none() {
        return Ok(NO_LOCK.into());
    }
    let ports = &context.app.ports;
    let actor = context.staff.actor();
    let detail = Some(submission.seal_with_cause(true)?);
    let emails = submission.compose_emails("Helpdesk: unlock profile", EmailTemplate::LockLifted, None).await;
    match promise::commit(ports, &actor, Action::LiftLock(user.subject), detail, emails).await {
        Ok(_) => Ok(MessageKey("lock-lifted").into()),
        Err(error) if error.code == ErrorCode::NotFound => Ok(NO_LOCK.into()),
        Err(error) => Err(error),
    }
}

/// Unlocks self-service, and lets the suspended methods work again.
pub(crate) async fn clear_objection(submission: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let variant = Some(EmailParameter::ObjectionCleared);
    let emails =
        submission.compose_emails("Helpdesk: clear objection", EmailTemplate::LockLifted, variant).await;
    let (actor, note) = (context.staff.actor(), context.audit_note(user));
    suspension::clear_objection(&context.app.ports, &actor, user.subject, &note, emails).await?;
    Ok(MessageKey("objection-cleared").into())
}

/// Unlocks the account in the domain.
pub(crate) async fn unlock_account(
    submission: &TaskSubmission<'_>,
    secrets: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let descriptor = TaskDescriptor {
        kind: TicketKind::Unlock,
        task: "Helpdesk: unlock account",
        template: EmailTemplate::HelpdeskUnlocked,
    };
    let (directory, user_ref) = submission.open_directory().await?;
    submission
        .run_ticketed(descriptor, async move { directory.unlock(&user_ref).await })
        .await?
        .into_result()?;
    let was_locked = submission.user.record.status.locked;
    let expected = ExpectedState { unlocked: true, ..ExpectedState::default() };
    Ok(match submission.read_back(expected, secrets).await {
        Some(state) if state.confirms(expected) && was_locked => MessageKey("account-unlocked").into(),
        Some(state) if state.confirms(expected) => MessageKey("account-was-not-locked").into(),
        Some(state) if state.status.locked => join_sentences(
            [UNCONFIRMED, MessageKey("reset-may-unlock")].map(Message::from),
            &submission.context.texts,
        ),
        _ => UNCONFIRMED.into(),
    })
}

pub(crate) async fn enable_account(
    submission: &TaskSubmission<'_>,
    secrets: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let descriptor = TaskDescriptor {
        kind: TicketKind::Enable,
        task: "Helpdesk: enable account",
        template: EmailTemplate::HelpdeskEnabled,
    };
    let (directory, user_ref) = submission.open_directory().await?;
    submission
        .run_ticketed(descriptor, async move { directory.enable(&user_ref).await })
        .await?
        .into_result()?;
    let expected = ExpectedState { enabled: true, ..ExpectedState::default() };
    Ok(submission.confirm(expected, MessageKey("account-enabled"), secrets).await)
}

/// Makes the user change the password at the next logon.
pub(crate) async fn force_change(
    submission: &TaskSubmission<'_>,
    secrets: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let descriptor = TaskDescriptor {
        kind: TicketKind::MustChange,
        task: "Helpdesk: force password change",
        template: EmailTemplate::MustChangePassword,
    };
    let (directory, user_ref) = submission.open_directory().await?;
    match submission
        .run_ticketed(descriptor, async move { directory.set_must_change(&user_ref).await })
        .await?
    {
        TicketedOutcome::Refused(error) if error.reason == DirectoryErrorKind::NeverDemanded => {
            let user = submission.user;
            let reason = if read_back::is_in_microsoft_directory(&user.config, &user.record.user) {
                MessageKey("change-never-demanded")
            } else {
                MessageKey("change-not-enforced")
            };
            Err(AppError::from(error).with_message(reason))
        }
        TicketedOutcome::Refused(error) if error.reason == DirectoryErrorKind::CannotChange => {
            Err(AppError::from(error).with_message(MessageKey("change-not-possible")))
        }
        outcome => {
            outcome.into_result()?;
            let expected = ExpectedState { must_change: true, ..ExpectedState::default() };
            Ok(submission.confirm(expected, MessageKey("change-forced"), secrets).await)
        }
    }
}

/// Makes the user choose new security questions.
pub(crate) async fn enforce_update(submission: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let descriptor = TaskDescriptor {
        kind: TicketKind::EnforceUpdate,
        task: "Helpdesk: enforce update of profile",
        template: EmailTemplate::MustUpdateProfile,
    };
    let (directory, user_ref) = submission.open_directory().await?;
    let ports = &submission.context.app.ports;
    let stored = directory.read_profile(&user_ref).await?;
    let profile = match profile_store::open(ports, &user_ref, &stored) {
        StoredProfile::Profile(registered) if registered.has_questions() => registered.profile,
        _ => return Err(AppError::new(ErrorCode::NoProfile).with_message(MessageKey("user-not-registered"))),
    };
    let registered = RegisteredProfile { profile, requirements: RequirementsDigest::OUTDATED };
    let sealed = profile_store::seal_for(ports, &user_ref, registered, &stored)?;
    let permit = submission.context.permit()?;
    let work =
        async move { profile_store::write(&permit, &*directory, &user_ref, &stored, Some(&sealed)).await };
    submission.run_ticketed(descriptor, work).await?.into_result()?;
    Ok(MessageKey("update-enforced").into())
}

impl TaskSubmission<'_> {
    /// The user's domain and their identity in it.
    pub(crate) async fn open_directory(&self) -> Result<(Arc<dyn Directory>, UserRef), AppError> {
        let user_ref = self.user.record.user.clone();
        Ok((self.context.app.ports.directories.open(user_ref.connection).await?, user_ref))
    }

    /// Reads the account after a change, and notes in `secrets` whether it is as expected.
    pub(super) async fn read_back(
        &self,
        expected: ExpectedState,
        secrets: &mut OneTimeSecrets,
    ) -> Option<LogonState> {
        let state = read_back::read_state(&self.context.app.ports, &self.user.record.user, expected).await;
        *secrets.is_confirmed.get_or_insert(true) &= state.is_some_and(|state| state.confirms(expected));
        state
    }

    /// Returns `success` only if the directory shows the change.
    async fn confirm(
        &self,
        expected: ExpectedState,
        success: MessageKey,
        secrets: &mut OneTimeSecrets,
    ) -> Message {
        let state = self.read_back(expected, secrets).await;
        Message::from(if state.is_some_and(|state| state.confirms(expected)) { success } else { UNCONFIRMED })
    }

    /// Runs `work` under the ticket of the form.
    pub(crate) async fn run_ticketed<T: Send + 'static>(
        &self,
        descriptor: TaskDescriptor,
        work: impl Future<Output = Result<T, DirectoryError>> + Send + 'static,
    ) -> Result<TicketedOutcome<T>, AppError> {
        self.prepare_ticketed(descriptor, work)?.1.await
    }

    /// The same, not started yet, with the id of the ticket.
    pub(super) fn prepare_ticketed<T: Send + 'static>(
        &self,
        descriptor: TaskDescriptor,
        work: impl Future<Output = Result<T, DirectoryError>> + Send + 'static,
    ) -> Result<(TicketId, TicketFuture<T>), AppError> {
        let TaskDescriptor { kind, task, template } = descriptor;
        let Self { context, user, .. } = self;
        let finds_no_lock = kind == TicketKind::Unlock && !user.record.status.locked;
        let notification = TaskNotification::for_helpdesk_task(
            &user.config,
            &user.policy,
            &user.record.user,
            user.subject,
            task,
            template,
        )
        .map(|notification| {
            notification.with_methods(user.basis.user.methods.clone()).with_record(Some(user.record.clone()))
        });
        let methods = describe_methods(&user.basis.user.methods, None).filter(|_| kind == TicketKind::Reset);
        let cause = self
            .call_cause(kind == TicketKind::Unlock)
            .filter(|_| matches!(kind, TicketKind::Reset | TicketKind::Unlock));
        let methods = cause
            .map(|cause| cause.fact().to_owned())
            .into_iter()
            .chain(methods)
            .reduce(|cause, methods| format!("{cause}, {methods}"));
        let change =
            TicketedChange { methods, notification, ..self.ticketed_change(kind, context.audit_note(user))? };
        let change = if finds_no_lock { change.without_lock() } else { change };
        let ports = context.app.ports.clone();
        Ok((change.ticket, Box::pin(async move { execute_with_ticket(&ports, change, work).await })))
    }

    /// The emails about a task that changes only the log.
    pub(super) async fn compose_emails(
        &self,
        task: &str,
        template: EmailTemplate,
        variant: Option<EmailParameter>,
    ) -> PromisedEmails {
        let (ports, user) = (&self.context.app.ports, self.user);
        notify::compose_helpdesk_emails(
            ports,
            &user.policy,
            &user.record,
            &user.basis.user,
            task,
            template,
            variant,
        )
        .await
    }

    /// Commits a passcode. A repeated form does not commit it again.
    pub(crate) async fn commit_once(&self, action: Action, emails: PromisedEmails) -> Result<(), AppError> {
        let (ports, actor) = (&self.context.app.ports, self.context.staff.actor());
        let detail = Some(self.seal_with_cause(false)?);
        promise::commit_once(ports, self.request_id()?, &actor, action, detail, emails).await
    }

    /// The id of the form's command. A form without an id gets a new one each time.
    pub(crate) fn request_id(&self) -> Result<RequestId, AppError> {
        let ports = &self.context.app.ports;
        if self.form_id.is_empty() {
            return Ok(RequestId::internal(ports.now(), random_uuid(&*ports.entropy)));
        }
        Ok(RequestId::Client(self.ticket_id()?.0))
    }

    /// A change under the ticket of the form that sends no email.
    pub(crate) fn ticketed_change(&self, kind: TicketKind, note: String) -> Result<TicketedChange, AppError> {
        let actor = self.context.staff.actor();
        let subject = self.user.subject;
        Ok(TicketedChange {
            actor,
            subject,
            account: Some(self.user.record.user.clone()),
            standing: self.user.standing,
            ticket: self.ticket_id()?,
            kind,
            note,
            methods: None,
            notification: None,
            run: None,
        })
    }

    /// A form that has used its approval up is refused as a repetition.
    pub(super) async fn explain_refusal(&self, refusal: AppError) -> AppError {
        let conflict = self.explain_conflict(AppError::new(ErrorCode::TicketUsed)).await;
        if conflict.conflict == Some(ConflictKind::Repeated) { conflict } else { refusal }
    }

    /// Adds whether the form was refused as a repetition, or because of another change.
    pub(super) async fn explain_conflict(&self, error: AppError) -> AppError {
        if error.code != ErrorCode::TicketUsed || error.conflict.is_some() {
            return error;
        }
        let Ok(state) = self.context.app.ports.current_state().await else { return error };
        let Ok(id) = self.ticket_id() else { return error };
        let conflict = match state.ticket(id).map(|ticket| &ticket.state) {
            Some(TicketState::Closed { result: TicketResult::Done, .. }) => ConflictKind::Repeated,
            Some(_) => ConflictKind::Unfinished,
            None if matches!(state.stored_outcome(RequestId::Client(id.0)), Some(Ok(_))) => {
                ConflictKind::Repeated
            }
            None => ConflictKind::Busy,
        };
        AppError { conflict: Some(conflict), ..error }
    }

    /// The ticket of one form. It depends on the operator, the user and the id of the form. If a ticket ended and surely changed
    /// nothing, the next one is derived from it, so that the operator can send the form again.
    fn ticket_id(&self) -> Result<TicketId, AppError> {
        let Self { context, user, form_id } = self;
        if form_id.is_empty() || form_id.len() > MAX_FORM_ID_LEN {
            return Err(AppError::bad_input(MessageKey("form-not-whole")));
        }
        let ports = &context.app.ports;
        // A node that does not know yet that a ticket ended refuses the form as a repetition.
        let state = ports.consensus.local_state();
        let parts = [
            b"passquorum helpdesk".as_slice(),
            &context.staff.subject.0,
            &user.subject.0,
            form_id.as_bytes(),
        ];
        let mut hash_input = parts.concat();
        loop {
            let bytes = ports.vault.keyed_hash(KeyPurpose::Session, &hash_input)?.0;
            let (first, _) = bytes.split_at(16);
            let first = first.try_into().map_err(AppError::internal)?;
            let ticket = TicketId(uuid::Builder::from_random_bytes(first).into_uuid());
            if !state.ticket(ticket).is_some_and(had_no_effect) {
                return Ok(ticket);
            }
            hash_input = bytes.to_vec();
        }
    }
}

/// Whether a ticket surely changed nothing. A workflow that stopped early may have done some tasks, unless its command did nothing.
fn had_no_effect(ticket: &Ticket) -> bool {
    let TicketState::Closed { result: TicketResult::Failed { code }, .. } = &ticket.state else {
        return false;
    };
    ticket.kind != TicketKind::HelpdeskWorkflow || intake_form::had_no_effect(code)
}
