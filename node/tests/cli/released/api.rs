//! The OpenAPI document, which also describes the bodies that webhooks get.
//!
//! What clients send must still be accepted: no path, parameter, field or value is gone, nothing more is required, and no
//! limit is narrower. What clients read must still come: no status, field or value is gone, required fields stay required,
//! and types stay.

use super::openapi::{self, alternatives, entries, expand, items, values};
use crate::golden::{golden, releases, report};
use serde_json::{Value, json};
use std::collections::BTreeSet;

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
enum Sender {
    Client,
    Node,
}

/// What a newer document breaks for the clients of an older one, one line each.
#[derive(Default)]
struct BreakingChanges(BTreeSet<String>);

impl BreakingChanges {
    fn find(old: &Value, new: &Value) -> BTreeSet<String> {
        let mut changes = Self::default();
        for (section, sender) in [("paths", Sender::Client), ("webhooks", Sender::Node)] {
            for (path, item) in entries(&old[section]) {
                changes.compare_path(path, &expand(old, item), &expand(new, &new[section][path]), sender);
            }
        }
        changes.0
    }

    fn add(&mut self, at: &str, change: &str) {
        self.0.insert(format!("{at}: {change}"));
    }

    fn compare_path(&mut self, path: &str, old: &Value, new: &Value, sender: Sender) {
        for (method, operation) in entries(old).filter(|(_, item)| item.get("responses").is_some()) {
            let at = format!("{} {path}", method.to_uppercase());
            if new[method].is_null() {
                self.add(&at, "is gone");
                continue;
            }
            let parameters =
                |item: &Value| [items(&item["parameters"]), items(&item[method]["parameters"])].concat();
            self.compare_parameters(&at, &parameters(old), &parameters(new));
            self.compare_operation(&at, operation, &new[method], sender);
        }
    }

    fn compare_operation(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        for security in difference(items(&old["security"]), items(&new["security"])) {
            self.add(at, &format!("{security} no longer suffices"));
        }
        if new["x-body-limit"].as_u64() < old["x-body-limit"].as_u64() {
            self.add(at, "the body limit is lower");
        }
        if new["requestBody"]["required"] == true && old["requestBody"]["required"] != true {
            self.add(at, "a body is required");
        }
        self.compare_content(&format!("{at} body"), &old["requestBody"], &new["requestBody"], sender);
        for (status, old) in entries(&old["responses"]) {
            let Some(new) = new["responses"].get(status) else {
                self.add(at, &format!("the status {status} is gone"));
                continue;
            };
            let at = format!("{at} {status}");
            self.compare_content(&at, old, new, Sender::Node);
            for (name, _) in entries(&old["headers"]).filter(|(name, _)| new["headers"][name].is_null()) {
                self.add(&at, &format!("the header {name} is gone"));
            }
        }
    }

    fn compare_parameters(&mut self, at: &str, old: &[Value], new: &[Value]) {
        let is_same = |old: &Value, new: &Value| old["name"] == new["name"] && old["in"] == new["in"];
        for old in old {
            let at = format!("{at} {}", old["name"].as_str().unwrap());
            match new.iter().find(|new| is_same(old, new)) {
                Some(new) => self.compare_schema(&at, &old["schema"], &new["schema"], Sender::Client),
                None => self.add(&at, "is gone"),
            }
        }
        for new in new.iter().filter(|new| new["required"] == true) {
            if !old.iter().any(|old| is_same(old, new) && old["required"] == true) {
                self.add(&format!("{at} {}", new["name"].as_str().unwrap()), "is required");
            }
        }
    }

    fn compare_content(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        for (media_type, old) in entries(&old["content"]) {
            let Some(new) = new["content"].get(media_type) else {
                self.add(at, &format!("{media_type} is gone"));
                continue;
            };
            for key in ["schema", "x-line"].into_iter().filter(|key| old.get(key).is_some()) {
                self.compare_schema(at, &old[key], &new[key], sender);
            }
        }
    }

    /// Each alternative of the old schema needs a compatible one in the new schema. Otherwise the nearest is reported.
    fn compare_schema(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        for old in alternatives(old) {
            let trials = alternatives(new).into_iter().map(|new| {
                let mut trial = Self::default();
                trial.compare_alternative(at, old, new, sender);
                trial.0
            });
            let nearest =
                trials.min_by_key(|lines| (lines.iter().any(|line| line.contains("no longer")), lines.len()));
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
            Sender::Client => old_types.is_subset(&new_types),
            Sender::Node => old_types.is_empty() || !old_types.is_disjoint(&new_types),
        };
        if !keeps_type && !new_types.is_empty() {
            return self.add(at, &format!("is no longer {}", Vec::from_iter(old_types).join(" or ")));
        }
        if !values(new).is_empty() {
            for value in difference(values(old), values(new)) {
                self.add(at, &format!("the value {value} is gone"));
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
            Sender::Client => add_required(new, old, "is required"),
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
            // No release took an empty name or an id of more than 64 bits.
            let was_implied = match key {
                "maximum" => new[key] == u64::MAX,
                "minLength" => new[key] == 1 && (at.ends_with(".name") || at.ends_with(".dn")),
                _ => false,
            };
            if is_narrower && !was_implied {
                self.add(at, &format!("{key} is {limit}"));
            }
        }
    }
}

fn difference<'a>(left: &'a [Value], right: &[Value]) -> impl Iterator<Item = &'a Value> {
    left.iter().filter(move |value| !right.contains(value))
}

fn types(schema: &Value) -> BTreeSet<&str> {
    let mut types = BTreeSet::new();
    for schema in alternatives(schema) {
        types.extend(items(&schema["type"]).iter().filter_map(Value::as_str));
        types.extend(values(schema).iter().any(Value::is_string).then_some("string"));
    }
    types
}

#[test]
fn the_api_keeps_what_each_released_document_promised() {
    let present = openapi::read(&openapi::present_path());
    for release in releases() {
        let released = openapi::read(&golden().join(&release).join("openapi.yaml"));
        report(&release, "openapi.yaml", BreakingChanges::find(&released, &present));
    }
}

#[test]
fn breaking_changes_of_requests_and_responses_are_reported() {
    let document = |schema: Value| {
        let body = json!({ "content": { "application/json": { "schema": { "$ref": "#/schema" } } } });
        let operation = json!({ "requestBody": body, "responses": { "200": body } });
        json!({ "schema": { "allOf": [schema] }, "paths": { "/": { "put": operation } } })
    };
    let old = document(json!({ "required": ["a"], "properties": {
        "a": { "type": "string" }, "b": { "enum": [1, 2] }, "c": { "type": "integer" }, "d": {} } }));
    let new = document(json!({ "required": ["b"], "properties": {
        "a": { "type": ["string", "null"], "maxLength": 9 }, "b": { "const": 1 }, "c": { "type": "string" }, "e": {} } }));
    assert_eq!(Vec::from_iter(BreakingChanges::find(&old, &json!({}))), ["PUT /: is gone"]);
    assert_eq!(
        Vec::from_iter(BreakingChanges::find(&old, &new)),
        [
            "PUT / 200.a: may be left out",
            "PUT / 200.a: may be null",
            "PUT / 200.b: the value 2 is gone",
            "PUT / 200.c: is no longer integer",
            "PUT / 200.d: is gone",
            "PUT / body.a: maxLength is 9",
            "PUT / body.b: is required",
            "PUT / body.b: the value 2 is gone",
            "PUT / body.c: is no longer integer",
        ]
    );
}
