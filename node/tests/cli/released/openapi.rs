//! Reads OpenAPI documents, and compares their schemas. The tests of the sites use this file too.

use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

pub(super) fn present_path() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../sites/src/api/openapi.yaml")
}

pub(super) fn read(path: &Path) -> Value {
    yaml_serde::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

/// Replaces each `$ref` in a part of the document with its target, and merges each `allOf`.
pub(super) fn expand(document: &Value, part: &Value) -> Value {
    if let Some(reference) = part["$ref"].as_str() {
        return expand(document, document.pointer(&reference[1..]).unwrap());
    }
    match part {
        Value::Array(items) => items.iter().map(|item| expand(document, item)).collect(),
        Value::Object(fields) => {
            merge_all_of(fields.iter().map(|(name, field)| (name, expand(document, field))).collect())
        }
        _ => part.clone(),
    }
}

fn merge_all_of(mut schema: Value) -> Value {
    let Some(parts) = schema.as_object_mut().unwrap().remove("allOf") else { return schema };
    let mut properties = json!({});
    let mut required = Vec::new();
    for part in items(&parts).iter().chain([&schema]) {
        for (name, field) in entries(&part["properties"]) {
            let keywords = entries(&properties[name]).chain(entries(field));
            properties[name] = keywords.map(|(keyword, value)| (keyword, value.clone())).collect();
        }
        required.extend_from_slice(items(&part["required"]));
    }
    schema["properties"] = properties;
    schema["required"] = required.into();
    schema
}

/// The items of a list. A single value counts as a list of one, and a missing one as empty.
pub(super) fn items(value: &Value) -> &[Value] {
    match value {
        Value::Array(items) => items,
        Value::Null => &[],
        _ => std::slice::from_ref(value),
    }
}

pub(super) fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flat_map(Map::iter)
}

pub(super) fn alternatives(schema: &Value) -> Vec<&Value> {
    schema.get("oneOf").map_or_else(|| vec![schema], |all| items(all).iter().flat_map(alternatives).collect())
}

/// The values that a schema lists, if it does. Those of an open enum count too: the program sends and accepts no others.
pub(super) fn values(schema: &Value) -> &[Value] {
    items(schema.get("enum").or(schema.get("x-extensible-enum")).unwrap_or(&schema["const"]))
}

fn allows_name(names: &Value, name: &str) -> bool {
    let listed = values(names);
    listed.contains(&json!(name)) || (listed.is_empty() && names.is_object())
}

pub(super) fn matches_path(template: &str, path: &str) -> bool {
    template.split('/').count() == path.split('/').count()
        && template
            .split('/')
            .zip(path.split('/'))
            .all(|(left, right)| left == right || left.starts_with('{'))
}

const LIMITS: [&str; 8] = [
    "maximum",
    "maxLength",
    "maxItems",
    "maxProperties",
    "minimum",
    "minLength",
    "minItems",
    "minProperties",
];

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Sender {
    Client,
    Node,
    /// The old schema describes one answer, which the new schema must accept apart from limits and unknown fields.
    Answer,
}

/// What a newer document breaks for the clients of an older one, one line each.
#[derive(Default)]
pub(super) struct BreakingChanges(pub(super) BTreeSet<String>);

impl BreakingChanges {
    pub(super) fn add(&mut self, at: &str, change: &str) {
        self.0.insert(format!("{at}: {change}"));
    }

    /// Each alternative of the old schema needs a compatible one in the new schema. Otherwise the nearest is reported.
    pub(super) fn compare_schema(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        for old in alternatives(old) {
            let trials = alternatives(new).into_iter().map(|new| {
                let mut trial = Self::default();
                trial.compare_alternative(at, old, new, sender);
                trial.0
            });
            let has_other_type = |line: &String| line.contains("no longer") || line.contains("may not be");
            let nearest = trials.min_by_key(|lines| (lines.iter().any(has_other_type), lines.len()));
            self.0.extend(nearest.unwrap());
        }
        let old_types = types(old);
        let was_never_null = !old_types.is_empty() && !old_types.contains("null");
        if sender == Sender::Node && was_never_null && types(new).contains("null") {
            self.add(at, "may be null");
        }
    }

    fn compare_alternative(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        let old_types = types(old);
        let new_types = types(new);
        let keeps_type = match sender {
            Sender::Client | Sender::Answer => old_types
                .iter()
                .all(|old| new_types.contains(old) || (*old == "integer" && new_types.contains("number"))),
            Sender::Node => old_types.is_empty() || !old_types.is_disjoint(&new_types),
        };
        let (other_type, other_value) =
            if sender == Sender::Answer { ("may not be", "is new") } else { ("is no longer", "is gone") };
        if !keeps_type && !new_types.is_empty() {
            return self.add(at, &format!("{other_type} {}", Vec::from_iter(old_types).join(" or ")));
        }
        if !values(new).is_empty() {
            for value in difference(values(old), values(new)) {
                self.add(at, &format!("the value {value} {other_value}"));
            }
        }
        self.compare_fields(at, old, new, sender);
        for (key, suffix) in [("items", "[]"), ("additionalProperties", ".*"), ("propertyNames", " (name)")] {
            if old[key].is_object() && new[key].is_object() {
                self.compare_schema(&format!("{at}{suffix}"), &old[key], &new[key], sender);
            }
        }
        if sender == Sender::Client {
            self.compare_limits(at, old, new);
        }
    }

    fn compare_fields(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        for (name, field) in entries(&old["properties"]) {
            let at = format!("{at}.{name}");
            if let Some(new) = new["properties"].get(name) {
                self.compare_schema(&at, field, new, sender);
            } else if sender == Sender::Answer {
                if new["additionalProperties"].is_object() {
                    self.compare_schema(&at, field, &new["additionalProperties"], sender);
                } else if new["maxProperties"] == 1 && !allows_name(&new["propertyNames"], name) {
                    // The name of the only field is the value of an enum.
                    self.add(&at, "is new");
                }
            } else if new["additionalProperties"] == false || sender == Sender::Node {
                self.add(&at, "is gone");
            }
        }
        let mut add_required = |by: &Value, but_not_by: &Value, change| {
            for name in difference(items(&by["required"]), items(&but_not_by["required"])) {
                self.add(&format!("{at}.{}", name.as_str().unwrap()), change);
            }
        };
        match sender {
            Sender::Client | Sender::Answer => add_required(new, old, "is required"),
            Sender::Node => add_required(old, new, "may be left out"),
        }
    }

    fn compare_limits(&mut self, at: &str, old: &Value, new: &Value) {
        if values(old).is_empty() && !values(new).is_empty() {
            self.add(at, &format!("takes only {}", json!(values(new))));
        }
        if new["pattern"].is_string() && new["pattern"] != old["pattern"] {
            self.add(at, &format!("the pattern is {}", new["pattern"]));
        }
        // A pattern bounds the length itself.
        if old["pattern"].is_string() {
            return;
        }
        for key in LIMITS {
            let Some(limit) = new[key].as_f64() else { continue };
            let is_narrower = old[key]
                .as_f64()
                .is_none_or(|old| if key.starts_with("max") { limit < old } else { limit > old });
            if is_narrower {
                self.add(at, &format!("{key} is {limit}"));
            }
        }
    }
}

pub(super) fn difference<'a>(left: &'a [Value], right: &[Value]) -> impl Iterator<Item = &'a Value> {
    left.iter().filter(move |value| !right.contains(value))
}

fn types(schema: &Value) -> BTreeSet<&str> {
    let mut types = BTreeSet::new();
    for schema in alternatives(schema) {
        types.extend(items(&schema["type"]).iter().filter_map(Value::as_str));
        types.extend(values(schema).iter().any(Value::is_string).then_some("string"));
        types.extend(values(schema).iter().any(Value::is_null).then_some("null"));
    }
    types
}
