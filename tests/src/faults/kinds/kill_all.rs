//! All nodes die at once, as in a power failure of the rack, except that every write that reached the kernel survives.

use super::World;
use crate::rig::RigError;
use crate::wait;

pub(super) async fn strike(world: &mut World) -> Result<(), RigError> {
    let half = world.length / 2;
    wait::last(half).await;
    for slot in world.nodes.slots() {
        world.nodes.cluster.kill9(slot).await?;
    }
    for slot in world.nodes.slots() {
        world.nodes.cluster.launch(slot)?;
    }
    world.all_ready().await?;
    wait::last(half).await;
    Ok(())
}
