//! Stores the events that rules must remember.

use super::ApplyContext;
use crate::state::audit::AuditRecord;

impl ApplyContext<'_> {
    pub(super) fn remember_event(&mut self, record: &AuditRecord) {
        if self.state.level.has_safe_defaults()
            && let Some(key) = self.state.event_key(record)
        {
            self.state.edit().recent_events().get_or_default(key).add(key.1, record);
        }
    }

    /// Keeps what rules have read from the audit window below feature level 12.
    pub(super) fn store_window_events(&mut self) {
        for (key, events) in self.state.events_in_window() {
            self.state.edit().recent_events().insert(key, events);
        }
        for record in self.state.audit.clone().values() {
            self.note_approver_cooldown(record);
        }
    }
}
