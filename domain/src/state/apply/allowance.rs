//! Gives a realm the safe defaults of feature level 12, and records what it keeps allowing.

use super::ApplyContext;
use crate::state::allowance::AllowanceBatch;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::Revision;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn adopt_safe_defaults(&mut self) {
        let Some(current) = self.state.config.clone() else { return };
        *self.state.edit().allowance() = self.state.plan_allowance(self.at).map(Arc::new);
        let mut next = current.with_safe_defaults();
        // A new realm begins with them: its set-up link names its first revision.
        if current.revision == Revision(0) && current.connections.is_empty() {
            self.activate_config(next);
        } else if next != *current {
            let revision = current.revision.next().max(self.min_revision());
            next.revision = revision;
            self.activate_config(next);
            self.audit(AuditEvent::ConfigChanged(revision), None);
        }
    }

    pub(super) fn record_allowances(&mut self, batch: AllowanceBatch) -> CommandOutcome {
        if !self.state.awaits_allowances() {
            return Err(Rejection::NotFound);
        }
        for (subject, allowance) in batch.users {
            self.state.edit().user_allowances().insert(subject, allowance);
        }
        if let Some(allowance) = self.state.edit().allowance().as_mut().filter(|_| batch.is_last) {
            Arc::make_mut(allowance).awaits_users = false;
        }
        Ok(CommandEffect::Done)
    }
}
