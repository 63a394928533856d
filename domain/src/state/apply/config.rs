//! Configuration changes: compare-and-set on the revision that the editor saw. Each revision is kept for a while.

use super::ApplyContext;
use crate::config::{ConfigChange, InvalidField, RealmConfig, ValidationError};
use crate::state::audit::AuditEvent;
use crate::state::config_history::{RevisionOrigin, StoredRevision, excess_revisions};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::realm_keys::lost_key_errors;
use crate::types::ids::Revision;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn change_config(&mut self, base: Revision, change: ConfigChange) -> CommandOutcome {
        let config = self.state.config.as_ref().ok_or(Rejection::NoRealm)?;
        if config.revision != base {
            return Err(Rejection::StaleRevision { current: config.revision });
        }
        let mut next = config
            .with_change_by(change, self.validation_rules())
            .map_err(|fields| self.config_rejection(fields))?;
        next.revision = next.revision.max(self.min_revision());
        if self.state.level.has_safe_defaults() {
            next.turn_protections_on();
        }
        let unopenable =
            self.state.keys.as_ref().map(|keys| lost_key_errors(keys, &next)).unwrap_or_default();
        if !unopenable.is_empty() {
            return Err(self.config_rejection(unopenable));
        }
        if let Some(index) = self.state.find_spanning_connection(&next) {
            let field = format!("connections[{index}].base");
            return Err(
                self.config_rejection(vec![InvalidField { field, error: ValidationError::SpansDirectories }])
            );
        }
        let revision = next.revision;
        self.activate_config(next);
        self.audit(AuditEvent::ConfigChanged(revision), None);
        Ok(CommandEffect::Config(revision))
    }

    /// The lowest number for a new revision. After a restore, the numbers of revisions made since the backup must not
    /// be reused: runs and configuration trees refer to them. A later epoch's number is its start time in seconds, so
    /// it is higher than all of them.
    pub(super) fn min_revision(&self) -> Revision {
        Revision(self.state.realm.as_ref().map_or(0, |realm| realm.epoch.into()))
    }

    /// Puts a configuration in force, and trims the history to its limits.
    pub(super) fn activate_config(&mut self, config: RealmConfig) {
        self.sync_webhook_positions(&config);
        self.record_passkey_domain(&config);
        self.hold_retention(&config);
        let config = Arc::new(config);
        let origin = RevisionOrigin { at: self.at, actor: self.actor.clone(), detail: self.detail.clone() };
        self.store_revision(StoredRevision::new(Arc::clone(&config), Some(origin)));
        *self.state.edit().config() = Some(config);
        self.record_directories();
        for revision in excess_revisions(&self.state.revisions) {
            self.state.edit().revisions().remove(&revision);
        }
    }

    fn store_revision(&mut self, stored: StoredRevision) {
        let revision = stored.config.revision;
        self.state.edit().revisions().insert(revision, stored);
    }
}
