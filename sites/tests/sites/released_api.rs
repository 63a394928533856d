//! Checks the API's answers against the OpenAPI document of 0.4.0, apart from fields that it does not name. Its enums are closed, so
//! a client that was generated from it throws on a new value.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

#[path = "../../../node/tests/cli/released/openapi.rs"]
mod openapi;

use http::{HeaderMap, Method, StatusCode, header};
use openapi::{BreakingChanges, Sender, entries, expand, matches_path};
use serde_json::{Value, json};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, Mutex};

/// Begins a line of `corrected.txt` that names an answer which the release gave and its document lacks.
const CORRECTED: &str = "0e2f6011/openapi.yaml lacks: ";

static RELEASED: LazyLock<Document> = LazyLock::new(|| Document::read(&golden("0e2f6011/openapi.yaml")));
static PRESENT: LazyLock<Document> = LazyLock::new(|| Document::read(&openapi::present_path()));

thread_local! {
    static USES_SOMETHING_NEW: Cell<bool> = const { Cell::new(false) };
}

fn golden(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden").join(file)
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

/// Declares that this test's realm uses something that 0.4.0 lacks. Its answers must then fit the present document instead.
pub(crate) fn use_something_new() {
    USES_SOMETHING_NEW.set(true);
}

/// Asserts that an answer in JSON fits the document.
pub(crate) fn check(method: &Method, path: &str, status: StatusCode, headers: &HeaderMap, body: &[u8]) {
    let media_type = headers.get(header::CONTENT_TYPE).map_or("", |value| value.to_str().unwrap());
    if !path.starts_with("/api/") || !media_type.ends_with("json") {
        return;
    }
    let find_faults =
        |document: &Document| document.find_faults(method, path, status.as_u16(), media_type, body);
    if !USES_SOMETHING_NEW.get() {
        let mut faults = find_faults(&RELEASED);
        if faults.is_empty() {
            return;
        }
        let corrected = std::fs::read_to_string(golden("corrected.txt")).unwrap();
        faults.retain(|fault| !corrected.lines().any(|line| line.strip_prefix(CORRECTED) == Some(fault)));
        assert!(
            faults.is_empty(),
            "A client of 0.4.0 cannot read this answer. Put a new fact into a new field. If the test's realm uses something that \
             0.4.0 lacks, call released_api::use_something_new. {faults:#?}"
        );
    }
    let faults = find_faults(&PRESENT);
    assert!(faults.is_empty(), "openapi.yaml does not allow this answer: {faults:#?}");
}

#[test]
fn a_new_value_or_type_and_a_missing_field_are_faults_and_a_new_field_is_none() {
    let faults = |path: &str, status, body: Value| {
        RELEASED.find_faults(&Method::GET, path, status, "application/json", body.to_string().as_bytes())
    };
    let report = json!({ "name": "later", "title": null, "about": "", "has_period": true, "later": 1 });
    assert_eq!(
        faults("/api/v1/reports", 200, json!({ "reports": [report], "actions": [], "later": [] })),
        [
            "GET /api/v1/reports 200.reports[].has_actions: is required",
            "GET /api/v1/reports 200.reports[].name: the value \"later\" is new",
            "GET /api/v1/reports 200.reports[].title: may not be null",
        ]
    );
    assert_eq!(
        faults("/api/v1/reports", 202, json!({})),
        ["GET /api/v1/reports 202: application/json is new"]
    );
    let config = json!({ "policies": [{ "password_rules": [{ "Later": {} }] }] });
    assert!(faults("/api/v1/config", 200, config).iter().any(|fault| fault.ends_with(".Later: is new")));
}

#[test]
#[should_panic(expected = "openapi.yaml does not allow this answer")]
fn the_answers_of_a_realm_that_uses_something_new_must_fit_the_present_document() {
    use_something_new();
    let headers = HeaderMap::from_iter([(header::CONTENT_TYPE, "application/json".parse().unwrap())]);
    check(&Method::GET, "/api/v1/reports", StatusCode::OK, &headers, b"{}");
}
