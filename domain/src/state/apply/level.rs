//! Raises the feature level, and migrates the state to it.

use super::ApplyContext;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::NodeId;
use std::collections::BTreeSet;

type Migration<'a> = fn(&mut ApplyContext<'a>);

impl<'a> ApplyContext<'a> {
    /// What the raise to a level changes in the state, in this order. Logs replay it, so a released row never changes.
    const RAISES: [(FeatureLevel, Migration<'a>); 7] = [
        (FeatureLevel::NINTH, Self::mark_audited_removals),
        (FeatureLevel::TENTH, Self::store_inferred_suspensions),
        (FeatureLevel::ELEVENTH, Self::store_token_roots),
        (FeatureLevel::ELEVENTH, Self::revoke_lost_tokens),
        (FeatureLevel::TWELFTH, Self::store_window_events),
        (FeatureLevel::TWELFTH, Self::store_open_objections),
        (FeatureLevel::TWELFTH, Self::adopt_safe_defaults),
    ];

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
        self.raise_by_one();
        Ok(CommandEffect::Done)
    }

    /// For the founder of an epoch, which is the only node.
    pub(super) fn raise_to_floor(&mut self) {
        while self.state.is_below_floor() {
            self.raise_by_one();
        }
    }

    fn raise_by_one(&mut self) {
        let to = self.state.level.next();
        *self.state.edit().level() = to;
        for (_, migrate) in Self::RAISES.into_iter().filter(|(level, _)| *level == to) {
            migrate(self);
        }
        self.record_directories();
        self.audit(AuditEvent::LevelRaised(to), None);
    }
}
