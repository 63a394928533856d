//! Corrects times recorded by fast clocks, once the clocks are right again. Otherwise a lock, the pause between two
//! emailed codes, or an unclosed ticket could last for years.

use super::ApplyContext;
use crate::authentication::objection::Objection;
use crate::policy::helpdesk::CallerVerification;
use crate::state::command::Action;
use crate::state::ticket::{Ticket, TicketState};

impl ApplyContext<'_> {
    /// Moves times that lie in the future to now.
    pub(super) fn clamp_future_times(&mut self) {
        let now = self.at;
        for (target, counter) in &self.state.counters.clone() {
            if let Some(counter) = counter.clamped_to(now) {
                self.state.edit().counters().insert(*target, counter);
            }
        }
        for (subject, code) in &self.state.email_codes.clone() {
            if let Some(code) = code.clamped_to(now) {
                self.state.edit().email_codes().insert(*subject, code);
            }
        }
        for (&(subject, id), exchange) in &self.state.exchanges.clone() {
            if let Some(exchange) = exchange.clamped_to(now) {
                self.state.edit().exchanges().insert((subject, id), exchange);
            }
        }
        for (subject, call) in &self.state.calls.clone() {
            if call.until > now.plus(CallerVerification::MAX_VALIDITY) {
                self.state.edit().calls().remove(subject);
            }
        }
        for (subject, mut record) in self.state.objections.clone() {
            if let Some(objection) = &mut record.latest
                && objection.at > now.plus(Objection::MAX_CLOCK_LEAD)
            {
                objection.at = now;
                objection.disputed_until = now;
                objection.notified_at = objection.notified_at.min(now);
                self.state.edit().objections().insert(subject, record);
            }
        }
        for (key, mut events) in self.state.recent_events.clone() {
            let until = now.plus(key.1.lifetime());
            if events.until > until {
                events.until = until;
                events.latest.iter_mut().for_each(|event| event.at = event.at.min(now));
                self.state.edit().recent_events().insert(key, events);
            }
        }
        let expires_at = now.plus(Action::MAX_TICKET_LIFETIME);
        for (id, ticket) in &self.state.tickets.clone() {
            if ticket.state == TicketState::Open && ticket.expires_at > expires_at {
                self.state.edit().tickets().insert(*id, Ticket { expires_at, ..ticket.clone() });
            }
        }
    }
}
