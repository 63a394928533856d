//! Makes one change in the directory, or runs one command, under a ticket: commit the intent, do the work, commit the outcome.

use super::progress::Use;
use super::{Context, StepResult};
use crate::failure::Failure;
use crate::locale::text;
use crate::methods::revocation;
use crate::notify::Notice;
use crate::ports::Ports;
use crate::users::standing::Standing;
use futures::future::{BoxFuture, OptionFuture, join};
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::mail::MailAddress;
use passquorum_domain::ports::{DirectoryError, ExtensionError, Retry, fresh_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, TicketId};
use passquorum_domain::types::time::Span;
use std::fmt::Display;

/// Longer than any directory call may take, so that the leader's sweep does not close a ticket while its work still runs.
const TICKET_LIFE: Span = Span::minutes(2);
/// The same for a connected system. If a node stops, its open ticket delays the user's next task this long.
const SYSTEM_TICKET_LIFE: Span = Span::seconds(30);

/// The error of work under a ticket.
pub trait Undone: Display + Send + 'static {
    /// The error code. [`ErrorCode::UnknownOutcome`] means that the work may have been done.
    fn code(&self) -> ErrorCode;
}

impl Undone for DirectoryError {
    fn code(&self) -> ErrorCode {
        match self.retry {
            Retry::Unknown => ErrorCode::UnknownOutcome,
            Retry::Safe | Retry::Pointless => self.reason.code(),
        }
    }
}

impl Undone for ExtensionError {
    fn code(&self) -> ErrorCode {
        self.code()
    }
}

impl Undone for Failure {
    fn code(&self) -> ErrorCode {
        self.code
    }
}

/// How the work under a ticket ended.
pub enum TicketEnd<T = (), E = DirectoryError> {
    Done(T),
    /// It was refused or not sent.
    Refused(E),
    /// It was sent, but no answer came.
    Unknown,
    /// It is unknown whether the ticket was opened. The work was not started.
    NotOpened(Failure),
}

impl<T> TicketEnd<T> {
    /// The end without its value, and the value if the work was done.
    pub fn apart(self) -> (TicketEnd, Option<T>) {
        match self {
            Self::Done(value) => (TicketEnd::Done(()), Some(value)),
            Self::Refused(error) => (TicketEnd::Refused(error), None),
            Self::Unknown => (TicketEnd::Unknown, None),
            Self::NotOpened(failure) => (TicketEnd::NotOpened(failure), None),
        }
    }
}

impl TicketEnd {
    /// Fails unless the work is known to be done.
    pub fn done(self) -> Result<(), Failure> {
        match self {
            Self::Done(()) => Ok(()),
            Self::Refused(error) => Err(error.into()),
            Self::Unknown => Err(Failure::new(ErrorCode::UnknownOutcome)),
            Self::NotOpened(failure) => Err(failure),
        }
    }

    /// The result of a step whose user cannot correct a refusal of the directory.
    pub fn verdict(self) -> StepResult {
        match self {
            Self::Done(()) => StepResult::changed(),
            Self::Unknown => StepResult::unknown(),
            Self::Refused(error) => StepResult::failed(error.into()),
            Self::NotOpened(failure) => StepResult::failed(failure),
        }
    }
}

/// One change under a ticket, as the log records it.
pub struct TicketedChange {
    pub actor: Actor,
    /// The user whom it concerns.
    pub subject: KeyedHash,
    /// Their standing, as this request has read it.
    pub standing: Standing,
    pub ticket: TicketId,
    pub kind: TicketKind,
    /// The note for the audit.
    pub note: String,
    /// The mails about the outcome.
    pub notice: Option<Notice>,
    /// The user's own run, which outlives a password that it sets.
    pub run: Option<SessionId>,
}

/// Work with its ticket. The ticket is opened when the future is first polled.
pub type Ticketed<T = (), E = DirectoryError> = BoxFuture<'static, Result<TicketEnd<T, E>, Failure>>;

/// Runs `work` under the run's ticket.
pub async fn under_ticket<T: Send + 'static, E: Undone>(
    context: &Context<'_>,
    kind: TicketKind,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<Ticketed<T, E>, Failure> {
    taking_away(context, None, kind, work).await
}

/// The same for work that removes a private mail address. That address is notified too.
pub async fn taking_away<T: Send + 'static, E: Undone>(
    context: &Context<'_>,
    former: Option<MailAddress>,
    kind: TicketKind,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<Ticketed<T, E>, Failure> {
    let notice = context.notice(kind).map(|notice| notice.also_to(former));
    let change = TicketedChange { notice, ..ticketed_change(context, kind, Use::Change).await? };
    Ok(ticketed(context, change, work))
}

/// Removes a private mail address beside a step's own work. It has a new ticket each time, so the step can be sent again after a failure.
pub async fn aside(
    context: &Context<'_>,
    former: MailAddress,
    kind: TicketKind,
    work: impl Future<Output = Result<(), DirectoryError>> + Send + 'static,
) -> Result<(), Failure> {
    let ticket = TicketId(fresh_uuid(&*context.app.ports.entropy));
    let notice = context.notice(kind).map(|notice| notice.also_to(Some(former)));
    let change = TicketedChange { ticket, notice, ..ticketed_change(context, kind, Use::Change).await? };
    ticketed(context, change, work).await?.done()
}

/// Runs a command before the step's own work. It has a ticket of its own and sends no mail.
pub async fn ask_first<T: Send + 'static>(
    context: &Context<'_>,
    work: impl Future<Output = Result<T, ExtensionError>> + Send + 'static,
) -> Result<Ticketed<T, ExtensionError>, Failure> {
    Ok(ticketed(context, ticketed_change(context, TicketKind::RunCommand, Use::AskFirst).await?, work))
}

fn ticketed<T: Send + 'static, E: Undone>(
    context: &Context<'_>,
    change: TicketedChange,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Ticketed<T, E> {
    let ports = context.app.ports.clone();
    Box::pin(async move { carry_out(&ports, change, work).await })
}

/// A change for the run's user that sends no mail.
async fn ticketed_change(
    context: &Context<'_>,
    kind: TicketKind,
    for_use: Use,
) -> Result<TicketedChange, Failure> {
    let subject = context.subject();
    Ok(TicketedChange {
        actor: Actor::User(subject),
        subject,
        standing: context.standing().await?,
        ticket: context.progress.ticket(&context.app.ports, for_use)?,
        kind,
        note: context.note(),
        notice: None,
        run: Some(context.progress.session(&context.app.ports)?),
    })
}

/// Opens a ticket, runs `work`, and closes the ticket. This continues even if the browser goes away: otherwise a ticket without work
/// could stay open and block the next try.
pub async fn carry_out<T: Send + 'static, E: Undone>(
    ports: &Ports,
    change: TicketedChange,
    work: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<TicketEnd<T, E>, Failure> {
    let ports = ports.clone();
    tokio::spawn(open_and_do(ports, change, work)).await.unwrap_or_else(|error| {
        tracing::error!(%error, "the task that changes the directory panicked");
        Ok(TicketEnd::Unknown)
    })
}

async fn open_and_do<T, E: Undone>(
    ports: Ports,
    change: TicketedChange,
    work: impl Future<Output = Result<T, E>>,
) -> Result<TicketEnd<T, E>, Failure> {
    let TicketedChange { actor, subject, standing, ticket, kind, note, notice, run } = change;
    // A helpdesk workflow changes nothing under its own ticket, and may lift the lock of staff.
    let is_by_operator = matches!(actor, Actor::Helpdesk(_)) && kind != TicketKind::HelpdeskWorkflow;
    if standing.is_access_account() || (is_by_operator && standing.may_be_privileged()) {
        return Err(Failure::new(ErrorCode::Forbidden));
    }
    let letter = match notice {
        Some(notice) => notice.look_up(&ports).await,
        None => None,
    };
    let life = if kind == TicketKind::ConnectedPassword { SYSTEM_TICKET_LIFE } else { TICKET_LIFE };
    let open = Action::OpenTicket { ticket, subject, kind, node: ports.consensus.node(), life };
    let detail = Some(ports.seal_detail(&note)?);
    match ports.commit_with(actor.clone(), open, detail).await {
        Err(failure) if failure.code == ErrorCode::UnknownOutcome => {
            return Ok(TicketEnd::NotOpened(failure.saying(text::TICKET_UNSURE)));
        }
        other => other?,
    };
    let result = work.await;
    if let Err(error) = &result {
        tracing::warn!(%ticket, %error, "a directory change failed");
    }
    let outcome = result.as_ref().map(drop).map_err(Undone::code);
    if let Some(letter) = letter {
        // The answer to the user does not wait for the mail. A node that stops waits only for open tickets, so the mail is started before
        // this one is closed.
        let ports = ports.clone();
        tokio::spawn(async move { letter.queue(&ports, outcome).await });
    }
    let may_have_set = matches!(kind, TicketKind::Reset | TicketKind::Change)
        && matches!(outcome, Ok(()) | Err(ErrorCode::UnknownOutcome));
    let revoke = OptionFuture::from(may_have_set.then(|| revocation::revoke(&ports, &actor, subject, run)));
    join(revoke, close(&ports, actor.clone(), ticket, outcome)).await;
    Ok(match result {
        Ok(answer) => TicketEnd::Done(answer),
        Err(error) if error.code() == ErrorCode::UnknownOutcome => TicketEnd::Unknown,
        Err(error) => TicketEnd::Refused(error),
    })
}

/// Commits the outcome. If that fails, the leader's sweep closes the ticket as unknown, but the user still reads the real answer.
async fn close(ports: &Ports, actor: Actor, ticket: TicketId, outcome: Result<(), ErrorCode>) {
    let result = match outcome {
        Ok(()) => TicketResult::Done,
        Err(ErrorCode::UnknownOutcome) => TicketResult::Unknown,
        Err(code) => TicketResult::Failed { code: code.as_str().to_owned() },
    };
    if let Err(failure) = ports.commit(actor, Action::CloseTicket { ticket, result }).await {
        tracing::warn!(%ticket, %failure, "could not record the outcome of a directory change");
    }
}
