//! Sweeps: the steps that the tables name for their expiry.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::outcome::{CommandEffect, CommandOutcome};
use crate::state::table::SweepStep;
use crate::types::time::Timestamp;

impl RealmState {
    /// Whether a sweep at this time would change anything.
    #[must_use]
    pub fn is_sweep_due(&self, at: Timestamp) -> bool {
        Self::sweep_steps().into_iter().any(|step| match step {
            SweepStep::Tickets => self.tickets().any(|ticket| ticket.is_overdue(at)),
            SweepStep::Keys => self.is_key_overdue(at),
            SweepStep::Requests => self.has_evictable_requests(at),
            SweepStep::Calls => self.ended_calls(at).next().is_some(),
            SweepStep::ExpiredRows => self.expired_keys(at).next().is_some(),
            SweepStep::Trust => self.trust.values().any(|record| at >= record.review_at),
            SweepStep::PasswordRecords => self.has_unused_password_records(),
            SweepStep::BulkTasks => self.bulk_tasks.values().any(|task| task.is_past_retention(at)),
            SweepStep::Outbox => {
                self.outbox().any(|email| email.is_expired(at) || email.is_past_retention(at))
            }
        })
    }

    fn is_key_overdue(&self, at: Timestamp) -> bool {
        self.keys().is_some_and(|keys| keys.is_overdue(at))
    }
}

impl ApplyContext<'_> {
    pub(super) fn sweep(&mut self) -> CommandOutcome {
        for step in RealmState::sweep_steps() {
            match step {
                SweepStep::Tickets => self.close_overdue_tickets()?,
                SweepStep::Keys if self.state.is_key_overdue(self.at) => self.activate_next_key(),
                SweepStep::Keys => {}
                SweepStep::Requests => self.sweep_requests(),
                SweepStep::Calls => self.remove_cells(self.state.ended_calls(self.at).collect()),
                SweepStep::ExpiredRows => self.remove_cells(self.state.expired_keys(self.at).collect()),
                SweepStep::Trust => self.sweep_trust(),
                SweepStep::PasswordRecords => self.sweep_password_records(),
                SweepStep::BulkTasks => self.sweep_bulk_tasks(),
                SweepStep::Outbox => self.sweep_outbox()?,
            }
        }
        Ok(CommandEffect::Done)
    }
}
