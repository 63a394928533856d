//! Checks the API's answers against the OpenAPI document of the previous release, apart from the fields and the values of extensible enums
//! that it does not name.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

#[path = "../../../node/tests/cli/released/openapi.rs"]
mod openapi;

use http::{HeaderMap, Method, StatusCode, header};
use openapi::{BreakingChanges, Sender, entries, expand, matches_path};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{LazyLock, Mutex};

static RELEASED: LazyLock<Document> = LazyLock::new(|| {
    let mut document =
        Document::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden/66eb5fee/openapi.yaml"));
    open_enums(&mut document.root);
    document
});
static PRESENT: LazyLock<Document> = LazyLock::new(|| Document::read(&openapi::present_path()));

/// Lets each extensible enum take any value.
fn open_enums(part: &mut Value) {
    match part {
        Value::Array(items) => items.iter_mut().for_each(open_enums),
        Value::Object(fields) => {
            fields.remove("x-extensible-enum");
            fields.values_mut().for_each(open_enums);
        }
        _ => {}
    }
}

struct Document {
    root: Value,
    /// By the text of the response, since expanding one takes longer than checking an answer.
    expanded: Mutex<BTreeMap<String, Value>>,
}

impl Document {
    fn read(path: &Path) -> Self {
        Self { root: openapi::read(path), expanded: Mutex::default() }
    }

    /// What the document does not allow in an answer. An operation that it lacks may answer anything.
    fn find_faults(
        &self,
        method: &Method,
        path: &str,
        status: u16,
        media_type: &str,
        body: &[u8],
    ) -> Vec<String> {
        let name = method.as_str().to_lowercase();
        let paths = entries(&self.root["paths"]).filter(|(template, _)| matches_path(template, path));
        // As in the router, a fixed segment goes before a parameter.
        let Some((template, item)) = paths.min_by_key(|(template, _)| template.contains('{')) else {
            return Vec::new();
        };
        let Some(operation) = item.get(name) else { return Vec::new() };
        let at = format!("{method} {template} {status}");
        let response = &operation["responses"][status.to_string()];
        let mut expanded = self.expanded.lock().unwrap();
        let response = expanded.entry(response.to_string()).or_insert_with(|| expand(&self.root, response));
        let Some(media) = response["content"].get(media_type) else {
            return vec![format!("{at}: {media_type} is new")];
        };
        let schema = media.get("x-line").unwrap_or(&media["schema"]);
        let mut faults = BreakingChanges::default();
        for value in serde_json::Deserializer::from_slice(body).into_iter() {
            faults.compare_schema(&at, &schema_of(&value.unwrap()), schema, Sender::Answer);
        }
        faults.0.into_iter().collect()
    }
}

/// The schema that describes only this value.
fn schema_of(value: &Value) -> Value {
    let (kind, key, inner) = match value {
        Value::Null => ("null", "enum", json!([null])),
        Value::Bool(_) => ("boolean", "const", value.clone()),
        Value::Number(number) => (if number.is_f64() { "number" } else { "integer" }, "const", value.clone()),
        Value::String(_) => ("string", "const", value.clone()),
        Value::Array(items) => {
            ("array", "items", Value::from_iter([("oneOf", Value::from_iter(items.iter().map(schema_of)))]))
        }
        Value::Object(fields) => {
            ("object", "properties", fields.iter().map(|(name, field)| (name, schema_of(field))).collect())
        }
    };
    let required = entries(value).map(|(name, _)| name.as_str()).collect();
    Value::from_iter([("type", kind.into()), (key, inner), ("required", required)])
}

/// Asserts that an answer in JSON fits both documents.
pub(crate) fn check(method: &Method, path: &str, status: StatusCode, headers: &HeaderMap, body: &[u8]) {
    let media_type = headers.get(header::CONTENT_TYPE).map_or("", |value| value.to_str().unwrap());
    if !path.starts_with("/api/") || !media_type.ends_with("json") {
        return;
    }
    let find_faults =
        |document: &Document| document.find_faults(method, path, status.as_u16(), media_type, body);
    let faults = find_faults(&RELEASED);
    assert!(
        faults.is_empty(),
        "A client of the previous release cannot read this answer. Put a new fact into a new field. {faults:#?}"
    );
    let faults = find_faults(&PRESENT);
    assert!(faults.is_empty(), "openapi.yaml does not allow this answer: {faults:#?}");
}

#[test]
fn a_new_type_and_a_missing_field_are_faults_and_a_new_field_or_value_is_none() {
    let faults = |path: &str, status, body: Value| {
        RELEASED.find_faults(&Method::GET, path, status, "application/json", body.to_string().as_bytes())
    };
    let report = json!({ "name": "later", "title": null, "about": "", "has_period": true, "later": 1 });
    assert_eq!(
        faults("/api/v1/reports", 200, json!({ "reports": [report], "actions": [], "later": [] })),
        [
            "GET /api/v1/reports 200.reports[].has_actions: is required",
            "GET /api/v1/reports 200.reports[].title: may not be null",
        ]
    );
    assert_eq!(
        faults("/api/v1/reports", 202, json!({})),
        ["GET /api/v1/reports 202: application/json is new"]
    );
}

#[test]
#[should_panic(expected = "openapi.yaml does not allow this answer")]
fn a_new_value_must_be_in_the_present_document() {
    let report =
        json!({ "name": "later", "title": "", "about": "", "has_period": true, "has_actions": true });
    let body = json!({ "reports": [report], "actions": [] }).to_string();
    let headers = HeaderMap::from_iter([(header::CONTENT_TYPE, "application/json".parse().unwrap())]);
    check(&Method::GET, "/api/v1/reports", StatusCode::OK, &headers, body.as_bytes());
}
