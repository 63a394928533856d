//! Corrects times recorded by fast clocks, once the clocks are right again. Otherwise a lock, the pause between two
//! emailed codes, or an unclosed ticket could last for years.

use crate::authentication::objection::Objection;
use crate::policy::helpdesk::CallerVerification;
use crate::state::command::Action;
use crate::state::ticket::{Ticket, TicketState};
use crate::state::{CellKey, RealmState};
use crate::types::time::Timestamp;

impl RealmState {
    /// Moves times that lie in the future to now. Returns the cells that this changes.
    pub(super) fn clamp_future_times(&mut self, now: Timestamp) -> Vec<CellKey> {
        let mut touched = Vec::new();
        for (target, counter) in &self.counters.clone() {
            if let Some(counter) = counter.clamped_to(now) {
                self.counters.insert(*target, counter);
                touched.push(CellKey::Counter(*target));
            }
        }
        for (subject, code) in &self.email_codes.clone() {
            if let Some(code) = code.clamped_to(now) {
                self.email_codes.insert(*subject, code);
                touched.push(CellKey::MailCode(*subject));
            }
        }
        for (&(subject, id), exchange) in &self.exchanges.clone() {
            if let Some(exchange) = exchange.clamped_to(now) {
                self.exchanges.insert((subject, id), exchange);
                touched.push(CellKey::Exchange(subject, id));
            }
        }
        for (subject, call) in &self.calls.clone() {
            if call.until > now.plus(CallerVerification::MAX_VALIDITY) {
                self.calls.remove(subject);
                touched.push(CellKey::Call(*subject));
            }
        }
        for (subject, mut record) in self.objections.clone() {
            if let Some(objection) = &mut record.latest
                && objection.at > now.plus(Objection::MAX_CLOCK_LEAD)
            {
                objection.at = now;
                objection.disputed_until = now;
                objection.notified_at = objection.notified_at.min(now);
                self.objections.insert(subject, record);
                touched.push(CellKey::Objection(subject));
            }
        }
        let expires_at = now.plus(Action::MAX_TICKET_LIFETIME);
        for (id, ticket) in &self.tickets.clone() {
            if ticket.state == TicketState::Open && ticket.expires_at > expires_at {
                self.tickets.insert(*id, Ticket { expires_at, ..ticket.clone() });
                touched.push(CellKey::Ticket(*id));
            }
        }
        touched
    }
}
