//! A local socket that responds with every field and every alternative that the OpenAPI document describes. A real node
//! has many of them only with domain controllers, or after a failure.

use super::openapi::{self, alternatives, entries, expand, items, matches_path, values};
use super::running::ANY;
use crate::golden::{golden, read_json};
use axum::Router;
use axum::extract::State;
use http::{Method, Uri};
use passquorum_node::host::data_dir::DataDir;
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use tokio::net::UnixListener;

pub(super) struct MockNode {
    document: Value,
    /// The index of the example to respond with.
    variant: AtomicUsize,
    /// The most examples that a response to the present command has.
    variant_count: AtomicUsize,
}

impl MockNode {
    pub(super) fn start(dir: &Path) -> Arc<Self> {
        let mut document = openapi::read(&openapi::present_path());
        let schemas = &mut document["components"]["schemas"];
        // The command line checks these more strictly than their schemas do.
        schemas["RealmConfig"] = json!({ "const": read_json(&golden().join("66eb5fee/config/config.json")) });
        schemas["ConfigChange"] = json!({ "const": { "RemovePolicy": ANY } });
        schemas["Fingerprint"] = json!({ "const": "0".repeat(64) });
        // Only an upgrade that is due has obstacles.
        schemas["UpgradeStatus"]["properties"]["supported"] = json!({ "const": 2 });
        // After this line of a stream, a command prints no JSON.
        schemas["LastProblem"] = json!({ "oneOf": [] });
        // Nodes differ from the document here: they never send `knows_no_levels`.
        let support = &mut schemas["UpgradeStatus"]["properties"]["nodes"]["items"]["properties"]["supports"];
        support["oneOf"][1]["properties"]["answer"] = json!({ "const": "silent" });

        let node = Arc::new(Self { document, variant: 0.into(), variant_count: 0.into() });
        let listener = UnixListener::bind(DataDir::new(dir).socket_path()).unwrap();
        let router = Router::new().fallback(respond).with_state(Arc::clone(&node));
        tokio::spawn(async move { axum::serve(listener, router).await });
        node
    }

    /// Repeats a command until it has got each example of its responses.
    pub(super) fn for_each_variant(&self, mut run: impl FnMut()) {
        self.variant_count.store(1, Ordering::SeqCst);
        for variant in (0..).take_while(|variant| *variant < self.variant_count.load(Ordering::SeqCst)) {
            self.variant.store(variant, Ordering::SeqCst);
            run();
        }
    }
}

async fn respond(State(node): State<Arc<MockNode>>, method: Method, uri: Uri, _body: String) -> String {
    let mut paths =
        entries(&node.document["paths"]).filter(|(template, _)| matches_path(template, uri.path()));
    let operation = paths.find_map(|(_, item)| item.get(method.as_str().to_lowercase())).unwrap();
    let (_, success) = entries(&operation["responses"]).find(|(status, _)| status.starts_with('2')).unwrap();
    let content = &expand(&node.document, success)["content"];
    let schema = content["application/x-ndjson"].get("x-line").or(content["application/json"].get("schema"));
    let Some(examples) = schema.map(make_examples) else { return String::new() };
    node.variant_count.fetch_max(examples.len(), Ordering::SeqCst);
    let example = &examples[node.variant.load(Ordering::SeqCst) % examples.len()];
    if content.get("application/x-ndjson").is_none() {
        return example.to_string();
    }
    let mut unfinished = example.clone();
    unfinished["done"] = json!(false);
    format!("{unfinished}\n{example}\n")
}

/// Values that together have all fields, types and listed values of a schema, apart from null.
fn make_examples(schema: &Value) -> Vec<Value> {
    if schema.get("oneOf").is_some() {
        alternatives(schema).into_iter().flat_map(make_examples).collect()
    } else if !values(schema).is_empty() {
        values(schema).iter().filter(|value| !value.is_null()).cloned().collect()
    } else if let Some(item) = schema.get("items") {
        vec![make_examples(item).into()]
    } else if schema.get("properties").is_some() {
        make_objects(schema)
    } else if schema["additionalProperties"].is_object() {
        make_examples(&schema["additionalProperties"]).iter().map(|value| json!({ "1": value })).collect()
    } else {
        let scalar = |name: &Value| match name.as_str().unwrap() {
            "null" => None,
            "boolean" => Some(json!(true)),
            "integer" | "number" => Some(json!(1)),
            "string" if schema["format"] == "uuid" => Some(json!(ANY)),
            "string" => Some(json!("DC=example")),
            _ => panic!("Describe the fields or items of this schema in openapi.yaml: {schema}"),
        };
        items(&schema["type"]).iter().filter_map(scalar).collect()
    }
}

fn make_objects(schema: &Value) -> Vec<Value> {
    let fields: Vec<_> =
        entries(&schema["properties"]).map(|(name, field)| (name, make_examples(field))).collect();
    if schema["maxProperties"] == 1 {
        return fields
            .iter()
            .flat_map(|(name, all)| all.iter().map(move |one| json!({ *name: one })))
            .collect();
    }
    let count = fields.iter().map(|(_, all)| all.len()).max().unwrap_or(1);
    let object = |index: usize| -> Value {
        fields.iter().map(|(name, all)| (*name, all[index % all.len()].clone())).collect()
    };
    (0..count).map(object).collect()
}
