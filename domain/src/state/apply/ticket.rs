//! Tickets: opened before the directory is asked, closed after, never opened twice.

use super::ApplyContext;
use crate::authentication::lockout::AttemptTarget;
use crate::planted::{self, PlantedBug};
use crate::state::RealmState;
use crate::state::audit::{Actor, AuditEvent};
use crate::state::command::Action;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::recent_events::EventKind;
use crate::state::ticket::{Ticket, TicketKind, TicketResult, TicketState};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{KeyedHash, NodeId, TicketId};
use crate::types::time::{Span, Timestamp};
use uuid::Uuid;

/// For each user and day. Each one gives a guesser of the password new tries.
const MAX_UNATTENDED_UNLOCKS: usize = 3;

impl RealmState {
    /// When the user may get the next unlock without an operator. None if they may now.
    #[must_use]
    pub fn unlock_limit_end(&self, subject: KeyedHash, now: Timestamp) -> Option<Timestamp> {
        let oldest = self
            .live_events(Some(subject), EventKind::UnattendedUnlock, now)
            .nth(MAX_UNATTENDED_UNLOCKS - 1)?;
        Some(oldest.at.plus(EventKind::UnattendedUnlock.lifetime()))
    }
    fn open_tickets_of(&self, subject: KeyedHash) -> impl Iterator<Item = &Ticket> {
        let open =
            self.open_tickets.range((subject, TicketId(Uuid::nil()))..=(subject, TicketId(Uuid::max())));
        open.filter_map(|(_, id)| self.tickets.get(id))
    }
}

impl ApplyContext<'_> {
    /// Whether no operator has verified the caller.
    fn is_unattended_unlock(&self, kind: TicketKind) -> bool {
        kind == TicketKind::Unlock
            && matches!(self.actor, Actor::ApiToken(_) | Actor::LocalOperator(_))
            && self.state.level.has_safe_defaults()
    }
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
        if self.is_unattended_unlock(kind) {
            if let Some(until) = self.state.unlock_limit_end(subject, self.at) {
                return Err(Rejection::Locked { until });
            }
        } else if let Some(until) = self.state.locked_until(AttemptTarget::User(subject), self.at)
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
        self.state.edit().tickets().insert(id, ticket);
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
        // The password's counter mirrors the domain's. The counters that other methods share must stay, or each unlock would
        // give a guesser new attempts.
        if matches!(closed.kind, TicketKind::Unlock | TicketKind::Reset)
            && result == TicketResult::Done
            && !self.is_unattended_unlock(closed.kind)
            && self.state.level >= FeatureLevel::ELEVENTH
        {
            for key in Vec::from_iter(self.state.with_typed_names(subject)) {
                self.state.edit().counters().remove(&AttemptTarget::Password(key));
            }
        }
        self.state.edit().tickets().insert(id, closed);
        let is_unknown = result == TicketResult::Unknown;
        self.audit(AuditEvent::TicketClosed(id, result), Some(subject));
        self.end_hold(id, is_unknown);
        Ok(CommandEffect::Done)
    }

    pub(super) fn close_overdue_tickets(&mut self) -> Result<(), Rejection> {
        let overdue = self.state.tickets().filter(|ticket| ticket.is_overdue(self.at));
        for id in overdue.map(|ticket| ticket.id).collect::<Vec<_>>() {
            self.close_ticket(id, TicketResult::Unknown)?;
        }
        Ok(())
    }
}
