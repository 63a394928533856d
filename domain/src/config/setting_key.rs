//! A key such as `policies.Finance.lockout.threshold`: the path of one setting in a patch, joined by dots. Names may have dots too, so the
//! configuration decides where each one ends.

use super::patch::Merge;
use super::written::write_config;
use super::{ConfigProblem, RealmConfig};
use serde_json::{Value, json};

impl RealmConfig {
    /// The patch that sets this one value.
    #[must_use]
    pub fn patch_for_key(&self, key: &str, value: Value) -> Value {
        self.resolve_key(key).0.into_iter().rfold(value, |inner, name| json!({ name: inner }))
    }

    /// Null for a setting that is not set. Fails for an unknown key.
    pub fn value_of_key(&self, key: &str) -> Result<Value, ConfigProblem> {
        match self.resolve_key(key).1 {
            Some(value) => Ok(value),
            None => self.with_patch(&self.patch_for_key(key, Value::Null), None).map(|_| Value::Null),
        }
    }

    /// The longest name that exists counts.
    fn resolve_key(&self, key: &str) -> (Vec<String>, Option<Value>) {
        let document = self.with_default_sections(write_config(self));
        let mut merge = Merge::new(self, None);
        let (mut names, mut value, mut rest) = (Vec::new(), Some(&document), Some(key));
        while let Some(text) = rest {
            let mut splits: Vec<_> = text
                .match_indices('.')
                .filter_map(|(at, _)| Some((text.get(..at)?, text.get(at + 1..))))
                .collect();
            splits.push((text, None));
            let mut find = |name: &str| match value? {
                Value::Array(items) => items.get(*merge.find_items(items, name, "").ok()?.first()?),
                other => other.get(name),
            };
            let found = splits.iter().rev().find_map(|split| Some((split, find(split.0)?)));
            let Some((name, after)) = found.map(|(split, _)| split).or(splits.first()) else { break };
            names.push((*name).to_owned());
            (value, rest) = (found.map(|(_, inner)| inner), *after);
        }
        (names, value.cloned())
    }
}
