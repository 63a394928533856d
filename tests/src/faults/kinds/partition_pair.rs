//! The leader and one follower cannot reach each other, but both reach all other nodes. The follower keeps standing for
//! election, and must not depose the working leader.

use super::World;
use crate::rig::RigError;

pub(super) async fn strike(world: &mut World) -> Result<(), RigError> {
    let (leader, follower) = world.leader_and_follower().await?;
    world.nodes.network.part(&[leader], &[follower]).await?;
    world.last().await;
    world.nodes.network.heal().await
}
