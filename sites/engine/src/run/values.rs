//! The values that the custom activities of a run store for later ones. They are in the run's cookie, so there is little room.

use passquorum_domain::policy::workflow::Identifier;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Values by name. None of them is empty.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Values(BTreeMap<Identifier, String>);

impl Values {
    /// The maximum size of all values, in bytes of JSON.
    pub const MAX_BYTES: usize = 800;

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn all(&self) -> &BTreeMap<Identifier, String> {
        &self.0
    }

    /// Sets values. An empty one removes the value with its name. Returns none if the result is too large.
    pub fn with(&self, set: BTreeMap<Identifier, String>) -> Option<Self> {
        let mut values = self.clone();
        values.0.extend(set);
        values.0.retain(|_, value| !value.is_empty());
        let json = serde_json::to_vec(&values).ok()?;
        (json.len() <= Self::MAX_BYTES).then_some(values)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_replaced_taken_away_and_bounded_as_they_are_written() {
        let set = |name: &str, value: &str| BTreeMap::from([(name.parse().unwrap(), value.to_owned())]);
        let one = Values::default().with(set("a", "1")).unwrap();
        let two = one.with(set("a", "2")).unwrap().with(set("b", "3")).unwrap();
        assert_eq!(serde_json::to_string(&two).unwrap(), r#"{"a":"2","b":"3"}"#);
        assert_eq!(two.with(set("b", "")).unwrap().with(set("a", "1")), Some(one));
        assert!(two.with(set("c", &"x".repeat(700))).is_some());
        assert!(two.with(set("c", &"\u{1}".repeat(200))).is_none(), "six bytes each");
    }
}
