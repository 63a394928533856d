//! Finishing an upgrade: finds the feature level that each node supports, and raises the realm's level.

use super::MembershipError;
use crate::state::audit::Actor;
use crate::state::instance::NodeRole;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::NodeId;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};

/// What a node's program supports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", tag = "answer")]
pub enum LevelSupport {
    /// The node reported its level.
    Known {
        /// The highest level.
        level: FeatureLevel,
        /// The program's version.
        version: String,
    },
    /// The node could not be reached.
    Silent,
}

impl LevelSupport {
    /// Whether it is known to support a level.
    #[must_use]
    pub fn supports(&self, required: FeatureLevel) -> bool {
        match self {
            Self::Known { level, .. } => *level >= required,
            Self::Silent => false,
        }
    }
}

/// What one node supports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeSupport {
    pub node: NodeId,
    pub name: String,
    pub role: NodeRole,
    pub supports: LevelSupport,
}

/// The state of an upgrade. Serialised, this is `passquorum upgrade status --json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpgradeStatus {
    /// The level that the realm runs at.
    pub level: FeatureLevel,
    /// The highest level that the answering node supports.
    pub supported: FeatureLevel,
    /// Every node that was not removed.
    pub nodes: Vec<NodeSupport>,
}

impl UpgradeStatus {
    /// The level after the realm's; none when the upgrade is finished.
    #[must_use]
    pub fn next_level(&self) -> Option<FeatureLevel> {
        Some(self.level.next()).filter(|next| *next <= self.supported)
    }

    /// Which nodes keep the realm from the next level, and what to do about each: a line for each. No raise
    /// begins that would end below the floor.
    #[must_use]
    pub fn blockers(&self) -> Vec<String> {
        let Some(next) = self.next_level() else { return Vec::new() };
        let blocking =
            self.nodes.iter().filter(|node| !node.supports.supports(next.max(FeatureLevel::FLOOR)));
        blocking
            .map(|NodeSupport { node, name, supports, .. }| match supports {
                LevelSupport::Silent => {
                    format!("node {node} ({name}) does not answer; start it with the new program, or remove it")
                }
                LevelSupport::Known { level, version } => format!(
                    "node {node} ({name}) runs passquorum {version}, which supports feature level {level} at most; \
                     start it with the new program, or remove it"
                ),
            })
            .collect()
    }
}

/// Operations on the feature level. May be called on any voter.
#[async_methods]
pub trait UpgradeAdmin: Send + Sync {
    /// Queries the feature level that each node's program supports.
    async fn upgrade_status(&self) -> Result<UpgradeStatus, MembershipError>;

    /// Raises the realm to the highest feature level that every node supports, one level at a time. Returns
    /// the new level. This cannot be undone.
    async fn finalise_upgrade(&self, actor: Actor) -> Result<FeatureLevel, MembershipError>;
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(number: u64, supports: LevelSupport) -> NodeSupport {
        NodeSupport { node: NodeId(number), name: format!("n{number}"), role: NodeRole::Voter, supports }
    }

    fn known(level: FeatureLevel) -> LevelSupport {
        LevelSupport::Known { level, version: "1.2.3".into() }
    }

    #[test]
    fn each_node_that_is_not_known_to_support_the_next_level_and_the_floor_stands_in_the_way() {
        let below = |steps| FeatureLevel::from(FeatureLevel::FLOOR.number() - steps);
        let nodes = vec![
            node(1, known(FeatureLevel::CURRENT)),
            node(2, LevelSupport::Silent),
            node(3, known(FeatureLevel::FLOOR)),
            node(4, known(below(1))),
        ];
        let mut status = UpgradeStatus { level: below(3), supported: FeatureLevel::CURRENT, nodes };
        let named = |status: &UpgradeStatus| {
            let lines = status.blockers();
            [1, 2, 3, 4].map(|number| lines.iter().any(|line| line.starts_with(&format!("node {number} "))))
        };
        assert_eq!((status.next_level(), named(&status)), (Some(below(2)), [false, true, false, true]));
        status.level = FeatureLevel::FLOOR;
        assert_eq!(named(&status), [false, true, true, true]);
        status.level = FeatureLevel::CURRENT;
        assert_eq!((status.next_level(), named(&status)), (None, [false; 4]));
    }
}
