//! The zones of nodes, and the tie-breakers.

use super::ApplyContext;
use crate::state::audit::{Actor, AuditEvent};
use crate::state::instance::NodeRole;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::placement::{Placement, PlacementChange, Zone};
use crate::state::{CellKey, RealmState};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::NodeId;
use crate::types::time::Timestamp;

impl RealmState {
    #[must_use]
    pub fn placement(&self, node: NodeId) -> Placement {
        self.placements.get(&node).cloned().unwrap_or_default()
    }

    #[must_use]
    pub fn is_tie_breaker(&self, node: NodeId) -> bool {
        self.placements.get(&node).is_some_and(|placement| placement.tie_breaker)
    }

    /// Sets the zone of an epoch's founder before it starts. Returns false if the feature level has no zones.
    #[must_use]
    pub fn place_founder(&mut self, node: NodeId, zone: Zone, at: Timestamp) -> bool {
        if self.level < FeatureLevel::NINTH {
            return false;
        }
        let actor = Actor::LocalOperator(node);
        let mut context = ApplyContext { state: self, touched: Vec::new(), at, actor, detail: None };
        context.change_placement(node, PlacementChange::Zone(zone));
        true
    }
}

impl ApplyContext<'_> {
    pub(super) fn place_node(&mut self, node: NodeId, change: PlacementChange) -> CommandOutcome {
        self.state.instance(node).filter(|instance| instance.is_active()).ok_or(Rejection::NotFound)?;
        self.change_placement(node, change);
        Ok(CommandEffect::Done)
    }

    /// A host that joins again, under the same name and address, stands where it stood.
    pub(super) fn inherit_placement(&mut self, node: NodeId) {
        let Some(new) = self.state.instance(node) else { return };
        let is_voter = new.role == NodeRole::Voter;
        let former = self.state.instances.values().rev().find(|former| {
            former.id != node && former.name == new.name && former.cluster_address == new.cluster_address
        });
        let placement = former.map(|former| self.state.placement(former.id)).unwrap_or_default();
        if let Some(zone) = placement.zone {
            self.change_placement(node, PlacementChange::Zone(zone));
        }
        if placement.tie_breaker && is_voter {
            self.change_placement(node, PlacementChange::TieBreaker(true));
        }
    }

    pub(super) fn unmark_tie_breaker(&mut self, node: NodeId) {
        if self.state.is_tie_breaker(node) {
            self.change_placement(node, PlacementChange::TieBreaker(false));
        }
    }

    fn change_placement(&mut self, node: NodeId, change: PlacementChange) {
        let mut placement = self.state.placement(node);
        match &change {
            PlacementChange::Zone(zone) => placement.zone = Some(zone.clone()),
            PlacementChange::NoZone => placement.zone = None,
            PlacementChange::TieBreaker(is_on) => placement.tie_breaker = *is_on,
        }
        self.state.placements.insert(node, placement);
        self.touch(CellKey::Placement(node));
        self.audit(AuditEvent::NodePlaced(node, change), None);
    }
}
