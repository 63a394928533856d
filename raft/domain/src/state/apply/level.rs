//! Raises the feature level.

use super::ApplyContext;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::NodeId;
use std::collections::BTreeSet;

impl ApplyContext<'_> {
    pub(super) fn raise_level(
        &mut self,
        from: FeatureLevel,
        to: FeatureLevel,
        confirmed_nodes: &[NodeId],
    ) -> CommandOutcome {
        let level = self.state.level;
        let confirmed_nodes = confirmed_nodes.iter().copied().collect::<BTreeSet<_>>();
        let all_confirmed =
            self.state.instances.values().all(|node| node.is_removed() || confirmed_nodes.contains(&node.id));
        if from != level || to != level.next() || !all_confirmed {
            return Err(Rejection::ConditionFailed { current: Some(level.number().into()) });
        }
        *self.state.edit().level() = to;
        if to == FeatureLevel::NINTH {
            self.mark_audited_removals();
        }
        if to == FeatureLevel::TENTH {
            self.store_inferred_suspensions();
        }
        if to == FeatureLevel::ELEVENTH {
            self.store_token_roots();
            self.revoke_lost_tokens();
        }
        self.record_directories();
        self.audit(AuditEvent::LevelRaised(to), None);
        Ok(CommandEffect::Done)
    }
}
