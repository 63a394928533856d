//! Delays a shorter retention of the history, so that a mistake can be undone before anything is deleted.

use super::ApplyContext;
use crate::config::{HistorySettings, RealmConfig, RetentionHold};
use crate::state::RealmState;
use crate::types::feature_level::FeatureLevel;
use crate::types::time::{Span, Timestamp};

impl RealmState {
    /// The earlier, longer retention, while it still applies.
    #[must_use]
    pub fn retention_hold(&self, now: Timestamp) -> Option<RetentionHold> {
        let configured = self.config()?.general.history.retention_days;
        self.retention_hold.filter(|hold| now < hold.until && hold.days > configured)
    }

    #[must_use]
    pub fn retention_days(&self, now: Timestamp) -> Option<u16> {
        let configured = self.config()?.general.history.retention_days;
        Some(self.retention_hold(now).map_or(configured, |hold| hold.days))
    }

    /// Entries before this time have expired. The last record must agree with `now`, so that one wrong clock removes nothing.
    #[must_use]
    pub fn expiry_cutoff(&self, now: Timestamp) -> Option<Timestamp> {
        let now = now.min(self.audit().next_back()?.at);
        Some(now.minus(Span::days(self.retention_days(now)?.into())))
    }
}

impl ApplyContext<'_> {
    /// Call it before `next` is in force.
    pub(super) fn hold_retention(&mut self, next: &RealmConfig) {
        let configured = self.state.config().map_or(0, |config| config.general.history.retention_days);
        if self.state.level >= FeatureLevel::TENTH
            && next.general.history.retention_days < configured
            && let Some(days) = self.state.retention_days(self.at)
        {
            let until = self.at.plus(HistorySettings::DELETION_DELAY);
            *self.state.edit().retention_hold() = Some(RetentionHold { days, until });
        }
    }

    pub(super) fn end_retention_hold(&mut self) {
        *self.state.edit().retention_hold() = None;
    }
}
