//! The zones of nodes, the tie-breakers and the standby.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::instance::NodeRole;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::placement::{Placement, PlacementChange, Zone};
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

    /// A site learner, or one of two voters while a switch to it is half done.
    #[must_use]
    pub fn standby(&self) -> Option<NodeId> {
        self.marked_standby().filter(|node| self.instance(*node).is_some_and(|instance| instance.is_active()))
    }

    /// A removed node keeps the mark, in case its host joins again.
    fn marked_standby(&self) -> Option<NodeId> {
        self.placements.iter().find(|(_, placement)| placement.standby).map(|(node, _)| *node)
    }

    /// Sets the zone of an epoch's founder before it starts.
    pub fn place_founder(&mut self, node: NodeId, zone: Zone, at: Timestamp) {
        ApplyContext::offline(self, node, at).change_placement(node, PlacementChange::Zone(zone));
    }
}

impl ApplyContext<'_> {
    pub(super) fn place_node(&mut self, node: NodeId, change: PlacementChange) -> CommandOutcome {
        let instance = self.state.instance(node).filter(|instance| instance.is_active());
        let role = instance.ok_or(Rejection::NotFound)?.role;
        if change == PlacementChange::Standby(true) && role != NodeRole::SiteLearner {
            return Err(Rejection::ConditionFailed { current: None });
        }
        self.change_placement(node, change);
        Ok(CommandEffect::Done)
    }

    /// A host that joins again, under the same name and address, stands where it stood.
    pub(super) fn inherit_placement(&mut self, node: NodeId) {
        let Some(new) = self.state.instance(node) else { return };
        let role = new.role;
        let former = self.state.instances.values().rev().find(|former| {
            former.id != node && former.name == new.name && former.cluster_address == new.cluster_address
        });
        let placement = former.map(|former| self.state.placement(former.id)).unwrap_or_default();
        if let Some(zone) = placement.zone {
            self.change_placement(node, PlacementChange::Zone(zone));
        }
        if placement.standby && role == NodeRole::SiteLearner {
            self.change_placement(node, PlacementChange::Standby(true));
        }
        if placement.tie_breaker && role == NodeRole::Voter {
            self.change_placement(node, PlacementChange::TieBreaker(true));
        }
    }

    pub(super) fn unmark_tie_breaker(&mut self, node: NodeId) {
        if self.state.is_tie_breaker(node) {
            self.change_placement(node, PlacementChange::TieBreaker(false));
        }
    }

    /// Follows a change of the voters. The demotion that ends a switch also passes the mark on, so no crash can lose it.
    pub(super) fn update_standby(&mut self, demoted: Option<NodeId>) {
        let voters = self.state.instances().filter(|node| node.is_active() && node.role == NodeRole::Voter);
        let voters: Vec<NodeId> = voters.map(|voter| voter.id).collect();
        let Some(standby) = self.state.standby().filter(|standby| voters.contains(standby)) else { return };
        match (voters.len(), demoted) {
            (1, Some(former)) => self.change_placement(former, PlacementChange::Standby(true)),
            (2, _) => {}
            _ => self.change_placement(standby, PlacementChange::Standby(false)),
        }
    }

    fn change_placement(&mut self, node: NodeId, change: PlacementChange) {
        if change == PlacementChange::Standby(true)
            && let Some(former) = self.state.marked_standby().filter(|former| *former != node)
        {
            self.change_placement(former, PlacementChange::Standby(false));
        }
        let mut placement = self.state.placement(node);
        match &change {
            PlacementChange::Zone(zone) => placement.zone = Some(zone.clone()),
            PlacementChange::NoZone => placement.zone = None,
            PlacementChange::TieBreaker(is_on) => placement.tie_breaker = *is_on,
            PlacementChange::Standby(is_on) => placement.standby = *is_on,
        }
        self.state.edit().placements().insert(node, placement);
        self.audit(AuditEvent::NodePlaced(node, change), None);
    }
}
