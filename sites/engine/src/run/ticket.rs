//! Makes one change in the directory, or runs one command, under a ticket: commit the intent, do the work, commit the outcome.

use super::progress::{ConsentPurpose, TicketPurpose};
use super::{RunContext, StepResult};
use crate::audit::note::{describe_methods, seal_with_facts};
use crate::error::AppError;
use crate::locale::text;
use crate::methods::suspension;
use crate::notify::{TaskNotification, promise};
use crate::ports::{Ports, request_state, sequence};
use crate::request_log;
use crate::users::read_back;
use crate::users::standing::UserStanding;
use futures::future::BoxFuture;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::{EmailAddress, EmailParameter};
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::ports::{DirectoryError, ExtensionError, RetrySafety, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, PromisedEmails, SequenceStep};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, TicketId};
use passquorum_domain::types::time::Span;
use std::fmt::Display;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use tracing::Instrument as _;

/// Longer than any directory call may take, so that the leader's sweep does not close a ticket while its work still runs.
const TICKET_TTL: Span = Span::minutes(2);
/// The same for a connected system. If a node stops, its open ticket delays the user's next task this long.
const SYSTEM_TICKET_TTL: Span = Span::seconds(30);
const CLOSE_RETRY_DELAY: Duration = Duration::from_secs(3);
/// Shorter than the state remembers a request, so that no try counts twice.
const CLOSE_RETRY_TIMEOUT: Duration = Duration::from_secs(90);

/// The error of work under a ticket.
pub trait HasErrorCode: Display + Send + 'static {
    /// The error code. [`ErrorCode::UnknownOutcome`] means that the work may have been done.
    fn code(&self) -> ErrorCode;
}

impl HasErrorCode for DirectoryError {
    fn code(&self) -> ErrorCode {
        match self.retry {
            RetrySafety::Unknown => ErrorCode::UnknownOutcome,
            RetrySafety::Safe | RetrySafety::Pointless => self.reason.code(),
        }
    }
}

impl HasErrorCode for ExtensionError {
    fn code(&self) -> ErrorCode {
        self.code()
    }
}

impl HasErrorCode for AppError {
    fn code(&self) -> ErrorCode {
        self.code
    }
}

/// How the work under a ticket ended.
pub enum TicketedOutcome<T = (), E = DirectoryError> {
    Done(T),
    /// It was refused or not sent.
    Refused(E),
    /// It was sent, but no answer came.
    Unknown,
    /// It is unknown whether the ticket was opened. The work was not started.
    NotOpened(AppError),
}

impl<T> TicketedOutcome<T> {
    /// The end without its value, and the value if the work was done.
    pub fn split_value(self) -> (TicketedOutcome, Option<T>) {
        match self {
            Self::Done(value) => (TicketedOutcome::Done(()), Some(value)),
            Self::Refused(error) => (TicketedOutcome::Refused(error), None),
            Self::Unknown => (TicketedOutcome::Unknown, None),
            Self::NotOpened(error) => (TicketedOutcome::NotOpened(error), None),
        }
    }
}

impl TicketedOutcome {
    /// Fails unless the work is known to be done.
    pub fn into_result(self) -> Result<(), AppError> {
        match self {
            Self::Done(()) => Ok(()),
            Self::Refused(error) => Err(error.into()),
            Self::Unknown => Err(AppError::new(ErrorCode::UnknownOutcome)),
            Self::NotOpened(error) => Err(error),
        }
    }

    /// The result of a step whose user cannot correct a refusal of the directory.
    pub fn into_step_result(self) -> StepResult {
        match self {
            Self::Done(()) => StepResult::changed(),
            Self::Unknown => StepResult::unknown(),
            Self::Refused(error) => StepResult::failed(error.into()),
            Self::NotOpened(error) => StepResult::failed(error),
        }
    }
}

/// One change under a ticket, as the log records it.
pub struct TicketedChange {
    pub actor: Actor,
    /// The user whom it concerns.
    pub subject: KeyedHash,
    /// The account to read back before the outcome is recorded.
    pub account: Option<UserRef>,
    /// Their standing, as this request has read it.
    pub standing: UserStanding,
    pub ticket: TicketId,
    pub kind: TicketKind,
    /// The note for the audit.
    pub note: String,
    /// Why the user called and how they were verified, for the audit.
    pub methods: Option<String>,
    /// The emails about the outcome.
    pub notification: Option<TaskNotification>,
    /// The user's own run, which outlives a password that it sets.
    pub run: Option<SessionId>,
}

impl TicketedChange {
    /// Makes the record and the emails of an unlock say that there was no lock.
    pub(crate) fn without_lock(self) -> Self {
        let notification =
            self.notification.map(|notification| notification.with_variant(EmailParameter::NotLocked));
        Self { methods: Some(HistoryEntry::NOT_LOCKED.to_owned()), notification, ..self }
    }
}

/// Work with its ticket. The ticket is opened when the future is first polled.
pub type TicketFuture<T = (), E = DirectoryError> =
    BoxFuture<'static, Result<TicketedOutcome<T, E>, AppError>>;

/// Runs `work` under the run's ticket.
pub async fn prepare_change<T: Send + 'static, E: HasErrorCode>(
    context: &RunContext<'_>,
    kind: TicketKind,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<TicketFuture<T, E>, AppError> {
    let is_password = matches!(kind, TicketKind::Reset | TicketKind::Change);
    let (ports, finish) =
        (context.app.ports.clone(), context.run_config.finish.clone().filter(|_| is_password));
    let work = async move {
        let value = work.await?;
        if let Some(finish) = finish {
            // The engine finishes the run itself if this has not.
            drop(ports.defer(finish).await);
        }
        Ok::<_, E>(value)
    };
    prepare_email_removal(context, None, kind, work).await
}

pub async fn prepare_unlock(
    context: &RunContext<'_>,
    is_locked: bool,
    work: impl Future<Output = Result<(), DirectoryError>> + Send + 'static,
) -> Result<TicketFuture, AppError> {
    let notification = context.prepare_notification(TicketKind::Unlock);
    let change = TicketedChange {
        notification,
        ..change_for_run(context, TicketKind::Unlock, TicketPurpose::Change).await?
    };
    Ok(ticket_future(context, if is_locked { change } else { change.without_lock() }, work))
}

/// For work that removes a private email address. That address is notified too.
pub async fn prepare_email_removal<T: Send + 'static, E: HasErrorCode>(
    context: &RunContext<'_>,
    removed_email: Option<EmailAddress>,
    kind: TicketKind,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<TicketFuture<T, E>, AppError> {
    let notification = context
        .prepare_notification(kind)
        .map(|notification| notification.with_former_address(removed_email));
    let change =
        TicketedChange { notification, ..change_for_run(context, kind, TicketPurpose::Change).await? };
    Ok(ticket_future(context, change, work))
}

/// Removes a private email address beside a step's own work. It has a new ticket each time, so the step can be sent again after a failure.
pub async fn remove_email_separately(
    context: &RunContext<'_>,
    removed_email: EmailAddress,
    kind: TicketKind,
    work: impl Future<Output = Result<(), DirectoryError>> + Send + 'static,
) -> Result<(), AppError> {
    let ticket = TicketId(random_uuid(&*context.app.ports.entropy));
    let notification = context
        .prepare_notification(kind)
        .map(|notification| notification.with_former_address(Some(removed_email)));
    let change = TicketedChange {
        ticket,
        notification,
        ..change_for_run(context, kind, TicketPurpose::Change).await?
    };
    ticket_future(context, change, work).await?.into_result()
}

/// Runs a command before the step's own work. It has a ticket of its own and sends no email.
pub async fn prepare_pre_execute<T: Send + 'static>(
    context: &RunContext<'_>,
    work: impl Future<Output = Result<T, ExtensionError>> + Send + 'static,
) -> Result<TicketFuture<T, ExtensionError>, AppError> {
    Ok(ticket_future(
        context,
        change_for_run(context, TicketKind::RunCommand, TicketPurpose::PreExecute).await?,
        work,
    ))
}

fn ticket_future<T: Send + 'static, E: HasErrorCode>(
    context: &RunContext<'_>,
    change: TicketedChange,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> TicketFuture<T, E> {
    let ports = context.app.ports.clone();
    Box::pin(async move { execute_with_ticket(&ports, change, work).await })
}

/// A change for the run's user that sends no email.
async fn change_for_run(
    context: &RunContext<'_>,
    kind: TicketKind,
    purpose: TicketPurpose,
) -> Result<TicketedChange, AppError> {
    let subject = context.subject();
    let account = context.require_user().ok().cloned();
    let (note, methods) = match kind {
        // After a space, so that a receiver that takes the word after "from" still gets the address.
        TicketKind::Reset => {
            let note = format!("{} in {}", context.audit_note(), context.task_name(None));
            let grant = match (context.has_passcode(), &context.progress.link) {
                (true, Some(_)) => Some(HistoryEntry::LINK_PROOF),
                (true, None) if context.voucher().is_some() => Some(HistoryEntry::VOUCHED_PROOF),
                (true, None) => Some(HistoryEntry::PASSCODE_PROOF),
                (false, _) => (context.progress.consent == Some(ConsentPurpose::Call))
                    .then_some(HistoryEntry::CALL_PROOF),
            };
            (note, describe_methods(&context.progress.methods, grant))
        }
        _ => (context.audit_note(), None),
    };
    Ok(TicketedChange {
        actor: Actor::User(subject),
        subject,
        account,
        standing: context.standing().await?,
        ticket: context.progress.ticket_id(&context.app.ports, purpose)?,
        kind,
        note,
        methods,
        notification: None,
        run: Some(context.progress.session_id(&context.app.ports)?),
    })
}

/// Opens a ticket, runs `work`, and closes the ticket. This continues even if the browser goes away: otherwise a ticket without work
/// could stay open and block the next try.
pub async fn execute_with_ticket<T: Send + 'static, E: HasErrorCode>(
    ports: &Ports,
    change: TicketedChange,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<TicketedOutcome<T, E>, AppError> {
    let ports = ports.clone();
    // With the box, callers share the compiled code around their work.
    let work: BoxFuture<'static, Result<T, E>> = Box::pin(work);
    request_state::invalidate();
    passquorum_spawn::spawn(
        passquorum_request_cache::scope(open_and_execute(ports, change, work))
            .instrument(request_log::current_span()),
    )
    .await
    .unwrap_or_else(|error| {
        tracing::error!(%error, "the task that changes the directory panicked");
        Ok(TicketedOutcome::Unknown)
    })
}

async fn open_and_execute<T, E: HasErrorCode>(
    ports: Ports,
    change: TicketedChange,
    work: impl Future<Output = Result<T, E>>,
) -> Result<TicketedOutcome<T, E>, AppError> {
    let TicketedChange { actor, subject, account, standing, ticket, kind, note, methods, notification, run } =
        change;
    // A helpdesk workflow changes nothing under its own ticket, and may lift the lock of staff.
    let is_by_operator = matches!(actor, Actor::Helpdesk(_)) && kind != TicketKind::HelpdeskWorkflow;
    if standing.is_access_account() || (is_by_operator && standing.may_be_privileged()) {
        return Err(AppError::new(ErrorCode::Forbidden));
    }
    let email = match notification {
        Some(notification) => notification.prepare(&ports).await,
        None => None,
    };
    let emails_for = |outcome| email.as_ref().map(|email| email.compose(&ports, outcome)).unwrap_or_default();
    let ttl = if kind == TicketKind::ConnectedPassword { SYSTEM_TICKET_TTL } else { TICKET_TTL };
    let open = Action::OpenTicket { ticket, subject, kind, node: ports.consensus.node_id(), life: ttl };
    let open = promise::hold(&ports, emails_for(Err(ErrorCode::UnknownOutcome)), open);
    let detail = Some(seal_with_facts(&ports, &note, methods.as_deref())?);
    match ports.commit_with_detail(actor.clone(), open, detail).await {
        Err(error) if error.code == ErrorCode::UnknownOutcome => {
            return Ok(TicketedOutcome::NotOpened(error.with_message(text::TICKET_UNSURE)));
        }
        other => other?,
    };
    let (result, mut steps) = sequence::collect_deferred(work).await;
    if let Err(error) = &result {
        tracing::warn!(%ticket, %error, "a directory change failed");
    }
    let mut outcome = result.as_ref().map(drop).map_err(HasErrorCode::code);
    if outcome.is_ok()
        && let Some(account) = &account
        && read_back::contradicts(&ports, account, kind).await
    {
        // A failed ticket would mean that nothing was written, but the change may still replicate.
        tracing::warn!(%ticket, "the directory accepted a change, but does not show it");
        outcome = Err(ErrorCode::UnknownOutcome);
    }
    match (kind, outcome) {
        (TicketKind::WriteProfile, Ok(())) => {
            suspension::release(&ports, &actor, subject, MethodId::Answers).await
        }
        (TicketKind::WritePrivateAddress, Ok(())) => {
            suspension::release(&ports, &actor, subject, MethodId::PrivateAddress).await
        }
        _ => {}
    }
    let may_have_set_password = matches!(kind, TicketKind::Reset | TicketKind::Change)
        && matches!(outcome, Ok(()) | Err(ErrorCode::UnknownOutcome));
    steps.extend(
        may_have_set_password.then(|| ports.step(actor.clone(), Action::RevokeProofs { subject, by: run })),
    );
    close_ticket(&ports, steps, actor, ticket, outcome, emails_for(outcome)).await;
    Ok(match result {
        Ok(value) => TicketedOutcome::Done(value),
        Err(error) if error.code() == ErrorCode::UnknownOutcome => TicketedOutcome::Unknown,
        Err(error) => TicketedOutcome::Refused(error),
    })
}

/// Commits the outcome after steps that cannot be refused. If that fails, the user still reads the real answer, and the node goes on trying. If it dies or stays cut off,
/// the leader's sweep closes the ticket as unknown, which sends the held emails.
async fn close_ticket(
    ports: &Ports,
    mut steps: Vec<SequenceStep>,
    actor: Actor,
    ticket: TicketId,
    outcome: Result<(), ErrorCode>,
    emails: PromisedEmails,
) {
    let result = match outcome {
        Ok(()) => TicketResult::Done,
        Err(ErrorCode::UnknownOutcome) => TicketResult::Unknown,
        Err(code) => TicketResult::Failed { code: code.as_str().to_owned() },
    };
    let close = promise::release(ports, &actor, emails, Action::CloseTicket { ticket, result }).await;
    steps.push(ports.step(actor, close));
    let ports = ports.clone();
    let try_to_close = move || {
        let (ports, steps) = (ports.clone(), steps.clone());
        async move { ports.commit_in_order(steps).await.map_err(|failure| failure.error) }
    };
    if let Err(error) = try_to_close().await {
        tracing::warn!(%ticket, failure = %error, "could not record the outcome of a directory change yet");
        passquorum_spawn::spawn(timeout(CLOSE_RETRY_TIMEOUT, async move {
            loop {
                sleep(CLOSE_RETRY_DELAY).await;
                if try_to_close().await.is_ok() {
                    break;
                }
            }
        }));
    }
}
