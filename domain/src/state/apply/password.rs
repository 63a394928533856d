//! What the state keeps for password policies: the users' earlier passwords, and the status of the domain controllers.

use super::ApplyContext;
use crate::authentication::hash_list::HashList;
use crate::authentication::password_record::{LongPassword, PasswordRecord};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::controllers::DomainStatus;
use crate::state::outcome::{CommandEffect, CommandOutcome};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{ConnectionId, KeyedHash};
use std::sync::Arc;

/// The most users whose earlier passwords one sweep removes. Other commands wait meanwhile.
const MAX_EVICTIONS_PER_SWEEP: usize = 10_000;

impl RealmState {
    #[must_use]
    pub fn password_record(&self, subject: KeyedHash) -> Option<&PasswordRecord> {
        self.password_records.get(&subject).map(Arc::as_ref)
    }

    /// Whether it has earlier passwords that no policy needs any more.
    pub(super) fn has_unused_password_records(&self) -> bool {
        !self.needs_password_records() && !self.password_records.is_empty()
    }

    fn needs_password_records(&self) -> bool {
        self.domain_history_since.is_some()
            || self.config.as_ref().is_none_or(|config| config.needs_password_records())
    }

    /// The domains whose controllers have rules of this realm.
    pub fn controllers(&self) -> impl Iterator<Item = (ConnectionId, &DomainStatus)> {
        self.controllers.iter().map(|(connection, status)| (*connection, status))
    }
}

impl ApplyContext<'_> {
    /// Puts these passwords before the remembered ones, and keeps the first `keep` different ones.
    pub(super) fn remember_passwords(
        &mut self,
        subject: KeyedHash,
        newest: Vec<KeyedHash>,
        keep: u32,
        long: Option<LongPassword>,
    ) -> CommandOutcome {
        // If no policy asks for them, they are for a controller that skips its history on a reset.
        if self.state.level.has_safe_defaults() && !self.state.needs_password_records() {
            *self.state.edit().domain_history_since() = Some(self.at);
        }
        let earlier = self.state.edit().password_records().remove(&subject).unwrap_or_default();
        let (newest, limit) = (HashList::from(newest), keep.min(PasswordRecord::MAX_PASSWORDS) as usize);
        let latest = if self.state.level >= FeatureLevel::TWELFTH {
            newest.shortened().followed_by(&earlier.latest.shortened(), limit)
        } else {
            newest.followed_by(&earlier.latest, limit)
        };
        if !latest.is_empty() || long.is_some() {
            self.state.edit().password_records().insert(subject, Arc::new(PasswordRecord { latest, long }));
        }
        Ok(CommandEffect::Done)
    }

    pub(super) fn sweep_password_records(&mut self) {
        if !self.state.has_unused_password_records() {
            return;
        }
        // Feature level 7 removes all at once.
        let limit =
            if self.state.level >= FeatureLevel::EIGHTH { MAX_EVICTIONS_PER_SWEEP } else { usize::MAX };
        for subject in self.state.password_records.keys().take(limit).copied().collect::<Vec<_>>() {
            self.state.edit().password_records().remove(&subject);
        }
    }

    pub(super) fn record_controllers(
        &mut self,
        connection: ConnectionId,
        status: Option<DomainStatus>,
    ) -> CommandOutcome {
        let before = self
            .state
            .edit()
            .controllers()
            .remove(&connection)
            .map(|status| status.controllers)
            .unwrap_or_default();
        let Some(status) = status else { return Ok(CommandEffect::Done) };
        for current in &status.controllers {
            if !before
                .iter()
                .any(|previous| previous.name == current.name && previous.enforcement == current.enforcement)
            {
                let controller = current.name.clone();
                let enforcement = current.enforcement;
                self.audit(AuditEvent::ControllerChanged { controller, enforcement }, None);
            }
        }
        self.state.edit().controllers().insert(connection, status);
        Ok(CommandEffect::Done)
    }
}
