//! The leader freezes, like a paused virtual machine, until another node is elected. It wakes up believing that it
//! still leads.

use super::World;
use crate::rig::RigError;

pub(super) async fn strike(world: &mut World) -> Result<(), RigError> {
    let leader = world.leader().await?;
    world.nodes.cluster.pause(leader)?;
    world.last().await;
    world.next_leader(leader).await?;
    world.nodes.cluster.resume(leader)
}
