//! The tasks that need no input: unlock self-service, which only changes the log, and tasks that make one change in the directory. These
//! run under a ticket, as users' own tasks do, so each form is carried out once and its outcome is known.

use super::intake_form;
use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::notify;
use crate::notify::TaskNotification;
use crate::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use crate::run::{TicketFuture, TicketedChange, TicketedOutcome, carry_out};
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, fresh_uuid};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::{Ticket, TicketKind, TicketResult, TicketState};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{RequestId, TicketId};
use passquorum_domain::types::sealed::KeyPurpose;
use std::sync::Arc;

const NO_LOCK: MessageKey = MessageKey("no-lock");
/// The longest accepted id of a form.
const MAX_FORM_ID_LEN: usize = 64;

/// A form that an operator sent to help a user.
pub(crate) struct TaskSubmission<'a> {
    pub context: &'a OperatorContext,
    pub user: &'a PersonStatus,
    /// The id of the form, which makes a repetition harmless.
    pub once: &'a str,
}

/// How the log, the administrators' mail and the user's mail name a task.
pub(crate) struct TaskDescriptor {
    pub kind: TicketKind,
    pub task: &'static str,
    pub mail: EmailTemplate,
}

/// Ends the self-service lock that wrong answers caused.
pub(crate) async fn lift_lock(help: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = help;
    if user.any_lock.is_none() {
        return Ok(NO_LOCK.into());
    }
    let ports = &context.app.ports;
    let actor = context.staff.actor();
    let detail = Some(ports.seal_detail(&context.note(user))?);
    match ports.commit_with(actor.clone(), Action::LiftLock(user.subject), detail).await {
        Ok(_) => {
            let task = "Helpdesk: unlock profile";
            notify::helped(
                ports,
                actor,
                &user.policy,
                &user.record,
                user.subject,
                task,
                EmailTemplate::LockLifted,
            )
            .await;
            Ok(MessageKey("lock-lifted").into())
        }
        Err(failure) if failure.code == ErrorCode::NotFound => Ok(NO_LOCK.into()),
        Err(failure) => Err(failure),
    }
}

/// Unlocks the account in the domain.
pub(crate) async fn unlock_account(help: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let known = TaskDescriptor {
        kind: TicketKind::Unlock,
        task: "Helpdesk: unlock account",
        mail: EmailTemplate::HelpdeskUnlocked,
    };
    let (directory, who) = help.directory().await?;
    help.under_ticket(known, async move { directory.unlock(&who).await }).await?.done()?;
    let was_locked = help.user.record.status.locked;
    Ok(if was_locked { MessageKey("account-unlocked") } else { MessageKey("account-was-not-locked") }.into())
}

pub(crate) async fn enable_account(help: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let known = TaskDescriptor {
        kind: TicketKind::Enable,
        task: "Helpdesk: enable account",
        mail: EmailTemplate::HelpdeskEnabled,
    };
    let (directory, who) = help.directory().await?;
    help.under_ticket(known, async move { directory.enable(&who).await }).await?.done()?;
    Ok(MessageKey("account-enabled").into())
}

/// Makes the user change the password at the next logon.
pub(crate) async fn force_change(help: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let known = TaskDescriptor {
        kind: TicketKind::MustChange,
        task: "Helpdesk: force password change",
        mail: EmailTemplate::MustChangePassword,
    };
    let (directory, who) = help.directory().await?;
    match help.under_ticket(known, async move { directory.set_must_change(&who).await }).await? {
        TicketedOutcome::Refused(error) if error.reason == DirectoryErrorKind::NeverDemanded => {
            Err(AppError::from(error).saying(MessageKey("change-never-demanded")))
        }
        TicketedOutcome::Refused(error) if error.reason == DirectoryErrorKind::CannotChange => {
            Err(AppError::from(error).saying(MessageKey("change-not-possible")))
        }
        end => end.done().map(|()| MessageKey("change-forced").into()),
    }
}

/// Makes the user choose new security questions.
pub(crate) async fn enforce_update(help: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let known = TaskDescriptor {
        kind: TicketKind::EnforceUpdate,
        task: "Helpdesk: enforce update of profile",
        mail: EmailTemplate::MustUpdateProfile,
    };
    let (directory, who) = help.directory().await?;
    let ports = &help.context.app.ports;
    let held = directory.read_profile(&who).await?;
    let profile = match profile_store::open(ports, &who, &held) {
        StoredProfile::Profile(registered) if registered.has_questions() => registered.profile,
        _ => return Err(AppError::new(ErrorCode::NoProfile).saying(MessageKey("user-not-registered"))),
    };
    let registered = RegisteredProfile { profile, made_under: RequirementsDigest::OUTDATED };
    let sealed = profile_store::seal_for(ports, &who, registered, &held)?;
    let permit = help.context.permit()?;
    let work = async move { profile_store::write(&permit, &*directory, &who, &held, Some(&sealed)).await };
    help.under_ticket(known, work).await?.done()?;
    Ok(MessageKey("update-enforced").into())
}

impl TaskSubmission<'_> {
    /// The user's domain and their identity in it.
    pub(crate) async fn directory(&self) -> Result<(Arc<dyn Directory>, UserRef), AppError> {
        let who = self.user.record.user.clone();
        Ok((self.context.app.ports.directories.open(who.connection).await?, who))
    }

    /// Runs `work` under the ticket of the form.
    pub(crate) async fn under_ticket<T: Send + 'static>(
        &self,
        known: TaskDescriptor,
        work: impl Future<Output = Result<T, DirectoryError>> + Send + 'static,
    ) -> Result<TicketedOutcome<T>, AppError> {
        self.ticketed(known, work)?.1.await
    }

    /// The same, not started yet, with the id of the ticket.
    pub(super) fn ticketed<T: Send + 'static>(
        &self,
        known: TaskDescriptor,
        work: impl Future<Output = Result<T, DirectoryError>> + Send + 'static,
    ) -> Result<(TicketId, TicketFuture<T>), AppError> {
        let TaskDescriptor { kind, task, mail } = known;
        let Self { context, user, .. } = self;
        let actor = context.staff.actor();
        let notice = TaskNotification::by_helpdesk(
            &user.config,
            &user.policy,
            &user.record.user,
            user.subject,
            actor,
            task,
            mail,
        );
        let change = TicketedChange { notice, ..self.ticketed_change(kind, context.note(user))? };
        let ports = context.app.ports.clone();
        Ok((change.ticket, Box::pin(async move { carry_out(&ports, change, work).await })))
    }

    /// Commits an action that changes only the log. A repeated form does not commit it again.
    pub(crate) async fn commit_once(&self, action: Action) -> Result<(), AppError> {
        let Self { context, user, .. } = self;
        let ports = &context.app.ports;
        let actor = context.staff.actor();
        let detail = Some(ports.seal_detail(&context.note(user))?);
        ports.commit_as(self.request()?, actor, action, detail).await.map(drop)
    }

    /// The id of the form's command. A form without an id gets a new one each time.
    pub(crate) fn request(&self) -> Result<RequestId, AppError> {
        let ports = &self.context.app.ports;
        if self.once.is_empty() {
            return Ok(RequestId::internal(ports.now(), fresh_uuid(&*ports.entropy)));
        }
        Ok(RequestId::Client(self.ticket()?.0))
    }

    /// A change under the ticket of the form that sends no mail.
    pub(crate) fn ticketed_change(&self, kind: TicketKind, note: String) -> Result<TicketedChange, AppError> {
        let actor = self.context.staff.actor();
        let subject = self.user.subject;
        Ok(TicketedChange {
            actor,
            subject,
            standing: self.user.standing,
            ticket: self.ticket()?,
            kind,
            note,
            notice: None,
            run: None,
        })
    }

    /// The ticket of one form. It depends on the operator, the user and the id of the form. If a ticket ended and surely changed
    /// nothing, the next one is derived from it, so that the operator can send the form again.
    fn ticket(&self) -> Result<TicketId, AppError> {
        let Self { context, user, once } = self;
        if once.is_empty() || once.len() > MAX_FORM_ID_LEN {
            return Err(AppError::bad_input(MessageKey("form-not-whole")));
        }
        let ports = &context.app.ports;
        // A node that does not know yet that a ticket ended refuses the form as a repetition.
        let state = ports.consensus.local();
        let parts =
            [b"passquorum helpdesk".as_slice(), &context.staff.subject.0, &user.subject.0, once.as_bytes()];
        let mut named = parts.concat();
        loop {
            let bytes = ports.vault.keyed_hash(KeyPurpose::Session, &named)?.0;
            let (first, _) = bytes.split_at(16);
            let first = first.try_into().map_err(AppError::internal)?;
            let ticket = TicketId(uuid::Builder::from_random_bytes(first).into_uuid());
            if !state.ticket(ticket).is_some_and(came_to_nothing) {
                return Ok(ticket);
            }
            named = bytes.to_vec();
        }
    }
}

/// Whether a ticket surely changed nothing. A workflow that stopped early may have done some tasks, unless its command did nothing.
fn came_to_nothing(ticket: &Ticket) -> bool {
    let TicketState::Closed { result: TicketResult::Failed { code }, .. } = &ticket.state else {
        return false;
    };
    ticket.kind != TicketKind::HelpdeskWorkflow || intake_form::did_nothing(code)
}
