//! The OpenAPI document, which also describes the bodies that webhooks get.
//!
//! What clients send must still be accepted: no path, parameter, field or value is gone, nothing more is required, and no
//! limit is narrower. What clients read must still come: no status, field or value is gone, required fields stay required,
//! and types stay. An enum that clients read is open, so that it can grow.

use super::openapi::{self, BreakingChanges, Sender, difference, entries, expand, items, values};
use crate::golden::{parts, release_of, report};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The enums in answers that cannot grow. Those of the paths are a fixed word, and the others tell which object a client reads.
const CLOSED_ENUMS: [&str; 8] = [
    "/live",
    "/api/v1/reports/run",
    "/api/v1/reports/run#file",
    "ClosedMail.state",
    "Explained.found",
    "ExplainedRules.found",
    "UpgradeStatus.nodes.supports.answer",
    "WaitingMail.state",
];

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
}

#[test]
fn the_api_keeps_what_each_released_document_promised() {
    let present = openapi::read(&openapi::present_path());
    for path in parts("openapi.yaml") {
        report(release_of(&path), "openapi.yaml", BreakingChanges::find(&openapi::read(&path), &present));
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
        "a": { "type": "string" }, "b": { "enum": [1, 2] }, "c": { "type": "integer" }, "d": {},
        "f": { "enum": ["x", "y", null] } } }));
    let new = document(json!({ "required": ["b"], "properties": {
        "a": { "type": ["string", "null"], "maxLength": 9 }, "b": { "const": 1 }, "c": { "type": "string" }, "e": {},
        "f": { "type": ["string", "null"], "x-extensible-enum": ["x", "z", null] } } }));
    assert_eq!(Vec::from_iter(BreakingChanges::find(&old, &json!({}))), ["PUT /: is gone"]);
    assert_eq!(
        Vec::from_iter(BreakingChanges::find(&old, &new)),
        [
            "PUT / 200.a: may be left out",
            "PUT / 200.a: may be null",
            "PUT / 200.b: the value 2 is gone",
            "PUT / 200.c: is no longer integer",
            "PUT / 200.d: is gone",
            "PUT / 200.f: the value \"y\" is gone",
            "PUT / body.a: maxLength is 9",
            "PUT / body.b: is required",
            "PUT / body.b: the value 2 is gone",
            "PUT / body.c: is no longer integer",
            "PUT / body.f: the value \"y\" is gone",
        ]
    );
}

/// Visits each object in a part of the document and in all that it refers to, with the name of its place.
fn walk(document: &Value, at: &str, part: &Value, visit: &mut impl FnMut(&str, &Value)) {
    for part in items(part).iter().filter(|part| part.is_object()) {
        visit(at, part);
        for (key, inner) in entries(part) {
            match (key.as_str(), inner.as_str()) {
                ("$ref", Some(target)) => {
                    let name = target.rsplit('/').next().unwrap();
                    walk(document, name, document.pointer(&target[1..]).unwrap(), visit);
                }
                ("properties", _) => {
                    for (name, field) in entries(inner) {
                        walk(document, &format!("{at}.{name}"), field, visit);
                    }
                }
                _ => walk(document, at, inner, visit),
            }
        }
    }
}

/// Whether a schema is an enum that refuses other values: a list, a pattern of words, or a choice of objects with one field each.
fn is_closed_enum(schema: &Value) -> bool {
    let is_http_status = matches!(values(schema), [value] if value.is_number());
    let is_variant = |one: &Value| entries(&one["properties"]).count() == 1;
    (["enum", "const"].iter().any(|key| schema.get(key).is_some()) && !is_http_status)
        || schema["pattern"].as_str().is_some_and(|pattern| pattern.contains('|'))
        || schema["oneOf"].as_array().is_some_and(|all| all.iter().all(is_variant))
}

fn find_closed_enums(document: &Value) -> BTreeSet<String> {
    let mut closed = BTreeSet::new();
    for (section, key) in [("paths", "responses"), ("webhooks", "requestBody")] {
        for (path, item) in entries(&document[section]) {
            for (_, operation) in entries(item) {
                walk(document, path, &operation[key], &mut |at, schema| {
                    closed.extend(is_closed_enum(schema).then(|| at.to_owned()));
                });
            }
        }
    }
    closed
}

#[test]
fn each_enum_that_clients_read_is_open_unless_it_cannot_grow() {
    assert_eq!(
        find_closed_enums(&openapi::read(&openapi::present_path())),
        CLOSED_ENUMS.map(str::to_owned).into(),
        "write an enum in an answer as {{type: string, x-extensible-enum: [...]}}"
    );
}

#[test]
fn closed_enums_of_each_form_are_found() {
    let schema = json!({ "properties": {
        "list": { "$ref": "#/List" },
        "word": { "const": "a" },
        "pattern": { "pattern": "^(a|b)$" },
        "choice": { "oneOf": [{ "properties": { "a": {} } }, { "properties": { "b": {} } }] },
        "open": { "type": "string", "x-extensible-enum": ["a"] },
        "status": { "const": 409 },
    } });
    let operation = json!({ "responses": { "200": { "schema": schema } } });
    let document = json!({ "List": { "enum": ["a", "b"] }, "paths": { "/": { "get": operation } } });
    assert_eq!(Vec::from_iter(find_closed_enums(&document)), ["/.choice", "/.pattern", "/.word", "List"]);
}

/// `openapi-python-client` then throws on every other alternative.
#[test]
fn no_alternative_is_a_const() {
    let document = openapi::read(&openapi::present_path());
    walk(&document, "paths", &document["paths"], &mut |at, schema| {
        let mut all = items(&schema["oneOf"]).iter().chain(items(&schema["anyOf"]));
        assert!(all.all(|one| one.get("const").is_none()), "{at}: write an enum with one value");
    });
}
