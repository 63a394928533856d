//! SIGKILL ends so many nodes that the rest have no quorum. They must acknowledge nothing until a node is back.

use super::World;
use crate::rig::RigError;

pub(super) async fn strike(world: &mut World) -> Result<(), RigError> {
    let slots = world.nodes.slots();
    let majority: Vec<u64> = slots.iter().copied().take(slots.len() / 2 + 1).collect();
    for slot in &majority {
        world.nodes.cluster.kill9(*slot).await?;
    }
    world.last().await;
    for slot in &majority {
        world.nodes.cluster.launch(*slot)?;
    }
    Ok(())
}
