//! Spells out in a tree's files each safeguard that is off, since an absent one would be on.

use serde_json::Value as Json;
use toml::{Table, Value};

/// TOML has no null.
pub(super) const OFF: &str = "off";

/// Adds each of these values that the table lacks.
pub(super) fn add_missing(table: &mut Table, offs: &Json) {
    for (key, off) in offs.as_object().into_iter().flatten() {
        let written =
            || if off.is_object() { Table::new().into() } else { Value::try_from(off).unwrap_or(OFF.into()) };
        if let Value::Table(inner) = table.entry(key).or_insert_with(written) {
            add_missing(inner, off);
        }
    }
}

/// Removes the keys of protections that have no switch.
pub(super) fn remove_keys(document: &mut Table, table: &str, keys: &[&str]) {
    if let Some(Value::Table(table)) = document.get_mut(table) {
        table.retain(|key, _| !keys.contains(&key));
    }
}
