//! A tie-breaker hands leadership on, and the loss of each zone has the effect that `status` has announced.

use super::operator::{RealmOperator, put_label, step_error};
use crate::invariant::InvariantError;
use passquorum_domain::ports::{Consensus as _, MembershipAdmin as _};
use passquorum_domain::projections::zones::ZoneLoss;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::placement::{PlacementChange, Zone};
use passquorum_domain::types::ids::NodeId;
use rand::RngExt as _;
use std::collections::BTreeMap;

/// With three zones it is the only voter in the third.
const TIE_BREAKER: NodeId = NodeId(3);

pub(super) async fn run(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    operator.start_clients();
    let zones = place_nodes(operator).await?;
    let announced = operator
        .repeat("learn which zones the realm needs", |cluster| async move {
            let loss = ZoneLoss::from_members(&cluster.status().members);
            let is_complete = loss.survives.is_some()
                && loss.silent_voters.is_empty()
                && loss.voters_without_zone.is_empty();
            if is_complete { Ok(loss) } else { Err(loss.summary()) }
        })
        .await?;
    operator
        .repeat("make the tie-breaker lead", |cluster| async move {
            cluster.transfer_leader(Some(TIE_BREAKER), Actor::Realm).await
        })
        .await?;
    operator.strike_within(150);
    wait_for_ordinary_leader(operator).await?;
    for (zone, nodes) in zones {
        let survivor = operator.pick(NodeRole::Voter, &nodes)?;
        operator.lose(&nodes).await;
        if !announced.stops_realm.contains(&zone) {
            operator.strike_within(50);
            operator.commit(&format!("write without zone {zone}"), &survivor, put_label("zone")).await?;
        } else if operator.can_write(&survivor).await {
            let what =
                format!("node {} wrote without zone {zone}, against: {}", survivor.id, announced.summary());
            return Err(InvariantError::new("zone-loss", what));
        }
        operator.end_faults().await;
    }
    wait_for_ordinary_leader(operator).await
}

async fn place_nodes(operator: &mut RealmOperator) -> Result<BTreeMap<Zone, Vec<NodeId>>, InvariantError> {
    let count = if operator.rng.random_bool(0.7) { 3 } else { 2 };
    let voter = operator.pick(NodeRole::Voter, &[])?;
    let mark = Action::PlaceNode(TIE_BREAKER, PlacementChange::TieBreaker(true));
    operator.commit("mark the tie-breaker", &voter, mark).await?;
    let mut zones: BTreeMap<Zone, Vec<NodeId>> = BTreeMap::new();
    for node in operator.stage.nodes() {
        let zone = Zone::try_from(format!("site-{}", node.id.0 % count))
            .map_err(|error| step_error("name a zone", error))?;
        let place = Action::PlaceNode(node.id, PlacementChange::Zone(zone.clone()));
        operator.commit(&format!("put node {} into zone {zone}", node.id), &voter, place).await?;
        zones.entry(zone).or_default().push(node.id);
    }
    Ok(zones)
}

async fn wait_for_ordinary_leader(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    operator
        .repeat("find a leader that is no tie-breaker", |cluster| async move {
            let status = cluster.status();
            let is_leader = status.quorum && status.leader == Some(status.node);
            if is_leader && status.node != TIE_BREAKER { Ok(()) } else { Err(status.leader) }
        })
        .await
}
