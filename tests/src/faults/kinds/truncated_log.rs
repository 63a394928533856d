//! Truncates a stopped node's Raft log on disk. The node must report the damage and not serve.

use super::{World, damage};
use crate::rig::RigError;

pub(super) async fn strike(world: &mut World) -> Result<(), RigError> {
    damage::strike(world, |bytes, marks| {
        bytes.truncate(marks.first().copied().unwrap_or(0));
    })
    .await
}
