//! Addresses that the operator gave a stopped member, which it dials until the realm has recorded the peers' moves.
//!
//! A wrong one leads to no wrong peer: the node there has to present the right certificate.

use passquorum_domain::types::ids::NodeId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AddressOverride {
    pub(crate) old: String,
    pub(crate) new: String,
    /// The log index of the membership that has `old`.
    pub(crate) index: Option<u64>,
}

impl AddressOverride {
    /// `recorded` is the peer's address in the membership at the index `applied`.
    pub(crate) fn is_needed(&self, applied: Option<u64>, recorded: Option<&str>) -> bool {
        // A member that starts applies its older entries again, and with them older addresses.
        applied < self.index || (recorded == Some(self.old.as_str()) && self.old != self.new)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct AddressOverrides(pub(crate) BTreeMap<NodeId, AddressOverride>);

impl AddressOverrides {
    /// The address to dial.
    pub(crate) fn resolve(&self, peer: NodeId, recorded: &str) -> String {
        self.0.get(&peer).map_or(recorded, |entry| entry.new.as_str()).to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_override_ends_with_any_later_move_or_removal() {
        let entry = AddressOverride { old: "old:1".into(), new: "new:1".into(), index: Some(5) };
        assert!(entry.is_needed(Some(9), Some("old:1")));
        for recorded in [Some("new:1"), Some("other:1"), None] {
            assert!(entry.is_needed(Some(4), recorded));
            assert!(!entry.is_needed(Some(9), recorded));
        }
    }
}
