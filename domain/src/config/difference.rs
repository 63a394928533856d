//! Compares two versions of the configuration, object by object and field by field. Things with an id are matched
//! by it, so that a new question at the top is one difference and not one for each question below. Their order is a
//! field of its own.
//!
//! Invariants: there is no difference exactly when both versions are equal except for their revision. No sealed
//! value is shown, and no path of a webhook's address.

use super::{Logo, RealmConfig};
use crate::email::NoticeRecipients;
use crate::policy::helpdesk::HelpdeskPolicy;
use crate::types::time::Span;
use crate::webhook::ReceiverUrl;
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;

/// Lists whose items are compared as separate objects. Other items with an id are fields of their parent.
const OBJECT_LISTS: [&str; 3] = ["connections", "policies", "workflows"];

/// Fields whose number is a span.
const SPAN_FIELDS: [&str; 9] = [
    "session",
    "duration",
    "reset_after",
    "life",
    "valid_for",
    "pause",
    "timeout",
    "fresh_for",
    "passcode_delay",
];

/// Fields whose text is a sealed value.
const SEALED_FIELDS: [&str; 8] = [
    "scim.token",
    "].path",
    "].credential",
    "bind_password",
    "login.password",
    "database.password",
    "].secret",
    "].password",
];

/// The maximum number of fields in a summary.
const MAX_SUMMARY_FIELDS: usize = 20;

/// The maximum number of characters of all names in a summary, which is stored in the audit.
const MAX_SUMMARY_LEN: usize = 1000;

/// An object that differs between the versions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectDifference {
    /// The object, by the names that administrators know, such as `policies[Everyone].workflows[Register]`.
    pub object: String,
    /// The same in parts. A name may contain dots and brackets, so the text cannot be split.
    #[serde(skip)]
    pub path: Vec<PathPart>,
    pub change: ObjectChange,
    /// Its fields that differ.
    pub fields: Vec<FieldDifference>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ObjectChange {
    Added,
    Removed,
    /// The object is in both versions, with different values.
    Changed,
}

/// A field that differs between the versions; `None` where a version lacks it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldDifference {
    /// The path within the object.
    pub field: String,
    #[serde(skip)]
    pub path: Vec<PathPart>,
    pub before: Option<String>,
    pub after: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PathPart {
    Member(String),
    /// An item of a list. Its key is its id, name, text or index.
    Item {
        key: String,
        label: String,
    },
}

impl FieldDifference {
    /// The text that stands for a secret.
    pub const SEALED: &str = "(sealed)";

    /// The new value, if the field is a length of time.
    #[must_use]
    pub fn span_after(&self) -> Option<Span> {
        self.after
            .as_ref()
            .filter(|_| SPAN_FIELDS.iter().any(|span| self.field.ends_with(span)))?
            .parse()
            .ok()
    }

    /// The text for a value, without secrets. `field` is its path within its object.
    #[must_use]
    pub fn format_value(field: &str, value: &Value) -> String {
        LeafContent::Value(value.clone()).display_value(field)
    }
}

impl ObjectDifference {
    /// The full path of a field in the configuration.
    #[must_use]
    pub fn field_path(&self, field: &FieldDifference) -> String {
        let dot = if field.field.starts_with('[') { "" } else { "." };
        format!("{}{dot}{}", self.object, field.field)
    }
}

/// Returns the objects that differ, sorted by path. Ignores the revision.
#[must_use]
pub fn diff_configs(before: &RealmConfig, after: &RealmConfig) -> Vec<ObjectDifference> {
    let before = ConfigObjects::from_config(before);
    let after = ConfigObjects::from_config(after);
    let mut keys: Vec<&String> = before.by_key.keys().chain(after.by_key.keys()).collect();
    keys.sort_unstable();
    keys.dedup();
    let mut changes: Vec<_> = keys
        .into_iter()
        .filter_map(|key| diff_object(before.by_key.get(key), after.by_key.get(key)))
        .collect();
    changes.sort_by(|one, other| one.object.cmp(&other.object));
    changes
}

/// Summarises the differences for the audit: one line, without values.
#[must_use]
pub fn summarize(differences: &[ObjectDifference]) -> String {
    let mut names: Vec<String> = Vec::new();
    for difference in differences {
        match difference.change {
            ObjectChange::Added => names.push(format!("{} (added)", difference.object)),
            ObjectChange::Removed => names.push(format!("{} (removed)", difference.object)),
            ObjectChange::Changed => {
                names.extend(difference.fields.iter().map(|field| difference.field_path(field)));
            }
        }
    }
    let more = names.len().saturating_sub(MAX_SUMMARY_FIELDS);
    names.truncate(MAX_SUMMARY_FIELDS);
    let mut text = names.join(", ");
    if let Some((end, _)) = text.char_indices().nth(MAX_SUMMARY_LEN) {
        text.truncate(end);
        text.push('…');
    }
    match (text.is_empty(), more) {
        (true, _) => "nothing but the revision".to_owned(),
        (false, 0) => text,
        (false, more) => format!("{text} and {more} more"),
    }
}

fn diff_object(before: Option<&ConfigObject>, after: Option<&ConfigObject>) -> Option<ObjectDifference> {
    let change = match (before, after) {
        (None, _) => ObjectChange::Added,
        (_, None) => ObjectChange::Removed,
        _ => ObjectChange::Changed,
    };
    let mut keys: Vec<&String> =
        before.into_iter().chain(after).flat_map(|object| object.leaves.keys()).collect();
    keys.sort_unstable();
    keys.dedup();
    let leaf = |object: Option<&ConfigObject>, key| object.and_then(|object| object.leaves.get(key).cloned());
    let fields: Vec<_> =
        keys.into_iter().filter_map(|key| diff_field(leaf(before, key), leaf(after, key))).collect();
    let ItemName { label: object, path, .. } = before.or(after)?.name.clone();
    (!fields.is_empty()).then_some(ObjectDifference { object, path, change, fields })
}

fn diff_field(before: Option<LeafField>, after: Option<LeafField>) -> Option<FieldDifference> {
    let ItemName { label: field, path, .. } = before.as_ref().or(after.as_ref())?.name.clone();
    let before = before.map(|leaf| leaf.content);
    let after = after.map(|leaf| leaf.content);
    if before == after {
        return None;
    }
    let (before, after) = match (before, after) {
        (Some(LeafContent::Order(one)), Some(LeafContent::Order(other))) => {
            let (one, other) = (common_items(&one, &other), common_items(&other, &one));
            if one == other {
                return None;
            }
            (Some(join_labels(&one)), Some(join_labels(&other)))
        }
        // Added and removed items are differences of their own.
        (Some(LeafContent::Order(_)), None) | (None, Some(LeafContent::Order(_))) => return None,
        (before, after) => {
            (before.map(|one| one.display_value(&field)), after.map(|one| one.display_value(&field)))
        }
    };
    Some(FieldDifference { field, path, before, after })
}

/// The items that another list has too, in this list's order.
fn common_items(items: &[ItemName], other: &[ItemName]) -> Vec<ItemName> {
    items.iter().filter(|item| other.iter().any(|one| one.key == item.key)).cloned().collect()
}

fn join_labels(items: &[ItemName]) -> String {
    items.iter().map(|item| item.label.as_str()).collect::<Vec<_>>().join(", ")
}

/// The key that matches an item across versions, and the label that administrators see.
#[derive(Debug, Clone, Default)]
struct ItemName {
    key: String,
    label: String,
    path: Vec<PathPart>,
}

impl PartialEq for ItemName {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl ItemName {
    fn member(&self, name: &str) -> Self {
        let dot = if self.key.is_empty() { "" } else { "." };
        let path = [self.path.clone(), vec![PathPart::Member(name.to_owned())]].concat();
        Self { key: format!("{}{dot}{name}", self.key), label: format!("{}{dot}{name}", self.label), path }
    }

    fn item(&self, Self { key, label, .. }: &Self) -> Self {
        let path =
            [self.path.clone(), vec![PathPart::Item { key: key.clone(), label: label.clone() }]].concat();
        Self { key: format!("{}[{key}]", self.key), label: format!("{}[{label}]", self.label), path }
    }
}

/// One object of one version.
struct ConfigObject {
    name: ItemName,
    leaves: BTreeMap<String, LeafField>,
}

/// The end of a path in an object.
#[derive(Clone)]
struct LeafField {
    name: ItemName,
    content: LeafContent,
}

#[derive(Clone, PartialEq)]
enum LeafContent {
    Value(Value),
    Order(Vec<ItemName>),
}

impl LeafContent {
    fn display_value(&self, field: &str) -> String {
        match self {
            Self::Value(_) if SEALED_FIELDS.iter().any(|sealed| field.ends_with(sealed)) => {
                FieldDifference::SEALED.to_owned()
            }
            Self::Value(image)
                if field.ends_with("mail.logo")
                    || field.ends_with("looks.logo")
                    || field.ends_with("looks.dark_logo") =>
            {
                match Logo::deserialize(image) {
                    Ok(logo) => format!("a picture of {} bytes ({:.8})", logo.as_bytes().len(), logo.hash()),
                    Err(_) => "no picture".to_owned(),
                }
            }
            Self::Value(Value::String(url)) if field.starts_with("webhooks[") && field.ends_with("].url") => {
                url.parse().map_or_else(|_| "(kept)".to_owned(), |url: ReceiverUrl| url.without_path().into())
            }
            Self::Value(Value::String(words)) if field.starts_with("passwords.word_lists.") => {
                format!("{} words ({:.8})", words.lines().count(), HEXLOWER.encode(&Sha256::digest(words)))
            }
            Self::Value(Value::String(text)) => text.clone(),
            Self::Value(Value::Number(length)) if SPAN_FIELDS.iter().any(|span| field.ends_with(span)) => {
                length.as_u64().map_or_else(|| length.to_string(), |length| Span(length).to_string())
            }
            Self::Value(other) => other.to_string(),
            Self::Order(items) => join_labels(items),
        }
    }
}

/// The objects of one version. Their keys use ids where there are any.
struct ConfigObjects {
    by_key: BTreeMap<String, ConfigObject>,
    /// The names of the policies, for places that have only their ids.
    policies: BTreeMap<String, String>,
}

impl ConfigObjects {
    fn from_config(config: &RealmConfig) -> Self {
        // A configuration has string keys only, so that it always has a JSON form; without one nothing is shown.
        let mut root = serde_json::to_value(config).unwrap_or_default();
        // Defaults, such as a group's full role or the helpdesk's tasks, are not serialised. Fill them in, so that a
        // change shows both values.
        let defaults = [
            ("administrators", "role", "full".into()),
            ("policies", "helpdesk", serde_json::to_value(HelpdeskPolicy::default()).unwrap_or_default()),
            ("policies", "notices", serde_json::to_value(NoticeRecipients::default()).unwrap_or_default()),
        ];
        for (list, field, value) in defaults {
            for item in root.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
                if let Some(item) = item.as_object_mut() {
                    item.entry(field).or_insert_with(|| value.clone());
                }
            }
        }
        let policies = config.policies.iter().map(|policy| (policy.id.to_string(), policy.name.clone()));
        let mut objects = Self { by_key: BTreeMap::new(), policies: policies.collect() };
        for (name, value) in root.as_object().into_iter().flatten().filter(|(name, _)| *name != "revision") {
            objects.collect(value, &ItemName::default().member(name), &ItemName::default());
        }
        objects
    }

    fn collect(&mut self, value: &Value, object: &ItemName, field: &ItemName) {
        match value {
            // An empty object still counts as present, such as a rule without days.
            Value::Object(members) if !members.values().all(is_unset) => {
                for (name, member) in members {
                    let path = field.member(name);
                    match member {
                        Value::Array(items) => self.collect_list(items, object, &path, name),
                        _ => self.collect(member, object, &path),
                    }
                }
            }
            Value::Array(items) => self.collect_list(items, object, field, &object.key),
            // An unset option does not count as a field.
            Value::Null => {}
            _ => self.add_leaf(object, field, LeafContent::Value(value.clone())),
        }
    }

    fn collect_list(&mut self, items: &[Value], object: &ItemName, field: &ItemName, name: &str) {
        let names = item_names(items, &self.policies);
        let holds_objects = OBJECT_LISTS.contains(&name);
        for (item, name) in items.iter().zip(&names) {
            if holds_objects {
                let list = if field.key.is_empty() { object.clone() } else { object.member(&field.key) };
                self.collect(item, &list.item(name), &ItemName::default());
            } else {
                self.collect(item, object, &field.item(name));
            }
        }
        if !names.is_empty() {
            self.add_leaf(object, &field.member("order"), LeafContent::Order(names));
        }
    }

    fn add_leaf(&mut self, object: &ItemName, field: &ItemName, content: LeafContent) {
        let entry = self
            .by_key
            .entry(object.key.clone())
            .or_insert_with(|| ConfigObject { name: object.clone(), leaves: BTreeMap::new() });
        entry.leaves.insert(field.key.clone(), LeafField { name: field.clone(), content });
    }
}

fn is_unset(value: &Value) -> bool {
    value.is_null() || value.as_array().is_some_and(Vec::is_empty)
}

/// The names of a list's items: by id, group, name or address, by text, or else by place. A name that occurs twice
/// gets a number.
fn item_names(items: &[Value], policies: &BTreeMap<String, String>) -> Vec<ItemName> {
    let mut seen: BTreeMap<String, usize> = BTreeMap::new();
    let mut names = Vec::with_capacity(items.len());
    for (index, item) in items.iter().enumerate() {
        let text = |name: &str| item.get(name).and_then(Value::as_str);
        let key = ["id", "group", "name", "address"].into_iter().find_map(text).or(item.as_str());
        let key = key.map_or_else(|| index.to_string(), str::to_owned);
        let display_name = ["name", "alias", "text"].into_iter().find_map(text);
        let label = display_name.or(policies.get(&key).map(String::as_str)).unwrap_or(&key).to_owned();
        let count = seen.entry(key.clone()).or_default();
        *count = count.saturating_add(1);
        let suffix = if *count > 1 { format!("#{count}") } else { String::new() };
        names.push(ItemName {
            key: format!("{key}{suffix}"),
            label: format!("{label}{suffix}"),
            path: Vec::new(),
        });
    }
    names
}

#[cfg(test)]
mod tests;
