//! Configuration changes: compare-and-set on the revision that the editor saw. Each revision is kept for a while.

use super::ApplyContext;
use crate::config::{ConfigChange, InvalidField, RealmConfig, ValidationError};
use crate::state::CellKey;
use crate::state::audit::AuditEvent;
use crate::state::config_history::{RevisionOrigin, StoredRevision, surplus};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::realm_keys::unopenable;
use crate::types::ids::Revision;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn change_config(&mut self, base: Revision, change: ConfigChange) -> CommandOutcome {
        let config = self.state.config.as_ref().ok_or(Rejection::NoRealm)?;
        if config.revision != base {
            return Err(Rejection::StaleRevision { current: config.revision });
        }
        let mut next = config.changed(change, self.state.level).map_err(|fields| self.invalid(fields))?;
        next.revision = next.revision.max(self.first_revision());
        let unopenable = self.state.keys.as_ref().map(|keys| unopenable(keys, &next)).unwrap_or_default();
        if !unopenable.is_empty() {
            return Err(self.invalid(unopenable));
        }
        if let Some(index) = self.state.find_spanning_connection(&next) {
            let field = format!("connections[{index}].base");
            return Err(self.invalid(vec![InvalidField { field, fault: ValidationError::SpansDirectories }]));
        }
        let revision = next.revision;
        self.put_in_force(next);
        self.audit(AuditEvent::ConfigChanged(revision), None);
        Ok(CommandEffect::Config(revision))
    }

    /// The lowest number for a new revision. After a restore, the numbers of revisions made since the backup must not
    /// be reused: runs and configuration trees refer to them. A later epoch's number is its start time in seconds, so
    /// it is higher than all of them.
    fn first_revision(&self) -> Revision {
        Revision(self.state.realm.as_ref().map_or(0, |realm| realm.epoch.into()))
    }

    /// Puts a configuration in force, and trims the history to its limits.
    pub(super) fn put_in_force(&mut self, config: RealmConfig) {
        self.place_webhooks(&config);
        let config = Arc::new(config);
        let origin = RevisionOrigin { at: self.at, actor: self.actor.clone(), detail: self.detail.clone() };
        self.keep(StoredRevision::new(Arc::clone(&config), Some(origin)));
        self.state.config = Some(config);
        self.touch(CellKey::Config);
        self.record_directories();
        for revision in surplus(&self.state.revisions) {
            self.state.revisions.remove(&revision);
            self.touch(CellKey::Revision(revision));
        }
    }

    fn keep(&mut self, kept: StoredRevision) {
        let revision = kept.config.revision;
        self.state.revisions.insert(revision, kept);
        self.touch(CellKey::Revision(revision));
    }
}
