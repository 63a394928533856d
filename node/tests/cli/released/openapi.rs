//! Reads OpenAPI documents and their schemas.

use serde_json::{Map, Value, json};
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

/// The values that a schema lists, if it does.
pub(super) fn values(schema: &Value) -> &[Value] {
    items(schema.get("enum").unwrap_or(&schema["const"]))
}
