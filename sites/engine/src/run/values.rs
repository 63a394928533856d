//! The values that the custom activities of a run store for later ones. They are in the run's cookie, so there is little room.

use passquorum_domain::policy::workflow::Identifier;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Values by name. None of them is empty.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RunValues(BTreeMap<Identifier, String>);

impl RunValues {
    /// The maximum size of all values, in bytes of JSON.
    pub const MAX_BYTES: usize = 800;

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn as_map(&self) -> &BTreeMap<Identifier, String> {
        &self.0
    }

    /// Sets values. An empty one removes the value with its name. Returns none if the result is too large.
    pub fn with_updates(&self, updates: BTreeMap<Identifier, String>) -> Option<Self> {
        let mut values = self.clone();
        values.0.extend(updates);
        values.0.retain(|_, value| !value.is_empty());
        let json = serde_json::to_vec(&values).ok()?;
        (json.len() <= Self::MAX_BYTES).then_some(values)
    }
}
