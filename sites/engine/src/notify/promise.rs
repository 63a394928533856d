//! Commits notifications and alerts with the change that they report. Below feature level 12 they follow it in commands of their own.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::email::QueuedEmail;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::RequestId;
use passquorum_domain::types::sealed::Sealed;

/// `commit` must attach the emails that it gets to its action.
pub async fn commit_with<T, E, F: Future<Output = Result<T, E>>>(
    ports: &Ports,
    actor: &Actor,
    emails: PromisedEmails,
    commit: impl FnOnce(PromisedEmails) -> F,
) -> Result<T, E> {
    if ports.has_safe_defaults() {
        return commit(emails).await;
    }
    let committed = commit(PromisedEmails::default()).await?;
    queue(ports, actor, emails).await;
    Ok(committed)
}

/// Commits an action with its emails.
pub(crate) async fn commit(
    ports: &Ports,
    actor: &Actor,
    action: Action,
    detail: Option<Sealed>,
    emails: PromisedEmails,
) -> Result<CommandEffect, AppError> {
    let commit =
        |emails: PromisedEmails| ports.commit_with_detail(actor.clone(), emails.attach_to(action), detail);
    commit_with(ports, actor, emails, commit).await
}

/// The same under the id of a form, which may be sent again.
pub(crate) async fn commit_once(
    ports: &Ports,
    request: RequestId,
    actor: &Actor,
    action: Action,
    detail: Option<Sealed>,
    mut emails: PromisedEmails,
) -> Result<(), AppError> {
    if ports.consensus.local_state().stored_outcome(request).is_some() {
        emails.emails.clear();
    }
    let commit = |emails: PromisedEmails| {
        ports.commit_with_id(request, actor.clone(), emails.attach_to(action), detail)
    };
    commit_with(ports, actor, emails, commit).await.map(drop)
}

/// The opening of a ticket, with the emails that the realm sends if it never learns the outcome.
pub(crate) fn hold(ports: &Ports, emails: PromisedEmails, opening: Action) -> Action {
    if ports.has_safe_defaults() { emails.attach_to(opening) } else { opening }
}

/// The closing of a ticket. Its emails never come later, since a node that stops waits only for open tickets.
pub(crate) async fn release(ports: &Ports, actor: &Actor, emails: PromisedEmails, closing: Action) -> Action {
    if ports.has_safe_defaults() {
        return emails.attach_to(closing);
    }
    queue(ports, actor, emails).await;
    closing
}

/// For a change that is no single command. Errors are only logged.
pub(crate) async fn queue(ports: &Ports, actor: &Actor, promised: PromisedEmails) {
    let subject = promised.subject;
    let actor = if subject.is_some() { actor } else { &Actor::Realm };
    let actions = if ports.has_safe_defaults() && !promised.emails.is_empty() {
        vec![Action::QueuePromisedEmails(promised)]
    } else {
        let not_after = ports.now().plus(QueuedEmail::NOTICE_LIFETIME);
        let to_action = |SealedEmail { id, content }| Action::QueueMail { id, subject, content, not_after };
        promised.emails.into_iter().map(to_action).collect()
    };
    for action in actions {
        if let Err(error) = ports.commit(actor.clone(), action).await {
            tracing::warn!(failure = %error, "a mail could not be queued");
        }
    }
}
