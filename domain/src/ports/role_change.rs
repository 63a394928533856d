//! An operator's order to change which nodes are voters.

use crate::state::instance::NodeRole;
use crate::types::ids::NodeId;
use serde::{Deserialize, Serialize};

/// Names the result, so that an interrupted change can be repeated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RoleChange {
    /// The node becomes a voter or a site learner.
    Set(NodeId, NodeRole),
    /// The node becomes the only voter, and the one other voter becomes a site learner.
    SwitchTo(NodeId),
}
