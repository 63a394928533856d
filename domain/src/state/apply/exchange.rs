//! Exchanges: begun once, ended once, and forgotten.

use super::ApplyContext;
use crate::authentication::exchange::{Exchange, ExchangeKind};
use crate::planted::{self, PlantedBug};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::{ExchangeId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::Span;
use uuid::Uuid;

impl RealmState {
    #[must_use]
    pub fn exchange(&self, subject: KeyedHash, id: ExchangeId) -> Option<&Exchange> {
        self.exchanges.get(&(subject, id))
    }

    fn exchanges_of(&self, subject: KeyedHash) -> impl Iterator<Item = &Exchange> {
        let first = ExchangeId(Uuid::nil());
        let last = ExchangeId(Uuid::max());
        self.exchanges.range((subject, first)..=(subject, last)).map(|(_, exchange)| exchange)
    }
}

impl ApplyContext<'_> {
    pub(super) fn begin_exchange(
        &mut self,
        subject: KeyedHash,
        id: ExchangeId,
        kind: ExchangeKind,
        lifetime: Span,
    ) -> CommandOutcome {
        if self.state.exchange(subject, id).is_some() && !planted::is_active(PlantedBug::RepeatExchange) {
            return Err(Rejection::TicketUsed);
        }
        let mut lifetime = lifetime.min(Exchange::MAX_LIFETIME);
        if matches!(kind, ExchangeKind::Message | ExchangeKind::MessageAfterProof) {
            if let Some(until) = Exchange::next_message_at(self.state.exchanges_of(subject), kind, self.at) {
                return Err(Rejection::Locked { until });
            }
            lifetime = lifetime.max(Exchange::RATE_WINDOW);
        }
        let exchange = Exchange { kind, started_at: self.at, until: self.at.plus(lifetime), result: None };
        self.state.edit().exchanges().insert((subject, id), exchange);
        self.audit(AuditEvent::ExchangeBegun(kind), Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn end_exchange(
        &mut self,
        subject: KeyedHash,
        id: ExchangeId,
        result: Sealed,
    ) -> CommandOutcome {
        if result.0.as_bytes().len() > Exchange::MAX_RESULT_BYTES {
            return Err(Rejection::TooLarge);
        }
        let exchange = self.state.edit().exchanges().get_mut(&(subject, id)).ok_or(Rejection::NotFound)?;
        if exchange.result.is_some() {
            return Err(Rejection::TicketUsed);
        }
        exchange.result = Some(result);
        Ok(CommandEffect::Done)
    }
}
