//! Records groups and OUs. Only an adoption changes the id that a name stands for.

use super::ApplyContext;
use crate::directory::DistinguishedName;
use crate::state::audit::AuditEvent;
use crate::state::known_objects::TrackingChange;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::ConnectionId;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn track_object(
        &mut self,
        connection: ConnectionId,
        name: DistinguishedName,
        change: TrackingChange,
    ) -> CommandOutcome {
        let object = match change {
            TrackingChange::Observe(object) => {
                if self.state.known_objects(connection).get(&name).is_some_and(|known| known.id != object.id)
                {
                    return Err(Rejection::ConditionFailed { current: None });
                }
                object
            }
            TrackingChange::Adopt(object) => {
                let mut replaced: Vec<_> = self.state.object_keys().cloned().collect();
                replaced.retain(|(owner, other)| {
                    other.is_same(&name) && self.state.shares_objects(*owner, connection)
                });
                for (owner, other) in replaced {
                    self.forget_object(owner, other);
                }
                self.audit(AuditEvent::ObjectAdopted, None);
                object
            }
            TrackingChange::Forget => {
                self.forget_object(connection, name);
                return Ok(CommandEffect::Done);
            }
        };
        self.state.edit().objects().insert((connection, name.clone()), Arc::new(object));
        Ok(CommandEffect::Done)
    }

    fn forget_object(&mut self, connection: ConnectionId, name: DistinguishedName) {
        self.state.edit().objects().remove(&(connection, name.clone()));
    }
}
