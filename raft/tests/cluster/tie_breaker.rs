//! A tie-breaker as the successor of a leader.

use crate::rig::{Rig, command, commit, record};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::placement::PlacementChange;

#[tokio::test(start_paused = true)]
async fn tie_breakers_lead_if_nobody_else_can() {
    let mut rig = Rig::three().await;
    let leader = rig.leader().await;
    for &node in rig.nodes.keys().filter(|node| **node != leader) {
        let mark = Action::PlaceNode(node, PlacementChange::TieBreaker(true));
        commit(&rig.node(leader.0), command(mark)).await.unwrap();
    }
    rig.nodes.remove(&leader).unwrap().cluster.stop().await;
    commit(&rig.any(), record()).await.unwrap();
    rig.stop().await;
}
