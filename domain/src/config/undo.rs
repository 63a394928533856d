//! Undoes one change of the configuration and keeps the later ones. If a later change touched the same place,
//! nothing is undone.

use super::RealmConfig;
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// Why a change cannot be undone.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum UndoError {
    /// A later change touched the same place.
    #[error("changed again since: {}", .0.join(", "))]
    ChangedSince(Vec<String>),
    /// Later changes depend on it.
    #[error("later changes depend on it: {0}")]
    StillRequired(String),
}

/// Returns `current` with the change from `before` to `after` reverted.
///
/// # Errors
/// [`UndoError::ChangedSince`] lists the fields that were changed again. [`UndoError::StillRequired`] means that the result
/// does not deserialise as a configuration.
pub fn undo_change(
    before: &RealmConfig,
    after: &RealmConfig,
    current: &RealmConfig,
) -> Result<RealmConfig, UndoError> {
    let to_json = |config: &RealmConfig| {
        let aligned = RealmConfig { revision: current.revision, ..config.clone() };
        serde_json::to_value(aligned).map_err(|error| UndoError::StillRequired(error.to_string()))
    };
    let before = to_json(before)?;
    let after = to_json(after)?;
    let current = to_json(current)?;
    let mut merger = UndoMerger { conflicts: Vec::new() };
    let merged = merger.merge("", Some(&before), Some(&after), Some(&current));
    if !merger.conflicts.is_empty() {
        return Err(UndoError::ChangedSince(merger.conflicts));
    }
    serde_json::from_value(merged.unwrap_or_default())
        .map_err(|error| UndoError::StillRequired(error.to_string()))
}

struct UndoMerger {
    /// Places that were changed again.
    conflicts: Vec<String>,
}

impl UndoMerger {
    fn merge(
        &mut self,
        path: &str,
        before: Option<&Value>,
        after: Option<&Value>,
        current: Option<&Value>,
    ) -> Option<Value> {
        if before == after || current == before {
            return current.cloned();
        }
        if current == after {
            return before.cloned();
        }
        match (before, after, current) {
            (Some(Value::Object(before)), Some(Value::Object(after)), Some(Value::Object(current))) => {
                Some(Value::Object(self.merge_objects(path, [before, after, current])))
            }
            (Some(Value::Array(before)), Some(Value::Array(after)), Some(Value::Array(current)))
                if [before, after, current].iter().all(|list| has_unique_ids(list)) =>
            {
                Some(Value::Array(self.merge_lists(path, [before, after, current])))
            }
            _ => {
                self.conflicts.push(path.to_owned());
                current.cloned()
            }
        }
    }

    fn merge_objects(
        &mut self,
        path: &str,
        [before, after, current]: [&Map<String, Value>; 3],
    ) -> Map<String, Value> {
        let names: BTreeSet<&String> =
            [before, after, current].into_iter().flat_map(|members| members.keys()).collect();
        let dot = if path.is_empty() { "" } else { "." };
        let merged = names.into_iter().filter_map(|name| {
            let path = format!("{path}{dot}{name}");
            let value = self.merge(&path, before.get(name), after.get(name), current.get(name))?;
            Some((name.clone(), value))
        });
        merged.collect()
    }

    /// Merges a list by id. Present items keep their order. Items that the change removed return to their old
    /// positions.
    fn merge_lists(&mut self, path: &str, [before, after, current]: [&[Value]; 3]) -> Vec<Value> {
        let mut merged = Vec::new();
        for item in current {
            let old_item = find_by_id(before, item_id(item));
            let new_item = find_by_id(after, item_id(item));
            merged.extend(self.merge(&item_path(path, item), old_item, new_item, Some(item)));
        }
        for (index, item) in
            before.iter().enumerate().filter(|(_, item)| find_by_id(current, item_id(item)).is_none())
        {
            let Some(item) =
                self.merge(&item_path(path, item), Some(item), find_by_id(after, item_id(item)), None)
            else {
                continue;
            };
            let earlier = before.iter().take(index).rev();
            let predecessor = earlier
                .filter_map(|one| merged.iter().position(|other| item_id(other) == item_id(one)))
                .next();
            merged.insert(predecessor.map_or(0, |position| position.saturating_add(1)), item);
        }
        self.restore_order(path, [before, after, current], &mut merged);
        merged
    }

    /// Puts the items back in their order, where the change moved them.
    fn restore_order(&mut self, path: &str, [before, after, current]: [&[Value]; 3], merged: &mut [Value]) {
        let moved = common_ids(before, after) != common_ids(after, before);
        if !moved || common_ids(current, before) == common_ids(before, current) {
            return;
        }
        if common_ids(current, after) != common_ids(after, current) {
            self.conflicts.push(format!("{path}.order"));
            return;
        }
        let mut ordered = before.iter().filter_map(|item| find_by_id(merged, item_id(item)).cloned());
        let mut ordered: Vec<Value> = ordered.by_ref().collect();
        ordered.reverse();
        for slot in merged.iter_mut().filter(|item| find_by_id(before, item_id(item)).is_some()) {
            if let Some(item) = ordered.pop() {
                *slot = item;
            }
        }
    }
}

fn item_id(item: &Value) -> Option<&str> {
    item.get("id").and_then(Value::as_str)
}

fn has_unique_ids(list: &[Value]) -> bool {
    let ids: BTreeSet<_> = list.iter().filter_map(item_id).collect();
    ids.len() == list.len()
}

fn find_by_id<'v>(list: &'v [Value], target_id: Option<&str>) -> Option<&'v Value> {
    list.iter().find(|item| item_id(item) == target_id)
}

/// The ids of one list that another has too.
fn common_ids<'v>(list: &'v [Value], other: &[Value]) -> Vec<Option<&'v str>> {
    list.iter().map(item_id).filter(|id| find_by_id(other, *id).is_some()).collect()
}

fn item_path(path: &str, item: &Value) -> String {
    let name = ["name", "alias", "text", "id"].into_iter().find_map(|name| item.get(name)?.as_str());
    format!("{path}[{}]", name.unwrap_or(""))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::{DirectoryEndpoint, DomainConnection};
    use crate::types::ids::{ConnectionId, Revision};
    use crate::types::time::Span;
    use uuid::Uuid;

    fn connection(id: u128) -> DomainConnection {
        DomainConnection {
            id: ConnectionId(Uuid::from_u128(id)),
            alias: format!("C{id}"),
            endpoint: DirectoryEndpoint::Embedded,
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        }
    }

    fn with(ids: &[u128]) -> RealmConfig {
        let connections = ids.iter().copied().map(connection).collect();
        RealmConfig { connections, ..RealmConfig::empty() }
    }

    fn ids(config: &RealmConfig) -> Vec<u128> {
        config.connections.iter().map(|connection| connection.id.0.as_u128()).collect()
    }

    fn renamed(config: &RealmConfig, name: &str) -> RealmConfig {
        let mut config = config.clone();
        config.general.organisation = name.into();
        config
    }

    #[test]
    fn one_change_is_taken_back_and_later_ones_stay() {
        let first = RealmConfig::empty();
        let second = renamed(&first, "Second");
        let mut third = RealmConfig { revision: Revision(7), ..second.clone() };
        third.general.session = Span::hours(2);
        let undone = undo_change(&first, &second, &third).unwrap();
        assert_eq!(undone.general.organisation, first.general.organisation);
        assert_eq!((undone.general.session, undone.revision), (Span::hours(2), Revision(7)));
    }

    #[test]
    fn undo_is_refused_for_fields_changed_since() {
        let first = RealmConfig::empty();
        let mut second = renamed(&first, "Second");
        second.general.session = Span::hours(2);
        let third = renamed(&second, "Third");
        let refused = undo_change(&first, &second, &third).unwrap_err();
        assert_eq!(refused, UndoError::ChangedSince(vec!["general.organisation".into()]));
        assert_eq!(refused.to_string(), "changed again since: general.organisation");
    }

    #[test]
    fn undo_restores_list_members_and_their_order() {
        let merger = |before: &[u128], after: &[u128], current: &[u128]| {
            undo_change(&with(before), &with(after), &with(current)).map(|config| ids(&config))
        };
        assert_eq!(merger(&[1], &[1, 2], &[1, 2, 3]), Ok(vec![1, 3]));
        assert_eq!(merger(&[1, 2, 3], &[1, 3], &[4, 1, 3]), Ok(vec![4, 1, 2, 3]));
        assert_eq!(merger(&[1, 2], &[2], &[2]), Ok(vec![1, 2]));
        assert_eq!(merger(&[1, 2], &[2, 1], &[2, 3, 1]), Ok(vec![1, 3, 2]));
        let again = UndoError::ChangedSince(vec!["connections.order".into()]);
        assert_eq!(merger(&[1, 2, 3], &[3, 2, 1], &[2, 3, 1]), Err(again));
    }

    #[test]
    fn undo_keeps_additions_that_were_edited_since() {
        let before = with(&[1]);
        let after = with(&[1, 2]);
        let mut current = after.clone();
        current.connections[1].profile_attribute = "info".into();
        let refused = undo_change(&before, &after, &current).unwrap_err();
        assert_eq!(refused, UndoError::ChangedSince(vec!["connections[C2]".into()]));
    }
}
