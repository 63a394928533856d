//! Tickets: opened before the directory is asked, closed after, never opened twice.

use super::ApplyContext;
use crate::authentication::lockout::AttemptTarget;
use crate::planted::{self, PlantedBug};
use crate::state::audit::{Actor, AuditEvent};
use crate::state::command::Action;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::ticket::{Ticket, TicketKind, TicketResult, TicketState};
use crate::state::{CellKey, RealmState};
use crate::types::ids::{KeyedHash, NodeId, TicketId};
use crate::types::time::{Span, Timestamp};
use uuid::Uuid;

fn is_expired(ticket: &Ticket, at: Timestamp) -> bool {
    ticket.state == TicketState::Open && at >= ticket.expires_at
}

fn is_past_retention(ticket: &Ticket, at: Timestamp) -> bool {
    matches!(&ticket.state, TicketState::Closed { at: closed, .. } if at.since(*closed) > Ticket::CLOSED_RETENTION)
}

impl RealmState {
    /// Stores a ticket, and indexes it while it is open.
    pub(crate) fn insert_ticket(&mut self, id: TicketId, ticket: Ticket) {
        if ticket.state == TicketState::Open {
            self.open_tickets.insert((ticket.subject, id));
        } else {
            self.open_tickets.remove(&(ticket.subject, id));
        }
        self.tickets.insert(id, ticket);
    }

    fn open_tickets_of(&self, subject: KeyedHash) -> impl Iterator<Item = &Ticket> {
        let open =
            self.open_tickets.range((subject, TicketId(Uuid::nil()))..=(subject, TicketId(Uuid::max())));
        open.filter_map(|(_, id)| self.tickets.get(id))
    }

    /// Whether a sweep at this time would change anything.
    #[must_use]
    pub fn is_sweep_due(&self, at: Timestamp) -> bool {
        self.tickets.values().any(|ticket| is_expired(ticket, at) || is_past_retention(ticket, at))
            || self.counters.values().any(|counter| at >= counter.forget_at)
            || self.successful_attempts.values().any(|successes| successes.recent_count(at) == 0)
            || self.keys.as_ref().is_some_and(|keys| keys.is_overdue(at))
            || self.passcodes.values().any(|passcode| at >= passcode.until)
            || self.email_codes.values().any(|code| code.is_expired(at))
            || self.calls.values().any(|call| at >= call.until)
            || self.exchanges.values().any(|exchange| at >= exchange.until)
            || self.ended_sessions.values().any(|until| at >= *until)
            || self.claimed_staff.values().any(|claimed| at >= claimed.until)
            || self.approvals.values().any(|approval| at >= approval.until)
            || self.approver_cooldowns.values().any(|end| at >= *end)
            || self.cookies.values().any(|cookie| at >= cookie.until)
            || self.trust.values().any(|record| at >= record.review_at)
            || self.objections.values().any(|record| record.is_expired(at))
            || self.revocations.values().any(|revocation| revocation.is_expired(at))
            || self.offline.responses.values().any(|response| at >= response.until)
            || self.bulk_tasks.values().any(|task| task.is_past_retention(at))
            || self.has_unused_password_records()
            || self.has_evictable_requests(at)
            || self.outbox.values().any(|email| email.is_expired(at) || email.is_past_retention(at))
    }
}

impl ApplyContext<'_> {
    pub(super) fn open_ticket(
        &mut self,
        id: TicketId,
        subject: KeyedHash,
        kind: TicketKind,
        node: NodeId,
        lifetime: Span,
    ) -> CommandOutcome {
        // An attacker who guesses a user's answers must not keep the helpdesk from helping that user, nor the realm from
        // ending an old password.
        let ends_old_password = self.actor == Actor::Realm && kind == TicketKind::MustChange;
        if let Some(until) = self.state.locked_until(AttemptTarget::User(subject), self.at)
            && !self.is_by_helpdesk()
            && !ends_old_password
        {
            return Err(Rejection::Locked { until });
        }
        let at = self.at;
        let has_conflict =
            self.state.open_tickets_of(subject).any(|other| other.is_live(at) && other.kind.excludes(kind));
        let used = self.state.tickets.contains_key(&id) && !planted::is_active(PlantedBug::ReplayTicket);
        if used || has_conflict {
            return Err(Rejection::TicketUsed);
        }
        let ticket = Ticket {
            id,
            subject,
            kind,
            node,
            opened_at: at,
            expires_at: at.plus(lifetime.min(Action::MAX_TICKET_LIFETIME)),
            state: TicketState::Open,
        };
        self.state.insert_ticket(id, ticket);
        self.touch(CellKey::Ticket(id));
        self.audit(AuditEvent::TicketOpened(id, kind), Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn close_ticket(&mut self, id: TicketId, result: TicketResult) -> CommandOutcome {
        let at = self.at;
        let ticket = self.state.tickets.get(&id).ok_or(Rejection::NotFound)?;
        // A sweep may have closed the ticket as unknown before the result arrived. Only that result can be replaced.
        let replaceable = matches!(
            &ticket.state,
            TicketState::Open | TicketState::Closed { result: TicketResult::Unknown, .. }
        );
        if !replaceable {
            return Err(Rejection::TicketUsed);
        }
        let closed = Ticket { state: TicketState::Closed { result: result.clone(), at }, ..ticket.clone() };
        let subject = closed.subject;
        self.state.insert_ticket(id, closed);
        self.touch(CellKey::Ticket(id));
        self.audit(AuditEvent::TicketClosed(id, result), Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn sweep(&mut self) -> CommandOutcome {
        let at = self.at;
        let overdue: Vec<TicketId> = self
            .state
            .tickets
            .values()
            .filter(|ticket| is_expired(ticket, at))
            .map(|ticket| ticket.id)
            .collect();
        for id in overdue {
            self.close_ticket(id, TicketResult::Unknown)?;
        }
        let old: Vec<TicketId> = self
            .state
            .tickets
            .values()
            .filter(|ticket| is_past_retention(ticket, at))
            .map(|ticket| ticket.id)
            .collect();
        for id in old {
            self.state.tickets.remove(&id);
            self.touch(CellKey::Ticket(id));
        }
        let idle: Vec<AttemptTarget> = self
            .state
            .counters
            .iter()
            .filter(|(_, counter)| at >= counter.forget_at)
            .map(|(target, _)| *target)
            .collect();
        for target in idle {
            self.state.counters.remove(&target);
            self.touch(CellKey::Counter(target));
        }
        if self.state.keys.as_ref().is_some_and(|keys| keys.is_overdue(at)) {
            self.activate_next_key();
        }
        self.sweep_requests();
        self.sweep_successful_attempts();
        self.sweep_passcodes();
        self.sweep_email_codes();
        // Before the sessions: a call has ended with its run.
        self.sweep_calls();
        self.sweep_sessions();
        self.sweep_cookies();
        self.sweep_revocations();
        self.sweep_objections();
        self.sweep_claimed_staff();
        self.sweep_approvals();
        self.sweep_trust();
        self.sweep_exchanges();
        self.sweep_password_records();
        self.sweep_offline_responses();
        self.sweep_bulk_tasks();
        self.sweep_outbox()?;
        Ok(CommandEffect::Done)
    }
}
