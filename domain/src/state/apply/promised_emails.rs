//! Queues the emails that commit with a change, and holds those of an open ticket.

use super::ApplyContext;
use crate::authentication::email_code::SealedEmail;
use crate::email::QueuedEmail;
use crate::state::audit::{Actor, AuditEvent};
use crate::state::command::{Action, PromisedEmails};
use crate::state::outcome::CommandOutcome;
use crate::types::ids::{KeyedHash, TicketId};

impl ApplyContext<'_> {
    pub(super) fn apply_with_emails(&mut self, action: Action, emails: PromisedEmails) -> CommandOutcome {
        let held_by = if let Action::OpenTicket { ticket, .. } = action { Some(ticket) } else { None };
        if let Action::CloseTicket { ticket, .. } = action {
            self.end_hold(ticket, false);
        }
        let effect = self.apply_action(action)?;
        self.queue_promised_emails(emails, held_by);
        Ok(effect)
    }

    /// The command's note is about its change, so the records of the emails get none.
    pub(super) fn queue_promised_emails(&mut self, promised: PromisedEmails, held_by: Option<TicketId>) {
        self.detail = None;
        if promised.subject.is_none() {
            self.actor = Actor::Realm;
        }
        for email in promised.emails {
            self.queue_notice(promised.subject, email, held_by);
        }
    }

    pub(super) fn queue_notices(&mut self, subject: KeyedHash, emails: Vec<SealedEmail>) {
        emails.into_iter().for_each(|email| self.queue_notice(Some(subject), email, None));
    }

    /// Queues or drops the emails that a ticket holds.
    pub(super) fn end_hold(&mut self, ticket: TicketId, are_sent: bool) {
        let held = self.state.outbox().filter(|email| email.held_by == Some(ticket));
        for email in held.cloned().collect::<Vec<_>>() {
            self.state.edit().outbox().remove(&email.id);
            if let Some(content) = email.content().filter(|_| are_sent) {
                self.queue_notice(
                    email.subject,
                    SealedEmail { id: email.id, content: content.clone() },
                    None,
                );
            }
        }
    }

    /// A refusal is only audited: it must not keep a stolen credential or password valid.
    fn queue_notice(&mut self, subject: Option<KeyedHash>, email: SealedEmail, held_by: Option<TicketId>) {
        let SealedEmail { id, content } = email;
        let email =
            QueuedEmail::new(id, subject, content, self.at, self.at.plus(QueuedEmail::NOTICE_LIFETIME));
        let room = if self.state.level.has_safe_defaults() { QueuedEmail::PROMISED_ROOM } else { 1 };
        match self.admit_email(QueuedEmail { held_by, ..email }, room) {
            Ok(()) if held_by.is_some() => {}
            Ok(()) => self.audit(AuditEvent::MailQueued(id), subject),
            Err(refusal) => self.audit(AuditEvent::Refused(refusal), subject),
        }
    }
}
