//! The OpenAPI document describes exactly the API's routes, each with its scope and body limit. The tests rely on its
//! layout: one line for each path, method, scope and limit. `ops/rig/openapi.py` checks it against a running realm.

use super::{Api, ApiAccess, ROUTES};
use axum::body::Body;
use http::{Request, StatusCode};
use passquorum_domain::types::error_code::ErrorCode;
use std::collections::{BTreeMap, BTreeSet};

const DOCUMENT: &str = include_str!("../../../src/api/openapi.yaml");

/// What the document says about one operation.
#[derive(Debug, Default, PartialEq, Eq)]
struct Operation {
    security: String,
    body_limit: Option<usize>,
}

/// The operations below `paths:`, by path and method.
fn operations() -> BTreeMap<(String, String), Operation> {
    let mut found: BTreeMap<(String, String), Operation> = BTreeMap::new();
    let mut path = String::new();
    let mut method = String::new();
    let paths = DOCUMENT.lines().skip_while(|line| *line != "paths:").skip(1);
    for line in paths.take_while(|line| line.is_empty() || line.starts_with(' ')) {
        let text = line.trim_start();
        let Some((key, value)) = text.split_once(':') else { continue };
        match line.len() - text.len() {
            2 => key.clone_into(&mut path),
            4 if key != "parameters" => {
                method = key.to_uppercase();
                let before = found.insert((path.clone(), method.clone()), Operation::default());
                assert_eq!(before, None, "{method} {path} is listed twice");
            }
            6 => {
                let Some(operation) = found.get_mut(&(path.clone(), method.clone())) else { continue };
                match key {
                    "security" => value.trim().clone_into(&mut operation.security),
                    "x-body-limit" => operation.body_limit = Some(value.trim().parse().unwrap()),
                    _ => {}
                }
            }
            _ => {}
        }
    }
    found
}

#[test]
fn the_document_tells_of_each_route_and_its_scope_and_of_no_other() {
    let mut told = operations();
    // The node serves these routes itself, so the route table does not list them.
    for path in ["/live", "/ready"] {
        let operation = told.remove(&(path.to_owned(), "GET".to_owned()));
        assert_eq!(operation.unwrap().security, "[]", "{path}");
    }
    for path in ["/status", "/metrics"] {
        let operation = told.remove(&(path.to_owned(), "GET".to_owned()));
        assert_eq!(operation.unwrap().security, "[{}, {token: [read]}]", "{path}");
    }
    // A second operation of the same route, for generated clients.
    let download = told.remove(&("/api/v1/reports/run#file".to_owned(), "POST".to_owned()));
    assert_eq!(download.as_ref(), told.get(&("/api/v1/reports/run".to_owned(), "POST".to_owned())));
    let built: BTreeMap<_, _> = ROUTES
        .iter()
        .map(|route| {
            let security = match route.access {
                ApiAccess::Public => "[]".to_owned(),
                ApiAccess::Scope(scope) => {
                    format!("[{{token: [{}]}}]", serde_json::to_value(scope).unwrap().as_str().unwrap())
                }
                ApiAccess::Monitor => "[{}, {token: [read]}]".to_owned(),
            };
            let operation = Operation { security, body_limit: Some(route.body_limit) };
            ((route.path.to_owned(), route.method.to_string()), operation)
        })
        .collect();
    let told_of: BTreeSet<_> = told.keys().collect();
    let there: BTreeSet<_> = built.keys().collect();
    assert_eq!(there.difference(&told_of).collect::<Vec<_>>(), [] as [&&_; 0], "not in the document");
    assert_eq!(told_of.difference(&there).collect::<Vec<_>>(), [] as [&&_; 0], "no such route");
    for (key, operation) in &built {
        assert_eq!(told.get(key), Some(operation), "{key:?}");
    }
}

/// In a YAML flow mapping, a comma ends an unquoted text, and the rest is read as another field.
#[test]
fn no_description_is_cut_short_by_a_comma() {
    for line in DOCUMENT.lines() {
        let mut parts = line.split("description: ");
        let is_within_braces = parts.next().is_some_and(|before| before.contains('{'));
        for text in parts.filter(|text| is_within_braces && !text.starts_with(['\'', '"'])) {
            let text = text.split('}').next().unwrap();
            let Some((_, rest)) = text.split_once(", ") else { continue };
            let field = rest.split(':').next().unwrap();
            assert!(!field.contains(' '), "put the whole text into quotes: {line}");
        }
    }
}

#[test]
fn each_code_that_the_document_names_exists() {
    let known: BTreeSet<_> = ErrorCode::ALL.iter().map(|code| code.as_str()).collect();
    let is_code = |word: &&str| word.starts_with("PQ-") && word.len() > "PQ-".len();
    let words = DOCUMENT.split(|c: char| !(c.is_ascii_uppercase() || c == '-'));
    let unknown: BTreeSet<_> = words.filter(is_code).filter(|word| !known.contains(word)).collect();
    assert!(unknown.is_empty(), "{unknown:?}");
}

#[tokio::test]
async fn the_document_is_for_everyone_who_asks() {
    let api = Api::new();
    let answer = api.send(Request::get("/api/v1/openapi.yaml").body(Body::empty()).unwrap()).await;
    assert_eq!((answer.status, answer.content_type.as_str()), (StatusCode::OK, "application/yaml"));
    assert_eq!(answer.body, DOCUMENT.as_bytes());
}
