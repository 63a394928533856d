//! Writes schemas as YAML with one line for each field. `yaml_serde` would take a line for each keyword, and leave `on` and
//! `off` without quotes, which readers of YAML 1.1 take for booleans.

use serde_json::{Map, Value};
use std::fmt::Write;

const RESERVED_WORDS: [&str; 9] = ["null", "true", "false", "on", "off", "yes", "no", "y", "n"];
/// The keywords that come first, in their order.
const ORDER: [&str; 7] = ["$ref", "type", "oneOf", "additionalProperties", "required", "items", "title"];

/// The lines below `schemas:`.
pub(super) fn write(schemas: &[(String, Value)]) -> String {
    let mut text = String::new();
    for (name, schema) in schemas {
        let mut keywords = schema.as_object().unwrap().clone();
        let Some(Value::Object(properties)) = keywords.remove("properties") else {
            writeln!(text, "    {name}: {}", flow(schema)).unwrap();
            continue;
        };
        writeln!(text, "    {name}:").unwrap();
        entries(&keywords).iter().for_each(|entry| writeln!(text, "      {entry}").unwrap());
        text.push_str("      properties:\n");
        for (name, property) in &properties {
            writeln!(text, "        {}: {}", scalar(name), flow(property)).unwrap();
        }
    }
    text
}

fn entries(fields: &Map<String, Value>) -> Vec<String> {
    let mut fields = Vec::from_iter(fields);
    fields.sort_by_key(|(key, _)| ORDER.iter().position(|first| first == key).unwrap_or(ORDER.len()));
    fields.into_iter().map(|(key, value)| format!("{}: {}", scalar(key), flow(value))).collect()
}

fn flow(value: &Value) -> String {
    match value {
        Value::Object(fields) => format!("{{{}}}", entries(fields).join(", ")),
        Value::Array(items) => format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", ")),
        Value::String(text) => scalar(text),
        _ => value.to_string(),
    }
}

fn scalar(text: &str) -> String {
    let is_word = text.starts_with(|first: char| first.is_ascii_alphabetic() || first == '$')
        && text.chars().all(|one| one.is_ascii_alphanumeric() || "$-_".contains(one));
    if is_word && !RESERVED_WORDS.contains(&text.to_lowercase().as_str()) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', "''"))
    }
}
