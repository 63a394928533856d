//! Records which directory owns each id.

use super::ApplyContext;
use crate::directory::DirectoryId;
use crate::state::audit::AuditEvent;
use crate::state::id_owner::{IdOwner, OwnerRecord, SharedId};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use std::sync::Arc;

impl ApplyContext<'_> {
    /// Skips the ids that have an owner, so that any leader can start again.
    pub(super) fn record_id_owners(&mut self, record: OwnerRecord) -> CommandOutcome {
        match record {
            OwnerRecord::Owned { directory, keys } if keys.len() <= OwnerRecord::MAX_IDS => {
                for key in keys {
                    if self.state.id_owner(key) == IdOwner::NotRecorded {
                        self.state.edit().id_owners().insert(key, directory);
                    }
                }
            }
            OwnerRecord::Shared(ids) if ids.len() <= OwnerRecord::MAX_IDS => {
                ids.into_iter().for_each(|id| self.record_shared_id(id));
            }
            OwnerRecord::Owned { .. } | OwnerRecord::Shared(_) => return Err(Rejection::TooLarge),
            OwnerRecord::Default { directory, revision } => {
                let current = self.state.config().ok_or(Rejection::NoRealm)?.revision;
                if current != revision {
                    return Err(Rejection::StaleRevision { current });
                }
                if self.state.default_owner.is_none() {
                    self.set_default_owner(directory);
                    self.audit(AuditEvent::IdOwnersRecorded, None);
                }
            }
        }
        Ok(CommandEffect::Done)
    }

    fn record_shared_id(&mut self, id: SharedId) {
        let key = id.bare_key;
        if self.state.id_owner(key) != IdOwner::NotRecorded {
            return;
        }
        self.state.edit().shared_ids().insert(key, id.guid);
        self.revoke_proofs(key, None);
        if self.state.had_factor(key) || self.state.credentials(key).next().is_some() {
            id.subjects.into_iter().for_each(|subject| self.mark_had_factor(subject));
        }
    }

    /// Records the directory of each new naming root. The only directory of a realm owns all ids.
    pub(super) fn record_directories(&mut self) {
        let Some(config) = self.state.config().cloned().filter(|_| self.state.level >= FeatureLevel::NINTH)
        else {
            return;
        };
        for connection in config.user_connections() {
            let directory = self.state.directory_of(&config, connection);
            if !connection.kind().is_windows_domain()
                && self.state.recorded_directory(connection).is_none()
                && let Some(root) = connection.naming_root()
            {
                Arc::make_mut(self.state.edit().naming_roots()).push((root, directory));
            }
            if self.state.default_owner.is_none() && !config.has_several_directories() {
                self.set_default_owner(directory);
            }
        }
    }

    fn set_default_owner(&mut self, directory: DirectoryId) {
        *self.state.edit().default_owner() = Some(directory);
    }
}
