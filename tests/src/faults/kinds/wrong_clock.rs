//! The drill setting puts the leader's clock ten minutes ahead. The node learns this from its peers before it may stand
//! for election. So it must not lead again, and the realm keeps working.

use super::World;
use crate::rig::RigError;

const SETTING: &str = "\n[drill]\nclock_offset_ms = 600000\n";

pub(super) async fn strike(world: &mut World) -> Result<(), RigError> {
    let victim = world.leader().await?;
    let settings = world.nodes.data(victim).join("node.toml");
    let right = std::fs::read_to_string(&settings).map_err(RigError::io("node.toml"))?;
    restart(world, victim, &settings, &format!("{right}{SETTING}")).await?;
    // Until a new leader is elected, the other nodes may still report the killed one.
    world.next_leader(victim).await?;
    world.last().await;
    if world.leader().await? == victim {
        world.problem("it leads with its wrong clock".to_owned());
    }
    restart(world, victim, &settings, &right).await
}

/// Restarts the node with other settings. Uses SIGKILL, so that the node does not hand over its leadership.
async fn restart(
    world: &mut World,
    victim: u64,
    settings: &std::path::Path,
    text: &str,
) -> Result<(), RigError> {
    world.nodes.cluster.kill9(victim).await?;
    std::fs::write(settings, text).map_err(RigError::io("node.toml"))?;
    world.nodes.cluster.launch(victim)
}
